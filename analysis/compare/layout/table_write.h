/* Prints the table of a metric. `base` is the row that the others are compared with, or NULL. */
#ifndef CONCLAVE_COMPARE_LAYOUT_TABLE_WRITE_H
#define CONCLAVE_COMPARE_LAYOUT_TABLE_WRITE_H

#include "analysis/base/json.h"
#include "analysis/problems/excused.h"
#include "analysis/verdict/objectives.h"

enum table_form {
    TABLE_AS_TEXT,
    TABLE_AS_MARKDOWN,
    TABLE_AS_CSV,
    TABLE_AS_LATEX /* see latex.h */
};

/* Prints to standard output. In CSV, only the `first` table has headings. */
void table_print(const struct table *t, const struct table_row *base, enum table_form form,
                 bool first);
/* `objectives` and `excused` have an entry for each row. */
void table_print_json(struct json *j, const struct table *t, const struct table_row *base,
                      const struct objective_verdicts *objectives, const struct excused *excused);

#endif
