#include "scenarios/language/text/encoding.h"

#include <string.h>

#include "scenarios/language/text/characters.h"

#define FEW_PLACES 4u            /* are few in a file of any size */
#define GOOD_BYTES_PER_PLACE 20u /* a word with an accent in each line stays above that */

/* Whether all eight bytes are from 0x20 to 0x7F. Logs have gigabytes of those. */
static bool is_plain_word(const char *bytes)
{
    uint64_t word;
    memcpy(&word, bytes, sizeof word);
    return ((word | (word - UINT64_C(0x2020202020202020))) & UINT64_C(0x8080808080808080)) == 0;
}

static size_t plain_length(const char *bytes, size_t length)
{
    size_t at = 0;
    while (length - at >= sizeof(uint64_t) && is_plain_word(bytes + at))
        at += sizeof(uint64_t);
    while (at < length && bytes[at] >= ' ' && bytes[at] <= '~')
        at++;
    return at;
}

/* `first` is the first byte of `size` good ones, which are plain ASCII or one character. */
static void count_good(struct encoding_damage *d, const char *first, size_t size, size_t characters)
{
    const unsigned char c = (unsigned char) *first;
    const bool is_mark = d->good_bytes == 0 && encoding_mark_length(first, size) > 0;
    d->good_bytes += size;
    d->control_bytes += c < ' ' && strchr("\t\n\r\033", c) == NULL;
    d->is_in_place = false;
    if (d->places > 0 || is_mark)
        return;
    d->line += c == '\n';
    d->column = c == '\n' ? 0 : d->column + characters;
}

size_t encoding_repair(char *bytes, size_t length, struct encoding_damage *damage)
{
    size_t kept = 0;
    for (size_t at = 0; at < length;) {
        const size_t plain = plain_length(bytes + at, length - at);
        const size_t size
            = plain > 0 ? plain : utf8_length((const unsigned char *) bytes + at, length - at);
        const bool is_nul = bytes[at] == '\0';
        if (size > 0 && !is_nul) {
            count_good(damage, bytes + at, size, plain > 0 ? plain : 1);
            if (kept < at)
                memmove(bytes + kept, bytes + at, size);
            kept += size;
            at += size;
            continue;
        }
        damage->places += !damage->is_in_place;
        damage->nul_places += is_nul && !damage->is_in_place;
        damage->is_in_place = true;
        if (!is_nul)
            bytes[kept++] = '?';
        at++;
    }
    return kept;
}

static bool has_many(const struct encoding_damage *d)
{
    return d->places > FEW_PLACES && d->places > d->good_bytes / GOOD_BYTES_PER_PLACE;
}

/* Random bytes have a control character for every second place. */
bool encoding_is_other(const struct encoding_damage *damage)
{
    return has_many(damage) && damage->control_bytes < damage->places / 4;
}

size_t encoding_mark_length(const char *text, size_t length)
{
    const size_t size = strlen("\ufeff");
    return length >= size && memcmp(text, "\ufeff", size) == 0 ? size : 0;
}

static void end_lines_with_line_feeds(char *text, size_t length)
{
    bool before_line_feed = false; /* a file that was converted twice has CR CR LF */
    for (size_t i = length; i-- > 0;) {
        if (text[i] != '\r')
            before_line_feed = text[i] == '\n';
        else if (!before_line_feed)
            text[i] = '\n';
    }
}

/* Without NULs, each byte of the repaired text is still in its original place. */
static bool mark_bad_bytes(struct arena *arena, struct source *file, const char *original,
                           const char *repaired, size_t length)
{
    char *marked = arena_array(arena, length + 1, strlen(BAD_BYTE_MARK));
    if (marked == NULL)
        return false;
    size_t size = 0;
    for (size_t i = 0; i < length; i++) {
        const bool is_bad = repaired[i] == '?' && original[i] != '?';
        if (is_bad)
            for (const char *byte = BAD_BYTE_MARK; *byte != '\0'; byte++)
                marked[size++] = *byte;
        else
            marked[size++] = repaired[i];
    }
    *file = (struct source){file->name, marked, size};
    return true;
}

bool encoding_read(struct arena *arena, struct source *file, enum bad_bytes allowed,
                   struct diagnostics *wrong)
{
    const size_t mark = encoding_mark_length(file->text, file->length);
    size_t length = file->length - mark;
    char *text = arena_text(arena, file->text + mark, length);
    if (text == NULL)
        return false;
    struct encoding_damage d = {0};
    end_lines_with_line_feeds(text, length);
    length = encoding_repair(text, length, &d);
    text[length] = '\0';
    /* A crash leaves one run of NULs. An archive has many, between much good text. */
    const bool has_few = !has_many(&d) && d.nul_places <= FEW_PLACES;
    if (d.places == 0 || (allowed == BAD_BYTES_FEW && has_few)) {
        *file = (struct source){file->name, text, length};
        return true;
    }
    if (allowed == BAD_BYTES_MARKED && memchr(file->text, '\0', file->length) == NULL)
        return mark_bad_bytes(arena, file, file->text + mark, text, length);
    /* The line is not shown, because a file of unknown kind can hold secrets. */
    if (wrong != NULL)
        diagnostics_add(wrong, file->name, (unsigned) d.line + 1, (unsigned) d.column + 1, NULL, 0,
                        NULL, ENCODING_ERROR);
    return false;
}
