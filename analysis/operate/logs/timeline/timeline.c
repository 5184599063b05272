/* Builds the timeline step by step. */
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/operate/import/misconfigurations.h"
#include "analysis/operate/logs/timeline/parts.h"

#define LOG_CAUSE_NAME(id, name) name,
const char *const log_causes[LOG_CAUSE_COUNT] = {LOG_CAUSES(LOG_CAUSE_NAME)};

const struct leadership *timeline_leadership_at(const struct log_timeline *t, sim_ns at)
{
    const struct leadership *low = t->leaderships, *high = t->ending;
    BISECT(low, high, middle->at <= at);
    return low > t->leaderships ? low - 1 : NULL;
}

const struct period *timeline_longest(const struct log_timeline *t, enum period_state state)
{
    const struct period *best = NULL;
    for (const struct period *p = t->periods; p < t->periods + t->period_count; p++)
        if (p->state == state && (best == NULL || p->to - p->from > best->to - best->from))
            best = p;
    return best;
}

const char *timeline_setting(const struct log_timeline *t, const char *name)
{
    const sim_ns until = t->ending->old != NULL ? t->ending->old->at : t->log->end;
    const char *value = NULL;
    for (const struct log_event *e = t->log->facts; e < t->log->events; e++) {
        const char *setting = log_pattern(t->log, e)->setting;
        if (setting != NULL && strcmp(setting, name) == 0 && (value == NULL || e->at <= until))
            value = t->log->names[e->parts[PART_VALUE]];
    }
    return value;
}

void period_add(struct log_timeline *t, struct period p)
{
    ARRAY_APPEND(NULL, t->periods, t->period_count, p);
}

void cite(struct evidence *evidence, const struct log_event *e)
{
    for (unsigned i = 0; i < evidence->count; i++)
        if (evidence->list[i] == e)
            return;
    if (e == NULL || evidence->count == EVIDENCE_MAX)
        return;
    unsigned at = evidence->count++;
    for (; at > 0 && evidence->list[at - 1] > e; at--)
        evidence->list[at] = evidence->list[at - 1];
    evidence->list[at] = e;
}

static bool read_config(struct log_timeline *t, const struct logs_request *request,
                        struct diagnostics *wrong)
{
    struct diagnostics *notes = &t->config_notes;
    struct cluster_request wanted = {request->configs, .file_count = request->config_count};
    wanted.system = request->system != NULL ? request->system : log_system_name(t->log);
    t->config = cluster_read(&wanted, wrong, notes);
    if (t->config == NULL) {
        diagnostics_clear(wrong);
        /* The timeouts do not depend on it. */
        wanted.nodes = t->log->candidates > 3 ? t->log->candidates : 3;
        t->config = cluster_read(&wanted, wrong, notes);
    }
    if (t->config != NULL)
        t->configured = cluster_misconfigurations(t->config, PLACES_SHORT);
    return t->config != NULL;
}

static bool lacks_logs(const struct log_timeline *t)
{
    bool lacks = t->log->logs <= 1 || t->log->writers_unknown;
    for (uint32_t i = 1; i <= t->log->member_count; i++)
        lacks |= t->members[i].is_candidate && t->members[i].last == 0;
    for (const struct leadership *c = t->leaderships + 1; c < t->ending; c++)
        lacks |= c->predecessor == 0;
    return lacks;
}

/* The writer may just have resumed or restarted, and has had no time to log whom it missed. */
static bool ends_after_gap(const struct log_timeline *t)
{
    const struct log_events *log = t->log;
    if (log->logs > 1 || log->end - log->events_end[-1].at <= t->system->max_gap)
        return false;
    for (const struct log_remark *m = log->remarks.list; m < log->remarks.end; m++)
        if (m->is_unmatched && m->first != TIME_NONE && log->end - m->first < t->timing.timeout)
            return true;
    return false;
}

bool log_timeline_make(struct log_timeline *t, const struct log_events *log,
                       const struct histories *histories, const struct logs_request *request,
                       struct diagnostics *wrong)
{
    static const struct period no_period;
    *t = (struct log_timeline){log, log->system, log->members, histories, .last = &no_period};
    if (request->config_count > 0 && !read_config(t, request, wrong))
        return false;
    /* Loops add the count to the list, which C forbids for NULL even with 0. */
    array_make_room(NULL, &t->periods, 0, sizeof *t->periods);
    leaderships_find(t);
    if (!log->is_excerpt)
        changes_explain(t);
    t->partial = lacks_logs(t);
    if (log->system->system.name != NULL)
        timing_find(t);
    if (!log->is_excerpt) {
        t->ends_after_gap = ends_after_gap(t);
        for (struct leadership *c = t->leaderships; c <= t->ending; c++)
            change_find_stalled_disks(t, c);
        overlaps_find(t);
        outages_estimate(t);
        periods_find(t);
    }
    for (struct leadership *c = t->leaderships; c <= t->ending; c++)
        change_find_possible_faults(t, c);
    misconfigurations_find_in_logs(t);
    findings_collect(t);
    quotes_choose(t);
    return true;
}

void log_timeline_close(struct log_timeline *t)
{
    free(t->periods);
    cluster_free(t->config);
    diagnostics_clear(&t->config_notes);
}
