/* The answer of a search as JSON; analysis/reference/json_keys.c explains the keys. */
#include "analysis/base/json.h"

#include <math.h>

#include "analysis/operate/tune/answer.h"
#include "analysis/operate/tune/candidate.h"
#include "analysis/operate/tune/conditions.h"
#include "analysis/problems/mistake.h"
#include "analysis/problems/words.h"
#include "scenarios/language/read/assumed.h"

static void put_finite(struct json *j, const char *key, double value)
{
    json_real(j, key, isfinite(value), value);
}

/* Without the budget for its trials, a candidate has the same keys, but no values. */
static void put_no_values(struct json *j)
{
    static const char *const keys[] = {"rides_out",
                                       "crash_outage_p50",
                                       "crash_outage_p99",
                                       "lost_time_per_year",
                                       "leader_changes_per_year",
                                       "outage_p50",
                                       "outage_p99",
                                       "outage_p99_low",
                                       "outage_p99_high",
                                       "leaders_deposed_per_month_at_most",
                                       "messages_per_second"},
                             *const counts[]
                             = {"crashes", "outages", "leaders_deposed", "quiet_seconds"};
    json_raw(j, "hiccups", "[]");
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
        json_text(j, keys[i], NULL);
    for (size_t i = 0; i < sizeof counts / sizeof *counts; i++)
        json_unsigned(j, counts[i], 0);
}

static void put_values(struct json *j, const struct tune *t, const struct tune_candidate *c)
{
    const struct year *y = &c->year;
    const struct estimate p99 = lengths_quantile(&y->outages, 0.99);
    put_finite(j, "rides_out", tolerance_shortest(&c->tolerance));
    json_begin(j, "hiccups", '[');
    for (unsigned i = 0; i < STALL_TYPE_COUNT; i++) {
        if (c->fix->testbed.stalls[i] == NULL)
            continue;
        json_begin(j, NULL, '{');
        json_text(j, "hiccup", stall_type_keys[i]);
        put_finite(j, "seconds", c->tolerance.seconds[i]);
        json_end(j, '}');
    }
    json_end(j, ']');
    put_finite(j, "crash_outage_p50", c->fix->crash.median);
    put_finite(j, "crash_outage_p99", c->fix->crash.bound);
    json_unsigned(j, "crashes", c->fix->crash.problems.runs);
    if (!tune_knows_years(t))
        json_bool(j, "rides_out_recording", c->tolerates_recording);
    json_real(j, "lost_time_per_year", tune_knows_years(t), tune_lost_time(t, c));
    json_real(j, "leader_changes_per_year", tune_knows_years(t), tune_changes_a_year(c));
    if (tune_misses_elections(c))
        json_bool(j, "year_is_lower_bound", true);
    put_finite(j, "outage_p50", lengths_quantile(&y->outages, 0.5).value);
    put_finite(j, "outage_p99", p99.value);
    put_finite(j, "outage_p99_low", p99.low);
    put_finite(j, "outage_p99_high", p99.high);
    json_unsigned(j, "outages", y->outages.count);
    json_unsigned(j, "leaders_deposed", y->deposed);
    put_finite(j, "quiet_seconds", y->quiet_seconds);
    put_finite(j, "leaders_deposed_per_month_at_most", year_deposed_per_month(y));
    put_finite(j, "messages_per_second", y->messages_per_second);
    if (t->request.failures > 0)
        json_real(j, "minutes_without_leader_per_year", tune_knows_years(t),
                  tune_time_down(c) / 60);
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
    if (t->is_over_budget)
        put_no_values(j);
    else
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
    const struct fix *chosen
        = t->verdict == FIX_CHOOSE || is_of_finding || t->taken != NULL ? named->fix : NULL;
    json_begin(j, "cures", '[');
    if (is_of_finding)
        fix_write_json(j, t->finding->search, t->finding->fix);
    else if (chosen != NULL)
        fix_write_json(j, t->search, chosen);
    for (unsigned i = 0; i < t->search->count; i++)
        if (t->search->list[i] != chosen)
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
    findings_write_json(&j, t->request.findings, NULL);
    json_end(&j, ']');
    json_begin(&j, "untried", '[');
    findings_write_untried(&j, t->request.findings, NULL);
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
