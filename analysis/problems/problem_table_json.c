/* The summary of runs as JSON. */
#include "analysis/problems/problem_table.h"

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
        if (row->topic == TOPIC_INVARIANTS && table->excused.known_runs > 0)
            excused_write_json(j, &table->excused);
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
