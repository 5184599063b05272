/* The answer of `tune`: the fix for the first finding (findings/findings.h), and from there the
 * search (explain/changes/search.h) for the user's goals and options. A simulation can show that
 * timeouts are too short, but not that real machines allow shorter ones. So shorter timeouts need a
 * reason from the user or the system's vendor. The result does not depend on the number of jobs. */
#ifndef CONCLAVE_TUNE_SEARCH_H
#define CONCLAVE_TUNE_SEARCH_H

#include "analysis/explain/changes/table.h"
#include "analysis/operate/advice/findings/retest.h"
#include "analysis/operate/advice/fix/rollout.h"
#include "analysis/operate/advice/testbed/requirements.h"
#include "analysis/operate/advice/testbed/tolerance.h"
#include "analysis/operate/tune/other_faults.h"
#include "analysis/operate/tune/year.h"
#include "analysis/runner/assumptions.h"

#define TUNE_ROWS_MAX 5u

/* The options are goals, too. */
enum { GOAL_RIDE_OUT = GOAL_OF_OPTION, GOAL_LIMITS /* of --vary */ };

/* How many runs a candidate has had. */
enum depth { DEPTH_NONE, DEPTH_GLANCE, DEPTH_ROW /* enough to show it */, DEPTH_FULL };

/* What `tune` knows about settings, beyond their problems. */
struct tune_candidate {
    struct fix *fix;
    sim_ns timeout;      /* see times_timeout() */
    const char *ignored; /* vendor's advice that it does not follow; or NULL */
    bool is_short;       /* that advice is about the round trip */
    const char *differs; /* their advice for production, if it has another value; or NULL */
    bool is_offered;     /* it is the fix of a finding, and has had its retests */
    enum depth depth;
    unsigned phases; /* at which it has met the stalls of --ride-out */
    bool fails_ride_out;
    const struct change_row *row; /* in the scenario as written; or NULL */
    struct goal_result *trials;   /* by goal, with failures that `tune` adds; or NULL */
    double preferred_sum;         /* the metric of --prefer */
    unsigned preferred_count;
    struct year year;
    struct tolerance tolerance; /* only of the rows */
    bool tolerates_recording;
    struct scenario *stored; /* of its runs in the database; owned; or NULL */
    struct tune_candidate *next;
};

/* What the user asks of `tune` alone. */
struct tune_options {
    struct requirements required;
    const struct expression *unwanted; /* --for; or NULL */
    const char *unwanted_text;
    uint32_t preferred;   /* metric of --prefer, or UINT32_MAX */
    bool shows_trade_off; /* the rows always have shorter and longer timeouts */
};

/* Why the search has chosen `best`. */
enum tune_reason {
    REASON_SCENARIO, /* its problems, or that it has none */
    REASON_FINDING,  /* another finding, such as a warning */
    REASON_OPTIONS,  /* a goal, --ride-out, --vary or --prefer */
    REASON_VENDOR    /* the user has the defaults, and the vendor advises others for production */
};

/* Why settings that no finding speaks against are still not kept. */
enum tune_doubt {
    DOUBT_NONE,
    DOUBT_GOAL,     /* it fails, and no search was possible, as after a violation */
    DOUBT_DEPOSALS, /* only the runs of `tune` are long enough to show rare elections */
    DOUBT_BUDGET,
    DOUBT_LOGS,
    DOUBT_OBJECTIVE
};

struct tune {
    struct findings *findings; /* with their fixes; they must outlive the search */
    struct tune_options options;
    struct findings_request request; /* that of the findings */
    struct fix_search *search;  /* of the scenario or of its calm cluster; it has all candidates */
    struct finding *finding;    /* that the answer is about; NULL: there is no problem */
    struct fix_search examples; /* what would help with the faults that `import` has invented */
    bool is_over_budget;        /* the budget has ended, so there are no rows */
    unsigned phases;            /* see tolerance.h; the same for all candidates */
    bool is_fast;               /* the network is one for which advice for production is meant */

    enum fix_verdict verdict;
    enum tune_reason reason;
    enum tune_doubt doubt;
    struct tune_candidate *now; /* the first of the list of all candidates */
    /* Each can be NULL. */
    struct tune_candidate *best;             /* the one to choose, perhaps `now` */
    struct tune_candidate *other;            /* the other side of a trade-off */
    struct tune_candidate *relaxed;          /* would be chosen but for an expectation */
    struct tune_candidate *shorter, *longer; /* show the trade-off; without `best`, the extremes */
    struct tune_candidate *rows[TUNE_ROWS_MAX]; /* the shortest timeouts first */
    unsigned row_count;

    struct user_goals goals;
    struct change_table table;   /* the search for them and for the options */
    struct tune_candidate *base; /* to which it adds its moves */
    bool is_solved;              /* `best` meets the goals that the present settings fail */
    bool shortens;               /* it looks for the shortest timeouts that meet the goals */
    unsigned refusals;
    struct assumptions assumptions;
    /* A scenario without faults gets a killed and a crashed leader wherever it runs as a whole. */
    struct fix_changes kills;

    struct advice_set advice; /* `best`, and the fixes of the other problems */
    struct rollout rollout;   /* of `best` */
    struct other_faults other_faults;

    /* See marks.h. */
    struct change_table marks;      /* of the scenario with `best` */
    const struct change_row *taken; /* its row that has become `best` or `other`; or NULL */
};

/* Whether `tune` can answer for this scenario. False: *failure says why. */
bool tune_fits(const struct findings_request *request, struct failure *failure);
/* *t is zero except for findings and options. False: *failure says why. Call tune_close() in any
 * case. */
bool tune_search(struct tune *t, struct failure *failure);
void tune_close(struct tune *t);

/* Whether the answer begins with a problem that the scenario has. */
bool tune_has_problem(const struct tune *t);
/* Whether the runs lack the incident or the settings of the real cluster. Then the answer
 * recommends no value. */
bool tune_is_other_incident(const struct tune *t);
/* Whether the answer keeps the settings only if the machines never stall, and names `longer`. */
bool tune_is_conditional(const struct tune *t);
/* Whether the user gave --ride-out, --require, --for, --prefer or --vary. */
bool tune_has_options(const struct tune *t);
/* Whether files and databases get `kills`, because the scenario alone would show nothing. */
bool tune_adds_kills(const struct tune *t);
/* Writes what files and databases change in the user's scenario so that their runs show something,
 * and then the candidate's own changes. */
struct fix_changes tune_changes_of(const struct tune *t, const struct tune_candidate *c);

#endif
