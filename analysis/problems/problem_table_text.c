/* Prints the summary as text. */
#include <string.h>

#include "analysis/base/palette.h"
#include "analysis/base/text.h"
#include "analysis/problems/problem_table.h"

#define LABEL_GAP 2
#define MARK_WIDTH 2

/* The length of the part of a line that fits into the width, up to a blank. */
static int fitting(const char *line, int width)
{
    const int length = (int) strcspn(line, "\n");
    for (int at = width; length > width && at > 0; at--)
        if (line[at] == ' ')
            return at;
    return length;
}

static void print_row(FILE *out, const struct problem_row *row, int label_width,
                      struct problem_style style)
{
    const struct palette p = row->runs > 0 ? palette_for(out) : palette(false);
    const int margin = style.indent + MARK_WIDTH + label_width;
    fprintf(out, "%*s%s%-*s%-*s%s", style.indent, "", p.bad, MARK_WIDTH, row->runs > 0 ? "!" : "",
            label_width, row->label, p.plain);
    const char *text = row->brief != NULL && !style.all_remarks ? row->brief : row->text;
    for (const char *line = text; *line != '\0';) {
        const int length = fitting(line, text_columns_up_to(100) - margin);
        fprintf(out, "%*s%.*s\n", line == text ? 0 : margin, "", length, line);
        line += length + (line[length] != '\0');
    }
}

void problem_rows_print(FILE *out, const struct problem_row *rows, size_t count,
                        struct problem_style style)
{
    int width = 0;
    for (size_t i = 0; i < count; i++)
        if ((int) strlen(rows[i].label) > width)
            width = (int) strlen(rows[i].label);
    for (size_t i = 0; i < count; i++)
        print_row(out, &rows[i], width + LABEL_GAP, style);
}

void problem_table_print(FILE *out, const struct problem_table *table, struct problem_style style)
{
    problem_rows_print(out, table->rows, table->count, style);
}

const char *problem_hint(char text[PROBLEM_HINT_MAX], const struct problem_row *row)
{
    sim_assert(row->missing_expectation != NULL);
    (void) snprintf(text, PROBLEM_HINT_MAX,
                    "No expectation forbids %s. To fail on %s, add `%s` to `expect`.",
                    problem_labels[row->topic], row->topic == TOPIC_LOST_WRITES ? "them" : "it",
                    row->missing_expectation);
    return text;
}

void problem_table_print_hints(FILE *out, const struct problem_table *table, int indent)
{
    char text[PROBLEM_HINT_MAX];
    for (unsigned i = 0; i < table->problem_count; i++)
        if (table->rows[i].missing_expectation != NULL)
            fprintf(out, "%*s%s\n", indent, "", problem_hint(text, &table->rows[i]));
}
