#include "scenarios/language/expression/metric_hint.h"

#include <stdio.h>
#include <string.h>

#include "scenarios/language/diagnostic.h"
#include "scenarios/language/expression/renamed_metrics.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/periods.h"
#include "scenarios/language/text/words.h"
#include "sim/metrics.h"
#include "sim/observe/metric_aliases.h"

#define WORD_MAX 80
#define STEMS_MAX 128

/* `failover_time.p99` has the stem `failover_time`. A metric without a dot is its own stem. */
struct written_metric {
    char stem[WORD_MAX], statistic[WORD_MAX];
};

/* Conclave has no minimum, but it must be known as a statistic, not as a typo. */
static const struct {
    const char *word, *ours;
} statistics[] = {{"mean", "mean"},   {"avg", "mean"},    {"average", "mean"}, {"median", "median"},
                  {"max", "max"},     {"maximum", "max"}, {"longest", "max"},  {"p100", "max"},
                  {"total", "total"}, {"sum", "total"},   {"min", "min"},      {"minimum", "min"}};

static const char *our_statistic(const char *word)
{
    for (size_t i = 0; i < sizeof statistics / sizeof *statistics; i++)
        if (strcmp(word, statistics[i].word) == 0)
            return statistics[i].ours;
    return word[0] == 'p' && is_digit(word[1]) ? word : NULL;
}

/* Splits the word at `gap`, which can be NULL. Returns whether that has found a known statistic. */
static bool split_at(struct written_metric *m, const char *word, const char *gap, bool stem_is_last)
{
    if (gap == NULL)
        return false;
    (void) snprintf(stem_is_last ? m->statistic : m->stem, WORD_MAX, "%.*s", (int) (gap - word),
                    word);
    (void) snprintf(stem_is_last ? m->stem : m->statistic, WORD_MAX, "%.*s",
                    (int) strcspn(gap + 1, ")"), gap + 1);
    return our_statistic(m->statistic) != NULL;
}

/* Reads `p99(downtime)`, `p99_downtime`, `downtime_p99` and `downtime.p99`. */
static struct written_metric split(const char *word)
{
    struct written_metric m;
    if (split_at(&m, word, strchr(word, '('), true) || split_at(&m, word, strchr(word, '_'), true)
        || split_at(&m, word, strrchr(word, '_'), false))
        return m;
    const char *dot = strchr(word, '.');
    m.statistic[0] = '\0';
    (void) snprintf(m.stem, sizeof m.stem, "%s", word);
    (void) split_at(&m, word, dot, false);
    return m;
}

struct stems {
    char texts[STEMS_MAX][WORD_MAX];
    const char *all[STEMS_MAX];
    size_t count;
};

static void list_stems(struct stems *s)
{
    const char *name;
    s->count = 0;
    for (uint32_t i = 0; (name = metric_typed_name(i)) != NULL && s->count < STEMS_MAX; i++) {
        char *stem = s->texts[s->count];
        (void) snprintf(stem, WORD_MAX, "%.*s", (int) strcspn(name, "."), name);
        size_t known = 0;
        while (known < s->count && strcmp(s->all[known], stem) != 0)
            known++;
        if (known == s->count)
            s->all[s->count++] = stem;
    }
}

/* The stem of which the word is a typo or the only abbreviation; or NULL. A merely similar name is
 * another metric: `stale_reads` is not `stale_writes`. */
static const char *stem_meant(const struct stems *s, const char *word)
{
    if (is_same_word(word, "outage")) /* as tables head one period of downtime */
        return "downtime";
    const char *longer = NULL;
    size_t longer_count = 0;
    for (size_t i = 0; i < s->count; i++) {
        if (is_same_word(word, s->all[i]))
            return s->all[i];
        if (strlen(word) >= 3 && starts_with(s->all[i], word)) {
            longer = s->all[i];
            longer_count++;
        }
    }
    const char *nearest = nearest_name(word, strlen(word), s->all, s->count);
    if (nearest != NULL && nearly_same(word, nearest))
        return nearest;
    return longer_count == 1 ? longer : NULL;
}

