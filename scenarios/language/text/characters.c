#include "scenarios/language/text/characters.h"

#include <stdint.h>
#include <string.h>
#include <utf8proc.h>

#define SPACE(name) "the text contains " name "; type an ordinary space instead"
#define NOTHING(name) "the text contains " name "; delete this character"

#define QUOTE "the text contains a typographic quotation mark; type an ordinary one instead"

static const struct {
    const char *character, *advice;
    bool is_space;
} invisible[] = {
    /* the spaces come first */
    {"\u00a0", SPACE("a no-break space (U+00A0)"), true},
    {"\u2002", SPACE("an en space (U+2002)"), true},
    {"\u2003", SPACE("an em space (U+2003)"), true},
    {"\u2007", SPACE("a figure space (U+2007)"), true},
    {"\u2009", SPACE("a thin space (U+2009)"), true},
    {"\u202f", SPACE("a narrow no-break space (U+202F)"), true},
    {"\u3000", SPACE("an ideographic space (U+3000)"), true},
    {"\u00ad", NOTHING("a soft hyphen (U+00AD)"), false},
    {"\u200b", NOTHING("a zero-width space (U+200B)"), false},
    {"\u200c", NOTHING("a zero-width non-joiner (U+200C)"), false},
    {"\u200d", NOTHING("a zero-width joiner (U+200D)"), false},
    {"\u200e", NOTHING("a left-to-right mark (U+200E)"), false},
    {"\u200f", NOTHING("a right-to-left mark (U+200F)"), false},
    {"\u2060", NOTHING("a word joiner (U+2060)"), false},
    {"\ufeff", NOTHING("a byte-order mark (U+FEFF)"), false},
    {"\u201c", QUOTE, false},
    {"\u201d", QUOTE, false},
    {"\u201e", QUOTE, false},
};

const char *invisible_character(const char *text, size_t length)
{
    for (size_t at = 0; at < length; at++)
        for (size_t i = 0;
             (unsigned char) text[at] >= 0x80 && i < sizeof invisible / sizeof *invisible; i++) {
            size_t size = strlen(invisible[i].character);
            if (size <= length - at && memcmp(text + at, invisible[i].character, size) == 0)
                return invisible[i].advice;
        }
    return NULL;
}

void replace_spaces(char *text, size_t length)
{
    for (size_t at = 0; at < length; at++)
        for (size_t i = 0; (unsigned char) text[at] >= 0x80 && invisible[i].is_space; i++) {
            const size_t size = strlen(invisible[i].character);
            if (size <= length - at && memcmp(text + at, invisible[i].character, size) == 0)
                memset(text + at, ' ', size);
        }
}

size_t utf8_decode(const unsigned char *text, size_t length, uint32_t *code)
{
    utf8proc_int32_t read;
    const utf8proc_ssize_t size = utf8proc_iterate(text, (utf8proc_ssize_t) length, &read);
    *code = size > 0 ? (uint32_t) read : 0xFFFD;
    return size > 0 ? (size_t) size : 0;
}

size_t utf8_length(const unsigned char *text, size_t length)
{
    uint32_t code;
    return text[0] < 0x80 ? 1 : utf8_decode(text, length, &code);
}

/* Adds the columns of the character at text[0], and returns its length. */
static size_t add_width(const char *text, size_t length, int *columns)
{
    uint32_t code;
    const size_t size = utf8_decode((const unsigned char *) text, length, &code);
    /* Control characters are printed as a space or a question mark. */
    *columns += code < 0xA0 ? 1 : utf8proc_charwidth((utf8proc_int32_t) code);
    return size > 0 ? size : 1;
}

int utf8_width(const char *text, size_t length)
{
    int columns = 0;
    for (size_t at = 0; at < length;)
        at += add_width(text + at, length - at, &columns);
    return columns;
}

size_t utf8_fit(const char *text, int columns)
{
    const size_t length = strlen(text);
    size_t at = 0;
    for (int used = 0; at < length;) {
        const size_t size = add_width(text + at, length - at, &used);
        if (used > columns)
            break;
        at += size;
    }
    return at;
}

bool is_control_character(const unsigned char *text, size_t length)
{
    unsigned char c = text[0];
    if (c == 0xC2 && length > 1)
        return text[1] < 0xA0;
    return (c < 0x20 && c != '\t' && c != '\n' && c != '\r') || c == 0x7F;
}
