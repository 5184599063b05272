/* The answer of a search as JSON; analysis/reference/json_keys.c explains the keys. */
#include "analysis/base/json.h"

#include <math.h>

#include "analysis/operate/tune/answer.h"
#include "analysis/operate/tune/candidate.h"
#include "analysis/operate/tune/conditions.h"
#include "analysis/problems/mistake.h"
#include "analysis/problems/words.h"
#include "scenarios/language/read/assumed.h"

/* Without the budget for its trials, a candidate has the same keys, but no values. */
static void put_value(struct json *j, const struct tune *t, const char *key, double value)
{
    json_real(j, key, !t->is_over_budget && isfinite(value), value);
}

static void put_values(struct json *j, const struct tune *t, const struct tune_candidate *c)
{
    static const struct year none;
    const bool has_values = !t->is_over_budget, has_years = has_values && tune_knows_years(t);
    const struct year *y = has_values ? &c->year : &none;
    const struct estimate p99 = lengths_quantile(&y->outages, 0.99);
    put_value(j, t, "rides_out", tolerance_shortest(&c->tolerance));
    json_begin(j, "hiccups", '[');
    for (unsigned i = 0; i < STALL_TYPE_COUNT; i++) {
        if (!has_values || c->fix->testbed.stalls[i] == NULL)
            continue;
        json_begin(j, NULL, '{');
        json_text(j, "hiccup", stall_type_keys[i]);
        put_value(j, t, "seconds", c->tolerance.seconds[i]);
        json_end(j, '}');
    }
    json_end(j, ']');
    put_value(j, t, "crash_outage_p50", c->fix->crash.median);
    put_value(j, t, "crash_outage_p99", c->fix->crash.bound);
    json_unsigned(j, "crashes", has_values ? c->fix->crash.problems.runs : 0);
    if (has_values && !has_years)
        json_bool(j, "rides_out_recording", c->tolerates_recording);
    json_real(j, "lost_time_per_year", has_years, tune_lost_time(t, c));
    json_real(j, "leader_changes_per_year", has_years, tune_changes_a_year(c));
    if (has_values && tune_misses_elections(c))
        json_bool(j, "year_is_lower_bound", true);
    put_value(j, t, "outage_p50", lengths_quantile(&y->outages, 0.5).value);
    put_value(j, t, "outage_p99", p99.value);
    put_value(j, t, "outage_p99_low", p99.low);
    put_value(j, t, "outage_p99_high", p99.high);
    json_unsigned(j, "outages", y->outages.count);
    json_unsigned(j, "leaders_deposed", y->deposed);
    put_value(j, t, "quiet_seconds", y->quiet_seconds);
    put_value(j, t, "leaders_deposed_per_month_at_most", year_deposed_per_month(y));
    put_value(j, t, "messages_per_second", y->messages_per_second);
    if (t->request.failures > 0)
        json_real(j, "minutes_without_leader_per_year", has_years, tune_time_down(c) / 60);
}

static void put_candidate(struct json *j, const struct tune *t, const struct tune_candidate *c)
{
    const struct tune_space *space = &t->search->space;
    const struct fix_changes *changes = &c->fix->changes;
    json_begin(j, NULL, '{');
    json_begin(j, "settings", '[');
    for (unsigned i = 0; i < space->setting_count; i++)
        override_write_json(
            j, (struct override){space->settings[i].key, tune_value_of(c, &space->settings[i])});
    for (unsigned i = 0; i < changes->count; i++)
        if (tune_setting_of(space, changes->list[i].key) == NULL)
            override_write_json(j, changes->list[i]);
    json_end(j, ']');
    json_bool(j, "now", c == t->now);
    json_bool(j, "recommended", c == t->best);
    json_bool(j, "allowed",
              !tune_fails_options(t, c) && (c->fix->testbed.elects || t->is_over_budget)
                  && c->year.deposed == 0);
    json_text(j, "ignored_advice", c->ignored);
    put_values(j, t, c);
    json_end(j, '}');
}

