/* Prints a field for `describe`: its values, its default, and its meaning. */
#ifndef CONCLAVE_REFERENCE_FIELDS_H
#define CONCLAVE_REFERENCE_FIELDS_H

#include "sim/field.h"

/* Prints an option, or an argument of a fault. */
void field_print(const struct field *f);
/* The same under another name, with `takes` as the description of its values. */
void field_print_as(const char *name, const char *takes, const struct field *f);
/* The whole page of an option of the algorithm with this title. */
void field_describe_option(const char *path, const char *title, const struct field *f, bool json);

#endif
