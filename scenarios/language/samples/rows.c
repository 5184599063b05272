#include "scenarios/language/samples/rows.h"

#include <math.h>
#include <string.h>

#include "scenarios/language/samples/heading.h"
#include "scenarios/language/samples/outcome.h"
#include "scenarios/language/text/decimal.h"
#include "scenarios/language/text/units.h"

/* ---- Rows ------------------------------------------------------------------------------------ */

/* Spreadsheets put quotes around a cell, or a separator behind it. */
static struct slice value_of(struct slice line)
{
    struct slice cell = trimmed(line.text, line.length);
    while (cell.length > 0 && strchr(";,\t ", cell.text[cell.length - 1]) != NULL)
        cell.length--;
    if (cell.length > 1 && cell.text[0] == '"' && cell.text[cell.length - 1] == '"')
        cell = trimmed(cell.text + 1, cell.length - 2);
    return cell;
}

/* `20`, `1,5 ms` or `timeout` */
static bool is_one_value(struct slice line)
{
    const struct slice value = value_of(line);
    struct decimal number;
    const char *why;
    size_t at, bytes = 0;
    sim_ns time;
    if (!read_decimal(value.text, value.length, true, &number, &at, &why))
        return reports_loss(value);
    (void) duration_unit_at(value.text + at, value.length - at, &bytes);
    return at + bytes == value.length || read_duration(value.text, value.length, &time, &why);
}

/* A damaged number is a row, too: `-5`, `<1`, or the digits of East Asian keyboards. */
static bool begins_like_number(struct slice line)
{
    struct slice value = value_of(line);
    if (value.length > 0 && strchr("\"+-.<>~", value.text[0]) != NULL)
        value = behind(value, 1);
    return begins_with_digit(value) || slice_begins(value, "\xEF\xBC");
}

static bool begins_rows(const struct text_table *above, struct slice line)
{
    if (begins_like_number(line) || is_one_value(line))
        return true;
    /* The line above was a title if this one names the times, too. */
    struct text_table own = *above;
    table_set_heading(&own, (struct table_line){.text = line});
    if (above->column_count == 1 && naming_of(value_of(above->heading.text)) >= NAMES_UNIT)
        return own.separator == ' ' && naming_of(value_of(line)) == NAMES_NO_TIMES;
    if (!names_column_of_times(above))
        return false;
    const bool fits = table_row_fits(above, line);
    const bool has_number = table_has_number(line, above->separator);
    if (above->separator == ' ')
        return fits && has_number;
    return names_column_of_times(&own) ? fits && has_number : fits || has_number;
}

static const struct table_kind table_of_samples = {without_timestamp, begins_rows, true};

/* Whether the heading of `under`, which is a comment, names the times of its first row. */
static bool is_headed_by_comment(const struct text_table *under)
{
    const struct slice comment = under->heading.text, row = under->first_row.text;
    if (names_column_of_times(under) && table_row_fits(under, row))
        return true;
    const bool tells_size = unit_in_name(comment) != NULL || names_round_trip(comment);
    return is_one_value(row) && tells_size && is_name_of_times(comment)
           && naming_of(comment) != NAMES_NO_TIMES;
}

/* Without their heading, rows like `web,20` look like titles. fping writes `web : …`. */
static void find_rows_of_names(struct text_table *t)
{
    struct text_table whole = *t;
    whole.first_row = t->first_line;
    whole.title_count = 0;
    whole = table_under_comment(&whole);
    if (names_latency_with_unit(&whole) && is_headed_by_comment(&whole)
        && !has(whole.first_row.text, " : "))
        *t = whole;
}

struct text_table sample_table_of(struct slice text)
{
    struct text_table t = text_table_of(text, &table_of_samples);
    const struct text_table under = table_under_comment(&t);
    if (!table_has_line(&t.heading) && is_headed_by_comment(&under))
        t = under;
    if (!table_has_line(&t.first_row))
        find_rows_of_names(&t);
    table_skip_headings(&t);
    return t;
}

bool is_table_of_times(struct slice text)
{
    const struct text_table t = sample_table_of(text);
    return t.separator != ' ' && names_column_of_times(&t) && table_row_fits(&t, t.first_row.text);
}

/* ---- Titles ---------------------------------------------------------------------------------- */

