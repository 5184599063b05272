/* Makes the story step by step, and says what the logs lack. */
#include "analysis/logs/story.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/import/mistakes.h"
#include "analysis/logs/listing.h"
#include "scenarios/language/text/wording.h"

void story_note(struct story *s, const char *format, ...)
{
    va_list list;
    va_start(list, format);
    const char *text = builder_format_list(s->log->arena, format, list);
    va_end(list);
    if (s->note_count < STORY_NOTES_MAX)
        s->notes[s->note_count++] = text;
}

const char *story_warnings(const struct log_events *log)
{
    const struct log_warnings *w = &log->unmatched;
    if (w->count == 0)
        return "";
    return builder_format(
        log->arena, "Conclave does not know %s, %s %s:%u; healthy logs have warnings, too.",
        phrase_counted(w->count, "warning").text, plural(w->count, "at", "the first at"),
        log->files[w->file].name, w->line);
}

const struct log_event *story_seek(const struct story *s, sim_ns at)
{
    const struct log_event *low = s->events, *high = s->events_end;
    while (low < high) {
        const struct log_event *middle = low + (high - low) / 2;
        if (middle->at < at)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

const struct chapter *story_before(const struct story *s, const struct chapter *c)
{
    const struct chapter *place = c == &s->ending ? s->chapters + s->chapter_count : c;
    return place > s->chapters ? place - 1 : NULL;
}

sim_ns story_end_of(const struct story *s, const struct chapter *c)
{
    const struct chapter *next = c + 1 < s->chapters + s->chapter_count ? c + 1 : &s->ending;
    sim_ns end = next->vacant != TIME_NONE ? next->vacant : next->at;
    if (c->end != NULL && c->end->at < end)
        end = c->end->at;
    return end > c->at ? end : c->at;
}

bool story_is_change(const struct story *s, const struct chapter *c)
{
    return c != s->chapters
           || (c->exact && c->cause != LOG_CAUSE_STARTUP && c->cause != LOG_CAUSE_UNKNOWN);
}

bool story_is_restart(const struct story *s, const struct chapter *c)
{
    return c != s->chapters && c->shown->kind == LINE_BEGINS;
}

uint32_t story_changes(const struct story *s)
{
    uint32_t count = 0;
    for (const struct chapter *c = s->chapters; c < s->chapters + s->chapter_count; c++)
        count += story_is_change(s, c) && !story_is_restart(s, c);
    return count;
}

const char *story_file(const struct story *s, const struct log_event *event)
{
    return s->log->files[s->log->stretches[event->stretch].file].name;
}

bool story_is_untimed_event(const struct story *s, const struct log_remark *m)
{
    const struct pattern *p = m->pattern != NO_PATTERN ? &s->log->patterns->list[m->pattern] : NULL;
    return p != NULL && p->kind != LINE_ERROR && p->kind != LINE_RUNS
           && (p->systems & story_system_bit(s)) != 0;
}

sim_ns story_file_end(const struct story *s, const struct log_event *event)
{
    const struct log_file *file = &s->log->files[s->log->stretches[event->stretch].file];
    return file->end > event->at && file->end <= s->end ? file->end : event->at;
}

const char *story_setting(const struct story *s, const char *name)
{
    const sim_ns until = s->chapter_count > 0 ? s->chapters[s->chapter_count - 1].at : s->end;
    const char *value = NULL;
    for (const struct log_event *e = s->facts; e < s->events; e++) {
        const char *setting = story_pattern(s, e)->setting;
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

/* ---- The order ------------------------------------------------------------------------------- */

static int by_time(const void *left, const void *right)
{
    const struct log_event *a = left, *b = right;
    if (event_has(a, TRAIT_TIMELESS) != event_has(b, TRAIT_TIMELESS))
        return event_has(a, TRAIT_TIMELESS) ? -1 : 1;
    if (a->at != b->at)
        return a->at < b->at ? -1 : 1;
    if (a->who != b->who)
        return a->who - b->who;
    if (a->stretch != b->stretch)
        return a->stretch < b->stretch ? -1 : 1;
    if (a->line != b->line)
        return a->line < b->line ? -1 : 1;
    return a->pattern != b->pattern ? a->pattern - b->pattern : a->peer - b->peer;
}

/* Rotated files can overlap. */
static bool is_copy(const struct log_event *list, uint32_t count, const struct log_event *e)
{
    for (uint32_t i = count; i-- > 0 && count - i < 64 && list[i].at == e->at;)
        if (list[i].who == e->who && list[i].pattern == e->pattern && list[i].number == e->number
            && memcmp(list[i].parts, e->parts, sizeof e->parts) == 0)
            return true;
    return false;
}

static bool order_events(struct story *s)
{
    struct log_events *log = s->log;
    uint32_t kept = 0;
    if (log->count > 0)
        qsort(log->list, log->count, sizeof *log->list, by_time);
    s->facts = s->events = log->list;
    for (uint32_t i = 0; i < log->count; i++) {
        const struct log_event e = log->list[i];
        if (is_copy(log->list, kept, &e))
            continue;
        log->list[kept++] = e;
        s->events += event_has(&e, TRAIT_TIMELESS);
        s->lacks |= e.lacks;
        const struct log_file *file = &log->files[log->stretches[e.stretch].file];
        if (file->end > s->end && file->end_lacks == e.lacks)
            s->end = file->end;
        s->end = e.at > s->end ? e.at : s->end;
    }
    log->count = kept;
    s->events_end = log->list + kept;
    s->is_excerpt |= s->events == s->events_end;
    if (s->events < s->events_end)
        s->begin = s->events->at;
    return true;
}

/* An excerpt lasts from its first to its last error or event. False: it has neither. */
static bool measure_excerpt(struct story *s)
{
    const struct log_remarks *all = &s->log->remarks;
    bool shows = false;
    for (const struct log_event *e = s->events; e < s->events_end; e++)
        shows |= e->kind != LINE_RUNS && e->kind != LINE_STARTS;
    for (const struct log_remark *m = all->list; m < all->list + all->count; m++) {
        const struct pattern *error = story_error(s, m);
        const bool is_known = s->system->system.name != NULL;
        if (!story_is_untimed_event(s, m) && !(is_known && m->is_fatal)
            && (error == NULL || (!is_known && error->mistake == MISTAKE_UNREACHABLE)))
            continue;
        shows = true;
        if (m->first != TIME_NONE && (s->begin == 0 || m->first < s->begin))
            s->begin = m->first;
        if (m->last > s->end)
            s->end = m->last;
    }
    if (s->begin == 0)
        s->end = 0;
    return shows || story_refuse_empty(s);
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
    for (const struct log_event *e = s->facts; e < s->events_end; e++)
        used[log->stretches[e->stretch].file] = true;
    for (uint32_t i = 0; i < log->file_count; i++)
        if (log->files[i].original != NULL)
            story_note(s, "%s only repeats the lines of %s, so Conclave reads them once.",
                       log->files[i].name, log->files[i].original->name);
        else if (!used[i] && log->files[i].end != TIME_NONE)
            listing_add(&unused, log->files[i].name, NAMED_MAX);
    if (unused.count > 0)
        story_note(s, "Conclave finds nothing more about this election in %s.", unused.text);
    return unused.count > 0;
}

static void note_gaps(struct story *s)
{
    struct listing absent = {0}, damaged = {0};
    for (uint32_t i = 1; i <= s->member_count; i++)
        if (s->members[i].is_candidate && s->members[i].last == 0)
            listing_add(&absent, s->members[i].name, NAMED_MAX);
    s->partial = absent.count > 0 || s->logs <= 1 || s->writers_unknown;
    for (uint32_t i = 1; i < s->chapter_count; i++)
        s->partial |= s->chapters[i].predecessor == 0;
    const bool unused = note_unused_files(s);
    if (absent.count > 0)
        story_note(s, "No log is known to be that of %s. Changes and causes can be missing.",
                   absent.text);
    else if (s->logs == 1 && unused)
        story_note(s, "The story rests on one member, so changes and causes can be missing.");
    else if (s->logs == 1)
        story_note(s, "All lines count as those of one member. The logs of the other members are "
                      "missing, so changes and causes can be missing.");
    for (uint32_t i = 0; i < s->log->file_count; i++)
        if (s->log->files[i].damaged)
            listing_add(&damaged, s->log->files[i].name, NAMED_MAX);
    if (damaged.count > 0)
        story_note(s, "Compressed data is cut off or damaged, and its rest is missing: %s.",
                   damaged.text);
    if (s->log->lines_without_time > 0)
        story_note(s, "Lines about elections that have no time, and are left out: %" PRIu64 ".",
                   s->log->lines_without_time);
    char limit[LIMIT_TEXT_MAX];
    if (s->log->long_lines > 0)
        story_note(s, "Lines that are too long: %" PRIu64 "; %s.", s->log->long_lines,
                   limit_write(limit, LIMIT_LOG_LINE));
    if ((s->lacks & STAMP_WHOLE_SECONDS) != 0)
        story_note(s, "Lines have only whole seconds, so each length can be wrong by a second.");
}

static void note_returns(struct story *s)
{
    uint32_t restarts = 0, returns = 0;
    char words[WORDING_TEXT_MAX];
    for (const struct chapter *c = s->chapters; c < s->chapters + s->chapter_count; c++) {
        restarts += story_is_restart(s, c);
        returns += !story_is_restart(s, c) && c->predecessor == c->member;
    }
    const struct chapter *gap = NULL;
    for (uint32_t i = s->chapter_count; i-- > 1;)
        if (s->chapters[i].predecessor == 0 && !s->clocks_differ)
            gap = &s->chapters[i];
    if (gap != NULL)
        story_note(s,
                   "A log can be missing: another member may have led between %s and %s (%s:%u).",
                   s->members[gap[-1].member].name, s->members[gap->member].name,
                   story_file(s, gap->shown), gap->shown->line);
    if (returns > 0)
        story_note(s, "In %u of the changes, the same member led again.", returns);
    if (restarts > 0)
        story_note(s, "Restarts of the %s without a failover: %u. They count as no change.",
                   wording_text(words, &s->wording, "leader"), restarts);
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
        story_note(s,
                   "The logs do not show %s. The estimates assume the default, %s; give --config.",
                   t->setting, value.text);
    else if (t->origin == TIMING_FITTED)
        story_note(s,
                   "The logs do not show %s, and their timing does not fit the default; give "
                   "--config.",
                   t->setting);
    else
        story_note(s,
                   "The logs do not show which %s the members had during each outage. Bring "
                   "their logs from the start before.",
                   t->setting);
}

static bool read_config(struct story *s, const struct story_request *request)
{
    struct cluster_request wanted = {.files = request->configs,
                                     .file_count = request->config_count,
                                     .system = story_system_name(s)};
    if (request->config_count == 0)
        return true;
    if (request->system != NULL)
        wanted.system = request->system;
    s->config = cluster_read(&wanted, request->wrong, &s->config_notes);
    if (s->config == NULL && !request->wrong->out_of_memory) {
        diagnostics_clear(request->wrong);
        wanted.nodes = s->candidates > 3 ? s->candidates : 3; /* the timeouts do not depend on it */
        s->config = cluster_read(&wanted, request->wrong, &s->config_notes);
    }
    if (s->config == NULL)
        return false;
    s->diagnosis.configured = cluster_mistakes(s->config, PLACES_SHORT);
    return !s->config->arena.failed;
}

static bool tell_excerpt(struct story *s)
{
    s->ending = (struct chapter){.term = NO_TERM, .noticed = TIME_NONE, .vacant = TIME_NONE};
    s->partial = true;
    /* There are no chapters and no periods, but loops need valid pointers. */
    s->chapters = &s->ending;
    s->periods = arena_take(s->log->arena, sizeof *s->periods);
    return s->periods != NULL && measure_excerpt(s)
           && (story_system_name(s) == NULL || timing_find(s));
}

static bool tell_elections(struct story *s)
{
    if (!chapters_find(s))
        return false;
    causes_find(s);
    note_returns(s);
    note_gaps(s);
    if (!timing_find(s))
        return false;
    outages_estimate(s);
    if (!periods_find(s))
        return false;
    note_timing(s);
    return true;
}

bool story_make(struct story *s, struct log_events *log, const struct story_request *request)
{
    *s = (struct story){.log = log};
    bool good = subject_choose(s, request->group);
    if (good)
        twins_find(&s->diagnosis.twins, log);
    good = good && members_find(s) && order_events(s) && read_config(s, request)
           && (s->is_excerpt ? tell_excerpt : tell_elections)(s) && diagnosis_find(s);
    return (good && !log->arena->failed) || failure_set(log->failure, "out of memory");
}

void story_close(struct story *s)
{
    cluster_free(s->config);
    diagnostics_clear(&s->config_notes);
}
