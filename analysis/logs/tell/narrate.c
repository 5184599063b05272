#include "analysis/logs/tell/narrate.h"

#include <ctype.h>
#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/harm/words.h"
#include "scenarios/language/text/wording.h"

const char narrate_legend[] = "The outage is the time before this leader began. With ~, it is an "
                              "estimate; with ?, the logs do not tell.";

void sentence_add(struct sentence *t, const char *format, ...)
{
    const size_t length = strlen(t->text);
    va_list list;
    va_start(list, format);
    (void) vsnprintf(t->text + length, sizeof t->text - length, format, list);
    va_end(list);
}

const char *sentence_separator(const struct sentence *t)
{
    return t->text[0] != '\0' && t->text[strlen(t->text) - 1] != ' ' ? " " : "";
}

void sentence_add_words(struct sentence *t, const struct story *s, const char *text, name_id member)
{
    char words[WORDING_TEXT_MAX], leader[WORDING_TEXT_MAX];
    text = wording_text(words, &s->log->wording, text);
    const char *at = strchr(text, '@');
    if (at == NULL)
        sentence_add(t, "%s", text);
    else
        sentence_add(t, "%.*s%s%s", (int) (at - text), text,
                     member != 0 ? s->members[member].title
                                 : wording_text(leader, &s->log->wording, "the leader"),
                     at + 1);
}

void sentence_add_cause(struct sentence *t, const struct story *s, enum log_cause cause,
                        name_id leader)
{
    if (cause == LOG_CAUSE_SILENCE && s->system->observer != NULL) {
        sentence_add(t, "the %ss ", s->system->observer);
        sentence_add_words(t, s, "stopped hearing @", leader);
    } else if (cause == LOG_CAUSE_TRANSFER && s->system->observer != NULL) {
        sentence_add_words(t, s, "a user asked to replace @",
                           leader); /* which can have been down */
    } else if (cause == LOG_CAUSE_LEASE && s->system->store != NULL) {
        sentence_add_words(t, s, "@ could not renew its lease at ", leader);
        sentence_add(t, "%s", s->system->store);
    } else {
        sentence_add_words(t, s, log_causes[cause].sentence, leader);
    }
}

struct phrase narrate_length(sim_ns time, enum rounding rounding)
{
    return phrase_estimate((double) time / 1e9, rounding);
}

struct sentence narrate_bounds(const struct outage *outage)
{
    struct sentence t = {""};
    if (outage->estimate == TIME_NONE)
        return t;
    if (outage->max == TIME_NONE && outage->min == 0)
        sentence_add(&t, "no bounds");
    else if (outage->max == TIME_NONE)
        sentence_add(&t, "at least %s", narrate_length(outage->min, ROUND_DOWN).text);
    else if (outage->min == 0)
        sentence_add(&t, "at most %s", narrate_length(outage->max, ROUND_UP).text);
    else
        sentence_add(&t, "%s to %s", narrate_length(outage->min, ROUND_DOWN).text,
                     narrate_length(outage->max, ROUND_UP).text);
    return t;
}

bool narrate_has_estimate(const struct story *s, const struct outage *outage)
{
    return outage->estimate != TIME_NONE && !outage->ambiguous
           && (!outage->guessed || s->timing.origin == TIMING_DEFAULT);
}

struct sentence narrate_start(const struct story *s, const struct period *p)
{
    struct sentence t = {""};
    if (p->state != PERIOD_NO_LEADER)
        return narrate_time(s, p->from);
    if (!outage_is_sound(&p->outage))
        sentence_add(&t, "%s or earlier", narrate_time(s, p->to - p->outage.min).text);
    else
        sentence_add(&t, "about %s", narrate_time(s, p->from).text);
    return t;
}

struct sentence narrate_total(const struct story *s)
{
    struct sentence t = {""};
    const struct outage *total = &s->total;
    if (outage_is_sound(total) && total->estimate > 0)
        sentence_add(&t, "about %s", narrate_length(total->estimate, ROUND_NEAREST).text);
    else if (total->min == 0 && total->max == TIME_NONE)
        sentence_add(&t, "an unknown time");
    else
        t = narrate_bounds(total);
    return t;
}

static void add_reason(struct sentence *t, const struct story *s, const struct log_event *e)
{
    const enum log_refusal refusal = log_pattern(s->log, e)->refusal;
    if (refusal == REFUSAL_NAME && e->parts[PART_VALUE] != 0)
        sentence_add(t, "the name %s did not resolve", s->log->names[e->parts[PART_VALUE]]);
    else
        sentence_add_words(t, s, log_refusals[refusal].sentence, 0);
}

