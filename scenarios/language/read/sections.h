/* Which sections a document may have besides the keys of the language. See also may_stand(). */
#ifndef CONCLAVE_LANGUAGE_READ_SECTIONS_H
#define CONCLAVE_LANGUAGE_READ_SECTIONS_H

#include <stdbool.h>

/* Whether an algorithm or a shipped system has this name. */
bool section_is_known(const char *name);

#endif
