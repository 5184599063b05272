#include "sim/observe/metric_traits.h"

#include <string.h>

#include "sim/assert.h"
#include "sim/observe/metric_aliases.h"
#include "sim/observe/metric_table.h"

#define INDEX(id, name, unit, less, about, definition) INDEX_##id,
enum { METRICS(INDEX) INDEX_COUNT };

#define SINGLE(id, subject, flags) [INDEX_##id] = {NULL, {0, 0, subject, flags}},
#define MEMBER(id, stem, statistic, subject, flags)                                                \
    [INDEX_##id##_##statistic] = {stem, {FAMILY_##id, STATISTIC_##statistic, subject, flags}},
#define FAMILY(id, stem, subject, flags)                                                           \
    MEMBER(id, stem, MEAN, subject, flags)                                                         \
    MEMBER(id, stem, P50, subject, flags)                                                          \
    MEMBER(id, stem, P90, subject, flags)                                                          \
    MEMBER(id, stem, P95, subject, flags)                                                          \
    MEMBER(id, stem, P99, subject, flags)                                                          \
    MEMBER(id, stem, MAX, subject, flags)

static const struct row {
    const char *stem;
    struct metric_traits traits;
} rows[] = {METRIC_TRAITS(SINGLE, FAMILY, MEMBER)};
static_assert(sizeof rows / sizeof *rows == INDEX_COUNT, "a metric needs a row in METRIC_TRAITS");

static const struct statistic {
    const char *name;
    unsigned bit, percentile;
} known_statistics[] = {
    {"mean", STATISTIC_MEAN, 0},   {"p50", STATISTIC_P50, 50},
    {"p90", STATISTIC_P90, 90},    {"p95", STATISTIC_P95, 95},
    {"p99", STATISTIC_P99, 99},    {"max", STATISTIC_MAX, 0},
    {"total", STATISTIC_TOTAL, 0}, {NULL, 0, 0},
};

static const struct row *row_of(const struct metric_info *metric)
{
    const size_t index = (size_t) (metric - metric_infos);
    sim_assert(index < INDEX_COUNT);
    sim_assert(rows[index].traits.subject != 0);
    return &rows[index];
}

static const struct statistic *statistic_of(const struct metric_info *metric)
{
    const struct statistic *s = known_statistics;
    while (s->name != NULL && !metric_has_statistic(metric, s->bit))
        s++;
    return s;
}

/* Moves `text` behind the next name of a metric. NULL at its end. */
static const struct metric_info *next_metric(const char **text)
{
    for (const char *end = *text + strlen(*text); *text < end;) {
        size_t length;
        const uint32_t found = metric_find_at(*text, (size_t) (end - *text), &length);
        *text += length > 0 ? length : 1;
        if (found != UINT32_MAX)
            return &metric_infos[found];
    }
    return NULL;
}

struct metric_traits metric_traits_of(const struct metric_info *metric)
{
    return row_of(metric)->traits;
}

void metric_traits_add(struct metric_traits *all, const struct metric_info *metric)
{
    const struct metric_traits own = metric_traits_of(metric);
    all->family |= own.family;
    all->statistic |= own.statistic;
    all->subject |= own.subject;
    all->flags |= own.flags;
}

struct metric_traits metric_traits_in(const char *text)
{
    struct metric_traits all = {0};
    for (const struct metric_info *m; (m = next_metric(&text)) != NULL;)
        metric_traits_add(&all, m);
    return all;
}

bool metric_stem_is_in(const char *text, const char *stem)
{
    const size_t length = strlen(stem);
    for (const struct metric_info *m; (m = next_metric(&text)) != NULL;)
        if (strlen(metric_stem(m)) == length && memcmp(metric_stem(m), stem, length) == 0)
            return true;
    return false;
}

bool metric_has_flag(const struct metric_info *metric, unsigned flags)
{
    return (metric_traits_of(metric).flags & flags) != 0;
}

bool metric_has_family(const struct metric_info *metric, unsigned families)
{
    return (metric_traits_of(metric).family & families) != 0;
}

bool metric_has_statistic(const struct metric_info *metric, unsigned statistics)
{
    return (metric_traits_of(metric).statistic & statistics) != 0;
}

const char *metric_stem(const struct metric_info *metric)
{
    const char *stem = row_of(metric)->stem;
    return stem != NULL ? stem : metric->name;
}

const char *metric_statistic_name(const struct metric_info *metric)
{
    return statistic_of(metric)->name;
}

unsigned metric_percentile(const struct metric_info *metric)
{
    return statistic_of(metric)->percentile;
}
