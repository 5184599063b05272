/* States a finding as a scenario and a goal. It runs the scenario, and finds the problems that are
 * not normal. To remove them is the goal of the search (explain/changes/search.h), whose moves are
 * the user's settings at their defaults, the system's remedies, longer timeouts and other layouts.
 * The result is data, and does not depend on the machine or the number of jobs.
 *
 *     struct fix_search search;
 *     const struct fix_request request = {scenario, .budget = FIX_BUDGET_QUICK};
 *     if (fix_search_run(&search, &request, failure) && fix_search_best(&search) != NULL)
 *         fix_write_name(out, fix_search_best(&search));     // words.h
 *     fix_search_close(&search);
 */
#ifndef CONCLAVE_ADVICE_FIX_SEARCH_H
#define CONCLAVE_ADVICE_FIX_SEARCH_H

#include "analysis/explain/changes/search.h"
#include "analysis/operate/advice/faults/groups.h"
#include "analysis/operate/advice/fix/range.h"
#include "analysis/operate/advice/fix/retest_result.h"
#include "analysis/operate/advice/fix/stall_year.h"
#include "analysis/operate/advice/testbed/crash.h"

/* In events. No further candidate begins when they are spent. */
#define FIX_BUDGET_QUICK UINT64_C(3000000) /* for one of several searches */
#define FIX_BUDGET_FULL UINT64_C(30000000)

/* What a search runs. */
enum fix_subject {
    SUBJECT_SCENARIO,
    SUBJECT_EXAMPLES, /* the same, but the faults are invented, so `observed:` does not count */
    SUBJECT_CALM,     /* the cluster alone, for a long time */
    SUBJECT_TRIAL     /* one from trial_scenario(); its times follow each candidate's timeouts */
};

/* When a problem counts as normal. */
enum acceptance {
    ACCEPT_NEVER,
    ACCEPT_LIKE_DEFAULTS, /* if the defaults show it, too */
    ACCEPT_WITHOUT_FIX    /* the same, and then it needs no remedy */
};

/* Several searches of one command measure the failover of the same settings, with different sample
 * sizes. Each search compares its own samples, which have equal sizes. The output uses the largest
 * one, so that it shows one value for the same settings. */
struct crashes {
    struct arena *arena; /* borrowed; it records a lack of memory */
    struct crashes_entry *first;
};

/* Borrows both. The sample may be measured later. `changes` NULL: the present settings. Nothing
 * happens if `all` is NULL. */
void crashes_add(struct crashes *all, const struct fix_changes *changes,
                 const struct crash *sample);

struct fix_request {
    const struct scenario *scenario; /* must outlive the result, and have no `draw:` */
    uint64_t budget;                 /* one of the two above; --budget raises it */
    uint64_t seed; /* the first one, e.g. of a run that shows the problem; 0: the scenario's */
    unsigned jobs;
    struct progress *progress;    /* or NULL */
    struct budget *shared_budget; /* of several searches; NULL: this one has a budget of its own */
    enum fix_subject subject;
    enum acceptance acceptance;
    uint32_t only;           /* PROBLEM_BIT() of the problems to fix; 0: the worst ones */
    sim_ns setup;            /* of a trial: until then, faults only move the leadership */
    sim_ns prepared;         /* of a trial: the time of a planned stop before the failure; or 0 */
    struct crashes *crashes; /* that the searches of one answer have measured; or NULL */
    bool is_retested;        /* the caller runs the fixes again; see retest.h */
    /* The rest is for `tune`. */
    bool thorough;             /* also runs the other load, lists all fixes, and estimates a year */
    bool no_waiting;           /* tries no longer timeouts */
    double failures;           /* of the leader in a year; 0: FIX_FAILURES */
    double min_tolerance;      /* in seconds; or 0 */
    const char *const *limits; /* --vary: only these settings change */
    unsigned limit_count;
};

#define FIX_FAILURES 12
#define FIX_GAIN_MIN 60.0 /* seconds a year; less is not worth a change */

/* A scenario runs with the load that has worse problems, and with the other one: idle or busy. */
enum { LOAD_WORSE, LOAD_OTHER, LOAD_COUNT };

/* The runs of one candidate under one plan. All zero: none yet. */
struct fix_sample {
    struct fix_run *runs; /* in the arena of the search */
    unsigned count;
    uint64_t skipped; /* this many seeds after the search's first one; only of a retest */
    sim_ns cut_at;    /* above 0: a run had too many events */
};

/* A candidate: settings, and what their runs showed. The present settings are one, too. */
struct fix {
    struct fix_changes changes;       /* from the present settings */
    const struct remedy *remedies[2]; /* that it contains; NULL where it has fewer */
    const struct remedy *moves;       /* that have made it, joined; or NULL */
    bool is_scaled;                   /* one of them multiplies durations */
    bool waits;                       /* its timeouts are longer than the present ones */
    struct scenario *scenario;        /* with the changes; owned */
    struct problems problems;         /* of the scenario's runs */
    struct impact impact;
    struct evaluation evaluation;
    struct crash crash;        /* from a small sample; `problems.runs` is 0 before that has run */
    double longest_pause;      /* tolerated, if it shortens the timeouts; 0: not measured */
    double margin;             /* it also tolerates faults this many times as long; or 0 */
    struct problem_sizes year; /* what a year of the stalls costs, if `has_year` */
    bool has_year;
    struct retests last;                      /* see findings/retest.h */
    struct retest retests[RETEST_KIND_COUNT]; /* of this search's scenario */
    bool is_fix;                              /* its retests must show that it helps */
    struct fix *next;                         /* in the order of the search */

