/* Texts by content: finds or adds a text in constant time. Texts get numbers from 0 in the order in
 * which they are added, so nothing depends on addresses or hashes. */
#ifndef CONCLAVE_BASE_DISTINCT_H
#define CONCLAVE_BASE_DISTINCT_H

#include <stddef.h>
#include <stdint.h>

struct distinct_text {
    char *text; /* owned, with a zero behind it; never moves */
    size_t length;
    uint64_t hash;
    uint32_t number;
    uint32_t value; /* for the caller; 0 at first */
};

/* Zeroed memory has no texts. */
struct distinct {
    struct distinct_text *texts; /* by number */
    uint32_t count, room;
    uint32_t *places; /* by hash: number + 1 of the text, or 0 */
    uint32_t place_count;
};

/* The entry of these bytes, which need not be text. It is valid until the next call. */
struct distinct_text *distinct_entry(struct distinct *d, const void *bytes, size_t length);
void distinct_free(struct distinct *d);

#endif
