/* Many runs of the variants of a plan, for `run` and `sweep`: the loop, the sums, the verdict, the
 * causes of failed goals, and their JUnit cases. The caller decides where the runs are stored.
 *
 *     series_open(&s); series_run(&s, …); series_judge(&s, rules); series_explain(&s, …);
 */
#ifndef CONCLAVE_SUITE_SERIES_H
#define CONCLAVE_SUITE_SERIES_H

#include "analysis/statistics/decision.h"
#include "analysis/suite/sums.h"

struct series {
    struct arena *arena;
    const struct plan *plan;
    struct pool_options options;
    bool keeps_details;      /* see struct ledger */
    struct failure *failure; /* after POOL_FAILED */
    void *context;           /* of the next two, which can be NULL */
    pool_consumer *keep;     /* gets each run after the sums; its index is that in `running` */
    bool (*end_step)(void *context); /* after series_extend(); false stops the runs */
    const char *warnings;            /* the `copy` of warnings_report(); or NULL */

    struct run_sums *sums; /* these three have an entry for each variant */
    struct ledger *ledgers;
    struct objective_verdicts *objectives; /* the caller sets them before series_judge() */
    const struct plan *running;
    struct progress progress;
    uint64_t wanted; /* for the progress; 0: not known */
    uint64_t done, failed_runs;
    struct checks checks;
};

/* The caller sets the members of the first paragraph. */
void series_open(struct series *s);
void series_close(struct series *s);

/* Makes the runs of a part of the plan, which has the same variants. */
enum pool_end series_run(struct series *s, const struct plan *part,
                         const struct pool_options *options);
/* Makes the first `seeds` of each variant. One that is decided only gets those that it wants. */
enum pool_end series_extend(struct series *s, uint64_t seeds);
/* The events of all runs after the step that would follow that one, and their limit. */
uint64_t series_next_events(const struct series *s, uint64_t seeds);
uint64_t series_events_max(const struct series *s);
/* Sets `is_decided` of each variant, and the strongest need. False stops the runs. */
typedef bool series_look(struct series *s, enum sequence_need *need);
/* `--runs auto`: doubles the seeds of the variants that are not decided. Each step depends only on
 * the runs of the steps before it, so neither jobs nor interruptions change the result. */
enum pool_end series_run_auto(struct series *s, uint64_t events_max, series_look *look);

/* Sets `checks`, and those of each variant. */
void series_judge(struct series *s, struct check_rules rules);
/* Then sets the failed goals of each variant, and repeats their worst runs to find the causes.
 * `first` is the only run of the first variant, or NULL. False with *failure. */
bool series_explain(struct series *s, const struct run_record *first, struct failure *failure);
/* Adds the cases of all judged variants. */
void series_add_cases(const struct series *s, struct junit *tests);

#endif
