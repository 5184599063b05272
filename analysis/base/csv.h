/* Writes cells of CSV files, which spreadsheets and other programs read. */
#ifndef CONCLAVE_BASE_CSV_H
#define CONCLAVE_BASE_CSV_H

#include <stdio.h>

/* Writes a text in quotes (RFC 4180), on one line. A spreadsheet takes a cell that begins with one
 * of = + - @ for a formula, so such a text gets an apostrophe before it. All texts of users go
 * through this function. */
void csv_text(FILE *out, const char *text);
/* Writes a number with `digits` significant digits, or nothing if it is not known or infinite. */
void csv_number(FILE *out, bool known, int digits, double value);

#endif
