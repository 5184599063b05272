/* The answer of `tune` as JSON; analysis/reference/json_keys.c explains the keys. */
#include "analysis/operate/tune/tune.h"

#include <math.h>
#include <string.h>

#include "analysis/problems/misconfiguration.h"
#include "analysis/problems/words.h"
#include "analysis/rate/words.h"

/* ---- Candidates ------------------------------------------------------------------------------ */

/* Without the budget for its trials, a candidate has the same keys, but no values. */
static void put_value(struct json *j, const struct candidate_values *f, const char *key,
                      double value)
{
    json_real(j, key, f->is_measured && isfinite(value), value);
}

static void put_values(struct json *j, const struct adviser *a, const struct candidate_values *f,
                       bool has_failures)
{
    static const struct year none;
    const struct rate *rate = &f->candidate->pace.rate;
    const struct year *y = f->is_measured ? &f->year : &none;
    const struct estimate p99 = lengths_quantile(&y->outages, 0.99);
    put_value(j, f, "rides_out", tolerance_shortest(&f->tolerance));
    json_begin(j, "hiccups", '[');
    for (unsigned i = 0; i < STALL_TYPE_COUNT && f->is_measured; i++) {
        if (i == STALL_STORE && !f->has_store)
            continue;
        json_begin(j, NULL, '{');
        json_text(j, "hiccup", stall_type_keys[i]);
        put_value(j, f, "seconds", f->tolerance.seconds[i]);
        json_end(j, '}');
    }
    json_end(j, ']');
    put_value(j, f, "crash_outage_p50", f->crash.median);
    put_value(j, f, "crash_outage_p99", f->crash.bound);
    json_unsigned(j, "crashes", f->is_measured ? f->crash.problems.runs : 0);
    rate_put(j, rate, f->candidate == a->search.present ? a->example : NULL);
    if (rate->recorded_days > 0)
        json_bool(j, "rides_out_recording", !rate_has_hits(rate));
    put_value(j, f, "lost_time_per_year", values_lost_time(f));
    put_value(j, f, "leader_changes_per_year", values_changes(f));
    put_value(j, f, "outage_p50", lengths_quantile(&y->outages, 0.5).value);
    put_value(j, f, "outage_p99", p99.value);
    put_value(j, f, "outage_p99_low", p99.low);
    put_value(j, f, "outage_p99_high", p99.high);
    json_unsigned(j, "outages", y->outages.count);
    json_unsigned(j, "leaders_deposed", y->deposed);
    put_value(j, f, "quiet_seconds", y->quiet_seconds);
    put_value(j, f, "leaders_deposed_per_month_at_most", year_deposed_per_month(y));
    put_value(j, f, "messages_per_second", y->messages_per_second);
    if (has_failures)
        put_value(j, f, "minutes_without_leader_per_year", y->time_down / 60);
}

static void put_candidate(struct json *j, struct tune *t, const struct candidate_values *f)
{
    struct advice_search *search = &t->adviser.search;
    const struct tune_space *space = &search->bench.ranges.space;
    const struct fix_changes *changes = &f->candidate->changes;
    json_begin(j, NULL, '{');
    json_begin(j, "settings", '[');
    for (const struct tune_setting *s = space->settings; s < space->settings + space->setting_count;
         s++) {
        const char *changed = fix_changes_value(changes, s->key);
        override_write_json(j, (struct override){s->key, changed != NULL ? changed : s->written});
    }
    for (unsigned i = 0; i < changes->count; i++)
        if (tune_setting_of(space, changes->list[i].key) == NULL)
            override_write_json(j, changes->list[i]);
    json_end(j, ']');
    json_bool(j, "now", f->candidate == search->present);
    json_bool(j, "recommended", f->candidate == t->best);
    const bool is_calm = !f->is_measured || (f->elects && f->year.deposed == 0);
    json_bool(j, "allowed",
              is_calm && !candidate_fails_rate(search, f->candidate) && rule_measures_goals(search)
                  && !adviser_rules_out(&t->adviser, f->candidate));
    json_text(j, "ignored_advice", vendor_advice_of(f->scenario, "if", &search->arena, NULL));
    const bool is_passed_over = adviser_passes_over(&t->adviser, f);
    json_text(j, "rejected",
              is_passed_over ? loss_keys[rule_rival(search, f->candidate).loss] : NULL);
    const double preferred = candidate_preferred(search, f->candidate);
    json_real(j, "preferred", isfinite(preferred), preferred);
    put_values(j, &t->adviser, f, t->has_failures);
    json_end(j, '}');
}

/* ---- Goals ----------------------------------------------------------------------------------- */

static void put_requirement(struct json *j, const struct user_goal *goal, struct goal_result r)
{
    enum objective_result result = r.failed > 0 ? OBJECTIVE_FAIL : OBJECTIVE_PASS;
    if (r.failed == 0 && r.state != GOAL_HOLDS)
        result = OBJECTIVE_NOT_TESTED;
    json_begin(j, NULL, '{');
    json_text(j, "text", goal->text);
    json_text(j, "verdict", objective_result_key(result));
    json_real(j, "worst", r.has_value, r.worst);
    json_unsigned(j, "runs", r.runs);
    json_end(j, '}');
}

