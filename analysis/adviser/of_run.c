#include "analysis/adviser/of_run.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/adviser/json.h"
#include "analysis/adviser/print.h"
#include "analysis/adviser/rates.h"
#include "analysis/adviser/testbed/crash.h"
#include "analysis/adviser/thresholds.h"
#include "analysis/base/memory.h"
#include "analysis/base/text.h"
#include "analysis/record/origins.h"
#include "scenarios/language/read/shuffle.h"
#include "sim/assert.h"

#define UNMARKED_REST 0.1   /* of the elections may remain with a fix, if the run has no mark */
#define CRASH_PROBE "crash" /* the name of TRIAL_CRASH in JSON */

struct run_advice {
    bool has_search; /* false: the run has no problem, or there is nothing to change */
    bool is_brief;   /* a program is slow, so its search gets only one share of the budget */
    bool is_drawn;   /* nothing was searched, because the settings differ from seed to seed */
    bool fails_goal; /* the run does */
    bool has_false_failover; /* the same */
    bool is_too_large;       /* nothing was searched, because the budget allows no run */
    enum problem_topic mark; /* the run's worst one; TOPIC_COUNT: it has none */
    struct budget budget;
    struct advice_search search;
    struct crash crash_now, crash_of_choice;
};

/* The metric that measures each topic of the summary. */
static const char *const topic_metrics[TOPIC_COUNT + 1]
    = {[TOPIC_INVARIANTS] = "safety_violations",
       [TOPIC_SPLIT_BRAIN] = "effective_split_brain_time",
       [TOPIC_DOUBLE_GRANTS] = "double_grants",
       [TOPIC_LOST_WRITES] = "lost_writes",
       [TOPIC_STORMS] = "storms",
       [TOPIC_DOWNTIME] = "downtime.total",
       [TOPIC_LEADER_CHANGES] = "elections",
       [TOPIC_COUNT] = "elections"};

/* ---- The search ------------------------------------------------------------------------------ */

/* The advice stands without this value, so a scenario that cannot run the trials is no failure. */
static bool measure_crash(struct run_advice *a, struct candidate *candidate, struct crash *crash,
                          struct failure *failure)
{
    struct scenario *s = change_require(a->search.bench.scenario, &candidate->changes, failure);
    if (s == NULL)
        return false;
    struct testbed testbed;
    const bool good = testbed_open(&testbed, s, a->search.bench.jobs, &a->budget, failure)
                      && crash_measure(&testbed, crash, failure);
    testbed_close(&testbed);
    scenario_free(s);
    candidate->crash = crash;
    if (!good && (failure->is_over_budget || failure->user))
        failure_clear(failure);
    return !failure->set;
}

/* Only the candidates whose outage is printed get a sample. */
static bool measure_crashes(struct run_advice *a, struct failure *failure)
{
    struct advice_search *search = &a->search;
    const bool has_choice = search->choice != search->present;
    if (!has_choice && rule_count(search, search->present, TRIAL_CRASH, SYMPTOM_SLOW).failing == 0)
        return true;
    a->budget.kept = 0;
    return measure_crash(a, search->present, &a->crash_now, failure)
           && (!has_choice || measure_crash(a, search->choice, &a->crash_of_choice, failure));
}

static bool find(struct run_advice *a, const struct scenario *s, const struct goal_options *goals,
                 struct failure *failure)
{
    const struct plugin_origin *origin = plugin_origin_of(s);
    const bool is_scripted = s->step_count > 0 || s->campaigns == CAMPAIGNS_MANUAL;
    /* Each run of a server takes seconds, and a search needs hundreds. */
    const bool is_server = origin != NULL && origin->is_server;
    if (is_scripted || is_server)
        return true;
    a->is_drawn = scenario_draws_settings(s);
    if (a->is_drawn)
        return true;
    a->budget = budget_of(s, 0);
    a->is_brief = origin != NULL && origin->program != NULL;
    a->budget.kept = a->budget.total / KEPT_SHARES * (a->is_brief ? KEPT_SHARES - 1 : 1);
    /* The advice need not prove that the rate passes if the run is about something else. */
    const struct search_request request
        = {s, &a->budget, *goals, .only_looks_at_rate = !a->has_false_failover};
    if (!search_open(&a->search, &request, failure)
        || !search_is_too_large(&a->search, &a->is_too_large, failure))
        return false;
    a->has_search
        = !a->is_too_large && a->search.adjustment_count + a->search.bench.ranges.count > 0;
    return !a->has_search
           || ((search_choose(&a->search, failure) && search_sample_margins(&a->search, failure))
               && measure_crashes(a, failure));
}