bool check_titles(struct samples *s, const struct text_table *t, struct slice name)
{
    const bool is_decided = names_one_way(name) || names_round_trip(name);
    const char *next = t->start;
    for (s->line = 1; s->line < t->first_row.number; s->line++) {
        const struct slice title = next_line(&next, t->first_row.end);
        if (s->line == t->heading.number)
            continue;
        if (!check_unit_bytes(s, title))
            return false;
        const char *unit = unit_in_name(title);
        if (s->title_unit == NULL && unit != NULL && strcmp(unit, s->usual_unit) != 0)
            s->title_unit = unit;
        if (!is_decided && names_one_way(title))
            return refuse_line(s,
                               "write `one_way_ms` or `rtt_ms` in the heading; in a matrix, that "
                               "is the first cell",
                               "speaks of one-way times, but the heading does not");
    }
    return true;
}

static bool names_ping(struct slice text)
{
    static const char *const ping[] = {"ping", NULL};
    return has_any_word(text, ping);
}

/* As a word of its own, and not in the name of a host such as `ping-01`. */
static bool mentions_ping(struct slice line)
{
    for (struct slice word; (word = next_word(&line)).length > 0;)
        if (names_ping(word) && !has(word, "-") && !has_digit(word))
            return true;
    return false;
}

/* For times that count as one-way only because nothing says otherwise. A comment is free text, so
 * it cannot halve them; but ignoring it could double the latency. */
static bool check_comments(struct samples *s, const struct text_table *t)
{
    const char *next = t->start;
    for (s->line = 1; s->line < t->first_row.number; s->line++) {
        const struct slice line = next_line(&next, t->first_row.end);
        if (s->line == t->heading.number || names_one_way(line) || names_half(line))
            continue;
        if (names_round_trip(line) || (mentions_ping(line) && !table_has_line(&t->heading)))
            return refuse_line(s, "name the times `rtt_ms` or `one_way_ms` in a heading",
                               "speaks of round trips, but no heading does");
    }
    return true;
}

static bool read_name(struct samples *s, const struct text_table *t, struct slice name)
{
    s->line = t->heading.number;
    if (!read_heading(s, name) || (s->usual_unit != NULL && !check_titles(s, t, name)))
        return false;
    if (s->is_one_way)
        return true;
    for (struct table_line title = t->first_line; title.number < t->heading.number;
         table_advance(&title)) {
        s->line = title.number;
        if (!read_round_trips(s, title.text))
            return false;
    }
    s->words.round_trips |= names_ping(name);
    return s->words.round_trips || s->usual_unit != NULL || check_comments(s, t);
}

static bool refuse_second_heading(struct samples *s)
{
    return refuse_line(s, "give all parts of the file the same heading, unit and columns",
                       "is a second heading, which differs from the first one");
}

/* An appended file can bring its own heading behind `#`. */
static bool check_comment_above(struct samples *s, const struct text_table *t,
                                const struct table_line *row)
{
    const bool is_heading_comment = slices_equal(t->heading.text, t->first_row.comment);
    if (row->comment.length == 0 || !is_heading_comment
        || slices_equal(row->comment, t->heading.text))
        return true;
    struct text_table part = *t;
    part.first_row = *row;
    part = table_under_comment(&part);
    if (!table_has_line(&t->heading) || !is_headed_by_comment(&part))
        return true;
    s->line = part.heading.number;
    return refuse_second_heading(s);
}

/* ---- One value per line ---------------------------------------------------------------------- */

/* Whether the separator can also be a part of one name, as in `Latency in ms` or `Latenz,ms`. */
static bool can_be_one_name(const struct text_table *t)
{
    if (t->separator != ',' || names_counter(column_name(t, 0)))
        return t->separator == ' ';
    const bool ends_with_unit = t->column_count == 2 && unit_called(column_name(t, 1)) != NULL;
    /* A heading with quotes comes from a program that quotes each comma inside a name. */
    const bool is_prose = has(t->heading.text, ", ") && !has(t->heading.text, "\"");
    return is_prose || (ends_with_unit && !names_clock(column_name(t, 0)));
}

/* Only such a heading makes `1,20` one number: `ms`, `Latency (ms)` or `Latency, ms`. */
static bool names_only_column(const struct text_table *t)
{
    if (t->separator == ' ')
        return names_latency(t->heading.text) || unit_in_name(value_of(t->heading.text)) != NULL;
    return has(t->heading.text, ", ") && names_latency(column_name(t, 0))
           && unit_called(column_name(t, 1)) != NULL;
}

