/* Finds what is wrong with a scenario, and what helps. The search runs the scenario. With the same
 * seeds, it then tries the user's settings at their defaults, the system's remedies, longer
 * timeouts and other layouts. Its result is data, and does not depend on the machine or the number
 * of jobs.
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

#include "analysis/advice/cure/crashes.h"
#include "analysis/advice/cure/excuses.h"
#include "analysis/advice/cure/range.h"
#include "analysis/advice/cure/retest_ruling.h"
#include "analysis/advice/cure/stall_year.h"
#include "analysis/advice/hazard/hazard.h"
#include "analysis/advice/testbed/crash.h"

/* In events. No further candidate begins when they are spent. */
#define CURE_BUDGET_QUICK UINT64_C(3000000) /* for one more sentence of another answer */
#define CURE_BUDGET_FULL UINT64_C(30000000)

/* What a search runs. */
enum cure_subject {
    SUBJECT_SCENARIO,
    SUBJECT_EXAMPLES, /* the same, but the faults are invented, so `observed:` does not count */
    SUBJECT_CALM,     /* the cluster alone, for a long time */
    SUBJECT_TRIAL     /* one from trial_scenario(); its times follow each candidate's timeouts */
};

/* When the harm of a trial is normal. */
enum tolerance {
    TOLERANCE_NEVER,
    TOLERANCE_BY_DEFAULTS, /* if the defaults show it, too */
    TOLERANCE_ONLY_BLAME   /* the same, and then it needs no remedy */
};

struct cure_request {
    const struct scenario *scenario; /* must outlive the result */
    uint64_t budget;                 /* one of the two above; --budget raises it */
    uint64_t seed; /* the first one, such as that of a run that shows the harm; 0: the scenario's */
    unsigned jobs;
    struct progress *progress; /* or NULL */
    struct budget *payer;      /* of several searches; NULL: this one has a budget of its own */
    enum cure_subject subject;
    enum tolerance tolerance;
    uint32_t only; /* HARM_BIT() of the harms to cure; 0: the worst ones */
    sim_ns setup;  /* of a trial: until then, faults only move the leadership */
    sim_ns prepared;         /* of a trial: the time of a planned stop before the failure; or 0 */
    struct crashes *crashes; /* that the searches of one answer have measured; or NULL */
    bool is_retested;        /* the caller runs the cures again; see retest.h */
    /* The rest is for `tune`. */
    bool thorough;   /* also runs idle or busy, lists the other cures, and weighs a year */
    bool no_waiting; /* tries no longer timeouts */
    double failures; /* of the leader in a year; 0: CURE_FAILURES */
    double ride_out; /* in seconds; or 0 */
    const char *const *limits; /* --vary: only these settings change */
    unsigned limit_count;
};

#define CURE_FAILURES 12
#define CURE_GAIN_MIN 60.0 /* seconds a year; less is not worth a change */

/* A scenario runs with the load that does more harm, and with the other one: idle or busy. */
enum { LOAD_WORSE, LOAD_OTHER, LOAD_COUNT };

/* The runs of one candidate under one load. */
struct cure_sample {
    struct scenario *scenario; /* owned */
    struct cure_run *runs;
    unsigned count;
};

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
    double
        longest_pause;  /* that shorter timeouts than the present ones ride out; 0: not measured */
    double margin;      /* it also holds if the faults last so many times as long; or 0 */
    struct scores year; /* what a year of the hiccups costs, if `has_year` */
    bool has_year;
    struct retests last;                      /* see findings/retest.h */
    struct retest retests[RETEST_KIND_COUNT]; /* of this search's scenario */
    bool is_cure;                             /* its retests shall show that it helps */
    struct cure *next; /* in the order of the search */

    /* For the search alone. */
    struct testbed testbed;
    struct cure_sample samples[LOAD_COUNT];
    struct impact other_impact; /* under LOAD_OTHER */
    bool is_too_costly;         /* its runs need more events than the budget allows */
    bool has_failovers;
};

/* Why the scenario is no evidence. */
enum doubt {
    DOUBT_NONE,
    DOUBT_DRAWS,    /* each seed draws its own settings */
    DOUBT_OBSERVED, /* the runs do not have the trouble of the real cluster; see resemblance.h */
    DOUBT_RARE,     /* too few runs show the harm */
    DOUBT_BUDGET    /* the budget ended before a cure was found */
};

