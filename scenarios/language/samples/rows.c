/* Finds the column with the times. A text has two columns if the first one counts the rows or has
 * timestamps. Otherwise it must have one, and a comma between digits is a decimal comma. */
#include <string.h>

#include "scenarios/language/samples/heading.h"
#include "scenarios/language/samples/times.h"

#define UNIX_TIME_DIGITS 10u /* at least, since 2001 */
#define REGULAR_ROWS_MIN 3u  /* two rows always have a regular step */
#define INDEX_ONE 1000       /* the first column is compared in thousandths */

struct cells {
    struct slice first, second; /* without a separator, `second.text` is NULL */
};

/* What the rows show if they are split at the first separator that any has. */
struct survey {
    struct slice heading; /* the last line above the rows */
    char separator;       /* '\0': each row has one cell */
    uint32_t rows, pairs, timestamps;
    uint32_t decimal_commas; /* pairs that can also be one number, such as `1,20` */
    /* Of the numbers in the first column: */
    uint32_t rises, regular_steps;
    sim_ns start, latest, step;
};

/* A separator in quotes or brackets belongs to its cell. */
static struct cells split(struct slice line, char separator)
{
    bool is_quoted = false, is_in_brackets = false;
    for (size_t i = 0; separator != '\0' && i < line.length; i++) {
        const char c = line.text[i];
        if (c == '"')
            is_quoted = !is_quoted;
        else if (c == '(' || c == '[')
            is_in_brackets = true;
        else if (c == ')' || c == ']')
            is_in_brackets = false;
        else if (c == separator && !is_quoted && !is_in_brackets)
            return (struct cells){without_marks(trimmed(line.text, i)),
                                  trimmed(line.text + i + 1, line.length - i - 1)};
    }
    return (struct cells){.first = without_marks(line)};
}

static bool is_row(struct slice line)
{
    return begins_with_digit(slice_begins(line, "\"") ? behind(line, 1) : line);
}

static char separator_of(struct slice row)
{
    for (const char *c = ";\t|, "; *c != '\0'; c++)
        if (is_row(split(row, *c).second))
            return *c;
    return '\0';
}

static size_t leading_digits(struct slice text)
{
    size_t count = 0;
    while (begins_with_digit(behind(text, count)))
        count++;
    return count;
}

/* `10:15:00`, `2026-01-31`, `1/31/2026`, or Unix time. */
static bool is_timestamp(struct slice cell)
{
    const bool is_date = has(after(cell, "-"), "-") || has(after(cell, "/"), "/");
    return is_date || has(cell, ":") || leading_digits(cell) >= UNIX_TIME_DIGITS;
}

static bool has_decimal_comma(struct slice row)
{
    const struct slice rest = behind(row, leading_digits(row));
    return slice_begins(rest, ",") && begins_with_digit(behind(rest, 1)) && !has(rest, ".");
}

static void survey_index(struct survey *v, struct slice cell)
{
    sim_ns index;
    if (!read_scaled(cell, INDEX_ONE, INT64_MAX, &index))
        return;
    if (v->rows == 1)
        v->start = index;
    if (v->rows == 2)
        v->step = index - v->latest;
    v->rises += v->rows == 1 || index > v->latest;
    v->regular_steps += v->rows > 1 && index - v->latest == v->step;
    v->latest = index;
}

static void survey_row(struct survey *v, struct slice row)
{
    const struct cells cells = split(row, v->separator);
    const bool has_third = is_row(split(cells.second, v->separator).second);
    /* A row without a time has lost a blank separator with the end of its line. */
    const bool has_second = cells.second.text != NULL || v->separator == '\t';
    v->rows++;
    v->pairs += has_second && !has_third;
    v->timestamps += is_timestamp(cells.first);
    v->decimal_commas += v->separator == ',' && has_decimal_comma(row);
    survey_index(v, cells.first);
}

