/* The comparison is by words, because lines about opposite events often differ in few letters:
 * "enabled" and "disabled", or the roles `M` and `S` of Redis. */
#include "analysis/program/server_file/resemblance.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "scenarios/language/text/ascii.h"

#define WORDS_MAX 32u
#define STEM_MIN 4u   /* letters that two inflections of a word share */
#define ENDING_MAX 3u /* letters that follow the stem */
#define TYPO_MIN 5u   /* in shorter words, another letter makes another word */

/* The literal words of one alternative. */
struct wanted {
    struct span words[WORDS_MAX];
    bool is_adjacent[WORDS_MAX]; /* no wildcard stands between it and the word before */
    unsigned count;
};

/* ---- The pattern ----------------------------------------------------------------------------- */

/* The length of the escape, placeholder, class or other single character at `at`. */
static size_t token_length(const char *at)
{
    if (*at == '\\')
        return at[1] == '\0' ? 1 : 2;
    const char *end = *at == '{' ? strchr(at, '}') : *at == '[' ? strchr(at, ']') : NULL;
    return end == NULL ? 1 : (size_t) (end - at) + 1;
}

static bool is_wildcard(const char *at)
{
    return strchr("{[.", *at) != NULL || (*at == '\\' && is_letter(at[1]));
}

/* Reads up to the next `|`, and returns what follows it. NULL: the pattern has a group. */
static const char *read_alternative(const char *at, struct wanted *w)
{
    bool is_adjacent = false;
    w->count = 0;
    while (*at != '\0' && *at != '|') {
        if (*at == '(' || w->count == WORDS_MAX)
            return NULL;
        if (!is_letter(*at)) {
            is_adjacent = is_adjacent && !is_wildcard(at);
            at += token_length(at);
            continue;
        }
        const char *begin = at;
        while (is_letter(*at))
            at++;
        w->is_adjacent[w->count] = is_adjacent;
        w->words[w->count++] = (struct span){begin, (size_t) (at - begin)};
        is_adjacent = true;
    }
    return at + (*at == '|');
}

/* ---- Words ----------------------------------------------------------------------------------- */

static bool is_equal(struct span a, struct span b)
{
    return a.length == b.length && strncasecmp(a.text, b.text, a.length) == 0;
}

static struct span after(struct span word, size_t letters)
{
    const size_t skipped = letters < word.length ? letters : word.length;
    return (struct span){word.text + skipped, word.length - skipped};
}

static bool is_same_letter(char a, char b)
{
    return tolower((unsigned char) a) == tolower((unsigned char) b);
}

/* The words differ at their start: by one wrong, missing or added letter, or by two swapped ones.
 */
static bool begins_with_typo(struct span a, struct span b)
{
    const bool are_swapped = a.length > 1 && b.length > 1 && is_same_letter(a.text[0], b.text[1])
                             && is_same_letter(a.text[1], b.text[0]);
    return is_equal(after(a, 1), after(b, 1)) || is_equal(after(a, 1), b)
           || is_equal(a, after(b, 1)) || (are_swapped && is_equal(after(a, 2), after(b, 2)));
}

static bool is_similar(struct span a, struct span b)
{
    size_t stem = 0;
    while (stem < a.length && stem < b.length && is_same_letter(a.text[stem], b.text[stem]))
        stem++;
    const size_t longer = a.length > b.length ? a.length : b.length;
    const bool is_inflected = stem >= STEM_MIN && longer - stem <= ENDING_MAX;
    return is_inflected || (longer >= TYPO_MIN && begins_with_typo(after(a, stem), after(b, stem)));
}

/* ---- The line -------------------------------------------------------------------------------- */

/* Takes the next word from *rest. It is empty at the end of the line. */
static struct span take_word(struct span *rest)
{
    while (rest->length > 0 && !is_letter(*rest->text))
        *rest = after(*rest, 1);
    struct span word = {rest->text, 0};
    while (word.length < rest->length && is_letter(word.text[word.length]))
        word.length++;
    *rest = after(*rest, word.length);
    return word;
}

/* Whether the line goes on with the words from `first` to before `end`. Then it takes them. */
static bool take_phrase(struct span *line, const struct span *first, const struct span *end,
                        bool *differs)
{
    struct span rest = *line;
    bool has_other_spelling = false;
    for (const struct span *wanted = first; wanted < end; wanted++) {
        const struct span word = take_word(&rest);
        if (is_equal(*wanted, word))
            continue;
        if (!is_similar(*wanted, word))
            return false;
        has_other_spelling = true;
    }
    *line = rest;
    *differs |= has_other_spelling;
    return true;
}

static bool resembles(const struct wanted *w, struct span line)
{
    bool differs = false;
    for (unsigned first = 0, end; first < w->count; first = end) {
        for (end = first + 1; end < w->count && w->is_adjacent[end];)
            end++;
        while (!take_phrase(&line, &w->words[first], &w->words[end], &differs))
            if (take_word(&line).length == 0)
                return false;
    }
    return differs;
}

bool pattern_resembles(const char *pattern, struct span line)
{
    struct wanted w;
    while (*pattern != '\0' && (pattern = read_alternative(pattern, &w)) != NULL)
        if (resembles(&w, line))
            return true;
    return false;
}
