/* The escape codes with which programs colour their output. */
#ifndef CONCLAVE_BASE_COLOUR_CODE_H
#define CONCLAVE_BASE_COLOUR_CODE_H

#include <stddef.h>

/* The length of the code with which these `length` bytes begin, or 0. */
static inline size_t colour_code_length(const char *text, size_t length)
{
    if (length < 2 || text[0] != '\033' || text[1] != '[')
        return 0;
    size_t end = 2;
    while (end < length && text[end] >= '0' && text[end] <= '?')
        end++;
    return end < length && text[end] >= '@' && text[end] <= '~' ? end + 1 : end;
}

/* Copies the text without its codes. `plain` has room for `length` bytes. Returns its length. */
static inline size_t colour_codes_remove(char *plain, const char *text, size_t length)
{
    size_t count = 0;
    for (size_t at = 0; at < length;) {
        const size_t code = colour_code_length(text + at, length - at);
        if (code > 0)
            at += code;
        else
            plain[count++] = text[at++];
    }
    return count;
}

/* Where the text has the byte that colour_codes_remove() puts at `plain_offset`; or `length`. */
static inline size_t colour_codes_offset(const char *text, size_t length, size_t plain_offset)
{
    size_t at = 0;
    while (at < length) {
        const size_t code = colour_code_length(text + at, length - at);
        if (code == 0 && plain_offset-- == 0)
            break;
        at += code > 0 ? code : 1;
    }
    return at;
}

#endif
