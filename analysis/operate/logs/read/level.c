#include "analysis/operate/logs/read/level.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "scenarios/language/text/ascii.h"

#define REACH 200u /* enough for the prefixes of wrappers, and a time */

enum level { LEVEL_NONE, LEVEL_HARMLESS, LEVEL_WARNS };

static const struct {
    char word[9];
    enum level level;
} words[] = {{"info", LEVEL_HARMLESS},   {"debug", LEVEL_HARMLESS}, {"trace", LEVEL_HARMLESS},
             {"notice", LEVEL_HARMLESS}, {"log", LEVEL_HARMLESS},   {"warn", LEVEL_WARNS},
             {"warning", LEVEL_WARNS},   {"err", LEVEL_WARNS},      {"error", LEVEL_WARNS},
             {"critical", LEVEL_WARNS},  {"fatal", LEVEL_WARNS},    {"panic", LEVEL_WARNS}};

/* Letters, digits and "#*-./_". A line without a level sends each of its bytes through here. */
static bool is_in_word(char c)
{
    static const char marks[256] = "................................"
                                   "...x......x..xxxxxxxxxxxxx......"  /* from the space to ? */
                                   ".xxxxxxxxxxxxxxxxxxxxxxxxxx....x"  /* from @ to _ */
                                   ".xxxxxxxxxxxxxxxxxxxxxxxxxx....."; /* from ` to DEL */
    return marks[(unsigned char) c] == 'x';
}

static bool opens_value(char c)
{
    return c == '"' || c == '=' || c == '[' || c == '\t';
}

bool span_ends_with(const char *begin, const char *end, const char *ending)
{
    const size_t length = strlen(ending);
    return (size_t) (end - begin) >= length && memcmp(end - length, ending, length) == 0;
}

/* Some logs write the level as one character: after the time (Redis, etcd 3.3), as the value of "s"
 * (MongoDB), or before the date (klog, "I0302"). */
static bool is_short_level(const char *line, const char *at, size_t length)
{
    if (length == 5)
        return isupper((unsigned char) *at) && is_digit(at[1]) && strspn(at + 1, "0123456789") == 4
               && at[5] == ' ';
    return length == 1
           && ((at - line >= 2 && at[-1] == ' ' && (is_digit(at[-2]) || at[-2] == 'Z'))
               || span_ends_with(line, at, "\"s\":\""));
}

static enum level level_of(const char *line, const char *at, size_t length)
{
    if (is_short_level(line, at, length))
        return strchr("WEFC#", *at) != NULL  ? LEVEL_WARNS
               : strchr("IDN*", *at) != NULL ? LEVEL_HARMLESS
                                             : LEVEL_NONE;
    /* In lower case, the same words occur in sentences, and as keys. */
    if (length < 3 || length >= sizeof words->word
        || (!isupper((unsigned char) at[1])
            && (at == line || !opens_value(at[-1]) || starts_with(at + length, "\":"))))
        return LEVEL_NONE;
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        if (words[i].word[0] == (*at | ' ') && words[i].word[length] == '\0'
            && strncasecmp(at, words[i].word, length) == 0)
            return words[i].level;
    return LEVEL_NONE;
}

bool level_warns(struct level_memory *memory, struct span line)
{
    const size_t size = sizeof memory->bytes;
    if (memory->offset + size <= line.length
        && memcmp(line.text + memory->offset, memory->bytes, size) == 0)
        return false;
    for (size_t at = 0, length = 0; at < line.length && at < REACH; at += length + 1) {
        for (length = 0; is_in_word(line.text[at + length]);)
            length++;
        const enum level level = level_of(line.text, line.text + at, length);
        if (level == LEVEL_NONE)
            continue;
        /* Remember bytes that the next line will have, too. In MongoDB's "s":"I", these are the
         * key and the level. Elsewhere, they begin with the byte before the level. */
        size_t offset = at > 0 ? at - 1 : 0;
        if (length == 1 && line.text[offset] == '"')
            offset = at - strlen("s\":\"");
        if (level == LEVEL_HARMLESS && offset + size <= line.length) {
            memory->offset = offset;
            memcpy(memory->bytes, line.text + offset, size);
        }
        return level == LEVEL_WARNS;
    }
    return false;
}
