#include "analysis/compare/answer/answer.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/shell.h"
#include "analysis/compare/answer/entrants.h"
#include "analysis/compare/answer/facts.h"
#include "analysis/compare/answer/notes.h"
#include "analysis/compare/answer/rates.h"
#include "analysis/compare/answer/sentences.h"
#include "analysis/rate/words.h"
#include "analysis/store/stored_advice.h"
#include "analysis/store/sweep_plan.h"
#include "sim/observe/metric_traits.h"

struct deciding {
    struct database *database;
    const struct run_groups *groups;
    const struct answer_question *question;
    const struct contenders *all;
    struct arena *arena;
    struct answer *answer;
    struct failure *failure;
};

/* Whether two groups differ only in what a user does not choose between: files of samples, plug-ins
 * or builds. */
static bool differ_in_origin(const struct run_groups *g)
{
    struct distinct choices = {0};
    bool read = true;
    for (uint32_t i = 0; read && i < g->count; i++) {
        const char *const *texts = g->groups[i].texts;
        const char *const choice[] = {texts[GROUP_SCENARIO_TEXT], texts[GROUP_VARIANT],
                                      texts[GROUP_ALGORITHM], texts[GROUP_SETTINGS]};
        read = distinct_entry(&choices, choice, sizeof choice) != NULL;
    }
    bool differ = read && choices.count < g->count;
    distinct_free(&choices);
    return differ;
}

/* Why the values of the variants cannot be compared; or NULL. */
static const char *find_obstacle(const struct deciding *d)
{
    if (d->groups->count == 1)
        return NULL;
    if (differ_in_origin(d->groups) || groups_changed_input(d->groups, d->arena) != NULL)
        return "the runs used different sample files, plug-ins or builds of Conclave";
    if (d->all->limited > 0)
        return "some runs ended early, at the event or memory limit";
    if (d->question->metric == NULL && d->all->all[0].traits.ends_with_steps)
        return "each run ends with its last step, so their durations differ";
    return NULL;
}

static uint32_t group_named(const struct run_groups *groups, const char *name)
{
    for (uint32_t i = 0; name != NULL && i < groups->count; i++)
        if (strcmp(groups->groups[i].name, name) == 0
            || strcmp(groups->groups[i].texts[GROUP_VARIANT], name) == 0)
            return i;
    return GROUP_NONE;
}

/* ---- The layout ------------------------------------------------------------------------------ */

/* Sets the grid. Only names form a grid of variants that cannot be compared, and a few rivals are
 * best shown as a list. */
static void arrange(const struct deciding *d)
{
    struct answer *a = d->answer;
    a->grid = curves_of(&a->factors, d->groups, d->arena);
    a->curves = (struct curves){0};
    if (a->grid.key == NULL)
        return;
    const bool can_rank = find_obstacle(d) == NULL;
    if (a->grid.has_blocks && (can_rank || a->factors.are_chosen))
        return;
    const bool is_list = a->outcome.condition_count == 1 && a->timeout_key == NULL
                         && a->study.kind != STUDY_OF_ELECTION;
    if (!can_rank || (is_list && d->groups->count <= LISTED_VARIANTS_MAX))
        a->grid = (struct curves){0};
    else if (d->all->differ_in_algorithm && !is_list && curves_compete(&a->grid, d->all))
        a->curves = a->grid;
}

bool answer_fix_factor(struct answer *a, const struct run_groups *groups, struct arena *arena)
{
    if (a->grid.count == 0 || !factors_fix_last(&a->factors, NULL))
        return false;
    a->grid = curves_of(&a->factors, groups, arena);
    return true;
}

struct phrase answer_runs(const struct run_groups *g)
{
    for (uint32_t i = 1; i < g->count; i++)
        if (g->groups[i].runs != g->groups[0].runs)
            return phrase_format("%s in all", phrase_counted(g->run_count, "run").text);
    return phrase_format("%s each", phrase_counted(g->groups[0].runs, "run").text);
}

/* ---- The choice ------------------------------------------------------------------------------ */

static struct outcome outcome_of(struct arena *arena, const struct answer *a, const struct table *t)
{
    struct entrant *entrants = arena_array(arena, a->count, sizeof *entrants);
    for (uint32_t i = 0; i < a->count; i++) {
        entrants[i] = a->entrants[i];
        entrants[i].has_value = t->rows[i].count > 0 || facts_show_no_outage(a, t, i);
    }
    struct outcome o = choice_decide(arena, entrants, t);
    if (a->obstacle == NULL && !a->is_advice)
        return o;
    o.choice = GROUP_NONE;
    o.no_choice = NO_CHOICE_INCOMPARABLE;
    for (uint32_t i = 0; i < a->count; i++)
        o.standings[i].has_star = o.standings[i].is_open = false;
    return o;
}

