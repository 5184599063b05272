#include "analysis/base/text.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/characters.h"

#define QUOTE_MAX 32 /* a text in backticks stays together up to this length */

static int width_of(const char *text, size_t length)
{
    int width = 0;
    for (const char *end = text + length; text < end;) {
        const char *colour = memchr(text, '\033', (size_t) (end - text));
        width += utf8_width(text, (size_t) ((colour != NULL ? colour : end) - text));
        text = colour != NULL ? colour + 2 + strspn(colour + 1, "[0123456789;") : end;
    }
    return width;
}

int text_width(const char *text)
{
    return width_of(text, strlen(text));
}

int text_field(const char *text, int columns)
{
    const int padding = columns - text_width(text);
    return padding > 0 ? (int) strlen(text) + padding : 0;
}

/* ---- Where a line may break ------------------------------------------------------------------ */

static bool is_unit(const char *word)
{
    static const char *const units[]
        = {"ns",      "us",      "µs",    "ms",   "s",     "min",   "h",      "%",       "/h",
           "/s",      "/year",   "ppm",   "kB",   "MB",    "GB",    "KiB",    "M",       "MiB",
           "seconds", "minutes", "hours", "days", "years", "bytes", "runs/s", "events/s"};
    for (size_t i = 0; i < sizeof units / sizeof *units; i++)
        if (starts_with(word, units[i]) && !isalnum((unsigned char) word[strlen(units[i])]))
            return true;
    return false;
}

/* Whether the word from `word` to the space `end` and the next word belong together. */
static bool is_tied(const char *word, const char *end)
{
    const char *next = end + 1;
    const size_t digits = strspn(next, "0123456789");
    if (isdigit((unsigned char) end[-1]))
        return digits == 3 || is_unit(next);
    if ((starts_with(word, "--") || starts_with(word, "-o ")) && isalpha((unsigned char) end[-1]))
        return digits > 0 || isupper((unsigned char) *next) || next[strcspn(next, "= \n")] == '=';
    const bool names_number = starts_with(word, "± ") || starts_with(word, "(seed ");
    return digits > 0 && (strchr("<=>", end[-1]) != NULL || names_number);
}

/* The end of the word at `at`. Backticks make one word of a command or of a short text. */
static const char *word_end(const char *at, const char *end)
{
    const char *quote = at + (*at == '(');
    if (quote < end && *quote == '`') {
        const char *closing = memchr(quote + 1, '`', (size_t) (end - quote - 1));
        if (closing != NULL && (closing - quote <= QUOTE_MAX || starts_with(quote, "`conclave ")))
            at = closing;
    }
    return at + strcspn(at, " \n");
}

/* The first place behind `at` where the line may break. `end` is the end of a line. */
static const char *next_break(const char *at, const char *end)
{
    const char *stop = word_end(at, end);
    while (stop < end && is_tied(at, stop)) {
        at = stop + 1;
        stop = word_end(at, end);
    }
    return stop;
}

/* ---- Lines ----------------------------------------------------------------------------------- */

static bool is_command(const char *line, const char *at)
{
    return starts_with(at, "conclave ") && (at - line < 2 || at[-2] == ':' || at[-2] == ' ');
}

/* The column in which the rest of a broken line continues. */
static int hanging_indent(const char *line, const char *end, int columns)
{
    const int margin = (int) strspn(line, " ");
    int indent = margin > 0 || starts_with(line, "- ") ? margin + 2 : 0;
    for (const char *at = line + margin; at + 2 < end; at++) {
        const int column = width_of(line, (size_t) (at + 2 - line));
        if (column > columns / 2)
            break;
        if (starts_with(at, "  ") && at[2] != ' ')
            indent = column;
    }
    return indent;
}

static void break_line(FILE *out, const char *line, const char *end, int columns)
{
    const int indent = hanging_indent(line, end, columns);
    int column = 0;
    for (const char *at = line; at + strspn(at, " ") < end;) {
        const char *word = at + strspn(at, " ");
        const bool command = is_command(line, word);
        const char *stop = command ? end : next_break(word, end);
        const int width = width_of(word, (size_t) (stop - word));
        int gap = (int) (word - at);
        if (column > 0 && column + gap + width > columns) {
            fputc('\n', out);
            column = 0;
            gap = command || indent + width > columns ? (int) strspn(line, " ") + 2 : indent;
        }
        fprintf(out, "%*s%.*s", gap, "", (int) (stop - word), word);
        column += gap + width;
        at = stop;
    }
}

