/* What the judge of objectives knows about the runs of a variant. It comes from a database
 * (objectives_read()), or from runs as they finish:
 *
 *     struct objective_runs runs = {.objectives = scenario_objectives(arena, scenario)};
 *     objective_runs_add(&runs, record); …
 *     const struct objective_verdicts verdicts = objectives_judge(arena, &runs);
 *     objective_runs_free(&runs);
 */
#ifndef CONCLAVE_CHECKS_OBJECTIVE_RUNS_H
#define CONCLAVE_CHECKS_OBJECTIVE_RUNS_H

#include "analysis/checks/objectives.h"
#include "analysis/rate/rule.h"
#include "analysis/record/run_record.h"
#include "scenarios/language/read/objectives.h"

struct objective_runs {
    struct objectives objectives;
    struct objective_row {
        struct table_row whole;
        struct table_row before_settle; /* only values; none if the runs do not show them */
    } * rows;                           /* by metric */
    bool is_sequential, is_shard;
    bool selects_seed;              /* then nobody estimates a rate */
    bool forbids_failover;          /* see scenario_forbids_failover() */
    bool lacks_facts;               /* of some run: see stored_facts.h */
    sim_ns write_interval, timeout; /* the longest of all runs; 0: none, or unknown */
    double settle_seconds;          /* of all runs */
    double extension_seconds;       /* the part of `seconds` that rates do not refer to */
    uint64_t count, never_led, ended_early;
    double seconds;     /* simulated by all runs */
    unsigned constants; /* scenario_constants() of all runs */
    int64_t *down;      /* the runs in which the cluster stays down, ascending */
    size_t down_count;
    struct rate rate;         /* see objective_runs_estimate() */
    const char *rate_example; /* the command that shows a false failover; or NULL */
};

/* The record needs its prognosis: see run_find_prognosis(). */
void objective_runs_add(struct objective_runs *runs, const struct run_record *record);
/* An objective on the rate of false failovers rests on the estimate, and not on these runs. This
 * makes the estimate if there is such an objective; without it, that objective is not tested.
 * `rate_example` lives in the arena. False: *failure says why. */
bool objective_runs_estimate(struct objective_runs *runs, const struct scenario *scenario,
                             enum rate_effort effort, struct rate_work work, struct arena *arena,
                             struct failure *failure);
void objective_runs_free(struct objective_runs *runs);

/* For an objective on `availability`, the runs also have `uptime`. Otherwise this is NULL. */
const struct metric_info *objective_metric_without_start(const struct metric_info *metric);

/* For an objective on write outages: the runs in which all writes failed. Otherwise 0. */
uint64_t objective_runs_never_wrote(const struct objective_runs *runs, uint32_t metric);

/* The verdicts borrow the texts of the objectives. */
struct objective_verdicts objectives_judge(struct arena *arena, const struct objective_runs *runs);

#endif
