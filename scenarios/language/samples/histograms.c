/* From the counters of buckets to a histogram, and from there to times. */
#include "scenarios/language/samples/histograms.h"

#include <stdlib.h>
#include <string.h>

#include "scenarios/language/samples/lines.h"
#include "scenarios/language/samples/times.h"
#include "scenarios/language/text/units.h"

#define BUCKETS_MAX 1000u
#define NUMBER_MAX (INT64_MAX / 16)
#define STEPS 4u      /* different times in one bucket */
#define PARTS 1000000 /* of a count, because rate() and increase() give fractions */

static bool refuse(struct file_error *error, const struct bucket_value *v, struct slice text,
                   const char *what)
{
    *error = (struct file_error){v->line, text, what, NULL};
    return false;
}

sim_ns metric_unit(const char *metric)
{
    static const struct {
        const char *word;
        sim_ns unit;
    } units[] = {{"_seconds", SECOND},
                 {"_milliseconds", MILLISECOND},
                 {"_ms", MILLISECOND},
                 {"_microseconds", MICROSECOND}};
    const char *last = strrchr(metric, '_');
    for (size_t i = 0; last != NULL && i < sizeof units / sizeof *units; i++)
        if (strcmp(last, units[i].word) == 0)
            return units[i].unit;
    return 0;
}

/* ---- Series -------------------------------------------------------------------------------- */

static int by_series(const struct bucket_value *a, const struct bucket_value *b)
{
    return a->owner != b->owner ? (a->owner < b->owner ? -1 : 1) : strcmp(a->labels, b->labels);
}

static int by_place(const void *left, const void *right)
{
    const struct bucket_value *a = left, *b = right;
    const int series = by_series(a, b);
    if (series != 0)
        return series;
    if (a->upper != b->upper)
        return a->upper < b->upper ? -1 : 1;
    return (a->order > b->order) - (a->order < b->order);
}

/* The values of one series: for each of its buckets, one for each scrape. */
struct series {
    const struct bucket_value *values;
    uint32_t buckets, scrapes;
};

static bool shape_series(struct series *s, uint32_t count, struct file_error *error)
{
    const struct bucket_value *v = s->values, *last = &v[count - 1];
    s->scrapes = 1;
    while (s->scrapes < count && v[s->scrapes].upper == v->upper)
        s->scrapes++;
    s->buckets = count / s->scrapes;
    if (last->upper != SIM_FOREVER)
        return refuse(error, last, last->bound, "is the last bucket, so `+Inf` is missing");
    if (v->upper == SIM_FOREVER)
        return refuse(error, last, last->bound, "is the only bucket");
    for (uint32_t i = 1; i <= count; i++)
        if ((i == count || v[i].upper != v[i - 1].upper) != (i % s->scrapes == 0))
            return refuse(error, &v[i - 1], v[i - 1].bound,
                          "has a different number of values than the other buckets");
    return s->buckets <= BUCKETS_MAX || refuse(error, last, last->bound, "ends too many buckets");
}

/* Prometheus counts in each bucket also those below it. */
static bool read_scrape(const struct series *s, uint32_t scrape, sim_ns *counts,
                        struct file_error *error)
{
    sim_ns below = 0, all;
    for (uint32_t i = 0; i < s->buckets; i++) {
        const struct bucket_value *v = &s->values[i * s->scrapes + scrape];
        if (!read_scaled(v->count, PARTS, NUMBER_MAX, &all))
            return refuse(error, v, v->count, "is not a count");
        if (all + PARTS / 1000 < below)
            return refuse(error, v, v->count, "is less than the count of the bucket below");
        counts[i] = all > below ? all - below : 0;
        below += counts[i];
    }
    return true;
}

/* If any bucket goes down, the server has started again, and all its buckets began at 0. */
static bool count_series(const struct series *s, double *sums, uint32_t *restarts,
                         struct file_error *error)
{
    sim_ns before[BUCKETS_MAX] = {0}, now[BUCKETS_MAX];
    for (uint32_t scrape = 0; scrape < s->scrapes; scrape++) {
        bool restarted = false;
        if (!read_scrape(s, scrape, now, error))
            return false;
        for (uint32_t i = 0; i < s->buckets; i++)
            restarted |= now[i] < before[i];
        *restarts += restarted;
        for (uint32_t i = 0; i < s->buckets; i++) {
            if (scrape > 0 || s->scrapes == 1)
                sums[i] += (double) (now[i] - (restarted ? 0 : before[i])) / PARTS;
            before[i] = now[i];
        }
    }
    return true;
}

