/* The user's goals, and what the runs of one set of settings show about them. */
#ifndef CONCLAVE_EXPLAIN_CHANGES_GOALS_H
#define CONCLAVE_EXPLAIN_CHANGES_GOALS_H

#include "analysis/compare/objectives/objective_runs.h"
#include "analysis/explain/changes/distance.h"
#include "analysis/explain/changes/sample.h"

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
};

/* The goals of the command line. All are optional and borrowed. */
struct goal_options {
    const struct expression *unwanted;
    const char *unwanted_text;
    struct expression *const *required;
    const char *const *required_texts;
    unsigned required_count;
};

struct user_goals {
    struct user_goal *all; /* in the order of their kinds */
    unsigned count;
    struct objectives objectives;
    struct arena *arena; /* has the goals and their results, and records a lack of memory */
};

/* `sometimes:` is no goal, because no run fails for it. */
struct user_goals user_goals_of(const struct scenario *scenario, const struct goal_options *options,
                                struct arena *arena);
/* Whether the run fails the goal. It fails an objective if its own value is beyond the limit. The
 * record can be of a changed scenario. */
bool user_goal_fails(const struct user_goals *goals, const struct user_goal *goal,
                     const struct run_record *record);
/* Whether the goal reads a metric whose name contains this text. */
bool user_goal_reads(const struct user_goals *goals, const struct user_goal *goal,
                     const char *part);
/* The value in one run, with its unit; "-" if there is none. */
struct phrase user_goal_value(const struct user_goals *goals, const struct user_goal *goal,
                              const struct run_record *record);

/* Adds a run to the result of a goal that is no objective. Returns whether the run fails it. */
bool goal_result_add(struct goal_result *result, const struct user_goals *goals,
                     const struct user_goal *goal, const struct run_record *record);

/* All zero: no runs. Free it with goal_sample_free(). */
struct goal_sample {
    uint64_t runs, events;
    uint64_t failed_runs;        /* in which a goal other than an objective failed */
    uint64_t violations;         /* runs that violated an invariant */
    struct goal_result *results; /* by goal; NULL before the first run */
    struct objective_runs objective_runs;
    struct objective_verdicts verdicts;
    bool is_cut; /* the events ran out, or a run did not reach its end */
};

struct goal_runs {
    const struct scenario *scenario;
    uint64_t seed;     /* of the sample's first run */
    uint64_t runs;     /* that the sample has afterwards, unless it is cut */
    uint64_t failures; /* above 0: so many failed runs end the sample sooner */
    uint64_t *events;  /* that are left */
    unsigned jobs;
    const struct run_record *first; /* the run with `seed`, if the caller has it; or NULL */
    struct change_sample *figures;  /* gets the runs, too, until it has `figure_runs` */
    unsigned figure_runs;
    const struct change_setup *setup; /* of those */
};

/* Both return false if *failure says why. */
bool goal_sample_extend(struct goal_sample *sample, const struct user_goals *goals,
                        struct goal_runs runs, struct failure *failure);
/* The same, and then more runs as with `--runs auto`, until the objectives are decided. */
bool goal_sample_decide(struct goal_sample *sample, const struct user_goals *goals,
                        struct goal_runs runs, struct failure *failure);
void goal_sample_free(struct goal_sample *sample);

/* GOAL_UNTESTED without runs. */
enum goal_state goal_sample_state(const struct goal_sample *sample, unsigned goal);
/* The first goal that the runs have failed, or NULL. */
const struct user_goal *goal_sample_failure(const struct goal_sample *sample,
                                            const struct user_goals *goals);
/* The value of the worst run, or an objective's estimate; "-" if there is none. */
struct phrase goal_sample_value(const struct goal_sample *sample, const struct user_goals *goals,
                                unsigned goal);
/* "holds in 200 runs", "fails in 3 of 40 runs", "is undecided after 512 runs" */
struct phrase goal_sample_outcome(const struct goal_sample *sample, const struct user_goals *goals,
                                  unsigned goal);
/* Adds an entry to the open list "goals". */
void goal_write_json(struct json *j, const struct user_goal *goal, struct goal_result result);
/* Writes that list. */
void goal_sample_write_json(struct json *j, const struct goal_sample *sample,
                            const struct user_goals *goals);

/* The seed of the run that is farthest beyond the limit of the first failed objective. False: no
 * objective has failed, or no run has a value. */
bool objectives_worst_seed(const struct objective_runs *runs,
                           const struct objective_verdicts *verdicts, uint64_t *seed);

#endif
