/* Extends a run whose end would hide what a one-time fault causes: an outage or split brain that is
 * still open, or split brain, a violation or lost writes after the end. No fault begins in the
 * extension, and one whose `for` is at least `duration` stays. Everything else is as in any run, so
 * rows, trace and hash agree. The rules are in scenarios/README.md.
 *
 * A world cannot be copied. So if a fault is late, a second world repeats the run, and looks ahead.
 * worker_run() does all this; what it does not cover is left to tail.h. */
#ifndef CONCLAVE_RUNNER_EXTENSION_H
#define CONCLAVE_RUNNER_EXTENSION_H

#include "analysis/record/run_record.h"
#include "sim/metrics.h"

/* The longest extension, which a world needs as its overtime. 0: runs of this scenario need no
 * look at what follows their end. */
sim_ns extension_max(const struct scenario *s);
/* The time in which the effects of a fault show: three timeouts and one write. */
sim_ns extension_effect_time(const struct scenario *s);

/* Whether the metric is a share or a rate. These refer to `duration`, also in an extended run. */
bool extension_leaves_out(const struct metric_info *metric);

/* When a run must decide. A fault may end exactly with the scenario, so this is 1 ns earlier. */
sim_ns extension_decision_time(const struct scenario *s);

/* What the end of a run may hide. */
struct late_effects {
    sim_ns until; /* they have shown by then; 0: there are none, and the run needs no look ahead */
    bool has_outage;    /* of a one-time fault, and open */
    bool has_overlap;   /* likewise; it may be split brain */
    bool overlap_stays; /* the same, but it has outlasted the effects of a fault that stays */
};

/* For a world at extension_decision_time(). */
struct late_effects extension_late_effects(const struct world *world);

/* The state of a run that looks ahead. Begin with only `late`. */
struct look_ahead {
    struct late_effects late;
    sim_ns serves_since; /* the first of the latest looks that saw no outage; or 0 */
};

/* Call this when the world has run until *until. True: *until is the time of the next look. */
bool extension_looks_on(struct look_ahead *look, const struct world *world, sim_ns *until);

/* For a world at extension_decision_time() with a stalled write: when those of its waiting writes
 * began that fail in the longer run. The range is empty if none does. */
struct sim_range extension_failing_writes(const struct world *world,
                                          const struct run_record *longer);
/* When the run must end, given the look ahead; scenario_end() if nothing is hidden. */
sim_ns extension_end(const struct late_effects *late, const struct run_record *ahead);
/* Whether the look ahead has found nothing after the end that a metric of safety counts. */
bool extension_is_clean(const struct run_record *ahead);

/* Whether a fault_row with this `spec` is of a one-time entry of `faults` or `steps`. */
bool spec_is_one_time(const struct scenario *s, uint32_t spec);

#endif
