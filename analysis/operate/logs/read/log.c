#include "analysis/operate/logs/read/log.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#define RULE_NAME(name, sentence) #name,
const char *const log_rule_names[RULE_COUNT] = {NULL, LOG_RULES(RULE_NAME)};

void log_note(struct log_events *log, const char *format, ...)
{
    va_list list;
    va_start(list, format);
    const char *text = arena_format_list(log->arena, format, list);
    va_end(list);
    if (log->note_count < LOG_NOTES_MAX)
        log->notes[log->note_count++] = text;
}

void listing_add(struct listing *l, const char *name, unsigned most)
{
    const size_t length = strlen(l->text);
    if (l->count++ <= most)
        (void) snprintf(l->text + length, sizeof l->text - length, "%s%s", length > 0 ? ", " : "",
                        l->count > most ? "…" : name);
}

const struct log_event *log_seek(const struct log_events *log, sim_ns at)
{
    const struct log_event *low = log->events, *high = log->events_end;
    BISECT(low, high, middle->at < at);
    return low;
}

static bool fits(const struct log_event *e, uint64_t kinds, name_id who, name_id about)
{
    const bool is_writer = who == ANYONE || (e->who == who && who != 0);
    return event_is(e, kinds) && is_writer && event_is_about(e, about);
}

const struct log_event *log_first(const struct log_events *log, uint64_t kinds, name_id who,
                                  name_id about, sim_ns from, sim_ns to)
{
    const struct log_event *begin = log_seek(log, from), *end = log_seek(log, to + 1);
    for (const struct log_event *e = begin; e < end && e - begin < LINES_SEARCHED; e++)
        if (fits(e, kinds, who, about))
            return e;
    return NULL;
}

const struct log_event *log_last(const struct log_events *log, uint64_t kinds, name_id who,
                                 name_id about, sim_ns from, sim_ns to)
{
    const struct log_event *begin = log_seek(log, from), *end = log_seek(log, to + 1);
    for (const struct log_event *e = end; e > begin && end - e < LINES_SEARCHED;)
        if (fits(--e, kinds, who, about))
            return e;
    return NULL;
}

const struct log_event *log_before(const struct log_events *log, const struct log_event *e,
                                   uint64_t kinds)
{
    for (const struct log_event *b = e; b > log->events && e - b < LINES_SEARCHED;)
        if (fits(--b, kinds, e->who, 0))
            return b;
    return NULL;
}

bool log_writer_had_timed_out(const struct log_events *log, const struct log_event *e)
{
    return event_is(log_before(log, e, KIND(TIMES_OUT) | NAMING_KINDS), KIND(TIMES_OUT));
}

const struct log_event *log_failed_request(const struct log_events *log, const struct log_event *e)
{
    if (!event_is(e, KIND(ABORTS)))
        return NULL;
    const struct log_event *last
        = log_before(log, e, KIND(TRANSFER) | KIND(DEPOSES) | KIND(ABORTS));
    return event_is_idle_request(log, last) && !log_writer_had_timed_out(log, e) ? last : NULL;
}

const char *log_file_name(const struct log_events *log, const struct log_event *event)
{
    return log->files[log->segments[event->segment].file].name;
}

bool log_is_untimed_event(const struct log_events *log, const struct log_remark *m)
{
    const struct pattern *p = m->pattern != NO_PATTERN ? &log->patterns->list[m->pattern] : NULL;
    return p != NULL && p->kind != LINE_ERROR && p->kind != LINE_RUNS
           && (p->systems & log_system_bit(log)) != 0;
}

sim_ns log_file_end(const struct log_events *log, const struct log_event *event)
{
    const struct log_file *file = &log->files[log->segments[event->segment].file];
    return file->end > event->at && file->end <= log->end ? file->end : event->at;
}

