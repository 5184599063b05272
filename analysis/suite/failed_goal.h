/* What a failed expectation or objective tells its reader: what failed, by how much, and why.
 *
 *     FAIL  failover_time.max < 25s: 62 s, in 50 of 50 runs
 *           60 s of 62 s without a leader: the lease had to expire …
 *           conclave why tests/node-crash.yaml --seed 1
 *
 * The checks, JSON and JUnit share these texts, which live in the arena. */
#ifndef CONCLAVE_SUITE_FAILED_GOAL_H
#define CONCLAVE_SUITE_FAILED_GOAL_H

#include "analysis/checks/checks.h"
#include "analysis/checks/objectives.h"
#include "analysis/runner/pool.h"

#define FAILED_GOALS_EXPLAINED 8u /* of one file or sweep; more get no cause */

struct failed_goal {  /* no text is NULL */
    const char *text; /* as written */
    bool is_objective;
    uint32_t expectation; /* otherwise its index, after failed_goal_measure() */
    const char *value; /* of an expectation: in the run of `seed`. Of an objective: its evidence */
    const char *runs;  /* "in 3 of 50 runs"; "" for an objective, and for a single run */
    const char *hint;  /* ends the first line; or "" */
    const char *cause; /* whole sentences, or "" */
    size_t brief_length; /* of the start of `cause`, which other goals can share */
    const char *command; /* explains the run of `seed`; without one, the caller can set it */
    bool has_seed;
    uint64_t seed;
    const struct metric_info *metric; /* that fails it; NULL: not known yet */
};

/* An expectation that the run of this seed did not pass. */
struct failed_goal failed_expectation(struct arena *arena, const struct scenario *scenario,
                                      const char *text, uint64_t seed);
/* Sets its `runs`. */
void failed_goal_count(struct arena *arena, const struct tally *tally, struct failed_goal *goal);
struct failed_goal failed_objective(struct arena *arena, const struct scenario *scenario,
                                    const struct objective_verdict *verdict);

/* Takes the value of an expectation from the run of its seed, and why it is undecided. */
void failed_goal_measure(struct arena *arena, const struct run_record *record,
                         struct failed_goal *goal);
/* Adds the cause from the run of its seed, unless that is too costly to repeat. False with
 * *failure. */
bool failed_goal_explain(struct arena *arena, const struct run_record *record,
                         struct failed_goal *goal, struct failure *failure);
/* Repeats that run for the value, and if asked for the cause, except with a program.
 * False with *failure. */
bool failed_goal_repeat(struct arena *arena, const struct scenario *scenario,
                        const struct pool_options *limits, bool explains, struct failed_goal *goal,
                        struct failure *failure);

/* The first line, without "FAIL". */
const char *failed_goal_headline(struct arena *arena, const struct failed_goal *goal);
/* The cause of goals[index], which does not repeat that of an earlier goal. */
const char *failed_goal_cause(struct arena *arena, const struct failed_goal *goals, size_t index);
/* All lines of that goal, for the key "detail". */
const char *failed_goal_lines(struct arena *arena, const struct failed_goal *goals, size_t index);
/* Gives these texts to the goal's failed case, among those from the index `first` on. */
void failed_goal_describe(struct junit *tests, size_t first, const struct failed_goal *goal);
/* Writes it as an entry of a list. */
void failed_goal_put(struct json *j, const struct failed_goal *goal);

#endif
