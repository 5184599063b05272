#include "analysis/base/grid.h"

#include <ctype.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/json.h"
#include "analysis/base/markdown.h"
#include "analysis/base/text.h"
#include "sim/assert.h"

#define GAP 2

/* ---- Cells ----------------------------------------------------------------------------------- */

static unsigned column_count(const struct grid *g)
{
    const size_t count = strlen(g->alignment);
    sim_assert(count > 0 && count <= GRID_COLUMNS_MAX);
    return (unsigned) count;
}

static size_t row_count(const struct grid *g)
{
    sim_assert(g->cell_count % column_count(g) == 0);
    return g->cell_count / column_count(g);
}

static const char *text_at(const struct grid *g, size_t row, unsigned column)
{
    return g->cells[row * column_count(g) + column].text;
}

void grid_add_cell(struct grid *g, const struct grid_cell *cell)
{
    ARRAY_APPEND(g->arena, g->cells, g->cell_count, *cell);
    if (cell->text == NULL)
        g->cells[g->cell_count - 1].text = "";
}

void grid_add(struct grid *g, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    GRID_CELL(g, .text = arena_format_list(g->arena, format, arguments));
    va_end(arguments);
}

void grid_add_row(struct grid *g, const char *const *texts)
{
    for (; *texts != NULL; texts++)
        grid_add(g, "%s", *texts);
    while (g->cell_count % column_count(g) != 0)
        grid_add(g, "%s", "");
}

/* ---- Plain text ------------------------------------------------------------------------------ */

struct layout {
    int widths[GRID_COLUMNS_MAX]; /* with the gap before the column; 0: left out */
    bool names_above;  /* the first column is so wide that its cells get their own lines */
    unsigned from, to; /* the other columns of the part that is being printed */
};

static int measure(const struct grid *g, unsigned column)
{
    int widest = g->least_widths == NULL ? 0 : g->least_widths[column];
    bool any = false;
    for (size_t row = 0; row < row_count(g); row++) {
        const int width = text_width(text_at(g, row, column));
        any = any || (row >= g->heading_count && width > 0);
        widest = width > widest ? width : widest;
    }
    return any ? GAP + widest : 0;
}

static void print_row(FILE *out, const struct grid *g, const struct layout *l, size_t row)
{
    int owed = 0; /* spaces wait for the next text, so that no line ends in spaces */
    for (unsigned c = 0; c < l->to; c = c == 0 ? l->from : c + 1) {
        const char *cell = text_at(g, row, c);
        if (c == 0 && l->names_above) {
            if (row >= g->heading_count)
                fprintf(out, "%*s%s\n", GAP, "", cell);
            cell = "";
        }
        if (l->widths[c] == 0 || *cell == '\0') {
            owed += l->widths[c];
            continue;
        }
        const int spare = l->widths[c] - text_width(cell),
                  before = g->alignment[c] == 'r' ? spare : GAP;
        fprintf(out, "%*s%s", owed + before, "", cell);
        owed = spare - before;
    }
    fputc('\n', out);
}

void grid_write_text(FILE *out, const struct grid *g, int width)
{
    const unsigned count = column_count(g);
    struct layout l = {0};
    for (unsigned c = 0; c < count; c++) {
        l.widths[c] = measure(g, c);
        l.names_above = l.names_above || (c > 0 && l.widths[0] + l.widths[c] > width);
    }
    if (l.names_above)
        l.widths[0] = GAP;
    for (l.from = 1; l.from < count; l.from = l.to) {
        int used = l.widths[0] + l.widths[l.from];
        for (l.to = l.from + 1;
             l.to < count && (l.widths[l.to] == 0 || used + l.widths[l.to] <= width); l.to++)
            used += l.widths[l.to];
        if (l.from > 1)
            fputc('\n', out);
        for (size_t row = 0; row < row_count(g); row++)
            print_row(out, g, &l, row);
    }
}

/* ---- Markdown and HTML ----------------------------------------------------------------------- */

void grid_write_markdown(FILE *out, const struct grid *g)
{
    sim_assert(g->heading_count == 1);
    for (size_t row = 0; row < row_count(g); row++) {
        for (unsigned c = 0; c < column_count(g); c++)
            markdown_cell(out, text_at(g, row, c));
        for (unsigned c = 0; row == 0 && c < column_count(g); c++)
            fprintf(out, "%s| ---%s ", c == 0 ? "|\n" : "",
                    g->aligns_markdown && g->alignment[c] == 'r' ? ":" : "");
        fputs("|\n", out);
    }
}

