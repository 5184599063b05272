#include "analysis/compare/layout/table_write.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "analysis/base/csv.h"
#include "analysis/base/grid.h"
#include "analysis/base/text.h"
#include "sim/observe/metric_traits.h"

/* ---- Values as text -------------------------------------------------------------------------- */

static const char *name_of(const struct table_row *row)
{
    return *row->variant == '\0' ? "(all)" : row->variant;
}

/* The name of the estimate: "p99", "mean". */
static const char *estimate_word(const struct table *t)
{
    const char *own = metric_statistic_name(t->metric);
    return own == NULL || t->kind == ESTIMATE_MEAN ? "mean" : own;
}

static struct phrase change_text(enum metric_unit unit, struct difference d)
{
    const char *doubt = d.open ? " (so far)" : fabs(d.mean) > d.margin ? "" : " (not significant)";
    if (isinf(d.margin) && unit == UNIT_RATIO)
        return phrase_format("%.3g points%s", 100 * d.mean, doubt);
    if (isinf(d.margin))
        return phrase_format("%s%s", phrase_metric(unit, d.mean).text, doubt);
    if (unit == UNIT_RATIO) /* "7 %" could mean 7 % of the old value: say percentage points */
        return phrase_format("%.3g ± %.3g points%s", 100 * d.mean, 100 * d.margin, doubt);
    return phrase_format("%s ± %s%s", phrase_metric(unit, d.mean).text,
                         phrase_metric(unit, d.margin).text, doubt);
}

/* ---- Text and Markdown ----------------------------------------------------------------------- */

/* The columns after the variant's name. */
enum column { RUNS, NONE, OPEN, ESTIMATE, P50, P99, WORST, ABOVE_ZERO, CHANGE, COLUMNS };

static struct phrase heading_of(const struct table *t, unsigned column)
{
    static const char *const fixed[COLUMNS] = {
        "runs", "no data", "open", "", "p50", "p99 (95 % interval)", "worst", "above 0", "change"};
    if (column == ESTIMATE)
        return phrase_format("%s (%s)", estimate_word(t), table_interval_name(t));
    if (column == P99 && !t->metric->less_is_better) /* the bad tail is the low one */
        return phrase_format("p1 (95 %% interval)");
    if (column == CHANGE && t->kind != ESTIMATE_MEAN) /* not the difference of the quantiles */
        return phrase_format("mean change of each run's %s", estimate_word(t));
    return phrase_format("%s", fixed[column]);
}

static void fill(const struct table *t, const struct table_row *row, const struct table_row *base,
                 struct phrase cells[COLUMNS])
{
    const enum metric_unit unit = t->metric->unit;
    cells[RUNS] = phrase_format("%" PRIu64, row->runs);
    cells[NONE] = phrase_format("%" PRIu64, row->without);
    cells[OPEN] = phrase_format("%" PRIu64, row->censored);
    if (row->count == 0) {
        cells[ESTIMATE] = phrase_format("no data");
        return;
    }
    cells[ESTIMATE] = table_value_with_interval(
        t, row, (struct estimate){row->estimate, row->low, row->high, row->at_least});
    cells[P50] = metric_value_text(unit, row->p50.value, row->p50.at_least);
    cells[P99] = value_with_interval(unit, t->metric->less_is_better ? row->p99 : row->p1);
    cells[WORST] = phrase_format("%s (seed %" PRIu64 ")",
                                 metric_value_text(unit, row->worst.value, row->worst.open).text,
                                 row->worst.seed);
    if (!t->of_elections && t->metric->less_is_better)
        cells[ABOVE_ZERO]
            = phrase_format("in %" PRIu64 " %s (%.1f .. %.1f %%)", row->above_zero,
                            plural(row->above_zero, "run", "runs"), 100 * row->above_zero_share.low,
                            100 * row->above_zero_share.high);
    const struct difference d
        = base != NULL && base != row ? table_difference(t, row, base) : (struct difference){0};
    if (d.known)
        cells[CHANGE] = change_text(unit, d);
}

/* A column that repeats the estimate is left out, as p50 is for `downtime.p50`. The terminal also
 * has no room for columns of zeros. */
static bool is_shown(const struct table *t, unsigned column, bool markdown)
{
    if (column == P50 || column == P99)
        return strcmp(estimate_word(t), column == P50 ? "p50" : "p99") != 0;
    bool shown = markdown || (column != NONE && column != OPEN);
    for (size_t i = 0; !shown && i < t->count; i++)
        shown
            = column == NONE ? t->rows[i].without > 0 : t->of_elections && t->rows[i].censored > 0;
    return shown;
}

static void print_grid(const struct table *t, const struct table_row *base, bool markdown)
{
    struct arena arena = {0};
    char alignment[COLUMNS + 2] = "l";
    unsigned shown[COLUMNS], count = 0;
    struct grid g = {.arena = &arena, .alignment = alignment, .heading_count = 1};
    grid_add(&g, "%s", t->heading);
    for (unsigned c = 0; c < COLUMNS; c++)
        if (is_shown(t, c, markdown)) {
            shown[count++] = c;
            alignment[count] = c < ESTIMATE ? 'r' : 'l';
            grid_add(&g, "%s", heading_of(t, c).text);
        }
    for (size_t i = 0; i < t->count; i++) {
        struct phrase cells[COLUMNS] = {0};
        fill(t, &t->rows[i], base, cells);
        GRID_CELL(&g, .text = *t->rows[i].short_name == '\0' ? "(all)" : t->rows[i].short_name);
        for (unsigned k = 0; k < count; k++)
            grid_add(&g, "%s", cells[shown[k]].text);
    }
    FILE *out = markdown ? stdout : text_out();
    fprintf(out, markdown ? "\n**%s** (%s is better): " : "\n%s (%s is better): ", t->metric->name,
            t->metric->less_is_better ? "less" : "more");
    wording_put(out, &t->wording, t->metric->about);
    fputs(markdown ? "\n\n" : "\n", out);
    if (markdown)
        grid_write_markdown(out, &g);
    else
        grid_write_text(out, &g, text_columns());
    arena_free(&arena);
}

