/* Chooses one election of one system from the events, and says what the logs lack. */
#include "analysis/logs/story.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/import/mistakes.h"
#include "scenarios/language/text/wording.h"

#define NAMED_MAX 6u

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

/* "a, b, c, …" */
struct listing {
    char text[1400];
    unsigned count;
};

static void list(struct listing *l, const char *name, unsigned most)
{
    const size_t length = strlen(l->text);
    if (l->count++ <= most)
        (void) snprintf(l->text + length, sizeof l->text - length, "%s%s", length > 0 ? ", " : "",
                        l->count > most ? "…" : name);
}

/* ---- The system ------------------------------------------------------------------------------ */

struct score {
    uint32_t elections, all; /* events */
    uint32_t hints;          /* errors, signs, and events without a time */
};

/* The first line of a system that Conclave cannot read; or NULL. With bits of `systems`, only that
 * of a system whose other lines look like theirs. */
static const struct log_event *find_foreign(const struct log_events *log, uint32_t systems)
{
    for (const struct log_event *e = log->list; e < log->list + log->count; e++)
        if (e->kind == LINE_FOREIGN
            && (log->patterns->list[e->pattern].systems & systems) == systems)
            return e;
    return NULL;
}

static bool refuse_foreign(const struct log_events *log, const struct log_event *e)
{
    return failure_set_user(log->failure,
                            "%s:%u: this is a log of %s, which Conclave does not read",
                            log->files[log->stretches[e->stretch].file].name, e->line,
                            log->patterns->list[e->pattern].setting);
}

static bool refuse_empty(const struct log_events *log, const struct log_system *likely)
{
    struct listing systems = {0};
    const struct log_event *foreign = find_foreign(log, 0);
    const char *warnings = story_warnings(log), *gap = log->unmatched.count > 0 ? ". " : "";
    if (foreign != NULL)
        return refuse_foreign(log, foreign);
    if (likely != NULL)
        return failure_set_user(log->failure,
                                "no line shows a leader or a candidate of %s, as far as Conclave "
                                "knows; bring %s%s%s",
                                likely->system.name, likely->bring, gap, warnings);
    for (unsigned i = 0; i < log->patterns->system_count; i++)
        list(&systems, log->patterns->systems[i].system.name, LOG_SYSTEMS_MAX);
    return failure_set_user(log->failure,
                            "no line is about elections, as far as Conclave knows; bring the log "
                            "of each server, at the level info, from before the trouble began. "
                            "With --system, Conclave names this log for: %s%s%s",
                            systems.text, gap, warnings);
}

/* A Redis Cluster shares lines with the servers that sentinels watch. */
static bool check_foreign(struct story *s)
{
    const struct log_events *log = s->log;
    const struct log_event *alike = find_foreign(log, story_system_bit(s));
    const struct log_event *any = find_foreign(log, 0);
    if (alike != NULL)
        return refuse_foreign(log, alike);
    if (any != NULL)
        story_note(s, "The logs also have lines of %s, which Conclave does not read (%s:%u).",
                   story_pattern(s, any)->setting, story_file(s, any), any->line);
    return true;
}

static struct score score_of(const struct log_events *log, unsigned system)
{
    const struct pattern *patterns = log->patterns->list;
    const struct log_remarks *remarks = &log->remarks;
    struct score score = {.hints = remarks->signs[system]};
    for (const struct log_event *e = log->list; e < log->list + log->count; e++)
        if ((patterns[e->pattern].systems >> system & 1) != 0) {
            score.all++;
            score.elections += event_has(e, TRAIT_ELECTION);
        }
    for (const struct log_remark *m = remarks->list; m < remarks->list + remarks->count; m++)
        score.hints
            += m->pattern != NO_PATTERN && (patterns[m->pattern].systems >> system & 1) != 0;
    return score;
}

/* Above 0: the lines fit `a` better. */
static int64_t compare_scores(struct score a, struct score b)
{
    if ((a.elections > 0) != (b.elections > 0))
        return a.elections > 0 ? 1 : -1;
    if (a.elections > 0 && a.all != b.all)
        return (int64_t) a.all - b.all;
    return ((int64_t) a.all + a.hints) - ((int64_t) b.all + b.hints);
}

static bool choose_system(struct story *s)
{
    const struct log_events *log = s->log;
    const struct patterns *p = log->patterns;
    struct score scores[LOG_SYSTEMS_MAX] = {0};
    unsigned best = 0;
    for (unsigned i = 0; i < p->system_count; i++) {
        scores[i] = score_of(log, i);
        if ((p->wanted >> i & 1) != 0 && compare_scores(scores[i], scores[best]) > 0)
            best = i;
    }
    s->system = &p->systems[best];
    s->is_excerpt = scores[best].elections == 0;
    if (s->is_excerpt && find_foreign(log, 0) != NULL)
        return refuse_foreign(log, find_foreign(log, 0));
    if (p->wanted != 1 && scores[best].all + scores[best].hints == 0) {
        s->system = &p->systems[p->system_count];
        return true;
    }
    struct listing equal = {0};
    for (unsigned i = 0; i < p->system_count && p->wanted != 1; i++) {
        const struct log_system *other = &p->systems[i];
        const bool related = other->library != NULL && s->system->library != NULL;
        if (related && compare_scores(scores[i], scores[best]) == 0)
            list(&equal, other->system.name, NAMED_MAX);
        else if (!related && i != best && scores[i].elections > 0)
            story_note(s, "The logs also show elections of %s; see them with --system %s.",
                       other->system.name, other->system.name);
    }
    s->wording = system_wording(&s->system->system);
    if (equal.count > 1 && s->is_excerpt)
        s->fitting = builder_format(log->arena, "%s", equal.text);
    return equal.count < 2 || s->is_excerpt
           || failure_set_user(log->failure, "these lines fit several systems (%s); give --system",
                               equal.text);
}

