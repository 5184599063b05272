#include "analysis/operate/logs/output/words.h"

#include <stdarg.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/join.h"
#include "analysis/operate/import/items.h"
#include "analysis/record/observed.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/wording.h"

static void append(struct sentence *s, const struct log_timeline *t, const char *format,
                   va_list list)
{
    char words[WORDING_TEXT_MAX];
    const size_t length = strlen(s->text);
    (void) vsnprintf(s->text + length, sizeof s->text - length,
                     wording_text(words, &t->log->wording, format), list);
}

struct sentence said(const struct log_timeline *t, const char *format, ...)
{
    struct sentence s = {""};
    va_list list;
    va_start(list, format);
    append(&s, t, format, list);
    va_end(list);
    return s;
}

void say_on(struct sentence *s, const struct log_timeline *t, const char *format, ...)
{
    va_list list;
    va_start(list, format);
    append(s, t, format, list);
    va_end(list);
}

void say(struct sentence *s, const struct log_timeline *t, const char *format, ...)
{
    va_list list;
    say_on(s, t, "%s", s->text[0] != '\0' ? " " : "");
    char *begin = s->text + strlen(s->text);
    va_start(list, format);
    append(s, t, format, list);
    va_end(list);
    if (starts_with(begin, "the ")) /* a name keeps its case */
        *begin = 'T';
}

struct sentence words_own(const struct log_timeline *t, const char *text)
{
    static const char usual[] = "the store";
    char words[WORDING_TEXT_MAX];
    const char *store = strstr(wording_text(words, &t->log->wording, text), usual);
    if (store == NULL || is_letter(store[strlen(usual)]))
        return said(t, "%s", words);
    return said(t, "%.*s%s%s", (int) (store - words), words, log_store(t->log),
                store + strlen(usual));
}

/* ---- Times ----------------------------------------------------------------------------------- */

struct phrase words_length(sim_ns time, enum rounding rounding)
{
    return phrase_estimate((double) time / 1e9, rounding);
}

struct phrase words_time(const struct log_timeline *t, sim_ns at)
{
    const int day = t->log->end - t->log->begin > 12 * HOUR ? 6 : 0;
    return phrase_format("%.*s", day + (log_rounding(t->log) > 0 ? 8 : 12),
                         stamp_text(at, ' ').text + STAMP_CLOCK - day);
}

