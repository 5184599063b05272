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

#endif
