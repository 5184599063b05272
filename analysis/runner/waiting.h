/* Finds out whether the cluster recovers. A run goes on after the scenario's end: faults that have
 * an end still end, the others stay, and no new one begins.
 *
 * The cluster serves again when it has been calm for a while: it had one usable leader, writes
 * succeeded, and no fault began. The wait for that lasts about a hundred timeouts, or the time in
 * which the algorithm guarantees a leader, if that is longer. A cluster that has not become calm by
 * then stays down, or is unstable if it still serves now and then. If it has a quorum, and the run
 * is cheap, the wait also covers TCP's keep-alive, and many more rounds of an election.
 *
 * Commands use this through run_find_prognosis() and worker_create_waiting(). */
#ifndef CONCLAVE_RUNNER_WAITING_H
#define CONCLAVE_RUNNER_WAITING_H

#include "analysis/record/run_record.h"

#define WAITING_EVENTS_MAX UINT64_C(5000000) /* after so many, the prognosis stays unknown */

struct waiting {
    const struct scenario *scenario;
    sim_ns end; /* of the run before the wait: that of the scenario, unless the caller changes it */
    sim_ns timeout, calm, max_wait;
    sim_ns luck; /* so much longer is the wait for a cluster that does not serve at all */
    /* Of the present run: */
    sim_ns calm_since, usable_at;
    sim_ns written_at, write_begun; /* of the last write that succeeded */
    sim_ns campaigned_at;
    sim_ns served_again;  /* the first look in the wait's second half that saw service; or 0 */
    uint64_t writes;      /* that were tried */
    uint64_t work_at_end; /* the writes and messages until the scenario's end */
    enum prognosis prognosis;
};

/* Gives *options their overtime, and returns the observer that the world needs. The cluster must be
 * calm for the time `calm`; 0 stands for three timeouts, which also shows delayed problems. */
struct observer waiting_open(struct waiting *w, const struct scenario *scenario, sim_ns calm,
                             struct world_options *options);
/* The `calm` for the prognosis of a finished run. Three timeouts of an hour would cost many times
 * the run, so it also ends after the length of the scenario, or ten minutes if that is longer. */
sim_ns waiting_calm_after_run(const struct scenario *scenario);
/* Before each run. */
void waiting_reset(struct waiting *w);
/* Call this when the world has run until *until, which is `end` at first. True: *until
 * is the time of the next look. False: the wait is over. */
bool waiting_goes_on(struct waiting *w, const struct world *world, sim_ns *until);
/* Ends the run when the wait is over. */
void waiting_end(const struct waiting *w, struct world *world);
/* The answer, for the record of the run that has waited. */
enum prognosis waiting_prognosis(const struct waiting *w, const struct run_record *record);

/* Whether a finished run ends in an outage or right after one, or with a leader that keeps
 * changing. */
bool waiting_is_needed(const struct run_record *record);
/* Gives `stays_down` its value if the record has a prognosis, or needs none. */
void waiting_set_metric(struct run_record *record);
/* Whether the expression reads a metric that has no value while the prognosis is open. */
bool waiting_decides(const struct expression *expression);

#endif
