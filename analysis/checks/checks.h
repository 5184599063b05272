/* The one judge of objectives, expectations, steps and invariants. Text, JSON, JUnit, HTML and the
 * exit status only read its verdict, which is a `struct checks`.
 *
 * The status is 0 if every goal was tested and held, in every variant. A variant without goals is
 * an experiment: it fails only if an invariant is violated, or a limit ends a run. */
#ifndef CONCLAVE_CHECKS_CHECKS_H
#define CONCLAVE_CHECKS_CHECKS_H

#include "analysis/checks/ledger.h"
#include "analysis/checks/objectives.h"
#include "analysis/variants/contenders.h"

#define UNTESTED_REASON "not everything was tested"

/* From the best to the worst. */
enum check_result {
    CHECK_PASSED,
    CHECK_SKIPPED,   /* an expectation had nothing to measure */
    CHECK_UNDECIDED, /* the runs were too few or too short */
    CHECK_FAILED
};

/* All that differs between the commands. */
struct check_rules {
    bool is_shard;       /* other seeds may yet show, measure or decide a goal */
    bool lacks_variants; /* some did not run, and they may show a `sometimes` or test a fault */
    bool is_compared;    /* --against is a goal of every variant */
    bool is_warned;      /* see load_is_warned() */
    bool selects_seed;   /* the user asks about one run, which need not decide an objective */
};

struct checked_goal { /* an expectation or a step */
    const char *text;
    enum expected_kind kind;
    struct tally tally;
    enum check_result result;
    const char *skipped;  /* with CHECK_SKIPPED: why, as a clause; else NULL */
    bool is_untested;     /* it is skipped, and that gives the status 1 */
    bool is_moot;         /* it limits a failover that another goal forbids, and so it passes */
    bool is_cut_short;    /* it is undecided only in runs that ended at a failed step */
    bool holds_elsewhere; /* a `sometimes` that only other variants have shown */
};

struct checked_variant {
    const struct ledger *ledger;
    struct checked_goal *goals; /* one for each goal of the ledger */
    bool has_goals;
    bool breaks_invariants; /* without an expectation such as `safety_violations > 0` */
    bool has_failed;        /* whatever more runs would show */
    bool has_gaps;          /* it has goals, and its runs did not test the whole scenario */
    bool is_untested;       /* it has gaps, or an untested goal */
};

struct checked_expectation {
    struct checked_goal all; /* over all variants; it is skipped only if all of them skip it */
    const struct checked_goal **of; /* by variant; NULL if that lacks it */
    enum check_result worst;
};

struct checks {
    struct check_rules rules;
    uint32_t variant_count;
    struct checked_variant *variants;
    const struct objective_verdicts *objectives; /* by variant */
    enum check_result *results;                  /* by variant: its worst one */
    uint32_t variants_with[CHECK_FAILED + 1];
    struct checked_expectation *expectations; /* in the order of their first runs */
    size_t expectation_count;
    struct checked_goal invariants;
    bool has_objectives, has_gaps, is_untested; /* some variant */
    bool skips_objectives; /* those that a selected seed or a shard leaves undecided */
    const char *failure;   /* why the exit status is 1, as a clause; NULL: it is 0 */
    bool is_undecided;     /* nothing has failed, but an objective has not passed */
    /* Without a failure: the fewest runs of a variant that passed a goal which each run must pass.
     * Otherwise, or without such a goal, 0. */
    uint64_t bounding_runs;
};

/* Judges `count` variants. The verdict lives in the arena, and borrows both arrays. */
struct checks checks_judge(struct arena *arena, const struct ledger *ledgers,
                           const struct objective_verdicts *objectives, uint32_t count,
                           struct check_rules rules);
/* The part of that verdict that concerns one variant. The first one has the file's warnings. Its
 * expectations have no `of`. */
struct checks checks_of_variant(struct arena *arena, const struct checks *all, uint32_t variant);
/* A ledger for each group of a database, in the arena. NULL with *failure. */
struct ledger *ledgers_read(struct database *database, const struct run_groups *groups,
                            const struct contenders *contenders, struct arena *arena,
                            struct failure *failure);
/* Judges the contenders of a database, whose ledgers and objectives have been read. */
struct checks checks_judge_stored(struct arena *arena, const struct contenders *contenders,
                                  const struct ledger *ledgers,
                                  const struct objective_verdicts *objectives,
                                  struct check_rules rules);
/* Reads them first. False with *failure. */
bool checks_read(struct database *database, const struct run_groups *groups,
                 const struct contenders *contenders, struct check_rules rules, struct arena *arena,
                 struct checks *checks, struct failure *failure);

/* Whether the goal is false without downtime, or allows `stays_down` to be 1. A test with such a
 * goal may stay down. */
bool checks_goal_needs_downtime(const char *goal);

/* Whether single runs are to blame for the goal, so that it has a first seed. */
static inline bool checked_goal_blames_runs(const struct checked_goal *goal)
{
    return goal->kind != EXPECTED_SOMETIMES && goal->result >= CHECK_UNDECIDED;
}
/* Its mark, its text, and a value such as "violated in 3 of 100 runs". */
struct check_line checked_goal_line(struct arena *arena, const struct checked_goal *goal,
                                    struct check_rules rules);
/* Writes its text, outcome and counts into an open object. */
void checked_goal_put(struct json *j, const struct checked_goal *goal);
/* Writes the list `expectations`, with such an object for each, over all variants. */
void checks_put_expectations(struct json *j, const struct checks *checks);

/* What `--runs auto` still needs for the checks of a variant with so many runs. */
enum sequence_need checks_need(const struct checks *checks, uint32_t group, uint64_t runs);
/* "1 of 3 variants meets all objectives" */
const char *checks_words(struct arena *arena, const struct checks *checks, uint32_t variants);

#endif
