/* The search from which every command takes its advice. A candidate is the present settings with
 * some adjustments. A trial is a scenario in which candidates run, and a result counts the runs
 * that have each symptom. All candidates get the same seeds, but few get all trials. The search
 * does not depend on the machine or the number of jobs.
 *
 *     struct advice_search search;
 *     if (search_open(&search, &request, failure) && search_choose(&search, failure))
 *         … search.verdict, search.choice, search.findings …     // print.h, json.h
 *     search_close(&search);
 *
 * Trials measure (trials.h), candidates.h lists the candidates, and only rule.h compares them. */
#ifndef CONCLAVE_ADVISER_SEARCH_H
#define CONCLAVE_ADVISER_SEARCH_H

#include "analysis/adviser/guards.h"
#include "analysis/adviser/trials.h"

#define ADJUSTMENTS_MAX 6u
#define FINDINGS_MAX 64u /* a set of findings is a uint64_t */
#define ADDITIONS_MAX 4u

/* One thing that a user can change: a fix, and what the search knows about it. */
struct adjustment {
    struct fix fix;
    double price;
    const struct value_range *range; /* from which it takes a value; or NULL */
    double size;                     /* of that value */
    bool is_main;                    /* that range is the one of the main timeout */
    bool is_longer;                  /* that value is above the present one */
    bool is_for_storm;               /* that value is so long that only a storm justifies it */
    bool is_default;                 /* that value is the default */
    bool is_heavy;                   /* it needs or moves machines, or gives up a protection */
    bool is_last_resort;             /* it moves a sensible value of `tunable_on_request` */
    bool is_switch;                  /* it is neither a value from a range nor a layout */
};

/* How far the main timeout may move. */
struct reach {
    bool is_longer;       /* beyond its sensible range */
    bool is_shorter;      /* below its present value */
    bool is_short;        /* below its sensible range */
    bool has_storm;       /* against which it may move further; see `is_for_storm` */
    bool outlasts_stalls; /* as far up as the rate of false failovers needs */
};

/* A candidate gets the credit for a fix only if these variations of it agree. */
enum control {
    CONTROL_TIMEOUTS,      /* without its longer timeouts, which may only outlast the faults */
    CONTROL_LONGER_FAULTS, /* with faults that have grown as its timeout has */
    CONTROL_LEADER,        /* with faults that name its leader; see named_leader.h */
    CONTROL_LISTS,         /* with its new nodes in the lists of the scenario; see listed_nodes.h */
    /* The present settings with only the faults that its timeout may outlast, and with only the
     * others. They show whether the short faults have a part in a problem. */
    CONTROL_SHORT_FAULTS,
    CONTROL_LONG_FAULTS,
    CONTROL_COUNT
};

struct candidate {
    const struct adjustment *adjustments[ADJUSTMENTS_MAX]; /* later ones win */
    unsigned adjustment_count;
    struct fix_changes changes; /* of all adjustments */
    bool is_refused;            /* the scenario does not accept them */
    bool is_tried;              /* by a strategy; other candidates are controls, or only shown */
    bool is_unfinished;         /* a strategy had no budget for its next trial */
    bool completes_lists;       /* it is a CONTROL_LISTS */
    struct pace pace;
    /* Of a candidate that is printed, after the choice; borrowed, or NULL. */
    const struct crash *crash;
    /* By trial. The second one has the fresh seeds. NULL: not measured. */
    struct trial_result *results[TRIALS_MAX][2];
    struct candidate *controls[CONTROL_COUNT]; /* NULL: none is needed */
    struct candidate *reference; /* the defaults, adapted to this candidate; or NULL */
    struct candidate *next;
};

/* What a finding means for the advice. */
enum finding_standing {
    STANDING_ASKED,  /* the choice is about it */
    STANDING_OTHER,  /* a problem, but not what the user asked about */
    STANDING_RARE,   /* too few runs have it to test a fix */
    STANDING_NORMAL, /* a well-configured cluster has it too, or the user's goals accept it */
};

/* A symptom that the present settings have in a trial. */
struct finding {
    unsigned trial, symptom;
    enum finding_standing standing;
    const struct candidate *fix; /* the first of the choice and the additions that helps; or NULL */
};

/* X(NAME, key of `ruling` in JSON) */
#define VERDICTS(X)                                                                                \
    X(KEEP, "keep")                                                                                \
    X(CHANGE, "choose")                                                                            \
    X(TRADE, "trade")                                                                              \
    X(NO_FIX, "no_cure")                                                                           \
    X(CANNOT_TELL, "cannot_tell")

#define VERDICT_ENUM(name, key) ADVICE_##name,
enum advice_verdict { VERDICTS(VERDICT_ENUM) ADVICE_VERDICT_COUNT };
#undef VERDICT_ENUM

extern const char *const advice_verdict_keys[ADVICE_VERDICT_COUNT];

