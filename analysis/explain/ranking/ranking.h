/* Ranks the entries of a scenario's faults by their cost in one run, with a counterfactual run for
 * each. `why` and `shrink` name causes from this; text.h has the output. */
#ifndef CONCLAVE_EXPLAIN_RANKING_RANKING_H
#define CONCLAVE_EXPLAIN_RANKING_RANKING_H

#include "analysis/explain/blame/counterfactual.h"
#include "analysis/explain/contributors/find.h"
#include "analysis/problems/problems.h"

/* The remaining counterfactual runs omit all faults, or pairs of entries. */
#define RANKED_MAX (COUNTERFACTUALS_MAX - 4)

/* X(NAME, key in JSON), in the order in which they decide the rank. */
#define MEASURES(X)                                                                                \
    X(CONDITION, "condition") /* 1 if the caller's condition holds, else 0 */                      \
    X(DOWNTIME, "downtime")   /* nanoseconds without a usable leader, or without writes */         \
    X(STORM_ROUNDS, "storms") /* rounds in all storms */                                           \
    X(ELECTIONS, "elections") /* as the metric: won, after the start */                            \
    X(FALSE_FAILOVERS, "false_failovers")                                                          \
    X(MARKED_FALSE_FAILOVERS, "bad_false_failovers") /* not after a one-time stall */

#define MEASURE_ENUM(name, key) MEASURE_##name,
enum measure { MEASURES(MEASURE_ENUM) MEASURE_COUNT };
#undef MEASURE_ENUM
#define MEASURE_BIT(measure) (1u << (measure))

/* The order of the problems in a summary, which their causes have, too. */
extern const enum measure measures_worst_first[MEASURE_COUNT];

struct cost {
    int64_t of[MEASURE_COUNT];
};

/* An entry of `faults` or `hiccups` with all its occurrences, or one fault that `chaos` drew. */
struct ranked_entry {
    uint32_t spec;        /* see fault_entry() */
    uint32_t first_fault; /* a row of the result; NO_FAULT if it has only harmless stalls */
    uint32_t fault_count; /* rows that had a target */
    sim_ns
        exposure;   /* the downtime during these faults, and within time_scale_reach() after them */
    bool is_remote; /* there were outages, but none near its faults */
    struct cost near;  /* the whole outages, storms and elections that meet that time */
    struct cost saved; /* by the run without it; negative if that run is worse */
};

enum attribution_kind {
    ATTRIBUTION_NONE,     /* the measure is 0, or the run has no ranking */
    ATTRIBUTION_ONE,      /* more than half disappears without one entry */
    ATTRIBUTION_TOGETHER, /* two thirds disappear without any one of several entries */
    ATTRIBUTION_EITHER,  /* more than half disappears without two entries, but little without one */
    ATTRIBUTION_SEVERAL, /* more than half disappears only without several entries */
    ATTRIBUTION_NO_FAULT, /* at least half remains without any fault */
    ATTRIBUTION_EARLIER,  /* the largest storm began before the faults that made it larger */
    ATTRIBUTION_CHANCE,   /* random loss; see ranking_check_chance() */
    ATTRIBUTION_IDLE,     /* the condition holds without faults, but so it does in any idle run */
    ATTRIBUTION_UNTESTED  /* the counterfactual runs reached their limit */
};

/* The cause of one measure. */
struct attribution {
    enum attribution_kind kind;
    /* Bit i is entries[i]. ATTRIBUTION_SEVERAL has the costliest one, if any has a cost. */
    uint32_t entries;
    /* The measure in the run without these entries. For ATTRIBUTION_TOGETHER, its maximum over the
     * runs that omit one of them. If `entries` is 0, its value in the run without any fault. */
    int64_t left;
    bool are_apart; /* of ATTRIBUTION_TOGETHER: an entry has no fault near one of the first entry */
    bool are_remote;                          /* none of the entries has a fault near the problem */
    struct contributor_findings contributors; /* only after ranking_find_contributors() */
};

static inline bool attribution_needs_no_fault(const struct attribution *a)
{
    return a->kind == ATTRIBUTION_NO_FAULT || a->kind == ATTRIBUTION_EARLIER
           || a->kind == ATTRIBUTION_IDLE;
}

