/* Finds what is wrong with a scenario, and what helps. The search runs the scenario, then the
 * system's remedies and longer timeouts with the same seeds, each alone and together. Its result is
 * data, and does not depend on the machine or the number of jobs.
 *
 *     struct cures cures;
 *     bool good = cures_find(&cures, &(struct cure_request){scenario, .budget = CURE_BUDGET_QUICK},
 *                            failure);
 *     if (good && cures_best(&cures) != NULL)
 *         cures_write_sentence(out, &cures);      // words.h
 *     cures_close(&cures);
 */
#ifndef CONCLAVE_ADVICE_CURE_CURE_H
#define CONCLAVE_ADVICE_CURE_CURE_H

#include "analysis/advice/cure/remedies.h"
#include "analysis/advice/cure/ruling.h"
#include "analysis/advice/cure/stall_year.h"
#include "analysis/advice/testbed/crash.h"

/* In events. No further candidate begins when they are spent. */
#define CURE_BUDGET_QUICK UINT64_C(3000000) /* for one more sentence of another answer */
#define CURE_BUDGET_FULL UINT64_C(30000000)

struct cure_request {
    /* As written, or from trial_scenario(). It must outlive the result. */
    const struct scenario *scenario;
    uint64_t budget;
    uint64_t seed; /* the first one, such as that of a run that shows the harm; 0: the scenario's */
    unsigned jobs;
    struct progress *progress; /* or NULL */
    bool is_trial;             /* the faults are not the user's, so `observed:` does not count */
    uint32_t only;             /* HARM_BIT() of the harms to cure; 0: the worst ones */
    /* The rest is for `tune`. */
    bool thorough;   /* also lists the other cures, and looks at a crash and at a year of hiccups */
    bool no_waiting; /* tries no longer timeouts */
    double failures; /* of the leader in a year; 0: CURE_FAILURES */
    const char *const *limits; /* --vary: only these settings change */
    unsigned limit_count;
};

#define CURE_FAILURES 12
#define CURE_GAIN_MIN 60.0 /* seconds a year; less is not worth a change */

/* Settings, and what their runs showed. */
struct cure {
    struct cure_changes changes;      /* from the present settings */
    const struct remedy *remedies[2]; /* that it contains; NULL where it has fewer */
    struct tune_point point;          /* its timeouts; zero: the present ones */
    bool waits;                       /* they are longer than the present ones */
    struct scenario *scenario;        /* with the changes; owned */
    struct harms harms;               /* of the scenario's runs */
    struct impact impact;
    struct cure_verdict verdict;
    struct crash crash; /* from a small sample; `harms.runs` is 0 before the failovers are tried */
    double margin;      /* it also holds if the faults last so many times as long; or 0 */
    struct scores year; /* what a year of the hiccups costs, if `has_year` */
    bool has_year;
    struct cure *next; /* in the order of the search */

    /* For the search alone. */
    struct testbed testbed;
    struct scenario *measured; /* owned */
    struct cure_run *runs;
    unsigned run_count;
    bool has_failovers;
};

/* Why the scenario is no evidence. */
enum doubt {
    DOUBT_NONE,
    DOUBT_DRAWS,    /* each seed draws its own settings */
    DOUBT_OBSERVED, /* the runs do not have the changes of leader that the logs had */
    DOUBT_RARE,     /* too few runs show the harm */
    DOUBT_BUDGET    /* the budget ended before a cure was found */
};

/* How the runs differ from the scenario as written. */
struct cure_plan {
    sim_ns duration;
    sim_ns interval; /* of the writes */
    sim_ns gap;      /* above 0: rarer faults and hiccups come this often instead */
    bool cut;        /* the scenario is too long, so `duration` is only its first part */
    bool as_year;    /* the impacts are those of a year of hiccups, and not of the runs */
    unsigned seeds;
};

#define CURES_MAX 6u

struct cures {
    enum cure_ruling ruling;
    enum doubt doubt;
    enum harm_kind problem; /* the worst harm of the present settings; HARM_COUNT: none */
    bool of_crash;          /* the problem is that a crash leaves the cluster down */
    struct cure *present;
    /* Cures and trades, the best first. With CURE_NO_CURE, they remove only a lesser harm. With
     * CURE_KEEP, the user's price for a change of leader speaks against them. */
    struct cure *list[CURES_MAX];
    unsigned count;
    struct cure *note; /* more members would help; or NULL */

    struct cure_request request;
    struct cure_plan plan;
    struct weights weights;
    struct tune_space space; /* empty if the algorithm names no timeouts */
    struct ceiling ceiling;
    struct stalls stalls;
    uint64_t events, runs; /* so far */
    bool spent;            /* the budget kept a candidate out */
    struct arena arena;
};

/* False: *failure says why. Call cures_close() in any case. *cures must not move. */
bool cures_find(struct cures *cures, const struct cure_request *request, struct failure *failure);
void cures_close(struct cures *cures);

/* The cure of CURE_CHOOSE, or the other side of CURE_TRADE; else NULL. */
static inline const struct cure *cures_best(const struct cures *cures)
{
    return cures->ruling == CURE_CHOOSE || cures->ruling == CURE_TRADE ? cures->list[0] : NULL;
}

#endif
