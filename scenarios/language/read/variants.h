/* What the commands that work on all variants ask about a document. */
#ifndef CONCLAVE_LANGUAGE_VARIANTS_H
#define CONCLAVE_LANGUAGE_VARIANTS_H

#include "scenarios/language/language.h"

/* Whether the document leaves a required key, such as `algorithm`, to its variants. Then it is no
 * scenario without one of them. */
bool document_needs_variant(const struct document *document);

/* Whether it has all required keys itself. */
bool document_is_complete(const struct document *document);
/* Its keys, without any variant. The document owns them. */
const struct yaml *document_tree(const struct document *document);

/* The title as the document writes it, or else the name of its file. The document owns it. */
const char *document_title(const struct document *document);

/* The bytes of its text, or about those with its aliases expanded, if they are more. */
size_t document_expanded_size(const struct document *document);

#endif