/* Runs with the following seeds, and without any fault. One seed cannot show that a scenario needs
 * its faults to have a problem. */
struct other_seeds {
    enum measure measure;
    uint32_t runs;         /* 0: none were made */
    uint32_t problem_runs; /* with at least half of the original run's measure */
};

/* If most seeds need no fault, the faults of this one are only its trigger. */
static inline bool other_seeds_need_no_fault(const struct other_seeds *other)
{
    return other->problem_runs > other->runs / 2;
}

/* All zero: the run has no ranking. */
struct ranking {
    struct cost whole;
    bool includes_start;                     /* the start was slow, so it counts as downtime */
    struct ranked_entry entries[RANKED_MAX]; /* the costliest first */
    uint32_t count;
    uint32_t untested; /* further entries, whose cost is unknown */
    struct attribution of[MEASURE_COUNT];
    struct other_seeds other_seeds; /* only after ranking_try_other_seeds() */
};

struct ranking_condition {
    bool (*holds)(const void *context, const struct run_record *record);
    const void *context;
    bool holds_in_idle_run; /* see ranking_idle_run_has() */
    /* Of a violation, or the worst split brain or loss of writes; else 0. An entry is then remote
     * if it was over when the last needed fault before this time began. */
    sim_ns begins_at;
    enum measure measure; /* that it is about, if that is known; else MEASURE_CONDITION */
    bool is_of_safety;    /* see struct contributor_question */
};

/* Whether a run in which nothing happens has the problem: that the expression holds if
 * `is_unwanted`, or else that it fails. False if the expression is NULL. */
bool ranking_idle_run_has(const struct expression *expression, bool is_unwanted);

/* `condition` can be NULL. A scripted test, and a run that a limit has ended, have no ranking.
 * False: *failure says why. */
bool ranking_find(const struct run_record *record, const struct ranking_condition *condition,
                  struct ranking *ranking, struct failure *failure);
/* As ranking_find(), with the condition that the run has split brain, or lost writes. */
bool ranking_find_of_safety(const struct run_record *record, enum problem_kind kind,
                            struct ranking *ranking, struct failure *failure);
/* Whether the measure is attributed to the entry of this row, which can be NO_FAULT. */
bool ranking_blames(const struct ranking *ranking, enum measure measure,
                    const struct run_record *record, uint32_t fault);
/* For a count of elections of which most were traced to random loss, and to no fault. Omitting any
 * fault changes which messages are lost, so the faults keep the blame for this measure and for the
 * condition only if the count falls by more than chance explains. */
void ranking_check_chance(struct ranking *ranking, enum measure measure);
/* Sets `other_seeds` if the ranking blames faults for this measure, and the runs are cheap.
 * `condition` is that of ranking_find(). False: *failure says why. */
bool ranking_try_other_seeds(const struct run_record *record,
                             const struct ranking_condition *condition, enum measure measure,
                             struct ranking *ranking, struct failure *failure);
/* Looks for the settings and conditions behind a measure, which cause it alone or together with the
 * faults. The arena owns them. `condition` is that of ranking_find(). False: *failure says why. */
bool ranking_find_contributors(struct arena *arena, const struct run_record *record,
                               const struct ranking_condition *condition, enum measure measure,
                               struct ranking *ranking, struct failure *failure);
/* The run's largest storm if it began before the first fault of these entries; else NULL. */
const struct storm_row *ranking_earlier_storm(const struct ranking *ranking,
                                              const struct run_result *result, uint32_t entries);
/* The costliest entry that this measure is attributed to, or NULL. If the entries are far apart in
 * time, the one nearest to the outages, because the others acted only indirectly. */
const struct ranked_entry *ranking_cause(const struct ranking *ranking, enum measure measure);

/* Whether this row of the result, which can be NO_FAULT, belongs to the entry. */
bool ranked_entry_has(const struct ranked_entry *entry, const struct run_record *record,
                      uint32_t fault);
/* How much of this period lies during a fault of the entry, or within
 * time_scale_reach() after one. */
sim_ns ranked_entry_overlap(const struct ranked_entry *entry, const struct run_record *record,
                            struct sim_range period);

#endif
