/* Turns log lines into events and remarks. */
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/operate/logs/read/log.h"
#include "scenarios/language/text/ascii.h"

#define NAME_LENGTH_MAX 200u
#define YEAR_LINES 100u
#define SAMPLED_LINES 128u /* sample one line in this many for a change of daylight saving time */
#define SIGN_LINES 40u     /* the first lines of a file are searched for its system */
#define FOLD_GAP (15 * SECOND) /* after a longer gap, an equal line is a new event */

static void exceed(struct log_events *e, enum limit limit)
{
    char text[LIMIT_TEXT_MAX];
    failure_set_user(e->failure, "%s:%u: %s; give the logs of a shorter time",
                     e->files[e->file_count - 1].name, e->line, limit_write(text, limit));
}

name_id events_name(struct log_events *e, struct span text)
{
    if (text.length == 0)
        return 0;
    char name[NAME_LENGTH_MAX + 1];
    const size_t length = text.length < NAME_LENGTH_MAX ? text.length : NAME_LENGTH_MAX;
    uint16_t slot = 0;
    for (size_t i = 0; i < length; i++) {
        const char c = text.text[text.length - length + i];
        name[i] = log_name_character(c);
        if (c == ' ' && is_digit(text.text[text.length - 1]))
            name[i] = ':'; /* Sentinel writes a space between host and port */
        slot = (uint16_t) ((slot + (unsigned) name[i]) * 40503u);
    }
    name[length] = '\0';
    for (; e->name_table[slot] != 0; slot++)
        if (strcmp(e->names[e->name_table[slot]], name) == 0)
            return e->name_table[slot];
    if (e->name_count == LOG_NAMES_MAX) {
        exceed(e, LIMIT_LOG_NAMES);
        return 0;
    }
    e->name_table[slot] = (name_id) ++e->name_count;
    e->names[e->name_count] = arena_text(e->arena, name, length);
    return e->name_table[slot];
}

/* ---- Files and segments ---------------------------------------------------------------------- */

/* Rotated files have the same label: a.log, a.log.2.gz, a.log-20261225, a-2026-12-25.log. */
static name_id label_of_path(struct log_events *e, const char *path)
{
    static const char *const endings[]
        = {".log", ".txt", ".json", ".ndjson", ".csv", ".tsv", ".out", ".gz", "-previous"};
    const char *base = strrchr(path, '/') != NULL ? strrchr(path, '/') + 1 : path, *end = base;
    for (bool ends = false; *end != '\0' && !ends;) {
        end++;
        for (size_t i = 0; i < sizeof endings / sizeof *endings; i++)
            ends |= starts_with(end, endings[i]);
        ends |= starts_with(end, "-20") && strspn(end, "0123456789-") >= 9;
        ends
            |= *end == '.' && is_letter(end[-1]) && is_digit(end[1]) && strstr(end, ".log") == NULL;
    }
    return events_name(e, (struct span){path, (size_t) (end - path)});
}

void events_begin_file(struct log_events *e, const char *path)
{
    const size_t length = strlen(path);
    char *name = arena_text(e->arena, path, length);
    log_make_printable(name);
    e->files[e->file_count++] = (struct log_file){.name = name, .end = TIME_NONE};
    e->line = e->waiting_count = e->remarks.opened = 0;
    e->lines_before_file = e->lines;
    e->recent = TIME_NONE;
    events_begin_section(e, path);
}

void events_begin_section(struct log_events *e, const char *path)
{
    e->file_label = label_of_path(e, path);
    if (e->path_of_label[e->file_label] == 0)
        e->path_of_label[e->file_label] = events_name(e, (struct span){path, strlen(path)});
    e->reads_every_time = true;
}

void events_warn(struct log_events *e, enum parse_warning_kind kind, uint32_t line)
{
    if (e->warnings[kind].count++ == 0)
        e->warnings[kind] = (struct parse_warning){1, e->file_count - 1, line};
}