void text_fit(FILE *out, const char *text, int columns)
{
    while (*text != '\0') {
        const size_t length = strcspn(text, "\n");
        const bool is_source = text[strspn(text, " 0123456789")] == '|';
        if (width_of(text, length) <= columns || is_source || starts_with(text, "Next: conclave "))
            fprintf(out, "%.*s", (int) length, text);
        else
            break_line(out, text, text + length, columns);
        text += length;
        if (*text == '\n')
            fputc(*text++, out);
    }
}

void text_indent(FILE *out, const char *text, int indent)
{
    for (text += strspn(text, "\n"); *text != '\0'; text += strspn(text, "\n")) {
        const int length = (int) strcspn(text, "\n");
        fprintf(out, "%*s%.*s\n", indent, "", length, text);
        text += length;
    }
}

/* ---- Paragraphs ------------------------------------------------------------------------------ */

struct page {
    int indent, width;
    int column;   /* 0: the line is empty */
    bool skipped; /* an empty line is due before the next text */
    bool begun;   /* the line already has its indent */
};

static void end_line(struct page *p)
{
    if (p->column > 0)
        fputc('\n', text_out());
    p->column = 0;
}

static void begin_line(struct page *p)
{
    if (p->skipped)
        fputc('\n', text_out());
    text_printf("%*s", p->begun ? 0 : p->indent, "");
    p->skipped = p->begun = false;
}

/* The length of the lines from `text` on that form one paragraph. */
static size_t paragraph_length(const char *text)
{
    size_t length = strcspn(text, "\n");
    while (text[length] == '\n' && strcspn(text + length + 1, " \n") > 0)
        length += 1 + strcspn(text + length + 1, "\n");
    return length;
}

static void put_words(struct page *p, const char *at, const char *end)
{
    for (; at < end; at += strspn(at, " \n")) {
        const char *stop = next_break(at, end);
        const int width = width_of(at, (size_t) (stop - at)), reach = p->column + 1 + width;
        if (reach > p->width || p->indent + reach > text_columns())
            end_line(p);
        if (p->column == 0)
            begin_line(p);
        else
            fputc(' ', text_out());
        p->column += width + (p->column > 0);
        for (; at < stop; at++)
            fputc(*at == '\n' ? ' ' : *at, text_out());
    }
}

static void put_text(struct page *p, const char *text)
{
    bool any = p->column > 0;
    for (const char *line = text; *line != '\0';) {
        size_t length = strcspn(line, "\n");
        if (length == 0) {
            end_line(p);
            p->skipped = any;
        } else if (*line == ' ') {
            end_line(p);
            begin_line(p);
            text_printf("%.*s\n", (int) length, line);
        } else {
            length = paragraph_length(line);
            put_words(p, line, line + length);
        }
        any = any || length > 0;
        line += length + (line[length] == '\n');
    }
    end_line(p);
}

void text_print(const char *text, int indent, int width)
{
    struct page p = {.indent = indent, .width = width};
    put_text(&p, text);
}

void text_print_sentence(const char *text)
{
    char sentence[2048];
    size_t length = strlen(text);
    bool ends = length > 0 && text[length - 1] == '.';
    (void) snprintf(sentence, sizeof sentence, "%c%s%s", toupper((unsigned char) text[0]),
                    length > 0 ? text + 1 : "", ends ? "" : ".");
    text_print(sentence, 0, 94);
}

void text_print_beside(const char *name, const char *text, int indent, int width)
{
    struct page p = {.indent = indent, .width = width};
    int used = text_width(name);
    fputs(name, text_out());
    if (used < indent) {
        text_printf("%*s", indent - used, "");
        p.begun = true;
    } else {
        p.column = used - indent + 1; /* so that a space separates the text from the name */
    }
    put_text(&p, text);
}
