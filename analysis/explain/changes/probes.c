#include "analysis/explain/changes/probes.h"

#include <inttypes.h>
#include <math.h>

#include "analysis/base/builder.h"
#include "sim/cluster/times.h"

#define CRASHES 20u
#define ISOLATIONS 5u
#define EVENTS_ENOUGH 60000u /* of a probe; a large cluster gets fewer runs */
#define START_TIMEOUTS 4
#define FAILOVER_TIMEOUTS 8
#define ISOLATION_TIMEOUTS 32
/* Not all timers shrink with the timeout, least of all those of services. */
#define MARGIN_MS 2000
#define SERVICE_MARGIN_MS 15000

struct scenario *change_apply(const struct scenario *scenario, const struct fix_changes *changes,
                              struct arena *arena)
{
    struct diagnostics wrong = {0};
    struct scenario *s = scenario_changed(scenario, changes->list, changes->count, &wrong);
    arena->failed |= wrong.out_of_memory;
    diagnostics_clear(&wrong);
    return s;
}

static struct fix_changes plan(enum change_probe_kind kind, const struct scenario *s,
                               struct arena *arena)
{
    const int64_t timeout = (times_timeout(s) + MILLISECOND - 1) / MILLISECOND;
    const int64_t margin = s->services > 0 ? SERVICE_MARGIN_MS : MARGIN_MS;
    const int64_t at = START_TIMEOUTS * timeout + margin;
    const int64_t length = kind == PROBE_CRASH ? 0 : ISOLATION_TIMEOUTS * timeout;
    const int64_t end = at + timeout + length + FAILOVER_TIMEOUTS * timeout + margin;
    const char *fault = kind == PROBE_CRASH
                            ? "crash: leader"
                            : builder_format(arena, "for: %" PRId64 "ms, isolate: leader", length);
    const char *faults = builder_format(arena, "[{at: %" PRId64 "ms..%" PRId64 "ms, %s}]", at,
                                        at + timeout, fault);
    struct fix_changes set
        = {{{"faults", faults}, {"duration", builder_format(arena, "%" PRId64 "ms", end)}}, 2};
    fix_changes_calm(&set, s);
    if (s->expectation_count > 0)
        fix_changes_set(&set, "expect", "[]");
    /* With a long timeout, frequent writes would be nearly all events. */
    const int64_t interval = (timeout + 3) / 4;
    const bool writes = s->workload.kind == WORKLOAD_OPERATIONS && s->workload.interval > 0;
    if (writes && s->workload.interval < interval * MILLISECOND && kind == PROBE_CRASH)
        fix_changes_set(&set, "workload.interval",
                        builder_format(arena, "%" PRId64 "ms", interval));
    return set;
}

bool change_probes_run(struct change_probe probes[PROBE_COUNT], const struct scenario *scenario,
                       unsigned seeds_max, struct change_setup *setup, struct arena *arena)
{
    bool good = true;
    for (unsigned kind = 0; good && kind < PROBE_COUNT; kind++) {
        struct change_sample *sample = &probes[kind].sample;
        probes[kind].set = plan(kind, scenario, arena);
        struct scenario *s = change_apply(scenario, &probes[kind].set, arena);
        good = s == NULL || change_sample_extend(sample, s, 1, setup);
        if (good && sample->runs > 0) {
            const unsigned wanted = kind == PROBE_CRASH ? CRASHES : ISOLATIONS;
            const double affordable = EVENTS_ENOUGH / (double) sample->events;
            good = change_sample_extend(
                sample, s, (unsigned) fmin(affordable, fmin(wanted, seeds_max)), setup);
        }
        scenario_free(s);
    }
    return good;
}

double change_probes_failover(const struct change_probe probes[PROBE_COUNT])
{
    const struct change_sample *sample = &probes[PROBE_CRASH].sample;
    return 2 * sample->ends_down > sample->runs ? (double) INFINITY
                                                : change_sample_mean(sample, FIGURE_FAILOVER);
}

bool change_probes_show(const struct change_probe probes[PROBE_COUNT], enum problem_topic topic)
{
    return probes[PROBE_ISOLATION].sample.marks[topic] > 0;
}
