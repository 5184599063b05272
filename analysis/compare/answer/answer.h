/* The answer to "which variant should I choose?" for the runs of a database. */
#ifndef CONCLAVE_COMPARE_ANSWER_ANSWER_H
#define CONCLAVE_COMPARE_ANSWER_ANSWER_H

#include "analysis/checks/checks.h"
#include "analysis/compare/answer/headlines.h"
#include "analysis/compare/winner/choice.h"
#include "analysis/compare/winner/defect.h"
#include "analysis/variants/curves.h"
#include "analysis/variants/early_ends.h"
#include "scenarios/language/text/arena.h"

#define DETAILS_MAX 20u

enum caveat { /* in the order of their lines below the table */
              CAVEAT_STORED_TEXT,
              CAVEAT_CONFIGURATION,
              CAVEAT_VERSIONS,
              CAVEAT_ENDED_EARLY,
              CAVEAT_TAIL,
              CAVEAT_MISSED,
              CAVEAT_UNFAIR,
              CAVEAT_DEFECT,
              CAVEAT_OTHER_GUARDS,
              CAVEAT_LATE_WRITES,
              CAVEAT_VOID_INVARIANTS,
              CAVEAT_EXCUSED,
              CAVEAT_LATE_START,
              CAVEAT_DURATIONS,
              CAVEAT_FAULTS,
              CAVEAT_COUNT
};

struct answer_question {
    const char *metric; /* the known name of the metric that decides; NULL: the outages do */
    bool is_shard;      /* the database has only a part of the runs */
    struct view view;
};

struct variant_facts {
    uint64_t missed, ended_early;     /* runs */
    uint32_t rank;                    /* those that pass come first; 0 is the best */
    double timeout;                   /* the failure timeout, however it was written; 0: unknown */
    uint64_t conditions;              /* equal for variants that meet the same conditions */
    double overlap_time, late_writes; /* SCORE_SPLIT_BRAIN and SCORE_LATE_WRITES of all runs */
    uint64_t late_runs, only_late_runs; /* with late writes; and those without an overlap */
    bool shows_late_writes;             /* its cell has their mark */
    uint64_t stale_runs;                /* with other stale writes, such as those under a lock */
    uint64_t double_grant_runs, flapping_runs;
    uint64_t false_failover_runs; /* where a rate decides: all runs if that is too high, else 0 */
    struct rate rate;             /* unknown unless the answer or an objective needs it */
    bool shows_rate;              /* in the place of its runs with a false failover */
    bool counts_lost_writes;
    enum defect defect;
    uint64_t idle_runs; /* see untested_idle_runs() */
};

struct answer {
    uint32_t count; /* of the groups */
    /* The choice or the reason why there is none, and each group's star. With `is_advice`, only its
     * `choice` counts. */
    struct outcome outcome;
    const char *metric;      /* the name of the metric that decides */
    const char *timeout_key; /* the varied key that sets the timeout; or NULL */
    bool has_rates;          /* all groups show their rate, as far as they have one */
    uint32_t too_short;     /* the group whose false failovers the answer is about; or GROUP_NONE */
    const char *example;    /* the command that shows one of them; or NULL */
    int64_t run_to_explain; /* about which the answer says to ask `why`; or 0 */
    const char *why_command; /* that does so; or NULL */
    const char *obstacle;    /* why the runs cannot be compared, as a clause; or NULL */
    const char *failover;    /* the median of the choice, such as "2.31 s"; or NULL */

    const char *rate_detail; /* for a plot: why `too_short` is out, without a full stop; or NULL */

