#include "analysis/operate/import/backups.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/file_names.h"
#include "analysis/operate/import/items.h"
#include "scenarios/language/text/ascii.h"

#define SEPARATORS "/._-+@:,#() "
#define DIGITS "0123456789"

/* A folder with such a name has no current files. */
static const char retired_words[] = "old older bak bkp backups orig disabled inactive unused "
                                    "obsolete deprecated prev previous attic";
/* These can also name a member or a live folder, so they count only beside the original. */
static const char copy_words[] = "backup bk archive archived copy original save saved off tmp";

struct name {
    const char *plain; /* the words of the path that mark no copy, each followed by a slash */
    bool is_marked;    /* it has other words, too */
    bool is_retired;   /* one of its folders has a retired word for its name */
};

/* ---- Marks ----------------------------------------------------------------------------------- */

/* In a form, `9` is a digit and `-` a separator. Other characters stand for themselves. */
static bool begins_with_form(const char *text, const char *form)
{
    for (; *form != '\0'; form++, text++) {
        const bool fits = *form == '9'   ? is_digit(*text)
                          : *form == '-' ? *text != '\0' && strchr("-_.", *text) != NULL
                                         : *text == *form;
        if (!fits)
            return false;
    }
    return true;
}

/* The length of the date that begins the text, with its time of day; or 0. */
static size_t date_length(const char *text)
{
    /* The last form is that of `date +%s`. */
    static const char *const forms[] = {"20999999", "2099-99-99", "99-99-2099", "1999999999"};
    for (size_t i = 0; i < sizeof forms / sizeof *forms; i++)
        if (begins_with_form(text, forms[i]))
            return strspn(text, DIGITS "-_.:@tz ");
    return 0;
}

/* A number can follow the word, as in `old2`. */
static bool is_word_of(const char *text, size_t length, const char *words)
{
    while (length > 0 && is_digit(text[length - 1]))
        length--;
    return length > 0 && length < 16
           && is_one_of(phrase_format("%.*s", (int) length, text).text, words);
}

/* The length of the mark that begins the text; or 0. */
static size_t mark_length(const char *text, const char *file)
{
    const size_t length = strcspn(text, SEPARATORS);
    size_t date = date_length(text);
    /* The date ends with a whole word: `20260301.toml` keeps its `t`. */
    while (date > 0 && strchr(SEPARATORS, text[date]) == NULL)
        date--;
    if (date > 0)
        return date;
    /* A member of VRRP has `state BACKUP`, and its file is often named after that. */
    if (is_word_of(text, length, "backup") && folder_file_mentions(file, "BACKUP"))
        return 0;
    const bool is_mark
        = is_word_of(text, length, retired_words) || is_word_of(text, length, copy_words);
    return is_mark ? length : 0;
}

static struct name name_of(struct arena *arena, const char *folder, const char *file)
{
    const char *path = file + strlen(folder);
    const size_t size = strlen(path);
    char *lower = arena_text(arena, path, size), *plain = arena_take(arena, size + 2);
    for (size_t i = 0; i < size; i++)
        lower[i] = (char) tolower((unsigned char) lower[i]);
    struct name name = {.plain = plain};
    for (const char *at = lower + strspn(lower, SEPARATORS); *at != '\0';
         at += strspn(at, SEPARATORS)) {
        const size_t length = strcspn(at, SEPARATORS), mark = mark_length(at, file);
        const char *before = at;
        while (before > lower && before[-1] == '_')
            before--;
        const bool is_folder = (before == lower || before[-1] == '/') && at[length] == '/';
        name.is_retired |= is_folder && is_word_of(at, length, retired_words);
        name.is_marked |= mark > 0;
        if (mark == 0) {
            memcpy(plain, at, length);
            plain += length;
            *plain++ = '/';
        }
        at += mark > 0 ? mark : length;
    }
    return name;
}

/* ---- Copies ---------------------------------------------------------------------------------- */

void backups_skip(struct arena *arena, const char *folder, const struct paths *files, bool *is_read)
{
    struct name *names = arena_array(arena, files->count, sizeof *names);
    const char **originals = arena_array(arena, files->count, sizeof *originals);
    size_t count = 0;
    bool has_current = false;
    for (unsigned i = 0; i < files->count; i++) {
        if (!is_read[i])
            continue;
        names[i] = name_of(arena, folder, files->list[i]);
        has_current |= !names[i].is_retired;
        if (!names[i].is_marked)
            originals[count++] = names[i].plain;
    }
    qsort((void *) originals, count, sizeof *originals, file_names_compare);
    for (unsigned i = 0; i < files->count; i++) {
        const bool is_copy = names[i].is_marked
                             && bsearch((const void *) &names[i].plain, (const void *) originals,
                                        count, sizeof *originals, file_names_compare)
                                    != NULL;
        if (is_copy || (names[i].is_retired && has_current))
            is_read[i] = false;
    }
}