/* ---- CSV and JSON: base units; unknown values are empty or null ------------------------------ */

struct number {
    const char *name;
    bool known;
    double value;
    const uint64_t *seed; /* instead of the value, which would round it */
};

#define NUMBERS_MAX 28

static unsigned numbers_of(const struct table *t, const struct table_row *row,
                           const struct table_row *base, struct number *into)
{
    bool any = row->count > 0;
    struct difference d = {0};
    if (base != NULL && base != row && any)
        d = table_difference(t, row, base);
    const struct number all[] = {
        {"runs", true, .value = (double) row->runs},
        {"without", true, .value = (double) row->without},
        {"censored", t->of_elections, .value = (double) row->censored},
        {"samples", any,
         .value = (double) (row->sample_count > 0 ? row->sample_count : row->count)},
        {"estimate", any, .value = row->estimate},
        {"low", any && isfinite(row->low), .value = row->low},
        {"high", any && isfinite(row->high), .value = row->high},
        {"p50", any, .value = row->p50.value},
        {"p50_low", any && isfinite(row->p50.low), .value = row->p50.low},
        {"p50_high", any && isfinite(row->p50.high), .value = row->p50.high},
        {"p99", any, .value = row->p99.value},
        {"p99_low", any && isfinite(row->p99.low), .value = row->p99.low},
        {"p99_high", any && isfinite(row->p99.high), .value = row->p99.high},
        {"worst", any, .value = row->worst.value},
        {"worst_seed", any, .seed = &row->worst.seed},
        {"worst_run", any, .value = (double) row->worst.run},
        {"above_zero", any, .value = (double) row->above_zero},
        {"above_zero_low", any, .value = row->above_zero_share.low},
        {"above_zero_high", any, .value = row->above_zero_share.high},
        {"change", d.known, .value = d.mean},
        {"change_margin", d.known && isfinite(d.margin), .value = d.margin},
        {"at_least", any, .value = row->at_least},
        {"p50_at_least", any, .value = row->p50.at_least},
        {"p99_at_least", any, .value = row->p99.at_least},
        {"worst_at_least", any, .value = row->worst.open},
        {"p1", any, .value = row->p1.value},
        {"p1_low", any && isfinite(row->p1.low), .value = row->p1.low},
        {"p1_high", any && isfinite(row->p1.high), .value = row->p1.high},
    };
    const unsigned count = sizeof all / sizeof *all;
    static_assert(sizeof all / sizeof *all <= NUMBERS_MAX, "room for all numbers");
    memcpy(into, all, sizeof all);
    return count;
}

static void print_csv(const struct table *t, const struct table_row *base, bool headed)
{
    struct number numbers[NUMBERS_MAX];
    for (size_t i = 0; i < t->count; i++) {
        unsigned count = numbers_of(t, &t->rows[i], base, numbers);
        if (headed) {
            fputs("metric,variant", stdout);
            for (unsigned k = 0; k < count; k++)
                printf(",%s", numbers[k].name);
            putchar('\n');
            headed = false;
        }
        printf("%s,", t->metric->name);
        csv_text(stdout, name_of(&t->rows[i]));
        for (unsigned k = 0; k < count; k++) {
            putchar(',');
            if (numbers[k].known && numbers[k].seed != NULL)
                printf("%" PRIu64, *numbers[k].seed);
            else
                csv_number(stdout, numbers[k].known, 12, numbers[k].value);
        }
        putchar('\n');
    }
}

void table_print_json(struct json *j, const struct table *t, const struct table_row *base,
                      const struct answer *answer, bool decides, const struct excused *excused)
{
    static const char *const kinds[] = {"mean", "quantile", "max"};
    struct number numbers[NUMBERS_MAX];
    json_begin(j, NULL, '{');
    json_text(j, "metric", t->metric->name);
    json_text(j, "estimate_is", kinds[t->kind]);
    const uint32_t choice = answer->outcome.choice;
    if (decides)
        answer_put_choice(j, answer, choice != GROUP_NONE ? t->rows[choice].variant : NULL);
    json_begin(j, "variants", '[');
    for (size_t i = 0; i < t->count; i++) {
        unsigned count = numbers_of(t, &t->rows[i], base, numbers);
        json_begin(j, NULL, '{');
        json_text(j, "variant", t->rows[i].variant);
        if (decides) {
            json_bool(j, "star", answer->outcome.standings[i].has_star);
            answer_put_rate(j, answer, (uint32_t) i);
        }
        for (unsigned k = 0; k < count; k++)
            if (numbers[k].known && numbers[k].seed != NULL)
                json_unsigned(j, numbers[k].name, *numbers[k].seed);
            else
                json_real(j, numbers[k].name, numbers[k].known, numbers[k].value);
        objectives_put(j, &answer->checks.objectives[i]);
        if (excused[i].known_runs > 0)
            excused_write_json(j, &excused[i]);
        json_end(j, '}');
    }
    json_end(j, ']');
    json_end(j, '}');
}

void table_print(const struct table *t, const struct table_row *base, enum table_form form,
                 bool first)
{
    if (form == TABLE_AS_CSV)
        print_csv(t, base, first);
    else
        print_grid(t, base, form == TABLE_AS_MARKDOWN);
}
