/* The formulas in the files of systems (scenarios/systems). Times are whole nanoseconds. */
#ifndef CONCLAVE_LANGUAGE_FORMULA_H
#define CONCLAVE_LANGUAGE_FORMULA_H

#include <stddef.h>
#include <stdint.h>

#include "scenarios/language/text/arena.h"

enum formula_kind { FORMULA_TIME, FORMULA_NUMBER, FORMULA_WORD };

struct formula_value {
    enum formula_kind kind;
    int64_t number;   /* in nanoseconds if the value is a time */
    const char *text; /* of a word */
};

/* What the names in a formula mean. */
struct formula_names {
    /* Returns false if there is no such name. */
    bool (*find)(void *context, const char *name, size_t length, struct formula_value *value);
    void *context;
};

/* Replaces each `{formula}` in the text by its value: "{a}..{2 * a - 5ms}". Times get a unit.
 * Returns NULL if there is no memory, or if a formula is wrong; then *why says what is wrong. */
char *formula_fill(struct arena *arena, const char *text, const struct formula_names *names,
                   const char **why);

/* The value of a single formula without braces. If it is wrong, *why says what is wrong; else *why
 * is NULL. */
struct formula_value formula_value_of(const char *text, const struct formula_names *names,
                                      const char **why);
/* Writes the value, a time with its unit; at most UNIT_TEXT_MAX bytes (units.h). */
void formula_write(struct formula_value value, char *text);

/* Compares two formulas: "election-timeout < 5 * heartbeat-interval". If the comparison is wrong,
 * *why says what is wrong, and the function returns false. Else *why is NULL. */
bool formula_is_true(const char *text, const struct formula_names *names, const char **why);

#endif
