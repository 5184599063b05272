/* The overview as a grid: a row for each setup, and a column for each value of a condition. A cell
 * has one metric, and a sign for its star and for each of its problems. */
#include <limits.h>
#include <math.h>
#include <string.h>

#include "analysis/base/text.h"
#include "analysis/compare/layout/overview.h"
#include "analysis/compare/variants/captions.h"

#define VALUES_MAX (GRID_COLUMNS_MAX - 2u) /* in one table, beside the names and the timeouts */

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

static struct phrase longest_timeout(const struct overview *o, unsigned row)
{
    double longest = 0;
    for (unsigned at = 0; at < o->verdict->grid.value_count; at++)
        longest
            = fmax(longest, o->verdict->facts[curves_group(&o->verdict->grid, row, at)].timeout);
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

static void write_part(FILE *out, const struct overview *o, unsigned first, unsigned count)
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
            grid_add(&g, "%s", longest_timeout(o, i).text);
    }
    struct builder b;
    grid_write_text(builder_open(&b, o->arena), &g,
                    text_columns() == INT_MAX ? PIPE_COLUMNS : text_columns());
    write_trimmed(out, builder_close(&b));
}

void overview_write_grid(FILE *out, const struct overview *o)
{
    const unsigned count = o->verdict->grid.value_count;
    const char *legend = "";
    fprintf(out, "%s:\n", o->grid.heading);
    for (unsigned first = 0; first < count; first += VALUES_MAX) {
        fputs(first > 0 ? "\n" : "", out);
        write_part(out, o, first, count - first < VALUES_MAX ? count - first : VALUES_MAX);
    }
    for (const struct overview_column *c = o->columns; c < o->columns + o->column_count; c++)
        if (c->sign != NULL)
            legend = builder_format(o->arena, "%s%s%s %s", legend, *legend == '\0' ? "  " : ", ",
                                    c->sign, c->heading);
    if (*legend != '\0') {
        text_fit(out, legend, text_columns_up_to(PIPE_COLUMNS));
        fputc('\n', out);
    }
}