/* Kubernetes operators mix klog lines, which have no year, with their own, which do. */
void events_find_year(struct log_events *e, const char *text, size_t length, char line_end)
{
    const char *end = text + length, *newline;
    for (unsigned i = 0; e->calendar.year == 0 && i < YEAR_LINES; i++, text = newline + 1) {
        char line[256];
        if ((newline = memchr(text, line_end, (size_t) (end - text))) == NULL)
            return;
        (void) snprintf(line, sizeof line, "%.*s", (int) (newline - text), text);
        const struct stamp stamp = stamp_find(line, 1);
        uint8_t lacks;
        if (stamp.year != 0 && stamp.has_zone) {
            (void) calendar_instant(&e->calendar, stamp, (struct stamp){0}, &lacks);
            return;
        }
    }
}

static uint32_t find_segment(struct log_events *e, name_id label, struct log_event *event)
{
    const sim_ns at = event->at;
    uint32_t *number = &e->segment_of_label[label];
    struct log_segment *s = &e->segments[*number];
    const uint32_t previous = s->file == e->file_count - 1 ? *number : 0;
    if (previous != 0 && at != TIME_NONE && s->last != 0) {
        e->files[s->file].steps_forward += at > s->last;
        e->files[s->file].steps_back += at < s->last;
    }
    if (previous == 0 || (at != TIME_NONE && at < s->last - JUMP_BACK)) {
        if (e->segment_count == LOG_NAMES_MAX) {
            exceed(e, LIMIT_LOG_JUMPS);
            return *number;
        }
        *number = ++e->segment_count;
        s = &e->segments[*number];
        *s = (struct log_segment){.file = e->file_count - 1, .label = label, .previous = previous};
        /* A banner without times belongs to the log that follows it. */
        for (uint32_t i = e->count;
             i-- > 0 && e->list[i].at == TIME_NONE && e->list[i].segment == previous;)
            e->list[i].segment = *number;
    }
    if (at != TIME_NONE) {
        s->first = s->first == 0 ? at : s->first;
        /* etcd 3.4 mixes whole seconds with exact times. The order of its lines must stay. */
        if ((event->lacks & STAMP_WHOLE_SECONDS) != 0 && s->last / SECOND == at / SECOND)
            event->at = s->last;
        /* Events of one time are sorted by their lines, which descend in a reversed file. */
        s->ties = event->at == s->last && (e->line < s->line || s->ties > 0) ? s->ties + 1 : 0;
        s->line = e->line;
        s->last = event->at;
        event->at += s->ties;
    } else if (e->patterns->list[event->pattern].kind == LINE_SETTING && s->last != 0) {
        event->at = s->last; /* the value does not count for the member's earlier lines */
    }
    return *number;
}

/* ---- Events ---------------------------------------------------------------------------------- */

/* Whether the event repeats an earlier one, and needs no room of its own. */
static bool fold(struct log_events *e, const struct log_event *event)
{
    struct log_segment *s = &e->segments[event->segment];
    if (event->kind == LINE_FOLLOWS && s->leader != event->parts[PART_PEER]) {
        s->leader = event->parts[PART_PEER];
        s->changed_at = e->count;
    }
    if (!event_has(event, TRAIT_TIMELESS | TRAIT_REPEATS)) {
        s->changed_at = e->count;
        return false;
    }
    uint32_t slot = event->segment * 577u + event->pattern;
    /* A setting can return to an earlier value, so its values share a slot. */
    for (unsigned i = 0; i < (event->kind == LINE_SETTING ? PART_VALUE : PART_TERM); i++)
        slot = (slot * 61u + event->parts[i]) % LOG_FOLDS;
    struct log_fold *f = &e->folds[slot];
    struct log_event *old = f->event != 0 ? &e->list[f->event - 1] : NULL;
    const bool is_equal = old != NULL && old->segment == event->segment && event_equals(old, event);
    const bool is_next = is_equal && f->event > s->changed_at && event->at <= old->at + FOLD_GAP;
    const bool repeats = is_next || (is_equal && event_has(event, TRAIT_TIMELESS));
    if (repeats && f->is_repetition) {
        const uint16_t before = old->repeats;
        *old = *event;
        old->repeats = (uint16_t) (before + (before < UINT16_MAX));
        return true;
    }
    *f = (struct log_fold){e->count + 1, repeats};
    return false;
}

