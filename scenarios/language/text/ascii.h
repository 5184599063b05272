/* What all readers of text ask about characters, prefixes and lines. Unlike <ctype.h>, this takes a
 * plain char and ignores the locale. */
#ifndef CONCLAVE_LANGUAGE_ASCII_H
#define CONCLAVE_LANGUAGE_ASCII_H

#include <string.h>

static inline bool is_digit(char c)
{
    return c >= '0' && c <= '9';
}

static inline bool is_letter(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

static inline bool is_in_identifier(char c)
{
    return is_letter(c) || is_digit(c) || c == '_';
}

static inline bool starts_with(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* The start of the next line; after the last line, the final NUL. */
static inline const char *line_after(const char *at)
{
    at += strcspn(at, "\n");
    return at + (*at != '\0');
}

#endif
