/* Reads a file with one histogram of Prometheus for `empirical(FILE)`. */
#include <string.h>

#include "scenarios/language/samples/histograms.h"
#include "scenarios/language/samples/lines.h"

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

bool is_counter(struct slice metric)
{
    return counter_ending(metric) > 0;
}

const char *histogram_hint(struct samples *s, struct slice metric)
{
    const size_t length = metric.length - counter_ending(metric);
    const char *name
        = length > 0 && length < 200 ? arena_text(s->reader->arena, metric.text, length) : "METRIC";
    return name != NULL ? arena_format(s->reader->arena, HISTOGRAM_QUERY, name) : NULL;
}

static bool report(struct samples *s, const struct file_error *error, const char *metric)
{
    s->line = error->line;
    return error->what != NULL
           && refuse_sample(s, error->text,
                            histogram_hint(s, (struct slice){metric, strlen(metric)}), error->what);
}

bool add_sample_remark(struct samples *s, const char *text)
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
        return report(s, &error, "");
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
        return report(s, &error, metric);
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
