/* Makes the story part by part. */
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/import/mistakes.h"
#include "analysis/logs/story/parts.h"

#define LOG_CAUSE_NAME(id, name) name,
const char *const log_causes[LOG_CAUSE_COUNT] = {LOG_CAUSES(LOG_CAUSE_NAME)};

const struct leadership *story_leadership_at(const struct story *s, sim_ns at)
{
    const struct leadership *low = s->leaderships, *high = s->ending;
    BISECT(low, high, middle->at <= at);
    return low > s->leaderships ? low - 1 : NULL;
}

const struct period *story_longest(const struct story *s, enum period_state state)
{
    const struct period *best = NULL;
    for (const struct period *p = s->periods; p < s->periods + s->period_count; p++)
        if (p->state == state && (best == NULL || p->to - p->from > best->to - best->from))
            best = p;
    return best;
}

const char *story_setting(const struct story *s, const char *name)
{
    const sim_ns until = s->ending->old != NULL ? s->ending->old->at : s->log->end;
    const char *value = NULL;
    for (const struct log_event *e = s->log->facts; e < s->log->events; e++) {
        const char *setting = log_pattern(s->log, e)->setting;
        if (setting != NULL && strcmp(setting, name) == 0 && (value == NULL || e->at <= until))
            value = s->log->names[e->parts[PART_VALUE]];
    }
    return value;
}

void story_add_period(struct story *s, struct period p)
{
    s->log->arena->failed |= !ARRAY_APPEND(NULL, s->periods, s->period_count, p);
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

static bool read_config(struct story *s, const struct story_request *request)
{
    struct diagnostics *notes = &s->config_notes;
    struct cluster_request wanted = {request->configs, .file_count = request->config_count};
    wanted.system = request->system != NULL ? request->system : log_system_name(s->log);
    s->config = cluster_read(&wanted, request->wrong, notes);
    if (s->config == NULL && !request->wrong->out_of_memory) {
        diagnostics_clear(request->wrong);
        /* The timeouts do not depend on it. */
        wanted.nodes = s->log->candidates > 3 ? s->log->candidates : 3;
        s->config = cluster_read(&wanted, request->wrong, notes);
    }
    if (s->config != NULL)
        s->configured = cluster_mistakes(s->config, PLACES_SHORT);
    return s->config != NULL && !s->config->arena.failed;
}

static bool lacks_logs(const struct story *s)
{
    bool lacks = s->log->logs <= 1 || s->log->writers_unknown;
    for (uint32_t i = 1; i <= s->log->member_count; i++)
        lacks |= s->members[i].is_candidate && s->members[i].last == 0;
    for (const struct leadership *c = s->leaderships + 1; c < s->ending; c++)
        lacks |= c->predecessor == 0;
    return lacks;
}

bool story_make(struct story *s, const struct log_events *log, const struct histories *histories,
                const struct story_request *request)
{
    static const struct period no_period;
    *s = (struct story){log, log->system, log->members, histories, .last = &no_period};
    if (request->config_count > 0 && !read_config(s, request))
        return false;
    /* Loops add the count to the list, which C forbids for NULL even with 0. */
    if (!array_make_room(NULL, &s->periods, 0, sizeof *s->periods) || !leaderships_find(s))
        return false;
    if (!log->is_excerpt)
        changes_explain(s);
    s->partial = lacks_logs(s);
    if (log->system->system.name != NULL && !timing_find(s))
        return false;
    if (!log->is_excerpt) {
        overlaps_find(s);
        outages_estimate(s);
        periods_find(s);
    }
    for (struct leadership *c = s->leaderships; c <= s->ending; c++)
        change_find_possible_faults(s, c);
    story_find_mistakes(s);
    story_find_findings(s);
    story_choose_quotes(s);
    return !log->arena->failed;
}

void story_close(struct story *s)
{
    free(s->periods);
    cluster_free(s->config);
    diagnostics_clear(&s->config_notes);
}
