/* The overview as a grid: a row for each setup, and a column for each value of a condition. A cell
 * has one metric, and a sign for its star and for each of its problems. Conditions with names are
 * the rows instead, and their cells have words for the problems. */
#include <limits.h>
#include <math.h>
#include <string.h>

#include "analysis/base/json.h"
#include "analysis/base/markdown.h"
#include "analysis/base/palette.h"
#include "analysis/base/text.h"
#include "analysis/compare/layout/overview.h"
#include "analysis/compare/variants/captions.h"

#define VALUES_MAX (GRID_COLUMNS_MAX - 2u) /* in one table, beside the names and the timeouts */

static int room(void)
{
    return text_columns() == INT_MAX ? PIPE_COLUMNS : text_columns();
}

/* ---- Values of a condition as columns -------------------------------------------------------- */

static const char *signs_of(const struct overview *o, uint32_t group)
{
    const char *signs = "";
    for (const struct overview_column *c = o->columns; c < o->columns + o->column_count; c++) {
        const struct overview_cell *cell = &c->cells[group];
        if (c->sign != NULL && (cell->is_problem || strcmp(cell->value, c->sign) == 0))
            signs = builder_format(o->arena, "%s%s", signs, c->sign);
    }
    return signs;
}

/* The values of a column end in line, and the signs follow them. */
static int signs_width(const struct overview *o, unsigned at)
{
    size_t widest = 0;
    for (unsigned i = 0; i < o->verdict->grid.count; i++) {
        const size_t width = strlen(signs_of(o, curves_group(&o->verdict->grid, i, at)));
        widest = width > widest ? width : widest;
    }
    return (int) widest;
}

struct phrase overview_timeout(const struct overview *o, unsigned curve)
{
    double longest = 0;
    for (unsigned at = 0; at < o->verdict->grid.value_count; at++)
        longest
            = fmax(longest, o->verdict->facts[curves_group(&o->verdict->grid, curve, at)].timeout);
    return longest > 0 ? phrase_seconds(longest) : phrase_format("-");
}

/* The room for signs would leave blanks at the ends of lines. */
static void write_trimmed(FILE *out, const char *lines)
{
    while (*lines != '\0') {
        const size_t whole = strcspn(lines, "\n");
        size_t length = whole;
        while (length > 0 && lines[length - 1] == ' ')
            length--;
        fprintf(out, "%.*s\n", (int) length, lines);
        lines += whole + (lines[whole] == '\n');
    }
}

static void write_values(FILE *out, const struct overview *o, unsigned first, unsigned count)
{
    const struct curves *c = &o->verdict->grid;
    const bool has_timeouts = o->has_timeouts && first + count == c->value_count;
    char alignment[GRID_COLUMNS_MAX + 1] = "l";
    int widths[VALUES_MAX] = {0};
    memset(alignment + 1, 'r', count + has_timeouts);
    struct grid g = {o->arena, alignment, .heading_count = 1};
    grid_add(&g, "%s", caption_key(o->arena, c->key));
    for (unsigned k = 0; k < count; k++) {
        widths[k] = signs_width(o, first + k);
        grid_add(&g, "%s%*s", c->values[first + k], widths[k], "");
    }
    if (has_timeouts)
        grid_add(&g, "longest timeout");
    for (unsigned i = 0; i < c->count; i++) {
        grid_add(&g, "%s", c->names[i]);
        for (unsigned k = 0; k < count; k++) {
            const uint32_t group = curves_group(c, i, first + k);
            grid_add(&g, "%s%-*s", o->grid.cells[group].value, widths[k], signs_of(o, group));
        }
        if (has_timeouts)
            grid_add(&g, "%s", overview_timeout(o, i).text);
    }
    struct builder b;
    grid_write_text(builder_open(&b, o->arena), &g, room());
    write_trimmed(out, builder_close(&b));
}

/* ---- Named conditions as rows ---------------------------------------------------------------- */

struct cell_findings overview_findings(const struct overview *o, uint32_t group)
{
    struct cell_findings f = {.count = 0};
    unsigned total = 0;
    for (enum severity severity = 0; severity < SEVERITY_COUNT; severity++)
        for (size_t i = 0; i < o->column_count + (o->grid.cells != NULL); i++) {
            const struct overview_column *c = i < o->column_count ? &o->columns[i] : &o->grid;
            const struct cell_finding *own = &c->cells[group].finding;
            if (own->words != NULL && own->severity == severity && total++ < FINDINGS_MAX)
                f.all[f.count++] = *own;
        }
    if (total > FINDINGS_MAX)
        f.all[FINDINGS_MAX - 1].words
            = builder_format(o->arena, "and %u more", total - FINDINGS_MAX + 1);
    return f;
}

/* The findings of a cell stand beside its value, or each on a line below it. */
struct named_part {
    const struct overview *overview;
    enum grid_form form;
    struct palette palette;
    unsigned first, count; /* of the curves */
    bool is_stacked;
};

static const char *finding_text(const struct named_part *p, const struct cell_finding *f)
{
    const bool is_doubt = f->severity == SEVERITY_DOUBT;
    struct builder b;
    FILE *out = builder_open(&b, p->overview->arena);
    if (p->form == GRID_AS_HTML) {
        fputs(is_doubt ? "<small>" : "<br><mark>", out);
        xml_escape(out, f->words);
        fputs(is_doubt ? "</small>" : "</mark>", out);
    } else {
        fprintf(out, "%s%s%s%s", p->is_stacked ? "" : ", ",
                is_doubt ? p->palette.doubt : p->palette.bad, f->words, p->palette.plain);
    }
    return builder_close(&b);
}

