/* The rate of false failovers in the search. analysis/rate has the estimate and the rule, which all
 * commands share. A candidate has one estimate, in its pace. Below DEPTH_SAMPLE, that is only a
 * look, in which nothing but a clearly too high rate fails. At DEPTH_GLANCE, it can end as soon as
 * the candidate is clearly no gain. */
#ifndef CONCLAVE_ADVISER_RATES_H
#define CONCLAVE_ADVISER_RATES_H

#include "analysis/adviser/search.h"

/* These functions return false if *failure, or *job->failure, says why. */

/* Continues job->pace->rate as far as the job's depth asks. A job with `alter` gets only a look. */
bool rates_estimate(const struct result_job *job);
/* The `measure` of TRIAL_RATE. The result stays empty for a calm scenario, and without an
 * estimate. */
bool rates_measure(const struct result_job *job, const struct trial *trial);

/* Sets search->everyday_problems, after the present settings have run. */
bool rates_find_everyday_problems(struct advice_search *search, struct failure *failure);

/* A new timeout always shows its rate, so this gives the choice a rough one unless it has one. */
bool rates_measure_choice(struct advice_search *search, struct failure *failure);

/* The command that shows a false failover of the present settings, or NULL, in the search's
 * arena. */
bool rates_find_example(struct advice_search *search, const char **command,
                        struct failure *failure);

/* Sets *shortest to the present settings with the shortest round timeout that passes, is not below
 * the sensible range, and fails no other trial. NULL: no shorter one is known to do so. */
bool rates_find_shortest(struct advice_search *search, struct candidate **shortest,
                         struct failure *failure);

/* Whether one of the findings is the rate. */
bool rates_are_among(const struct advice_search *search, uint64_t findings);
/* Whether the rate is too high, and the choice must lower it. */
bool rates_are_question(const struct advice_search *search);
/* Whether that is so, and the choice meets the limit. */
bool rates_are_fixed(const struct advice_search *search);
/* Whether the symptom is one of search->everyday_problems, or a goal about one. Such a goal must
 * hold, but it needs no margin, and a longer timeout may meet it. */
bool rates_judge_symptom(const struct advice_search *search, unsigned symptom);
/* Whether the estimates have had their part of the work. */
bool rates_are_spent(const struct advice_search *search);
/* The lowest main timeout that advice may choose without a goal: the start of the sensible range.
 * But if stalls make an even shorter one fail, the rate decides among all longer ones that are not
 * absurd, as it does in a sweep. */
double rates_lowest_timeout(const struct advice_search *search);

/* Whether the candidate has a rate that is worth showing. */
bool candidate_has_rate(const struct candidate *candidate);
/* Whether the estimate rules the candidate's timeout out. */
bool candidate_fails_rate(const struct advice_search *search, const struct candidate *candidate);
/* Whether the whole estimate was made, and has this ruling. */
bool candidate_has_ruling(const struct advice_search *search, const struct candidate *candidate,
                          enum rate_ruling ruling);
/* Whether its runs of the scenario have far more false failovers than its estimate allows. */
bool candidate_contradicts_rate(const struct candidate *candidate);
bool candidate_changes_timeout(const struct advice_search *search,
                               const struct candidate *candidate);
/* Whether the candidate detects a failure sooner than the present settings do. */
bool candidate_shortens_timeout(const struct advice_search *search,
                                const struct candidate *candidate);

/* Whether its rate must pass although no finding asks for that: it shortens the timeout, or the
 * scenario has `hiccups`, and the present settings are too broken to have a rate. */
bool candidate_must_pass(const struct advice_search *search, const struct candidate *candidate);

/* Whether the choice, or keeping the settings, rests on a rate that no estimate can judge, or
 * that the runs of the scenario contradict. */
bool rates_leave_doubt(const struct advice_search *search);

/* ---- Clauses, in the search's arena */

/* "19 false failovers a day; the limit is 1 a month" */
const char *rates_words(struct advice_search *search, const struct candidate *candidate);
/* After candidate_contradicts_rate(). */
const char *rates_omission_words(struct advice_search *search, const struct candidate *candidate);
/* Why rates_leave_doubt(). */
const char *rates_doubt_words(struct advice_search *search);

#endif
