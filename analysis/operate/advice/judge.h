/* Whether settings pass, for `tune`, `survive` and `review`. The code of `run` judges the file with
 * these settings, and with its own `runs`. The command's trials can only add a failure: a run that
 * fails a goal, or a goal that only they test and leave undecided. */
#ifndef CONCLAVE_OPERATE_ADVICE_JUDGE_H
#define CONCLAVE_OPERATE_ADVICE_JUDGE_H

#include "analysis/operate/advice/adviser.h"

/* Whether the scenario or the options state a goal. An expectation that demands a problem is none,
 * because every fix breaks it. This needs no runs. */
bool advice_has_goals(const struct adviser_request *request);

/* Call it after adviser_choose(). Only the first call for a candidate can make runs. False:
 * *failure says why. */
bool adviser_judge(struct adviser *adviser, const struct candidate *candidate,
                   struct test_verdict *verdict, struct failure *failure);

/* Without runs: whether the trials so far, or an earlier verdict, rule the candidate out. */
bool adviser_rules_out(const struct adviser *adviser, const struct candidate *candidate);

/* The verdict of `run` on the candidate; all zero unless adviser_judge() has needed it. */
struct test_verdict adviser_test_of(const struct adviser *adviser,
                                    const struct candidate *candidate);

/* For the answer "cannot tell": fails a verdict that passes, if `run` has not judged every goal,
 * or the scenario may not be the user's cluster. `candidate` is NULL if the adviser has not run. */
void adviser_doubt(const struct adviser *adviser, const struct candidate *candidate,
                   struct test_verdict *verdict);

/* Writes the keys "failure" and "command". */
void advice_put_verdict(struct json *j, const struct test_verdict *verdict);
/* Says on standard error why it fails. */
enum exit_status advice_status(const struct test_verdict *verdict);

#endif
