/* Reads the rows of a table with commas, semicolons or tabs as records, piece by piece. */
#ifndef CONCLAVE_LOGS_RECORD_TABLE_H
#define CONCLAVE_LOGS_RECORD_TABLE_H

#include "analysis/operate/logs/read/record.h"

#define TABLE_COLUMNS_MAX 1024u

struct record_table {
    char separator;
    const struct record_key *columns[TABLE_COLUMNS_MAX];
    unsigned column_count, column;
    enum { AT_CELL, IN_CELL, IN_QUOTES, AFTER_QUOTE } state;
    bool damaged; /* the row has a stray quote, or a wrong number of cells */
    struct export_record record;
    size_t length;
    char cell[LOG_LINE_MAX + 1];
};

enum table_heading { HEADING_NONE, HEADING_READ, HEADING_WITHOUT_MESSAGE };

/* Begins a table if the line is its heading. A NUL follows the line. */
enum table_heading record_table_begin(struct record_table *t, const char *line);
/* Whether the line looks like a row: its first cell is a time. */
bool record_table_is_row(const char *line);

void record_table_begin_row(struct record_table *t);
/* Reads up to a NUL. */
void record_table_add(struct record_table *t, const char *piece);
/* True: the row ends here, too. */
bool record_table_end_line(struct record_table *t);

#endif