/* Takes the advice, and frees it if the search fails. */
static struct run_advice *completed(struct run_advice *a, const struct scenario *s,
                                    const struct goal_options *goals, struct failure *failure)
{
    if (find(a, s, goals, failure))
        return a;
    run_advice_close(a);
    return NULL;
}

struct run_advice *run_advice_find_for(const struct scenario *s, struct failure *failure)
{
    struct run_advice *a = memory_array(1, sizeof *a);
    a->mark = TOPIC_COUNT;
    return completed(a, s, &(struct goal_options){0}, failure);
}

/* With a goal on outages or elections, the failover after a single stall is what the run tests. */
static bool has_unwanted_failover(const struct run_record *record,
                                  const struct goal_options *options, struct arena *arena)
{
    const struct run_result *r = &record->result;
    const struct symptoms all = symptoms_of(record->scenario, options, arena);
    bool is_test = false, has_one = false;
    for (const struct symptom *s = all.all + SYMPTOM_FIRST_GOAL; s < all.all + all.count; s++)
        is_test |= !s->goal->needs_problem && symptom_replaces_limit(s, SYMPTOM_SINGLE_STALL);
    is_test &= !rate_limit_of(all.goals.objectives).is_objective;
    for (uint32_t i = 0; i < r->election_count; i++) {
        const enum false_failover kind = r->elections[i].false_failover;
        has_one |= kind == FALSE_FAILOVER_UNASKED || (kind == FALSE_FAILOVER_ASKED && !is_test);
    }
    return has_one;
}

struct run_advice *run_advice_find(const struct run_record *record,
                                   const struct goal_options *options, struct failure *failure)
{
    struct arena arena = {0};
    struct run_advice *a = memory_array(1, sizeof *a);
    const struct problem_table summary = problem_table_of_run(&arena, record);
    const struct user_goals goals = user_goals_of(record->scenario, options, &arena);
    a->mark = summary.problem_count > 0 ? summary.rows[0].topic : TOPIC_COUNT;
    a->has_false_failover = has_unwanted_failover(record, options, &arena);
    for (unsigned i = 0; i < goals.count; i++)
        a->fails_goal |= user_goal_fails(&goals, &goals.all[i], record);
    arena_free(&arena);
    const bool changes_often
        = metric_of_run(&record->result, "leader_changes")->lo >= MANY_LEADER_CHANGES;
    const bool has_problem
        = a->mark != TOPIC_COUNT || changes_often || a->fails_goal || a->has_false_failover;
    const bool is_whole = record->result.status == WORLD_ENDED;
    return has_problem && is_whole ? completed(a, record->scenario, options, failure) : a;
}

void run_advice_close(struct run_advice *a)
{
    if (a == NULL)
        return;
    search_close(&a->search);
    free(a);
}

/* The candidate that the advice names; or NULL. */
static const struct candidate *run_advice_candidate(const struct run_advice *a)
{
    return a->has_search && a->search.choice != a->search.present ? a->search.choice : NULL;
}

struct scenario *run_advice_apply(struct run_advice *a)
{
    const struct candidate *candidate = run_advice_candidate(a);
    return candidate != NULL ? change_apply(a->search.bench.scenario, &candidate->changes) : NULL;
}

/* Whether the run's problem is a false failover, and their rate is too high. */
static bool is_about_rate(const struct run_advice *a)
{
    const bool is_harmless
        = a->mark == TOPIC_COUNT || a->mark == TOPIC_LEADER_CHANGES || a->mark == TOPIC_DOWNTIME;
    const bool is_everyday = a->mark == TOPIC_SPLIT_BRAIN && a->search.everyday_problems != 0;
    return a->has_false_failover && (is_harmless || is_everyday)
           && candidate_fails_rate(&a->search, a->search.present);
}

/* Whether the run's mark is too rare in other runs to be a finding. */
static bool has_rare_mark(const struct run_advice *a)
{
    const struct trial_result *result = candidate_result(a->search.present, TRIAL_WRITTEN);
    return a->mark != TOPIC_COUNT && !is_about_rate(a) && result->problems.runs > 0
           && (double) result->marks[a->mark] <= NOISE_SHARE * (double) result->problems.runs;
}

/* Whether the advice cannot be about the problem that the explanation begins with. */
static bool misses_problem_of_run(const struct run_advice *a)
{
    return has_rare_mark(a) && (!a->fails_goal || a->search.verdict == ADVICE_KEEP);
}

static double mean_of(const struct trial_result *result, const char *metric)
{
    return result_mean(result, &metric_infos[metric_find(metric, strlen(metric))]);
}