static const char *list_statistics(char text[METRIC_HINT_MAX], const char *stem)
{
    const size_t length = strlen(stem);
    (void) snprintf(text, METRIC_HINT_MAX, "`%s` has the statistics", stem);
    for (const struct metric_info *m = metric_infos; m < metric_infos + metric_count(); m++)
        if (starts_with(m->name, stem) && m->name[length] == '.') {
            const size_t used = strlen(text);
            (void) snprintf(text + used, METRIC_HINT_MAX - used, " %s", m->name + length);
        }
    return text;
}

/* The statistic of which the word is a typo, as `mx` of `max`; else the word. */
static const char *statistic_meant(const char *word)
{
    const size_t length = strlen(word);
    for (size_t i = 0; i < sizeof statistics / sizeof *statistics && length > 1; i++) {
        const char *known = statistics[i].word;
        const size_t known_length = strlen(known);
        const bool has_its_ends = *word == *known && word[length - 1] == known[known_length - 1];
        if (has_its_ends && strspn(word, known) == length && length + 1 >= known_length)
            return statistics[i].ours;
    }
    return word;
}

static bool is_metric(const char *name)
{
    return metric_find(name, strlen(name)) != UINT32_MAX;
}

static const char *hint_for_stem(char text[METRIC_HINT_MAX], const char *stem,
                                 const char *statistic)
{
    char name[2 * WORD_MAX];
    const char *ours = our_statistic(statistic);
    (void) snprintf(name, sizeof name, "%s%s%s", stem, *statistic == '\0' ? "" : ".",
                    ours != NULL ? ours : statistic_meant(statistic));
    char median[2 * WORD_MAX];
    (void) snprintf(median, sizeof median, "%s.p50", stem);
    const bool has_statistics = is_metric(median);
    if (is_metric(name) && !(has_statistics && *statistic == '\0'))
        (void) snprintf(text, METRIC_HINT_MAX, "did you mean `%.80s`?", name);
    else if (is_metric(stem) && !has_statistics)
        (void) snprintf(text, METRIC_HINT_MAX, "`%.80s` has one value per run, and no `.%.20s`",
                        stem, statistic);
    else
        return list_statistics(text, stem);
    return text;
}

const char *metric_hint(char text[METRIC_HINT_MAX], const char *word, size_t length)
{
    char own[WORD_MAX];
    size_t bytes = 0;
    (void) snprintf(own, sizeof own, "%.*s", (int) (length < WORD_MAX ? length : WORD_MAX), word);
    for (char *c = own; *c != '\0'; c++)
        if (*c >= 'A' && *c <= 'Z')
            *c = (char) (*c - 'A' + 'a');
    const char *advice = word_of_metric(own);
    if (advice != NULL)
        return advice;
    if (time_unit_at(word, length, &bytes) > 0 && bytes == length)
        return "a unit of time follows a number, as in `5 min` or `1/day`";
    struct stems stems;
    list_stems(&stems);
    const struct written_metric written = split(own);
    const char *renamed = renamed_metric_find(renamed_metrics, written.stem, strlen(written.stem));
    if (renamed != NULL) {
        (void) snprintf(text, METRIC_HINT_MAX, "this metric is now called `%s`", renamed);
        return text;
    }
    const char *nearest = renamed_metric_find(removed_metrics, written.stem, strlen(written.stem));
    if (nearest != NULL) {
        (void) snprintf(text, METRIC_HINT_MAX,
                        "write `%s`; to count long pauses and partitions too, `elections`",
                        nearest);
        return text;
    }
    const char *stem = stem_meant(&stems, written.stem);
    return stem != NULL ? hint_for_stem(text, stem, written.statistic)
                        : "`conclave list metrics` shows the metrics";
}
