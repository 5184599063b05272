/* The everyday conditions of a scenario: its network, its workload, and the stalls and degradations
 * that recur or never end. Failures and faults that happen once have no rate, and are left out. */
#ifndef CONCLAVE_RATE_EVERYDAY_H
#define CONCLAVE_RATE_EVERYDAY_H

#include "scenarios/language/text/arena.h"
#include "sim/scenario.h"

struct everyday {
    const struct scenario *written;
    /* Those of `hiccups`, and then the entries of `faults` that recur. */
    struct hiccup_source *sources;
    uint32_t source_count;
    /* The degradations without an end. One more follows them: a crash of the leader, which only
     * world_begin_fault() begins. */
    struct fault_spec *lasting;
    uint32_t lasting_count;
    struct arena arena;
};

/* Whether Conclave can simulate these conditions by themselves. It cannot with --program, `draw`,
 * `steps` or manual campaigns. */
bool everyday_exists(const struct scenario *scenario);
/* Whether this entry of `faults` belongs to them. */
bool everyday_keeps_fault(const struct scenario *scenario, uint32_t index);
/* Whether this entry of `faults` is a stall or a degradation that would belong to them with
 * `every`. */
bool everyday_happens_once(const struct scenario *scenario, uint32_t index);
/* The first such entry, from 1; 0: there is none. */
uint32_t everyday_single_stall(const struct scenario *scenario);

/* The scenario must outlive *e. */
void everyday_open(struct everyday *e, const struct scenario *scenario);
void everyday_close(struct everyday *e);

/* The number of a source, or of the crash, for world_begin_fault(). */
static inline uint32_t everyday_source_spec(const struct everyday *e, uint32_t source)
{
    return e->lasting_count + 1 + source;
}

static inline uint32_t everyday_crash_spec(const struct everyday *e)
{
    return e->lasting_count;
}

/* The scenario of one run, which has no end. The caller owns it; it borrows from *e. */
struct scenario *everyday_scenario(const struct everyday *e, uint64_t seed);

/* Whether any link of the scenario loses packets without a fault. */
bool scenario_loses_packets(const struct scenario *scenario);
/* Whether nothing can delay a heartbeat for long: no stall, no loss and no long latency or sync. */
bool scenario_is_calm(const struct scenario *scenario);
/* Whether many messages get lost, and nothing repeats them. Then the number of heartbeats in a
 * timeout matters, and not its length. */
bool scenario_loses_datagrams(const struct scenario *scenario);
/* Whether it has `hiccups`, or a recurring fault of `leader` that can be as short as a stall. */
bool scenario_stalls_each_leader(const struct scenario *scenario);

/* The index of the first kind of fault that has exactly these effects. There must be one. */
uint32_t fault_kind_with_effects(uint32_t effects);

#endif
