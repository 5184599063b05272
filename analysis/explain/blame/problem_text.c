#include "analysis/explain/blame/problem_text.h"

#include <ctype.h>
#include <string.h>

#include "analysis/base/phrase.h"

static void put_capitalized(FILE *out, const char *text, int length)
{
    if (length > 0)
        fprintf(out, "%c%.*s", toupper((unsigned char) *text), length - 1, text + 1);
}

static void print_storm(FILE *out, const struct storm_row *storm)
{
    fprintf(out, "Election storm from %s: %s, %s won.\n",
            phrase_period(storm->begin, storm->end).text,
            phrase_counted(storm->rounds, "round").text,
            storm->won == 0 ? "none" : phrase_count(storm->won).text);
}

void problem_print(FILE *out, const struct problem_row *row, const struct run_result *result)
{
    if (row->topic == TOPIC_STORMS && result->storm_count == 1) {
        print_storm(out, &result->storms[0]);
        return;
    }
    put_capitalized(out, row->label, (int) strlen(row->label));
    for (const char *line = row->text; *line != '\0';) {
        const int length = (int) strcspn(line, "\n");
        if (line == row->text) {
            fprintf(out, ": %.*s", length, line);
        } else {
            fputs(". ", out);
            put_capitalized(out, line, length);
        }
        line += length + (line[length] != '\0');
    }
    fputs(".\n", out);
}

enum problem_topic summary_worst_topic(const struct problem_table *table)
{
    return table->problem_count > 0 ? table->rows[0].topic : TOPIC_COUNT;
}

const struct problem_row *summary_row_of(const struct problem_table *table,
                                         enum problem_topic topic)
{
    for (unsigned i = 0; i < table->count; i++)
        if (table->rows[i].topic == topic)
            return &table->rows[i];
    return NULL;
}

const struct problem_row *problems_unmarked_row(const struct problem_table *table,
                                                const struct problems *problems)
{
    return summary_row_of(table, problems_have(problems, PROBLEM_OUTAGE) ? TOPIC_DOWNTIME
                                                                         : TOPIC_LEADER_CHANGES);
}
