#include "analysis/advice/review/checklist.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/advice/review/review.h"
#include "analysis/base/builder.h"
#include "scenarios/language/read/assumed.h"
#include "scenarios/language/read/catalog.h"

#define LEADER_TRIALS 15u
#define CLEARLY 2.0 /* an outage that is so many times shorter has not waited for a timeout */

#define WORDS(name, key, words) {key, words},
const struct check_words check_words[] = {CHECKS(WORDS)},
                         check_answer_words[] = {CHECK_ANSWERS(WORDS)};

/* ---- Experiments ----------------------------------------------------------------------------- */

struct round {
    const struct testbed *testbed;
    struct trial_result results[LEADER_TRIALS];
};

static bool run_trial(void *context, size_t number, struct failure *failure)
{
    struct round *r = context;
    const struct trial trial = r->results[number].trial;
    return trial_wait(r->testbed, &trial, trial_calm(r->testbed), NULL, &r->results[number],
                      failure);
}

/* The fault comes a little after the time from which the trial looks for harms, because it also
 * hits the writes that are on their way. With a `length` of 0, the leader stays away. */
static struct trial plan_trial(const struct review *r, const char *fault, sim_ns length,
                               uint64_t seed)
{
    const struct testbed *testbed = &r->survey->testbed;
    struct trial trial = trial_plan(testbed, "", starts_settled(testbed), seed, 0);
    const sim_ns delay = trial_round(testbed, testbed->timeout / 2);
    char at[UNIT_TEXT_MAX], lasting[UNIT_TEXT_MAX];
    struct builder b;
    FILE *out = builder_open(&b, r->arena);
    write_duration(at, trial.at + delay);
    write_duration(lasting, length);
    fprintf(out, "{at: %s, %s", at, fault);
    if (length > 0)
        fprintf(out, ", for: %s", lasting);
    else
        case_write_restart(out, r->scenario);
    fputc('}', out);
    trial.setup = builder_close(&b);
    trial.window = trial_round(testbed, delay + length + testbed->timeout);
    return trial;
}

static int by_harm(const void *a, const void *b)
{
    const struct trial_result *x = a, *y = b;
    const double first = harms_have(&x->harms, HARM_STAYS_DOWN) ? INFINITY : trial_outage(x),
                 second = harms_have(&y->harms, HARM_STAYS_DOWN) ? INFINITY : trial_outage(y);
    if (first < second || first > second)
        return first < second ? -1 : 1;
    return (x->trial.seed < y->trial.seed) - (x->trial.seed > y->trial.seed);
}

static bool try_on_leader(const struct review *r, const char *fault, sim_ns length,
                          struct leader_trials *trials, struct failure *failure)
{
    struct round round = {.testbed = &r->survey->testbed};
    for (unsigned i = 0; i < LEADER_TRIALS; i++)
        round.results[i].trial = plan_trial(r, fault, length, i + 1);
    const struct batch_tasks tasks
        = {run_trial, &round, LEADER_TRIALS, .jobs = round.testbed->jobs};
    if (!arena_check(r->arena, failure) || !batch_run_tasks(&tasks, failure))
        return false;
    qsort(round.results, LEADER_TRIALS, sizeof *round.results, by_harm);
    for (const struct trial_result *t = round.results; t < round.results + LEADER_TRIALS; t++) {
        if (harms_worst(&t->harms) <= harms_worst(&trials->harms))
            trials->worst = *t;
        harms_add(&trials->harms, &t->harms);
    }
    const struct trial_result *middle = &round.results[LEADER_TRIALS / 2];
    trials->usual = harms_have(&middle->harms, HARM_STAYS_DOWN) ? INFINITY : trial_outage(middle);
    return true;
}

/* ---- Renewals -------------------------------------------------------------------------------- */

/* The options that say how often a leader shows that it lives. The first one that an algorithm
 * has counts. */
static const struct {
    const char *option;
    unsigned share; /* of the option's time */
    bool is_lease;
} renewals[] = {
    {"retry_period", 1, true},        {"loop_wait", 1, true},        {"session_timeout", 3, true},
    {"heartbeat_interval", 1, false}, {"advert_int", 1, false},      {"fetch_max_wait", 1, false},
    {"tick_time", 2, false},          {"commit_interval", 1, false}, {"heartbeat_delay", 1, false},
    {"heartbeat_timeout", 5, false},
};

