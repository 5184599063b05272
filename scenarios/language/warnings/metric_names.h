/* Notes on metrics whose names suggest something else than they measure. */
#ifndef CONCLAVE_LANGUAGE_WARNINGS_METRIC_NAMES_H
#define CONCLAVE_LANGUAGE_WARNINGS_METRIC_NAMES_H

/* Returns the next note on a metric that `text` names, or NULL. `text` is a name or an expression.
 * *given begins as 0, and records the notes so far, so that each comes once. */
const char *metric_name_note(const char *text, unsigned *given);

#endif