/* How the runs differ from the scenario as written. */
struct cure_plan {
    sim_ns duration;
    sim_ns interval; /* of the writes; 0: the cluster is idle */
    bool is_written; /* the scenario has this load itself, or a heavier one */
    sim_ns gap;      /* above 0: rarer faults and hiccups come this often instead */
    bool cut;        /* the scenario is too long, so `duration` is only its first part */
    bool as_year;    /* the impacts are those of a year of hiccups, and not of the runs */
    unsigned seeds;
    uint64_t events; /* of all these seeds with the present settings */
};

#define CURES_MAX 6u

/* What the steps of a search have shown. judge.c derives `ruling` and `is_normal` from it. */
struct cure_evidence {
    bool has_abnormal_harm; /* in the runs of the present settings */
    enum { DEFAULTS_NOT_COMPARED, DEFAULTS_ALIKE, DEFAULTS_BETTER } defaults;
    bool is_one_long_hiccup; /* no sensible timeout rides it out */
    bool year_has_problem;   /* a year of hiccups has a harm, or a cure */
    bool has_tried_candidates;
    bool has_costly_defect; /* each outage is normal, but a defect or hiccups bring too many */
};

struct cures {
    /* Only cures_judge() writes `ruling` and `is_normal`. */
    enum cure_ruling ruling;
    enum doubt doubt;
    enum harm_kind problem; /* the worst harm of the present settings; HARM_COUNT: none */
    bool is_measured;       /* false: the budget did not suffice for the present settings */
    bool is_normal;         /* the present settings have only harms that are to be expected */
    struct cure_evidence evidence;
    struct hazards hazards;
    struct restart_overlap overlap;
    struct cure *present;
    /* Cures and trades, the best first. With CURE_NO_CURE, they remove only a lesser harm. With
     * CURE_KEEP, the user's price for a change of leader speaks against them. */
    struct cure *list[CURES_MAX];
    unsigned count;
    struct cure *note; /* more machines would help, but are not the choice; or NULL */
    struct cure *withheld; /* the best one, if it rests on assumed settings; see resemblance.h */
    uint32_t lesser;   /* not 0: the problem has no cure, and the list is about these harms */
    struct cure *others; /* changes that only retests run; a list */

    struct cure_request request;
    struct cure_plan plan, other_plan; /* by load; the other one has no seeds if it does not run */
    struct budget *budget, own_budget;
    struct remedies remedies;
    struct suspects suspects;
    struct weights weights;
    struct tune_space space; /* empty if the algorithm names no timeouts */
    struct timeout_range range;
    struct stalls stalls;
    uint64_t events, runs; /* so far */
    bool
        doubts_years; /* runs have contradicted a yearly figure, so each candidate gets such runs */
    bool spent;            /* the budget kept a candidate out */
    struct arena arena;
};

/* False: *failure says why. Call cures_close() in any case. *cures must not move. */
bool cures_find(struct cures *cures, const struct cure_request *request, struct failure *failure);
/* The two halves of cures_find(): the first measures the present settings, and the second looks for
 * cures. */
bool cures_open(struct cures *cures, const struct cure_request *request, struct failure *failure);
bool cures_search(struct cures *cures, struct failure *failure);
/* Searches once more, without the candidates that their retests have refuted. */
bool cures_search_again(struct cures *cures, struct failure *failure);
/* Shortens the list. */
void cures_keep_first(struct cures *cures, unsigned count);
void cures_close(struct cures *cures);

/* The figures of a crash that an answer names for these settings; see crashes.h. */
const struct crash *cure_crash(const struct cures *cures, const struct cure *c);

/* Whether the cluster stays down because its leader keeps changing. */
bool cures_have_storm(const struct cures *cures);
/* Whether the cure needs more machines. */
bool cure_grows(const struct cure *cure);
/* Whether it weakens a setting that provides safety or leader placement. */
bool cure_weakens(const struct cure *cure);
/* The user's values that the cure suspects; NULL if it suspects none. */
const struct cure_changes *cure_culprits(const struct cure *cure);

/* The cure of CURE_CHOOSE, or the other side of CURE_TRADE; else NULL. */
static inline const struct cure *cures_best(const struct cures *cures)
{
    return cures->ruling == CURE_CHOOSE || cures->ruling == CURE_TRADE ? cures->list[0] : NULL;
}

#endif