static bool has_several_cells(struct slice line)
{
    line = trimmed(line.text, line.length);
    if (table_separator(line) != ' ')
        return true;
    (void) table_take_cell(&line, ' ');
    return table_has_number(line, ' ');
}

static bool check_one_cell(struct samples *s, struct slice line)
{
    if (!has_several_cells(line))
        return true;
    if (!is_one_value(line))
        return refuse_line(s, SEVERAL_COLUMNS_HINT,
                           "has several columns, and no heading names the one with the times");
    return !has(line, ",")
           || refuse_unknown(s, line,
                             "write the heading `latency_ms` for one column, or `seq,latency_ms` "
                             "for two",
                             "can be one number with a decimal comma, or two columns");
}

static bool read_only_column(struct samples *s, const struct text_table *t)
{
    const bool is_named = names_only_column(t);
    struct table_line row = t->first_row;
    if (!table_has_line(&row)) { /* perhaps the rows begin with text */
        for (row = t->first_line; table_has_line(&row); table_advance(&row)) {
            s->line = row.number;
            if (row.number > t->first_line.number && !check_one_cell(s, row.text))
                return false;
        }
        return true;
    }
    s->line = t->heading.number;
    if (!check_bytes(s, t->heading.text))
        return false;
    s->line = row.number;
    if (!is_named && !check_one_cell(s, row.text))
        return false;
    if (!table_has_line(&t->heading) && is_word(value_of(row.text), "0"))
        return refuse_unknown(s, value_of(row.text),
                              "replace it by a heading like `latency_ms`, or write that above it",
                              "can be a sample, or the heading of a pandas series");
    s->column = value_of(t->heading.text);
    if (!read_name(s, t, s->column))
        return false;
    for (; table_has_line(&row); table_advance(&row)) {
        s->line = row.number;
        if (!check_comment_above(s, t, &row) || (!is_named && !check_one_cell(s, row.text)))
            return false;
        if (!begins_like_number(row.text) && is_name_of_times(value_of(row.text)))
            return refuse_second_heading(s);
        if (!read_value(s, value_of(row.text)))
            return false;
    }
    return true;
}

/* ---- A named column -------------------------------------------------------------------------- */

static struct slice without_colon(struct slice label)
{
    label.length -= label.length > 0 && label.text[label.length - 1] == ':';
    return label;
}

/* `Total:`, `Grand total`, or the subtotal `web Total`, but not the host `total-1`. */
static bool names_total(struct slice label)
{
    static const char *const first[]
        = {"total", "totals", "subtotal", "gesamt", "gesamtergebnis", "teilergebnis", NULL};
    static const char *const second[] = {"total", "ergebnis", NULL};
    label = without_colon(label);
    return is_any_word(next_word(&label), first) || is_any_word(next_word(&label), second);
}

/* These can also name a user or an operation. `All` is the margin of a pandas table. */
static bool names_statistic(struct slice label)
{
    static const char *const statistics[]
        = {"all", "overall", "sum",     "average", "avg",    "mean",     "median",     "min",
           "max", "minimum", "maximum", "count",   "std",    "stdev",    "stddev",     "p50",
           "p90", "p95",     "p99",     "summe",   "anzahl", "ergebnis", "mittelwert", NULL};
    label = without_colon(label);
    return is_any_word(next_word(&label), statistics);
}

/* A caption can follow the last row, and so can an appended table. */
static bool is_last_row(const struct text_table *t, struct table_line row)
{
    for (table_advance(&row); table_has_line(&row) && !row.follows_heading; table_advance(&row))
        if (table_row_fits(t, row.text) && table_has_number(row.text, t->separator))
            return false;
    return true;
}

static bool refuse_total(struct samples *s)
{
    return refuse_line(s, "remove it, and keep only the rows of single samples",
                       "is a total or another summary, not a sample");
}

static bool is_heading(const struct text_table *t, struct table_line row)
{
    struct text_table own = *t;
    if (has_digit(row.text))
        return false;
    table_set_heading(&own, row);
    return own.column_count > 1 && names_latency_with_unit(&own);
}