const struct pattern *log_error(const struct log_events *log, const struct log_remark *m)
{
    const struct patterns *all = log->patterns;
    if (m->pattern == NO_PATTERN || m->concern == CONCERN_CLIENTS)
        return NULL;
    const struct pattern *p = &all->list[m->pattern];
    const bool is_ours = p->systems == 0 || (p->systems & log_system_bit(log)) != 0;
    const bool matters = !log->system->any_program || m->concern == CONCERN_MEMBERS;
    return p->kind == LINE_ERROR && is_ours && matters ? p : NULL;
}

/* ---- The order ------------------------------------------------------------------------------- */

static int by_time(const void *left, const void *right)
{
    const struct log_event *a = left, *b = right;
    ORDER_BY(!event_has(a, TRAIT_TIMELESS), !event_has(b, TRAIT_TIMELESS));
    ORDER_BY(a->at, b->at);
    ORDER_BY(a->who, b->who);
    ORDER_BY(a->segment, b->segment);
    ORDER_BY(a->line, b->line);
    return a->pattern != b->pattern ? a->pattern - b->pattern : a->peer - b->peer;
}

bool event_equals(const struct log_event *a, const struct log_event *b)
{
    return a->pattern == b->pattern && a->number == b->number
           && memcmp(a->parts, b->parts, sizeof a->parts) == 0;
}

/* Rotated files can overlap. */
static bool is_copy(const struct log_event *list, uint32_t count, const struct log_event *e)
{
    for (uint32_t i = count; i-- > 0 && count - i < 64 && list[i].at == e->at;)
        if (list[i].who == e->who && event_equals(&list[i], e))
            return true;
    return false;
}

static void order_events(struct log_events *log)
{
    uint32_t kept = 0;
    if (log->count > 0)
        qsort(log->list, log->count, sizeof *log->list, by_time);
    log->facts = log->events = log->list;
    for (uint32_t i = 0; i < log->count; i++) {
        const struct log_event e = log->list[i];
        struct log_file *file = &log->files[log->segments[e.segment].file];
        file->has_events = true;
        if (is_copy(log->list, kept, &e))
            continue;
        log->list[kept++] = e;
        log->events += event_has(&e, TRAIT_TIMELESS);
        log->lacks |= e.lacks;
        if (file->end > log->end && file->end_lacks == e.lacks)
            log->end = file->end;
        log->end = e.at > log->end ? e.at : log->end;
    }
    log->count = kept;
    log->events_end = log->list + kept;
    log->is_excerpt |= log->events == log->events_end;
    if (log->events < log->events_end)
        log->begin = log->events->at;
}

/* An excerpt spans its first to its last error or event. False: no line is relevant. */
static bool measure_excerpt(struct log_events *log)
{
    bool shows = log->count > 0 || log->remarks.signs[log->system - log->patterns->systems] > 0;
    for (const struct log_remark *m = log->remarks.list; m < log->remarks.end; m++) {
        shows |= m->weight > WEIGHT_NONE;
        if (log_error(log, m) == NULL && !log_is_untimed_event(log, m) && !m->is_fatal)
            continue;
        shows = true;
        if (m->first != TIME_NONE && (log->begin == 0 || m->first < log->begin))
            log->begin = m->first;
        if (m->last > log->end)
            log->end = m->last;
    }
    if (log->begin == 0)
        log->end = 0;
    return shows || log_refuse_empty(log);
}

bool log_prepare(struct log_events *log, const char *group)
{
    log->remarks.end = log->remarks.list + log->remarks.count;
    if (!subject_choose(log, group))
        return false;
    shared_id_find(log);
    if (!members_find(log))
        return false;
    order_events(log);
    for (const struct pattern *p = log->patterns->list;
         p < log->patterns->list + log->patterns->count; p++)
        log->winners_can_fail |= p->kind == LINE_FAILS && (p->systems & log_system_bit(log)) != 0;
    observers_translate(log);
    return !log->is_excerpt || measure_excerpt(log);
}
