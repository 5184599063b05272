/* A text that grows. */
#ifndef CONCLAVE_PROGRAM_BYTES_H
#define CONCLAVE_PROGRAM_BYTES_H

#include <stddef.h>
#include <stdint.h>

/* Zeroed memory is empty. A zero follows the text. */
struct bytes {
    char *at;
    size_t length, room;
};

void bytes_add(struct bytes *b, const void *more, size_t length);
void bytes_add_text(struct bytes *b, const char *text);
/* Adds `before` and the number. */
void bytes_add_number(struct bytes *b, const char *before, int64_t number);
/* Adds the text as a string of JSON. */
void bytes_add_string(struct bytes *b, const char *text, size_t length);
void bytes_free(struct bytes *b);

#endif
