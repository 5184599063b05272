/* Reads one cell of a column of times: a number, or a mark for a lost packet. */
#include <string.h>

#include "scenarios/language/samples/heading.h"

bool begins_with_error_value(struct slice text)
{
    static const char *const errors[] = {"#N/A", "#DIV/0!", "#VALUE!", "#REF!", "#NUM!", "#NAME?"};
    for (size_t i = 0; i < sizeof errors / sizeof *errors; i++)
        if (slice_begins(text, errors[i]))
            return true;
    return false;
}

bool is_lost(struct slice text)
{
    static const char *const words[]
        = {"-",    "*",    "?",    "nan", "n/a",  "na",      "null",
           "none", "lost", "loss", "inf", "+inf", "timeout", "timed out"};
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        if (is_word(text, words[i]))
            return true;
    return begins_with_error_value(text);
}

bool has_digit(struct slice text)
{
    while (text.length > 0 && !begins_with_digit(text))
        text = behind(text, 1);
    return text.length > 0;
}

static struct slice behind_digits(struct slice text)
{
    while (begins_with_digit(text))
        text = behind(text, 1);
    return text;
}

/* What follows the first digits and the mark, as `5 ms` in `12,5 ms`. It begins with a digit, or is
 * empty. */
static struct slice behind_mark(struct slice text, const char *mark)
{
    const struct slice rest = behind_digits(text);
    const bool has_mark
        = begins_with_digit(text) && slice_begins(rest, mark) && begins_with_digit(behind(rest, 1));
    return behind(rest, has_mark ? 1 : rest.length);
}

bool has_decimal_comma(struct slice text)
{
    const struct slice fraction = behind_mark(text, ","), rest = behind_digits(fraction);
    return fraction.length > 0
           && (rest.length == 0 || unit_called(trimmed(rest.text, rest.length)) != NULL);
}

/* `1.250`, but not `0.250`, `1.25` or `1000.250`. */
static bool point_can_group_thousands(struct slice text)
{
    const struct slice group = behind_mark(text, ".");
    return group.length - behind_digits(group).length == 3 && text.text[0] != '0'
           && text.length - behind_digits(text).length <= 3;
}

/* Where the comma is the decimal mark, the point groups thousands. */
static bool check_decimal_marks(struct samples *s, struct slice time)
{
    s->has_decimal_comma |= has_decimal_comma(time);
    if (s->unclear_point.what == NULL && point_can_group_thousands(time))
        s->unclear_point = (struct file_error){
            s->line, time, "has a point that could group thousands, as the file has decimal commas",
            "use one decimal mark, and no thousands separator"};
    if (!s->has_decimal_comma || s->unclear_point.what == NULL)
        return true;
    s->refusal = s->unclear_point;
    return false;
}

/* `00:00:00.012`, or the `0 days 00:00:00.012000` of pandas. */
static bool has_clock_format(struct slice cell)
{
    if (!begins_with_digit(cell) || !has(cell, ":"))
        return false;
    while (cell.length > 0)
        if (behind_mark(next_word(&cell), ":").length > 0)
            return true;
    return false;
}

bool read_value(struct samples *s, struct slice cell)
{
    struct slice rest;
    if (cell.length == 0 || reports_loss(cell)) {
        s->lost_count++;
        return true;
    }
    if (!check_bytes(s, cell))
        return false;
    if (has_clock_format(cell))
        return refuse_unknown(s, cell,
                              "save each time as a number; in pandas, use `.dt.total_seconds()`",
                              "has a time in the format hh:mm:ss");
    if (!add_time(s, cell, s->words.unit, &rest))
        return false;
    if (rest.length == 0) {
        s->is_column = true;
        return check_decimal_marks(s, cell);
    }
    if (strchr(";,\t\"|", rest.text[0]) != NULL)
        return refuse_unknown(s, cell, SEVERAL_COLUMNS_HINT, "has several columns");
    return refuse_unknown(s, cell, NULL, "has the wrong unit; write one of ns us ms s m h d");
}
