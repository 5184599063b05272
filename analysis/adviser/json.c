#include "analysis/adviser/json.h"

#include <string.h>

#include "analysis/base/builder.h"

void changes_write_set(struct json *j, struct advice_search *search,
                       const struct fix_changes *changes)
{
    for (const struct override *o = changes->list; o < changes->list + changes->count; o++)
        json_text(j, NULL, arena_format(&search->arena, "%s=%s", o->key, o->value));
}

/* The trials can have more runs than the test, and a pass rests on those too. */
static void take_outcome(struct goal_result *result, bool passes, uint64_t runs)
{
    result->state = passes ? GOAL_HOLDS : GOAL_FAILS;
    result->runs = passes && result->runs > runs ? result->runs : runs;
}

/* Changes nothing if the checks lack the goal. */
static void take_checks(const struct checks *checks, const char *text, struct goal_result *result)
{
    for (size_t i = 0; i < checks->expectation_count; i++) {
        const struct checked_goal *own = &checks->expectations[i].all;
        if (own->kind == EXPECTED_ALWAYS && strcmp(own->text, text) == 0)
            take_outcome(result, own->result == CHECK_PASSED, tally_judged(&own->tally));
    }
    for (size_t i = 0; i < checks->objectives->count; i++) {
        const struct objective_verdict *own = &checks->objectives->all[i];
        if (strcmp(own->text, text) == 0)
            take_outcome(result, own->result == OBJECTIVE_PASS, own->runs);
    }
}

void candidate_write_goals(struct json *j, const struct advice_search *search,
                           const struct candidate *candidate, const struct checks *checks)
{
    const struct user_goals *goals = &search->bench.symptoms.goals;
    json_begin(j, "goals", '[');
    for (unsigned i = 0; i < goals->count; i++) {
        unsigned trial;
        struct goal_result result = rule_goal_result(search, candidate, i, &trial);
        if (checks != NULL && result.state != GOAL_FAILS)
            take_checks(checks, goals->all[i].text, &result);
        json_begin(j, NULL, '{');
        json_text(j, "goal", goals->all[i].text);
        json_bool(j, "met", result.state == GOAL_HOLDS);
        json_unsigned(j, "runs", result.runs);
        json_end(j, '}');
    }
    json_end(j, ']');
}

static uint32_t bit_of(enum problem_kind kind)
{
    return kind < PROBLEM_COUNT ? PROBLEM_BIT(kind) : 0;
}

static uint32_t candidate_problems_removed(const struct advice_search *search,
                                           const struct candidate *candidate)
{
    uint32_t bits = 0;
    for (const struct finding *f = search->findings; f < search->findings + search->finding_count;
         f++) {
        const double before = rule_count(search, search->present, f->trial, f->symptom).amount;
        const bool is_halved
            = symptom_of(search, f)->goal != NULL
              || 2 * rule_count(search, candidate, f->trial, f->symptom).amount <= before;
        const bool is_measured
            = f->trial != TRIAL_CHECK && candidate_has_depth(candidate, f->trial, DEPTH_SAMPLE);
        if (is_measured && is_halved && rule_grade(search, candidate, f, true) < GRADE_REMAINS)
            bits |= bit_of(symptom_of(search, f)->problem);
    }
    return bits;
}

static uint32_t problems_in(const struct candidate *candidate, unsigned trial)
{
    uint32_t bits = 0;
    for (unsigned fresh = 0; fresh < 2; fresh++) {
        const struct trial_result *result = candidate->results[trial][fresh];
        for (unsigned kind = 0; result != NULL && kind < PROBLEM_COUNT; kind++)
            bits |= problems_have(&result->problems, kind) ? bit_of(kind) : 0;
    }
    return bits;
}

static uint32_t candidate_problems_left(const struct advice_search *search,
                                        const struct candidate *candidate, unsigned trial)
{
    uint32_t bits = problems_in(candidate, trial) | problems_in(candidate, TRIAL_WRITTEN);
    for (const struct finding *f = search->findings; f < search->findings + search->finding_count;
         f++)
        if (f->standing != STANDING_NORMAL && rule_grade(search, candidate, f, true) != GRADE_GONE)
            bits |= bit_of(symptom_of(search, f)->problem);
    return bits;
}

static void write_problems(struct json *j, const char *key, uint32_t bits)
{
    json_begin(j, key, '[');
    for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++)
        if ((bits & PROBLEM_BIT(kind)) != 0)
            json_text(j, NULL, problem_kind_keys[kind]);
    json_end(j, ']');
}

void candidate_write_remains(struct json *j, const struct advice_search *search,
                             const struct candidate *candidate, unsigned trial)
{
    write_problems(j, "remains", candidate_problems_left(search, candidate, trial));
    bool is_verified = false;
    for (unsigned i = TRIAL_WRITTEN; i < search->trial_count; i++)
        is_verified |= candidate_has_depth(candidate, i, DEPTH_VERIFY);
    json_bool(j, "tried", is_verified);
}

const char *candidate_source(const struct candidate *candidate, unsigned first)
{
    for (unsigned i = first; i < candidate->adjustment_count; i++)
        if (candidate->adjustments[i]->fix.source != NULL)
            return candidate->adjustments[i]->fix.source;
    return NULL;
}

static void write_needs(struct json *j, struct advice_search *search)
{
    struct rival rivals[RIVALS_MAX];
    const unsigned count = rule_rivals(search, rivals);
    json_begin(j, "needed", '[');
    for (const struct rival *r = rivals; r < rivals + count; r++) {
        json_begin(j, NULL, '{');
        json_begin(j, "set", '[');
        changes_write_set(j, search, &r->candidate->changes);
        json_end(j, ']');
        json_text(j, "reason", loss_keys[r->loss]);
        json_text(j, "trial", r->trial < TRIALS_MAX ? search->trials[r->trial].name : NULL);
        json_text(j, "text", rival_words(search, r));
        json_end(j, '}');
    }
    json_end(j, ']');
}

void candidate_write_fix(struct json *j, struct advice_search *search,
                         const struct candidate *candidate, unsigned trial)
{
    json_begin(j, NULL, '{');
    fix_changes_write_json(j, &candidate->changes);
    write_problems(j, "removes", candidate_problems_removed(search, candidate));
    candidate_write_remains(j, search, candidate, trial);
    json_text(j, "cost", candidate_cost(search, candidate, search->present));
    json_text(j, "source", candidate_source(candidate, 0));
    if (candidate == search->choice)
        write_needs(j, search);
    json_end(j, '}');
}
