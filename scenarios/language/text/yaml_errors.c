#include "scenarios/language/text/yaml_errors.h"

#include <stdarg.h>
#include <string.h>

#include "scenarios/language/text/characters.h"

static void find_place(const struct source *source, size_t offset, unsigned *line, unsigned *column)
{
    *line = 1;
    *column = 1;
    for (size_t i = 0; i < offset && i < source->length; i++) {
        unsigned char c = (unsigned char) source->text[i];
        if (c == '\n') {
            ++*line;
            *column = 1;
        } else if ((c & 0xC0) != 0x80) {
            ++*column;
        }
    }
}

void yaml_complain(struct diagnostics *diagnostics, const struct source *source, size_t offset,
                   const char *suggestion, const char *format, ...)
{
    if (diagnostics->count
        == DIAGNOSTICS_MAX) { /* finding the line takes time, and nobody would see it */
        diagnostics->omitted++;
        return;
    }
    unsigned line, column;
    find_place(source, offset, &line, &column);
    size_t length;
    const char *text = yaml_line(source, offset, &length);
    char message[512];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    diagnostics_add(diagnostics, source->name, line, column, text, length, suggestion, "%s",
                    message);
}

/* The messages of libfyaml use the terms of the YAML standard. These hints say what to do. */
static const char *hint_for(const char *message)
{
    static const struct {
        const char *part, *hint;
    } hints[] = {
        {"block sequence on the same line", "begin the list on the next line"},
        {"on the same line", "put quotes around a value that contains a colon and a space"},
        {"multiline plain key", "keys of the same section must begin in the same column"},
        {"indentation in mapping", "keys of the same section must begin in the same column"},
        {"expected '-'", "keys of the same entry must begin in the same column"},
        {"expected key", "keys of the same section must begin in the same column"},
        {"indendation", "entries of the same list must begin in the same column"},
        {"cannot start with '`'", "delete the lines with ```: they belong to Markdown"},
        {"flow", "every `{` needs a `}`, every `[` needs a `]`, and commas separate the entries"},
    };
    for (size_t i = 0; i < sizeof hints / sizeof *hints; i++)
        if (strstr(message, hints[i].part) != NULL)
            return hints[i].hint;
    return NULL;
}

/* The first tab from `begin` to `end` that follows a line's start and at most so many spaces, in a
 * line with text; or `end`. */
static size_t indenting_tab(const struct source *source, size_t begin, size_t end,
                            size_t spaces_max)
{
    const char *text = source->text;
    for (size_t line = begin; line < end; line++) {
        if (line > 0 && text[line - 1] != '\n')
            continue;
        size_t tab = line;
        while (tab < end && text[tab] == ' ')
            tab++;
        size_t first = tab;
        while (first < end && (text[first] == ' ' || text[first] == '\t'))
            first++;
        const bool has_text = first < end && text[first] != '\r' && text[first] != '\n';
        if (has_text && first > tab && tab - line <= spaces_max)
            return tab;
    }
    return end;
}

static const char tab_hint[] = "YAML does not allow tabs as indentation; use spaces";

/* There, tabs can indent every line. */
static bool is_json(const struct source *source)
{
    size_t at = 0;
    while (at < source->length && strchr(" \t\r\n", source->text[at]) != NULL)
        at++;
    return at < source->length && source->text[at] == '{';
}

void yaml_complain_invalid(struct diagnostics *diagnostics, const struct source *source,
                           size_t offset, const char *message)
{
    size_t length;
    const char *line = yaml_line(source, offset, &length);
    const size_t begin = (size_t) (line - source->text);
    size_t end = begin + length;
    /* This error stands at the value before the key that is indented too far. */
    if (strstr(message, "multiline plain key") != NULL)
        while (end < source->length && source->text[end] != ':')
            end++;
    const size_t tab = indenting_tab(source, begin, end, SIZE_MAX);
    const char *hint = invisible_character(line, length);
    if (hint == NULL)
        hint = tab < end && !is_json(source) ? tab_hint : hint_for(message);
    yaml_complain(diagnostics, source, hint == tab_hint ? tab : offset, hint,
                  "invalid YAML: %.200s", message);
}

bool yaml_lines_are_indented(struct diagnostics *diagnostics, const struct yaml *scalar,
                             const struct yaml *parent)
{
    const struct source *source = scalar->source;
    const char opening = source->text[parent->begin];
    if (opening == '[' || opening == '{')
        return true;
    const size_t tab = indenting_tab(source, scalar->begin + 1, scalar->end, parent->column - 1);
    if (tab < scalar->end)
        yaml_complain(diagnostics, source, tab, NULL, "%s", tab_hint);
    return tab == scalar->end;
}
