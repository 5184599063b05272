#include "analysis/logs/tell/words.h"

#include <ctype.h>
#include <stdarg.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/observed.h"
#include "analysis/import/items.h"
#include "scenarios/language/text/wording.h"

static void append(struct sentence *t, const struct story *s, const char *format, va_list list)
{
    char words[WORDING_TEXT_MAX];
    const size_t length = strlen(t->text);
    (void) vsnprintf(t->text + length, sizeof t->text - length,
                     wording_text(words, &s->log->wording, format), list);
}

struct sentence said(const struct story *s, const char *format, ...)
{
    struct sentence t;
    va_list list;
    t.text[0] = '\0';
    va_start(list, format);
    append(&t, s, format, list);
    va_end(list);
    return t;
}

void say_on(struct sentence *t, const struct story *s, const char *format, ...)
{
    va_list list;
    va_start(list, format);
    append(t, s, format, list);
    va_end(list);
}

void say(struct sentence *t, const struct story *s, const char *format, ...)
{
    va_list list;
    say_on(t, s, "%s", t->text[0] != '\0' ? " " : "");
    char *begin = t->text + strlen(t->text);
    va_start(list, format);
    append(t, s, format, list);
    va_end(list);
    if (strncmp(begin, "the ", 4) == 0) /* a name keeps its case */
        *begin = 'T';
}

struct sentence words_own(const struct story *s, const char *text)
{
    static const char usual[] = "the store";
    char words[WORDING_TEXT_MAX];
    const char *store = strstr(wording_text(words, &s->log->wording, text), usual);
    if (store == NULL || isalpha((unsigned char) store[strlen(usual)]))
        return said(s, "%s", words);
    return said(s, "%.*s%s%s", (int) (store - words), words, log_store(s->log),
                store + strlen(usual));
}

/* ---- Times ----------------------------------------------------------------------------------- */

struct phrase words_length(sim_ns time, enum rounding rounding)
{
    return phrase_estimate((double) time / 1e9, rounding);
}

struct phrase words_time(const struct story *s, sim_ns at)
{
    char text[STAMP_TEXT_MAX];
    const int day = s->log->end - s->log->begin > 12 * HOUR ? 6 : 0;
    (void) stamp_write(text, at);
    text[STAMP_CLOCK - 1] = ' ';
    return phrase_format("%.*s", day + (log_blur(s->log) > 0 ? 8 : 12), text + STAMP_CLOCK - day);
}

struct phrase words_second(const struct story *s, sim_ns at)
{
    struct phrase t = words_time(s, at);
    t.text[strcspn(t.text, ".")] = '\0';
    return t;
}

struct phrase words_bounds(const struct outage *o)
{
    if (o->estimate == TIME_NONE)
        return (struct phrase){""};
    const struct phrase min = words_length(o->min, ROUND_DOWN);
    if (o->max == TIME_NONE)
        return o->min == 0 ? phrase_format("an unknown time")
                           : phrase_format("at least %s", min.text);
    return phrase_format("%s %s%s", o->min == 0 ? "at most" : min.text, o->min == 0 ? "" : "to ",
                         words_length(o->max, ROUND_UP).text);
}

bool outage_has_estimate(const struct story *s, const struct outage *outage)
{
    return outage->estimate != TIME_NONE && !outage->ambiguous
           && (!outage->guessed || s->timing.origin == TIMING_DEFAULT);
}

struct phrase words_start(const struct story *s, const struct period *p)
{
    if (p->state != PERIOD_NO_LEADER)
        return words_time(s, p->from);
    if (p->outage.guessed || p->outage.ambiguous)
        return phrase_format("%s or earlier", words_time(s, p->to - p->outage.min).text);
    return phrase_format("about %s", words_time(s, p->from).text);
}

struct phrase words_total(const struct story *s)
{
    if (s->total.guessed || s->total.ambiguous || s->total.estimate == 0)
        return words_bounds(&s->total);
    return phrase_format("about %s", words_length(s->total.estimate, ROUND_NEAREST).text);
}

struct phrase words_overlap(const struct story *s)
{
    const double seconds = s->harms.of[HARM_TWO_WRITERS].seconds;
    for (const struct period *p = s->periods; p < s->periods + s->period_count; p++)
        if (p->state == PERIOD_TWO_LEADERS && p->at_least)
            return phrase_format("at least %s", phrase_estimate(seconds, ROUND_DOWN).text);
    return phrase_estimate(seconds, ROUND_NEAREST);
}

