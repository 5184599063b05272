/* Makes the story step by step, and says what the logs lack. */
#include "analysis/logs/story/story.h"

#include <inttypes.h>

#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/import/mistakes.h"
#include "analysis/logs/read/listing.h"
#include "scenarios/language/text/wording.h"

const struct leadership *story_before(const struct story *s, const struct leadership *c)
{
    const struct leadership *place = c == &s->ending ? s->leaderships + s->leadership_count : c;
    return place > s->leaderships ? place - 1 : NULL;
}

const struct leadership *story_after(const struct story *s, const struct leadership *c)
{
    return c + 1 < s->leaderships + s->leadership_count ? c + 1 : &s->ending;
}

const struct leadership *story_leadership_at(const struct story *s, sim_ns at)
{
    const struct leadership *low = s->leaderships, *high = low + s->leadership_count;
    while (low < high) {
        const struct leadership *middle = low + (high - low) / 2;
        if (middle->at <= at)
            low = middle + 1;
        else
            high = middle;
    }
    return low > s->leaderships ? low - 1 : NULL;
}

const struct shortage_of_voters *story_shortage_before(const struct story *s,
                                                       const struct leadership *c)
{
    for (uint32_t i = 0; i < s->short_count; i++)
        if (s->short_periods[i]->leadership == c)
            return s->short_periods[i]->shortage;
    return NULL;
}

bool story_was_running(const struct story *s, const struct member_span *span)
{
    const struct leadership *c = story_leadership_at(s, span->from);
    return history_was_running(span)
           || (c != NULL && (c->cut == span || story_after(s, c)->cut == span));
}

sim_ns story_end_of(const struct story *s, const struct leadership *c)
{
    const struct leadership *next = story_after(s, c);
    sim_ns end = next->vacant != TIME_NONE ? next->vacant : next->at;
    if (c->end != NULL && c->end->at < end)
        end = c->end->at;
    return end > c->at ? end : c->at;
}

bool story_is_change(const struct story *s, const struct leadership *c)
{
    return c != s->leaderships
           || (c->exact && c->cause != LOG_CAUSE_STARTUP && c->cause != LOG_CAUSE_UNKNOWN);
}

bool story_is_restart(const struct story *s, const struct leadership *c)
{
    return c != s->leaderships && c->shown->kind == LINE_BEGINS;
}

uint32_t story_changes(const struct story *s)
{
    uint32_t count = s->ends_in_change;
    for (const struct leadership *c = s->leaderships; c < s->leaderships + s->leadership_count; c++)
        count += story_is_change(s, c) && !story_is_restart(s, c);
    return count;
}

const char *story_setting(const struct story *s, const char *name)
{
    const sim_ns until
        = s->leadership_count > 0 ? s->leaderships[s->leadership_count - 1].at : s->log->end;
    const char *value = NULL;
    for (const struct log_event *e = s->log->facts; e < s->log->events; e++) {
        const char *setting = log_pattern(s->log, e)->setting;
        if (setting != NULL && strcmp(setting, name) == 0 && (value == NULL || e->at <= until))
            value = s->log->names[e->parts[PART_VALUE]];
    }
    return value;
}

void story_cite(const struct log_event *evidence[EVIDENCE_MAX], unsigned *count,
                const struct log_event *e)
{
    for (unsigned i = 0; e != NULL && i < *count; i++)
        if (evidence[i] == e)
            return;
    if (e == NULL || *count == EVIDENCE_MAX)
        return;
    unsigned at = (*count)++;
    for (; at > 0 && evidence[at - 1] > e; at--)
        evidence[at] = evidence[at - 1];
    evidence[at] = e;
}

/* ---- What is missing ------------------------------------------------------------------------- */

/* True: some files have no event in the story. */
static bool note_unused_files(struct story *s)
{
    const struct log_events *log = s->log;
    struct listing unused = {0};
    bool *used = arena_array(log->arena, log->file_count + 1, sizeof *used);
    if (used == NULL)
        return false; /* the arena tells */
    for (const struct log_event *e = s->log->facts; e < s->log->events_end; e++)
        used[log->stretches[e->stretch].file] = true;
    for (uint32_t i = 0; i < log->file_count; i++)
        if (log->files[i].original != NULL)
            log_note(s->log, "%s only repeats the lines of %s, so Conclave reads them once.",
                     log->files[i].name, log->files[i].original->name);
        else if (!used[i] && log->files[i].end != TIME_NONE)
            listing_add(&unused, log->files[i].name, NAMED_MAX);
    if (unused.count > 0)
        log_note(s->log, "Conclave finds nothing more about this election in %s.", unused.text);
    return unused.count > 0;
}

