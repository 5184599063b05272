#include "scenarios/language/samples/table.h"

#include <stdarg.h>
#include <string.h>

#include "scenarios/language/samples/heading.h"
#include "scenarios/language/text/ascii.h"

/* A file with decimal commas has one of the others, so the comma is the last one. */
static const char marks[] = ";\t|,";

/* ---- Lines ----------------------------------------------------------------------------------- */

static size_t comment_mark_length(struct slice line)
{
    if (slice_begins(line, "//"))
        return 2;
    const bool has_hash = slice_begins(line, "#") && !begins_with_error_value(line);
    return has_hash || slice_begins(line, "%") ? 1 : 0;
}

void table_advance(struct table_line *line)
{
    line->text.length = 0;
    line->comment = line->text;
    while (!table_has_line(line) && line->next < line->end) {
        const struct slice text = next_line(&line->next, line->end);
        const size_t mark_length = comment_mark_length(text);
        line->number++;
        if (mark_length > 0)
            line->comment = behind(text, mark_length);
        else
            line->text = line->kind->content(text);
    }
}

uint32_t table_lines_left(struct table_line line)
{
    uint32_t count = 0;
    for (; table_has_line(&line); table_advance(&line))
        count++;
    return count;
}

/* ---- Cells ----------------------------------------------------------------------------------- */

static size_t cell_length(struct slice text, char separator)
{
    bool is_quoted = false, is_in_brackets = false;
    for (size_t i = 0; separator != '\0' && i < text.length; i++) {
        const char c = text.text[i];
        if (c == '"')
            is_quoted = !is_quoted;
        else if (c == '(' || c == '[')
            is_in_brackets = true;
        else if (c == ')' || c == ']')
            is_in_brackets = false;
        else if (c == separator && !is_quoted && !is_in_brackets)
            return i;
    }
    return text.length;
}

struct slice table_take_cell(struct slice *rest, char separator)
{
    if (rest->text == NULL)
        return (struct slice){"", 0};
    const struct slice text = separator == ' ' ? trimmed(rest->text, rest->length) : *rest;
    const size_t length = cell_length(text, separator);
    *rest = length < text.length ? behind(text, length + 1) : (struct slice){NULL, 0};
    return without_marks(trimmed(text.text, length));
}

struct slice table_cell(struct slice line, char separator, uint32_t column)
{
    for (uint32_t i = 0; i < column; i++)
        (void) table_take_cell(&line, separator);
    return table_take_cell(&line, separator);
}

uint32_t table_cell_count(struct slice line, char separator)
{
    uint32_t count = 0;
    for (uint32_t column = 1; line.text != NULL; column++)
        if (table_take_cell(&line, separator).length > 0)
            count = column;
    return count;
}

/* `20`, or the node `n7`. */
static bool is_value(struct slice cell)
{
    return begins_with_digit(slice_begins(cell, "n") ? behind(cell, 1) : cell);
}

static bool has_value(struct slice line, char separator)
{
    while (line.text != NULL)
        if (is_value(table_take_cell(&line, separator)))
            return true;
    return false;
}

/* ---- The separator --------------------------------------------------------------------------- */

static char separator_of_heading(struct slice line)
{
    for (const char *mark = marks; *mark != '\0'; mark++)
        if (table_cell_count(line, *mark) > 1)
            return *mark;
    return ' ';
}

/* `10:15:00 80`, if the row `10:15:00 80,5` is split at its decimal comma. */
static bool ends_with_own_number(struct slice cell)
{
    size_t start = cell.length;
    while (start > 0 && is_digit(cell.text[start - 1]))
        start--;
    return start > 0 && start < cell.length && cell.text[start - 1] == ' ';
}

static bool separates_cells(struct slice row, char mark, bool needs_value)
{
    struct slice rest = row;
    const struct slice first = table_take_cell(&rest, mark);
    /* A tab at the end is no longer part of the line. */
    const bool has_mark = rest.text != NULL || row.text[row.length] == mark;
    return has_mark && !ends_with_own_number(first) && (!needs_value || has_value(rest, mark));
}

/* The first mark between two values. If no row has one, as in `1,` and `2,timeout`, it is that of
 * the heading, provided that the first row has it, too. Blanks are the last choice. */
static char separator_of(const struct text_table *t)
{
    bool has_blanks = false;
    for (struct table_line row = t->first_row; table_has_line(&row); table_advance(&row)) {
        if (!row.kind->is_row(row.text))
            continue;
        for (const char *mark = marks; *mark != '\0'; mark++)
            if (separates_cells(row.text, *mark, true))
                return *mark;
        has_blanks |= is_value(table_cell(row.text, ' ', 1));
    }
    const char mark = separator_of_heading(t->heading.text);
    if (mark != ' ' && separates_cells(t->first_row.text, mark, false))
        return mark;
    return has_blanks ? ' ' : '\0';
}

/* ---- The heading ----------------------------------------------------------------------------- */

static bool has_letter(struct slice line)
{
    return next_letters(&line).length > 0;
}

/* The heading is the last line above the rows, apart from a rule such as `---`. */
static void find_heading(struct text_table *t)
{
    struct table_line line = t->first_line;
    for (; table_has_line(&line) && !line.kind->is_row(line.text); table_advance(&line)) {
        const char separator = separator_of_heading(t->heading.text);
        if (line.kind->names_columns(t->heading.text, separator) && has_value(line.text, separator))
            break;
        t->title_count += table_has_line(&t->heading);
        if (has_letter(line.text) || !table_has_line(&t->heading))
            t->heading = line;
    }
    t->first_row = line;
}

static bool follows_tab(struct slice text, const struct table_line *line)
{
    return table_has_line(line) && line->text.text > text.text && line->text.text[-1] == '\t';
}

struct text_table text_table_of(struct slice text, const struct table_kind *kind)
{
    const struct table_line start
        = {.text = {text.text, 0}, .kind = kind, .next = text.text, .end = text.text + text.length};
    struct text_table t = {.first_line = start, .heading = start};
    table_advance(&t.first_line);
    find_heading(&t);
    t.separator = separator_of(&t);
    /* The index of a data frame has no name, so its heading begins with the separator. */
    if (t.separator == '\t' && follows_tab(text, &t.heading) && !follows_tab(text, &t.first_row))
        t.heading.text = (struct slice){t.heading.text.text - 1, t.heading.text.length + 1};
    return t;
}

/* ---- Notes ----------------------------------------------------------------------------------- */

void note_about_file(struct reader *r, const struct yaml *at, const char *path, const char *format,
                     ...)
{
    va_list arguments;
    va_start(arguments, format);
    const char *sentence = arena_format_list(r->arena, format, arguments);
    va_end(arguments);
    struct remark *note = arena_take(r->arena, sizeof *note);
    if (sentence == NULL || note == NULL)
        return;
    const struct remark *last = r->file_notes;
    if (last != NULL && last->at == at)
        *note = (struct remark){at, arena_format(r->arena, "%s. Also %s", last->text, sentence),
                                last->next};
    else
        *note = (struct remark){at, arena_format(r->arena, "%.200s: %s", path, sentence), last};
    if (note->text != NULL)
        r->file_notes = note;
}

const char *table_titles_sentence(const struct text_table *t, struct arena *arena)
{
    if (t->title_count == 0)
        return NULL;
    return arena_format(arena, "took the %u lines of text above line %u for a title and a heading",
                        t->title_count + 1, t->first_row.number);
}
