/* Shows the text of a program to people. Control characters become spaces. */
#ifndef CONCLAVE_PROGRAM_QUOTE_H
#define CONCLAVE_PROGRAM_QUOTE_H

#include <stdio.h>

#include "analysis/base/json_span.h"
#include "analysis/program/process/child.h"

/* Writes each line of the text behind `prefix`. */
void quote_lines(FILE *out, const char *prefix, const char *text, size_t length);
/* The same, but only the begin of a long text. */
void quote_begin(FILE *out, const char *prefix, const char *text, size_t length);
/* Writes the last lines of what a program has printed. */
void quote_output(FILE *out, const struct bytes *printed);
/* Writes the child's last answer, and the last lines that it printed with that answer. If `before`
 * has a value, it writes both answers from a little before their first difference on. */
void quote_child(FILE *out, const struct child *c, struct json_span before);

#endif