static void note_gaps(struct story *s)
{
    struct listing absent = {0}, damaged = {0};
    for (uint32_t i = 1; i <= s->log->member_count; i++)
        if (s->members[i].is_candidate && s->members[i].last == 0)
            listing_add(&absent, s->members[i].title, NAMED_MAX);
    s->partial = absent.count > 0 || s->log->logs <= 1 || s->log->writers_unknown;
    for (uint32_t i = 1; i < s->leadership_count; i++)
        s->partial |= s->leaderships[i].predecessor == 0;
    const bool unused = note_unused_files(s);
    if (absent.count > 0)
        log_note(s->log, "No log is known to be that of %s. Changes and causes can be missing.",
                 absent.text);
    else if (s->log->logs == 1 && unused)
        log_note(s->log, "The story rests on one member, so changes and causes can be missing.");
    else if (s->log->logs == 1)
        log_note(s->log,
                 "All lines count as those of one member. The logs of the other members are "
                 "missing, so changes and causes can be missing.");
    for (uint32_t i = 0; i < s->log->file_count; i++)
        if (s->log->files[i].damaged)
            listing_add(&damaged, s->log->files[i].name, NAMED_MAX);
    if (damaged.count > 0)
        log_note(s->log, "Compressed data is cut off or damaged, and its rest is missing: %s.",
                 damaged.text);
    if (s->log->lines_without_time > 0)
        log_note(s->log, "Lines about elections that have no time, and are left out: %" PRIu64 ".",
                 s->log->lines_without_time);
    char limit[LIMIT_TEXT_MAX];
    if (s->log->long_lines > 0)
        log_note(s->log, "Lines that are too long: %" PRIu64 "; %s.", s->log->long_lines,
                 limit_write(limit, LIMIT_LOG_LINE));
    if ((s->log->lacks & STAMP_WHOLE_SECONDS) != 0)
        log_note(s->log, "Lines have only whole seconds, so each length can be wrong by a second.");
}

static void note_returns(struct story *s)
{
    uint32_t restarts = 0, returns = 0;
    char words[WORDING_TEXT_MAX];
    for (const struct leadership *c = s->leaderships; c < s->leaderships + s->leadership_count;
         c++) {
        restarts += story_is_restart(s, c);
        returns += !story_is_restart(s, c) && c->predecessor == c->member;
    }
    const struct leadership *gap = NULL;
    for (uint32_t i = s->leadership_count; i-- > 1;)
        if (s->leaderships[i].predecessor == 0 && !s->clocks_differ)
            gap = &s->leaderships[i];
    if (gap != NULL)
        log_note(s->log,
                 "A log can be missing: another member may have led before %s took over (%s:%u).",
                 s->members[gap->member].title, log_file_name(s->log, gap->shown),
                 gap->shown->line);
    if (returns > 0)
        log_note(s->log, "In %u of the changes, the same member led again.", returns);
    if (restarts > 0)
        log_note(s->log, "Restarts of the %s without a failover: %u. They count as no change.",
                 wording_text(words, &s->log->wording, "leader"), restarts);
}

static struct phrase setting_text(const struct timing *t, int64_t value, enum rounding rounding)
{
    return t->is_time ? phrase_estimate((double) value / 1e9, rounding)
                      : phrase_format("%" PRId64, value);
}

static void note_timing(struct story *s)
{
    const struct timing *t = &s->timing;
    const struct phrase value = setting_text(t, t->value, ROUND_NEAREST);
    if (t->setting == NULL || !s->total.guessed)
        return;
    if (t->origin == TIMING_DEFAULT)
        log_note(s->log,
                 "The logs do not show %s. The estimates assume the default, %s; give --config.",
                 t->setting, value.text);
    else if (t->origin == TIMING_FITTED)
        log_note(s->log,
                 "The logs do not show %s, and their timing does not fit the default; give "
                 "--config.",
                 t->setting);
    else
        log_note(s->log,
                 "The logs do not show which %s the members had during each outage. Bring "
                 "their logs from the start before.",
                 t->setting);
}

static bool read_config(struct story *s, const struct story_request *request)
{
    struct cluster_request wanted = {.files = request->configs,
                                     .file_count = request->config_count,
                                     .system = log_system_name(s->log)};
    if (request->config_count == 0)
        return true;
    if (request->system != NULL)
        wanted.system = request->system;
    s->config = cluster_read(&wanted, request->wrong, &s->config_notes);
    if (s->config == NULL && !request->wrong->out_of_memory) {
        diagnostics_clear(request->wrong);
        wanted.nodes = s->log->candidates > 3 ? s->log->candidates
                                              : 3; /* the timeouts do not depend on it */
        s->config = cluster_read(&wanted, request->wrong, &s->config_notes);
    }
    if (s->config == NULL)
        return false;
    s->diagnosis.configured = cluster_mistakes(s->config, PLACES_SHORT);
    return !s->config->arena.failed;
}

static bool tell_excerpt(struct story *s)
{
    s->ending = (struct leadership){.term = NO_TERM, .noticed = TIME_NONE, .vacant = TIME_NONE};
    s->partial = true;
    /* There are no leaderships and no periods, but loops need valid pointers. */
    s->leaderships = &s->ending;
    s->periods = arena_take(s->log->arena, sizeof *s->periods);
    return s->periods != NULL && (log_system_name(s->log) == NULL || timing_find(s));
}

static bool tell_elections(struct story *s)
{
    if (!leaderships_find(s))
        return false;
    changes_explain(s);
    note_returns(s);
    note_gaps(s);
    if (!timing_find(s))
        return false;
    outages_estimate(s);
    if (!periods_find(s))
        return false;
    for (uint32_t i = 0; i <= s->leadership_count; i++)
        possible_faults_find(s, i < s->leadership_count ? &s->leaderships[i] : &s->ending);
    note_timing(s);
    return true;
}

bool story_make(struct story *s, struct log_events *log, const struct story_request *request)
{
    bool good = log_prepare(log, request->group);
    *s = (struct story){log, log->system, .members = log->members};
    good = good && histories_find(&s->histories, log) && read_config(s, request);
    good = good && (s->log->is_excerpt ? tell_excerpt : tell_elections)(s) && diagnosis_find(s);
    return (good && !log->arena->failed) || failure_set(log->failure, "out of memory");
}

void story_close(struct story *s)
{
    histories_close(&s->histories);
    cluster_free(s->config);
    diagnostics_clear(&s->config_notes);
}
