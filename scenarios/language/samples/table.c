#include "scenarios/language/samples/table.h"

#include <stdarg.h>
#include <string.h>

#define TITLE_LINES_MAX 100u
#define BRACKETS_MAX 80u /* bytes; a longer text in brackets is no part of a name */

/* ---- Lines ----------------------------------------------------------------------------------- */

static size_t comment_mark_length(struct slice line)
{
    if (slice_begins(line, "//"))
        return 2;
    const bool has_hash = slice_begins(line, "#") && !begins_with_error_value(line);
    return has_hash || slice_begins(line, "%") ? 1 : 0;
}

static bool consists_of(struct slice text, const char *characters)
{
    for (size_t i = 0; i < text.length; i++)
        if (strchr(characters, text.text[i]) == NULL)
            return false;
    return true;
}

/* The last line of psql. */
static bool is_row_count(struct slice line)
{
    if (!slice_begins(line, "("))
        return false;
    const struct slice count = next_word(&line), word = next_word(&line);
    return consists_of(count, "(0123456789") && line.length == 0
           && (is_word(word, "rows)") || is_word(word, "row)"));
}

static bool is_decoration(struct slice line)
{
    const bool is_rule = consists_of(line, "-=:|+ \t") && (has(line, "--") || has(line, "=="));
    return is_rule || slice_begins(line, "```") || consists_of(line, ";\t|, \"")
           || is_row_count(line);
}

/* A tab at either end of a line separates an empty cell, whereas a bar at its start does not. */
static struct slice cells_of(const struct table_line *line, struct slice text)
{
    if (slice_begins(text, "|"))
        return behind(text, 1);
    while (text.text > line->start && text.text[-1] == '\t')
        text = (struct slice){text.text - 1, text.length + 1};
    while (text.text + text.length < line->end && text.text[text.length] == '\t')
        text.length++;
    return text;
}

