#include "analysis/store/read/selection.h"

#include <math.h>
#include <sqlite3.h>
#include <stdarg.h>
#include <stddef.h>

struct selection selection_open(struct database *d, selected_columns columns, int64_t run,
                                struct failure *failure, const char *from, ...)
{
    struct selection s = {.failure = failure};
    sqlite3_str *text = sqlite3_str_new(NULL);
    for (int i = 0; i < SELECTED_MAX && columns[i].sql != NULL; i++) {
        s.columns[i] = columns[i];
        sqlite3_str_appendf(text, "%s %s", i == 0 ? "SELECT" : ",", columns[i].sql);
    }
    sqlite3_str_appendall(text, " FROM ");
    va_list arguments;
    va_start(arguments, from);
    sqlite3_str_vappendf(text, from, arguments);
    va_end(arguments);
    char *sql = sqlite3_str_finish(text);
    s.cursor = cursor_open(d, sql, failure);
    sqlite3_free(sql);
    if (run != ALL_RUNS)
        selection_again(&s, run);
    return s;
}

void selection_again(struct selection *s, int64_t run)
{
    if (s->cursor == NULL)
        return;
    cursor_again(s->cursor);
    cursor_bind_number(s->cursor, 1, run);
}

static void take(const struct selected *column, const struct database_row *row, int i)
{
    const bool null = row_is_null(row, i);
    switch (column->type) {
    case SELECTED_NUMBER:
        *(int64_t *) column->into = null ? NO_NUMBER : row_number(row, i);
        break;
    case SELECTED_REAL:
        *(double *) column->into = null ? (double) NAN : row_real(row, i);
        break;
    case SELECTED_FLAG:
        *(bool *) column->into = row_number(row, i) != 0;
        break;
    case SELECTED_TEXT:
        *(const char **) column->into = null ? "" : row_text(row, i);
        break;
    }
}

bool selection_next(struct selection *s)
{
    if (s->memory.next != NULL)
        return s->memory.next(&s->memory);
    if (s->cursor == NULL || !cursor_next(s->cursor))
        return false;
    const struct database_row *row = cursor_row(s->cursor);
    for (int i = 0; i < SELECTED_MAX && s->columns[i].sql != NULL; i++)
        take(&s->columns[i], row, i);
    return true;
}

bool selection_close(struct selection *s)
{
    struct database_cursor *cursor = s->cursor;
    s->cursor = NULL;
    return s->memory.next != NULL || cursor_close(cursor, s->failure);
}

bool selection_first(struct selection s)
{
    (void) selection_next(&s);
    return selection_close(&s);
}
