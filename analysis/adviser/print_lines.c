/* Collects the labelled lines of an advice, and prints them. */
#include "analysis/adviser/print.h"

#include <limits.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/palette.h"
#include "analysis/base/text.h"

#define LINE_LABEL_ROW(name, word, start) {(word), (start)},
static const struct label_words {
    const char *word, *start;
} label_words[] = {LINE_LABELS(LINE_LABEL_ROW)};

void advice_add_line(struct advice_lines *lines, enum line_label label, const char *text)
{
    const bool has_grid = lines->grid.cell_count > 0;
    const unsigned first = has_grid ? lines->before_grid : lines->printed;
    if (*text == '\0' || lines->count == ADVICE_LINES_MAX)
        return;
    unsigned at = lines->count++;
    for (; line_label_is_further(label) && at > first && lines->all[at - 1].label > label; at--)
        lines->all[at] = lines->all[at - 1];
    lines->all[at] = (struct advice_line){label, text};
    if (!has_grid)
        lines->before_grid = lines->count;
}

/* ---- Output ---------------------------------------------------------------------------------- */

/* People copy options and commands, and text_out() would break their line. */
static bool is_copied(enum line_label label)
{
    return label == LABELLED_FIX || label == LABELLED_TRADE || label == LABELLED_HELPS
           || label == LABELLED_SEE_ONE;
}

static void print_lines(FILE *out, const struct advice_lines *lines, unsigned first, unsigned end)
{
    const char *before = "";
    for (const struct advice_line *line = lines->all + first; line < lines->all + end; line++) {
        const struct label_words *words = &label_words[line->label];
        FILE *to = is_copied(line->label) && out == text_out() ? stdout : out;
        if (line->label == LABELLED_FAIL)
            palette_put_verdict(to, palette_for(to), words->word, LABEL_WIDTH);
        else
            fprintf(to, "%-*s", LABEL_WIDTH, strcmp(before, words->word) == 0 ? "" : words->word);
        fprintf(to, "%s%s\n", words->start, line->text);
        before = words->word;
    }
}

void advice_print_ahead(FILE *out, struct advice_lines *lines)
{
    print_lines(out, lines, lines->printed, lines->before_grid);
    lines->printed = lines->before_grid;
    (void) fflush(out);
    (void) fflush(stdout);
}

/* A table that has no room there begins at the margin. Its headings are as wide as any row. */
static void print_below_label(FILE *out, const struct grid *grid)
{
    const int indent = LABEL_WIDTH - 2;
    struct builder b;
    grid_write_text(builder_open(&b, grid->arena), grid, INT_MAX);
    const char *text = builder_close(&b);
    if ((int) strcspn(text, "\n") + indent <= text_columns())
        text_indent(out, text, indent);
    else
        grid_write_text(out, grid, text_columns());
}

void advice_print_lines(FILE *out, const struct advice_lines *lines)
{
    print_lines(out, lines, lines->printed, lines->before_grid);
    if (lines->grid.cell_count > 0 && lines->is_brief) {
        print_below_label(out, &lines->grid);
    } else if (lines->grid.cell_count > 0) {
        fputc('\n', out);
        grid_write_text(out, &lines->grid, text_columns());
        fputs(lines->before_grid < lines->count ? "\n" : "", out);
    }
    print_lines(out, lines, lines->before_grid, lines->count);
}

const char *advice_line_words(struct advice_search *search, const struct advice_line *line)
{
    const struct label_words *words = &label_words[line->label];
    return arena_format(&search->arena, "%s%s %s%s", words->word,
                        line->label == LABELLED_KEEP ? "" : ":", words->start, line->text);
}

const char *advice_sentences(struct advice_search *search, const struct advice_lines *lines,
                             unsigned first, unsigned end, const char *between)
{
    struct builder b;
    FILE *out = builder_open(&b, &search->arena);
    for (unsigned i = first; i < end; i++)
        fprintf(out, "%s%s.", i > first ? between : "", advice_line_words(search, &lines->all[i]));
    return builder_close(&b);
}