struct phrase words_outage(const struct story *s, const struct leadership *c)
{
    const sim_ns estimate = c->outage.estimate;
    if (!outage_has_estimate(s, &c->outage))
        return phrase_format("%s", c->cause == LOG_CAUSE_STARTUP ? "" : "?");
    if (c->is_seamless)
        return phrase_format("none");
    if (estimate < log_blur(s->log))
        return phrase_format("%s 1 s", c->vacant_late ? "~" : "<");
    return outage_is_estimated(c)
               ? phrase_format("~ %s", words_length(estimate, ROUND_NEAREST).text)
               : phrase_time(estimate);
}

struct sentence words_scope(const struct story *s)
{
    char begin[STAMP_TEXT_MAX], end[STAMP_TEXT_MAX];
    struct sentence t = said(s, "%s", s->log->fitting ? s->log->fitting : s->system->system.name);
    (void) stamp_write(begin, s->log->begin);
    (void) stamp_write(end, s->log->end);
    begin[STAMP_CLOCK - 1] = end[STAMP_CLOCK - 1] = ' ';
    end[STAMP_CLOCK + 8] = '\0';
    if (s->log->group != NULL)
        say_on(&t, s, " (%s)", s->log->group);
    if (s->log->end != 0)
        say_on(&t, s, ", from %.19s to %s UTC", begin,
               end + (memcmp(begin, end, STAMP_CLOCK) == 0 ? STAMP_CLOCK : 0));
    return t;
}

/* ---- Lines and members ----------------------------------------------------------------------- */

struct sentence words_line(const struct story *s, uint32_t file, uint32_t line)
{
    return said(s, "%s:%u", s->log->files[file].name, line);
}

struct sentence words_place(const struct story *s, const struct log_event *e)
{
    return words_line(s, s->log->stretches[e->stretch].file, e->line);
}

struct story story_with_short_names(const struct story *s)
{
    struct story copy = *s;
    struct log_events *log = arena_take(s->log->arena, sizeof *log);
    struct log_file *files = arena_array(s->log->arena, s->log->file_count, sizeof *files);
    if (log == NULL || files == NULL)
        return copy;
    *log = *s->log;
    for (uint32_t i = 0; i < log->file_count; i++) {
        files[i] = log->files[i];
        files[i].name = base_name(log->files[i].name);
        for (uint32_t k = 0; k < log->file_count; k++)
            files[i].name = path_tell_apart(log->files[i].name, files[i].name, log->files[k].name);
    }
    log->files = files;
    copy.log = log;
    return copy;
}

struct sentence words_members(const struct story *s, const struct member_list *l)
{
    struct sentence t = said(s, "%s", s->members[l->count > 0 ? l->list[0] : 0].title);
    for (unsigned i = 1; i < l->count; i++)
        say_on(&t, s, "%s%s", i + 1 < l->count ? ", " : " and ", s->members[l->list[i]].title);
    return t;
}

/* In the text, @ stands for the member, or for the leader if that is 0. */
static struct sentence about(const struct story *s, const char *text, name_id member)
{
    const struct sentence t = words_own(s, text);
    const size_t before = strcspn(t.text, "@");
    if (t.text[before] == '\0')
        return t;
    return said(s, "%.*s%s%s", (int) before, t.text,
                member != 0 ? s->members[member].title : said(s, "the leader").text,
                t.text + before + 1);
}

struct sentence words_refusal(const struct story *s, const struct log_event *e)
{
    const enum log_refusal refusal = log_pattern(s->log, e)->refusal;
    if (refusal == REFUSAL_NAME && e->parts[PART_VALUE] != 0)
        return said(s, "the name %s did not resolve", s->log->names[e->parts[PART_VALUE]]);
    return words_own(s, log_refusals[refusal].sentence);
}

