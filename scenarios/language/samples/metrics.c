/* Reads the samples of a Prometheus metric, or one histogram, for `empirical(FILE)`. */
#include <string.h>

#include "scenarios/language/samples/heading.h"
#include "scenarios/language/samples/histograms.h"

/* The length of the ending that marks a counter; 0 if the name has none. */
static size_t counter_ending(struct slice metric)
{
    static const char *const endings[] = {"_bucket", "_count", "_sum", "_total"};
    for (size_t i = 0; i < sizeof endings / sizeof *endings; i++) {
        const size_t length = strlen(endings[i]);
        if (metric.length > length && is_word(behind(metric, metric.length - length), endings[i]))
            return length;
    }
    return 0;
}

static bool is_counter(struct slice metric)
{
    return counter_ending(metric) > 0;
}

/* Names the query whose answer would be a histogram of this metric. */
static const char *histogram_hint(struct samples *s, struct slice metric)
{
    const size_t length = metric.length - counter_ending(metric);
    const char *name
        = length > 0 && length < 200 ? arena_text(s->reader->arena, metric.text, length) : "METRIC";
    return name != NULL ? arena_format(s->reader->arena, HISTOGRAM_QUERY, name) : NULL;
}

/* Adds a warning about the file, if there is a text and a scenario names the file. False: no
 * memory. */
static bool add_sample_remark(struct samples *s, const char *text)
{
    if (text == NULL || s->path == NULL)
        return !s->reader->arena->failed;
    struct remark *remark = arena_take(s->reader->arena, sizeof *remark);
    if (remark != NULL) {
        *remark
            = (struct remark){.at = s->at,
                              .text = arena_format(s->reader->arena, "%.200s: %s", s->path, text),
                              .next = s->reader->remarks};
        s->reader->remarks = remark;
    }
    return !s->reader->arena->failed;
}

/* ---- Samples ------------------------------------------------------------------------------- */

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

bool is_metric_line(struct slice line)
{
    struct slice name, value;
    return !begins_with_digit(line) && split_metric(line, &name, &value);
}

bool reports_loss(struct slice text)
{
    struct slice name, value;
    return is_lost(text)
           || (!begins_with_digit(text) && split_metric(text, &name, &value) && is_lost(value));
}

static struct slice without_labels(struct slice name)
{
    const char *brace = memchr(name.text, '{', name.length);
    return (struct slice){name.text, brace != NULL ? (size_t) (brace - name.text) : name.length};
}

static bool refuse_aggregate(struct samples *s, struct slice name)
{
    return refuse_sample(s, name, histogram_hint(s, name),
                         "is a counter or a quantile, and has no individual samples");
}

static bool is_another_metric(const struct samples *s, struct slice name)
{
    return s->metric.text != NULL && !slices_equal(name, s->metric);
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
        return refuse_aggregate(s, plain);
    return take_metric(s, plain) && read_labels(s, behind(name, plain.length))
           && (value.length == 0 || is_lost(value) || add_value(s, value));
}

/* Adds the second part of [TIME, VALUE]. */
static bool read_pair_of_json(struct samples *s, const struct yaml *pair)
{
    if (pair->kind != YAML_LIST || pair->count != 2 || pair->entries[1].value->kind != YAML_SCALAR)
        return true;
    const struct slice text = scalar_text(pair->entries[1].value);
    return is_lost(text) || add_value(s, text);
}

struct slice scalar_text(const struct yaml *value)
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
    const struct slice text = scalar_text(name);
    if (is_counter(text) || yaml_find(labels, "quantile", NULL) != NULL)
        return refuse_aggregate(s, text);
    if (name != NULL && !take_metric_of_query(s, text))
        return false;
    if (name == NULL && s->words.unit == NULL && (one != NULL || many != NULL))
        return refuse_sample(s, (struct slice){"metric", 6}, histogram_hint(s, text),
                             "has no name, so its values can be quantiles or rates. If they are "
                             "individual samples, name their unit, as in `empirical(FILE, s)`");
    s->label_unit = NULL;
    for (uint32_t i = 0; labels != NULL && i < labels->count; i++)
        if (!read_label(s, scalar_text(labels->entries[i].key),
                        scalar_text(labels->entries[i].value)))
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
               && refuse_line(s, NULL,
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

/* ---- Histograms ---------------------------------------------------------------------------- */

static bool refuse_histogram(struct samples *s, const struct file_error *error, const char *metric)
{
    s->line = error->line;
    return error->what != NULL
           && refuse_sample(s, error->text,
                            histogram_hint(s, (struct slice){metric, strlen(metric)}), error->what);
}

bool has_buckets(struct slice text)
{
    return has(text, "_bucket{") || has(text, "\"le\"");
}

bool read_histogram(struct samples *s, struct slice text)
{
    struct arena *arena = s->reader->arena;
    struct bucket_values values = {0};
    struct file_error error;
    struct histogram histogram;
    struct histogram_times times;
    if (!buckets_read(arena, text, &values, &error))
        return refuse_histogram(s, &error, "");
    if (values.count == 0)
        return true;
    const char *metric = values.list->metric;
    for (const struct bucket_value *v = values.list; v < values.list + values.count; v++) {
        s->line = v->line;
        if (strcmp(v->metric, metric) != 0)
            return refuse_sample(s, (struct slice){v->metric, strlen(v->metric)},
                                 "keep only the lines of one metric, or use `conclave import "
                                 "--metrics`",
                                 "is a second histogram");
    }
    const sim_ns unit = metric_unit(metric) > 0 ? metric_unit(metric)
                        : s->words.unit != NULL ? unit_size(s->words.unit)
                                                : 0;
    if (unit == 0)
        return refuse_sample(s, values.list->bound, "write it as in `empirical(FILE, s)`",
                             "has no unit");
    if (!histogram_of(arena, &values, unit, &histogram, &error))
        return refuse_histogram(s, &error, metric);
    if (histogram.total <= 0)
        return refuse_sample(s, (struct slice){metric, strlen(metric)}, NULL,
                             "has counted nothing in this time");
    if (!histogram_times(arena, &histogram, &times))
        return false;
    s->table = times.times;
    s->count = times.count;
    s->words.round_trips |= strstr(metric, "round_trip") != NULL || strstr(metric, "_rtt") != NULL;
    return add_sample_remark(s, times.doubts[0]) && add_sample_remark(s, times.doubts[1]);
}
