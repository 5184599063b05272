/* The answer to "which variant should I choose?" for the runs of a database. */
#ifndef CONCLAVE_COMPARE_ANSWER_VERDICT_H
#define CONCLAVE_COMPARE_ANSWER_VERDICT_H

#include "analysis/compare/answer/headlines.h"
#include "analysis/compare/winner/sentences.h"
#include "analysis/variants/curves.h"
#include "analysis/variants/early_ends.h"
#include "analysis/verdict/checks.h"
#include "scenarios/language/text/arena.h"

enum verdict_decision {
    VERDICT_OPEN,     /* no variant is the choice */
    VERDICT_RESERVED, /* `choice` does best, but the text has a reservation, or nothing changes */
    VERDICT_CHOOSE,   /* the text advises `choice` */
    VERDICT_EFFECT    /* the variants meet different conditions, which nobody chooses */
};

struct verdict_question { /* each text can be NULL */
    const char *prefer;   /* the name of the metric that decides first */
    const char *metric;   /* asks only which variant has the best value of this metric */
    const char *baseline; /* the name of the variant to compare the winner with */
    bool is_shard;        /* the database has only a part of the runs */
    struct view view;
};

struct variant_facts {
    uint64_t missed, ended_early; /* runs */
    uint32_t rank;                /* by the judgement; 0 is the best */
    double timeout;               /* `failure_timeout` if all variants have one; else their own */
    uint64_t conditions;          /* equal for variants that meet the same conditions */
    double overlap_time, late_writes;   /* SCORE_SPLIT_BRAIN and SCORE_LATE_WRITES of all runs */
    uint64_t late_runs, only_late_runs; /* with late writes; and those without an overlap */
    bool shows_late_writes;             /* its cell has their mark */
    uint64_t stale_runs;                /* with other stale writes, such as those under a lock */
    uint64_t double_grant_runs;
    bool counts_lost_writes;
    enum defect defect;
    uint64_t idle_runs; /* see untested_idle_runs() */
};

struct verdict {
    enum verdict_decision decision;
    uint32_t choice; /* a group that has failed no check, or GROUP_NONE */
    struct answer answer;
    const char *sentence;        /* above the table: the answer, in at most three lines */
    struct headlines headlines;  /* of a grid; if there are any, `sentence` only joins them */
    const char *summary;         /* without a winner: one line that can replace it; else NULL */
    const char *text;            /* for JSON: the sentence and all of its caveats */
    bool is_minor[CAVEAT_COUNT]; /* it cannot change the conclusion; only JSON and --all have it */
    const char *untested;        /* what the runs did not test, in full; or NULL */
    bool is_advice;              /* `sentence` is the whole answer that `tune` has stored */
    bool messages_decide;        /* `choice` only sends fewer messages than its rival */
    bool hides_timeouts;         /* they differ, and the names of the variants do not show it */
    bool measures_losses_unequally; /* a variant lost writes, and another one cannot count them */
    bool shows_write_outage;        /* it says more than the downtime */
    const char *outage_metric;      /* what a grid shows unless the user names a metric */
    const char *best_words;         /* what `is_best` marks: "lowest downtime" */
    struct study study;             /* of the contenders; tables ask verdict_costs() */
    struct checks checks;
    struct early_ends ends;
    struct factors factors; /* with the roles of the question's view */
    struct curves grid;     /* of these; all zero if a list of the variants says more */
    struct curves curves;   /* the grid, if it has only algorithms over one condition or size */
    enum interval_kind interval; /* of verdict_table() */
    const char *unfairness;      /* see handicaps_opening() */
    /* These have a place for each group. */
    const struct problems *problems;
    const struct problem_sums *sums;
    const struct variant_facts *facts;
    const uint32_t *first_rival; /* equal for rivals; NULL unless the answer describes a grid */
    bool *is_best;               /* it has a star in the first table of that grid */
    bool *is_top;                /* without a winner: no other variant clearly beats it */
    bool *needs_runs;            /* to decide one of its objectives, or whether it wins */
};

/* The result lives in the arena, and borrows from the groups. False with *failure. */
bool verdict_read(struct database *database, const struct run_groups *groups,
                  const struct verdict_question *question, struct arena *arena,
                  struct verdict *verdict, struct failure *failure);

/* The same for contenders that are already read, with the question's `prefer`. */
bool verdict_judge(struct database *database, const struct run_groups *groups,
                   const struct contenders *contenders, const struct verdict_question *question,
                   struct arena *arena, struct verdict *verdict, struct failure *failure);

/* Makes the grid smaller, with factors_fix_last(). False: it has no panels. */
bool verdict_fix_factor(struct verdict *verdict, const struct run_groups *groups,
                        struct arena *arena);

/* "20 runs each", or "70 runs in all". */
struct phrase verdict_runs(const struct run_groups *groups);

/* The runs of a group in which a fault had no effect. */
uint64_t verdict_runs_without_effect(const struct verdict *verdict, const struct run_groups *groups,
                                     uint32_t group);

/* Whether the group cannot count lost writes, and another one of the `count` groups lost some under
 * the same conditions. */
bool verdict_hides_lost_writes(const struct verdict *verdict, uint32_t count, uint32_t group);

/* The metrics that tables show in place of downtime; there may be none. For a named failure, no
 * downtime is the answer. */
struct text_list verdict_costs(const struct verdict *verdict);

/* Whether some runs of the `count` groups have no downtime: they never had a leader, or they are of
 * an early version. A list of the variants then also has their availability. */
bool verdict_lacks_downtime(const struct verdict *verdict, uint32_t count);

/* Whether some runs are from before 0.7.0, and so have no sums. */
bool verdict_has_old_runs(const struct verdict *verdict, uint32_t count);

/* As table_read(), for people: without the runs that ended early. */
bool verdict_table(struct database *database, const struct verdict *verdict,
                   const struct metric_info *metric, struct table *table, struct failure *failure);

#endif
