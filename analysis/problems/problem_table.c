#include "analysis/problems/problem_table.h"

#include <string.h>

#include "analysis/base/palette.h"
#include "analysis/base/text.h"
#include "analysis/problems/problem_rows.h"

#define KEY(name, key, label) key,
#define LABEL(name, key, label) label,
const char *const problem_keys[] = {PROBLEM_TOPICS(KEY)};
const char *const problem_labels[] = {PROBLEM_TOPICS(LABEL)};

#define LABEL_GAP 2
#define MARK_WIDTH 2

struct problem_table problem_table_of(struct arena *arena, const struct wording *wording,
                                      const struct problems *problems,
                                      const struct problem_sums *sums)
{
    sim_assert(problems->runs > 0);
    struct problem_table table = {.runs = problems->runs};
    const bool measures_writes
        = sums->runs_checking_writes > 0 || problems_have(problems, PROBLEM_LOST_WRITES);
    for (unsigned topic = 0; topic < TOPIC_COUNT; topic++) {
        if (topic == TOPIC_LOST_WRITES && !measures_writes)
            continue;
        const struct problem_row row = problem_row_of(arena, wording, problems, sums, topic);
        const unsigned at = row.runs > 0 ? table.problem_count++ : table.count;
        memmove(&table.rows[at + 1], &table.rows[at], (table.count++ - at) * sizeof row);
        table.rows[at] = row;
    }
    return table;
}

struct problem_table problem_table_of_run(struct arena *arena, const struct run_record *record)
{
    const struct problems problems = problems_of(record, 0);
    const struct problem_sums sums = problem_sums_of(record, &problems);
    return problem_table_of(arena, &record->scenario->wording, &problems, &sums);
}

/* ---- Text ------------------------------------------------------------------------------------ */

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
    for (const char *line = row->text; *line != '\0';) {
        const int length = fitting(line, text_columns_up_to(100) - margin);
        fprintf(out, "%*s%.*s\n", line == row->text ? 0 : margin, "", length, line);
        line += length + (line[length] != '\0');
    }
}

void problem_table_print(FILE *out, const struct problem_table *table, struct problem_style style)
{
    int width = 0;
    for (unsigned i = 0; i < table->count; i++)
        if ((int) strlen(table->rows[i].label) > width)
            width = (int) strlen(table->rows[i].label);
    for (unsigned i = 0; i < (style.only_problems ? table->problem_count : table->count); i++)
        print_row(out, &table->rows[i], width + LABEL_GAP, style);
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

/* ---- JSON ------------------------------------------------------------------------------------ */

void problem_table_write_json(struct json *j, const struct problem_table *table)
{
    json_begin(j, "summary", '[');
    for (const struct problem_row *row = table->rows; row < table->rows + table->count; row++) {
        json_begin(j, NULL, '{');
        json_text(j, "topic", problem_keys[row->topic]);
        json_unsigned(j, "problem_runs", row->runs);
        if (row->runs > 0)
            json_unsigned(j, "worst_seed", row->seed);
        else
            json_text(j, "worst_seed", NULL);
        json_text(j, "text", row->text);
        json_text(j, "missing_expectation", row->missing_expectation);
        json_end(j, '}');
    }
    json_end(j, ']');
}

void problem_write_storms_json(struct json *j, const struct run_result *result)
{
    json_begin(j, "storms", '[');
    for (uint32_t i = 0; i < result->storm_count; i++) {
        json_begin(j, NULL, '{');
        json_unsigned(j, "begin_ns", (uint64_t) result->storms[i].begin);
        json_unsigned(j, "end_ns", (uint64_t) result->storms[i].end);
        json_unsigned(j, "rounds", result->storms[i].rounds);
        json_unsigned(j, "won", result->storms[i].won);
        json_end(j, '}');
    }
    json_end(j, ']');
}
