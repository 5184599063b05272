/* Text as other programs save it: byte-order marks, UTF-16, and characters that nobody sees. */
#ifndef CONCLAVE_LANGUAGE_CHARACTERS_H
#define CONCLAVE_LANGUAGE_CHARACTERS_H

#include <stdbool.h>
#include <stddef.h>

#include "scenarios/language/text/arena.h"

/* A copy of the text as UTF-8 without a byte-order mark, with a NUL after its last byte. *length is
 * the number of bytes, before and after. A line that ends with CR alone ends with LF in the copy.
 * Broken characters are copied as they are. Returns NULL if there is no memory. */
char *text_as_utf8(struct arena *arena, const char *text, size_t *length);

/* What is invisible in the text, and what to do: "the text contains a no-break space (U+00A0);
 * type an ordinary space instead". Returns NULL if there is no such character. */
const char *invisible_character(const char *text, size_t length);

/* Replaces no-break spaces and their like by as many ordinary spaces as they have bytes. Only for
 * texts in which the number of spaces means nothing. */
void replace_spaces(char *text, size_t length);

/* The number of bytes of the UTF-8 character at text[0]; 0 if there is no valid character. */
size_t utf8_length(const unsigned char *text, size_t length);

/* Whether the character at text[0] can control a terminal. These are the control characters of
 * ASCII, except tabs and line ends, and U+0080 to U+009F: some terminals read one of them as ESC
 * and a bracket. */
bool is_control_character(const unsigned char *text, size_t length);

#endif
