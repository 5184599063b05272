#include "analysis/search/shrink/crash.h"

#include <string.h>

#include "analysis/explain/advice/meanwhile.h"
#include "analysis/explain/advice/settings/remedies.h"
#include "analysis/explain/advice/thresholds.h"
#include "scenarios/language/text/yaml.h"

#define CALM_TIMEOUTS 2  /* after these, a cluster has a leader again */
#define CRASH_TIMEOUTS 3 /* the old leader must not return within the limit of the failover */

static sim_ns later(sim_ns a, sim_ns b)
{
    return a > b ? a : b;
}

static sim_ns whole_seconds(sim_ns time)
{
    return (time + SECOND - 1) / SECOND * SECOND;
}

/* No single wait makes the test much longer than its scenario. */
static sim_ns within_reason(const struct scenario *s, sim_ns time)
{
    return time < 2 * s->duration ? time : 2 * s->duration;
}

/* Of a fault without an end, its begin counts. */
static sim_ns end_of_faults(const struct scenario *s)
{
    sim_ns end = 0;
    for (uint32_t i = 0; i < s->fault_count; i++) {
        const struct fault_spec *f = &s->faults[i];
        const sim_ns last = !f->recurring ? f->at.max : f->until > 0 ? f->until : s->duration;
        end = later(end, last + (f->has_for ? f->lasting.max : 0));
    }
    return within_reason(s, end);
}

/* A longer test must not have more of the user's faults. */
static void end_recurring_faults(struct sketch *s)
{
    for (struct setting *t = s->settings; t < s->settings + s->setting_count; t++) {
        if (!t->kept || strcmp(t->section, "faults") != 0)
            continue;
        const bool recurs = yaml_find(t->written, "every", NULL) != NULL
                            || yaml_find(t->written, "when", NULL) != NULL;
        if (recurs && yaml_find(t->written, "until", NULL) == NULL)
            t->value = arena_format(&s->arena, "%.*s, until: %s}", (int) strlen(t->value) - 1,
                                    t->value, exact_time(s->duration).text);
    }
}

/* Later in the fault, even a fixed cluster can be between two leaders. The crash would then have no
 * target, which fails --strict. */
static bool crash_as_fault_begins(const struct scenario *s, struct meanwhile_crash *crash)
{
    if (!meanwhile_crash_of(s, crash))
        return false;
    const struct fault_spec *f = &s->faults[crash->fault];
    const sim_ns latest_begin = f->has_first ? f->first.max : f->at.max;
    /* A fault from the start has no leader to begin with. */
    if (latest_begin >= LONG_TIME)
        crash->at = latest_begin;
    return true;
}

bool sketch_add_crash(struct sketch *s, const struct scenario *now, enum crash_time time,
                      sim_ns timeout)
{
    const struct workload *load = &now->workload;
    const sim_ns warm_up = within_reason(now, distribution_upper(&load->warm_up));
    const sim_ns restart
        = load->watchdog > 0 ? within_reason(now, sim_add(load->watchdog, load->restart_after)) : 0;
    const sim_ns calm = whole_seconds(CALM_TIMEOUTS * timeout + warm_up);
    struct meanwhile_crash crash = {.at = whole_seconds(end_of_faults(now) + restart) + calm};
    if (time == CRASH_MEANWHILE && !crash_as_fault_begins(now, &crash))
        return false;
    const sim_ns length = later(crash.length, whole_seconds(CRASH_TIMEOUTS * timeout + warm_up));
    const sim_ns end = whole_seconds(crash.at + length) + (now->settle > 0 ? 0 : calm);
    if (end > s->duration) {
        end_recurring_faults(s);
        s->duration = end;
    }
    /* A list replaces that of a base, so the test inherits none of its items. */
    for (struct setting *t = s->settings; t < s->settings + s->setting_count; t++)
        if (strcmp(t->section, "faults") == 0)
            t->written = NULL;
    sketch_add_item(s, "faults",
                    arena_format(&s->arena, "{at: %s, for: %s, crash: leader}",
                                 exact_time(crash.at).text, exact_time(length).text));
    return true;
}