static void add_event(struct log_events *e, const struct log_event *event)
{
    if (e->count == limit_infos[LIMIT_LOG_EVENTS].most)
        exceed(e, LIMIT_LOG_EVENTS);
    if (!e->failure->set && !fold(e, event))
        ARRAY_APPEND(NULL, e->list, e->count, *event);
}

static int64_t number_of(const struct span parts[PART_COUNT])
{
    if (parts[PART_LENGTH].length > 0)
        return stamp_length(parts[PART_LENGTH].text, parts[PART_LENGTH].length);
    const bool hex = parts[PART_HEX_TERM].length > 0;
    const struct span *term = &parts[hex ? PART_HEX_TERM : PART_TERM];
    char digits[16] = "";
    if (term->length == 0 || term->length >= sizeof digits)
        return NO_TERM;
    memcpy(digits, term->text, term->length);
    return llabs(strtoll(digits, NULL, hex ? 16 : 10));
}

static void add_port(struct span parts[PART_COUNT], char address[NAME_LENGTH_MAX + 1])
{
    const struct span host = parts[PART_PEER], port = parts[PART_PORT];
    if (port.length == 0)
        return;
    (void) snprintf(address, NAME_LENGTH_MAX + 1, "%.*s:%.*s", (int) host.length, host.text,
                    (int) port.length, port.text);
    parts[PART_PEER] = (struct span){address, strlen(address)};
}

static name_id label_of(struct log_events *e, const struct wrapped *line)
{
    const struct span label = line->label;
    if (label.length == 0 || (label.length >= 9 && memcmp(label.text, "localhost", 9) == 0))
        return e->file_label;
    /* In Swarm's SERVICE.SLOT.TASK@NODE, the task changes with each restart. */
    const char *node = memchr(label.text, '@', label.length), *task = NULL;
    unsigned dots = 0;
    for (const char *at = label.text; node != NULL && at < node; at++)
        if (*at == '.' && ++dots >= 2)
            task = at;
    if (task == NULL)
        return events_name(e, label);
    char name[NAME_LENGTH_MAX + 1];
    (void) snprintf(name, sizeof name, "%.*s%.*s", (int) (task - label.text), label.text,
                    (int) (label.text + label.length - node), node);
    return events_name(e, (struct span){name, strlen(name)});
}

/* Lines that are no events must not change the year, so they get a copy of the calendar. */
static sim_ns time_of(struct log_events *e, const struct log_line *line, bool is_event,
                      uint8_t *lacks)
{
    struct calendar copy = e->calendar, *c = is_event ? &e->calendar : &copy;
    const struct stamp own = wrapper_own_stamp(&line->wrapped);
    const sim_ns at = calendar_instant(c, own, line->wrapped.stamp, lacks);
    if (at == TIME_NONE)
        return at;
    const uint32_t file = e->file_count - 1;
    struct log_clock *clock = &e->clocks[label_of(e, &line->wrapped)];
    if (clock->file != file)
        *clock = (struct log_clock){.file = file};
    const struct clock_reading r = clock_read(clock, c, at, *lacks);
    e->reads_every_time = r.is_near_change;
    if (r.steps_back)
        failure_set_user(e->failure,
                         "%s:%u: the time goes back, as it does when summer time ends; give "
                         "--time-zone with a name like Europe/Berlin, or UTC if no clock changed",
                         e->files[file].name, e->line);
    if (r.minutes_ahead != 0 && e->two_zones.minutes == 0)
        e->two_zones = (struct log_zones){file, e->line, r.minutes_ahead};
    if (is_event && r.is_repeated)
        events_warn(e, WARN_HOUR, e->line);
    if (is_event && line->may_be_split && own.month == 0)
        events_warn(e, WARN_SPLIT, e->line);
    return r.at;
}

static void continue_waiting(struct log_events *e, const struct wrapped *line)
{
    const name_id label = label_of(e, line);
    unsigned kept = 0;
    for (unsigned i = 0; i < e->waiting_count; i++) {
        const struct log_event *event = &e->waiting[i];
        if (e->segments[event->segment].label != label) {
            if (llabs((int64_t) e->line - event->line) < 100)
                e->waiting[kept++] = *event;
        } else if (patterns_continue(e->patterns, event->pattern, line->message)) {
            e->line_matched = true;
            add_event(e, event);
        }
    }
    e->waiting_count = kept;
}