struct sentence narrate_refusal(const struct story *s, const struct log_event *e)
{
    struct sentence t = {""};
    add_reason(&t, s, e);
    return t;
}

void sentence_add_refusal(struct sentence *t, const struct story *s, const struct period *p)
{
    const struct log_event *e = p->refusal;
    if (e == NULL)
        return;
    sentence_add(t, "%s", sentence_separator(t));
    if (p->failures > 0)
        sentence_add(
            t, "From %s on, %s failed: ", narrate_time(s, e->at).text,
            phrase_counted(p->failures, s->system->observer != NULL ? "failover" : "election")
                .text);
    else
        sentence_add(t, "At %s, %s reported that ", narrate_time(s, e->at).text,
                     s->members[e->who].title);
    add_reason(t, s, e);
    if (p->voters_down > 0)
        sentence_add(t, ", and %s could not reach %s", s->members[e->who].title,
                     phrase_counted(p->voters_down, "voter").text);
    sentence_add(t, " (%s).", narrate_place(s, e).text);
    /* Without missing voters, the votes may only have been split. */
    if (log_pattern(s->log, e)->hint != NULL && s->diagnosis.mistakes.count == 0
        && (log_pattern(s->log, e)->refusal != REFUSAL_VOTES || p->voters_down > 0))
        sentence_add(t, " %s", log_pattern(s->log, e)->hint);
}

struct sentence narrate_sentences(const char *text)
{
    struct sentence t = {""};
    sentence_add(&t, "%s", text);
    for (char *at = t.text; (at = strstr(at, LOG_TITLE)) != NULL; at++)
        if (at == t.text || (at - t.text >= 2 && at[-2] == '.'))
            *at = (char) toupper((unsigned char) *at);
    return t;
}

struct sentence narrate_reason(const struct story *s, const struct period *p)
{
    struct sentence t = {""};
    const name_id leader = p->leadership != NULL ? p->leadership->member : 0;
    const char *other = p->other != 0 ? s->members[p->other].title : "Another member";
    switch (p->kind) {
    case PERIOD_OF_LEADERSHIP:
        sentence_add_words(&t, s, "@ was the leader.", leader);
        break;
    case PERIOD_OF_CHANGE:
        if (p->leadership->cause != LOG_CAUSE_UNKNOWN || p->refusal == NULL)
            t = narrate_cause(s, p->leadership);
        break;
    case PERIOD_OF_LAPSE:
        sentence_add(&t, "Inferred: ");
        sentence_add_cause(&t, s, LOG_CAUSE_SILENCE, leader);
        sentence_add(&t, ", and then returned to it.");
        break;
    case PERIOD_OF_OVERLAP:
        sentence_add(&t, "%s ", other);
        sentence_add_words(
            &t, s,
            p->state == PERIOD_TWO_LEADERS
                ? "ran as a second leader beside @."
                : "logged no step down; the logs do not tell whether it could write beside @.",
            leader);
        break;
    case PERIOD_OF_OBSTACLE:
        if (p->refusal == NULL)
            sentence_add_words(&t, s, "The logs do not tell who was the leader.", 0);
        break;
    }
    if (p->shortage != NULL)
        sentence_add(&t, "%s%s", sentence_separator(&t), narrate_shortage(s, p->shortage));
    sentence_add_refusal(&t, s, p);
    return narrate_sentences(t.text);
}

struct sentence narrate_scope(const struct story *s)
{
    struct sentence t = {""};
    char begin[STAMP_TEXT_MAX], end[STAMP_TEXT_MAX];
    (void) stamp_write(begin, s->log->begin);
    (void) stamp_write(end, s->log->end);
    begin[STAMP_CLOCK - 1] = end[STAMP_CLOCK - 1] = ' ';
    end[STAMP_CLOCK + 8] = '\0';
    sentence_add(&t, "%s", s->system->system.name);
    if (s->log->group != NULL)
        sentence_add(&t, " (%s)", s->log->group);
    if (s->log->end == 0)
        return t;
    sentence_add(&t, ", from %.19s to %s UTC", begin,
                 end + (memcmp(begin, end, STAMP_CLOCK) == 0 ? STAMP_CLOCK : 0));
    return t;
}

struct sentence narrate_time(const struct story *s, sim_ns at)
{
    struct sentence t = {""};
    char text[STAMP_TEXT_MAX];
    (void) stamp_write(text, at);
    if (s->log->end - s->log->begin > 12 * HOUR)
        sentence_add(&t, "%.5s ", text + 5);
    sentence_add(&t, "%.*s", (s->log->lacks & STAMP_WHOLE_SECONDS) != 0 ? 8 : 12,
                 text + STAMP_CLOCK);
    return t;
}

