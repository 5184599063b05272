/* The diagnostic for a value that a function of units.h cannot read. */
#ifndef CONCLAVE_LANGUAGE_REFUSAL_H
#define CONCLAVE_LANGUAGE_REFUSAL_H

#include "scenarios/language/read/reader.h"

/* The suggestion for `--vary KEY=A..B`, if that is the reason `why`; or NULL. */
const char *range_hint(struct reader *r, const struct yaml *value, const char *why);

/* `why` continues a sentence that begins with the scalar's text. Returns false. */
bool refuse_number(struct reader *r, const struct yaml *value, const char *why);

#endif
