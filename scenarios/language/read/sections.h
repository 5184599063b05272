/* Which sections a document may have besides the keys of the language. See also may_stand(). */
#ifndef CONCLAVE_LANGUAGE_READ_SECTIONS_H
#define CONCLAVE_LANGUAGE_READ_SECTIONS_H

struct document;

/* Whether an algorithm or a shipped system has this name. */
bool section_is_known(const char *name);

/* The section of this dotted key no longer counts as a misspelt key of the language. This is for
 * stored runs, which were simulated without it. False: out of memory. */
bool document_tolerate_section(struct document *document, const char *key);

#endif