/* ---- Remarks --------------------------------------------------------------------------------- */

static void add_remark(struct log_events *e, const struct log_line *line, struct remarked_line *m)
{
    m->text = line->wrapped.message;
    m->file = e->file_count - 1;
    m->line = e->line;
    m->label = label_of(e, &line->wrapped);
    m->is_event = e->line_is_event;
    m->is_known = e->line_matched;
    m->weight = e->line_weight;
    m->segment = m->at != TIME_NONE ? e->segment_of_label[m->label] : 0;
    /* Remarks do not change a segment, but an error or a warning can begin one. */
    const struct log_segment *s = &e->segments[m->segment];
    if (m->at != TIME_NONE
        && (m->segment == 0 || s->file != m->file || m->at < s->last - JUMP_BACK))
        m->segment = m->warns || m->pattern != NO_PATTERN
                         ? find_segment(e, m->label, &(struct log_event){.at = m->at})
                         : 0;
    if (!e->failure->set)
        remarks_add(&e->remarks, e->patterns, m, e->arena);
}

/* The first of these patterns that has this kind and matches; or NO_PATTERN. */
static uint16_t find_match(struct log_events *e, enum line_kind kind, struct span text,
                           const uint16_t *found, unsigned count, struct span parts[PART_COUNT])
{
    for (unsigned i = 0; i < count && !e->line_is_ignored; i++)
        if (e->patterns->list[found[i]].kind == kind
            && patterns_match(e->patterns, found[i], text, &(size_t){0}, parts))
            return found[i];
    return NO_PATTERN;
}

static enum remark_weight weight_of(const struct log_event *event)
{
    if (event_is(event, KIND(TRANSFER) | KIND(HANDS_OVER) | KIND(REMOVED) | KIND(FORGETS)))
        return WEIGHT_DECISIVE;
    if (event_has(event, TRAIT_TIMELESS))
        return WEIGHT_NONE;
    const uint64_t routine = KIND(RUNS) | KIND(SERVES) | KIND(FOLLOWS) | KIND(FEEDS) | KIND(DIALS);
    return event_is(event, routine) ? WEIGHT_ROUTINE : WEIGHT_EVENT;
}

/* ---- Lines ----------------------------------------------------------------------------------- */

/* `event` keeps what all events of the line share. False: the line must be ignored. */
static bool apply(struct log_events *e, const struct log_line *line, struct log_event *event)
{
    const struct pattern *pattern = &e->patterns->list[event->pattern];
    const struct span text = line->wrapped.message;
    struct span parts[PART_COUNT];
    size_t offset = 0;
    while (patterns_match(e->patterns, event->pattern, text, &offset, parts)) {
        e->line_matched = true;
        /* If JSON is truncated inside a match, "term 1" may be the start of "term 12". */
        e->line_is_ignored |= pattern->kind == LINE_IGNORE;
        if (pattern->kind == LINE_IGNORE
            || (*text.text == '{' && offset == text.length && text.text[offset - 1] != '}'))
            return false;
        if (event->segment == 0) {
            event->at = time_of(e, line, true, &event->lacks);
            event->segment = find_segment(e, label_of(e, &line->wrapped), event);
        }
        event->kind = (uint8_t) pattern->kind;
        event->by_observer = pattern->by_observer;
        event->number = number_of(parts);
        char address[NAME_LENGTH_MAX + 1];
        add_port(parts, address);
        for (unsigned i = 0; i < PART_TERM; i++)
            event->parts[i] = events_name(e, parts[i]);
        e->has_election_line |= event_has(event, TRAIT_ELECTION);
        e->line_is_event |= !event_has(event, TRAIT_TIMELESS);
        e->line_weight = weight_of(event) > e->line_weight ? weight_of(event) : e->line_weight;
        if (event->at == TIME_NONE && !event_has(event, TRAIT_TIMELESS)) {
            e->lines_without_time += event_has(event, TRAIT_ELECTION);
            struct remarked_line untimed = {.at = TIME_NONE, .pattern = event->pattern};
            untimed.warns = level_warns(&e->level, text);
            memcpy(untimed.parts, parts, sizeof parts);
            if (!pattern->two_lines)
                add_remark(e, line, &untimed);
            return false;
        }
        if (!pattern->two_lines)
            add_event(e, event);
        else if (e->waiting_count < LOG_WAITING_MAX)
            e->waiting[e->waiting_count++] = *event;
        if (pattern->kind != LINE_MEMBER)
            break;
    }
    return true;
}

