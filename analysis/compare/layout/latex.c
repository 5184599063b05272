#include "analysis/compare/layout/latex.h"

#include <math.h>
#include <string.h>

#include "analysis/base/latex_text.h"
#include "analysis/compare/layout/latex_sheet.h"
#include "analysis/compare/layout/overview.h"
#include "analysis/compare/winner/defect.h"
#include "analysis/variants/captions.h"

/* What a superscript can say about a value. The first one is a star; the others get letters. */
enum mark {
    MARK_BEST,
    MARK_VIOLATION,
    MARK_SPLIT_BRAIN,
    MARK_LATE_WRITES,
    MARK_DOUBLE_GRANTS,
    MARK_STALE_WRITES,
    MARK_LOST_WRITES,
    MARK_LOSSES_UNKNOWN,
    MARK_NO_LEADER,
    MARK_UNSTABLE,
    MARK_STORM,
    MARK_FAILED,
    MARK_NO_EFFECT,
    MARK_OPEN,
    MARK_CONSTANT,
    MARK_COUNT
};

static const char *const mark_notes[MARK_COUNT] = {
    [MARK_BEST] = "Best of those that pass under this condition.",
    [MARK_VIOLATION] = "An invariant was violated.",
    [MARK_SPLIT_BRAIN] = "Split brain occurred.",
    [MARK_LATE_WRITES] = "A replaced leader committed late writes.",
    [MARK_DOUBLE_GRANTS] = "Two clients held the lock at once.",
    [MARK_STALE_WRITES] = "Stale writes were accepted.",
    [MARK_LOST_WRITES] = "Acknowledged writes were lost.",
    [MARK_LOSSES_UNKNOWN] = "Lost writes are not measured without a log.",
    [MARK_NO_LEADER] = "Some runs never had a leader.",
    [MARK_UNSTABLE] = "Outages kept returning.",
    [MARK_STORM] = "An election storm occurred.",
    [MARK_FAILED] = "An objective or an expectation failed.",
    [MARK_NO_EFFECT] = "A fault had no effect in some runs.",
    [MARK_OPEN] = "An outage or an election lasted to the end of a run.",
    [MARK_CONSTANT] = "All runs agree.",
};

#define SYMMETRY 0.9 /* an interval has a margin if its shorter side is this share of the longer */

struct printing {
    FILE *out;
    struct arena *arena;
    const struct answer *answer;
    const struct latex_request *request;
    const bool **stars;     /* by table and group */
    char signs[MARK_COUNT]; /* 0: no value has this mark */
};

/* ---- Text ------------------------------------------------------------------------------------ */

static void put_comment(FILE *out, const char *text)
{
    size_t column = 0;
    fputs("% ", out);
    for (; *text != '\0'; text++, column++)
        if (*text == ' ' && column > 85) {
            fputs("\n% ", out);
            column = 0;
        } else {
            fputc((unsigned char) *text < ' ' ? ' ' : *text, out);
        }
    fputc('\n', out);
}

/* ---- Values ---------------------------------------------------------------------------------- */

static struct caption_unit unit_of(const struct table *t)
{
    double largest = 0;
    for (size_t i = 0; i < t->count; i++)
        largest = fmax(largest, t->rows[i].count > 0 ? t->rows[i].estimate : 0);
    return caption_unit(t->metric->unit, largest);
}

static const char *heading_of(const struct printing *p, const struct table *t)
{
    char words[WORDING_TEXT_MAX];
    return caption_with_unit(
        p->arena, wording_text(words, &t->wording, caption_metric(t->metric).text), unit_of(t));
}

/* The margin has the decimals of its value, and is rounded up. */
static void put_with_margin(FILE *out, double value, double margin, struct caption_unit unit)
{
    const struct phrase number = caption_number(value, unit);
    const char *point = strchr(number.text, '.');
    int decimals = point == NULL ? 0 : (int) strlen(point + 1);
    const double wide = margin * unit.factor;
    if (decimals == 0 && wide > 1e-9 && wide < 1 && fabs(value * unit.factor) < 100)
        decimals = 2;
    fprintf(out, "%.*f \\pm %.*f", decimals, value * unit.factor, decimals,
            fmax(ceil(wide * pow(10, decimals) - 1e-6), 0) / pow(10, decimals) + 0.0);
}

