/* Documents of stored runs. Nobody can edit their text, and a release has accepted it. So a form
 * that a later release refuses is read as it was then. Limits on size still apply. */
#ifndef CONCLAVE_LANGUAGE_READ_STORED_H
#define CONCLAVE_LANGUAGE_READ_STORED_H

#include "scenarios/language/language.h"

/* Like document_open(). */
struct document *document_open_stored(const struct source *source, struct diagnostics *diagnostics);

#endif
