/* Settings of a system that are a number of bytes: those with the key `size`. A scenario writes
 * them as `1MiB`, or in the setting's other unit, as in `100 writes`. */
#ifndef CONCLAVE_LANGUAGE_SIZE_H
#define CONCLAVE_LANGUAGE_SIZE_H

#include "scenarios/language/systems/translation.h"
#include "scenarios/language/text/units.h"

struct size_rule {
    const char *other_unit;    /* "writes"; NULL: there are only the units of bytes */
    uint64_t bytes_each;       /* in one of the other unit */
    uint64_t other_unit_below; /* a plain number below this can mean the other unit; 0: none does */
};

/* `spec` is the entry of a setting in the system's file. */
bool setting_is_size(const struct yaml *spec);

/* Reads the value into setting->value, in bytes. If it is setting->given and a plain number, the
 * rule decides about its unit, and t->notes gets a note that asks for one. All other plain numbers
 * are bytes. Returns false after a diagnostic, or if there is no memory. */
bool size_read(struct translation *t, struct setting *setting, const struct yaml *value);

/* For a value as the system itself has it: returns a plain number with a unit, in `text`, so that
 * every scenario reads it as bytes. Returns any other value, and that of a setting that is no size,
 * as it is. */
const char *size_with_unit(const struct yaml *spec, const char *value, char text[UNIT_TEXT_MAX]);

#endif
