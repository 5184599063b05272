#include "analysis/operate/logs/read/record_table.h"

#include <string.h>

#define NAME_LENGTH_MAX 120u

/* Returns a bit for each meaning that a column has; 0 if a cell is too long for a name. */
static unsigned read_heading(const char *at, char separator, const struct record_key **columns,
                             unsigned *count)
{
    unsigned meanings = 0;
    for (*count = 0; *count < TABLE_COLUMNS_MAX; at++) {
        const size_t length = strcspn(at, (const char[]){separator, '\0'});
        if (length > NAME_LENGTH_MAX || memchr(at, '{', length) != NULL)
            return 0;
        const struct record_key *key = record_key((struct span){at, length});
        if (columns != NULL)
            columns[*count] = key;
        meanings |= 1u << key->meaning;
        ++*count;
        at += length;
        if (*at == '\0')
            return meanings;
    }
    return 0;
}

enum table_heading record_table_begin(struct record_table *t, const char *line)
{
    const unsigned context
        = 1u << MEANS_TIME | 1u << MEANS_MEMBER | 1u << MEANS_HOST | 1u << MEANS_CONTAINER;
    enum table_heading heading = HEADING_NONE;
    for (const char *separator = ",;\t"; *separator != '\0'; separator++) {
        unsigned count;
        const unsigned meanings = read_heading(line, *separator, NULL, &count);
        const bool has_message = (meanings & 1u << MEANS_MESSAGE) != 0;
        if (has_message && (meanings & context) != 0) {
            (void) read_heading(line, *separator, t->columns, &t->column_count);
            t->separator = *separator;
            return HEADING_READ;
        }
        if (count > 1 && (meanings & 1u << MEANS_TIME) != 0)
            heading = HEADING_WITHOUT_MESSAGE;
    }
    return heading;
}

bool record_table_is_row(const char *line)
{
    struct stamp stamp;
    const char *end = stamp_read(line + (*line == '"'), &stamp);
    end = end != NULL ? end + (*end == '"') : "";
    return *end == ',' || *end == ';' || strstr(line, "\"{\"\"") != NULL;
}

void record_table_begin_row(struct record_table *t)
{
    record_clear(&t->record, 0);
    t->column = 0;
    t->length = 0;
    t->state = AT_CELL;
    t->damaged = false;
}

static void keep(struct record_table *t, char c)
{
    if (t->length < sizeof t->cell)
        t->cell[t->length++] = c;
}

static void end_cell(struct record_table *t)
{
    if (t->column < t->column_count)
        record_set(&t->record, t->columns[t->column], (struct span){t->cell, t->length}, 0, true);
    else
        t->damaged |= t->length > 0;
    t->column++;
    t->length = 0;
    t->state = AT_CELL;
}

void record_table_add(struct record_table *t, const char *piece)
{
    for (const char *at = piece; *at != '\0'; at++) {
        if (t->state == IN_QUOTES) {
            if (*at == '"')
                t->state = AFTER_QUOTE;
            else
                keep(t, *at);
        } else if (*at == '"' && t->state != IN_CELL) {
            if (t->state == AFTER_QUOTE)
                keep(t, '"');
            t->state = IN_QUOTES;
        } else if (*at == t->separator
                   && (t->state != IN_CELL || t->column + 1 != t->column_count
                       || t->columns[t->column]->meaning != MEANS_MESSAGE)) {
            end_cell(t); /* a message in the last column needs no quotes */
        } else if (t->state == IN_CELL ? *at != '\r' : strchr(" \t\r", *at) == NULL) {
            t->damaged |= t->state == AFTER_QUOTE;
            keep(t, *at);
            t->state = IN_CELL;
        }
    }
}

bool record_table_end_line(struct record_table *t)
{
    if (t->state == IN_QUOTES) {
        keep(t, '\n');
        return false;
    }
    end_cell(t);
    t->damaged |= t->column < t->column_count;
    return true;
}
