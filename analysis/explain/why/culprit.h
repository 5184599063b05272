/* Tests with counterfactual runs whether a setting is to blame for the value of a metric. */
#ifndef CONCLAVE_WHY_CULPRIT_H
#define CONCLAVE_WHY_CULPRIT_H

#include "analysis/base/status.h"
#include "analysis/record/run_record.h"
#include "scenarios/language/text/arena.h"
#include "scenarios/language/text/yaml.h"
#include "sim/metrics.h"

/* If a run fails, *failure is set, and no setting is blamed from then on. */
struct culprit_search {
    struct arena *arena;
    const struct run_record *record;
    const struct metric_info *metric;
    const char *section;         /* the key of the algorithm's or the system's settings */
    const struct yaml *settings; /* its value as written; or NULL */
    struct failure *failure;
};

struct culprit_search culprit_search_of(struct arena *arena, const struct run_record *record,
                                        const struct metric_info *metric, struct failure *failure);

/* A setting as the scenario writes it. */
struct written_setting {
    const char *name;
    const char *key; /* as in --set */
    const struct yaml *value;
};

struct written_settings {
    struct written_setting *list;
    uint32_t count;
};

/* Those that count for these nodes: their own ones, and each of the cluster unless all of them
 * override it. Without nodes, those of the cluster. */
struct written_settings culprit_settings_of(const struct culprit_search *search,
                                            const node_id *nodes, uint32_t node_count);

/* Whether the metric is 0 with the algorithm's own guard in the place of a weaker one. */
bool culprit_is_guard(const struct culprit_search *search);
/* The name of a switch that is off, and improves the metric for this seed and for significantly
 * many others; or NULL. */
const char *culprit_switch(const struct culprit_search *search);
/* Whether a multiple of this setting's value, up to 16 times, improves the metric for this seed. */
bool culprit_is_too_low(const struct culprit_search *search, const struct written_setting *setting);

#endif
