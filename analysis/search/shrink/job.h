/* The state of one `conclave shrink`, which makes either a minimal run or a test. */
#ifndef CONCLAVE_SEARCH_SHRINK_JOB_H
#define CONCLAVE_SEARCH_SHRINK_JOB_H

#include "analysis/adviser/of_run.h"
#include "analysis/search/shrink/command.h"
#include "analysis/search/shrink/shrink.h"
#include "analysis/search/shrink/trial.h"

struct shrink_job {
    const struct shrink_request *request;
    const struct scenario *scenario;
    uint64_t seed;
    struct changes counterfactual;
    const char *path; /* of the output, or "-" */
    struct run_record first;
    struct goal goal;
    struct own_limits limits; /* of a test for a condition */
    struct likeness likeness;
    struct budget budget;
    struct progress progress;
    struct arena arena;
    struct failure failure;

    /* See shrink_job_fix(). */
    struct goal_options advice_goals;
    struct run_advice *advice; /* or NULL */
    struct scenario *fixed;    /* the scenario with its change; or NULL */

    /* The result; the texts are in the arena. */
    const char *heading;  /* its first comment */
    const char *text;     /* the scenario */
    const char *passable; /* if the fix misses limits of `text`: a copy without them; else NULL */
    bool is_extension;    /* it extends the user's scenario */
    const char *obstacle; /* else why it cannot, as a clause; NULL: nobody has asked for that */
    const char *size;     /* lines before the remarks */
    FILE *remarks;        /* what a reader of the file must know; they are also its comments */
    FILE *notes;          /* other sentences about it */
    bool is_cut;          /* the end of the budget has prevented a step */
    const char *refusal;  /* why there is no result; or NULL */
};

#define COUNTERFACTUAL_FAILS                                                                       \
    "the change of --twin no longer solves the problem when the run is written as a scenario file"
#define NOT_SHOWN "the run no longer shows the problem when it is written as a scenario file"

/* Runs a text of a sketch, and charges the budget. The job gives the trial its scenario, goal,
 * path and progress. False: the text is no valid scenario, or a failure has ended the search. */
bool shrink_job_run(struct shrink_job *job, struct shrink_trial trial, struct trial_sums *sums);

/* The same, but the runs also judge the user's limits, which the text does not have. */
bool shrink_job_run_with_limits(struct shrink_job *job, struct shrink_trial trial,
                                struct trial_sums *sums);

/* The adviser's change for the original scenario, which can be empty. The first call searches for
 * it. It lives until shrink_job_close_advice(). It is the fix or trade of `why`, unless that
 * leaves the condition of --for in the test `text`. */
struct changes shrink_job_fix(struct shrink_job *job, const char *text);
void shrink_job_close_advice(struct shrink_job *job);

/* Makes the regression test for a condition on metrics, and runs it. After interrupt_came(), the
 * result is the best one so far. */
void shrink_make_test(struct shrink_job *job);

#endif