/* A further adjustment, for a finding that the choice leaves. */
struct addition {
    const struct candidate *candidate; /* the choice, the earlier additions, and `adjustment` */
    const struct adjustment *adjustment;
    const struct candidate *before; /* the same without `adjustment` */
    const struct finding *finding;
    bool only_outlasts; /* it is a longer timeout against a safety problem, and so no fix */
    bool is_optional;   /* the user must decide: it is no fix, or its finding needs none */
};

/* Only the first two are needed. All pointers must outlive the search. */
struct search_request {
    const struct scenario *scenario; /* without `steps`; its seeds may differ only in priorities */
    struct budget *budget;           /* its size also decides how many runs a result gets */
    struct goal_options goals;
    const struct metric_info *preferred; /* --prefer */
    const char *const *limits;           /* --vary */
    unsigned limit_count;
    sim_ns stall;            /* --ride-out: timeouts may outlast it. The caller adds the trial. */
    bool skips_normal;       /* search_add_adjustments() offers nothing for the normal findings */
    bool only_looks_at_rate; /* only a clearly too high rate is a problem of the present settings */
    /* The user's scenario, if `scenario` lacks its faults and stalls; or NULL. If it has stalls, no
     * run can show that a shorter timeout is safe. */
    const struct scenario *with_faults;
    unsigned jobs;
    struct progress *progress;
};

/* It must not move. */
struct advice_search {
    /* Results of search_choose(). */
    enum advice_verdict verdict;
    struct candidate *present;
    /* `present` if no candidate helps. With ADVICE_NO_FIX, it only helps. */
    struct candidate *choice;
    struct finding findings[FINDINGS_MAX]; /* the worst first, but those of late trials last */
    unsigned finding_count;
    /* A PROBLEM_BIT() for each safety problem that only recurring stalls and loss cause in the
     * scenario, and that no setting removes; see rate/split_brain.h. The rate judges these. */
    uint32_t everyday_problems;
    enum fidelity fidelity;
    const struct candidate *withheld; /* the choice, if it rests on assumed settings; or NULL */
    struct candidate *prompt_stop; /* `present` without its wind-down, if it is unsafe; or NULL */
    /* It removes the worst finding by undoing a setting that the choice leaves; or NULL. */
    struct candidate *undone;
    /* Why the caller has replaced the verdict by ADVICE_CANNOT_TELL; or NULL. */
    const char *objection;
    /* Results of search_add_adjustments(). */
    struct addition additions[ADDITIONS_MAX];
    unsigned addition_count;

    bool is_for_document; /* its reader has no terminal, so the words name no command */

    struct search_request request;
    struct bench bench;
    struct trial trials[TRIALS_MAX];
    unsigned trial_count;
    struct candidate *reference; /* the defaults, with the user's timeout and protections */
    struct adjustment *adjustments;
    size_t adjustment_count;
    struct reach reach;
    unsigned preferred_trial;
    struct arena arena; /* owns the candidates */
};

/* These functions return false if *failure says why. Call search_close() in any case. */

/* Lists the trials. It runs only what their times depend on. */
bool search_open(struct advice_search *search, const struct search_request *request,
                 struct failure *failure);
/* Whether a run of the present settings exceeds the budget, although their timeout is sensible. It
 * takes at most a few runs. */
bool search_is_too_large(struct advice_search *search, bool *is_too_large, struct failure *failure);
/* Finds the problems of the present settings, and the best candidate. */
bool search_choose(struct advice_search *search, struct failure *failure);
/* Afterwards: runs the present settings in the trials of the margin. Only the printed table needs
 * these runs, so the answer does not wait for them. */
bool search_sample_margins(struct advice_search *search, struct failure *failure);
/* The same, and takes in the late trials, and looks for one more adjustment for each finding that
 * the choice leaves, also for the normal ones. It never changes the choice. */
bool search_add_adjustments(struct advice_search *search, struct failure *failure);
void search_close(struct advice_search *search);

/* Adds a copy, and returns its index; TRIALS_MAX if the search is full. */
unsigned search_add_trial(struct advice_search *search, const struct trial *trial);

/* Runs the candidate in the trial, unless it has that depth already, or is refused. */
bool search_fill(struct advice_search *search, struct candidate *candidate, unsigned trial,
                 enum depth depth, struct failure *failure);

/* The result with the fresh seeds, or else the other one. Without any runs, it is all zero. */
const struct trial_result *candidate_result(const struct candidate *candidate, unsigned trial);
bool candidate_has_depth(const struct candidate *candidate, unsigned trial, enum depth depth);

/* The median write outage after a crash, as every command prints it; see testbed/crash.h. In
 * seconds. INFINITY: the cluster stays down. NAN: the candidate has no sample. */
double candidate_failover(const struct candidate *candidate);

/* The mean of the metric of --prefer over the runs that compare it. NAN: there is none. */
double candidate_preferred(const struct advice_search *search, const struct candidate *candidate);

/* The number of other candidates that were tried. */
unsigned search_candidates_tried(const struct advice_search *search);

#endif
