/* Samples of Prometheus, and columns of numbers such as those of a spreadsheet. */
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

/* ---- Prometheus ---------------------------------------------------------------------------- */

/* Splits `name{labels} VALUE TIME` and promtool's `name{labels} => VALUE @[TIME]`. `value` can be
 * empty. Returns false if the line has another form. */
static bool split_metric(struct slice line, struct slice *name, struct slice *value)
{
    size_t length = 0;
    while (length < line.length
           && (is_heading_letter(line.text[length])
               || strchr("_:0123456789", line.text[length]) != NULL))
        length++;
    struct slice rest = behind(line, length);
    if (rest.length > 0 && rest.text[0] == '{') {
        const char *close = memchr(rest.text, '}', rest.length);
        if (close == NULL)
            return false;
        rest = behind(rest, (size_t) (close - rest.text) + 1);
        length = (size_t) (rest.text - line.text);
    } else if (length == 0) {
        return false;
    }
    *name = (struct slice){line.text, length};
    *value = next_word(&rest);
    if (!is_word(*value, "=>"))
        return begins_with_digit(*value) || is_lost(*value);
    *value = next_word(&rest);
    return true;
}

bool knows_metric(struct slice line)
{
    struct slice name, value;
    return !begins_with_digit(line) && split_metric(line, &name, &value);
}

static struct slice without_labels(struct slice name)
{
    const char *brace = memchr(name.text, '{', name.length);
    return (struct slice){name.text, brace != NULL ? (size_t) (brace - name.text) : name.length};
}

static bool refuse_total(struct samples *s, struct slice name)
{
    return refuse_sample(s, name, histogram_hint(s, name),
                         "is a counter or a quantile, and has no individual samples");
}

static bool is_another_metric(const struct samples *s, struct slice name)
{
    return s->metric.text != NULL
           && (name.length != s->metric.length
               || memcmp(name.text, s->metric.text, name.length) != 0);
}

/* All samples must belong to one metric. */
static bool take_metric(struct samples *s, struct slice name)
{
    if (is_another_metric(s, name))
        return refuse_sample(s, name, "keep only the lines of one metric",
                             "is a different metric from that in the lines above");
    s->metric = name;
    return read_heading(s, name);
}

/* A label such as `unit` or `time_units` names the unit. Any other one is only a last resort for
 * its own series, because `region="us"` does not mean microseconds. */
static bool read_label(struct samples *s, struct slice name, struct slice value)
{
    if (!read_round_trips(s, value))
        return false;
    if (s->label_unit == NULL)
        s->label_unit = unit_suffix(value);
    while (name.length > 0) {
        const struct slice word = next_letters(&name);
        if (is_word(word, "unit") || is_word(word, "units"))
            return read_heading(s, value);
    }
    return true;
}

/* `{phase="rtt",unit="ms"}` */
static bool read_labels(struct samples *s, struct slice rest)
{
    for (struct slice value; (value = after(rest, "=\"")).text != NULL;) {
        struct slice name = {rest.text, rest.length - value.length - 2};
        while (name.length > 0 && strchr("{, ", name.text[0]) != NULL)
            name = behind(name, 1);
        const struct slice next = after(value, "\"");
        if (next.text == NULL)
            break;
        value.length -= next.length + 1;
        if (!read_label(s, name, value))
            return false;
        rest = next;
    }
    return true;
}

static bool add_value(struct samples *s, struct slice value)
{
    struct slice rest;
    return add_time(s, value, s->words.unit != NULL ? s->words.unit : s->label_unit, &rest);
}

bool read_metric(struct samples *s, struct slice line)
{
    struct slice name = line, value;
    if (begins_with_digit(line)) /* promtool writes `VALUE @[TIME]` below the name */
        return add_value(s, next_word(&line));
    s->label_unit = NULL;
    if (!split_metric(line, &name, &value))
        return refuse_unknown(s, line, NULL, "is not a sample");
    const struct slice plain = without_labels(name);
    if (has(name, "quantile=") || is_counter(plain))
        return refuse_total(s, plain);
    return take_metric(s, plain) && read_labels(s, behind(name, plain.length))
           && (value.length == 0 || is_lost(value) || add_value(s, value));
}

/* Adds the second part of [TIME, VALUE]. */
static bool read_pair_of_json(struct samples *s, const struct yaml *pair)
{
    if (pair->kind != YAML_LIST || pair->count != 2 || pair->entries[1].value->kind != YAML_SCALAR)
        return true;
    const struct yaml *value = pair->entries[1].value;
    const struct slice text = {value->text, value->length};
    return is_lost(text) || add_value(s, text);
}