/* Those of the scenario. The answer also begins with a crash that leaves the cluster down. */
static void write_problems(struct json *j, const struct fix *now)
{
    json_begin(j, "harms", '[');
    for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++)
        if (problems_have(&now->problems, kind))
            problem_write_json(j, &now->problems, kind, NULL);
        else if (kind == PROBLEM_STAYS_DOWN && problems_have(&now->crash.problems, kind))
            problem_write_json(j, &now->crash.problems, kind, NULL);
    json_end(j, ']');
}

/* What the user's options have chosen comes first. */
static void write_fixes(struct json *j, struct tune *t)
{
    const struct tune_candidate *named = t->verdict == FIX_CHOOSE ? t->best : t->other;
    const bool has_fix_of_finding
        = t->finding != NULL && (t->reason == REASON_FINDING || t->finding->search != t->search);
    const bool is_of_finding = named != NULL && has_fix_of_finding && t->reason != REASON_OPTIONS;
    const struct fix *chosen = named != NULL ? named->fix : NULL;
    json_begin(j, "cures", '[');
    if (is_of_finding)
        fix_write_json(j, t->finding->search, t->finding->fix);
    else if (chosen != NULL)
        fix_write_json(j, t->search, chosen);
    for (unsigned i = 0; i < t->search->count; i++)
        if (t->search->list[i] != chosen
            && !(t->other != NULL && tune_is_like_nearest(t, t->search->list[i])))
            fix_write_json(j, t->search, t->search->list[i]);
    json_end(j, ']');
}

/* The JSON keys hold only one step. The last one has the timeouts. */
static void write_change(struct json *j, const struct rollout *rollout)
{
    struct rollout_step last = {0};
    for (unsigned i = 0; i < rollout->count; i++)
        if (rollout->steps[i].lines != NULL)
            last = rollout->steps[i];
    json_text(j, "change", last.lines);
    json_text(j, "change_where", last.where);
    json_text(j, "while_members_differ", last.meanwhile);
}

void tune_print_json(struct tune *t, const struct tune_answer *answer, FILE *out)
{
    struct json j = {.out = out};
    uint64_t runs = t->search->runs + t->examples.runs;
    for (const struct fix *c = t->search->present; c != NULL; c = c->next)
        runs += c->testbed.runs;
    runs += t->table.written.goals.runs;
    for (const struct change_row *row = t->table.candidates; row != NULL; row = row->next)
        runs += row->goals.runs + row->fresh.runs;
    json_begin(&j, NULL, '{');
    json_text(&j, "answer", answer->sentences);
    json_text(&j, "notes", answer->notes);
    write_change(&j, &t->rollout);
    json_bool(&j, "found", t->best != NULL);
    json_bool(&j, "kills_leaders", tune_adds_kills(t));
    json_unsigned(&j, "runs", runs);
    json_text(&j, "ruling", fix_verdict_keys[t->verdict]);
    mistakes_json(&j, &scenario_provenance(t->request.scenario)->observed.mistakes);
    json_begin(&j, "findings", '[');
    findings_write_json(&j, t->findings, NULL);
    json_end(&j, ']');
    json_begin(&j, "untried", '[');
    findings_write_untried(&j, t->findings, NULL);
    json_end(&j, ']');
    tune_put_conditions(&j, t);
    write_fixes(&j, t);
    tune_write_other_faults_json(&j, t);
    write_problems(&j, t->examples.present != NULL ? t->examples.present : t->search->present);
    crash_write_json(&j, &t->now->fix->crash);
    assumptions_json(&j, &t->assumptions);
    json_begin(&j, "candidates", '[');
    put_candidate(&j, t, t->now);
    if (t->is_over_budget && t->best != t->now)
        put_candidate(&j, t, t->best);
    for (unsigned i = 0; i < t->row_count; i++)
        if (t->rows[i] != t->now)
            put_candidate(&j, t, t->rows[i]);
    json_end(&j, ']');
    json_end(&j, '}');
}