static void put_with_ends(FILE *out, struct estimate e, struct caption_unit unit)
{
    fputs(caption_number(e.value, unit).text, out);
    if (isfinite(e.low) || isfinite(e.high))
        fprintf(out, "\\ [%s, %s]", isfinite(e.low) ? caption_number(e.low, unit).text : "?",
                isfinite(e.high) ? caption_number(e.high, unit).text : "?");
}

static void put_mean(FILE *out, struct estimate e, struct caption_unit unit)
{
    const double below = e.value - e.low, above = e.high - e.value, margin = fmax(below, above);
    const bool is_symmetric = isfinite(margin) && fmin(below, above) >= SYMMETRY * margin;
    const bool would_cross_zero = e.low >= 0 && margin > e.value;
    if (is_symmetric && !would_cross_zero)
        put_with_margin(out, e.value, margin, unit);
    else
        put_with_ends(out, e, unit);
}

/* The problems of a variant stand at its first metric, and at those that they distort. */
static bool has_mark(const struct printing *p, const struct table *t, uint32_t group,
                     enum mark mark)
{
    const struct answer *a = p->answer;
    const struct problems *problems = &a->problems[group];
    const struct table_row *row = &t->rows[group];
    const bool is_first = t == p->request->tables;
    const bool is_distorted = metric_gains_from_split_brain(t->metric);
    switch (mark) {
    case MARK_BEST:
        return p->stars[t - p->request->tables][group];
    case MARK_VIOLATION:
        return is_first && problems_have(problems, PROBLEM_VIOLATION);
    case MARK_SPLIT_BRAIN:
        return (is_first || is_distorted) && problems_have_overlap(problems);
    case MARK_LATE_WRITES:
        return is_first && a->facts[group].shows_late_writes;
    case MARK_DOUBLE_GRANTS:
        return is_first && marks_runs(a, group, FAILURE_DOUBLE_GRANTS) > 0;
    case MARK_STALE_WRITES:
        return is_first && marks_runs(a, group, FAILURE_STALE_WRITES) > 0;
    case MARK_UNSTABLE:
        return is_first && marks_runs(a, group, FAILURE_UNSTABLE) > 0;
    case MARK_LOST_WRITES:
        return is_first && marks_runs(a, group, FAILURE_LOST_WRITES) > 0;
    case MARK_LOSSES_UNKNOWN:
        return is_first && answer_hides_lost_writes(a, p->request->groups->count, group);
    case MARK_NO_LEADER:
        return is_first && a->sums[group].never_led > 0;
    case MARK_STORM:
        return is_first && a->sums[group].storms.runs > 0;
    case MARK_FAILED:
        return is_first && a->checks.results[group] == CHECK_FAILED
               && !problems_have(problems, PROBLEM_VIOLATION);
    case MARK_NO_EFFECT:
        return is_first && answer_runs_without_effect(a, p->request->groups, group) > 0;
    case MARK_OPEN:
        return (t->of_elections && row->censored > 0)
               || (is_distorted && defect_stays_down(problems));
    case MARK_CONSTANT:
        return table_row_is_constant(row);
    case MARK_COUNT:
        break;
    }
    sim_unreachable();
}

static bool is_used(const struct printing *p, enum mark mark)
{
    const struct latex_request *r = p->request;
    for (const struct table *t = r->tables; t < r->tables + r->count; t++)
        for (uint32_t group = 0; group < r->groups->count; group++)
            if (has_mark(p, t, group, mark))
                return true;
    return false;
}

static void assign_signs(struct printing *p)
{
    char letter = 'a';
    if (is_used(p, MARK_BEST))
        p->signs[MARK_BEST] = '*';
    for (enum mark mark = MARK_BEST + 1; mark < MARK_COUNT; mark++)
        if (is_used(p, mark))
            p->signs[mark] = letter++;
}

