#include "analysis/operate/review/checklist.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/adviser/candidates.h"
#include "analysis/operate/review/review.h"
#include "scenarios/language/read/assumed.h"
#include "scenarios/language/read/guard.h"
#include "scenarios/language/warnings/warnings.h"

#define LEADER_TRIALS 15u
#define CLEARLY 2.0 /* an outage that is this many times shorter has not waited for a timeout */

#define WORDS(name, key, words) {key, words},
const struct check_words check_words[] = {CHECKS(WORDS)},
                         check_answer_words[] = {CHECK_ANSWERS(WORDS)};

/* ---- Experiments ----------------------------------------------------------------------------- */

static bool run_trial(void *context, const struct testbed *testbed, size_t number,
                      struct failure *failure)
{
    struct injection_result *result = (struct injection_result *) context + number;
    const struct injection injection = result->injection;
    return injection_wait(testbed, &injection, injection_calm(testbed), NULL, result, failure);
}

static double time_down(const struct injection_result *result)
{
    return problems_have(&result->problems, PROBLEM_STAYS_DOWN) ? INFINITY
                                                                : injection_outage(result);
}

static int by_problem(const void *a, const void *b)
{
    const struct injection_result *x = a, *y = b;
    const double first = time_down(x), second = time_down(y);
    if (first < second || first > second)
        return first < second ? -1 : 1;
    return (x->injection.seed < y->injection.seed) - (x->injection.seed > y->injection.seed);
}

static bool try_on_leader(const struct review *r, const char *fault, sim_ns length,
                          struct leader_trials *trials, struct failure *failure)
{
    const struct testbed *testbed = &r->survey->testbed;
    struct injection_result results[LEADER_TRIALS];
    struct testbed_tasks tasks = {run_trial, results, .count = LEADER_TRIALS};
    for (unsigned i = 0; i < LEADER_TRIALS; i++)
        results[i].injection
            = injection_of_leader(testbed, starts_settled(testbed), fault, length, i + 1);
    if (!testbed_run_tasks(testbed, &tasks, failure))
        return false;
    qsort(results, LEADER_TRIALS, sizeof *results, by_problem);
    for (const struct injection_result *t = results; t < results + LEADER_TRIALS; t++) {
        if (problems_worst(&t->problems) <= problems_worst(&trials->problems))
            trials->worst = *t;
        problems_add(&trials->problems, &t->problems);
    }
    trials->median = time_down(&results[LEADER_TRIALS / 2]);
    return true;
}

/* ---- Answers --------------------------------------------------------------------------------- */

static enum check_answer yes_if(bool holds)
{
    return holds ? ANSWER_YES : ANSWER_NO;
}

static enum check_answer survives(const struct outcome *outcome)
{
    return outcome->problems.runs == 0 ? ANSWER_NOT_CHECKED : yes_if(!outcome_is_fatal(outcome));
}

/* A scenario can ask for a quorum that its algorithm does not have. */
static enum operation_guard guard_of(const struct scenario *s)
{
    const struct workload *w = &s->workload;
    const uint32_t natural = guard_default(s);
    const uint32_t guard = w->guard_written || *s->system != '\0' ? w->guard : natural;
    const bool is_real = natural == GUARD_QUORUM && w->acknowledged_by != ACKNOWLEDGED_BY_LEADER;
    return guard == GUARD_QUORUM && !is_real ? GUARD_NONE : guard;
}

/* Without a guard, a longer pause or a wrong clock can still cause split brain. */
static enum check_answer answer_split_brain(const struct review *r)
{
    const struct trial_result *written = candidate_result(r->search->present, TRIAL_WRITTEN);
    if (problems_have(&r->survey->problems, PROBLEM_SPLIT_BRAIN)
        || problems_have_overlap(&r->checklist.pause.problems)
        || problems_have(&written->problems, PROBLEM_SPLIT_BRAIN))
        return ANSWER_NO;
    return r->checklist.guard != GUARD_NONE ? ANSWER_YES : ANSWER_BY_TIMING;
}

static enum check_answer answer_stalls(const struct review *r)
{
    const struct advice_search *search = r->search;
    if (!r->checklist.knows_stalls || search->fidelity > FIDELITY_OTHER_COUNTS)
        return ANSWER_NOT_CHECKED;
    if (rule_count(search, search->present, r->adviser->stall_trial, SYMPTOM_STALL).failing > 0)
        return ANSWER_NO;
    const bool passes = candidate_has_ruling(search, search->present, RATE_PASSES)
                        && !candidate_contradicts_rate(search->present);
    if (!search->bench.ranges.has_stalls || passes)
        return ANSWER_YES;
    return candidate_fails_rate(search, search->present) ? ANSWER_NO : ANSWER_NOT_CHECKED;
}

static enum check_answer answer_handover(const struct review *r)
{
    const struct checklist *c = &r->checklist;
    if (isinf(c->stop.median))
        return ANSWER_NO;
    /* A kill that causes split brain has no outage, so it cannot serve as the reference. */
    const bool has_measure = !problems_have(&c->kill.problems, PROBLEM_SPLIT_BRAIN);
    const double timeout = (double) r->survey->testbed.timeout / 1e9;
    const bool is_early = CLEARLY * c->stop.median < fmin(timeout, r->survey->crash.median);
    if (has_measure ? CLEARLY * c->stop.median < c->kill.median : is_early)
        return ANSWER_YES;
    return is_early ? ANSWER_NO_NEED : ANSWER_NO;
}

