/* Digests of files that a scenario uses, such as samples and plug-ins. */
#ifndef CONCLAVE_LANGUAGE_DIGEST_H
#define CONCLAVE_LANGUAGE_DIGEST_H

#include <stddef.h>
#include <stdint.h>

#define DIGEST_TEXT_SIZE 17 /* 16 hexadecimal digits and NUL */

struct digest {
    uint32_t state[8];
    unsigned char block[64];
    uint64_t length; /* bytes so far */
};

/* Begin, add all data, and end. `text` becomes the first 16 digits that sha256sum would print. */
void digest_begin(struct digest *digest);
void digest_add(struct digest *digest, const void *data, size_t length);
void digest_end(struct digest *digest, char text[DIGEST_TEXT_SIZE]);
/* All three at once. */
void digest_of(const void *data, size_t length, char text[DIGEST_TEXT_SIZE]);

#endif
