/* Finds the column with the times. A text has two columns if the first one counts the rows or has
 * timestamps. Otherwise it must have one, and a comma between digits is a decimal comma. */
#include <string.h>

#include "scenarios/language/samples/heading.h"
#include "scenarios/language/samples/times.h"
#include "scenarios/language/text/ascii.h"

#define UNIX_TIME_DIGITS 10u /* at least, since 2001 */
/* Without a heading, fewer rows than these can rise by 1 by chance. */
#define ROWS_FROM_ONE_MIN 3u
#define ROWS_FROM_ANY_MIN 10u
#define INDEX_ONE 1000 /* the first column is compared in thousandths */

struct cells {
    struct slice first, second; /* without a separator, `second.text` is NULL */
};

/* What the rows show if they are split at the first separator that any has. */
struct survey {
    struct slice heading; /* the last line above the rows */
    char separator;       /* '\0': each row has one cell */
    uint32_t rows, pairs, timestamps;
    uint32_t decimal_commas; /* pairs that can also be one number, such as `1,20` */
    uint32_t grouped;        /* second cells whose point can group thousands, as in `1;12.500` */
    /* Of the numbers in the first column: */
    uint32_t rises, steps_of_one;
    sim_ns start, latest;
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

static size_t leading_digits(struct slice text)
{
    size_t count = 0;
    while (count < text.length && is_digit(text.text[count]))
        count++;
    return count;
}

/* `10:15:00 80`, if the row `10:15:00 80,5` is split at its decimal comma. */
static bool ends_with_own_number(struct slice cell)
{
    struct slice last = cell;
    while (has(last, " "))
        last = after(last, " ");
    return last.length < cell.length && leading_digits(last) == last.length;
}

static char separator_of(struct slice row)
{
    for (const char *c = ";\t|, "; *c != '\0'; c++) {
        const struct cells cells = split(row, *c);
        if (is_row(cells.second) && !ends_with_own_number(cells.first))
            return *c;
    }
    return '\0';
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
    v->rises += v->rows == 1 || index > v->latest;
    v->steps_of_one += v->rows > 1 && index - v->latest == INDEX_ONE;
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
    v->grouped += v->separator == ';' && leading_digits(after(cells.second, ".")) == 3;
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

/* `words` ends with NULL. */
static bool has_any_word(struct slice text, const char *const *words)
{
    while (text.length > 0) {
        const struct slice word = next_letters(&text);
        for (const char *const *w = words; *w != NULL; w++)
            if (is_word(word, *w))
                return true;
    }
    return false;
}

/* The index of a data frame has no name. */
static bool first_column_is_known(const struct survey *v)
{
    static const char *const counters[]
        = {"seq", "sequence", "n", "i", "no", "nr", "id", "index", "row", NULL};
    static const char *const clocks[] = {"t", "time", "timestamp", "elapsed", NULL};
    const struct cells heading = split(v->heading, v->separator);
    if (v->timestamps == v->rows)
        return true;
    if (without_marks(heading.second).length == 0)
        return false;
    const bool is_clock
        = has_any_word(heading.first, clocks) && v->rises == v->rows && v->start == 0;
    return is_clock || heading.first.length == 0 || has_any_word(heading.first, counters);
}

/* Lost packets leave gaps, and a new measurement begins anew, so most steps suffice. */
static bool counts_rows(const struct survey *v)
{
    const uint32_t rows_min = v->start <= INDEX_ONE ? ROWS_FROM_ONE_MIN : ROWS_FROM_ANY_MIN;
    return v->rows >= rows_min && 3 * v->steps_of_one >= 2 * (v->rows - 1);
}

/* Its buckets can rise like row numbers, or like a clock. */
static bool is_histogram(const struct survey *v)
{
    static const char *const aggregates[] = {"count", "frequency", "quantile", NULL};
    static const char *const times[] = {"latency", "delay", "rtt", "ping", "duration", NULL};
    const struct cells heading = split(v->heading, v->separator);
    const bool has_times = mentions_unit(heading.second) || has_any_word(heading.second, times);
    const bool has_buckets = mentions_unit(heading.first) && v->timestamps < v->rows;
    return has_any_word(heading.second, aggregates) || (has_buckets && !has_times);
}

static bool has_two_columns(const struct survey *v)
{
    if (v->rows == 0 || v->pairs < v->rows || is_histogram(v))
        return false;
    const bool names_one_column = v->heading.length > 0 && !has_csv_heading(v);
    if (names_one_column && v->decimal_commas == v->rows && v->timestamps == 0)
        return false;
    return first_column_is_known(v) || counts_rows(v);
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
    if (is_pair && !first_column_is_known(v))
        return "the first column counts the rows, and the second has the times; the heading "
               "`seq,ms` states that, and the heading `ms` means one column";
    if (is_pair)
        return v->grouped == v->rows ? "each point is a decimal point, and groups no thousands"
                                     : NULL;
    const bool mostly_rises = v->rows > 1 && 4 * v->rises > 3 * v->rows;
    if (v->decimal_commas > 0 && (has_csv_heading(v) || mostly_rises || counts_rows(v)))
        return "each comma is a decimal comma; if the file has two columns, give it a heading such "
               "as `seq,ms`";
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
