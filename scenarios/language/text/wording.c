#include "scenarios/language/text/wording.h"

#include <stdarg.h>
#include <string.h>

#include "scenarios/language/text/ascii.h"

#define WORDING_NAME(name, word) word,
const char *const wording_names[WORDING_COUNT] = {WORDINGS(WORDING_NAME)};

#define PIECE_MAX (WORDING_MAX + 12) /* "is the primary", "primaries" */

/* A hyphen or an underscore makes one word of two, such as `leader_lease`. */
static bool is_in_word(char c)
{
    return is_in_identifier(c) || c == '-';
}

bool wording_set(struct wording *w, enum wording_word word, const char *own)
{
    const size_t length = strlen(own);
    sim_assert(word < WORDING_COUNT);
    if (length == 0 || length >= WORDING_MAX || !is_letter(own[0]) || !is_letter(own[length - 1]))
        return false;
    for (size_t i = 0; i < length; i++)
        if (!is_letter(own[i]) && own[i] != ' ' && own[i] != '-')
            return false;
    memcpy(w->own[word], own, length + 1);
    return true;
}

static bool has_own_words(const struct wording *w)
{
    for (unsigned i = 0; w != NULL && i < WORDING_COUNT; i++)
        if (w->own[i][0] != '\0')
            return true;
    return false;
}

static void make_plural(char piece[PIECE_MAX])
{
    const size_t length = strlen(piece);
    sim_assert(length > 1);
    const bool changes = piece[length - 1] == 'y' && strchr("aeiou", piece[length - 2]) == NULL;
    (void) strcpy(piece + length - changes, changes ? "ies" : "s");
}

/* Who leads is the primary. */
static size_t find_verb(const struct wording *w, const char *text, size_t length,
                        char piece[PIECE_MAX])
{
    const bool leads = length == 5 && memcmp(text, "leads", length) == 0;
    const bool leading = length == 7 && memcmp(text, "leading", length) == 0;
    if (w->own[WORDING_LEADER][0] == '\0' || (!leads && !leading))
        return 0;
    (void) strcpy(piece, leads ? "is the " : "being the ");
    (void) strcat(piece, w->own[WORDING_LEADER]);
    sim_assert(strlen(piece) < PIECE_MAX);
    return length;
}

/* Finds the system's word for the word that the text begins with. Returns its length in the text,
 * or 0 if it stays. */
static size_t find_own(const struct wording *w, const char *text, char piece[PIECE_MAX])
{
    size_t length = 0;
    while (is_in_word(text[length]))
        length++;
    for (unsigned i = 0; i < WORDING_COUNT; i++) {
        const size_t usual = strlen(wording_names[i]);
        const bool plural = length == usual + 1 && text[usual] == 's';
        if (w->own[i][0] == '\0' || (length != usual && !plural)
            || (text[0] | 0x20) != wording_names[i][0]
            || memcmp(text + 1, wording_names[i] + 1, usual - 1) != 0)
            continue;
        (void) strcpy(piece, w->own[i]);
        if (plural)
            make_plural(piece);
        if (text[0] < 'a' && piece[0] >= 'a')
            piece[0] = (char) (piece[0] - 'a' + 'A');
        return length;
    }
    return find_verb(w, text, length, piece);
}

/* Writes the next piece of the text: a word, or one other character. Returns its length in the
 * text. */
static size_t take_piece(const struct wording *w, const char *text, bool begins,
                         char piece[PIECE_MAX])
{
    const size_t length = begins ? find_own(w, text, piece) : 0;
    if (length > 0)
        return length;
    const bool is_article = begins && (text[0] | 0x20) == 'a' && text[1] == ' ';
    const bool becomes_an
        = is_article && find_own(w, text + 2, piece) > 0 && strchr("aeiouAEIOU", piece[0]) != NULL;
    piece[0] = text[0];
    (void) strcpy(piece + 1, becomes_an ? "n" : "");
    return 1;
}

/* The store has an election of its own, which the system's words do not describe. */
static bool belongs_to_store(const char *before, size_t length)
{
    static const char owner[] = "store's ";
    const size_t size = sizeof owner - 1;
    return length >= size && memcmp(before + length - size, owner, size) == 0;
}

const char *wording_text(char buffer[WORDING_TEXT_MAX], const struct wording *w, const char *text)
{
    size_t used = 0;
    bool begins = true, is_name = false;
    const bool changes = has_own_words(w);
    sim_assert(strlen(text) < WORDING_TEXT_MAX);
    if (!changes)
        return strcpy(buffer, text);
    while (*text != '\0') {
        char piece[PIECE_MAX];
        is_name ^= *text == '`';
        const char last = text[0];
        const bool stays = is_name || belongs_to_store(buffer, used);
        const size_t length = take_piece(w, text, begins && !stays, piece);
        begins = length == 1 && !is_in_word(last);
        sim_assert(used + strlen(piece) < WORDING_TEXT_MAX);
        (void) strcpy(buffer + used, piece);
        used += strlen(piece);
        text += length;
    }
    buffer[used] = '\0';
    return buffer;
}

void wording_put(FILE *out, const struct wording *w, const char *text)
{
    char buffer[WORDING_TEXT_MAX];
    (void) fputs(has_own_words(w) ? wording_text(buffer, w, text) : text, out);
}

void wording_print_list(FILE *out, const struct wording *w, const char *format, va_list list)
{
    char buffer[WORDING_TEXT_MAX];
    (void) vfprintf(out, has_own_words(w) ? wording_text(buffer, w, format) : format, list);
}

void wording_print(FILE *out, const struct wording *w, const char *format, ...)
{
    va_list list;
    va_start(list, format);
    wording_print_list(out, w, format, list);
    va_end(list);
}
