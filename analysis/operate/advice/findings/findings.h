/* The one list of what is wrong with a cluster, and what helps. It decides the answers of `review`,
 * `tune` and `survive`: they reassure only if the search has finished, and every finding is normal.
 * words.h puts the list into sentences and JSON.
 *
 *     findings_open(&findings, &request);
 *     bool good = findings_find(&findings, failure)
 *                 && …                                    // a survey adds its own findings
 *                 && findings_fix(&findings, failure);
 *     findings_close(&findings);
 */
#ifndef CONCLAVE_ADVICE_FINDINGS_FINDINGS_H
#define CONCLAVE_ADVICE_FINDINGS_FINDINGS_H

#include "analysis/operate/advice/fix/goal.h"

/* X(NAME, key in JSON) */
#define FINDING_KINDS(X)                                                                           \
    X(TIMEOUT, "timeout")     /* above the sensible range */                                       \
    X(CALM, "calm")           /* a problem without any fault */                                    \
    X(SCENARIO, "scenario")   /* a problem of the scenario's faults */                             \
    X(FAILURE, "failure")     /* a problem of a failure that Conclave adds */                      \
    X(WARNING, "warning")     /* of `check` */                                                     \
    X(CHECKLIST, "checklist") /* a line that fails */

#define FINDING_ENUM(name, key) FINDING_##name,
enum finding_kind { FINDING_KINDS(FINDING_ENUM) FINDING_KIND_COUNT };
#undef FINDING_ENUM

struct finding {
    enum finding_kind kind;
    enum problem_kind problem; /* PROBLEM_COUNT: none */
    const char *text;          /* in sentences; NULL: words.c makes them from the search */
    const char *occasion;      /* of a trial: "the loss of region eu" */
    bool is_minor;             /* short answers leave it out; see finding_is_reported() */
    bool is_expected;          /* known to be normal without a search */
    bool is_optional;          /* if it is normal, its fix is only an option */
    bool is_about_count;       /* a warning about the number of members */
    bool is_of_survey;         /* `tune` alone would not have found it */

    /* At most one of these three says how to evaluate and fix it. */
    const struct testbed *testbed; /* of `trial` */
    struct fix_goal goal;
    const struct finding *follows; /* it shares `is_normal` and the fix of this one */
    struct trial trial;
    enum acceptance acceptance; /* of a trial or a goal */
    const char *setting;        /* the key that a warning names; or NULL */
    struct problems cases; /* of a survey: the trials of all failures that it stands for; or zero */

    /* Results. findings.c derives `is_normal`; nobody else writes it. */
    bool is_normal, is_searched;
    bool has_search_result; /* `search` has evaluated this very finding */
    bool is_goal_waived;    /* the defaults miss the goal, too, or the budget left them untried */
    struct fix_search *search; /* the search; or NULL */
    struct fix *fix;           /* or NULL */
    bool is_trade_off;         /* the fix has a drawback that the user must weigh */
    const struct fix *dropped; /* it helps alone, but not with the other fixes; or NULL */

    struct scenario *scenario; /* of the trial; owned */
    struct finding *next;
};

struct findings_request {
    const struct scenario *scenario; /* must outlive the findings */
    bool runs_scenario;              /* else its faults do not count */
    bool has_survey;                 /* else a crash of the leader stands for all failures */
    sim_ns budget;                   /* --budget; or 0 */
    unsigned jobs;
    struct progress *progress;      /* or NULL */
    struct arena *arena;            /* for the findings and their texts */
    double failures, min_tolerance; /* these three as in struct fix_request */
    const char *const *limits;
    unsigned limit_count;
};

struct survey;

struct findings {
    struct findings_request request;
    struct budget budget;
    struct cache cache;
    /* After findings_fix(): those that are not normal first, each part by problem. */
    struct finding *first;
    struct scenario *real; /* without the faults that `import` has invented, if it has; owned */
    struct fix_search calm, written;
    struct fix_search *home; /* one of these two; its candidates also serve the goals */
    struct crashes crashes;
    /* Tries the `cases` of a finding on a changed cluster with new seeds, and adds up the
     * problems. */
    bool (*retry_cases)(const struct survey *survey, const struct finding *one,
                        const struct scenario *changed, struct problems *problems,
                        struct failure *failure);
    const struct survey *survey;
};

/* *f must not move. Call findings_close() in any case. */
void findings_open(struct findings *f, const struct findings_request *request);
void findings_close(struct findings *f);

/* These two return false if *failure says why. */

/* Adds what needs no survey: the timeouts, the calm cluster, the scenario, and the warnings. */
bool findings_find(struct findings *f, struct failure *failure);
/* Classifies each new finding, searches its fix with the rest of the budget, retests the fix
 * (retest.h), and sorts the list. */
bool findings_fix(struct findings *f, struct failure *failure);

/* Adds a copy at the end, and returns it. NULL: the arena has failed. */
struct finding *findings_add(struct findings *f, const struct finding *finding);
/* Takes the fix away from each finding that has these changes as its fix. */
void findings_drop_fix(struct findings *f, const struct fix *fix);

/* Whether the budget has sufficed to look for all findings, and to classify them. */
bool findings_are_complete(const struct findings *f);
/* The first one that is not normal; or NULL. */
const struct finding *findings_first_problem(const struct findings *f);
/* A trade-off does not fix a finding that is not normal. */
bool finding_is_fixed(const struct finding *finding);
/* Whether the search for its fix has tried all that it could. */
bool finding_is_settled(const struct finding *finding);
/* The text in the system's own terms, in the arena of the request. */
const char *findings_worded(const struct findings *f, const char *text);

#endif
