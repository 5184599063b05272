#include "analysis/search/shrink/crash.h"

#include <string.h>

#include "analysis/adviser/meanwhile.h"
#include "analysis/adviser/thresholds.h"
#include "analysis/base/builder.h"
#include "analysis/settings/fixes.h"
#include "scenarios/language/text/yaml.h"
#include "sim/assert.h"
#include "sim/cluster/needs.h"
#include "sim/cluster/times.h"

#define CALM_TIMEOUTS 2  /* after these, a cluster has a leader again */
#define CRASH_TIMEOUTS 4 /* twice as long as a failover with a second election round */
#define NO_ENTRY UINT32_MAX

static sim_ns whole_seconds(sim_ns time)
{
    return (time + SECOND - 1) / SECOND * SECOND;
}

/* No single wait makes the test much longer than its scenario. */
static sim_ns within_reason(const struct scenario *s, sim_ns time)
{
    return sim_min(time, 2 * s->duration);
}

static sim_ns last_begin(const struct scenario *s, const struct fault_spec *f)
{
    if (!f->recurring && !f->wait_for_leader)
        return f->at.max;
    return f->until > 0 ? f->until : s->duration;
}

/* Of a fault without an end, its begin counts. `except` is the index of one fault, or NO_ENTRY. */
static sim_ns end_of_faults(const struct scenario *s, uint32_t except)
{
    sim_ns end = 0;
    for (uint32_t i = 0; i < s->fault_count; i++) {
        const struct fault_spec *f = &s->faults[i];
        if (i != except)
            end = sim_max(end, last_begin(s, f) + (f->has_for ? f->lasting.max : 0));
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

/* ---- The fault under which the leader crashes ------------------------------------------------ */

/* The fault that meanwhile_crash_of() chooses. */
struct long_fault {
    uint32_t index;         /* in `faults`; or NO_ENTRY */
    struct sim_range begin; /* of its first occurrence */
    sim_ns length;
    bool is_endless; /* only the end of the scenario ends it */
};

static struct long_fault long_fault_of(const struct scenario *s)
{
    struct meanwhile_crash crash;
    if (!meanwhile_crash_of(s, &crash))
        return (struct long_fault){.index = NO_ENTRY};
    const struct fault_spec *f = &s->faults[crash.fault];
    const sim_ns end = crash.at + crash.length;
    return (struct long_fault){crash.fault, f->has_first ? f->first : f->at, end - crash.fault_at,
                               .is_endless = !f->recurring && end >= s->duration};
}

static struct setting *fault_setting(struct sketch *s, uint32_t index)
{
    for (struct setting *t = s->settings; t < s->settings + s->setting_count; t++)
        if (t->kept && strcmp(t->section, "faults") == 0 && index-- == 0)
            return t;
    sim_unreachable();
}

static bool is_time_key(const char *key)
{
    static const char *const keys[] = {"at", "for", "every", "until"};
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
        if (strcmp(key, keys[i]) == 0)
            return true;
    return false;
}

/* An entry of `faults` that happens once, with these times instead of its own. */
static const char *retimed(struct sketch *s, const struct yaml *entry, struct sim_range at,
                           sim_ns length)
{
    struct builder b;
    FILE *out = builder_open(&b, &s->arena);
    fprintf(out, "{at: %s", exact_time(at.min).text);
    if (at.max > at.min)
        fprintf(out, "..%s", exact_time(at.max).text);
    fprintf(out, ", for: %s", exact_time(length).text);
    for (const struct yaml_entry *e = entry->entries; e < entry->entries + entry->count; e++) {
        if (is_time_key(e->key->text))
            continue;
        fprintf(out, ", %s: ", e->key->text);
        yaml_write(out, e->value);
    }
    fputc('}', out);
    return builder_close(&b);
}

/* ---- The crash ------------------------------------------------------------------------------- */

/* A crash during the user's faults removes a candidate, and so can hide a part of the problem. */
static sim_ns time_after_faults(const struct scenario *s, const struct long_fault *fault,
                                sim_ns calm)
{
    const struct workload *load = &s->workload;
    const sim_ns restart
        = load->watchdog > 0 ? within_reason(s, sim_add(load->watchdog, load->restart_after)) : 0;
    const sim_ns end = fault->is_endless ? sim_max(end_of_faults(s, fault->index),
                                                   fault->begin.max + fault->length)
                                         : end_of_faults(s, NO_ENTRY);
    return whole_seconds(end + restart) + calm;
}

/* A fault without an end, such as a hang, can keep the cluster down until its leader crashes. By
 * then, a change that never recovers must have exceeded the limit for the downtime. */
static sim_ns time_after_limit(const struct scenario *s, const struct long_fault *fault,
                               sim_ns limit)
{
    sim_ns time = 0;
    for (uint32_t i = 0; i < s->fault_count; i++) {
        const struct fault_spec *f = &s->faults[i];
        const sim_ns outage = f->has_for ? sim_min(f->lasting.max, limit) : limit;
        if (i != fault->index)
            time = sim_max(time, sim_min(last_begin(s, f), s->duration) + outage);
    }
    return whole_seconds(time);
}

/* Later in the fault, even a fixed cluster can be between two leaders. The crash would then have no
 * target, which fails a test. But a fault from the start has no leader to begin with. */
static sim_ns time_as_fault_begins(const struct long_fault *fault)
{
    return sim_max(fault->begin.max, LONG_TIME);
}

bool crash_has_holder(const struct scenario *s)
{
    return needs_of(s).what == NEEDS_STORE || s->algorithm->serves_without_store
           || s->algorithm->only_holds_lock;
}

/* With a fixed time, the fault would meet the heartbeats at the same point in each run. A timeout
 * covers several of them. During another fault, the leader may not last any longer than that. */
static sim_ns spread_of(const struct scenario *s, enum crash_time time)
{
    const sim_ns timeout = sim_max(times_timeout(s) / MILLISECOND, 1) * MILLISECOND;
    return time == CRASH_AFTERWARDS ? whole_seconds(timeout) : timeout;
}

static void add_fault(struct sketch *s, const char *action, struct sim_range at, sim_ns length)
{
    sketch_add_item(s, "faults",
                    arena_format(&s->arena, "{at: %.12gs..%.12gs, for: %s, %s}",
                                 (double) at.min / 1e9, (double) at.max / 1e9,
                                 exact_time(length).text, action));
}

sim_ns sketch_add_crash(struct sketch *s, const struct scenario *now, enum crash_time time,
                        struct crash_needs needs)
{
    const struct long_fault fault = long_fault_of(now);
    if (time != CRASH_AFTERWARDS && fault.index == NO_ENTRY)
        return 0;
    const sim_ns warm_up = within_reason(now, distribution_upper(&now->workload.warm_up));
    const sim_ns calm = whole_seconds(CALM_TIMEOUTS * needs.timeout + warm_up);
    const sim_ns afterwards = sim_max(time_after_faults(now, &fault, calm),
                                      time_after_limit(now, &fault, needs.downtime));
    const sim_ns at = time == CRASH_MEANWHILE ? time_as_fault_begins(&fault) : afterwards;
    const sim_ns length
        = whole_seconds(sim_max(CRASH_TIMEOUTS * needs.timeout + warm_up, needs.failover));
    const sim_ns spread = spread_of(now, time), calm_spread = spread_of(now, CRASH_AFTERWARDS);
    const sim_ns crash_end = at + calm_spread + length, pause_at = crash_end + calm;
    const sim_ns last_end = needs.has_pause ? pause_at + calm_spread + length : crash_end;
    const sim_ns end = last_end + (now->settle > 0 ? 0 : calm);
    if (end > s->duration) {
        end_recurring_faults(s);
        s->duration = end;
    }
    if (fault.index != NO_ENTRY && time != CRASH_MEANWHILE) {
        struct setting *own = fault_setting(s, fault.index);
        if (fault.is_endless)
            own->value = retimed(s, own->written, fault.begin, fault.length);
        if (time == CRASH_UNDER_REPETITION)
            sketch_add_item(s, "faults",
                            retimed(s, own->written, (struct sim_range){at, at},
                                    sim_min(length, fault.length)));
    }
    add_fault(s, "crash: leader", (struct sim_range){at, at + spread}, length);
    if (needs.has_pause)
        add_fault(s, "pause: leader", (struct sim_range){pause_at, pause_at + calm_spread}, length);
    return length;
}