static struct survey survey_of(struct slice text)
{
    struct survey v = {.heading = {"", 0}};
    const char *end = text.text + text.length;
    for (const char *next = text.text; next < end && v.separator == '\0';) {
        const struct slice line = next_sample_line(&next, end);
        if (is_row(line))
            v.separator = separator_of(line);
    }
    for (const char *next = text.text; next < end;) {
        const struct slice line = next_sample_line(&next, end);
        if (is_row(line))
            survey_row(&v, line);
        else if (v.rows == 0 && line.length > 0)
            v.heading = line;
    }
    return v;
}

/* `seq,ms`, but not `Latency, ms`. */
static bool has_csv_heading(const struct survey *v)
{
    const struct slice second = split(v->heading, ',').second;
    return without_marks(second).length > 0 && second.text[-1] == ',';
}

static bool can_be_index(const struct survey *v)
{
    return v->rows > 0 && v->pairs == v->rows && v->rises == v->rows;
}

static bool counts_rows(const struct survey *v)
{
    /* Lost packets leave gaps, so most steps suffice. */
    const bool is_regular = v->rows >= REGULAR_ROWS_MIN && 2 * v->regular_steps >= v->rows;
    const bool can_be_one_column = v->decimal_commas == v->rows && !has_csv_heading(v);
    if (can_be_one_column)
        return can_be_index(v) && is_regular && v->heading.length == 0;
    const bool names_two_columns
        = v->separator != ' ' && split(v->heading, v->separator).second.length > 0;
    return can_be_index(v) && (is_regular || (names_two_columns && v->start <= INDEX_ONE));
}

static bool has_two_columns(const struct survey *v)
{
    const struct cells heading = split(v->heading, v->separator);
    if (v->rows > 0 && v->pairs == v->rows && v->timestamps == v->rows)
        return true;
    /* As in the histogram `ms,count`. */
    const bool first_has_times = heading.second.length > 0 && mentions_unit(heading.first)
                                 && !mentions_unit(heading.second);
    return counts_rows(v) && !first_has_times;
}

static bool read_second_cell(struct samples *s, const struct survey *v, struct slice line)
{
    const struct slice second = split(line, v->separator).second;
    if (is_row(line))
        return second.length == 0 || read_cell(s, second);
    if (line.text != v->heading.text || second.length == 0)
        return read_cell(s, line);
    /* The first column can have another unit. */
    note_round_trips(s, line);
    return read_heading(s, without_marks(second));
}

/* A comma in a heading either separates columns, or a name from its unit: `Latenz,ms`. */
static bool names_several_columns(const struct survey *v)
{
    return has_csv_heading(v) && unit_called(without_marks(split(v->heading, ',').second)) == NULL;
}

static bool read_only_cell(struct samples *s, struct slice line, bool has_columns)
{
    const bool is_split = begins_with_digit(line) && is_row(split(line, ',').second);
    if (is_split && has_columns)
        return refuse_unknown(s, line, "save only the column with the times",
                              "has several columns");
    return read_cell(s, line);
}

static const char *assumption_of(const struct survey *v, bool is_pair)
{
    if (is_pair) {
        const bool is_clear
            = v->timestamps == v->rows || mentions_unit(split(v->heading, v->separator).second);
        return is_clear ? NULL
                        : "the first column counts the rows, and the second has the times; a "
                          "heading such as `seq,ms` states that";
    }
    const bool looks_like_columns = has_csv_heading(v) || (can_be_index(v) && v->rows > 1);
    if (v->decimal_commas > 0 && looks_like_columns)
        return "each comma is a decimal comma; if the file has two columns, save only that with "
               "the times";
    return NULL;
}

bool read_rows(struct samples *s, struct slice text)
{
    const struct survey v = survey_of(text);
    const bool is_pair = has_two_columns(&v);
    const bool has_columns = names_several_columns(&v) && !s->is_lenient;
    s->assumed[ASSUMED_COLUMNS] = assumption_of(&v, is_pair);
    const char *end = text.text + text.length;
    for (const char *next = text.text; next < end;) {
        const struct slice line = next_sample_line(&next, end);
        s->line++;
        if (!(is_pair ? read_second_cell(s, &v, line) : read_only_cell(s, line, has_columns)))
            return false;
    }
    return true;
}