static void put_marks(FILE *out, const struct printing *p, const struct table *t, uint32_t group)
{
    char signs[MARK_COUNT + 1] = "";
    size_t count = 0;
    for (enum mark mark = 0; mark < MARK_COUNT; mark++)
        if (has_mark(p, t, group, mark))
            signs[count++] = p->signs[mark];
    /* The values stay in line if their marks fit between the columns. */
    if (count > 0)
        fprintf(out, count <= 2 ? "\\rlap{$^{\\mathrm{%s}}$}" : "{}^{\\mathrm{%s}}", signs);
}

/* As in text, only a table of named conditions has these. NULL: the value has none. */
static const char *share_of(const struct printing *p, const struct table *t, uint32_t group)
{
    return curves_are_named(&p->answer->grid) ? overview_outage_share(p->arena, t, group) : NULL;
}

static bool has_shares(const struct printing *p)
{
    const struct latex_request *r = p->request;
    for (const struct table *t = r->tables; t < r->tables + r->count; t++)
        for (uint32_t group = 0; group < r->groups->count; group++)
            if (share_of(p, t, group) != NULL)
                return true;
    return false;
}

static void add_value(struct sheet *sheet, const struct printing *p, const struct table *t,
                      uint32_t group)
{
    const struct table_row *row = &t->rows[group];
    const struct caption_unit unit = unit_of(t);
    const struct estimate e = {row->estimate, row->low, row->high, row->at_least};
    const bool lacks_interval = t->kind == ESTIMATE_MAX || row->high <= 0;
    FILE *out = sheet_begin_cell(sheet);
    fputc('$', out);
    if (row->count == 0)
        fputs("\\mbox{--}", out);
    else if (row->at_least)
        fprintf(out, "\\geq %s", caption_number(row->estimate, unit).text);
    else if (lacks_interval || table_row_is_constant(row))
        fputs(caption_number(row->estimate, unit).text, out);
    else if (t->kind == ESTIMATE_MEAN)
        put_mean(out, e, unit);
    else
        put_with_ends(out, e, unit);
    const char *share = share_of(p, t, group);
    if (share != NULL)
        fprintf(out, "\\mbox{%s}", share);
    put_marks(out, p, t, group);
    fputc('$', out);
    sheet_end_cell(sheet);
}

static void add_change(struct sheet *sheet, const struct table *t, size_t index,
                       const struct table_row *base)
{
    const struct difference d = table_difference(t, &t->rows[index], base);
    FILE *out = sheet_begin_cell(sheet);
    if (d.known && !isinf(d.margin) && base != &t->rows[index]) {
        fputs(d.mean > 0 ? "$+" : "$", out);
        put_mean(out, (struct estimate){d.mean, d.low, d.high, false}, unit_of(t));
        fputc('$', out);
    }
    sheet_end_cell(sheet);
}

/* ---- Tables ---------------------------------------------------------------------------------- */

/* A heading has two lines, so that the table stays narrow. */
static void add_heading(struct sheet *sheet, const char *text)
{
    const char *space = strchr(text + strlen(text) / 3, ' ');
    FILE *out = sheet_begin_cell(sheet);
    fputs("\\shortstack[r]{\\strut ", out);
    if (space != NULL) {
        latex_put_text(out, arena_format(sheet->arena, "%.*s", (int) (space - text), text));
        fputs("\\\\\\strut ", out);
    }
    latex_put_text(out, space != NULL ? space + 1 : text);
    fputc('}', out);
    sheet_end_cell(sheet);
}

static unsigned put_variants(const struct printing *p, const struct table *tables, unsigned count,
                             const char *baseline)
{
    const unsigned per_metric = baseline != NULL ? 2 : 1;
    struct sheet sheet
        = {p->arena, .labels = 1, .values = per_metric * count, .together = per_metric};
    sheet_add_text(&sheet, strcmp(tables->heading, "variant") == 0 ? "Variant" : tables->heading);
    for (unsigned k = 0; k < count; k++) {
        add_heading(&sheet, heading_of(p, &tables[k]));
        if (baseline != NULL)
            add_heading(&sheet, "Mean change per run");
    }
    sheet_add_rule(&sheet);
    for (uint32_t i = 0; i < tables[0].count; i++) {
        const char *name = tables[0].rows[i].short_name;
        sheet_add_text(&sheet, *name == '\0' ? "(all)" : caption_variant(p->arena, name));
        for (unsigned k = 0; k < count; k++) {
            add_value(&sheet, p, &tables[k], i);
            if (baseline != NULL)
                add_change(&sheet, &tables[k], i, table_find(&tables[k], baseline));
        }
    }
    sheet_add_rule(&sheet);
    return sheet_print(p->out, &sheet);
}

