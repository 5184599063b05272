/* The screens of many seeds, and of several files. */
#ifndef CONCLAVE_SUITE_TEXT_H
#define CONCLAVE_SUITE_TEXT_H

#include "analysis/suite/report.h"

/* Prints the newest case with its checks. */
void suite_print_case(const struct suite_report *r, struct arena *arena, FILE *out);
/* Prints the line "Result: …" after an empty one. The command ends with this status. */
void suite_print_result(const struct suite_report *r, struct arena *arena, enum exit_status status,
                        FILE *out);
/* Prints the command for the worst check of all cases, if there is one. */
void suite_print_next(const struct suite_report *r, struct arena *arena, FILE *out);
/* Prints what --all appends for each case. */
void suite_print_sections(const struct suite_report *r, struct arena *arena, FILE *out);

#endif
