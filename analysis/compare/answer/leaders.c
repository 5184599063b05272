#include "analysis/compare/answer/leaders.h"

#include <string.h>

#include "analysis/compare/answer/facts.h"
#include "analysis/compare/answer/marks.h"
#include "analysis/compare/winner/metric_answer.h"
#include "analysis/record/labels.h"
#include "scenarios/language/expression/objective.h"
#include "scenarios/language/text/ascii.h"

/* For one algorithm, these settings are a choice. Between algorithms they are conditions: each
 * algorithm can have the shorter timeout, so that is no merit of the one that has it. */
static const char *const matched_keys[] = {"cluster.nodes", "failure_timeout"};

bool leaders_match_key(const char *key)
{
    return strcmp(key, matched_keys[0]) == 0 || strcmp(key, matched_keys[1]) == 0;
}

bool leaders_match_settings(const struct verdict *v, const struct contenders *grid)
{
    const struct factor *series = factors_first(&v->factors, FACTOR_SERIES);
    const bool of_designs = series != NULL && factor_is_design(series);
    return v->grid.count > 1 && (of_designs || grid->differ_in_algorithm)
           && (factors_find(&v->factors, matched_keys[0]) != NULL
               || factors_find(&v->factors, matched_keys[1]) != NULL);
}

/* ---- Marks ----------------------------------------------------------------------------------- */

static bool had_split_brain(const struct verdict *v, uint32_t group)
{
    return problems_have_overlap(&v->problems[group]);
}

/* These runs lack an outage that they should have had, so they lower the mean. */
static double untested_share(const struct verdict *v, uint32_t group)
{
    const struct variant_facts *f = &v->facts[group];
    const uint64_t spared = f->missed > f->idle_runs ? f->missed : f->idle_runs;
    return (double) (spared + f->ended_early + v->sums[group].never_led)
           / (double) v->problems[group].runs;
}

/* Whether the group has a problem that its rival lacks. */
static bool has_drawback(const struct verdict *v, uint32_t group, uint32_t rival)
{
    for (enum failure_mark mark = 0; mark < FAILURE_MARK_COUNT; mark++)
        if (marks_runs(v, group, mark) > 0 && marks_runs(v, rival, mark) == 0)
            return true;
    return untested_share(v, group) > untested_share(v, rival);
}

static bool may_have_star(const struct verdict *v, uint32_t group, const uint32_t *rivals,
                          uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        if (has_drawback(v, group, rivals[i]))
            return false;
    return v->sums[group].never_led == 0 && checks_admit(&v->checks, group);
}

/* ---- Rivals and stars ------------------------------------------------------------------------ */

static bool are_rivals(const struct verdict *v, uint32_t a, uint32_t b)
{
    const struct factors *f = &v->factors;
    if (v->facts[a].conditions != v->facts[b].conditions)
        return false;
    for (const struct factor *one = f->all; one < f->all + f->count; one++)
        if (one->of_group[a] != one->of_group[b] && !factor_separates_rivals(f, one))
            return false;
    return true;
}

static const uint32_t *find_first_rivals(struct arena *arena, const struct verdict *v, size_t count)
{
    uint32_t *first = arena_array(arena, count, sizeof *first);
    for (uint32_t group = 0; group < count; group++)
        while (!are_rivals(v, first[group], group))
            first[group]++;
    return first;
}

static uint32_t list_rivals(const struct verdict *v, const struct table *t, uint32_t first,
                            bool with_split_brain, uint32_t *rivals)
{
    uint32_t count = 0;
    for (uint32_t i = first; i < t->count; i++)
        if (v->first_rival[i] == first && (with_split_brain || !had_split_brain(v, i)))
            rivals[count++] = i;
    return count;
}

/* `needs_runs` can be NULL. */
static bool *find_stars(struct arena *arena, const struct verdict *v, const struct table *t,
                        bool *needs_runs)
{
    const bool *is_zero = facts_outage_free(arena, v, t);
    bool *stars = arena_array(arena, t->count, sizeof *stars);
    uint32_t *rivals = arena_array(arena, t->count, sizeof *rivals);
    for (uint32_t first = 0; v->first_rival != NULL && first < t->count; first++) {
        /* Split brain hides outages. So such cells count only as the measure of a single safe
         * one. */
        uint32_t count = list_rivals(v, t, first, false, rivals);
        if (count == 1)
            count = list_rivals(v, t, first, true, rivals);
        bool is_open = false;
        const uint32_t best = metric_winner(t, is_zero, rivals, count, &is_open);
        if (best != GROUP_NONE)
            stars[rivals[best]] = may_have_star(v, rivals[best], rivals, count);
        for (uint32_t i = 0; needs_runs != NULL && i < count; i++)
            needs_runs[rivals[i]] |= is_open;
    }
    return stars;
}

bool *leaders_stars(struct arena *arena, const struct verdict *v, const struct table *t)
{
    return find_stars(arena, v, t, NULL);
}

const char *leaders_superlative(const struct metric_info *metric)
{
    return metric->less_is_better ? "lowest" : "highest";
}

/* ---- The headline ---------------------------------------------------------------------------- */

/* "Least downtime" */
static const char *star_label(struct arena *arena, const struct metric_info *metric,
                              const char *words)
{
    if (!metric->less_is_better)
        return arena_format(arena, "Highest %s", words);
    if (metric_is_total_time(metric))
        return arena_format(arena, "Least %s",
                            words + (starts_with(words, "total ") ? strlen("total ") : 0));
    const bool counts = metric->unit != UNIT_SECONDS && metric->unit != UNIT_RATIO;
    return arena_format(arena, "%s %s", counts ? "Fewest" : "Lowest", words);
}

static bool has_rivals(const struct factors *f)
{
    for (unsigned i = 0; i < f->count; i++)
        if (factor_separates_rivals(f, &f->all[i]))
            return true;
    return false;
}

struct answer leaders_answer(struct arena *arena, const struct table *t, struct verdict *v)
{
    char words[WORDING_TEXT_MAX];
    v->first_rival = find_first_rivals(arena, v, t->count);
    v->is_best = find_stars(arena, v, t, v->needs_runs);
    const char *metric = wording_text(words, &t->wording, label_of_metric(t->metric).text);
    v->best_words = arena_format(arena, "%s %s", leaders_superlative(t->metric), metric);
    v->headlines
        = headlines_find(arena, v, (uint32_t) t->count, star_label(arena, t->metric, metric));
    if (v->headlines.count > 0)
        return (struct answer){.headline = headlines_sentence(arena, &v->headlines)};
    const char *subject = v->study.kind == STUDY_OF_ELECTION ? "The costs of one election"
                                                             : "Each failure ran alone";
    const char *text = has_rivals(&v->factors) ? NO_CLEAR_WINNER : subject;
    return (struct answer){.headline = text, .summary = text};
}
