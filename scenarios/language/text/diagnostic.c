#include "scenarios/language/diagnostic.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/language/text/arena_failure.h"
#include "scenarios/language/text/characters.h"

#define NAME_LENGTH_MAX 64
#define LINE_SHOWN_MAX 160

/* For an item whose own texts got no memory. Nothing writes or frees them. */
static char no_file[] = "?", no_message[] = "out of memory";

static char *copy_text(struct diagnostics *d, const char *text, size_t length)
{
    char *copy = arena_noted(malloc(length + 1));
    if (copy == NULL) {
        d->out_of_memory = true;
        return NULL;
    }
    if (length > 0)
        memcpy(copy, text, length);
    copy[length] = '\0';
    return copy;
}

/* The message; NULL if there is no memory for it. */
static char *format_message(struct diagnostics *d, const char *format, va_list arguments)
{
    va_list again;
    va_copy(again, arguments);
    int length = vsnprintf(NULL, 0, format, arguments);
    char *message = length < 0 ? NULL : arena_noted(malloc((size_t) length + 1));
    if (message == NULL)
        d->out_of_memory = true;
    else
        vsnprintf(message, (size_t) length + 1, format, again);
    va_end(again);
    return message;
}

void diagnostics_add(struct diagnostics *d, const char *file, unsigned line, unsigned column,
                     const char *line_text, size_t line_length, const char *suggestion,
                     const char *format, ...)
{
    if (d->count == DIAGNOSTICS_MAX) {
        d->omitted++;
        return;
    }
    struct diagnostic *item = &d->items[d->count++];
    *item = (struct diagnostic){.line = line, .column = column};
    item->file = copy_text(d, file, strlen(file));
    if (line_text != NULL)
        item->line_text = copy_text(d, line_text, line_length);
    if (suggestion != NULL)
        item->suggestion = copy_text(d, suggestion, strlen(suggestion));
    va_list arguments;
    va_start(arguments, format);
    item->message = format_message(d, format, arguments);
    va_end(arguments);
    item->file = item->file != NULL ? item->file : no_file;
    item->message = item->message != NULL ? item->message : no_message;
}

bool diagnostics_any(const struct diagnostics *d)
{
    return d->count > 0 || d->out_of_memory;
}

/* Prints users' text. A character that could control a terminal becomes a question mark. */
static void print_plainly(const char *text, size_t length, FILE *out)
{
    const unsigned char *at = (const unsigned char *) text;
    for (size_t i = 0; i < length; i++) {
        const bool control = is_control_character(at + i, length - i) || at[i] == '\r';
        fputc(control ? '?' : at[i] == '\t' ? ' ' : at[i], out);
        i += control && at[i] == 0xC2;
    }
}

/* The place behind so many characters, or the end of the text. */
static const char *skip_characters(const char *text, unsigned count)
{
    for (; count > 0 && *text != '\0'; count--) {
        const size_t size = utf8_length((const unsigned char *) text, strnlen(text, 4));
        text += size > 0 ? size : 1;
    }
    return text;
}

/* Prints the part of the line around the column, and a caret below the column. Columns count
 * characters, not bytes. */
static void print_line(const struct diagnostic *item, FILE *out)
{
    const unsigned before = item->column < LINE_SHOWN_MAX / 2 ? item->column : LINE_SHOWN_MAX / 2;
    const char *text = skip_characters(item->line_text, item->column - before);
    const char *place = skip_characters(text, before - 1);
    const size_t length = (size_t) (skip_characters(text, LINE_SHOWN_MAX) - text);
    fputs("    ", out);
    print_plainly(text, length, out);
    fprintf(out, "\n    %*s^\n", utf8_width(text, (size_t) (place - text)), "");
}

void diagnostics_print(const struct diagnostics *d, FILE *out)
{
    for (unsigned i = 0; i < d->count; i++) {
        const struct diagnostic *item = &d->items[i];
        print_plainly(item->file, strlen(item->file), out);
        if (item->line > 0)
            fprintf(out, ":%u", item->line);
        if (item->line > 0 && item->column > 0)
            fprintf(out, ":%u", item->column);
        fputs(": ", out);
        print_plainly(item->message, strlen(item->message), out);
        fputc('\n', out);
        if (item->line > 0 && item->column > 0 && item->line_text != NULL)
            print_line(item, out);
        if (item->suggestion != NULL) {
            fputs("    ", out);
            print_plainly(item->suggestion, strlen(item->suggestion), out);
            fputc('\n', out);
        }
    }
    if (d->omitted > 0)
        fprintf(out, "and %u more\n", d->omitted);
    if (d->out_of_memory)
        fputs("out of memory\n", out);
}

