#include "analysis/compare/layout/latex.h"

#include <math.h>
#include <string.h>

#include "analysis/base/latex_text.h"
#include "analysis/compare/variants/captions.h"
#include "analysis/compare/winner/flaws.h"

struct printing {
    FILE *out;
    struct arena *arena;
    const struct verdict *verdict;
    bool split_brain, open; /* these signs have been printed */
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

/* ---- Figures --------------------------------------------------------------------------------- */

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

/* The margin has the decimals of its figure, and is rounded up. */
static void put_with_margin(FILE *out, double value, double margin, struct caption_unit unit)
{
    const struct phrase number = caption_number(value, unit);
    const char *point = strchr(number.text, '.');
    int decimals = point == NULL ? 0 : (int) strlen(point + 1);
    const double wide = margin * unit.factor;
    if (decimals == 0 && wide > 1e-9 && wide < 1 && fabs(value * unit.factor) < 100)
        decimals = 2;
    fprintf(out, "%.*f", decimals, value * unit.factor);
    if (isfinite(margin))
        fprintf(out, " \\pm %.*f", decimals,
                fmax(ceil(wide * pow(10, decimals) - 1e-6), 0) / pow(10, decimals) + 0.0);
}

static void put_figure(struct printing *p, const struct table *t, size_t index)
{
    const struct table_row *row = &t->rows[index];
    const struct caption_unit unit = unit_of(t);
    const struct problems *problems = &p->verdict->problems[index];
    const bool two
        = problems_have(problems, PROBLEM_SPLIT_BRAIN) && metric_gains_from_split_brain(t->metric);
    const bool open = (t->of_elections && row->censored > 0)
                      || (flaws_stay_down(problems) && metric_gains_from_split_brain(t->metric));
    fputs(" & $", p->out);
    if (row->count == 0)
        fputs("\\mbox{--}", p->out);
    else if (row->at_least)
        fprintf(p->out, "\\geq %s", caption_number(row->estimate, unit).text);
    else if (t->kind == ESTIMATE_MEAN)
        put_with_margin(p->out, row->estimate,
                        fmax(row->high - row->estimate, row->estimate - row->low), unit);
    else
        fputs(caption_number(row->estimate, unit).text, p->out);
    if (row->count > 0 && t->kind == ESTIMATE_QUANTILE && !row->at_least && row->high > 0)
        fprintf(p->out, "\\ [%s, %s]",
                isfinite(row->low) ? caption_number(row->low, unit).text : "?",
                isfinite(row->high) ? caption_number(row->high, unit).text : "?");
    if (two || open)
        fprintf(p->out, "\\rlap{$^{%s%s}$}", two ? "*" : "", open ? "\\dagger" : "");
    fputc('$', p->out);
    p->split_brain |= two;
    p->open |= open;
}

static void put_change(const struct printing *p, const struct table *t, size_t index,
                       const struct table_row *base)
{
    const struct difference d = table_difference(t, &t->rows[index], base);
    fputs(" &", p->out);
    if (!d.known || isinf(d.margin) || base == &t->rows[index])
        return;
    fputs(d.mean > 0 ? " $+" : " $", p->out);
    put_with_margin(p->out, d.mean, d.margin, unit_of(t));
    fputc('$', p->out);
}

/* ---- Tables ---------------------------------------------------------------------------------- */

static void begin_table(FILE *out, unsigned labels, unsigned figures)
{
    fputs("\\begin{tabular}{", out);
    for (unsigned i = 0; i < labels; i++)
        fputc('l', out);
    for (unsigned i = 0; i < figures; i++)
        fputc('r', out);
    fputs("}\n\\hline\n", out);
}

static void put_across(FILE *out, unsigned columns, char alignment, const char *text)
{
    fprintf(out, "\\multicolumn{%u}{%c}{", columns, alignment);
    latex_put_text(out, text);
    fputs("} \\\\\n", out);
}

/* A heading has two lines, so that the table stays narrow. */
static void put_heading(const struct printing *p, const char *text)
{
    const char *space = strchr(text + strlen(text) / 3, ' ');
    fputs(" & \\shortstack[r]{\\strut ", p->out);
    if (space != NULL) {
        latex_put_text(p->out, arena_format(p->arena, "%.*s", (int) (space - text), text));
        fputs("\\\\\\strut ", p->out);
    }
    latex_put_text(p->out, space != NULL ? space + 1 : text);
    fputc('}', p->out);
}

static unsigned put_variants(struct printing *p, const struct table *tables, unsigned count,
                             const char *baseline)
{
    const unsigned figures = baseline != NULL ? 2 * count : count;
    begin_table(p->out, 1, figures);
    latex_put_text(p->out, strcmp(tables->heading, "variant") == 0 ? "Variant" : tables->heading);
    for (unsigned k = 0; k < count; k++) {
        put_heading(p, heading_of(p, &tables[k]));
        if (baseline != NULL)
            put_heading(p, "Mean change per run");
    }
    fputs(" \\\\\n\\hline\n", p->out);
    for (size_t i = 0; i < tables[0].count; i++) {
        const char *name = tables[0].rows[i].short_name;
        latex_put_text(p->out, *name == '\0' ? "(all)" : caption_variant(p->arena, name));
        for (unsigned k = 0; k < count; k++) {
            put_figure(p, &tables[k], i);
            if (baseline != NULL)
                put_change(p, &tables[k], i, table_find(&tables[k], baseline));
        }
        fputs(" \\\\\n", p->out);
    }
    fputs("\\hline\n", p->out);
    return figures + 1;
}

static unsigned put_curves(struct printing *p, const struct table *tables, unsigned count)
{
    const struct curves *c = &p->verdict->grid;
    begin_table(p->out, 1, c->value_count);
    latex_put_text(p->out, caption_key(p->arena, c->key));
    for (unsigned at = 0; at < c->value_count; at++) {
        fputs(" & ", p->out);
        latex_put_text(p->out, c->values[at]);
    }
    fputs(" \\\\\n\\hline\n", p->out);
    for (const struct table *t = tables; t < tables + count; t++) {
        fputs(" & ", p->out);
        put_across(p->out, c->value_count, 'c', heading_of(p, t));
        for (unsigned i = 0; i < c->count; i++) {
            latex_put_text(p->out, c->names[i]);
            for (unsigned at = 0; at < c->value_count; at++)
                put_figure(p, t, curves_group(c, i, at));
            fputs(" \\\\\n", p->out);
        }
        fputs("\\hline\n", p->out);
    }
    return c->value_count + 1;
}

/* Each setting of a series has a line of its heading. */
static void put_series_name(const struct printing *p, unsigned curve)
{
    const struct factors *f = &p->verdict->factors;
    const uint32_t group = curves_group(&p->verdict->grid, curve, 0);
    const char *before = "\\shortstack[r]{\\strut ";
    if (factors_count(f, FACTOR_SERIES) < 2) {
        latex_put_text(p->out, p->verdict->grid.names[curve]);
        return;
    }
    for (const struct factor *one = f->all; one < f->all + f->count; one++) {
        if (one->role != FACTOR_SERIES)
            continue;
        fputs(before, p->out);
        latex_put_text(p->out, factor_caption(one, one->of_group[group], p->arena));
        before = "\\\\\\strut ";
    }
    fputc('}', p->out);
}

static unsigned put_blocks(struct printing *p, const struct table *tables, unsigned count)
{
    const struct curves *c = &p->verdict->grid;
    const struct factor *labels[FACTORS_MAX];
    const unsigned label_count = factors_of_rows(&p->verdict->factors, labels);
    begin_table(p->out, label_count, c->count);
    for (unsigned k = 0; k < label_count; k++) {
        fputs(k > 0 ? " & " : "", p->out);
        latex_put_text(p->out, caption_key(p->arena, labels[k]->key));
    }
    for (unsigned i = 0; i < c->count; i++) {
        fputs(" & ", p->out);
        put_series_name(p, i);
    }
    fputs(" \\\\\n\\hline\n", p->out);
    for (const struct table *t = tables; t < tables + count; t++) {
        for (unsigned k = 0; k < label_count; k++)
            fputs(" & ", p->out);
        put_across(p->out, c->count, 'c', heading_of(p, t));
        for (unsigned at = 0; at < c->value_count; at++) {
            for (unsigned k = 0; k < label_count; k++) {
                fputs(k > 0 ? " & " : "", p->out);
                latex_put_text(p->out, curves_row_label(c, labels[k], at));
            }
            for (unsigned i = 0; i < c->count; i++)
                put_figure(p, t, curves_group(c, i, at));
            fputs(" \\\\\n", p->out);
        }
        fputs("\\hline\n", p->out);
    }
    return label_count + c->count;
}

bool latex_has_blocks(const struct verdict *verdict, const char *baseline)
{
    const bool has_named_rows = curves_are_named(&verdict->grid) && verdict->grid.count > 1;
    return baseline == NULL && (verdict->grid.has_blocks || has_named_rows);
}

/* Returns the number of columns. */
static unsigned put_values(struct printing *p, const struct table *tables, unsigned count,
                           const char *baseline)
{
    if (latex_has_blocks(p->verdict, baseline))
        return put_blocks(p, tables, count);
    if (p->verdict->grid.key != NULL && baseline == NULL)
        return put_curves(p, tables, count);
    return put_variants(p, tables, count, baseline);
}

static void put_note(FILE *out, unsigned columns, const char *sign, const char *text)
{
    fprintf(out, "\\multicolumn{%u}{l}{\\footnotesize %s", columns, sign);
    latex_put_text(out, text);
    fputs("} \\\\\n", out);
}

void latex_print(FILE *out, struct arena *arena, const struct verdict *verdict,
                 const struct table *tables, unsigned count, const char *baseline)
{
    struct printing p = {.out = out, .arena = arena, .verdict = verdict};
    char words[WORDING_TEXT_MAX];
    uint64_t least = UINT64_MAX, most = 0;
    for (size_t i = 0; i < tables[0].count; i++) {
        least = tables[0].rows[i].runs < least ? tables[0].rows[i].runs : least;
        most = tables[0].rows[i].runs > most ? tables[0].rows[i].runs : most;
    }
    put_comment(out, verdict->text);
    const unsigned columns = put_values(&p, tables, count, baseline);
    put_note(
        out, columns, "",
        arena_format(arena, "%s%s each, with 95 %% confidence intervals.",
                     least < most ? phrase_format("%s to ", phrase_count(least).text).text : "",
                     phrase_counted(most, "run").text));
    if (verdict->interval == INTERVAL_STANDARD)
        put_note(out, columns, "",
                 baseline == NULL ? "Intervals of means: Student's t."
                                  : "Intervals of means, but not of changes: Student's t.");
    for (unsigned k = 0; k < count; k++)
        if (caption_remark(tables[k].metric) != NULL)
            put_note(out, columns, "",
                     wording_text(words, &tables->wording, caption_remark(tables[k].metric)));
    if (p.split_brain)
        put_note(out, columns, "$^*$",
                 wording_text(words, &tables->wording, "Split brain occurred."));
    if (p.open)
        put_note(out, columns, "$^\\dagger$",
                 "An outage or an election lasted to the end of a run.");
    fputs("\\end{tabular}\n", out);
}
