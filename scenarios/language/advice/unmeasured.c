/* Advice about expectations whose metric the scenario cannot have. Such an expectation fails only
 * with --strict, so a forgotten workload looks like success. */
#include <string.h>

#include "scenarios/language/advice/look.h"
#include "scenarios/language/expression/expression.h"
#include "sim/metrics.h"

#define METRICS_LOOKED_AT 256

static bool has_workload(const struct scenario *s)
{
    return s->workload.interval > 0;
}

static bool has_lock(const struct scenario *s)
{
    return has_workload(s) && s->workload.kind == WORKLOAD_LOCK;
}

static bool replicates(const struct scenario *s)
{
    return s->algorithm->on_operation != NULL || scenario_has_client(s);
}

static bool reads_back(const struct scenario *s)
{
    return !scenario_has_client(s) || s->settle > 0;
}

static bool heals(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->fault_count; i++)
        if (s->faults[i].has_for)
            return true;
    return s->settle > 0 || s->chaos.faults > 0;
}

static bool has_regions(const struct scenario *s)
{
    return s->region_count >= 2;
}

static bool has_hiccups(const struct scenario *s)
{
    return s->hiccup_count > 0;
}

#define PREFIXES_MAX 4

static const struct need {
    const char *prefixes[PREFIXES_MAX]; /* of the names of metrics */
    bool (*is_met)(const struct scenario *s);
    const char *otherwise;
} needs[] = {
    {{"client_availability", "write_outage", "lost_writes"},
     scenario_has_load,
     "has no value without a `workload`"},
    {{"acknowledged_writes", "unread_writes"},
     scenario_has_client,
     "has no value without a `client` in a server file"},
    {{"lost_writes", "unread_writes"},
     reads_back,
     "has no value if the client has no `settle` to read in"},
    {{"stale_writes"}, has_workload, "is always 0 without a `workload`"},
    {{"lost_writes"}, replicates, "has no value with an algorithm that replicates no writes"},
    {{"lock_grants", "double_grant", "stale_lock_writes", "fenced_lock_writes"},
     has_lock,
     "has no value without a `workload` of `kind: lock`"},
    {{"recovery_time"}, heals, "has no value without `settle` or a fault with `for`"},
    {{"messages_between_regions", "wide_area_"},
     has_regions,
     "has no value without two or more `cluster.regions`"},
    {{"harmless_hiccups"}, has_hiccups, "has no value without `hiccups`"},
};

/* The first need of the metric that the scenario does not meet, or NULL. */
static const struct need *unmet_need(const struct scenario *s, const char *metric)
{
    for (const struct need *n = needs; n < needs + sizeof needs / sizeof *needs; n++)
        for (unsigned i = 0; i < PREFIXES_MAX && n->prefixes[i] != NULL; i++)
            if (strncmp(metric, n->prefixes[i], strlen(n->prefixes[i])) == 0 && !n->is_met(s))
                return n;
    return NULL;
}

void look_at_unmeasured(struct look *l)
{
    const struct scenario *s = l->scenario;
    const struct yaml *expect = yaml_find(l->root, "expect", NULL);
    struct metric_value values[METRICS_LOOKED_AT];
    if (expect == NULL)
        return;
    sim_assert(metric_count() <= METRICS_LOOKED_AT);
    for (uint32_t m = 0; m < metric_count(); m++)
        values[m] = (struct metric_value){.defined = unmet_need(s, metric_infos[m].name) == NULL};
    for (uint32_t i = 0; i < scenario_expect_count(s); i++) {
        const char *metric = expression_undefined(s->expectations[i].expression, values);
        const struct yaml *at = i < expect->count ? expect->entries[i].value : expect;
        if (metric != NULL)
            tell_idle(l, at, "`%s` %s, so this tests nothing", metric,
                      unmet_need(s, metric)->otherwise);
        else
            is_used(l, at);
    }
}
