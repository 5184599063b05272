/* The user's goals, and what the runs of one set of settings show about them. */
#ifndef CONCLAVE_ADVISER_GOALS_H
#define CONCLAVE_ADVISER_GOALS_H

#include "analysis/base/phrase.h"
#include "analysis/checks/objective_runs.h"
#include "sim/observe/metric_traits.h"

enum user_goal_kind {
    USER_REJECTS,  /* --for: no run may show the expression */
    USER_EXPECTS,  /* a line of `expect:`, or a step */
    USER_REQUIRES, /* --require */
    USER_OBJECTIVE
};

struct user_goal {
    enum user_goal_kind kind;
    const char *text;                    /* what must hold */
    const struct expression *expression; /* NULL for a step or an objective */
    uint32_t index;                      /* among the goals of its kind */
    bool is_surveyed;                    /* see goal_options */
    bool needs_problem; /* an expectation that a perfect run fails; see rule_expects_problem() */
    /* Why no run of the scenario can measure one of its comparisons, as a clause; or NULL. */
    const char *obstacle;
    bool is_constant;          /* that comparison has a value, but always the same one */
    const char *unwanted_text; /* of USER_REJECTS: what the user has typed */
};

/* The goals of the command line. All are optional and borrowed. */
struct goal_options {
    const struct expression *unwanted;
    const char *unwanted_text;
    const struct expression *const *required;
    const char *const *required_texts;
    unsigned required_count;
    bool is_surveyed; /* the command also judges `required` in trials with writes and failures */
};

struct user_goals {
    struct user_goal *all; /* in the order of their kinds */
    unsigned count;
    struct objectives objectives;
    bool need_writes;    /* one of them reads writes, and the scenario has none */
    struct arena *arena; /* has the goals and their results */
};

/* Whether the expression is false if each metric that has a best value has that value. */
bool user_goal_needs_problem(struct arena *arena, const struct expression *expression);

/* `sometimes:` is no goal, because no run fails for it. An expectation that is also required counts
 * once, as a requirement. */
struct user_goals user_goals_of(const struct scenario *scenario, const struct goal_options *options,
                                struct arena *arena);
/* Finds out what the runs of this scenario can measure: sets `need_writes` and each obstacle. */
void user_goals_fit(struct user_goals *goals, const struct scenario *scenario);
/* Whether the run fails the goal. It fails an objective if its own value is beyond the limit. The
 * record can be of a changed scenario. */
bool user_goal_fails(const struct user_goals *goals, const struct user_goal *goal,
                     const struct run_record *record);
/* The union over the metrics that the goal reads. All zero if `goal` is NULL. */
struct metric_traits user_goal_traits(const struct user_goals *goals, const struct user_goal *goal);
/* Whether the goal is an objective on the rate of false failovers, which only an estimate can
 * test. */
bool user_goal_limits_rate(const struct user_goals *goals, const struct user_goal *goal);
/* The value in one run, with its unit; "-" if there is none. */
struct phrase user_goal_value(const struct user_goals *goals, const struct user_goal *goal,
                              const struct run_record *record);

/* GOAL_UNTESTED: no run has measured it, or its obstacle has decided a run.
 * GOAL_OPEN: most runs ended too early to tell, or an objective needs more of them. */
enum goal_state { GOAL_UNTESTED, GOAL_HOLDS, GOAL_OPEN, GOAL_FAILS };

/* What some runs show about one goal. */
struct goal_result {
    enum goal_state state;
    uint64_t runs, failed; /* an objective fails in all runs, or in none */
    uint64_t undecided;    /* runs that ended too early to tell */
    uint64_t vacuous;      /* runs in which it holds only because they did not measure it */
    uint64_t measured;     /* runs that had something to measure */
    bool has_value;
    double worst, margin; /* see expression_value() and expression_margin() */
    bool is_beyond;       /* of an objective: its estimate misses the limit */
};

/* All zero: no runs. Free it with goal_sample_free(). */
struct goal_sample {
    uint64_t runs;
    struct goal_result *results; /* by goal; NULL before the first run */
    struct objective_runs objective_runs;
    struct objective_verdicts verdicts;
};

/* With objectives, the record needs its prognosis. */
void goal_sample_add(struct goal_sample *sample, const struct user_goals *goals,
                     const struct run_record *record);
/* Brings the results of the objectives up to date. One on the rate of false failovers needs the
 * estimate in `objective_runs`. */
void goal_sample_judge(struct goal_sample *sample, const struct user_goals *goals);
void goal_sample_free(struct goal_sample *sample);

/* All zero without runs. */
struct goal_result goal_sample_result(const struct goal_sample *sample, unsigned goal);
/* The value of the worst run, or an objective's estimate; "-" if there is none. */
struct phrase goal_sample_value(const struct goal_sample *sample, const struct user_goals *goals,
                                unsigned goal);

#endif
