/* Limits the work for the advice about one cluster. It counts events, so an answer is the same on
 * every machine and with any number of jobs.
 *
 * A run that exceeds the budget fails like any other, and its failure has `is_over_budget`. A
 * caller that can do without the result continues like this:
 *
 *     if (!budget_optional(budget, PART_STALLS, try_stalls(survey, failure), failure))
 *         return false;
 */
#ifndef CONCLAVE_ADVISER_TESTBED_BUDGET_H
#define CONCLAVE_ADVISER_TESTBED_BUDGET_H

#include "analysis/runner/batch.h"

#define BUDGET_EVENTS UINT64_C(120000000) /* about 20 s of processor time */

/* X(NAME, key in JSON, words): the parts of the work. The search for findings comes first. */
#define BUDGET_PARTS(X)                                                                            \
    X(SCENARIO, "scenario", "the scenario as written")                                             \
    X(CRASH, "crash", "the loss of the leader's machine")                                          \
    X(FAILURES, "failures", "further failures")                                                    \
    X(STALLS, "hiccups", "stalls")                                                                 \
    X(CHECKLIST, "checklist", "the checklist")                                                     \
    X(FIXES, "cures", "further changes")                                                           \
    X(TIMEOUTS, "timeouts", "the values of the table")

#define PART_ENUM(name, key, words) PART_##name,
enum budget_part { BUDGET_PARTS(PART_ENUM) PART_COUNT };
#undef PART_ENUM
extern const char *const budget_part_keys[PART_COUNT], *const budget_part_words[PART_COUNT];

struct budget {
    uint64_t total, left; /* events */
    uint64_t kept;        /* the part of `left` that is reserved for a later part */
    uint64_t spent;       /* includes the overdraft of the last run */
    uint32_t untried;     /* bit i: part i did not finish */
    struct cache *cache;  /* of earlier measurements; or NULL */
};

/* `asked` is --budget, or 0. Each day of it is worth BUDGET_EVENTS. */
struct budget budget_of(const struct scenario *scenario, sim_ns asked);
/* The ratio of this budget to the default one. */
double budget_factor(const struct budget *budget);
bool budget_is_spent(const struct budget *budget);
bool budget_left_out(const struct budget *budget, enum budget_part part);

/* What a run costs, in events. */
uint64_t budget_cost_of(const struct run_record *record);

/* Charges this many events, also beyond the budget. */
void budget_take(struct budget *budget, uint64_t events);

/* The limits of a single run. */
uint64_t budget_events_max(const struct budget *budget);
uint64_t budget_memory_max(const struct scenario *scenario);

/* These functions return false if *failure says why. */

/* Charges a finished run, also beyond the budget. Fails only if a program has ended the run. */
bool budget_overdraw(struct budget *budget, const struct run_record *record,
                     struct failure *failure);
/* Charges a finished run. Fails if a limit has ended the run, or if nothing is left. A run that a
 * program has ended, such as a server that did not start, is an error and not over budget. */
bool budget_charge(struct budget *budget, const struct run_record *record, struct failure *failure);
/* Charges this many events. Fails if nothing is left. */
bool budget_spend(struct budget *budget, uint64_t events, struct failure *failure);
/* batch_run(), charged to the budget. A batch with its own `events_max` also receives the runs that
 * a limit has ended. The runs have no trace hash. */
bool budget_run(struct budget *budget, struct batch *batch, run_visitor *visit, void *context,
                struct failure *failure);
/* `good` is the result of a part. If only the budget made it fail, this notes the part, clears
 * *failure, and returns true. */
bool budget_optional(struct budget *budget, enum budget_part part, bool good,
                     struct failure *failure);

#endif