/* Parsing timestamps is slow, so most lines that are not events skip it. */
static bool needs_time(const struct log_events *e, const struct log_line *line)
{
    return line->may_be_last || e->reads_every_time || e->lines % SAMPLED_LINES == 0
           || e->remarks.opened != 0;
}

static void match_line(struct log_events *e, struct log_line *line, const uint16_t *found,
                       unsigned count, bool is_quotable)
{
    const struct span whole = line->wrapped.message;
    struct log_event event = {.at = TIME_NONE, .line = e->line};
    struct remarked_line remark = {0};
    wrapper_strip(&line->wrapped);
    e->line_matched = e->line_is_event = e->line_is_ignored = false;
    e->line_weight = WEIGHT_NONE;
    if (e->waiting_count > 0)
        continue_waiting(e, &line->wrapped);
    for (unsigned i = 0; i < count; i++) {
        event.pattern = found[i];
        const enum line_kind kind = e->patterns->list[found[i]].kind;
        if (kind != LINE_ERROR && kind != LINE_ACTION && !apply(e, line, &event))
            break;
    }
    const struct span text = line->wrapped.message;
    if (find_match(e, LINE_ACTION, text, found, count, remark.parts) != NO_PATTERN)
        e->line_weight = WEIGHT_DECISIVE;
    remark.pattern = find_match(e, LINE_ERROR, text, found, count, remark.parts);
    const bool errs = remark.pattern != NO_PATTERN;
    const bool warns = remark.warns = !e->line_is_ignored && level_warns(&e->level, whole);
    const bool matters = errs || warns || is_quotable || e->line_weight > WEIGHT_NONE;
    if (event.segment == 0 && (matters || needs_time(e, line)))
        event.at = time_of(e, line, false, &event.lacks);
    if (line->may_be_last && event.at != TIME_NONE) {
        e->files[e->file_count - 1].end = event.at;
        e->files[e->file_count - 1].end_lacks = event.lacks;
    }
    if (event.at != TIME_NONE)
        e->recent = event.at;
    remark.at = e->recent;
    remark.kind = event.kind;
    const bool lacks_time = errs ? wrapper_own_stamp(&line->wrapped).month == 0
                                 : event.at == TIME_NONE && e->recent != TIME_NONE;
    remark.continues = !warns && lacks_time;
    /* An event without a time has its remark already. */
    const bool is_kept = e->line_is_ignored || (e->line_is_event && event.at == TIME_NONE);
    if (errs || (!is_kept && (matters || e->remarks.opened != 0)))
        add_remark(e, line, &remark);
    else
        e->remarks.opened = 0;
}

void events_add_line(struct log_events *e, struct log_line *line)
{
    const struct span text = line->wrapped.message;
    e->line = line->number;
    e->lines++;
    if (text.length > 12 && memcmp(text.text + text.length - 11, " blob data]", 11) == 0)
        events_warn(e, WARN_BLOB, e->line);
    uint16_t found[PATTERNS_PER_LINE_MAX];
    const unsigned count = patterns_select(e->patterns, text, found);
    if (e->failure->set)
        return;
    const bool is_near_start = e->lines - e->lines_before_file <= SIGN_LINES;
    if (is_near_start)
        remarks_count_signs(&e->remarks, e->patterns, text);
    const bool is_quotable
        = is_near_start || (!e->has_election_line && line_has(e->patterns, LINE_WARNS, text, NULL));
    const bool may_match = count > 0 || e->waiting_count > 0;
    if (may_match || is_quotable || needs_time(e, line) || level_warns(&e->level, text))
        match_line(e, line, found, count, is_quotable);
}
