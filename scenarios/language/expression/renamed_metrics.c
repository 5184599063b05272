#include "scenarios/language/expression/renamed_metrics.h"

#include <string.h>

const struct renamed_metric renamed_metrics[] = {
    {"leader_moves", "leader_changes"},
    {"needless_elections", "spurious_elections"},
    {"split_brain_events", "leader_overlaps"},
    {"split_brain_time", "leader_overlap_time"},
    {NULL, NULL},
};

const struct renamed_metric removed_metrics[] = {
    {"elections_without_crash", "false_failovers"},
    {"hiccup_elections", "false_failovers"},
    {NULL, NULL},
};

const char *renamed_metric_find(const struct renamed_metric *list, const char *word, size_t length)
{
    for (const struct renamed_metric *m = list; m->before != NULL; m++)
        if (strlen(m->before) == length && memcmp(m->before, word, length) == 0)
            return m->now;
    return NULL;
}
