#include "scenarios/language/text/characters.h"

#include <stdbool.h>
#include <stdint.h>
#include <string.h>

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

/* Writes a character of at most U+10FFFF and returns the place behind it. */
static char *write_utf8(char *out, uint32_t c)
{
    if (c < 0x80) {
        *out++ = (char) c;
        return out;
    }
    unsigned more = c < 0x800 ? 1 : c < 0x10000 ? 2 : 3;
    *out++ = (char) ((0xFF00u >> (more + 1) & 0xFF) | c >> (6 * more));
    while (more-- > 0)
        *out++ = (char) (0x80 | (c >> (6 * more) & 0x3F));
    return out;
}

static uint32_t unit_at(const unsigned char *bytes, bool big)
{
    return big ? (uint32_t) bytes[0] << 8 | bytes[1] : (uint32_t) bytes[1] << 8 | bytes[0];
}

/* Returns the number of bytes that it wrote; 0 if the text is broken. */
static size_t convert_utf16(const unsigned char *bytes, size_t length, bool big, char *out)
{
    const char *begin = out;
    size_t at = unit_at(bytes, big) == 0xFEFF ? 2 : 0;
    for (; at + 1 < length; at += 2) {
        uint32_t c = unit_at(bytes + at, big);
        if (c >= 0xDC00 && c < 0xE000)
            return 0;
        if (c >= 0xD800 && c < 0xDC00) {
            uint32_t low = at + 3 < length ? unit_at(bytes + at + 2, big) : 0;
            if (low < 0xDC00 || low >= 0xE000)
                return 0;
            c = 0x10000 + ((c - 0xD800) << 10) + (low - 0xDC00);
            at += 2;
        }
        out = write_utf8(out, c);
    }
    return at == length ? (size_t) (out - begin) : 0;
}

static char *decode(struct arena *arena, const char *text, size_t *length)
{
    const unsigned char *bytes = (const unsigned char *) text;
    if (*length >= 3 && memcmp(text, "\xEF\xBB\xBF", 3) == 0) {
        *length -= 3;
        return arena_text(arena, text + 3, *length);
    }
    /* YAML 1.2, section 5.2: a first character of ASCII shows the encoding, too. */
    bool marked
        = *length >= 2 && (unit_at(bytes, true) == 0xFEFF || unit_at(bytes, false) == 0xFEFF);
    bool wide = *length >= 2 && (bytes[0] == 0) != (bytes[1] == 0);
    if (!marked && !wide)
        return arena_text(arena, text, *length);
    char *converted = arena_take(arena, *length / 2 * 3 + 1);
    if (converted == NULL)
        return NULL;
    size_t size = convert_utf16(bytes, *length, bytes[0] == 0 || bytes[0] == 0xFE, converted);
    if (size == 0)
        return arena_text(arena, text, *length);
    converted[size] = '\0';
    *length = size;
    return converted;
}

char *text_as_utf8(struct arena *arena, const char *text, size_t *length)
{
    char *plain = decode(arena, text, length);
    bool before_line_feed = false; /* a file that was converted twice has CR CR LF */
    for (size_t i = *length; plain != NULL && i-- > 0;) {
        if (plain[i] != '\r')
            before_line_feed = plain[i] == '\n';
        else if (!before_line_feed)
            plain[i] = '\n';
    }
    return plain;
}

size_t utf8_length(const unsigned char *text, size_t length)
{
    unsigned char c = text[0];
    if (c < 0x80)
        return 1;
    size_t bytes = c >= 0xF0 && c < 0xF5 ? 4 : c >= 0xE0 ? 3 : c >= 0xC2 ? 2 : 0;
    if (c >= 0xF5 || bytes == 0 || bytes > length)
        return 0;
    for (size_t i = 1; i < bytes; i++)
        if ((text[i] & 0xC0) != 0x80)
            return 0;
    if ((c == 0xE0 && text[1] < 0xA0) || (c == 0xED && text[1] > 0x9F)
        || (c == 0xF0 && text[1] < 0x90) || (c == 0xF4 && text[1] > 0x8F))
        return 0;
    return bytes;
}

bool is_control_character(const unsigned char *text, size_t length)
{
    unsigned char c = text[0];
    if (c == 0xC2 && length > 1)
        return text[1] < 0xA0;
    return (c < 0x20 && c != '\t' && c != '\n' && c != '\r') || c == 0x7F;
}