/* Writes nothing if `text` is NULL. */
static void write_between(FILE *out, const char *before, const char *text, const char *after)
{
    if (text == NULL)
        return;
    fputs(before, out);
    xml_escape(out, text);
    fputs(after, out);
}

/* A setting such as `raft.pre_vote=true` has no space at which a narrow column could wrap it. */
static void write_settings(FILE *out, struct arena *arena, const char *text)
{
    fputc('>', out);
    while (*text != '\0') {
        size_t length = strcspn(text, ".=");
        length += text[length] != '\0';
        xml_escape(out, arena_format(arena, "%.*s", (int) length, text));
        text += length;
        fputs(isalpha((unsigned char) *text) ? "<wbr>" : "", out);
    }
}

static void write_html_cell(FILE *out, const struct grid *g, size_t row, unsigned column)
{
    const struct grid_cell *cell = &g->cells[row * column_count(g) + column];
    const bool of_column = row < g->heading_count, of_row = g->labelled && column == 0;
    fputs(of_column ? "<th scope=\"col\"" : of_row ? "<th scope=\"row\"" : "<td", out);
    if (g->labelled && !of_column && !of_row)
        write_between(out, " data-label=\"", text_at(g, 0, column), "\"");
    if (g->sortable && !of_column)
        write_between(out, " data-value=\"", cell->order != NULL ? cell->order : cell->text, "\"");
    write_between(out, " class=\"", cell->mark, "\"");
    write_between(out, " title=\"", cell->tip, "\"");
    if (cell->markup != NULL)
        fprintf(out, ">%s", cell->markup);
    else if (g->sortable && of_column)
        write_between(out, "><button type=\"button\">", cell->text, "</button>");
    else if (of_column && cell->text != NULL && strchr(cell->text, '=') != NULL)
        write_settings(out, g->arena, cell->text);
    else
        write_between(out, cell->bold ? "><b>" : ">", cell->text, cell->bold ? "</b>" : "");
    write_between(out, " <i>", cell->mark, "</i>");
    write_between(out, "<small>", cell->note, "</small>");
    fputs(of_column || of_row ? "</th>" : "</td>", out);
}

static void write_html_rows(FILE *out, const struct grid *g, size_t first, size_t end)
{
    for (size_t row = first; row < end; row++) {
        fputs("<tr", out);
        write_between(out, " class=\"", g->cells[row * column_count(g)].row_kind, "\"");
        fputc('>', out);
        for (unsigned c = 0; c < column_count(g); c++)
            write_html_cell(out, g, row, c);
        fputs(row < g->heading_count ? "</tr>" : "</tr>\n", out);
    }
}

/* Whether the longest words of the columns fit side by side on a phone. A row's label can wrap
 * anywhere. */
static bool fits_phone(const struct grid *g)
{
    enum { PHONE_CHARACTERS = 54, LABEL_CHARACTERS = 7 };
    size_t width = g->labelled ? LABEL_CHARACTERS : 0;
    for (unsigned column = g->labelled ? 1 : 0; column < column_count(g); column++) {
        size_t longest = 0;
        for (size_t row = 0; row < row_count(g); row++)
            for (const char *word = text_at(g, row, column); word != NULL && *word != '\0';) {
                const size_t length = strcspn(word, " -");
                longest = length > longest ? length : longest;
                word += length + (word[length] != '\0');
            }
        width += longest;
    }
    return width <= PHONE_CHARACTERS;
}

void grid_write_html(FILE *out, const struct grid *g, const char *label, const char *kind)
{
    fputs("<div class=\"wide\" tabindex=\"0\" role=\"region\" aria-label=\"", out);
    xml_escape(out, label);
    fprintf(out, "\">\n<table class=\"%s\"%s>\n<thead>", kind, fits_phone(g) ? "" : " data-wide");
    write_html_rows(out, g, 0, g->heading_count);
    fputs("</thead>\n<tbody>\n", out);
    write_html_rows(out, g, g->heading_count, row_count(g));
    fputs("</tbody>\n</table>\n</div>\n", out);
}