static bool has_goal_that(enum goal_state state, const struct advice_search *search,
                          const struct candidate *candidate)
{
    unsigned trial;
    for (unsigned i = 0; i < search->bench.symptoms.goals.count; i++)
        if (rule_goal_result(search, candidate, i, &trial).state == state
            && !rule_expects_problem(search, SYMPTOM_FIRST_GOAL + i))
            return true;
    return false;
}

static bool removes_problem_of_run(const struct run_advice *a)
{
    const struct trial_result *with = candidate_result(a->search.choice, TRIAL_WRITTEN);
    const struct trial_result *now = candidate_result(a->search.present, TRIAL_WRITTEN);
    if (is_about_rate(a))
        return candidate_has_ruling(&a->search, a->search.choice, RATE_PASSES);
    if (a->mark != TOPIC_COUNT)
        return with->marks[a->mark] == 0 && !has_rare_mark(a);
    return mean_of(with, "elections") <= UNMARKED_REST * mean_of(now, "elections");
}

/* ---- Text ------------------------------------------------------------------------------------ */

static void add_grid(struct advice_lines *lines, struct advice_search *search)
{
    struct candidate *const candidates[] = {search->present, search->choice};
    struct value_line failover = {.label = crash_outage_label(search)};
    for (unsigned i = 0; i < 2; i++)
        failover.cells[i] = crash_median_phrase(candidates[i]->crash);
    advice_add_grid(lines, search, candidates, 2, &failover, 1);
}

static const char *rarity_words(struct run_advice *a)
{
    const struct trial_result *result = candidate_result(a->search.present, TRIAL_WRITTEN);
    return arena_format(&a->search.arena,
                        "%" PRIu64 " of %" PRIu64 " runs have this problem, too few to test a fix",
                        result->marks[a->mark], result->problems.runs);
}

/* A change can remove each finding, and yet leave a part of the run's own problem. */
static void add_rest(struct advice_lines *lines, struct run_advice *a)
{
    struct advice_search *search = &a->search;
    bool is_named = false;
    for (unsigned i = 0; i < lines->count; i++)
        is_named |= lines->all[i].label == LABELLED_REMAINS;
    if (is_named || has_goal_that(GOAL_FAILS, search, search->present) || removes_problem_of_run(a))
        return;
    const struct trial_result *with = candidate_result(search->choice, TRIAL_WRITTEN);
    const struct trial_result *now = candidate_result(search->present, TRIAL_WRITTEN);
    if (a->mark == TOPIC_COUNT)
        advice_add_line(lines, LABELLED_REMAINS,
                        arena_format(&search->arena, "elections, %.1f per run instead of %.1f",
                                     mean_of(with, "elections"), mean_of(now, "elections")));
    else if (with->marks[a->mark] > 0)
        advice_add_line(lines, LABELLED_REMAINS, advice_mark_words(search, a->mark));
}

/* If not, the advice is about another problem than the explanation above it, and must name it. */
static bool is_about_scenario(const struct advice_search *search)
{
    for (const struct finding *f = search->findings; f < search->findings + search->finding_count;
         f++)
        if (f->standing == STANDING_ASKED && f->trial == TRIAL_WRITTEN)
            return true;
    return false;
}

static struct advice_lines lines_of(struct run_advice *a, bool has_grid)
{
    struct advice_search *search = &a->search;
    const struct scenario *s = search->bench.scenario;
    struct advice_lines lines = {.is_brief = true};
    sim_assert(a->has_search);
    if (misses_problem_of_run(a))
        advice_add_line(&lines, LABELLED_UNSURE, rarity_words(a));
    else if (search->verdict == ADVICE_KEEP && a->fails_goal)
        advice_add_line(&lines, LABELLED_UNSURE, "too few other runs fail this goal to test a fix");
    /* Without a table, only that line has the rate. */
    const bool is_about_run = is_about_rate(a)
                                  ? has_grid && search->choice != search->present
                                  : is_about_scenario(search) && !misses_problem_of_run(a);
    const unsigned first = lines.count;
    if (search->verdict == ADVICE_KEEP ? lines.count == 0 : !is_about_run)
        advice_add_verdict(&lines, search);
    /* On the screen, the explanation above has the line `Problem`. */
    for (unsigned i = first; has_grid && i < lines.count; i++)
        if (lines.all[i].label == LABELLED_PROBLEM)
            lines.all[i].label = LABELLED_OTHER_PROBLEM;
    advice_add_fix(&lines, search);
    if (has_grid && run_advice_candidate(a) != NULL)
        add_grid(&lines, search);
    if (search->verdict != ADVICE_KEEP)
        advice_add_caveats(&lines, search);
    if (search->verdict == ADVICE_CHANGE)
        add_rest(&lines, a);
    if (budget_left_out(&a->budget, PART_FIXES))
        advice_add_line(&lines, LABELLED_UNTRIED,
                        a->is_brief ? "`conclave tune` tries more changes"
                                    : "`conclave tune --budget 10d` tries more changes");
    if (has_grid && s->hiccup_count > 0
        && !candidate_has_depth(search->choice, TRIAL_RATE, DEPTH_SAMPLE))
        advice_add_line(&lines, LABELLED_UNTRIED, "rare stalls; `conclave tune` tests them");
    if (has_grid && s->machines != NULL)
        advice_add_line(&lines, LABELLED_UNTRIED, "slow leaders; `conclave tune` tests them");
    return lines;
}