    /* The answer has these parts, in this order. All are plain texts with code in backquotes. */
    const char *sentence; /* "Choose …", "No choice: …" or "Best of those that pass: …" */
    const char *details[DETAILS_MAX]; /* sentences: why, and what to try */
    unsigned detail_count;
    struct headlines headlines;        /* the failures in a grid of several conditions */
    const char *caveats[CAVEAT_COUNT]; /* sentences below the table; NULL: does not apply */
    const char *text;                  /* for JSON: all of these parts */
    bool is_minor[CAVEAT_COUNT]; /* it cannot change the conclusion; only JSON and --all have it */
    const char *untested;        /* what the runs did not test, in full; or NULL */
    bool is_advice;              /* `sentence` is the whole answer that `tune` has stored */
    const char *advice_headline; /* of that answer, without a full stop */
    bool suggests_fencing;
    bool hides_timeouts;            /* they differ, and the names of the variants do not show it */
    bool measures_losses_unequally; /* a variant lost writes, and another one cannot count them */
    bool shows_write_outage;        /* it says more than the downtime */
    const char *outage_metric;      /* what a grid shows unless the user names a metric */
    struct study study;             /* of the contenders; tables ask answer_costs() */
    struct checks checks;
    struct early_ends ends;
    struct factors factors; /* with the roles of the question's view */
    struct curves grid;     /* of these; all zero if a list of the variants says more */
    struct curves curves;   /* the grid, if it has only algorithms over one condition or size */
    enum interval_kind interval; /* of answer_table() */
    const char *unfairness;      /* see handicaps_opening() */
    /* These have a place for each group. */
    const struct problems *problems;
    const struct problem_sums *sums;
    struct variant_facts *facts;
    struct entrant *entrants;
    bool *needs_runs; /* to decide one of its objectives, or whether it wins */
};

/* The result lives in the arena, and borrows from the groups. False with *failure. */
bool answer_read(struct database *database, const struct run_groups *groups,
                 const struct answer_question *question, struct arena *arena, struct answer *answer,
                 struct failure *failure);

/* The same for contenders that are already read. */
bool answer_judge(struct database *database, const struct run_groups *groups,
                  const struct contenders *all, const struct answer_question *question,
                  struct arena *arena, struct answer *answer, struct failure *failure);

struct answer_title {
    /* The answer's first sentence without the full stop, and who is not safe by design. Over
     * several conditions, it has the problems instead, if there are any. A newline separates its
     * statements. NULL if there is neither a rival nor a problem. */
    const char *text;
    const char *objection;   /* only the problems, or who is out, without the choice; or NULL */
    bool is_warning;         /* the best variant is untested, or its timeout is too short */
    const char *rate_detail; /* as in the answer */
};

/* The answer in the words of a plot. Needs several groups. False with *failure. */
bool answer_title(struct database *database, const struct run_groups *groups,
                  const struct contenders *all, const struct answer *answer,
                  const struct naming *naming, struct arena *arena, struct answer_title *title,
                  struct failure *failure);

/* For each group, whether it would have a star if this table's metric decided. */
const bool *answer_stars(struct arena *arena, const struct answer *answer,
                         const struct table *table);
/* Writes the keys `choice` and `no_choice`. `choice` is the name that the JSON gives that group. */
void answer_put_choice(struct json *j, const struct answer *answer, const char *choice);

/* Writes the keys of rate_put() for a group, which can be GROUP_NONE. */
void answer_put_rate(struct json *j, const struct answer *answer, uint32_t group);

/* Makes the grid smaller, with factors_fix_last(). False: it has no panels. */
bool answer_fix_factor(struct answer *answer, const struct run_groups *groups, struct arena *arena);

/* "20 runs each", or "70 runs in all". */
struct phrase answer_runs(const struct run_groups *groups);

/* The runs of a group in which a fault had no effect. */
uint64_t answer_runs_without_effect(const struct answer *answer, const struct run_groups *groups,
                                    uint32_t group);

/* Whether the group cannot count lost writes, and another one of the `count` groups lost some under
 * the same conditions. */
bool answer_hides_lost_writes(const struct answer *answer, uint32_t count, uint32_t group);

/* The metrics that tables show in place of downtime; there may be none. For a named failure, no
 * downtime is the answer. */
struct text_list answer_costs(const struct answer *answer);

/* Whether some runs of the `count` groups have no downtime: they never had a leader, or they are of
 * an early version. A list of the variants then also has their availability. */
bool answer_lacks_downtime(const struct answer *answer, uint32_t count);

/* Whether some runs are from before 0.7.0, and so have no sums. */
bool answer_has_old_runs(const struct answer *answer, uint32_t count);

/* As table_read(), for people: without the runs that ended early. */
bool answer_table(struct database *database, const struct answer *answer,
                  const struct metric_info *metric, struct table *table, struct failure *failure);

#endif