static void find_renewal(const struct scenario *s, struct checklist *c)
{
    for (size_t i = 0; i < sizeof renewals / sizeof *renewals && c->renewal == 0; i++) {
        const char *name = renewals[i].option;
        const struct field *option = catalog_option(s->algorithm, name, strlen(name));
        if (option == NULL || option->type != FIELD_DURATION)
            continue;
        for (node_id id = 0; id < s->nodes; id++) {
            sim_ns time;
            memcpy(&time, (const char *) s->configs[id] + option->offset, sizeof time);
            c->renewal = fmax(c->renewal, (double) time / 1e9 / renewals[i].share);
        }
        c->renews_lease = renewals[i].is_lease;
    }
    c->renewal_hiccup = c->renews_lease && s->services > 0 ? HICCUP_STORE : HICCUP_CUT;
}

/* ---- Answers --------------------------------------------------------------------------------- */

static enum check_answer yes_if(bool holds)
{
    return holds ? ANSWER_YES : ANSWER_NO;
}

static enum check_answer survives(const struct outcome *outcome)
{
    return outcome->harms.runs == 0 ? ANSWER_NOT_CHECKED : yes_if(!outcome_is_defeat(outcome));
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

/* Without a guard, a longer pause or a wrong clock can still bring two leaders. */
static enum check_answer answer_split_brain(const struct review *r)
{
    if (harms_have(&r->survey->harms, HARM_TWO_WRITERS)
        || harms_have(&r->checklist.pause.harms, HARM_TWO_WRITERS))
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
    if (!r->checklist.knows_stalls || t->ruling == CURE_CANNOT_TELL)
        return ANSWER_NOT_CHECKED;
    if ((t->now->unmet & UNMET_RIDE_OUT) != 0 || !t->now->rides_out_recording)
        return ANSWER_NO;
    if (!has_stalls(r->scenario) || t->now->cure->impact.of[HARM_LEADER_CHANGES] == 0)
        return ANSWER_YES;
    /* Other faults of the scenario can have caused the elections. */
    const struct tune_candidate *better = t->ruling == CURE_CHOOSE ? t->best : t->other;
    return better != NULL && better->cure->waits ? ANSWER_NO : ANSWER_NOT_CHECKED;
}

static enum check_answer answer_handover(const struct review *r)
{
    const struct checklist *c = &r->checklist;
    if (isinf(c->stop.usual))
        return ANSWER_NO;
    /* A killed leader that leaves a second one behind causes no outage, and is no measure. */
    const bool has_measure = !harms_have(&c->kill.harms, HARM_TWO_WRITERS);
    const double timeout = (double) r->survey->testbed.timeout / 1e9;
    const bool is_early = CLEARLY * c->stop.usual < fmin(timeout, r->survey->crash.usual);
    if (has_measure ? CLEARLY * c->stop.usual < c->kill.usual : is_early)
        return ANSWER_YES;
    return is_early ? ANSWER_NO_NEED : ANSWER_NO;
}

bool checklist_make(struct review *review, struct failure *failure)
{
    static const enum case_kind cuts[]
        = {CASE_MACHINE_CUT, CASE_REGION_CUT, CASE_LINK, CASE_ONE_WAY};
    const struct survey *v = review->survey;
    const struct tune_candidate *now = review->tune.now;
    struct checklist *c = &review->checklist;
    if (v->case_count == 0)
        return true;
    if (!try_on_leader(review, "pause: leader", trial_window(&v->testbed), &c->pause, failure)
        || !try_on_leader(review, "stop: leader", 0, &c->stop, failure)
        || !try_on_leader(review, "kill: leader", 0, &c->kill, failure))
        return false;
    for (size_t i = 0; i < sizeof cuts / sizeof *cuts; i++) {
        const struct outcome more = survey_outcome(v, cuts[i]);
        if (more.harms.runs > 0)
            outcome_add(&c->partitions, &more);
    }
    find_renewal(review->scenario, c);
    c->knows_stalls
        = review->is_tuned && (review->tune.request.ride_out > 0 || has_stalls(review->scenario));
    const struct outcome maintenance = survey_outcome(v, CASE_MAINTENANCE);
    c->guard = guard_of(review->scenario);
    c->answers[CHECK_SPLIT_BRAIN] = answer_split_brain(review);
    c->answers[CHECK_ROUND_TRIP] = yes_if(
        v->starts.troubled == 0 && (now == NULL || (now->year.deposed == 0 && !now->is_short)));
    c->answers[CHECK_STALLS] = answer_stalls(review);
    if (c->renewal > 0)
        c->answers[CHECK_RENEWAL] = yes_if(v->ride_out.seconds[c->renewal_hiccup] >= c->renewal);
    c->answers[CHECK_HANDOVER] = answer_handover(review);
    c->answers[CHECK_PARTITIONS] = survives(&c->partitions);
    c->answers[CHECK_MAINTENANCE] = survives(&maintenance);
    return true;
}