static struct slice slice_of(const struct yaml *value)
{
    return value != NULL && value->kind == YAML_SCALAR ? (struct slice){value->text, value->length}
                                                       : (struct slice){"", 0};
}

/* A scenario may pool the metrics of a query on purpose, so these only get a warning. But one
 * such as `up` must not get the unit of the others. */
static bool take_metric_of_query(struct samples *s, struct slice name)
{
    const bool can_pool = (unit_in_name(name) == NULL) == (unit_in_name(s->metric) == NULL);
    if (!is_another_metric(s, name) || !can_pool)
        return take_metric(s, name);
    s->metric = name;
    return read_heading(s, name)
           && add_sample_remark(s, "the samples come from several metrics; query only one");
}

static bool read_series(struct samples *s, const struct yaml *series)
{
    const struct yaml *labels = yaml_find(series, "metric", NULL);
    const struct yaml *name = yaml_find(labels, "__name__", NULL);
    const struct yaml *one = yaml_find(series, "value", NULL);
    const struct yaml *many = yaml_find(series, "values", NULL);
    const struct slice text = slice_of(name);
    if (is_counter(text) || yaml_find(labels, "quantile", NULL) != NULL)
        return refuse_total(s, text);
    if (name != NULL && !take_metric_of_query(s, text))
        return false;
    if (name == NULL && s->words.unit == NULL && (one != NULL || many != NULL))
        return refuse_sample(s, (struct slice){"metric", 6}, histogram_hint(s, text),
                             "has no name, so its values can be quantiles or rates. If they are "
                             "individual samples, name their unit, as in `empirical(FILE, s)`");
    s->label_unit = NULL;
    for (uint32_t i = 0; labels != NULL && i < labels->count; i++)
        if (!read_label(s, slice_of(labels->entries[i].key), slice_of(labels->entries[i].value)))
            return false;
    bool good = one == NULL || read_pair_of_json(s, one);
    for (uint32_t i = 0; good && many != NULL && i < many->count; i++)
        good = read_pair_of_json(s, many->entries[i].value);
    return good;
}

const struct yaml *read_json_text(struct arena *arena, struct slice text, unsigned *wrong_line)
{
    struct diagnostics wrong = {0}; /* they would quote the text */
    struct source *source = arena_take(arena, sizeof *source);
    if (source == NULL)
        return NULL;
    *source = (struct source){"", text.text, text.length};
    const struct yaml *root = yaml_read(arena, source, 0, &wrong);
    *wrong_line = wrong.count > 0 && wrong.items[0].line > 0 ? wrong.items[0].line : 1;
    arena->failed |= wrong.out_of_memory;
    root = diagnostics_any(&wrong) ? NULL : root;
    diagnostics_clear(&wrong);
    return root;
}

/* An answer of Prometheus' HTTP API, or a list of numbers. */
bool read_json_samples(struct samples *s, struct slice text)
{
    const struct yaml *root = read_json_text(s->reader->arena, text, &s->line);
    const struct yaml *result = yaml_find(yaml_find(root, "data", NULL), "result", NULL);
    const struct yaml *list = result != NULL ? result : root;
    if (root == NULL)
        return !s->reader->arena->failed
               && refuse_sample(s, (struct slice){NULL, 0}, NULL,
                                text.length > YAML_LENGTH_MAX ? "begins more than 1 MiB of JSON"
                                                              : "is not valid JSON");
    s->line = 1;
    if (list->kind != YAML_LIST && is_summary(text))
        return refuse_summary(s, (struct slice){NULL, 0});
    if (list->kind != YAML_LIST)
        return refuse_sample(s, (struct slice){"{", 1}, NULL,
                             "is not the start of a Prometheus response");
    for (uint32_t i = 0; i < list->count; i++) {
        const struct yaml *item = list->entries[i].value;
        const struct slice word = {item->text, item->length};
        s->line = item->line;
        if (!(item->kind == YAML_SCALAR ? read_value(s, word) : read_series(s, item)))
            return false;
    }
    return true;
}

/* ---- Columns ------------------------------------------------------------------------------- */

struct slice without_marks(struct slice cell)
{
    while (cell.length > 0 && strchr(";,\t ", cell.text[cell.length - 1]) != NULL)
        cell.length--;
    if (cell.length > 1 && cell.text[0] == '"' && cell.text[cell.length - 1] == '"')
        cell = trimmed(cell.text + 1, cell.length - 2);
    return cell;
}

bool reports_loss(struct slice text)
{
    struct slice name, value;
    return is_lost(text)
           || (!begins_with_digit(text) && split_metric(text, &name, &value) && is_lost(value));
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