/* ---- Findings -------------------------------------------------------------------------------- */

const struct finding *checklist_calm_problem(const struct review *review)
{
    const struct advice_search *search = review->search;
    const unsigned calm = has_any_fault(search->bench.scenario) ? TRIAL_CALM : TRIAL_WRITTEN;
    for (const struct finding *f = search->findings; f < search->findings + search->finding_count;
         f++) {
        const struct symptom *s = symptom_of(search, f);
        if (f->trial == TRIAL_WRITTEN && f->standing != STANDING_NORMAL && s->goal == NULL
            && rule_is_failing(s, rule_count(search, search->present, calm, f->symptom)))
            return f;
    }
    return NULL;
}

/* Whether the line of a fatal case, from kind `first` to kind `last`, has this finding. */
static bool is_of_cases(const struct survey *v, const struct finding *f, enum case_kind first,
                        enum case_kind last)
{
    for (size_t i = 0; i < v->case_count; i++)
        if (v->cases[i].kind >= first && v->cases[i].kind <= last
            && outcome_is_fatal(&v->outcomes[i]) && survey_finding(v, i) == f)
            return true;
    return false;
}

static bool is_about(const struct review *r, const struct finding *f, enum check check)
{
    const struct trial *trial = &r->search->trials[f->trial];
    switch (check) {
    case CHECK_SPLIT_BRAIN:
        return f->symptom == SYMPTOM_SPLIT_BRAIN;
    case CHECK_ROUND_TRIP:
        return f == checklist_calm_problem(r);
    case CHECK_STALLS:
        return trial->role == ROLE_OWN && f->trial != TRIAL_CHECK;
    case CHECK_RENEWAL:
        return r->checklist.renewal_trial != 0 && f->trial == r->checklist.renewal_trial;
    case CHECK_HANDOVER:
        return strcmp(trial_fault(trial), "stop: leader") == 0;
    case CHECK_PARTITIONS:
        return is_of_cases(r->survey, f, CASE_MACHINE_ISOLATED, CASE_ONE_WAY);
    case CHECK_MAINTENANCE:
        return is_of_cases(r->survey, f, CASE_MAINTENANCE, CASE_MAINTENANCE);
    case CHECK_COUNT:
        break;
    }
    sim_unreachable();
}

const struct finding *check_finding(const struct review *review, enum check check)
{
    const struct advice_search *search = review->search;
    const struct finding *normal = NULL;
    if (review->checklist.answers[check] != ANSWER_NO)
        return NULL;
    for (const struct finding *f = search->findings; f < search->findings + search->finding_count;
         f++) {
        if (!is_about(review, f, check))
            continue;
        if (f->standing != STANDING_NORMAL)
            return f;
        normal = normal != NULL ? normal : f;
    }
    return normal;
}

/* ---- All lines ------------------------------------------------------------------------------- */

static bool try_all(struct review *r, struct failure *failure)
{
    struct checklist *c = &r->checklist;
    c->is_tried = try_on_leader(r, "pause: leader", injection_window(&r->survey->testbed),
                                &c->pause, failure)
                  && try_on_leader(r, "stop: leader", 0, &c->stop, failure)
                  && try_on_leader(r, "kill: leader", 0, &c->kill, failure);
    return c->is_tried;
}

bool checklist_try(struct review *review, struct failure *failure)
{
    struct survey *v = review->survey;
    struct budget *budget = &review->adviser->budget;
    struct checklist *c = &review->checklist;
    if (v->is_unstable)
        return true;
    if (budget_left_out(budget, PART_FAILURES) || budget_left_out(budget, PART_STALLS))
        budget->untried |= 1u << PART_CHECKLIST;
    else if (!budget_optional(budget, PART_CHECKLIST, try_all(review, failure), failure))
        return false;
    if (!c->is_tried) {
        *c = (struct checklist){0};
        return true;
    }
    c->partitions = survey_partitions(v);
    const struct outcome maintenance = survey_outcome(v, CASE_MAINTENANCE);
    c->renewal = renewal_of(review->scenario);
    c->guard = guard_of(review->scenario);
    c->answers[CHECK_SPLIT_BRAIN] = answer_split_brain(review);
    if (c->renewal.seconds > 0)
        c->answers[CHECK_RENEWAL]
            = yes_if(v->tolerance.seconds[c->renewal.stall] >= c->renewal.to_outlast);
    c->answers[CHECK_HANDOVER] = answer_handover(review);
    c->answers[CHECK_PARTITIONS] = survives(&c->partitions);
    c->answers[CHECK_MAINTENANCE] = survives(&maintenance);
    if (c->answers[CHECK_RENEWAL] == ANSWER_NO)
        c->renewal_trial = renewal_add_trial(review->search);
    return true;
}

void checklist_answer(struct review *review)
{
    struct checklist *c = &review->checklist;
    bool is_short;
    if (!c->is_tried)
        return;
    (void) vendor_advice_of(review->scenario, "if", review->arena, &is_short);
    c->knows_stalls = review_values(review) != NULL
                      && (review->adviser->request.min_tolerance > 0
                          || review->search->bench.ranges.has_stalls);
    c->answers[CHECK_ROUND_TRIP] = yes_if(review->survey->starts.unstable == 0 && !is_short
                                          && checklist_calm_problem(review) == NULL);
    c->answers[CHECK_STALLS] = answer_stalls(review);
}
