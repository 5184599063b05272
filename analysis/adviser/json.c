#include "analysis/adviser/json.h"

#include <string.h>

#include "analysis/base/builder.h"

void changes_write_set(struct json *j, struct advice_table *t, const struct fix_changes *changes)
{
    for (const struct override *o = changes->list; o < changes->list + changes->count; o++)
        json_text(j, NULL, arena_format(&t->arena, "%s=%s", o->key, o->value));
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

void candidate_write_goals(struct json *j, const struct advice_table *t,
                           const struct candidate *candidate, const struct checks *checks)
{
    const struct user_goals *goals = &t->bench.symptoms.goals;
    json_begin(j, "goals", '[');
    for (unsigned i = 0; i < goals->count; i++) {
        unsigned column;
        struct goal_result result = rule_goal_result(t, candidate, i, &column);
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

static uint32_t candidate_problems_removed(const struct advice_table *t,
                                           const struct candidate *candidate)
{
    uint32_t bits = 0;
    for (const struct finding *f = t->findings; f < t->findings + t->finding_count; f++) {
        const double before = rule_count(t, t->present, f->column, f->symptom).amount;
        const bool is_halved
            = symptom_of(t, f)->goal != NULL
              || 2 * rule_count(t, candidate, f->column, f->symptom).amount <= before;
        const bool is_measured
            = f->column != COLUMN_CHECK && candidate_has_depth(candidate, f->column, DEPTH_SAMPLE);
        if (is_measured && is_halved && rule_grade(t, candidate, f, true) < GRADE_REMAINS)
            bits |= bit_of(symptom_of(t, f)->problem);
    }
    return bits;
}

static uint32_t problems_in(const struct candidate *candidate, unsigned column)
{
    uint32_t bits = 0;
    for (unsigned fresh = 0; fresh < 2; fresh++) {
        const struct cell *cell = candidate->cells[column][fresh];
        for (unsigned kind = 0; cell != NULL && kind < PROBLEM_COUNT; kind++)
            bits |= problems_have(&cell->problems, kind) ? bit_of(kind) : 0;
    }
    return bits;
}

static uint32_t candidate_problems_left(const struct advice_table *t,
                                        const struct candidate *candidate, unsigned column)
{
    uint32_t bits = problems_in(candidate, column) | problems_in(candidate, COLUMN_WRITTEN);
    for (const struct finding *f = t->findings; f < t->findings + t->finding_count; f++)
        if (f->standing != STANDING_NORMAL && rule_grade(t, candidate, f, true) != GRADE_GONE)
            bits |= bit_of(symptom_of(t, f)->problem);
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

void candidate_write_remains(struct json *j, const struct advice_table *t,
                             const struct candidate *candidate, unsigned column)
{
    write_problems(j, "remains", candidate_problems_left(t, candidate, column));
    bool is_verified = false;
    for (unsigned i = COLUMN_WRITTEN; i < t->column_count; i++)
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

static void write_needs(struct json *j, struct advice_table *t)
{
    struct rival rivals[RIVALS_MAX];
    const unsigned count = rule_rivals(t, rivals);
    json_begin(j, "needed", '[');
    for (const struct rival *r = rivals; r < rivals + count; r++) {
        json_begin(j, NULL, '{');
        json_begin(j, "set", '[');
        changes_write_set(j, t, &r->candidate->changes);
        json_end(j, ']');
        json_text(j, "reason", loss_keys[r->loss]);
        json_text(j, "trial", r->column < COLUMNS_MAX ? t->columns[r->column].name : NULL);
        json_text(j, "text", rival_words(t, r));
        json_end(j, '}');
    }
    json_end(j, ']');
}

void candidate_write_fix(struct json *j, struct advice_table *t, const struct candidate *candidate,
                         unsigned column)
{
    json_begin(j, NULL, '{');
    fix_changes_write_json(j, &candidate->changes);
    write_problems(j, "removes", candidate_problems_removed(t, candidate));
    candidate_write_remains(j, t, candidate, column);
    json_text(j, "cost", candidate_cost(t, candidate, t->present));
    json_text(j, "source", candidate_source(candidate, 0));
    if (candidate == t->choice)
        write_needs(j, t);
    json_end(j, '}');
}
