#include "analysis/compare/metric_answer.h"

#include <math.h>

#include "analysis/compare/captions.h"
#include "analysis/compare/chance.h"
#include "analysis/compare/flaws.h"

#define NAMES_MAX 3u     /* in one list */
#define STRETCHES_MAX 4u /* of curves, that are told */

/* The rows that are compared, with the names that the sentence uses. */
struct lineup {
    const struct table *table;
    const uint32_t *rows;
    const char *const *names;
    uint32_t count;
};

/* ---- The decision ---------------------------------------------------------------------------- */

enum finding {
    FOUND_NOTHING, /* no row has a value */
    FOUND_ONE,     /* only `best` has a value */
    FOUND_BEST,
    FOUND_ALIKE,   /* `best` and `rival` are known to be close */
    FOUND_UNCLEAR, /* more runs may separate them */
    FOUND_BOUND    /* `best` has only a lower bound */
};

struct placing {
    enum finding finding;
    uint32_t best, rival, worst; /* places in the lineup */
};

static const struct table_row *row_at(const struct lineup *f, uint32_t place)
{
    return &f->table->rows[f->rows[place]];
}

static bool is_ahead(const struct lineup *f, uint32_t a, uint32_t b)
{
    const double x = row_at(f, a)->estimate, y = row_at(f, b)->estimate;
    return f->table->metric->less_is_better ? x < y : x > y;
}

/* The best row with a value, except for `other`; or GROUP_NONE. */
static uint32_t best_except(const struct lineup *f, uint32_t other)
{
    uint32_t best = GROUP_NONE;
    for (uint32_t i = 0; i < f->count; i++)
        if (i != other && row_at(f, i)->count > 0 && (best == GROUP_NONE || is_ahead(f, i, best)))
            best = i;
    return best;
}

static struct observation value_at(const void *context, size_t i)
{
    const struct run_value *values = context;
    return (struct observation){values[i].seed, values[i].value};
}

static enum finding compare_rows(const struct lineup *f, uint32_t best, uint32_t other)
{
    const struct table_row *a = row_at(f, best), *b = row_at(f, other);
    const struct observations x = {value_at, a->values, a->count},
                              y = {value_at, b->values, b->count};
    /* Of an availability, the lost share counts. */
    const bool is_kept = f->table->metric->unit == UNIT_RATIO && !f->table->metric->less_is_better;
    const double size = is_kept ? 1 - b->estimate : fmax(a->estimate, b->estimate);
    const bool are_apart = a->high < b->low || b->high < a->low;
    if (a->at_least && !are_apart)
        return FOUND_BOUND;
    if (fabs(a->estimate - b->estimate) <= JUDGEMENT_PREFERRED_TIE * size)
        return !b->at_least && are_shown_alike(&x, &y, size) ? FOUND_ALIKE : FOUND_UNCLEAR;
    /* A quantile over all elections can differ although the runs' own values do not show it. */
    if (f->table->kind == ESTIMATE_QUANTILE && are_apart)
        return FOUND_BEST;
    const bool runs_agree = f->table->kind == ESTIMATE_MEAN
                            || (estimate_mean(UNIT_SECONDS, a->values, a->count).value
                                < estimate_mean(UNIT_SECONDS, b->values, b->count).value);
    return runs_agree && chance_of_difference(&x, &y) < CHANCE_ALLOWED / (f->count - 1)
               ? FOUND_BEST
               : FOUND_UNCLEAR;
}

static struct placing rank(const struct lineup *f)
{
    struct placing r = {.best = best_except(f, GROUP_NONE)};
    r.rival = r.worst = best_except(f, r.best);
    if (r.rival == GROUP_NONE) {
        r.finding = r.best == GROUP_NONE ? FOUND_NOTHING : FOUND_ONE;
        return r;
    }
    r.finding = compare_rows(f, r.best, r.rival);
    for (uint32_t i = 0; i < f->count; i++) {
        if (i == r.best || row_at(f, i)->count == 0)
            continue;
        r.worst = is_ahead(f, r.worst, i) ? i : r.worst;
        if (r.finding == FOUND_BEST && i != r.rival) {
            r.finding = compare_rows(f, r.best, i);
            r.rival = r.finding == FOUND_BEST ? r.rival : i;
        }
    }
    return r;
}

/* ---- The words ------------------------------------------------------------------------------- */

static struct phrase figure_at(const struct lineup *f, uint32_t place)
{
    const struct table_row *row = row_at(f, place);
    return figure_text(f->table->metric->unit, row->estimate, row->at_least);
}

static void say_placing(FILE *out, const struct lineup *f, struct placing r)
{
    const char *metric = f->table->metric->name;
    const bool less = f->table->metric->less_is_better;
    if (r.finding == FOUND_NOTHING) {
        fprintf(out, "%s has no value in any run", metric);
        return;
    }
    const char *best = f->names[r.best];
    if (r.finding == FOUND_ONE) {
        fprintf(out, "%s is %s with %s", metric, figure_at(f, r.best).text, best);
        return;
    }
    if (r.finding == FOUND_BEST)
        fprintf(out, "%s is %s with %s", metric, less ? "lowest" : "highest", best);
    else if (r.finding == FOUND_ALIKE)
        fprintf(out, "%s is about the same with %s and %s", metric, best, f->names[r.rival]);
    else
        fprintf(out, "%s runs cannot tell whether %s is %s with %s or %s",
                ftell(out) == 0 ? "The" : "the", metric, less ? "lower" : "higher", best,
                f->names[r.rival]);
    fprintf(out, ": %s against %s", figure_at(f, r.best).text, figure_at(f, r.rival).text);
    if (r.finding == FOUND_BEST)
        fprintf(out, " with %s", f->names[r.rival]);
    if (r.worst != r.rival)
        fprintf(out, ", and %s with %s", figure_at(f, r.worst).text, f->names[r.worst]);
}