/* An objective is that of `run`, unless a trial has failed it. */
static struct objective_verdict objective_of(const struct objective_verdict *of_trials,
                                             const struct checks *checks)
{
    for (size_t i = 0; checks != NULL && i < checks->objectives->count; i++)
        if (of_trials->result != OBJECTIVE_FAIL
            && strcmp(checks->objectives->all[i].text, of_trials->text) == 0)
            return checks->objectives->all[i];
    return *of_trials;
}

static void put_goals(struct json *j, struct adviser *a, const struct candidate *candidate)
{
    struct advice_search *search = &a->search;
    const struct checks *checks = adviser_test_of(a, candidate).checks;
    const struct user_goals *goals = &search->bench.symptoms.goals;
    struct objective_verdicts objectives
        = {arena_array(&search->arena, goals->objectives.count + 1, sizeof *objectives.all),
           .count = 0};
    json_begin(j, "requirements", '[');
    for (unsigned i = 0; i < goals->count; i++) {
        const struct user_goal *goal = &goals->all[i];
        unsigned trial;
        const struct goal_result result = rule_goal_result(search, candidate, i, &trial);
        const struct objective_verdicts *judged
            = &candidate_result(candidate, trial)->goals.verdicts;
        if (goal->kind == USER_REQUIRES)
            put_requirement(j, goal, result);
        if (goal->kind == USER_OBJECTIVE && goal->index < judged->count)
            objectives.all[objectives.count++] = objective_of(&judged->all[goal->index], checks);
    }
    json_end(j, ']');
    objectives_put(j, &objectives);
    candidate_write_goals(j, search, candidate, checks);
    json_begin(j, "set", '[');
    changes_write_set(j, search, &candidate->changes);
    json_end(j, ']');
}

/* ---- The answer ------------------------------------------------------------------------------ */

/* Those of the scenario, and a crash that leaves the cluster down. */
static void put_problems(struct json *j, const struct problems *written,
                         const struct candidate_values *now)
{
    json_begin(j, "harms", '[');
    for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++)
        if (problems_have(written, kind))
            problem_write_json(j, written, kind, NULL);
        else if (kind == PROBLEM_STAYS_DOWN && problems_have(&now->crash.problems, kind))
            problem_write_json(j, &now->crash.problems, kind, NULL);
    json_end(j, ']');
}

/* Each addition has the changes before it, too, because they were verified together. */
static void put_fixes(struct json *j, struct advice_search *search)
{
    json_begin(j, "cures", '[');
    if (search->choice != search->present)
        candidate_write_fix(j, search, search->choice, TRIAL_WRITTEN);
    for (const struct addition *one = search->additions;
         one < search->additions + search->addition_count; one++)
        if (!one->is_optional)
            candidate_write_fix(j, search, one->candidate, TRIAL_WRITTEN);
    json_end(j, ']');
}

static const char *joined(struct arena *arena, const char *first, const char *between,
                          const char *second)
{
    if (first == NULL || second == NULL)
        return first != NULL ? first : second;
    return arena_format(arena, "%s%s%s", first, between, second);
}

/* People paste `change`, so it has the lines of all steps. */
static void put_change(struct json *j, const struct rollout *rollout, struct arena *arena)
{
    struct rollout_step all = {0};
    for (const struct rollout_step *s = rollout->steps; s < rollout->steps + rollout->count; s++) {
        if (s->lines == NULL)
            continue;
        all.lines = joined(arena, all.lines, "\n", s->lines);
        all.where = joined(arena, all.where, "; and ", s->where);
        all.meanwhile = joined(arena, all.meanwhile, "; ", s->meanwhile);
    }
    json_text(j, "change", all.lines);
    json_text(j, "change_where", all.where);
    json_text(j, "while_members_differ", all.meanwhile);
}

void tune_print_json(struct tune *t, FILE *out)
{
    struct json j = {.out = out};
    struct adviser *a = &t->adviser;
    struct advice_search *search = &a->search;
    json_begin(&j, NULL, '{');
    json_text(&j, "answer", t->answer);
    json_text(&j, "notes", t->notes);
    put_change(&j, &t->rollout, &search->arena);
    json_bool(&j, "found", t->best != NULL && !adviser_rules_out(a, t->best));
    advice_put_verdict(&j, &t->verdict);
    json_bool(&j, "kills_leaders", t->kills.count > 0);
    json_unsigned(&j, "runs", search->bench.runs + a->runs);
    json_text(&j, "ruling", advice_verdict_keys[search->verdict]);
    misconfigurations_json(&j, &scenario_provenance(a->scenario)->observed.mistakes);
    json_begin(&j, "findings", '[');
    adviser_write_findings(&j, a, NULL);
    json_end(&j, ']');
    json_begin(&j, "untried", '[');
    adviser_write_untried(&j, a, NULL);
    json_end(&j, ']');
    put_goals(&j, a, t->best != NULL ? t->best : search->present);
    put_fixes(&j, search);
    json_begin(&j, "faster", '[');
    if (a->option != NULL)
        changes_write_set(&j, search, &a->option->changes);
    json_end(&j, ']');
    tune_write_other_faults_json(&j, t);
    put_problems(&j, t->problems, &a->shown[0]);
    crash_write_json(&j, &a->shown[0].crash);
    assumptions_json(&j, &t->assumptions);
    json_begin(&j, "candidates", '[');
    for (unsigned i = 0; i < a->shown_count; i++)
        put_candidate(&j, t, &a->shown[i]);
    json_end(&j, ']');
    json_end(&j, '}');
}
