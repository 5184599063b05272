/* Settings of a system that are a number of bytes: those with the key `size`. A scenario writes
 * them as `1048576` or `1MiB`, or in the setting's other unit, as in `100 writes`. */
#ifndef CONCLAVE_LANGUAGE_SIZE_H
#define CONCLAVE_LANGUAGE_SIZE_H

#include "scenarios/language/systems/translation.h"
#include "scenarios/language/text/units.h"

/* `spec` is the entry of a setting in the system's file. */
bool setting_is_size(const struct yaml *spec);

/* Reads the value into setting->value, in bytes. Returns false after a diagnostic, or if there is
 * no memory. */
bool size_read(struct translation *t, struct setting *setting, const struct yaml *value);

/* Returns a plain number with its unit, such as `1MiB`, in `text`. Returns any other value, and
 * that of a setting that is no size, as it is. */
const char *size_with_unit(const struct yaml *spec, const char *value, char text[UNIT_TEXT_MAX]);

#endif
