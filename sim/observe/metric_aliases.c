#include "sim/observe/metric_aliases.h"

#include <string.h>

#include "sim/base/names.h"
#include "sim/observe/metric_table.h"
#include "sim/observe/metric_traits.h"

#define METRIC_ENUM(id, ...) METRIC_##id,
enum metric { METRICS(METRIC_ENUM) METRIC_COUNT };

static const struct {
    const char *name;
    enum metric metric;
} aliases[] = {
    {"election_time.median", METRIC_ELECTION_TIME_P50},
    {"reelection_time.median", METRIC_REELECTION_TIME_P50},
    {"detection_time.median", METRIC_DETECTION_TIME_P50},
    {"downtime.median", METRIC_DOWNTIME_P50},
    {"failover_time.median", METRIC_FAILOVER_TIME_P50},
    {"write_outage.median", METRIC_WRITE_OUTAGE_P50},
};

/* The metrics and families whose names are not their labels. */
static const struct {
    const char *name, *label;
} labels[] = {
    {"downtime", "outage"},
    {"downtime.total", "downtime"},
    {"reelection_time", "re-election time"},
    {"safety_violations", "invariant violations"},
    {"messages_per_reelection", "messages per re-election"},
    {"split_votes", "failed rounds"},
    {"effective_split_brain_time", "split brain and handover overlaps"},
    {"needless_candidacies", "candidacies in vain"},
    {"double_grant_time", "time with two lock holders"},
};

static const struct {
    enum metric metric;
    const char *words;
} qualifiers[] = {
    /* An algorithm with a slow start would seem to fail over slowly. */
    {METRIC_AVAILABILITY, " including the start"},
    {METRIC_CLIENT_AVAILABILITY, " including the start"},
    /* Tables also have their estimated rate. */
    {METRIC_FALSE_FAILOVERS, " per run"},
};

const char *metric_typed_name(uint32_t n)
{
    if (n < METRIC_COUNT)
        return metric_infos[n].name;
    return n - METRIC_COUNT < sizeof aliases / sizeof *aliases ? aliases[n - METRIC_COUNT].name
                                                               : NULL;
}

/* Commands look up dozens of metrics for each run, in one thread. So the lengths are constants. */
#define METRIC_NAME_LENGTH(id, name, ...) sizeof(name) - 1,
static const uint8_t name_lengths[] = {METRICS(METRIC_NAME_LENGTH)};

static uint32_t find_name(const char *name, size_t length)
{
    for (uint32_t i = 0; i < METRIC_COUNT; i++)
        if (name_lengths[i] == length && memcmp(metric_infos[i].name, name, length) == 0)
            return i;
    for (size_t i = 0; i < sizeof aliases / sizeof *aliases; i++)
        if (strlen(aliases[i].name) == length && memcmp(aliases[i].name, name, length) == 0)
            return (uint32_t) aliases[i].metric;
    return UINT32_MAX;
}

static const char *listed_label(const char *name)
{
    for (size_t i = 0; i < sizeof labels / sizeof *labels; i++)
        if (names_equal(labels[i].name, name))
            return labels[i].label;
    return NULL;
}

const char *metric_family_label(const struct metric_info *metric)
{
    const char *name = metric_stem(metric), *label = listed_label(name);
    return label != NULL ? label : name;
}

struct metric_label metric_label_of(const struct metric_info *metric)
{
    const char *own = listed_label(metric->name);
    if (own != NULL)
        return (struct metric_label){own, NULL};
    const char *family = metric_family_label(metric), *statistic = metric_statistic_name(metric);
    if (statistic == NULL || metric_has_statistic(metric, STATISTIC_PERCENTILES))
        return (struct metric_label){family, statistic};
    return (struct metric_label){
        metric_has_statistic(metric, STATISTIC_MAX) ? "longest" : statistic, family};
}

const char *metric_qualifier(const struct metric_info *metric)
{
    for (size_t i = 0; i < sizeof qualifiers / sizeof *qualifiers; i++)
        if (names_equal(metric_infos[qualifiers[i].metric].name, metric->name))
            return qualifiers[i].words;
    return "";
}

static bool is_gap(char c)
{
    return c == ' ' || c == '_' || c == '.';
}

static bool is_in_name(char c)
{
    const bool is_letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    const bool is_digit = c >= '0' && c <= '9', is_joint = c == '_' || c == '.';
    return is_letter || is_digit || is_joint;
}

/* Moves *at behind the words, if the text has them there. */
static bool take_words(const char *text, size_t length, size_t *at, const char *words)
{
    for (; *words != '\0' && *at < length; words++, ++*at) {
        const bool may_be_gap = is_gap(*words) || *words == '-';
        if (text[*at] != *words && !(may_be_gap && is_gap(text[*at])))
            return false;
    }
    return *words == '\0';
}

/* The length of the metric's label if the text begins with it; else 0. */
static size_t label_length(const struct metric_info *metric, const char *text, size_t length)
{
    const struct metric_label label = metric_label_of(metric);
    size_t at = 0;
    if (!take_words(text, length, &at, label.first))
        return 0;
    if (label.second != NULL
        && !(take_words(text, length, &at, " ") && take_words(text, length, &at, label.second)))
        return 0;
    size_t qualified = at;
    if (take_words(text, length, &qualified, metric_qualifier(metric)))
        at = qualified;
    return at < length && is_in_name(text[at]) ? 0 : at;
}

uint32_t metric_find_at(const char *text, size_t length, size_t *used)
{
    *used = 0;
    while (*used < length && is_in_name(text[*used]))
        ++*used;
    if (*used == 0)
        return UINT32_MAX;
    uint32_t found = find_name(text, *used);
    size_t longest = found != UINT32_MAX ? *used : 0;
    for (uint32_t i = 0; i < METRIC_COUNT; i++) {
        const size_t own = label_length(&metric_infos[i], text, length);
        if (own > longest) {
            found = i;
            *used = longest = own;
        }
    }
    return found;
}

uint32_t metric_find(const char *name, size_t length)
{
    size_t used = length;
    uint32_t found = find_name(name, length);
    if (found == UINT32_MAX)
        found = metric_find_at(name, length, &used);
    return used == length ? found : UINT32_MAX;
}