/* Line 0 has the value, which is no text of a user. "" after the last line. */
static const char *cell_line(const struct named_part *p, uint32_t group, unsigned line)
{
    const struct overview *o = p->overview;
    const struct cell_findings f = overview_findings(o, group);
    if (line > 0)
        return p->is_stacked && line <= f.count ? finding_text(p, &f.all[line - 1]) : "";
    const char *text = builder_format(o->arena, "%s%s", o->grid.cells[group].value,
                                      o->verdict->is_best[group] ? "*" : "");
    for (unsigned i = 0; !p->is_stacked && i < f.count; i++)
        text = builder_format(o->arena, "%s%s", text, finding_text(p, &f.all[i]));
    return text;
}

static void add_condition(struct grid *g, const struct named_part *p, unsigned at)
{
    const struct curves *c = &p->overview->verdict->grid;
    unsigned lines = 1;
    for (unsigned k = 0; p->is_stacked && k < p->count; k++) {
        const unsigned own
            = overview_findings(p->overview, curves_group(c, p->first + k, at)).count;
        lines = own + 1 > lines ? own + 1 : lines;
    }
    for (unsigned line = 0; line < lines; line++) {
        GRID_CELL(g, .text = line == 0 ? c->values[at] : "");
        for (unsigned k = 0; k < p->count; k++) {
            const char *text = cell_line(p, curves_group(c, p->first + k, at), line);
            GRID_CELL(g, .text = text, .markup = p->form == GRID_AS_HTML ? text : NULL);
        }
    }
}

static struct grid grid_of(const struct named_part *p)
{
    const struct overview *o = p->overview;
    const struct curves *c = &o->verdict->grid;
    static const char left[GRID_COLUMNS_MAX + 1] = "llllllllllllllll";
    struct grid g = {o->arena, left + GRID_COLUMNS_MAX - (p->count + 1), .heading_count = 1,
                     .labelled = true};
    GRID_CELL(&g, .text = p->form == GRID_AS_TEXT ? "" : "condition");
    for (unsigned k = 0; k < p->count; k++)
        GRID_CELL(&g, .text = c->names[p->first + k]);
    for (unsigned at = 0; at < c->value_count; at++)
        add_condition(&g, p, at);
    if (o->has_timeouts) {
        GRID_CELL(&g, .text = "(longest timeout)");
        for (unsigned k = 0; k < p->count; k++)
            grid_add(&g, "%s", overview_timeout(o, p->first + k).text);
    }
    return g;
}

static bool fits(const struct grid *g, int width)
{
    struct builder b;
    grid_write_text(builder_open(&b, g->arena), g, width);
    return strstr(builder_close(&b), "\n\n") == NULL; /* an empty line begins a second part */
}

/* Text that is too wide stacks its cells, and then leaves curves to the next part. */
static struct grid fitted_grid(struct named_part *p)
{
    struct grid g = grid_of(p);
    while (!fits(&g, room()) && (!p->is_stacked || p->count > 1)) {
        p->count -= p->is_stacked;
        p->is_stacked = true;
        g = grid_of(p);
    }
    return g;
}

/* Returns how many of the `count` curves it has written. */
static unsigned write_names(FILE *out, const struct overview *o, enum grid_form form,
                            unsigned first, unsigned count)
{
    struct named_part p = {o, form, form == GRID_AS_TEXT ? palette_for(out) : palette(false), first,
                           .count = count};
    const struct grid g = form == GRID_AS_TEXT ? fitted_grid(&p) : grid_of(&p);
    if (form == GRID_AS_HTML)
        grid_write_html(out, &g, o->grid.heading, "labelled");
    else if (form == GRID_AS_MARKDOWN)
        grid_write_markdown(out, &g);
    else
        grid_write_text(out, &g, room());
    return p.count;
}

/* ---- The whole ------------------------------------------------------------------------------- */

static const char *legend_of(const struct overview *o)
{
    const char *legend = "";
    for (const struct overview_column *c = o->columns; c < o->columns + o->column_count; c++) {
        const bool is_shown
            = c->sign != NULL && (!overview_has_named_grid(o) || strcmp(c->sign, "*") == 0);
        if (is_shown)
            legend = builder_format(o->arena, "%s%s%s %s", legend, *legend == '\0' ? "" : ", ",
                                    c->sign, c->heading);
    }
    return legend;
}

void overview_write_grid(FILE *out, const struct overview *o, enum grid_form form)
{
    const bool is_named = overview_has_named_grid(o);
    const unsigned total = is_named ? o->verdict->grid.count : o->verdict->grid.value_count;
    const char *legend = legend_of(o);
    sim_assert(is_named || form == GRID_AS_TEXT);
    if (form == GRID_AS_HTML)
        fprintf(out, "<p><b>%s</b> (%s)</p>\n", o->grid.heading, verdict_runs(o->groups).text);
    else
        fprintf(out, form == GRID_AS_MARKDOWN ? "%s:\n\n" : "%s:\n", o->grid.heading);
    for (unsigned first = 0, count; first < total; first += count) {
        count = total - first < VALUES_MAX ? total - first : VALUES_MAX;
        fputs(first > 0 ? "\n" : "", out);
        if (is_named)
            count = write_names(out, o, form, first, count);
        else
            write_values(out, o, first, count);
    }
    if (*legend == '\0')
        return;
    if (form == GRID_AS_HTML) {
        fprintf(out, "<p class=\"note\">%s</p>", legend);
    } else if (form == GRID_AS_MARKDOWN) {
        fputc('\n', out);
        markdown_escape(out, legend);
    } else {
        text_fit(out, builder_format(o->arena, "  %s", legend), text_columns_up_to(PIPE_COLUMNS));
    }
    fputc('\n', out);
}