void run_advice_print(FILE *out, struct run_advice *a)
{
    struct advice_lines lines = {.is_brief = true};
    if (a->has_search)
        lines = lines_of(a, true);
    else if (a->is_drawn)
        advice_add_line(&lines, LABELLED_UNTRIED,
                        "fixes, because the search needs the same settings in every seed; "
                        "remove `draw` or the random topology");
    else if (a->is_too_large)
        advice_add_line(&lines, LABELLED_UNTRIED,
                        "fixes, because one run has more events than the search allows; try fewer "
                        "nodes, or `conclave tune --budget 10d`");
    else
        return;
    fputc('\n', out);
    advice_print_lines(out, &lines);
}

void run_advice_print_tests(FILE *out, struct run_advice *a)
{
    struct advice_lines lines = {.is_brief = false};
    if (run_advice_candidate(a) == NULL)
        return;
    add_grid(&lines, &a->search);
    fputs("\nStress tests\n", out);
    grid_write_text(out, &lines.grid, text_columns());
}

const char *run_advice_options(struct run_advice *a)
{
    const struct candidate *candidate = run_advice_candidate(a);
    return candidate != NULL ? changes_options(&a->search, &candidate->changes) : NULL;
}

const char *run_advice_sentences(struct run_advice *a)
{
    if (!a->has_search || a->search.verdict == ADVICE_KEEP)
        return NULL;
    a->search.is_for_document = true;
    const struct advice_lines lines = lines_of(a, false);
    return advice_sentences(&a->search, &lines, 0, lines.count, " ");
}

/* ---- JSON ------------------------------------------------------------------------------------ */

/* The goal that a run without a mark fails, and other runs too; or NULL. */
static const struct finding *unmarked_goal(const struct run_advice *a)
{
    const struct advice_search *search = &a->search;
    for (const struct finding *f = search->findings; f < search->findings + search->finding_count;
         f++)
        if (a->mark == TOPIC_COUNT && a->fails_goal && f->trial == TRIAL_WRITTEN
            && symptom_of(search, f)->goal != NULL)
            return f;
    return NULL;
}

static const char *metric_of_problem(const struct run_advice *a)
{
    static const enum problem_topic topics[PROBLEM_COUNT + 1]
        = {[PROBLEM_VIOLATION] = TOPIC_INVARIANTS,
           [PROBLEM_STAYS_DOWN] = TOPIC_DOWNTIME,
           [PROBLEM_SPLIT_BRAIN] = TOPIC_SPLIT_BRAIN,
           [PROBLEM_LOST_WRITES] = TOPIC_LOST_WRITES,
           [PROBLEM_OUTAGE] = TOPIC_DOWNTIME,
           [PROBLEM_LEADER_CHANGES] = TOPIC_LEADER_CHANGES,
           [PROBLEM_COUNT] = TOPIC_COUNT};
    const struct finding *goal = unmarked_goal(a);
    return topic_metrics[goal != NULL ? topics[symptom_of(&a->search, goal)->problem] : a->mark];
}

static void put_seeds(struct json *j, struct seeds seeds)
{
    const struct phrase text
        = phrase_format("%" PRIu64 "..%" PRIu64, seeds.first, seeds.first + seeds.count - 1);
    json_text(j, "seeds", seeds.count > 0 ? text.text : NULL);
}

static void put_value(struct json *j, struct advice_search *search,
                      const struct candidate *candidate, unsigned trial, const char *metric)
{
    const struct trial_result *result = candidate_result(candidate, trial);
    const double mean = mean_of(result, metric);
    const bool is_finished = trial != TRIAL_CRASH || isfinite(result_failover(result));
    json_begin(j, NULL, '{');
    json_text(j, "metric", metric);
    json_real(j, "mean", is_finished && isfinite(mean), mean);
    json_text(j, "probe", trial == TRIAL_CRASH ? CRASH_PROBE : NULL);
    put_seeds(j, result->seeds);
    json_begin(j, "set", '[');
    changes_write_set(j, search, &candidate->changes);
    changes_write_set(j, search, &result->set);
    if (trial == TRIAL_WRITTEN && search->bench.duration < search->bench.scenario->duration)
        json_text(j, NULL,
                  phrase_format("duration=%s", exact_time(search->bench.duration).text).text);
    json_end(j, ']');
    json_end(j, '}');
}

