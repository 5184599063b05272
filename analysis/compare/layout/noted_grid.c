#include "analysis/compare/layout/noted_grid.h"

#include <string.h>

#include "analysis/base/text.h"
#include "sim/assert.h"

#define VALUES_WIDTH_MIN 36 /* with less room beside the names, a table would have many parts */

static void add_heading(struct noted_grid *t, const char *top, const char *bottom)
{
    char words[WORDING_TEXT_MAX];
    const struct phrase text = phrase_format("%s%s%s", top, *top == '\0' ? "" : " ", bottom);
    grid_add(&t->grid, "%s", wording_text(words, t->wording, text.text));
}

struct noted_grid noted_grid_begin(struct arena *arena, enum grid_form form,
                                   const struct wording *wording, const char *first,
                                   const struct heading *headings, unsigned count)
{
    sim_assert(count < GRID_COLUMNS_MAX);
    const bool is_text = form == GRID_AS_TEXT, is_html = form == GRID_AS_HTML;
    const char *alignment = arena_format(arena, "l%.*s", (int) count, "rrrrrrrrrrrrrrr");
    struct noted_grid t = {form, wording, .title = "", .notes = "",
                           .grid = {.arena = arena,
                                    .alignment = alignment,
                                    .heading_count = is_text ? 2 : 1,
                                    .sortable = is_html,
                                    .labelled = is_html}};
    if (is_text) {
        grid_add(&t.grid, "%s", "");
        for (unsigned i = 0; i < count; i++)
            add_heading(&t, "", headings[i].top);
    }
    grid_add(&t.grid, "%s", first);
    for (unsigned i = 0; i < count; i++)
        add_heading(&t, is_text ? "" : headings[i].top, headings[i].bottom);
    return t;
}

void noted_grid_note(struct noted_grid *t, const char *format, ...)
{
    struct builder b;
    FILE *out = builder_open(&b, t->grid.arena);
    va_list arguments;
    fprintf(out, "%s%s", t->notes, *t->notes == '\0' ? "" : " ");
    va_start(arguments, format);
    wording_print_list(out, t->wording, format, arguments);
    va_end(arguments);
    t->notes = builder_close(&b);
}

static void write_text(FILE *out, struct grid g, int width)
{
    const size_t columns = strlen(g.alignment);
    int least_widths[GRID_COLUMNS_MAX] = {0};
    for (size_t i = 0; i < g.cell_count; i += columns)
        if (text_width(g.cells[i].text) > width - VALUES_WIDTH_MIN)
            least_widths[0] = width; /* so each name gets a line of its own */
    g.least_widths = least_widths;
    grid_write_text(out, &g, width);
}

void noted_grid_write(FILE *out, const struct noted_grid *t)
{
    sim_assert(t->form != GRID_AS_HTML);
    struct arena *arena = t->grid.arena;
    fprintf(out, "\n%s:\n", t->title);
    if (t->form == GRID_AS_MARKDOWN) {
        fputc('\n', out);
        grid_write_markdown(out, &t->grid);
        fprintf(out, *t->notes == '\0' ? "%s" : "\n%s\n", t->notes);
        return;
    }
    write_text(out, t->grid, text_columns());
    struct builder b;
    text_fit(builder_open(&b, arena), t->notes, text_columns_up_to(NOTED_COLUMNS) - 2);
    for (const char *line = builder_close(&b); *line != '\0';) {
        const size_t length = strcspn(line, "\n");
        fprintf(out, "  %.*s\n", (int) length, line);
        line += length + (line[length] == '\n');
    }
}
