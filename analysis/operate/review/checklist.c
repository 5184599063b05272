#include "analysis/operate/review/checklist.h"

#include <math.h>
#include <stdlib.h>

#include "analysis/base/builder.h"
#include "analysis/operate/review/review.h"
#include "analysis/problems/words.h"
#include "scenarios/language/read/assumed.h"

#define LEADER_TRIALS 15u
#define CLEARLY 2.0 /* an outage that is this many times shorter has not waited for a timeout */

#define WORDS(name, key, words) {key, words},
const struct check_words check_words[] = {CHECKS(WORDS)},
                         check_answer_words[] = {CHECK_ANSWERS(WORDS)};

/* ---- Experiments ----------------------------------------------------------------------------- */

static bool run_trial(void *context, const struct testbed *testbed, size_t number,
                      struct failure *failure)
{
    struct trial_result *result = (struct trial_result *) context + number;
    const struct trial trial = result->trial;
    return trial_wait(testbed, &trial, trial_calm(testbed), NULL, result, failure);
}

static double time_down(const struct trial_result *result)
{
    return problems_have(&result->problems, PROBLEM_STAYS_DOWN) ? INFINITY : trial_outage(result);
}

static int by_problem(const void *a, const void *b)
{
    const struct trial_result *x = a, *y = b;
    const double first = time_down(x), second = time_down(y);
    if (first < second || first > second)
        return first < second ? -1 : 1;
    return (x->trial.seed < y->trial.seed) - (x->trial.seed > y->trial.seed);
}

static bool try_on_leader(const struct review *r, const char *fault, sim_ns length,
                          struct leader_trials *trials, struct failure *failure)
{
    const struct testbed *testbed = &r->survey->testbed;
    struct trial_result results[LEADER_TRIALS];
    struct testbed_tasks tasks = {run_trial, results, .count = LEADER_TRIALS};
    for (unsigned i = 0; i < LEADER_TRIALS; i++)
        results[i].trial
            = trial_of_leader(testbed, starts_settled(testbed), fault, length, i + 1, r->arena);
    if (!arena_check(r->arena, failure) || !testbed_run_tasks(testbed, &tasks, failure))
        return false;
    qsort(results, LEADER_TRIALS, sizeof *results, by_problem);
    for (const struct trial_result *t = results; t < results + LEADER_TRIALS; t++) {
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
    const uint32_t natural = scenario_natural_guard(s);
    const uint32_t guard = w->guard_written || *s->system != '\0' ? w->guard : natural;
    const bool is_real = natural == GUARD_QUORUM && w->acknowledged_by != ACKNOWLEDGED_BY_LEADER;
    return guard == GUARD_QUORUM && !is_real ? GUARD_NONE : guard;
}

/* Without a guard, a longer pause or a wrong clock can still cause split brain. */
static enum check_answer answer_split_brain(const struct review *r)
{
    const struct fix_search *written = &r->survey->findings.written;
    if (problems_have(&r->survey->problems, PROBLEM_SPLIT_BRAIN)
        || problems_have_overlap(&r->checklist.pause.problems)
        || (written->is_measured
            && problems_have(&written->present->problems, PROBLEM_SPLIT_BRAIN)))
        return ANSWER_NO;
    return r->checklist.guard != GUARD_NONE ? ANSWER_YES : ANSWER_BY_TIMING;
}

static bool has_stalls(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->fault_count && !scenario_faults_are_invented(s); i++)
        if ((fault_kinds[s->faults[i].kind]->effects & (FAULT_PAUSES | FAULT_STALLS)) != 0)
            return true;
    return s->hiccup_count > 0;
}

