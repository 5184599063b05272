/* Why a run has not tested one of its expectations. */
#include "analysis/problems/untested.h"
#include "scenarios/language/warnings/unmeasured.h"
#include "sim/metrics.h"
#include "sim/observe/metric_traits.h"

#define METRICS_MAX 256u

/* Whether the expression would hold if the write outages of the run were so long. */
static enum truth with_write_outages(const struct run_record *record, const struct expression *e,
                                     sim_ns length)
{
    struct metric_value values[METRICS_MAX];
    const double seconds = (double) length / 1e9;
    sim_assert(metric_count() <= METRICS_MAX);
    for (uint32_t i = 0; i < metric_count(); i++)
        values[i] = metric_has_family(&metric_infos[i], FAMILY_WRITE_OUTAGE)
                        ? (struct metric_value){.defined = true, .lo = seconds, .hi = seconds}
                        : record->result.metrics[i];
    return expression_evaluate(e, values);
}

const char *untested_cannot_fail(const struct run_record *record, uint32_t expectation)
{
    const struct scenario *s = record->scenario;
    const struct expectation *e = &s->expectations[expectation];
    const bool limits_write_outage
        = s->workload.interval > 0 && !e->sometimes
          && (metric_traits_in(e->text).family & FAMILY_WRITE_OUTAGE) != 0;
    if (limits_write_outage && with_write_outages(record, e->expression, 1) == TRUTH_TRUE
        && with_write_outages(record, e->expression, s->workload.interval - 1) == TRUTH_FALSE)
        return UNTESTED_RARE_WRITES;
    return expectation_cannot_fail(s, expectation);
}

const char *untested_expectation(const struct run_record *record, uint32_t expectation)
{
    const struct expectation_outcome *o = &record->expectations[expectation];
    if (o->truth != TRUTH_TRUE)
        return record->scenario->expectations[expectation].sometimes ? "this run did not show it"
                                                                     : NULL;
    if (o->measured)
        return NULL;
    if (record->result.status == WORLD_BROKEN_RULE)
        return "the run ended early";
    const char *reason = untested_cannot_fail(record, expectation);
    return reason != NULL ? reason : "the run had nothing to measure";
}
