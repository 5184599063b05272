/* Characters of UTF-8: their lengths and widths, and those that nobody sees. */
#ifndef CONCLAVE_LANGUAGE_CHARACTERS_H
#define CONCLAVE_LANGUAGE_CHARACTERS_H

#include <stddef.h>
#include <stdint.h>

/* What is invisible in the text, and what to do: "the text contains a no-break space (U+00A0);
 * type an ordinary space instead". Returns NULL if there is no such character. */
const char *invisible_character(const char *text, size_t length);

/* Replaces no-break spaces and their like by as many ordinary spaces as they have bytes. Only for
 * texts in which the number of spaces means nothing. */
void replace_spaces(char *text, size_t length);

/* The number of bytes of the UTF-8 character at text[0]; 0 if there is no valid character. */
size_t utf8_length(const unsigned char *text, size_t length);
/* The same, and sets *code to its code point; to U+FFFD if there is none. */
size_t utf8_decode(const unsigned char *text, size_t length, uint32_t *code);

/* The columns that a terminal needs for the text: two for a wide character, none for a combining
 * accent, and one for a control character or an invalid byte. */
int utf8_width(const char *text, size_t length);
/* The number of bytes of the longest start of the text that fits into so many columns. */
size_t utf8_fit(const char *text, int columns);

/* Whether the character at text[0] can control a terminal. These are the control characters of
 * ASCII, except tabs and line ends, and U+0080 to U+009F: some terminals read one of them as ESC
 * and a bracket. */
bool is_control_character(const unsigned char *text, size_t length);

#endif
