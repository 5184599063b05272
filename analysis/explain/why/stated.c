#include "analysis/explain/why/stated.h"

#include <string.h>

#include "analysis/base/builder.h"
#include "scenarios/language/text/yaml.h"

/* The adviser itself ignores an expectation that a calm run fails. But such a run skips a lower
 * limit on outages, because it has none to measure. */
static bool measures_problem(const char *metric, const struct expression *unwanted)
{
    static const char *const of_outages[] = {"downtime.", "write_outage.", "failover_time."};
    for (size_t i = 0; i < sizeof of_outages / sizeof *of_outages; i++)
        if (strncmp(metric, of_outages[i], strlen(of_outages[i])) == 0)
            return true;
    return unwanted != NULL && expression_has_metric(unwanted, metric);
}

/* The metrics of the run, but those of the problem have their best values. */
static const struct metric_value *without_problem(struct arena *arena, const struct run_result *r,
                                                  const struct expression *unwanted)
{
    struct metric_value *values = arena_array(arena, metric_count(), sizeof *values);
    for (uint32_t i = 0; values != NULL && i < metric_count(); i++) {
        const struct metric_info *m = &metric_infos[i];
        const double best = m->less_is_better ? 0 : 1;
        const bool has_best = m->less_is_better || m->unit == UNIT_RATIO;
        values[i] = has_best && measures_problem(m->name, unwanted)
                        ? (struct metric_value){.defined = true, .lo = best, .hi = best}
                        : r->metrics[i];
    }
    return values;
}

bool stated_problem_remove(const struct run_record *record, const struct expression *unwanted,
                           struct scenario **rest, struct failure *failure)
{
    const struct scenario *s = record->scenario;
    *rest = NULL;
    if (s->step_count > 0) /* a scripted test gets no advice */
        return true;
    struct arena arena = {0};
    struct diagnostics wrong = {0};
    struct builder b;
    const struct metric_value *fixed = without_problem(&arena, &record->result, unwanted);
    FILE *out = builder_open(&b, &arena);
    unsigned stated = 0, kept = 0;
    for (uint32_t i = 0; fixed != NULL && i < s->expectation_count; i++) {
        const struct expectation *e = &s->expectations[i];
        if (e->sometimes)
            continue;
        if (record->expectations[i].truth == TRUTH_TRUE
            && expression_evaluate(e->expression, fixed) == TRUTH_FALSE) {
            stated++;
            continue;
        }
        fputs(kept++ > 0 ? ", " : "", out);
        yaml_write_text(out, e->text);
    }
    const struct override change = {"expect", builder_format(&arena, "[%s]", builder_close(&b))};
    if (stated > 0)
        *rest = scenario_changed(s, &change, 1, &wrong);
    arena.failed |= wrong.out_of_memory;
    const bool good = arena_check(&arena, failure);
    diagnostics_clear(&wrong);
    arena_free(&arena);
    return good;
}