static bool add_series(const struct series *s, struct histogram *h, struct file_error *error)
{
    double sums[BUCKETS_MAX] = {0}, total = 0, below = 0;
    const bool first = h->count == 0;
    if (!count_series(s, sums, &h->restarts, error))
        return false;
    h->count = first ? s->buckets : h->count;
    for (uint32_t i = 0; i < s->buckets; i++)
        total += sums[i];
    for (uint32_t i = 0; i < s->buckets; i++) {
        const struct bucket_value *v = &s->values[(size_t) i * s->scrapes];
        if (!first && h->buckets[i].upper != v->upper)
            return refuse(error, v, v->bound, "is a bucket that the other series do not have");
        h->buckets[i] = (struct bucket){v->upper, h->buckets[i].count + sums[i]};
        if (2 * below < total && 2 * (below + sums[i]) >= total) {
            h->median_min = v->upper < h->median_min ? v->upper : h->median_min;
            h->median_max = v->upper > h->median_max ? v->upper : h->median_max;
        }
        below += sums[i];
    }
    h->total += total;
    return true;
}

bool histogram_of(struct arena *arena, struct bucket_values *values, sim_ns unit,
                  struct histogram *into, struct file_error *error)
{
    struct bucket_value *v = values->list;
    *error = (struct file_error){0};
    *into = (struct histogram){.buckets = arena_array(arena, BUCKETS_MAX, sizeof *into->buckets),
                               .median_min = SIM_FOREVER};
    if (into->buckets == NULL)
        return false;
    for (uint32_t i = 0; i < values->count; i++)
        if (is_word(v[i].bound, "+Inf") || is_word(v[i].bound, "Inf"))
            v[i].upper = SIM_FOREVER;
        else if (!read_scaled(v[i].bound, unit, NUMBER_MAX, &v[i].upper))
            return refuse(error, &v[i], v[i].bound, "is not the bound of a bucket");
    if (values->count > 0)
        qsort(v, values->count, sizeof *v, by_place);
    for (uint32_t first = 0, end = 0; first < values->count; first = end) {
        struct series s = {.values = &v[first]};
        while (end < values->count && by_series(&v[first], &v[end]) == 0)
            end++;
        if (!shape_series(&s, end - first, error) || !add_series(&s, into, error))
            return false;
    }
    return true;
}

/* ---- Times --------------------------------------------------------------------------------- */

static const char *doubt(struct arena *arena, const struct histogram *h, double count, sim_ns bound,
                         const char *consequence)
{
    char text[UNIT_TEXT_MAX];
    write_duration(text, bound);
    return count > 0 ? arena_format(arena, "%.3g%% of the times are longer than %s%s",
                                    100 * count / h->total, text, consequence)
                     : NULL;
}

bool histogram_times(struct arena *arena, const struct histogram *h, struct histogram_times *into)
{
    bool whole = h->total <= LISTED_MAX;
    for (uint32_t i = 0; whole && i < h->count; i++)
        whole = h->buckets[i].count == (double) (uint32_t) h->buckets[i].count;
    const uint32_t size = whole ? (uint32_t) h->total : LISTED_MAX;
    *into = (struct histogram_times){.times = arena_array(arena, size, sizeof *into->times)};
    double below = 0, rare = 0;
    sim_ns longest = 0;
    for (uint32_t i = 0; into->times != NULL && i < h->count; i++) {
        const sim_ns lower = i > 0 ? h->buckets[i - 1].upper : 0;
        const sim_ns upper = i + 1 < h->count ? h->buckets[i].upper : lower;
        below += h->buckets[i].count;
        const uint32_t end = below < h->total ? (uint32_t) (below / h->total * size + 0.5) : size;
        const uint64_t count = end - into->count, steps = count < STEPS ? count : STEPS;
        for (uint64_t k = 0; k < count; k++)
            into->times[into->count++]
                = lower
                  + (upper - lower) * (sim_ns) (2 * (k * steps / count) + 1) / 2 / (sim_ns) steps;
        rare = count > 0 ? 0 : rare + h->buckets[i].count;
        longest = count > 0 ? upper : longest;
    }
    into->doubts[0] = doubt(arena, h, rare, longest,
                            ". They are too rare for samples, so they are left out; describe such "
                            "stalls under `hiccups:`");
    if (rare == 0)
        into->doubts[1] = doubt(arena, h, h->buckets[h->count - 1].count, longest,
                                ", the last bound. They count as that long, but can be far longer");
    return !arena->failed;
}