const bool *answer_stars(struct arena *arena, const struct answer *a, const struct table *t)
{
    const bool decides = strcmp(t->metric->name, a->metric) == 0;
    const struct outcome o = decides ? a->outcome : outcome_of(arena, a, t);
    bool *stars = arena_array(arena, a->count, sizeof *stars);
    for (uint32_t i = 0; i < a->count; i++)
        stars[i] = o.standings[i].has_star && t->rows[i].runs > 0;
    return stars;
}

void answer_put_choice(struct json *j, const struct answer *a, const char *choice)
{
    const enum no_choice reason = a->count > 0 ? a->outcome.no_choice : NO_CHOICE_INCOMPARABLE;
    json_text(j, "choice", choice);
    json_text(j, "no_choice", no_choice_keys[reason]);
}

void answer_put_rate(struct json *j, const struct answer *a, uint32_t group)
{
    static const struct rate unknown;
    rate_put(j, group < a->count ? &a->facts[group].rate : &unknown,
             group == a->too_short ? a->example : NULL);
}

static const struct metric_info *metric_of(const char *name)
{
    return &metric_infos[metric_find(name, strlen(name))];
}

static bool read_failover(const struct deciding *d)
{
    struct answer *a = d->answer;
    struct table t = {0};
    const bool read = answer_table(d->database, a, metric_of("failover_time.p50"), &t, d->failure);
    const struct table_row *row = read ? &t.rows[a->outcome.choice] : NULL;
    if (read && row->count > 0)
        a->failover = arena_format(d->arena, "%s", table_value_text(&t, row).text);
    table_free(&t);
    return read;
}

/* `missing` is the clause of missing_runs_read(). The best variant may be one without runs. */
static const char *obstacle_of(const struct deciding *d, const struct table *t, const char *missing)
{
    if (missing != NULL)
        return arena_format(d->arena, "the sweep is incomplete: %s", missing);
    if (find_obstacle(d) != NULL || d->groups->count == 1)
        return find_obstacle(d);
    if (d->all->doubt != NULL)
        return "some stored runs could not be repeated, so their settings are unknown";
    if (!table_is_stored(t) && d->answer->ends.complete.run_count > 0)
        return arena_format(d->arena, "the version that made these runs did not measure %s",
                            t->metric->name);
    return NULL;
}

static const char *why_command_of(const struct deciding *d)
{
    struct builder b;
    if (d->answer->run_to_explain == 0)
        return NULL;
    FILE *out = builder_open(&b, d->arena);
    fputs("conclave why", out);
    shell_put_path(out, database_path(d->database));
    fprintf(out, " %" PRId64, d->answer->run_to_explain);
    return builder_close(&b);
}

static bool decide(const struct deciding *d, const struct table *t, const char *missing)
{
    struct answer *a = d->answer;
    a->obstacle = obstacle_of(d, t, missing);
    const struct rate_reading rates = {d->database, d->groups, d->all, d->arena, a, d->failure};
    const bool can_choose = a->obstacle == NULL && !a->is_advice;
    if (can_choose && !rates_judge(&rates, t))
        return false;
    a->outcome = outcome_of(d->arena, a, t);
    if (can_choose && !rates_follow_choice(&rates))
        return false;
    facts_rank(a, t);
    if (a->is_advice)
        return true;
    if (missing == NULL)
        arrange(d);
    for (uint32_t i = 0; i < a->count; i++)
        a->needs_runs[i] |= a->outcome.standings[i].is_open;
    if (a->outcome.choice != GROUP_NONE && !read_failover(d))
        return false;
    sentences_answer(d->arena, d->groups, d->all, t, a);
    a->why_command = why_command_of(d);
    if (a->obstacle == NULL && a->outcome.condition_count > 1)
        a->headlines = headlines_find(d->arena, a);
    notes_add(d->arena, d->groups, d->all, d->question->metric != NULL, a);
    return true;
}

/* ---- Reading --------------------------------------------------------------------------------- */

/* A database of 0.3.0 has only the text and the choice of `tune`, so the headline follows from the
 * choice and its runs. The first variant has the present settings. */
static const char *headline_of_advice(const struct deciding *d, uint32_t *choice, const char *name)
{
    const uint32_t named = *choice;
    *choice = GROUP_NONE;
    if (named == GROUP_NONE)
        return "No settings meet all requirements";
    if (contender_runs_with(&d->all->all[named], SCORE_BROKEN) > 0)
        return "The cluster violates an invariant even with the best settings";
    if (named == 0)
        return "The search found no better settings";
    *choice = named;
    return arena_format(d->arena, "Choose %s", name);
}

/* `tune` weighs its runs and obeys options that the runs do not show, so its own answer counts. The
 * answer stays without a text if there is none, or if the user looks only at other variants. */
static bool read_advice(const struct deciding *d, uint32_t *choice)
{
    struct answer *a = d->answer;
    struct stored_advice advice;
    if (!stored_advice_read(d->database, d->arena, &advice, d->failure))
        return false;
    uint32_t named = group_named(d->groups, advice.choice);
    if (advice.sentence == NULL || (advice.choice != NULL && named == GROUP_NONE))
        return true;
    a->text = a->sentence = advice.sentence;
    a->is_advice = true;
    const char *headline = headline_of_advice(d, &named, advice.choice);
    a->advice_headline = advice.headline != NULL ? advice.headline : headline;
    *choice = named;
    return true;
}