    /* For the search alone. */
    struct testbed testbed;
    struct fix_sample samples[LOAD_COUNT];
    struct impact other_impact; /* under LOAD_OTHER */
    bool is_too_costly;         /* its runs need more events than the budget allows */
    bool has_failovers;
};

/* Why the verdict is "cannot tell". */
enum uncertainty {
    UNCERTAINTY_NONE,
    UNCERTAINTY_OBSERVED, /* the runs do not reproduce the logs; see fidelity.h */
    UNCERTAINTY_RARE,     /* too few runs show the problem */
    UNCERTAINTY_BUDGET    /* the budget ended before a fix was found */
};

/* How the runs differ from the scenario as written. */
struct fix_plan {
    sim_ns duration;
    sim_ns interval;   /* of the writes; 0: the cluster is idle */
    bool is_written;   /* the scenario has this load itself, or a heavier one */
    sim_ns gap;        /* above 0: rarer faults and stalls get this interval instead */
    bool is_truncated; /* the scenario is too long, so `duration` is only its first part */
    bool as_year;      /* the impacts are those of a year of stalls, and not of the runs */
    unsigned seeds;
    uint64_t events; /* of all these seeds with the present settings */
};

/* A restart began before another one was over, and the cluster was down until one of them ended. */
struct restart_overlap {
    node_id first, second;
    sim_ns at; /* 0: the run has no such overlap */
};

#define FIXES_MAX 6u

/* What the steps of a search have shown. verdict.c derives `verdict` and `is_normal` from it. */
struct fix_evidence {
    bool has_abnormal_problem; /* in the runs of the present settings */
    enum { DEFAULTS_NOT_COMPARED, DEFAULTS_ALIKE, DEFAULTS_BETTER } defaults;
    bool is_one_long_stall; /* no sensible timeout tolerates it */
    bool year_has_problem;  /* a year of stalls has a problem, or a fix */
    bool has_tried_candidates;
    bool has_costly_defect; /* each outage is normal, but a defect or stalls bring too many */
};

struct fix_search {
    /* Only fix_search_decide() writes `verdict` and `is_normal`. */
    enum fix_verdict verdict;
    enum uncertainty uncertainty;
    enum problem_kind problem; /* the worst problem of the present settings; PROBLEM_COUNT: none */
    bool is_measured;          /* false: the budget did not suffice for the present settings */
    bool is_normal;            /* the present settings have only problems that are to be expected */
    struct fix_evidence evidence;
    struct fault_groups faults;
    struct restart_overlap overlap;
    struct fix *present;
    /* Fixes and trade-offs, the best first. With FIX_NO_FIX, they remove only a lesser problem.
     * With FIX_KEEP, the user's `leader_change_cost` makes them a net loss. */
    struct fix *list[FIXES_MAX];
    unsigned count;
    struct fix *note;     /* more machines would help, but are not the choice; or NULL */
    struct fix *withheld; /* the best one, if it rests on assumed settings; see fidelity.h */
    uint32_t lesser;      /* not 0: the worst problem has no fix, and the list is about these */

    struct fix_request request;
    /* Fills in c->last; see findings/retest.h. Can be NULL. */
    bool (*retest)(void *context, struct fix *c, struct failure *failure);
    void *context;
    struct fix_plan plan, other_plan; /* by load; the other one has no seeds if it does not run */
    struct budget *budget, own_budget;
    struct remedies remedies;
    struct suspects suspects;
    struct weights weights;
    struct tune_space space; /* empty if the algorithm names no timeouts */
    struct timeout_range range;
    struct stalls stalls;
    uint64_t events, runs; /* so far */
    bool retests_years; /* runs contradicted a yearly estimate, so all candidates get such runs */
    bool spent;         /* the budget kept a candidate out */
    struct arena arena;
};

/* False: *failure says why. Call fix_search_close() in any case. *search must not move. */
bool fix_search_run(struct fix_search *search, const struct fix_request *request,
                    struct failure *failure);
/* The halves of fix_search_run(): one measures the present settings, and the other looks for
 * fixes. */
bool fix_search_open(struct fix_search *search, const struct fix_request *request,
                     struct failure *failure);
bool fix_search_continue(struct fix_search *search, struct failure *failure);
void fix_search_close(struct fix_search *search);

/* The failover sample that the output shows for these settings; see struct crashes. */
const struct crash *fix_crash(const struct fix_search *search, const struct fix *c);

/* Whether the cluster stays down because its leader keeps changing. */
bool fix_search_has_storm(const struct fix_search *search);
/* Whether the fix needs more machines. */
bool fix_grows(const struct fix *fix);
/* Whether a leader may then act without its quorum or lease. That is at best a trade-off, even if
 * the scenario has no partition to show it. */
bool fix_allows_split_brain(const struct fix_search *search, const struct fix *c);
/* Whether the present settings have a failover to compare with. Two permanent leaders have none. */
bool fix_compares_failovers(const struct fix_search *search);
/* The user's values that the fix identifies as the cause; NULL if there are none. */
const struct fix_changes *fix_causes(const struct fix *fix);

/* The fix of FIX_CHOOSE, or the other side of FIX_TRADE_OFF; else NULL. */
static inline const struct fix *fix_search_best(const struct fix_search *search)
{
    return search->verdict == FIX_CHOOSE || search->verdict == FIX_TRADE_OFF ? search->list[0]
                                                                             : NULL;
}

#endif
