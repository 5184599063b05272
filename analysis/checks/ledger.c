#include "analysis/checks/ledger.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/runner/repeat.h"
#include "analysis/runner/summary/steps.h"
#include "analysis/runner/summary/summary.h"
#include "scenarios/language/text/ascii.h"

struct outcome { /* of one goal in one run */
    enum truth truth;
    bool measured;
    uint64_t seed;
    int64_t run; /* the id of a stored run; other runs count down from -1 */
    double margin;
};

/* A database has only the text of a step: "step 2: crash: leader". No expression begins so. */
struct ledger_goal *ledger_goal(struct ledger *ledger, const char *text, bool sometimes)
{
    const bool is_step = starts_with(text, "step ");
    const enum expected_kind of_expect = sometimes ? EXPECTED_SOMETIMES : EXPECTED_ALWAYS;
    const enum expected_kind kind = is_step ? EXPECTED_STEP : of_expect;
    struct distinct_text *place
        = distinct_entry(&ledger->places[kind], text, is_step ? strcspn(text, ":") : strlen(text));
    if (place->value == 0) {
        const struct ledger_goal new = {arena_format(ledger->arena, "%s", text), .kind = kind};
        ARRAY_APPEND(ledger->arena, ledger->goals, ledger->goal_count, new);
        place->value = (uint32_t) ledger->goal_count;
    }
    return &ledger->goals[place->value - 1];
}

static bool is_worst(const struct tally *t, struct outcome o)
{
    const bool is_undecided = o.truth == TRUTH_UNDECIDED;
    if (t->failed > 0 && is_undecided)
        return false;
    if (t->failed == 0 && (!is_undecided || t->undecided == 0))
        return true;
    return o.margin == t->worst_margin ? o.seed < t->worst_seed : o.margin < t->worst_margin;
}

/* Returns whether this is now the goal's first run that did not pass. */
static bool count(struct ledger_goal *goal, struct outcome o)
{
    struct tally *t = &goal->tally;
    if (goal->runs > 0 && goal->last_run == o.run) /* a list can have a text twice */
        return false;
    goal->runs++;
    goal->last_run = o.run;
    if (goal->kind == EXPECTED_STEP && o.truth == TRUTH_UNDECIDED) {
        t->unreached++;
        return false;
    }
    /* The lack of a value breaks no limit, but it shows nothing either. */
    if (o.truth == TRUTH_TRUE && (o.measured || goal->kind != EXPECTED_SOMETIMES)) {
        t->passed++;
        t->unmeasured += !o.measured;
        return false;
    }
    const bool is_first = tally_unmet(t) == 0 || o.seed < t->first_seed;
    if (is_worst(t, o)) {
        t->worst_seed = o.seed;
        t->worst_margin = o.margin;
    }
    t->undecided += o.truth == TRUTH_UNDECIDED;
    t->failed += o.truth != TRUTH_UNDECIDED;
    if (is_first) {
        t->first_seed = o.seed;
        t->first_run = o.run;
    }
    return is_first;
}

bool ledger_add_ending(struct ledger *ledger, const struct stored_ending *row)
{
    ledger->runs++;
    ledger->limited += row->limited;
    return count(&ledger->invariants, (struct outcome){row->broken ? TRUTH_FALSE : TRUTH_TRUE, true,
                                                       (uint64_t) row->seed, row->run, 0});
}

/* The limit comes from the run without its tail, because a database has only those metrics. */
static double margin_of(const struct run_record *record, const struct expectation *e,
                        const struct expectation_outcome *o)
{
    double margin;
    const bool is_known
        = o->truth != TRUTH_TRUE && e->step == 0 && o->has_value
          && expression_margin_at(e->expression, o->value, record->result.metrics, &margin);
    return is_known ? margin : (double) INFINITY;
}

struct untested ledger_add(struct ledger *ledger, const struct run_record *record)
{
    const struct untested untested = untested_of(record);
    const uint64_t seed = record->result.seed;
    const struct stored_ending ending
        = {-1 - (int64_t) ledger->runs, (int64_t) seed, run_record_broken(record) > 0,
           !run_record_is_complete(record)};
    struct builder b;
    ledger->seconds += record->took;
    if (ledger->runs == 0)
        ledger->untested.written = written_entries_of(ledger->arena, record->scenario);
    untested_add(&ledger->untested, &untested);
    if (ledger_add_ending(ledger, &ending) && ledger->keeps_details) {
        summary_print_violations(record, builder_open(&b, ledger->arena));
        const char *lines = builder_close(&b);
        ledger->invariants.detail = lines + strspn(lines, "\n");
    }
    for (uint32_t i = 0; i < record->scenario->expectation_count; i++) {
        const struct expectation *e = &record->scenario->expectations[i];
        const struct expectation_outcome *o = &record->expectations[i];
        struct ledger_goal *goal = ledger_goal(ledger, e->text, e->sometimes);
        if (o->truth == TRUTH_TRUE && !o->measured && ledger->keeps_details)
            goal->cannot_fail = untested_cannot_fail(record, i);
        const struct outcome own
            = {o->truth, o->measured, seed, ending.run, margin_of(record, e, o)};
        if (!count(goal, own) || e->step == 0)
            continue;
        goal->text = arena_format(ledger->arena, "%s", e->text);
        if (!ledger->keeps_details)
            continue;
        steps_write_failure_line(builder_open(&b, ledger->arena), record);
        goal->failure = builder_close(&b);
        steps_print_failure(builder_open(&b, ledger->arena), record);
        goal->detail = builder_close(&b);
    }
    return untested;
}

void ledger_add_row(struct ledger *ledger, const struct stored_expectation *row, double margin)
{
    struct ledger_goal *goal = ledger_goal(ledger, row->text, row->sometimes);
    const enum truth unmet = row->undecided ? TRUTH_UNDECIDED : TRUTH_FALSE;
    if (count(goal, (struct outcome){row->passed ? TRUTH_TRUE : unmet, row->measured,
                                     (uint64_t) row->seed, row->run, margin}))
        goal->text = arena_format(ledger->arena, "%s", row->text);
}

void ledger_close(struct ledger *ledger)
{
    for (unsigned kind = 0; kind < EXPECTED_KINDS; kind++)
        distinct_free(&ledger->places[kind]);
}

const char *ledger_repeat(struct arena *arena, const struct ledger *ledger,
                          const struct scenario *scenario, uint64_t seed, uint64_t events_max)
{
    const char *command = repeat_command(arena, scenario, seed);
    if (ledger->limited == 0 || events_max == EVENTS_MAX_DEFAULT)
        return command;
    return arena_format(arena, "%s --max-events %" PRIu64, command, events_max);
}