void table_advance(struct table_line *line)
{
    const struct table_kind *kind = line->kind;
    line->text.length = 0;
    line->comment = line->text;
    line->follows_heading = false;
    while (!table_has_line(line) && line->next < line->end) {
        line->start = line->next;
        line->number++;
        struct slice text = next_line(&line->next, line->end);
        text = behind(text, encoding_mark_length(text.text, text.length)); /* of an appended file */
        const size_t mark_length = kind->has_comments ? comment_mark_length(text) : 0;
        if (mark_length > 0)
            line->comment = behind(text, mark_length);
        else if (!is_decoration(text))
            line->text = cells_of(line, text);
        if (kind->content != NULL)
            line->text = kind->content(line->text);
        if (table_has_line(line) && slices_equal(line->text, line->heading)) {
            line->follows_heading = true;
            line->text.length = 0;
        }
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

/* The length of the text in quotes (RFC 4180) at the start; 0 if it has no end, or no quotes. */
static size_t quoted_length(struct slice text)
{
    if (text.length == 0 || text.text[0] != '"')
        return 0;
    for (size_t i = 1; i < text.length; i++)
        if (text.text[i] == '"' && (++i == text.length || text.text[i] != '"'))
            return i;
    return 0;
}

/* The same for brackets. */
static size_t bracketed_length(struct slice text)
{
    if (text.length == 0 || (text.text[0] != '(' && text.text[0] != '['))
        return 0;
    const char *close = memchr(text.text, text.text[0] == '(' ? ')' : ']',
                               text.length < BRACKETS_MAX ? text.length : BRACKETS_MAX);
    return close != NULL ? (size_t) (close - text.text) + 1 : 0;
}

/* Between blanks, `Latency (ms)` is one cell. */
static bool ends_cell(struct slice rest, char separator)
{
    if (separator != ' ')
        return rest.text[0] == separator;
    return rest.text[0] == '\t' || (rest.text[0] == ' ' && bracketed_length(behind(rest, 1)) == 0);
}

static struct slice take_with_quotes(struct slice *rest, char separator)
{
    if (rest->text == NULL)
        return (struct slice){"", 0};
    struct slice text = separator == ' ' ? trimmed(rest->text, rest->length) : *rest;
    while (text.length > 0 && text.text[0] == ' ')
        text = behind(text, 1);
    size_t length = quoted_length(text);
    while (length < text.length && !ends_cell(behind(text, length), separator)) {
        const size_t bracketed = bracketed_length(behind(text, length));
        length += bracketed > 0 ? bracketed : 1;
    }
    *rest = length < text.length ? behind(text, length + 1) : (struct slice){NULL, 0};
    return trimmed(text.text, length);
}

struct slice table_take_cell(struct slice *rest, char separator)
{
    const struct slice cell = take_with_quotes(rest, separator);
    const bool is_quoted = cell.length > 0 && quoted_length(cell) == cell.length;
    return is_quoted ? trimmed(cell.text + 1, cell.length - 2) : cell;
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

bool table_has_number(struct slice line, char separator)
{
    while (line.text != NULL)
        if (begins_with_digit(table_take_cell(&line, separator)))
            return true;
    return false;
}

/* ---- Rows ------------------------------------------------------------------------------------ */

struct row_shape {
    uint32_t count; /* of cells, without empty ones behind the columns of the heading */
    bool has_open_quote;
};

static struct row_shape shape_of(const struct text_table *t, struct slice row)
{
    struct row_shape shape = {0};
    for (uint32_t column = 1; row.text != NULL; column++) {
        const struct slice cell = take_with_quotes(&row, t->separator);
        const size_t quoted = quoted_length(cell);
        if (column <= t->column_count || (cell.length > 0 && !is_word(cell, "\"\"")))
            shape.count = column;
        shape.has_open_quote |= quoted < cell.length && cell.text[0] == '"';
    }
    return shape;
}

bool table_row_fits(const struct text_table *t, struct slice row)
{
    const struct row_shape shape = shape_of(t, row);
    return shape.count == t->column_count && !shape.has_open_quote;
}

struct file_error table_misfit(const struct text_table *t, const struct table_line *row,
                               struct arena *arena)
{
    const struct row_shape shape = shape_of(t, row->text);
    if (shape.has_open_quote)
        return (struct file_error){.line = row->number,
                                   .what = "has a quoted cell that does not end with a quote",
                                   .hint = "close the quote in the same line"};
    return (struct file_error){
        .line = row->number,
        .what = arena_format(arena, "has %u cell%s, but the heading has %u", shape.count,
                             shape.count == 1 ? "" : "s", t->column_count),
        .hint = "give each line one cell for each column, and put a text with the separator in "
                "quotes"};
}

/* ---- The heading ----------------------------------------------------------------------------- */

char table_separator(struct slice heading)
{
    /* A file with decimal commas has one of the others, so the comma is the last one. */
    for (const char *mark = ";\t|,"; *mark != '\0'; mark++)
        if (table_cell_count(trimmed(heading.text, heading.length), *mark) > 1)
            return *mark;
    /* The index of a data frame has no name, so its heading begins with the separator. */
    return slice_begins(heading, "\t") ? '\t' : ' ';
}

void table_set_heading(struct text_table *t, struct table_line heading)
{
    t->heading = heading;
    t->separator = table_separator(heading.text);
    t->column_count = table_cell_count(heading.text, t->separator);
}

struct text_table table_under_comment(const struct text_table *t)
{
    struct text_table under = *t;
    struct table_line comment = t->first_row;
    comment.text = comment.comment;
    comment.number--;
    table_set_heading(&under, comment);
    return under;
}

void table_skip_headings(struct text_table *t)
{
    t->first_row.heading = t->heading.text;
}

struct text_table text_table_of(struct slice text, const struct table_kind *kind)
{
    struct table_line line
        = {.text = {text.text, 0}, .kind = kind, .next = text.text, .end = text.text + text.length};
    struct text_table t = {text.text, .first_row = line, .heading = line, .separator = ' '};
    table_advance(&line);
    t.first_line = line;
    for (; table_has_line(&line) && !kind->begins_rows(&t, line.text); table_advance(&line)) {
        if (t.title_count == TITLE_LINES_MAX)
            return t;
        t.title_count += table_has_line(&t.heading);
        table_set_heading(&t, line);
    }
    t.first_row = line;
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
                                .next = last->next};
    else
        *note = (struct remark){at, arena_format(r->arena, "%.200s: %s", path, sentence),
                                .next = last};
    if (note->text != NULL)
        r->file_notes = note;
}