void diagnostics_clear(struct diagnostics *d)
{
    for (unsigned i = 0; i < d->count; i++) {
        if (d->items[i].file != no_file)
            free(d->items[i].file);
        if (d->items[i].message != no_message)
            free(d->items[i].message);
        free(d->items[i].line_text);
        free(d->items[i].suggestion);
    }
    *d = (struct diagnostics){0};
}

static bool differ(char a, char b)
{
    return tolower((unsigned char) a) != tolower((unsigned char) b)
           && !((a == '-' || a == '_') && (b == '-' || b == '_'));
}

/* The number of insertions, deletions, replacements and swaps of neighbours that turn one text into
 * the other. Capitals count as small letters. */
static size_t edit_distance(const char *a, size_t a_length, const char *b, size_t b_length)
{
    size_t rows[3][NAME_LENGTH_MAX + 1];
    size_t *before = rows[0], *last = rows[1], *now = rows[2];
    for (size_t j = 0; j <= b_length; j++)
        last[j] = j;
    for (size_t i = 1; i <= a_length; i++) {
        now[0] = i;
        for (size_t j = 1; j <= b_length; j++) {
            size_t best = last[j - 1] + differ(a[i - 1], b[j - 1]);
            if (last[j] + 1 < best)
                best = last[j] + 1;
            if (now[j - 1] + 1 < best)
                best = now[j - 1] + 1;
            if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1]
                && before[j - 2] + 1 < best)
                best = before[j - 2] + 1;
            now[j] = best;
        }
        size_t *oldest = before;
        before = last;
        last = now;
        now = oldest;
    }
    return last[b_length];
}

/* The first candidate that begins with the word, or else the first that contains the word. A word
 * of one or two letters fits too many candidates, so it gets NULL. */
static const char *longer_name(const char *word, size_t length, const char *const *candidates,
                               size_t count)
{
    const char *inside = NULL;
    for (size_t i = 0; length >= 3 && i < count; i++) {
        const char *at = candidates[i];
        if (strncmp(at, word, length) == 0)
            return at;
        for (; inside == NULL && *at != '\0'; at++)
            if (strncmp(at, word, length) == 0)
                inside = candidates[i];
    }
    return inside;
}

const char *nearest_name(const char *word, size_t length, const char *const *candidates,
                         size_t count)
{
    if (length == 0 || length > NAME_LENGTH_MAX)
        return NULL;
    const char *nearest = NULL;
    /* Allows one typo in three letters. The dashes of an option are alike in all candidates, and
     * an unknown option is more often a guess than a typo, so its count is rounded down. */
    const bool is_option = length > 4 && strncmp(word, "--", 2) == 0;
    size_t nearest_distance = is_option ? (length - 2) / 3 + 1 : length / 3 + 2;
    for (size_t i = 0; i < count; i++) {
        size_t candidate_length = strlen(candidates[i]);
        if (candidate_length > NAME_LENGTH_MAX)
            continue;
        size_t distance = edit_distance(word, length, candidates[i], candidate_length);
        const bool is_recognisable = 3 * distance <= 2 * candidate_length;
        if (distance < nearest_distance && is_recognisable) {
            nearest = candidates[i];
            nearest_distance = distance;
        }
    }
    return nearest != NULL ? nearest : longer_name(word, length, candidates, count);
}

bool nearly_same(const char *a, const char *b)
{
    const size_t a_length = strlen(a), b_length = strlen(b);
    const size_t shorter = a_length < b_length ? a_length : b_length;
    if (shorter < 6 || a_length > NAME_LENGTH_MAX || b_length > NAME_LENGTH_MAX)
        return false;
    return edit_distance(a, a_length, b, b_length) <= (shorter < 10 ? 1 : 2);
}