static unsigned put_curves(const struct printing *p, const struct table *tables, unsigned count)
{
    const struct curves *c = &p->answer->grid;
    struct sheet sheet = {p->arena, .labels = 1, .values = c->value_count, .together = 1};
    sheet_add_text(&sheet, caption_key(p->arena, c->key));
    for (unsigned at = 0; at < c->value_count; at++)
        sheet_add_text(&sheet, c->values[at]);
    sheet_add_rule(&sheet);
    for (const struct table *t = tables; t < tables + count; t++) {
        sheet_add_title(&sheet, heading_of(p, t));
        for (unsigned i = 0; i < c->count; i++) {
            sheet_add_text(&sheet, c->names[i]);
            for (unsigned at = 0; at < c->value_count; at++)
                add_value(&sheet, p, t, curves_group(c, i, at));
        }
        sheet_add_rule(&sheet);
    }
    return sheet_print(p->out, &sheet);
}

/* Each setting of a series has a line of its heading. */
static void add_series_name(struct sheet *sheet, const struct printing *p, unsigned curve)
{
    const struct factors *f = &p->answer->factors;
    const uint32_t group = curves_group(&p->answer->grid, curve, 0);
    const char *before = "\\shortstack[r]{\\strut ";
    if (factors_count(f, FACTOR_SERIES) < 2) {
        sheet_add_text(sheet, p->answer->grid.names[curve]);
        return;
    }
    FILE *out = sheet_begin_cell(sheet);
    for (const struct factor *one = f->all; one != NULL && one < f->all + f->count; one++) {
        if (one->role != FACTOR_SERIES)
            continue;
        fputs(before, out);
        latex_put_text(out, factor_caption(one, one->of_group[group], p->arena));
        before = "\\\\\\strut ";
    }
    fputc('}', out);
    sheet_end_cell(sheet);
}

static unsigned put_blocks(const struct printing *p, const struct table *tables, unsigned count)
{
    const struct curves *c = &p->answer->grid;
    const struct factor *labels[FACTORS_MAX];
    const unsigned label_count = factors_of_rows(&p->answer->factors, labels);
    struct sheet sheet = {p->arena, .labels = label_count, .values = c->count, .together = 1};
    for (unsigned k = 0; k < label_count; k++)
        sheet_add_text(&sheet, caption_key(p->arena, labels[k]->key));
    for (unsigned i = 0; i < c->count; i++)
        add_series_name(&sheet, p, i);
    sheet_add_rule(&sheet);
    for (const struct table *t = tables; t < tables + count; t++) {
        sheet_add_title(&sheet, heading_of(p, t));
        for (unsigned at = 0; at < c->value_count; at++) {
            for (unsigned k = 0; k < label_count; k++)
                sheet_add_text(&sheet, curves_row_label(c, labels[k], at));
            for (unsigned i = 0; i < c->count; i++)
                add_value(&sheet, p, t, curves_group(c, i, at));
        }
        sheet_add_rule(&sheet);
    }
    return sheet_print(p->out, &sheet);
}

bool latex_has_blocks(const struct answer *answer, const char *baseline)
{
    const bool has_named_rows = curves_are_named(&answer->grid) && answer->grid.count > 1;
    return baseline == NULL && (answer->grid.has_blocks || has_named_rows);
}

/* Returns the number of columns. */
static unsigned put_values(const struct printing *p, const struct table *tables, unsigned count,
                           const char *baseline)
{
    if (latex_has_blocks(p->answer, baseline))
        return put_blocks(p, tables, count);
    if (p->answer->grid.key != NULL && baseline == NULL)
        return put_curves(p, tables, count);
    return put_variants(p, tables, count, baseline);
}

