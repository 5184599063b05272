/* A short list of names for a sentence: "a, b, c, …" */
#ifndef CONCLAVE_LOGS_LISTING_H
#define CONCLAVE_LOGS_LISTING_H

#include <stdio.h>
#include <string.h>

#define NAMED_MAX 6u

/* Begin with zeros. */
struct listing {
    char text[1400];
    unsigned count;
};

/* After `most` names, the text ends with "…". */
static inline void listing_add(struct listing *l, const char *name, unsigned most)
{
    const size_t length = strlen(l->text);
    if (l->count++ <= most)
        (void) snprintf(l->text + length, sizeof l->text - length, "%s%s", length > 0 ? ", " : "",
                        l->count > most ? "…" : name);
}

#endif