struct phrase words_second(const struct log_timeline *t, sim_ns at)
{
    struct phrase text = words_time(t, at);
    text.text[strcspn(text.text, ".")] = '\0';
    return text;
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

bool outage_has_estimate(const struct log_timeline *t, const struct outage *outage)
{
    return outage->estimate != TIME_NONE && !outage->ambiguous
           && (!outage->guessed || t->timing.origin == TIMING_DEFAULT);
}

struct phrase words_start(const struct log_timeline *t, const struct period *p)
{
    if (p->state != PERIOD_NO_LEADER)
        return words_time(t, p->from);
    if (p->outage.guessed || p->outage.ambiguous)
        return phrase_format("%s or earlier", words_time(t, p->to - p->outage.min).text);
    return phrase_format("about %s", words_time(t, p->from).text);
}

struct phrase words_total(const struct log_timeline *t)
{
    if (t->total.guessed || t->total.ambiguous || t->total.estimate == 0)
        return words_bounds(&t->total);
    return phrase_format("about %s", words_length(t->total.estimate, ROUND_NEAREST).text);
}

struct phrase words_overlap(const struct log_timeline *t)
{
    const double seconds = t->problems.of[PROBLEM_SPLIT_BRAIN].seconds;
    for (const struct period *p = t->periods; p < t->periods + t->period_count; p++)
        if (p->state == PERIOD_TWO_LEADERS && p->at_least)
            return phrase_format("at least %s", phrase_estimate(seconds, ROUND_DOWN).text);
    return phrase_estimate(seconds, ROUND_NEAREST);
}

struct phrase words_outage(const struct log_timeline *t, const struct leadership *c)
{
    const sim_ns estimate = c->outage.estimate;
    if (!outage_has_estimate(t, &c->outage))
        return phrase_format("%s", c->cause == LOG_CAUSE_STARTUP ? "" : "?");
    if (c->is_seamless)
        return phrase_format("none");
    if (estimate < log_rounding(t->log))
        return phrase_format("%s 1 s", c->vacant_late ? "~" : "<");
    return outage_is_estimated(c)
               ? phrase_format("~ %s", words_length(estimate, ROUND_NEAREST).text)
               : phrase_time(estimate);
}

struct sentence words_scope(const struct log_timeline *t)
{
    const struct phrase begin = stamp_text(t->log->begin, ' '), end = stamp_text(t->log->end, ' ');
    const int same = memcmp(begin.text, end.text, STAMP_CLOCK) == 0 ? STAMP_CLOCK : 0;
    struct sentence s = said(t, "%s", t->log->fitting ? t->log->fitting : t->system->system.name);
    if (t->log->group != NULL)
        say_on(&s, t, " (%s)", t->log->group);
    if (t->log->end != 0)
        say_on(&s, t, ", from %.19s to %.*s UTC", begin.text, 19 - same, end.text + same);
    return s;
}

/* ---- Lines and members ----------------------------------------------------------------------- */

struct sentence words_line(const struct log_timeline *t, uint32_t file, uint32_t line)
{
    return said(t, "%s:%u", t->log->files[file].name, line);
}

struct sentence words_place(const struct log_timeline *t, const struct log_event *e)
{
    return words_line(t, t->log->segments[e->segment].file, e->line);
}

struct log_timeline timeline_with_short_names(const struct log_timeline *t)
{
    struct log_timeline copy = *t;
    struct log_events *log = arena_take(t->log->arena, sizeof *log);
    struct log_file *files = arena_array(t->log->arena, t->log->file_count, sizeof *files);
    *log = *t->log;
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

struct sentence words_members(const struct log_timeline *t, const struct member_list *l)
{
    struct sentence s = said(t, "%s", t->members[l->count > 0 ? l->list[0] : 0].title);
    for (unsigned i = 1; i < l->count; i++)
        say_on(&s, t, "%s%s", join_separator(i, l->count, " and "), t->members[l->list[i]].title);
    return s;
}

/* In the text, @ stands for the member, or for the leader if that is 0. */
static struct sentence about(const struct log_timeline *t, const char *text, name_id member)
{
    const struct sentence s = words_own(t, text);
    const size_t before = strcspn(s.text, "@");
    if (s.text[before] == '\0')
        return s;
    return said(t, "%.*s%s%s", (int) before, s.text,
                member != 0 ? t->members[member].title : said(t, "the leader").text,
                s.text + before + 1);
}

struct sentence words_refusal(const struct log_timeline *t, const struct log_event *e)
{
    const enum log_refusal refusal = log_pattern(t->log, e)->refusal;
    if (refusal == REFUSAL_NAME && e->parts[PART_VALUE] != 0)
        return said(t, "the name %s did not resolve", t->log->names[e->parts[PART_VALUE]]);
    return words_own(t, log_refusals[refusal].sentence);
}

struct sentence words_event(const struct log_timeline *t, const struct log_event *e)
{
    enum line_kind kind = e->kind;
    if (e->peer == e->who && event_is(e, KIND(FOLLOWS) | KIND(LEAVES)))
        kind = kind == LINE_FOLLOWS ? LINE_SERVES : LINE_HAD_LED;
    const bool only_won = kind == LINE_LEADS && t->log->winners_can_fail;
    const char *says = only_won ? "won an election" : line_kinds[kind].says;
    if (kind == LINE_MISSES && e->peer == 0)
        says = "did not hear from a follower";
    if (kind == LINE_LEAVES && log_pattern(t->log, e)->succession)
        says = "was told that @ gave up";
    struct sentence s = said(t, "%s %s", t->members[e->who].title, about(t, says, e->peer).text);
    if (log_pattern(t->log, e)->refusal != REFUSAL_NONE && kind != LINE_TIMES_OUT)
        say_on(&s, t, ": %s", words_refusal(t, e).text);
    if (event_is_stall(e))
        say_on(&s, t, " %s %s", e->kind == LINE_LATE ? "by" : "for", phrase_time(e->number).text);
    return s;
}

struct sentence words_span(const struct log_timeline *t, const struct member_span *span,
                           bool with_end)
{
    const bool is_open = span->to == t->log->end && span->last->kind != SEEN_START
                         && span->last->kind != SEEN_ANSWER;
    const bool is_instant = with_end && span->to - span->from < SECOND && !is_open;
    const bool refuses = span->first->kind == SEEN_REFUSAL && span->reporters.count == 1;
    struct sentence s = said(t, "%s ", t->members[span->member].title);
    if (span->state == MEMBER_NEVER_JOINED)
        say_on(&s, t, "ran, but did not join,");
    else if (span->state == MEMBER_DOWN)
        say_on(&s, t, "%s",
               is_instant && span->last->kind == SEEN_START ? "restarted" : "was down");
    else
        say_on(&s, t, "%s %s", refuses ? "refused connections of" : "was unreachable for",
               words_members(t, &span->reporters).text);
    say_on(&s, t, " %s %s", is_instant ? "at" : "from", words_second(t, span->from).text);
    if (with_end && is_open)
        say_on(&s, t, " to the end of the logs");
    else if (with_end && !is_instant)
        say_on(&s, t, " to %s%s", span->last->kind == SEEN_REFUSAL ? "at least " : "",
               words_second(t, span->to).text);
    say_on(&s, t, " (%s)", words_line(t, span->first->file, span->first->line).text);
    return s;
}

/* ---- Causes and periods ---------------------------------------------------------------------- */

struct sentence words_cause(const struct log_timeline *t, enum log_cause cause, name_id leader)
{
    static const char *const causes[LOG_CAUSE_COUNT]
        = {[LOG_CAUSE_UNKNOWN] = "Conclave found no cause",
           [LOG_CAUSE_STARTUP] = "the winner had just started, and the logs show no earlier leader",
           [LOG_CAUSE_TRANSFER] = "a leadership transfer replaced @",
           [LOG_CAUSE_TAKEOVER] = "a better candidate took over from @",
           [LOG_CAUSE_STOP] = "@ was shut down",
           [LOG_CAUSE_CRASH] = "@ crashed or was killed",
           [LOG_CAUSE_EXIT] = "the process of @ ended (killed or stopped)",
           [LOG_CAUSE_REMOVED] = "@ was removed from the cluster",
           [LOG_CAUSE_UNHEALTHY] = "@ reported itself unhealthy",
           [LOG_CAUSE_LEASE] = "@ could not renew its lease",
           [LOG_CAUSE_QUORUM] = "@ lost quorum",
           [LOG_CAUSE_OUTBID] = "a member with a higher term deposed @",
           [LOG_CAUSE_RESIGNED] = "@ stepped down for an unknown reason",
           [LOG_CAUSE_DISK] = "the followers stopped hearing from @ while its disk stalled",
           [LOG_CAUSE_SILENCE] = "stopped hearing from @"};
    struct sentence s = about(t, causes[cause], leader);
    if (cause == LOG_CAUSE_LEASE)
        say_on(&s, t, " %s %s", t->system->store != NULL ? "at" : "in", log_store(t->log));
    if (cause == LOG_CAUSE_SILENCE)
        return said(t, "the %s %s", words_own(t, phrase_format("%ss", t->log->watcher).text).text,
                    s.text);
    return s;
}

struct sentence words_stale_candidate(const struct log_timeline *t, name_id candidate,
                                      name_id leader)
{
    return said(t, "%s campaigned with a higher term and an older log, and so %s",
                t->members[candidate].title, about(t, "deposed @", leader).text);
}

struct sentence words_disks(const struct log_timeline *t, const struct stalled_disks *disks)
{
    return said(t, "the %s of %s", plural(disks->members.count, "disk", "disks"),
                words_members(t, &disks->members).text);
}

struct sentence words_change(const struct log_timeline *t, const struct leadership *c)
{
    if (change_stale_candidate(c) != 0)
        return words_stale_candidate(t, change_stale_candidate(c), c->predecessor);
    if (change_is_minority_timeout(c))
        return said(t, "%s %s", t->members[c->decisive->who].title,
                    about(t, "stopped hearing from @", c->predecessor).text);
    return words_cause(t, c->cause, c->predecessor);
}

struct sentence words_faults(const struct log_timeline *t, unsigned possible)
{
    struct builder b;
    possible_faults_write(builder_open(&b, t->log->arena), possible, " or ");
    return words_own(t, builder_close(&b));
}

struct sentence words_state(const struct log_timeline *t, enum period_state state)
{
    static const char *const words[] = {"One leader", "No leader", "Two leaders", "Unknown"};
    return words_own(t, words[state]);
}

struct sentence describe_cause(const struct log_timeline *t, const struct leadership *c)
{
    if (c->cause == LOG_CAUSE_UNKNOWN)
        return words_own(t, c->old == NULL && c->member != 0 && !c->exact
                                ? "The logs do not show this election."
                                : "Conclave found no cause.");
    struct sentence s
        = said(t, "%s: %s", c->inferred ? "Inferred" : "Logged", words_change(t, c).text);
    if (c->stall != NULL)
        say_on(&s, t, "; its log measures a stall of %s", phrase_time(c->stall->number).text);
    say_on(&s, t, ".");
    if (c->stalled_disks.shortest != NULL)
        say(&s, t, "Meanwhile, %s stalled for at least %s.", words_disks(t, &c->stalled_disks).text,
            phrase_time(c->stalled_disks.shortest->number).text);
    return s;
}

static void say_quorum_loss(struct sentence *s, const struct log_timeline *t,
                            const struct quorum_loss *v)
{
    const uint32_t left = t->log->voters - v->count;
    bool is_certain = v->absent[0]->state != MEMBER_UNREACHABLE;
    say(s, t, "%s", words_span(t, v->absent[0], false).text);
    for (unsigned i = 1; i < v->count; i++) {
        say_on(s, t, "%s%s", join_separator(i, v->count, " and "),
               words_span(t, v->absent[i], false).text);
        is_certain &= v->absent[i]->state != MEMBER_UNREACHABLE;
    }
    say_on(s, t, ". So %s: %s%u of %s %s %s%s.",
           t->log->needs_majority ? "quorum was lost" : "there was no majority",
           left > 0 ? "at most " : "", left, phrase_counted(t->log->voters, t->log->voter).text,
           plural(left, "was", "were"), is_certain ? "available" : "reachable",
           t->log->voters_are_listed ? "" : " (the total is a guess from the logs)");
}

void say_why_it_lasted(struct sentence *s, const struct log_timeline *t, const struct period *p)
{
    const struct log_event *e = p->refusal;
    const bool lacks_voters = p->kind == PERIOD_OF_CHANGE && p->leadership->quorum_loss != NULL;
    if (lacks_voters)
        say_quorum_loss(s, t, p->leadership->quorum_loss);
    if (e == NULL || (lacks_voters && refusal_is_about_votes(p->reason)))
        return;
    const bool is_alone = t->log->logs == 1 && t->members[e->who].is_candidate;
    if (p->failures > 0)
        say(s, t, "From %s on, %s%s%s failed: ", words_second(t, e->at).text,
            phrase_counted(p->failures, t->members[e->who].is_candidate ? "election" : "failover")
                .text,
            is_alone ? " of " : "", is_alone ? t->members[e->who].title : "");
    else
        say(s, t, "At %s, %s reported that ", words_second(t, e->at).text,
            t->members[e->who].title);
    say_on(s, t, "%s (%s).", words_refusal(t, e).text, words_place(t, e).text);
    if (period_has_hint(t, p))
        say(s, t, "%s", log_pattern(t->log, e)->hint);
}

struct sentence describe_period(const struct log_timeline *t, const struct period *p)
{
    const name_id leader = p->leadership->member;
    const char *other = p->other != 0 ? t->members[p->other].title : "Another member";
    struct sentence s = said(t, "%s", "");
    if (p->state == PERIOD_LEADER)
        say(&s, t, "%s was the leader.", t->members[leader].title);
    else if (p->kind == PERIOD_OF_GAP || p->kind == PERIOD_OF_LEADERSHIP)
        say(&s, t, "The logs do not show who was the leader.");
    else if (p->kind == PERIOD_OF_LAPSE)
        say(&s, t, "Inferred: %s, and then returned to it.",
            words_cause(t, LOG_CAUSE_SILENCE, leader).text);
    else if (p->state == PERIOD_TWO_LEADERS)
        say(&s, t, "%s acted as a second leader while %s led.", other, t->members[leader].title);
    else if (p->kind == PERIOD_OF_OVERLAP)
        say(&s, t,
            "%s did not log a step-down; the logs do not show whether it could write while %s led.",
            other, t->members[leader].title);
    else if (p->leadership->cause != LOG_CAUSE_UNKNOWN || p->refusal == NULL)
        s = describe_cause(t, p->leadership);
    if (p->state == PERIOD_NO_LEADER && p->outage.ran_on != 0)
        say(&s, t, "%s had not stepped down, so clients that reached it may have written.",
            t->members[p->outage.ran_on].title);
    say_why_it_lasted(&s, t, p);
    return s;
}
