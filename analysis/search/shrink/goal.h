/* The problem that a run shows. `shrink` looks for a smaller run that shows the same problem. */
#ifndef CONCLAVE_SEARCH_SHRINK_GOAL_H
#define CONCLAVE_SEARCH_SHRINK_GOAL_H

#include <stdio.h>

#include "analysis/explain/ranking/ranking.h"
#include "analysis/record/run_record.h"
#include "scenarios/language/text/arena.h"
#include "sim/steps/step.h"

#define NODES_FOR_FAILOVER 3u /* with fewer, one lost node leaves no majority */

/* What `shrink` must keep of a run with steps. Without the steps before it, almost any check fails,
 * also for correct code. So the same step must fail, and leave the nodes in a like state. */
struct failed_step {
    const char *text; /* of the step that failed; borrowed from the scenario. NULL: none failed */
    enum step_outcome outcome;
    bool at_once; /* the step failed as soon as it began */
};

struct failed_step failed_step_of(const struct run_record *record);

/* A digest of the nodes when the step failed: their roles, and which ones have the newest term. Of
 * nodes that the condition does not name, only the number in each state counts. 0: no step failed.
 */
uint64_t failed_step_state(const struct run_record *record);

enum goal_kind {
    GOAL_EXPRESSION,  /* an expression holds */
    GOAL_VIOLATION,   /* an invariant or a liveness property is violated */
    GOAL_EXPECTATION, /* an expectation does not pass: it is false, or undecided */
    GOAL_STEP,        /* a step fails */
    GOAL_NONE         /* the run has no problem */
};

struct goal {
    enum goal_kind kind;
    const struct expression *expression; /* borrowed */
    const char *text;                    /* of the expression or expectation; borrowed */
    uint32_t property;                   /* of the violation */
    enum truth truth;                    /* of the expectation */
    bool is_from_tail;                   /* see struct expectation_outcome */
    struct failed_step end;              /* of the original run; no other step may fail */
};

/* The run's first violation of this property, or of any if it is 0; or NULL. */
const struct violation_row *goal_violation(const struct run_record *record, uint32_t property);
/* Finds the problem of a run: a violation, or else a failed step, or else the first
 * expectation that did not pass. The caller sets `end`. */
struct goal goal_of(const struct run_record *record);
/* Whether a run shows the problem. */
bool goal_met(const struct goal *goal, const struct run_record *record);
/* Ranks the run's faults with the problem as MEASURE_CONDITION. False: *failure says why. */
bool goal_rank_causes(const struct goal *goal, const struct run_record *record,
                      struct ranking *ranking, struct failure *failure);
/* The condition of that ranking. It borrows the goal. */
struct ranking_condition goal_condition(const struct goal *goal);
/* Whether the problem is a rate or a share of the run. Then the duration must stay: in a very short
 * run, one election is already a high number per hour. */
bool goal_is_rate(const struct goal *goal);
/* Whether the problem, which has an expression, can be too little of something, as in `lock_grants
 * < 5000`. Then a shorter run has it even with the fix, and a longer one loses it without. */
bool goal_is_shortage(struct arena *arena, const struct goal *goal);
/* Whether it is a shortage that a run in which nothing happens has, too: `elections == 0`, but not
 * `elections == 0 and downtime.max > 5s`. */
bool goal_is_met_by_idle_run(struct arena *arena, const struct goal *goal);
/* Whether a little of the problem, which has an expression, is acceptable: `elections > 3`, but not
 * `storms > 0` or `storms >= 1`. */
bool goal_has_allowance(struct arena *arena, const struct goal *goal);
/* Whether the problem is a time, a rate or a share of the run. Then an outage without end would
 * show it, but would explain nothing. */
bool goal_is_lasting(const struct goal *goal);
/* Whether the problem, which has an expression, is only about the start of the cluster. */
bool goal_is_about_start(const struct goal *goal);
/* Whether the problem is about elections: their number, their rounds or their candidates. */
bool goal_is_about_elections(const struct goal *goal);
/* Whether the problem, which has an expression, is about split brain, lost writes or invariants. */
bool goal_is_safety(const struct goal *goal);
/* False if the problem is about one kind of election, and this one is of another. */
bool goal_counts_election(const struct goal *goal, const struct election_row *row);
/* Whether a run shows the problem only because it has too few nodes, and fewer than `before`: one
 * node holds no election, and of two nodes none can be replaced. False after a violation, or if
 * two nodes led at once. */
bool goal_is_empty(const struct goal *goal, const struct run_record *record, uint32_t before);
/* The text for `expect:` that describes the problem: the failed expectation, or the expression that
 * holds. NULL for a failed step. */
const char *goal_expectation(const struct goal *goal);
/* The same, but false in a calm run, which only skips a comparison without a value. Each such
 * comparison also demands its witness: `failover_time.max > 1s and elections > 0`. If `only` is not
 * NULL, no other witness is added. */
const char *goal_with_witnesses(struct arena *arena, const struct goal *goal, const char *only);
/* Whether the run has a value without its witness, such as a failover that never ends. */
bool goal_lacks_witness(const struct goal *goal, const struct run_record *record);
/* The text for `expect:` of a regression test: `storms == 0` for --for 'storms > 0'. `text` is
 * one of the two above. */
const char *goal_as_test(struct arena *arena, const struct goal *goal, const char *text);
/* Describes the problem in one line, for example "election_safety is violated at 4.312 s: …". */
void goal_tell(FILE *out, const struct goal *goal, const struct run_record *record);

#endif