static void put_values(struct json *j, const char *key, struct run_advice *a,
                       const struct candidate *candidate)
{
    json_begin(j, key, '[');
    if (run_advice_candidate(a) != NULL) {
        put_value(j, &a->search, candidate, TRIAL_WRITTEN, metric_of_problem(a));
        put_value(j, &a->search, candidate, TRIAL_CRASH, "failover_time.mean");
    }
    json_end(j, ']');
}

/* A fix meets the goals that failed. Without such goals, it must remove the run's own problem. */
static const char *label_of_choice(struct run_advice *a)
{
    struct advice_search *search = &a->search;
    if (has_goal_that(GOAL_FAILS, search, search->choice))
        return "nearest";
    if (search->verdict == ADVICE_TRADE)
        return "trade_off";
    if (search->verdict != ADVICE_CHANGE)
        return "helps";
    if (has_goal_that(GOAL_FAILS, search, search->present))
        return has_goal_that(GOAL_OPEN, search, search->choice) ? "helps" : "fix";
    const uint64_t question = rule_findings(search, STANDING_ASKED) & ~rule_set_aside(search);
    const uint64_t left = question & ~rule_judge(search, search->choice).gone;
    return (left == 0 || is_about_rate(a)) && removes_problem_of_run(a) ? "fix" : "helps";
}

static const char *outcome_of(const struct run_advice *a)
{
    const struct advice_search *search = &a->search;
    if (!a->has_search)
        return "not_tried";
    if (search->fidelity > FIDELITY_OTHER_COUNTS)
        return search->fidelity == FIDELITY_ASSUMED ? "guessed" : "other_incident";
    if (misses_problem_of_run(a) && run_advice_candidate(a) == NULL)
        return "rare";
    if (rule_findings(search, STANDING_ASKED) != 0)
        return "judged";
    const bool is_rare = rule_findings(search, STANDING_RARE) != 0 || a->fails_goal;
    return is_rare ? "rare" : "not_tried";
}

static uint64_t runs_with_problem(const struct run_advice *a, const struct trial_result *result)
{
    const struct finding *goal = unmarked_goal(a);
    if (goal != NULL)
        return result->counts[goal->symptom].failing;
    return a->mark != TOPIC_COUNT ? result->marks[a->mark]
                                  : result->problems.of[PROBLEM_LEADER_CHANGES].runs;
}

static void put_tried(struct json *j, struct run_advice *a)
{
    static const struct candidate none;
    const struct candidate *present = a->has_search ? a->search.present : &none;
    const struct trial_result *result = candidate_result(present, TRIAL_WRITTEN);
    const bool is_marked = a->mark != TOPIC_COUNT;
    json_begin(j, "changes_tried", '{');
    json_text(j, "outcome", outcome_of(a));
    json_unsigned(j, "count", a->has_search ? search_candidates_tried(&a->search) : 0);
    put_seeds(j, result->seeds);
    json_text(j, "mark", is_marked ? problem_keys[a->mark] : NULL);
    json_text(j, "metric", is_marked || a->has_search ? metric_of_problem(a) : NULL);
    json_unsigned(j, "problem_runs", runs_with_problem(a, result));
    json_unsigned(j, "events", a->budget.spent);
    put_values(j, "as_written", a, present);
    json_end(j, '}');
}

void run_advice_write_json(struct json *j, struct run_advice *a)
{
    struct advice_search *search = &a->search;
    const struct candidate *candidate = run_advice_candidate(a);
    json_begin(j, "changes", '[');
    if (candidate != NULL) {
        json_begin(j, NULL, '{');
        json_begin(j, "set", '[');
        changes_write_set(j, search, &candidate->changes);
        json_end(j, ']');
        json_text(j, "verdict", label_of_choice(a));
        put_values(j, "figures", a, candidate);
        candidate_write_goals(j, search, candidate, NULL);
        json_end(j, '}');
    }
    json_end(j, ']');
    put_tried(j, a);
    json_begin(j, "cures", '[');
    if (candidate != NULL && !has_goal_that(GOAL_FAILS, search, candidate))
        candidate_write_fix(j, search, candidate, TRIAL_WRITTEN);
    json_end(j, ']');
}
