/* Adds up the outcomes of the runs of one variant, for checks_judge(). They come from finished
 * runs, or from stored rows. */
#ifndef CONCLAVE_CHECKS_LEDGER_H
#define CONCLAVE_CHECKS_LEDGER_H

#include "analysis/base/distinct.h"
#include "analysis/problems/untested.h"
#include "analysis/store/read/metrics.h"

enum expected_kind { EXPECTED_ALWAYS, EXPECTED_SOMETIMES, EXPECTED_STEP, EXPECTED_KINDS };

/* Each run that has the goal is in one of the first five counts. */
struct tally {
    uint64_t passed, failed, undecided;
    uint64_t unreached;  /* they ended before this step did */
    uint64_t excused;    /* see gaps_excuse_earlier() */
    uint64_t unmeasured; /* of those that passed: they had nothing to measure */
    uint64_t cut_off;    /* for that: stored runs that are undecided, and end in an outage */
    uint64_t first_seed; /* the lowest one that failed or is undecided */
    int64_t first_run;   /* its id, if it comes from a database */
    /* A failed run is worse than an undecided one. Then the least margin decides, and then the
     * lowest seed. See expression_margin(). */
    uint64_t worst_seed;
    double worst_margin;
};

static inline uint64_t tally_unmet(const struct tally *t)
{
    return t->failed + t->undecided;
}

static inline uint64_t tally_judged(const struct tally *t)
{
    return t->passed + tally_unmet(t);
}

/* An expectation is known by its kind and text, and a step by its number. */
struct ledger_goal {
    const char *text; /* of a drawn step: as in its first failed run, or else its first run */
    enum expected_kind kind;
    struct tally tally;
    uint64_t runs; /* that have it */
    int64_t last_run;
    /* Only with `keeps_details`; each can be NULL. */
    const char *cannot_fail;      /* see untested_cannot_fail() */
    const char *failure, *detail; /* of a step or the invariants: a line, and the whole account */
};

/* Zeroed memory with an arena has no runs. */
struct ledger {
    struct arena *arena;
    bool keeps_details; /* a sweep does not, because it must say the same after --resume */
    bool is_spared;     /* see faults_are_for_absent_store() */
    uint64_t runs;
    uint64_t limited; /* see run_record_is_complete() */
    double seconds;   /* of real time */
    struct ledger_goal invariants;
    struct ledger_goal *goals; /* in the order of their first runs */
    size_t goal_count;
    struct untested untested;
    struct distinct places[EXPECTED_KINDS];
};

/* Returns what this run left untested. */
struct untested ledger_add(struct ledger *ledger, const struct run_record *record);
/* The parts of a stored run; the caller adds its `untested`. True: it is the first violation. */
bool ledger_add_ending(struct ledger *ledger, const struct stored_ending *row);
/* `margin` is INFINITY if it is not known. */
void ledger_add_row(struct ledger *ledger, const struct stored_expectation *row, double margin);

/* Finds the goal, or adds it without runs. It moves when another one is added. */
struct ledger_goal *ledger_goal(struct ledger *ledger, const char *text, bool sometimes);
/* Frees what is not in the arena. The ledger can still be read and judged. */
void ledger_close(struct ledger *ledger);

/* The command that repeats a run, with the limit of events if that may have ended it. */
const char *ledger_repeat(struct arena *arena, const struct ledger *ledger,
                          const struct scenario *scenario, uint64_t seed, uint64_t events_max);

#endif