/* Messages decide only in a study of one election, which has no outages by design. */
static const char *deciding_metric(const struct deciding *d)
{
    const struct answer *a = d->answer;
    if (d->question->metric != NULL)
        return metric_of(d->question->metric)->name;
    return a->study.kind == STUDY_OF_ELECTION ? a->study.costs.texts[0] : a->outage_metric;
}

bool answer_judge(struct database *database, const struct run_groups *groups,
                  const struct contenders *all, const struct answer_question *q,
                  struct arena *arena, struct answer *a, struct failure *failure)
{
    const struct deciding d = {database, groups, q, all, arena, a, failure};
    *a = (struct answer){groups->count, .outcome.choice = GROUP_NONE, .too_short = GROUP_NONE};
    if (groups->count == 0) {
        a->text = a->sentence = "No choice: the database has no runs.";
        return true;
    }
    if (!checks_read(database, groups, all, (struct check_rules){.is_shard = q->is_shard}, arena,
                     &a->checks, failure)
        || !early_ends_read(database, groups, arena, &a->ends, failure))
        return false;
    facts_gather(arena, all, a);
    a->outage_metric = facts_outage_metric(a, groups->count);
    a->metric = deciding_metric(&d);
    a->factors = factors_assign(groups, all, &(struct view){0}, arena);
    entrants_gather(arena, groups, all, a);

    uint32_t advised = GROUP_NONE;
    const char *missing = NULL;
    struct table table = {0};
    const bool takes_advice = q->metric == NULL && all->doubt == NULL;
    bool good = !takes_advice || read_advice(&d, &advised);
    good = good && (q->is_shard || missing_runs_read(database, arena, &missing, failure));
    good = good && answer_table(database, a, metric_of(a->metric), &table, failure)
           && decide(&d, &table, missing);
    table_free(&table);
    if (advised != GROUP_NONE) {
        a->outcome.choice = advised;
        a->outcome.no_choice = CHOICE_MADE;
    }
    /* The view applies only now, so that it cannot change the answer. */
    a->interval = q->view.interval;
    if (good && (q->view.series != NULL || q->view.x != NULL)) {
        a->factors = factors_assign(groups, all, &q->view, arena);
        arrange(&d);
        const bool may_lack_values = q->is_shard || missing != NULL;
        good = may_lack_values || factors_check(&a->factors, &q->view, failure);
    }
    return good;
}

bool answer_read(struct database *database, const struct run_groups *groups,
                 const struct answer_question *q, struct arena *arena, struct answer *a,
                 struct failure *failure)
{
    struct contenders all = {0};
    *a = (struct answer){.outcome.choice = GROUP_NONE};
    const bool good = (groups->count == 0 || contenders_read(database, groups, &all, failure))
                      && answer_judge(database, groups, &all, q, arena, a, failure);
    contenders_free(&all);
    return good;
}

bool answer_title(struct database *database, const struct run_groups *groups,
                  const struct contenders *all, const struct answer *a, const struct naming *naming,
                  struct arena *arena, struct answer_title *title, struct failure *failure)
{
    sim_assert(groups->count > 1);
    if (a->is_advice) {
        *title = (struct answer_title){.text = arena_format(arena, "%s", a->advice_headline)};
        return true;
    }
    struct table table = {};
    const bool read = answer_table(database, a, metric_of(a->metric), &table, failure);
    if (read)
        *title = sentences_title(arena, groups, all, &table, a, naming);
    table_free(&table);
    return read;
}

bool answer_table(struct database *database, const struct answer *a,
                  const struct metric_info *metric, struct table *t, struct failure *failure)
{
    const bool read = table_read(database, metric, &a->ends.complete, t, failure);
    if (read)
        table_set_intervals(t, a->interval);
    const bool of_writes = metric_has_family(metric, FAMILY_WRITE_OUTAGE)
                           && metric_has_statistic(metric, STATISTIC_OF_SAMPLES);
    for (size_t i = 0; read && of_writes && i < t->count; i++) {
        /* Earlier versions did not store that a write outage was open. It begins a little before
         * or after the outage of the leader. */
        const struct problems *h = &a->problems[i];
        const double remaining
            = fmax(defect_stays_down(h) ? h->of[PROBLEM_STAYS_DOWN].remaining : 0,
                   h->of[PROBLEM_OUTAGE].remaining);
        const bool may_be_open = t->rows[i].sample_count == 0 && !t->rows[i].worst.open;
        if (may_be_open && remaining > h->of[PROBLEM_OUTAGE].longest
            && 2 * t->rows[i].worst.value > remaining)
            table_leave_open(&t->rows[i]);
    }
    return read;
}