/* k3s writes the lines of its store and those of its leases into one file. */
static void keep_store_stall(struct story *s, const struct log_event *e)
{
    const struct patterns *p = s->log->patterns;
    for (unsigned i = 0; i < p->system_count && e->number > s->diagnosis.store_stall.number; i++)
        if ((story_pattern(s, e)->systems >> i & 1) != 0) {
            s->diagnosis.store_stall = *e;
            s->diagnosis.store = p->systems[i].system.name;
        }
}

/* Systems with one library write equal lines, so the other lines of a stretch decide. */
static bool keep_system(struct story *s)
{
    struct log_events *log = s->log;
    const uint32_t bit = story_system_bit(s);
    uint32_t *signs = arena_array(log->arena, log->stretch_count + 1, sizeof *signs), kept = 0;
    if (signs == NULL)
        return false;
    for (const struct log_event *e = log->list; e < log->list + log->count; e++) {
        const uint32_t systems = log->patterns->list[e->pattern].systems;
        if (e->kind == LINE_NAMES && (systems & (systems - 1)) == 0)
            signs[e->stretch] |= systems;
    }
    for (const struct log_event *e = log->list; e < log->list + log->count; e++) {
        const uint32_t systems = log->patterns->list[e->pattern].systems;
        const uint32_t writers = systems & signs[e->stretch];
        if ((writers & bit) != 0 && writers != bit)
            return failure_set_user(log->failure,
                                    "%s: mixes several systems that use %s, whose lines look "
                                    "alike; give the log of one system",
                                    story_file(s, e), s->system->library);
        if (((writers != 0 ? writers : systems) & bit) != 0)
            log->list[kept++] = *e;
        else if (e->kind == LINE_SLOW_DISK)
            keep_store_stall(s, e);
    }
    log->count = kept;
    return true;
}

/* ---- One of several elections ---------------------------------------------------------------- */

static bool keep_group(struct story *s, name_id group)
{
    enum { OURS = 1, OTHERS = 2 };
    struct log_events *log = s->log;
    uint8_t *seen = arena_take(log->arena, log->stretch_count + 1);
    uint32_t kept = 0;
    if (seen == NULL)
        return false;
    for (const struct log_event *e = log->list; e < log->list + log->count; e++)
        if (e->parts[PART_GROUP] != 0)
            seen[e->stretch] |= e->parts[PART_GROUP] == group ? OURS : OTHERS;
    for (const struct log_event *e = log->list; e < log->list + log->count; e++) {
        const bool shared_term = e->kind == LINE_TERM && seen[e->stretch] == (OURS | OTHERS);
        if (e->parts[PART_GROUP] != 0 ? e->parts[PART_GROUP] == group
                                      : seen[e->stretch] != OTHERS && !shared_term)
            log->list[kept++] = *e;
    }
    log->count = kept;
    return true;
}

static bool choose_group(struct story *s, const char *wanted)
{
    const struct log_events *log = s->log;
    uint32_t *weights = arena_array(log->arena, log->name_count + 1, sizeof *weights), best = 0;
    struct listing groups = {0};
    if (weights == NULL)
        return false;
    for (const struct log_event *e = log->list; e < log->list + log->count; e++)
        weights[e->parts[PART_GROUP]]
            += e->kind == LINE_LEADS || e->kind == LINE_ANNOUNCES ? 1000 : 1;
    weights[0] = 0;
    for (uint32_t i = 1; i <= log->name_count; i++) {
        if (weights[i] == 0)
            continue;
        list(&groups, log->names[i], NAMED_MAX);
        if (wanted != NULL ? strcmp(wanted, log->names[i]) == 0 : weights[i] > weights[best])
            best = i;
    }
    if (wanted != NULL && best == 0)
        return failure_set_user(log->failure,
                                "--name: the logs have no election `%s`; they name %s", wanted,
                                groups.count > 0 ? groups.text : "none");
    s->group = log->names[best];
    if (wanted == NULL && groups.count > 1)
        story_note(s, "This story is about %s. Choose with --name from %u elections: %s.", s->group,
                   groups.count, groups.text);
    return keep_group(s, (name_id) best);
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
    return shows || refuse_empty(s->log, story_system_name(s) != NULL ? s->system : NULL);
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
            list(&unused, log->files[i].name, NAMED_MAX);
    if (unused.count > 0)
        story_note(s, "Conclave finds nothing more about this election in %s.", unused.text);
    return unused.count > 0;
}

static void note_gaps(struct story *s)
{
    struct listing absent = {0}, damaged = {0};
    for (uint32_t i = 1; i <= s->member_count; i++)
        if (s->members[i].is_candidate && s->members[i].last == 0)
            list(&absent, s->members[i].name, NAMED_MAX);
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
            list(&damaged, s->log->files[i].name, NAMED_MAX);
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
    s->chapters = &s->ending; /* there are none, but the pointer must be valid */
    return measure_excerpt(s) && (story_system_name(s) == NULL || timing_find(s));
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
    bool good
        = choose_system(s) && check_foreign(s) && keep_system(s) && choose_group(s, request->group);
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