struct sentence words_event(const struct story *s, const struct log_event *e)
{
    enum line_kind kind = e->kind;
    if (e->peer == e->who && event_is(e, KIND(FOLLOWS) | KIND(LEAVES)))
        kind = kind == LINE_FOLLOWS ? LINE_SERVES : LINE_HAD_LED;
    const bool only_won = kind == LINE_LEADS && s->log->winners_can_fail;
    const char *says = only_won ? "won an election" : line_kinds[kind].says;
    struct sentence t = said(s, "%s %s", s->members[e->who].title, about(s, says, e->peer).text);
    if (log_pattern(s->log, e)->refusal != REFUSAL_NONE && kind != LINE_TIMES_OUT)
        say_on(&t, s, ": %s", words_refusal(s, e).text);
    if (event_is_stall(e))
        say_on(&t, s, " %s %s", e->kind == LINE_LATE ? "by" : "for", phrase_time(e->number).text);
    return t;
}

struct sentence words_span(const struct story *s, const struct member_span *span, bool with_end)
{
    const bool is_open = span->to == s->log->end && span->last->kind != SEEN_START
                         && span->last->kind != SEEN_ANSWER;
    const bool is_instant = with_end && span->to - span->from < SECOND && !is_open;
    const bool refuses = span->first->kind == SEEN_REFUSAL && span->witnesses.count == 1;
    struct sentence t = said(s, "%s ", s->members[span->member].title);
    if (span->state == MEMBER_NEVER_JOINED)
        say_on(&t, s, "ran, but did not join,");
    else if (span->state == MEMBER_DOWN)
        say_on(&t, s, "%s",
               is_instant && span->last->kind == SEEN_START ? "restarted" : "was down");
    else
        say_on(&t, s, "%s %s", refuses ? "refused connections of" : "was unreachable for",
               words_members(s, &span->witnesses).text);
    say_on(&t, s, " %s %s", is_instant ? "at" : "from", words_second(s, span->from).text);
    if (with_end && is_open)
        say_on(&t, s, " to the end of the logs");
    else if (with_end && !is_instant)
        say_on(&t, s, " to %s%s", span->last->kind == SEEN_REFUSAL ? "at least " : "",
               words_second(s, span->to).text);
    say_on(&t, s, " (%s)", words_line(s, span->first->file, span->first->line).text);
    return t;
}

/* ---- Causes and periods ---------------------------------------------------------------------- */

struct sentence words_cause(const struct story *s, enum log_cause cause, name_id leader)
{
    static const char *const causes[LOG_CAUSE_COUNT]
        = {[LOG_CAUSE_UNKNOWN] = "Conclave found no cause",
           [LOG_CAUSE_STARTUP] = "the winner had just started, and no earlier leader shows",
           [LOG_CAUSE_TRANSFER] = "a transfer replaced @",
           [LOG_CAUSE_TAKEOVER] = "a better candidate took over from @",
           [LOG_CAUSE_STOP] = "@ was shut down",
           [LOG_CAUSE_CRASH] = "@ crashed or was killed",
           [LOG_CAUSE_EXIT] = "the process of @ ended (killed or stopped)",
           [LOG_CAUSE_REMOVED] = "@ was removed from the cluster",
           [LOG_CAUSE_UNHEALTHY] = "@ found itself unhealthy",
           [LOG_CAUSE_LEASE] = "@ could not renew its lease",
           [LOG_CAUSE_QUORUM] = "@ lost contact with the majority",
           [LOG_CAUSE_OUTBID] = "a member with a higher term deposed @",
           [LOG_CAUSE_RESIGNED] = "@ stepped down for an unknown reason",
           [LOG_CAUSE_DISK] = "the followers stopped hearing @ while its disk stalled",
           [LOG_CAUSE_SILENCE] = "stopped hearing @"};
    struct sentence t = about(s, causes[cause], leader);
    if (cause == LOG_CAUSE_LEASE)
        say_on(&t, s, " %s %s", s->system->store != NULL ? "at" : "in", log_store(s->log));
    if (cause == LOG_CAUSE_SILENCE)
        return said(s, "the %s %s", words_own(s, phrase_format("%ss", s->log->watcher).text).text,
                    t.text);
    return t;
}

struct sentence words_faults(const struct story *s, unsigned possible)
{
    struct builder b;
    possible_faults_write(builder_open(&b, s->log->arena), possible, " or ");
    return words_own(s, builder_close(&b));
}

struct sentence words_state(const struct story *s, enum period_state state)
{
    static const char *const words[] = {"One leader", "No leader", "Two leaders", "Unknown"};
    return words_own(s, words[state]);
}