static void say_remedy(FILE *out, const struct lineup *f, struct placing r)
{
    if (r.finding == FOUND_UNCLEAR)
        fprintf(out, " The result is not statistically significant: try --runs %zu.",
                flaws_more_seeds((size_t) row_at(f, r.best)->runs));
    if (r.finding == FOUND_BOUND)
        fputs(" The runs ended too early: increase `duration`, or set `settle`.", out);
}

static void say_missing(FILE *out, const struct table *t, const struct run_groups *groups)
{
    size_t missing = 0, told = 0;
    bool had_no_outage = metric_is_outage(t->metric);
    for (size_t i = 0; i < t->count; i++) {
        missing += t->rows[i].count == 0;
        had_no_outage = had_no_outage && t->rows[i].runs > 0;
    }
    if (missing == 0 || missing == t->count)
        return;
    fputs(had_no_outage ? " There was no outage with" : " It has no value with", out);
    for (size_t i = 0; i < t->count && told < NAMES_MAX; i++)
        if (t->rows[i].count == 0)
            fprintf(out, "%s %s", told++ == 0 ? "" : " or", groups->groups[i].spoken_name);
    if (told < missing)
        fprintf(out, " or %zu more", missing - told);
    fputc('.', out);
}

static void say_groups(FILE *out, struct arena *arena, const struct table *t,
                       const struct run_groups *groups)
{
    uint32_t *rows = arena_array(arena, groups->count, sizeof *rows);
    const char **names = (const char **) arena_array(arena, groups->count, sizeof *names);
    if (rows == NULL || names == NULL)
        return;
    for (uint32_t i = 0; i < groups->count; i++) {
        rows[i] = i;
        names[i] = groups->groups[i].spoken_name;
    }
    const struct lineup f = {t, rows, names, groups->count};
    const struct placing r = rank(&f);
    if (r.best != GROUP_NONE && *groups->shared != '\0') /* the first name is whole */
        names[r.best] = groups->groups[r.best].name;
    say_placing(out, &f, r);
    fputc('.', out);
    say_remedy(out, &f, r);
}

static struct lineup lineup_at(const struct table *t, const struct curves *c, unsigned at,
                               uint32_t *rows)
{
    for (unsigned i = 0; i < c->count; i++)
        rows[i] = curves_group(c, i, at);
    return (struct lineup){t, rows, c->names, c->count};
}

static bool are_alike(struct placing a, struct placing b)
{
    const bool same_pair
        = (a.best == b.best && a.rival == b.rival) || (a.best == b.rival && a.rival == b.best);
    return a.finding == b.finding && (a.finding == FOUND_BEST ? a.best == b.best : same_pair);
}

/* A sentence for each stretch of values with the same finding, with the figures of its last value.
 */
static void say_curves(FILE *out, struct arena *arena, const struct table *t,
                       const struct curves *c)
{
    uint32_t rows[CURVES_MAX];
    unsigned first = 0, told = 0;
    for (unsigned at = 0; at < c->value_count && told < STRETCHES_MAX; at++) {
        struct lineup f = lineup_at(t, c, at + 1 < c->value_count ? at + 1 : at, rows);
        const struct placing next = rank(&f);
        f = lineup_at(t, c, at, rows);
        const struct placing r = rank(&f);
        if (at + 1 < c->value_count && are_alike(r, next))
            continue;
        const char *values
            = first == at ? c->values[at]
                          : builder_format(arena, "%s to %s", c->values[first], c->values[at]);
        fprintf(out, "%sWith %s, ", told++ == 0 ? "" : " ", caption_setting(arena, c->key, values));
        say_placing(out, &f, r);
        if (first < at && r.finding != FOUND_NOTHING)
            fprintf(out, " (at %s)", caption_setting(arena, c->key, c->values[at]));
        fputc('.', out);
        first = at + 1;
    }
    if (first < c->value_count)
        fputs(" For the other values, see the table.", out);
}

const char *metric_answer(struct arena *arena, const struct table *t,
                          const struct run_groups *groups, const struct curves *curves)
{
    const struct table_row *only = t->rows;
    if (!table_is_stored(t))
        return builder_format(arena, "The version that made these runs did not measure %s.",
                              t->metric->name);
    if (t->count == 1 && only->count > 0) {
        const struct quantile q = {only->estimate, only->low, only->high, only->at_least};
        return builder_format(arena, "%s is %s.", t->metric->name,
                              figure_with_interval(t->metric->unit, q).text);
    }
    struct builder b;
    FILE *out = builder_open(&b, arena);
    if (curves->count > 0)
        say_curves(out, arena, t, curves);
    else
        say_groups(out, arena, t, groups);
    say_missing(out, t, groups);
    return builder_close(&b);
}