struct sentence narrate_second(const struct story *s, sim_ns at)
{
    struct sentence t = narrate_time(s, at);
    t.text[strcspn(t.text, ".")] = '\0';
    return t;
}

struct sentence narrate_begin(const struct story *s, const struct leadership *c)
{
    struct sentence t = {""};
    sentence_add(&t, "%s%s", c->exact ? "" : "by ", narrate_time(s, c->at).text);
    return t;
}

bool narrate_is_estimated(const struct leadership *c)
{
    return !c->overlap.prevents_outage && (c->vacant_late || c->outage.end != c->at);
}

struct sentence narrate_outage(const struct story *s, const struct leadership *c)
{
    struct sentence t = {""};
    const sim_ns estimate = c->outage.estimate;
    const bool coarse = (s->log->lacks & STAMP_WHOLE_SECONDS) != 0;
    if (!narrate_has_estimate(s, &c->outage) || c->member == 0)
        sentence_add(&t, "%s", c->cause == LOG_CAUSE_STARTUP ? "" : "?");
    else if (c->overlap.prevents_outage)
        sentence_add(&t, "none");
    else if (coarse && estimate < SECOND)
        sentence_add(&t, "%s", c->vacant_late ? "~ 1 s" : "< 1 s");
    else if (narrate_is_estimated(c))
        sentence_add(&t, "~ %s", narrate_length(estimate, ROUND_NEAREST).text);
    else
        sentence_add(&t, "%s", phrase_time(estimate).text);
    return t;
}

struct sentence narrate_cause(const struct story *s, const struct leadership *c)
{
    struct sentence t = {""};
    if (c->cause != LOG_CAUSE_UNKNOWN)
        sentence_add(&t, "%s: ", c->inferred ? "Inferred" : "Logged");
    if (c == s->leaderships && !c->exact)
        sentence_add(&t, "the logs do not show this election");
    else
        sentence_add_cause(&t, s, c->cause, c->predecessor);
    if (c->stall != NULL)
        sentence_add(&t, "; its log measures a stall of %s", phrase_time(c->stall->number).text);
    sentence_add(&t, ".");
    t.text[0] = (char) toupper((unsigned char) t.text[0]);
    return t;
}

struct sentence narrate_line(const struct story *s, uint32_t file, uint32_t line)
{
    struct sentence t = {""};
    sentence_add(&t, "%s:%u", s->log->files[file].name, line);
    return t;
}

struct sentence narrate_place(const struct story *s, const struct log_event *e)
{
    return narrate_line(s, s->log->stretches[e->stretch].file, e->line);
}

/* The end of a path with so many parts. */
static const char *tail(const char *path, unsigned parts)
{
    const char *at = path + strlen(path);
    while (at > path && (at[-1] != '/' || --parts > 0))
        at--;
    return at;
}

struct log_file *narrate_short_files(const struct log_events *log)
{
    struct log_file *files = arena_array(log->arena, log->file_count, sizeof *files);
    for (uint32_t i = 0; files != NULL && i < log->file_count; i++) {
        const char *name = log->files[i].name;
        unsigned parts = 1;
        for (uint32_t k = 0; k < log->file_count; k++)
            while (strcmp(name, log->files[k].name) != 0 && tail(name, parts) != name
                   && strcmp(tail(name, parts), tail(log->files[k].name, parts)) == 0)
                parts++;
        files[i] = log->files[i];
        files[i].name = tail(name, parts);
    }
    return files;
}

struct sentence narrate_event(const struct story *s, const struct log_event *e)
{
    struct sentence t = {""};
    sentence_add(&t, "%s ", s->members[e->who].title);
    enum line_kind kind = e->kind;
    if (e->peer == e->who && (kind == LINE_FOLLOWS || kind == LINE_LEAVES))
        kind = kind == LINE_FOLLOWS ? LINE_SERVES : LINE_HAD_LED;
    sentence_add_words(&t, s, line_kinds[kind].says, e->peer);
    if (log_pattern(s->log, e)->refusal != REFUSAL_NONE && kind != LINE_TIMES_OUT) {
        sentence_add(&t, ": ");
        add_reason(&t, s, e);
    }
    if ((e->kind == LINE_SLOW_DISK || e->kind == LINE_LATE) && e->number > 0) {
        sentence_add(&t, " %s %s", e->kind == LINE_LATE ? "by" : "for",
                     phrase_time(e->number).text);
    }
    return t;
}

struct sentence narrate_state(const struct story *s, const struct period *p)
{
    static const char *const words[PERIOD_STATE_COUNT]
        = {"One leader", "No leader", "Two leaders", "Unknown"};
    struct sentence t = {""};
    sentence_add_words(&t, s, words[p->state], 0);
    return t;
}
