/* A table of changes as text and as JSON. A lack of memory shows in the table's arena. */
#ifndef CONCLAVE_EXPLAIN_CHANGES_PRINT_H
#define CONCLAVE_EXPLAIN_CHANGES_PRINT_H

#include "analysis/explain/changes/table.h"

/* Writes `before`, and the table or the reason why it has no rows; nothing for CHANGES_NOT_TRIED.
 * `path` is what the user calls the scenario; NULL: its file. */
void change_table_print(FILE *out, const char *before, struct change_table *table,
                        const char *path);
/* The best row, or that reason, as sentences without a line end. */
void change_table_write_best(FILE *out, const struct change_table *table);
void change_write_settings(FILE *out, const struct change_row *row);
void change_write_row(FILE *out, const struct change_table *table, const struct change_row *row);
/* Makes the table of a run. If it has a row, writes `before` and a line with the best one. False:
 * *failure says why. */
bool change_print_best_of_run(FILE *out, const char *before, const struct run_record *record,
                              struct failure *failure);

/* In a table for goals without a solution: why it has none, as a sentence. */
void change_write_lack(FILE *out, const struct change_table *table);
/* A line for each goal: as written, and with at most two changes under these headings. */
void change_print_goals(FILE *out, const struct user_goals *goals, const struct goal_sample *now,
                        const struct goal_sample *const *changed, const char *const *headings,
                        unsigned count);

/* Writes the keys "changes", "changes_tried" and "cures". */
void change_table_write_json(struct json *j, struct change_table *table);
/* Writes KEY=VALUE for each change into the open list. */
void change_write_set(struct json *j, const struct fix_changes *set, struct arena *arena);

#endif
