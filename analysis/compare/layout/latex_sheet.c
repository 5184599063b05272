#include "analysis/compare/layout/latex_sheet.h"

#include <ctype.h>
#include <math.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/latex_text.h"
#include "scenarios/language/text/ascii.h"

/* Widths are in points, for the class `article` with its default font. */
#define PAGE_WIDTH 345.0
#define COLUMN_PADDING 12.0
#define OPERATOR_WIDTH 12.3 /* \pm or \geq, with the space around it */
#define FOOTNOTE_SCALE 0.85

/* ---- Cells ----------------------------------------------------------------------------------- */

FILE *sheet_begin_cell(struct sheet *s)
{
    if (s->filled == 0) {
        const struct sheet_row row = {.cells = (const char **) arena_array(
                                          s->arena, s->labels + s->values, sizeof *row.cells)};
        ARRAY_APPEND(s->arena, s->rows, s->row_count, row);
    }
    return builder_open(&s->cell, s->arena);
}

void sheet_end_cell(struct sheet *s)
{
    s->rows[s->row_count - 1].cells[s->filled] = builder_close(&s->cell);
    s->filled = (s->filled + 1) % (s->labels + s->values);
}

void sheet_add_text(struct sheet *s, const char *text)
{
    latex_put_text(sheet_begin_cell(s), text);
    sheet_end_cell(s);
}

void sheet_add_title(struct sheet *s, const char *text)
{
    latex_put_text(builder_open(&s->cell, s->arena), text);
    const struct sheet_row row = {.title = builder_close(&s->cell)};
    ARRAY_APPEND(s->arena, s->rows, s->row_count, row);
}

void sheet_add_rule(struct sheet *s)
{
    s->rows[s->row_count - 1].has_rule = true;
}

/* ---- Widths ---------------------------------------------------------------------------------- */

static double character_width(char c, bool is_math)
{
    if (strchr("{}$^", c) != NULL || (c == ' ' && is_math))
        return 0;
    if (c == ',' && is_math)
        return 4.5;
    if (strchr(".,:[]il", c) != NULL)
        return 2.8;
    if (strchr(" ()fjrst", c) != NULL)
        return 3.9;
    if (strchr("%+-=mw", c) != NULL || isupper((unsigned char) c))
        return 8;
    return isdigit((unsigned char) c) ? 5 : 5.3;
}

/* An estimate for the longest line of a cell. */
static double width_of(const char *latex)
{
    double longest = 0, line = 0;
    bool is_math = false;
    for (const char *at = latex; *at != '\0'; at++) {
        if (starts_with(at, "\\rlap")) /* it ends a cell, and takes no space */
            break;
        if (*at != '\\') {
            is_math ^= *at == '$';
            line += character_width(*at, is_math);
        } else if (starts_with(at, "\\pm") || starts_with(at, "\\geq")) {
            line += OPERATOR_WIDTH;
            at += strcspn(at, " ") - 1;
        } else if (isalpha((unsigned char) at[1])) {
            while (isalpha((unsigned char) at[1]))
                at++;
            at += starts_with(at + 1, "[r]") ? strlen("[r]") : at[1] == ' ';
        } else if (at[1] != '\0') {
            at++;
            line = *at == '\\' ? 0 : line + character_width(*at, false);
        }
        longest = fmax(longest, line);
    }
    return longest;
}

static double column_width(const struct sheet *s, unsigned column)
{
    double width = 0;
    for (const struct sheet_row *row = s->rows; row < s->rows + s->row_count; row++)
        if (row->cells != NULL)
            width = fmax(width, width_of(row->cells[column]));
    return width + COLUMN_PADDING;
}

static double folded_width(const struct sheet *s, unsigned per_part)
{
    double width = 0;
    for (unsigned i = 0; i < s->labels; i++)
        width += column_width(s, i);
    for (unsigned i = 0; i < per_part; i++) {
        double widest = 0;
        for (unsigned k = i; k < s->values; k += per_part)
            widest = fmax(widest, column_width(s, s->labels + k));
        width += widest;
    }
    return width;
}

/* The number of values in each of the fewest parts that fit the page. */
static unsigned values_per_part(const struct sheet *s)
{
    const unsigned groups = s->values / s->together;
    for (unsigned parts = 1; parts < groups; parts++) {
        const unsigned per_part = (groups + parts - 1) / parts * s->together;
        if (folded_width(s, per_part) <= PAGE_WIDTH)
            return per_part;
    }
    return s->together;
}

/* ---- Printing -------------------------------------------------------------------------------- */

static void put_cell(FILE *out, const char *cell)
{
    fprintf(out, *cell == '\0' ? " &%s" : " & %s", cell);
}

static void put_row(FILE *out, const struct sheet *s, const struct sheet_row *row, unsigned first,
                    unsigned count)
{
    if (row->title != NULL) {
        for (unsigned i = 0; i < s->labels; i++)
            fputs(" & ", out);
        fprintf(out, "\\multicolumn{%u}{c}{%s}", count, row->title);
    } else {
        fputs(row->cells[0], out);
        for (unsigned i = 1; i < s->labels; i++)
            put_cell(out, row->cells[i]);
        for (unsigned i = first; i < first + count; i++)
            put_cell(out, row->cells[s->labels + i]);
    }
    fputs(row->has_rule ? " \\\\\n\\hline\n" : " \\\\\n", out);
}

unsigned sheet_print(FILE *out, const struct sheet *s)
{
    const unsigned per_part = values_per_part(s);
    fputs("\\begin{tabular}{", out);
    for (unsigned i = 0; i < s->labels + per_part; i++)
        fputc(i < s->labels ? 'l' : 'r', out);
    fputs("}\n", out);
    for (unsigned first = 0; first < s->values; first += per_part) {
        const unsigned left = s->values - first;
        fputs(first == 0 ? "\\hline\n" : "\\noalign{\\medskip}\n\\hline\n", out);
        for (const struct sheet_row *row = s->rows; row < s->rows + s->row_count; row++)
            put_row(out, s, row, first, left < per_part ? left : per_part);
    }
    return s->labels + per_part;
}

void sheet_print_note(FILE *out, unsigned columns, const char *sign, const char *text)
{
    const double room = PAGE_WIDTH - COLUMN_PADDING;
    if (FOOTNOTE_SCALE * (width_of(sign) + width_of(text)) <= room)
        fprintf(out, "\\multicolumn{%u}{l}{\\footnotesize %s", columns, sign);
    else
        fprintf(out, "\\multicolumn{%u}{p{%.0fpt}}{\\footnotesize %s", columns, room, sign);
    latex_put_text(out, text);
    fputs("} \\\\\n", out);
}
