/* One run: scenario and seed in, records and a result out. */
#ifndef CONCLAVE_SIM_WORLD_H
#define CONCLAVE_SIM_WORLD_H

#include "sim/engine/scheduler.h"
#include "sim/memory.h"
#include "sim/observer.h"
#include "sim/result.h"
#include "sim/scenario.h"

#ifdef __cplusplus
extern "C" {
#endif

struct world_options {
    enum scheduler_structure structure;
    bool without_checks; /* no invariants: for the benchmark of their cost */
    /* The algorithm is not Conclave's own. A broken rule of sim/engine/node_rules.h is a violation.
     * By default it is a failed assertion. */
    bool reports_broken_rules;
    /* For experiments, by fault_row.occurrence: this fault does nothing. It keeps its row, so
     * the other faults keep their numbers, times and random draws. Borrowed. */
    const bool *omitted_faults;
    uint32_t omitted_fault_count; /* the length of that list */
    const bool *omitted_specs;    /* the same by fault_row.spec: for all its occurrences */
    uint32_t omitted_spec_count;
    /* The run goes on for so long after the scenario's end. No fault begins in that time. */
    sim_ns overtime;
    /* Computes no trace hash, which saves about a tenth of the time. The run is the same. */
    bool without_hash;
    bool with_candidacies; /* the result has a row for each candidacy. The run is the same. */
    /* An entry of `faults` whose `for` is at least `duration` lasts through the overtime. */
    bool keeps_endless_faults;
};

/* Makes a world for a scenario, ready to run with the scenario's own seed. NULL when memory is out.
 *
 * `memory` is copied. `scenario` and `observers` are borrowed, and must outlive the world. At most
 * 12 observers are possible. `options` may be NULL. The cost grows with the number of nodes; so
 * make a world once, and reset it for each seed:
 *
 *     struct world *w = world_create(&memory, scenario, NULL, 0, NULL);
 *     for (uint64_t seed = 1; seed <= 1000; seed++) {
 *         world_reset(w, seed);
 *         world_run(w, SIM_FOREVER, UINT64_MAX);
 *         use(world_finish(w));
 *     }
 *     world_destroy(w); */
struct world *world_create(const struct sim_memory *memory, const struct scenario *scenario,
                           const struct observer *observers, uint32_t observer_count,
                           const struct world_options *options);
/* Goes back to the start of a run, with this seed. The last result becomes invalid. */
void world_reset(struct world *w, uint64_t seed);
/* NULL is fine. */
void world_destroy(struct world *w);

/* Handles the next event. WORLD_RUNNING: there may be more events. */
enum world_status world_step(struct world *w);
/* Handles events until the simulated time `until`, or until the run has handled `events_max` events
 * in all. SIM_FOREVER: until the scenario's end. Call it again with larger limits to go on. */
enum world_status world_run(struct world *w, sim_ns until, uint64_t events_max);

/* Makes the present time the end of a run that still goes on. Its status becomes WORLD_ENDED. */
void world_end_now(struct world *w);
/* The time by which all faults have ended that have begun and will ever end. */
sim_ns world_faults_end(const struct world *w);

/* Ends the run at the present time, and returns its result. Elections and leaderships that are open
 * end here. Call it once for each run. The world owns the result, which stays valid until the next
 * world_reset() or world_destroy(). If memory was out, the result's status says so. */
const struct run_result *world_finish(struct world *w);

/* The violations until now, in the order in which they were found; valid until the next record. */
const struct violation_row *world_violations(const struct world *w, uint32_t *count);

/* The bytes that one message in flight takes, its event included. */
uint64_t world_message_size(const struct world *w);
/* The number of messages in flight for which there is memory now. The world takes more when needed.
 */
uint64_t world_message_room(const struct world *w);

#ifdef __cplusplus
}
#endif

#endif