static void put_runs(const struct printing *p, unsigned columns)
{
    const struct table *t = p->request->tables;
    uint64_t least = UINT64_MAX, most = 0;
    for (size_t i = 0; i < t->count; i++) {
        least = t->rows[i].runs < least ? t->rows[i].runs : least;
        most = t->rows[i].runs > most ? t->rows[i].runs : most;
    }
    sheet_print_note(
        p->out, columns, "",
        arena_format(p->arena, "%s%s each, with 95 %% confidence intervals.",
                     least < most ? phrase_format("%s to ", phrase_count(least).text).text : "",
                     phrase_counted(most, "run").text));
}

/* Names the methods of statistics/estimate.h and statistics/student.h. */
static void put_methods(const struct printing *p, unsigned columns)
{
    const struct latex_request *r = p->request;
    bool has_means = false, has_percentiles = false;
    for (const struct table *t = r->tables; t < r->tables + r->count; t++) {
        has_means |= t->kind == ESTIMATE_MEAN;
        has_percentiles |= t->kind == ESTIMATE_QUANTILE;
    }
    if (has_means && p->answer->interval == INTERVAL_STANDARD)
        sheet_print_note(p->out, columns, "",
                         r->baseline == NULL
                             ? "Intervals of means: Student's t."
                             : "Intervals of means, but not of changes: Student's t.");
    else if (has_means)
        sheet_print_note(p->out, columns, "",
                         "Intervals of means: Fay-Feuer, with one unseen bad run.");
    if (has_percentiles)
        sheet_print_note(p->out, columns, "", "Intervals of percentiles: Woodruff.");
}

static void put_timeouts(const struct printing *p, unsigned columns)
{
    double least = (double) INFINITY, most = 0;
    for (uint32_t i = 0; i < p->request->groups->count; i++) {
        const double own = p->answer->facts[i].timeout;
        least = own > 0 ? fmin(least, own) : least;
        most = fmax(most, own);
    }
    if (p->answer->hides_timeouts && least < most)
        sheet_print_note(p->out, columns, "",
                         arena_format(p->arena, "The timeouts differ: %s to %s.",
                                      phrase_seconds(least).text, phrase_seconds(most).text));
}

static const char *comment_of(const struct printing *p)
{
    const struct answer *a = p->answer;
    const char *text = a->sentence;
    for (unsigned i = 0; i < a->detail_count; i++)
        text = arena_format(p->arena, "%s %s", text, a->details[i]);
    for (unsigned i = 0; i < CAVEAT_COUNT; i++)
        if (a->caveats[i] != NULL && (p->request->has_all_notes || !a->is_minor[i]))
            text = arena_format(p->arena, "%s %s", text, a->caveats[i]);
    return text;
}

void latex_print(FILE *out, struct arena *arena, const struct latex_request *r)
{
    struct printing p = {.out = out, .arena = arena, .answer = r->answer, .request = r};
    const struct wording *wording = &r->groups->wording;
    char words[WORDING_TEXT_MAX];
    p.stars = (const bool **) arena_array(arena, r->count, sizeof *p.stars);
    for (unsigned i = 0; i < r->count; i++)
        p.stars[i] = answer_stars(arena, r->answer, &r->tables[i]);
    assign_signs(&p);
    put_comment(out, comment_of(&p));
    const unsigned columns = put_values(&p, r->tables, r->count, r->baseline);
    put_runs(&p, columns);
    put_methods(&p, columns);
    put_timeouts(&p, columns);
    if (has_shares(&p))
        sheet_print_note(out, columns, "", OUTAGE_SHARE_NOTE);
    for (const struct table *t = r->tables; t < r->tables + r->count; t++)
        if (caption_remark(t->metric) != NULL)
            sheet_print_note(out, columns, "",
                             wording_text(words, wording, caption_remark(t->metric)));
    for (enum mark mark = 0; mark < MARK_COUNT; mark++)
        if (p.signs[mark] != 0)
            sheet_print_note(out, columns, arena_format(arena, "$^{\\mathrm{%c}}$", p.signs[mark]),
                             wording_text(words, wording, mark_notes[mark]));
    fputs("\\end{tabular}\n", out);
}
