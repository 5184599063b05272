/* Prints the table of a metric. `base` is the row that the others are compared with, or NULL. */
#ifndef CONCLAVE_COMPARE_LAYOUT_TABLE_WRITE_H
#define CONCLAVE_COMPARE_LAYOUT_TABLE_WRITE_H

#include "analysis/base/json.h"
#include "analysis/compare/answer/answer.h"
#include "analysis/problems/excused.h"

enum table_form {
    TABLE_AS_TEXT,
    TABLE_AS_MARKDOWN,
    TABLE_AS_CSV,
    TABLE_AS_LATEX /* see latex.h */
};

/* Prints to standard output. In CSV, only the `first` table has headings. */
void table_print(const struct table *t, const struct table_row *base, enum table_form form,
                 bool first);
/* `excused` has an entry for each row. If the metric `decides`, the object has the choice. */
void table_print_json(struct json *j, const struct table *t, const struct table_row *base,
                      const struct answer *answer, bool decides, const struct excused *excused);

#endif