/* As the last line above the rows, `-,ms,` has taken the place of the heading. */
static bool is_row_of_units(const struct text_table *t)
{
    for (struct slice rest = t->heading.text; rest.text != NULL;) {
        const struct slice cell = table_take_cell(&rest, t->separator);
        if (cell.length > 0 && !is_word(cell, "-") && unit_called(cell) == NULL)
            return false;
    }
    return t->title_count > 0;
}

bool check_row(struct samples *s, const struct text_table *t, const struct table_line *row,
               struct slice label)
{
    s->line = row->number;
    if (!check_comment_above(s, t, row))
        return false;
    if (is_heading(t, *row))
        return refuse_second_heading(s);
    if (names_total(label))
        return refuse_total(s);
    if (names_statistic(label) && is_last_row(t, *row))
        return refuse_line(s, "remove the summaries at the end; if it is a sample, move it up",
                           "is a total or another summary, judging by its name and its place");
    if (table_row_fits(t, row->text))
        return true;
    if (is_row_of_units(t)) {
        s->line = t->heading.number;
        return refuse_line(s, "remove it, and write the unit in the heading, as in `rtt_ms`",
                           "is a row of units");
    }
    s->refusal = table_misfit(t, row, s->reader->arena);
    return false;
}

/* The first cell with a text, apart from the time. */
static struct slice label_of(const struct text_table *t, uint32_t times, struct slice row)
{
    struct slice cell = {"", 0};
    for (uint32_t column = 0; row.text != NULL && cell.length == 0; column++) {
        cell = table_take_cell(&row, t->separator);
        if (column == times)
            cell.length = 0;
    }
    return cell;
}

/* Between commas, a cell like `"1,2"` is more often a list. */
static bool shows_decimal_comma(const struct text_table *t, struct slice row)
{
    while (t->separator != ',' && row.text != NULL)
        if (has_decimal_comma(table_take_cell(&row, t->separator)))
            return true;
    return false;
}

static bool read_named_column(struct samples *s, const struct text_table *t)
{
    static const char *const keys[] = {"id", "index", NULL}; /* these can be text */
    uint32_t times;
    if (!find_column_of_times(s, t, &times))
        return false;
    s->column = column_name(t, times);
    const struct slice first = column_name(t, 0);
    const bool is_key = first.length == 0 || has_any_word(first, keys);
    const bool is_numbered = times > 0 && !is_key && names_index(first);
    if (!read_name(s, t, s->column))
        return false;
    const struct outcome_columns outcomes = outcome_columns_of(t, times);
    for (struct table_line row = t->first_row; table_has_line(&row); table_advance(&row)) {
        if (!check_row(s, t, &row, label_of(t, times, row.text)))
            return false;
        if (is_numbered && !has_digit(table_cell(row.text, t->separator, 0)))
            return refuse_total(s);
        s->has_decimal_comma |= has(row.text, ",") && shows_decimal_comma(t, row.text);
        struct outcome outcome;
        if (!read_outcome(s, t, &outcomes, row.text, &outcome))
            return false;
        if (!isnan(outcome.loss)) {
            s->loss_sum += outcome.loss;
            s->loss_count++;
        }
        if (!outcome.is_answered)
            s->lost_count++;
        else if (!read_value(s, table_cell(row.text, t->separator, times)))
            return false;
    }
    return true;
}

/* The heading is the first line with the chosen name, so that name need not speak of times. */
static bool read_chosen_column(struct samples *s, struct slice text)
{
    const struct text_table usual = sample_table_of(text);
    struct text_table t = usual;
    if (names_column(&t, s->words.column))
        return read_named_column(s, &t);
    t.title_count = 0;
    for (struct table_line line = t.first_line; table_has_line(&line); t.title_count++) {
        table_set_heading(&t, line);
        table_advance(&line);
        t.first_row = line;
        if (names_column(&t, s->words.column)) {
            table_skip_headings(&t);
            return read_named_column(s, &t);
        }
    }
    return refuse_unknown_column(s, &usual);
}

bool read_rows(struct samples *s, struct slice text)
{
    const struct text_table t = sample_table_of(text);
    const bool has_one_column = can_be_one_name(&t) && is_one_value(t.first_row.text);
    if (s->words.column != NULL && !is_word(value_of(t.heading.text), s->words.column))
        return read_chosen_column(s, text);
    return names_column_of_times(&t) && !has_one_column ? read_named_column(s, &t)
                                                        : read_only_column(s, &t);
}