struct sentence narrate_cause(const struct story *s, const struct leadership *c)
{
    if (c->cause == LOG_CAUSE_UNKNOWN)
        return words_own(s, c->old == NULL && c->member != 0 && !c->exact
                                ? "The logs do not show this election."
                                : "Conclave found no cause.");
    struct sentence t = said(s, "%s: %s", c->inferred ? "Inferred" : "Logged",
                             words_cause(s, c->cause, c->predecessor).text);
    if (c->stall != NULL)
        say_on(&t, s, "; its log measures a stall of %s", phrase_time(c->stall->number).text);
    say_on(&t, s, ".");
    return t;
}

static void say_shortage(struct sentence *t, const struct story *s,
                         const struct shortage_of_voters *v)
{
    const uint32_t left = s->log->voters - v->count;
    bool is_certain = v->absent[0]->state != MEMBER_UNREACHABLE;
    say(t, s, "%s", words_span(s, v->absent[0], false).text);
    for (unsigned i = 1; i < v->count; i++) {
        say_on(t, s, "%s%s", i + 1 < v->count ? ", " : " and ",
               words_span(s, v->absent[i], false).text);
        is_certain &= v->absent[i]->state != MEMBER_UNREACHABLE;
    }
    say_on(t, s, ". So %s%u of %s %s %s, which is no majority%s.", left > 0 ? "at most " : "", left,
           phrase_counted(s->log->voters, s->log->voter).text, plural(left, "was", "were"),
           is_certain ? "left" : "in reach",
           s->log->voters_are_listed ? "" : " (the number of all is a guess from the lines)");
}

void say_why_it_lasted(struct sentence *t, const struct story *s, const struct period *p)
{
    const struct log_event *e = p->refusal;
    const struct pattern *reason = e != NULL ? log_pattern(s->log, e) : NULL;
    const bool lacks_voters = p->kind == PERIOD_OF_CHANGE && p->leadership->shortage != NULL;
    if (lacks_voters)
        say_shortage(t, s, p->leadership->shortage);
    if (reason == NULL || (lacks_voters && refusal_is_about_votes(reason->refusal)))
        return;
    const bool is_alone = s->log->logs == 1 && s->members[e->who].is_candidate;
    if (p->failures > 0)
        say(t, s, "From %s on, %s%s%s failed: ", words_second(s, e->at).text,
            phrase_counted(p->failures, s->members[e->who].is_candidate ? "election" : "failover")
                .text,
            is_alone ? " of " : "", is_alone ? s->members[e->who].title : "");
    else
        say(t, s, "At %s, %s reported that ", words_second(s, e->at).text,
            s->members[e->who].title);
    say_on(t, s, "%s (%s).", words_refusal(s, e).text, words_place(s, e).text);
    if (period_has_remedy(s, p))
        say(t, s, "%s", reason->hint);
}

struct sentence narrate_reason(const struct story *s, const struct period *p)
{
    const name_id leader = p->leadership->member;
    const char *other = p->other != 0 ? s->members[p->other].title : "Another member";
    struct sentence t = said(s, "%s", "");
    if (p->state == PERIOD_LEADER)
        say(&t, s, "%s was the leader.", s->members[leader].title);
    else if (p->kind == PERIOD_OF_GAP || p->kind == PERIOD_OF_LEADERSHIP)
        say(&t, s, "The logs do not tell who was the leader.");
    else if (p->kind == PERIOD_OF_LAPSE)
        say(&t, s, "Inferred: %s, and then returned to it.",
            words_cause(s, LOG_CAUSE_SILENCE, leader).text);
    else if (p->state == PERIOD_TWO_LEADERS)
        say(&t, s, "%s ran as a second leader beside %s.", other, s->members[leader].title);
    else if (p->kind == PERIOD_OF_OVERLAP)
        say(&t, s, "%s logged no step down; the logs do not tell whether it could write beside %s.",
            other, s->members[leader].title);
    else if (p->leadership->cause != LOG_CAUSE_UNKNOWN || p->refusal == NULL)
        t = narrate_cause(s, p->leadership);
    if (p->state == PERIOD_NO_LEADER && p->outage.ran_on != 0)
        say(&t, s, "%s had not stepped down, so clients that reached it may have written.",
            s->members[p->outage.ran_on].title);
    say_why_it_lasted(&t, s, p);
    return t;
}