static enum check_answer answer_stalls(const struct review *r)
{
    const struct tune *t = &r->tune;
    if (!r->checklist.knows_stalls || t->verdict == FIX_CANNOT_TELL)
        return ANSWER_NOT_CHECKED;
    if (t->now->fails_ride_out || !t->now->tolerates_recording)
        return ANSWER_NO;
    if (!has_stalls(r->scenario) || t->now->fix->impact.of[PROBLEM_LEADER_CHANGES] == 0)
        return ANSWER_YES;
    /* Other faults of the scenario can have caused the elections. */
    const struct tune_candidate *better = t->verdict == FIX_CHOOSE ? t->best : t->other;
    return better != NULL && better->fix->waits ? ANSWER_NO : ANSWER_NOT_CHECKED;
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

static void add_line(struct review *r, enum check check, struct finding one)
{
    struct builder b;
    if (r->checklist.answers[check] != ANSWER_NO)
        return;
    FILE *out = builder_open(&b, r->arena);
    wording_put(out, &r->scenario->wording, check_words[check].words);
    fputs(" No. ", out);
    check_write_evidence(out, r, check);
    one.kind = FINDING_CHECKLIST;
    one.text = builder_close(&b);
    one.is_minor = one.is_of_survey = true;
    r->checklist.findings[check] = findings_add(&r->survey->findings, &one);
}

static void add_long_pause(struct review *r)
{
    const struct leader_trials *pause = &r->checklist.pause;
    const char *occasion = findings_worded(&r->survey->findings, "a long pause of the leader");
    struct builder b;
    if (!problems_have_overlap(&pause->problems))
        return;
    FILE *out = builder_open(&b, r->arena);
    fprintf(out, "After %s, ", occasion);
    problem_write(out, &r->scenario->wording, &pause->worst.problems, PROBLEM_SPLIT_BRAIN);
    fputc('.', out);
    (void) findings_add(
        &r->survey->findings,
        &(struct finding){FINDING_FAILURE, PROBLEM_SPLIT_BRAIN, builder_close(&b), occasion,
                          .is_minor = problems_have(&r->survey->problems, PROBLEM_SPLIT_BRAIN),
                          .is_optional = true, .is_of_survey = true, .testbed = &r->survey->testbed,
                          .trial = pause->worst.trial, .acceptance = ACCEPT_LIKE_DEFAULTS});
}

/* The worst finding of the survey about one of these kinds of cases. Bit i stands for kind i. */
static const struct finding *worst_of_cases(const struct survey *v, uint32_t kinds)
{
    for (const struct finding *one = v->findings.first; one != NULL; one = one->next)
        for (size_t i = 0; i < v->case_count && one->problem < PROBLEM_LOST_WRITES; i++)
            if (v->outcomes[i].finding == one && (kinds >> v->cases[i].kind & 1) != 0)
                return one;
    return NULL;
}

/* The worst finding that has this kind, or this problem. */
static const struct finding *worst_of(const struct findings *f, enum finding_kind kind,
                                      enum problem_kind problem)
{
    for (const struct finding *one = f->first; one != NULL; one = one->next)
        if (one->kind == kind || (problem < PROBLEM_COUNT && one->problem == problem))
            return one;
    return NULL;
}

/* A line that only sums up other findings is as normal as the worst of them. */
static void add_summary(struct review *r, enum check check, const struct finding *worst)
{
    add_line(r, check,
             (struct finding){.problem = PROBLEM_COUNT, .follows = worst, .is_expected = true});
}

/* ---- All lines ------------------------------------------------------------------------------- */

#define PARTITION_CASES                                                                            \
    (1u << CASE_MACHINE_ISOLATED | 1u << CASE_REGION_ISOLATED | 1u << CASE_LINK                    \
     | 1u << CASE_ONE_WAY)

static bool try_all(struct review *r, struct failure *failure)
{
    struct checklist *c = &r->checklist;
    c->is_tried
        = try_on_leader(r, "pause: leader", trial_window(&r->survey->testbed), &c->pause, failure)
          && try_on_leader(r, "stop: leader", 0, &c->stop, failure)
          && try_on_leader(r, "kill: leader", 0, &c->kill, failure);
    return c->is_tried;
}

bool checklist_try(struct review *review, struct failure *failure)
{
    struct survey *v = review->survey;
    struct budget *budget = &v->findings.budget;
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
    for (size_t i = 0; i < v->case_count; i++)
        if ((PARTITION_CASES >> v->cases[i].kind & 1) != 0)
            outcome_add(&c->partitions, &v->outcomes[i]);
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
    add_long_pause(review);
    add_line(review, CHECK_RENEWAL,
             (struct finding){.problem = PROBLEM_COUNT,
                              .goal.kind = GOAL_RENEWAL,
                              .acceptance = ACCEPT_LIKE_DEFAULTS});
    add_line(review, CHECK_HANDOVER,
             (struct finding){.problem = PROBLEM_OUTAGE,
                              .occasion
                              = findings_worded(&v->findings, "a clean shutdown of the leader"),
                              .is_optional = true,
                              .testbed = &v->testbed,
                              .trial = c->stop.worst.trial,
                              .acceptance = ACCEPT_LIKE_DEFAULTS});
    return arena_check(review->arena, failure);
}

bool checklist_answer(struct review *review, struct failure *failure)
{
    struct survey *v = review->survey;
    struct findings *f = &v->findings;
    const struct tune *t = &review->tune;
    struct checklist *c = &review->checklist;
    if (!c->is_tried)
        return true;
    const struct finding *calm = worst_of(f, FINDING_CALM, PROBLEM_COUNT);
    const bool fails_when_calm = calm != NULL && !calm->is_normal,
               is_short = review->has_rows && t->now->is_short;
    c->knows_stalls
        = review->has_rows && (t->request.min_tolerance > 0 || has_stalls(review->scenario));
    c->answers[CHECK_ROUND_TRIP] = yes_if(v->starts.unstable == 0 && !fails_when_calm && !is_short);
    c->answers[CHECK_STALLS] = answer_stalls(review);
    add_summary(review, CHECK_SPLIT_BRAIN, worst_of(f, FINDING_KIND_COUNT, PROBLEM_SPLIT_BRAIN));
    add_summary(review, CHECK_ROUND_TRIP,
                is_short && !fails_when_calm ? worst_of(f, FINDING_WARNING, PROBLEM_COUNT) : calm);
    add_summary(review, CHECK_PARTITIONS, worst_of_cases(v, PARTITION_CASES));
    add_summary(review, CHECK_MAINTENANCE, worst_of_cases(v, 1u << CASE_MAINTENANCE));
    if (c->knows_stalls && t->now->fails_ride_out)
        add_line(review, CHECK_STALLS,
                 (struct finding){.problem = PROBLEM_LEADER_CHANGES,
                                  .is_searched = true,
                                  .search = t->search,
                                  .fix = t->verdict == FIX_CHOOSE ? t->best->fix : NULL});
    else
        add_summary(review, CHECK_STALLS, worst_of(f, FINDING_SCENARIO, PROBLEM_COUNT));
    return findings_fix(f, failure);
}
