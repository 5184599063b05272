#include "analysis/logs/tell/narrate.h"

#include <ctype.h>
#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/harm/words.h"
#include "scenarios/language/text/wording.h"

const char narrate_legend[] = "The outage is the time before this leader began. With ~, it is an "
                              "estimate; with ?, the logs do not tell.";

__attribute__((format(printf, 2, 3))) static void add(struct sentence *t, const char *format, ...)
{
    const size_t length = strlen(t->text);
    va_list list;
    va_start(list, format);
    (void) vsnprintf(t->text + length, sizeof t->text - length, format, list);
    va_end(list);
}

/* Adds a text in the system's words. @ stands for the member, or for the leader if that is 0. */
static void add_words(struct sentence *t, const struct story *s, const char *text, name_id member)
{
    char words[WORDING_TEXT_MAX], leader[WORDING_TEXT_MAX];
    text = wording_text(words, &s->log->wording, text);
    const char *at = strchr(text, '@');
    if (at == NULL)
        add(t, "%s", text);
    else
        add(t, "%.*s%s%s", (int) (at - text), text,
            member != 0 ? s->members[member].name
                        : wording_text(leader, &s->log->wording, "the leader"),
            at + 1);
}

static void add_cause(struct sentence *t, const struct story *s, enum log_cause cause,
                      name_id leader)
{
    if (cause == LOG_CAUSE_SILENCE && s->system->observer != NULL) {
        add(t, "the %ss ", s->system->observer);
        add_words(t, s, "stopped hearing @", leader);
    } else if (cause == LOG_CAUSE_TRANSFER && s->system->observer != NULL) {
        add_words(t, s, "a user asked to replace @", leader); /* which can have been down */
    } else {
        add_words(t, s, log_causes[cause].sentence, leader);
    }
}

/* The follower that stood last before each leader that a higher term deposed; 0 unless it is always
 * the same one. */
static name_id challenger(const struct story *s)
{
    name_id found = 0;
    for (const struct leadership *c = s->leaderships; c < s->leaderships + s->leadership_count;
         c++) {
        if (c->cause != LOG_CAUSE_OUTBID)
            continue;
        const struct log_event *e = c->evidence[0];
        if (e->kind != LINE_STANDS || e->who == c->predecessor || e->who == 0
            || (found != 0 && found != e->who))
            return 0;
        found = e->who;
    }
    return found;
}

static void add_causes(struct sentence *t, const struct story *s)
{
    uint32_t counts[LOG_CAUSE_COUNT] = {0}, total = story_changes(s), left = total;
    name_id leaders[LOG_CAUSE_COUNT] = {0};
    for (const struct leadership *c = s->leaderships; c < s->leaderships + s->leadership_count;
         c++) {
        const name_id leader = c->predecessor;
        if (story_is_change(s, c) && !story_is_restart(s, c))
            leaders[c->cause] = counts[c->cause]++ == 0 || leaders[c->cause] == leader ? leader : 0;
    }
    for (unsigned i = 1; i <= LOG_CAUSE_COUNT; i++) {
        const unsigned cause = i % LOG_CAUSE_COUNT, count = counts[cause]; /* unknown comes last */
        left -= count;
        if (count == 0)
            continue;
        if (cause == LOG_CAUSE_TRANSFER && total > 1) {
            add(t, " %u %s.", count, plural(count, "was a transfer", "were transfers"));
            continue;
        }
        if (total == 1)
            t->text[strlen(t->text) - 1] = ':';
        if (count == total)
            add(t, "%s", total == 1 ? " " : " Each time, ");
        else if (count == 1)
            add(t, " Once, ");
        else
            add(t, " In %s%u, ", left == 0 ? "the other " : "", count);
        add_cause(t, s, cause, leaders[cause]);
        if (cause == LOG_CAUSE_OUTBID && challenger(s) != 0)
            add_words(t, s, ", after the follower @ had begun an election", challenger(s));
        add(t, ".");
    }
}

static struct phrase rounded(sim_ns time, enum rounding rounding)
{
    return phrase_estimate((double) time / 1e9, rounding);
}

struct sentence narrate_bounds(const struct outage *outage)
{
    struct sentence t = {""};
    if (outage->estimate == TIME_NONE)
        return t;
    if (outage->max == TIME_NONE && outage->min == 0)
        add(&t, "no bounds");
    else if (outage->max == TIME_NONE)
        add(&t, "at least %s", rounded(outage->min, ROUND_DOWN).text);
    else if (outage->min == 0)
        add(&t, "at most %s", rounded(outage->max, ROUND_UP).text);
    else
        add(&t, "%s to %s", rounded(outage->min, ROUND_DOWN).text,
            rounded(outage->max, ROUND_UP).text);
    return t;
}

/* Whether the estimate can stand without a condition. */
static bool is_sound(const struct outage *outage)
{
    return !outage->guessed && !outage->ambiguous;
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
    if (!is_sound(&p->outage))
        add(&t, "%s or earlier", narrate_time(s, p->to - p->outage.min).text);
    else
        add(&t, "about %s", narrate_time(s, p->from).text);
    return t;
}

struct sentence narrate_total(const struct story *s)
{
    struct sentence t = {""};
    const struct outage *total = &s->total;
    if (is_sound(total) && total->estimate > 0)
        add(&t, "about %s", rounded(total->estimate, ROUND_NEAREST).text);
    else if (total->min == 0 && total->max == TIME_NONE)
        add(&t, "an unknown time");
    else
        t = narrate_bounds(total);
    return t;
}

static void add_reason(struct sentence *t, const struct story *s, const struct log_event *e)
{
    const enum log_refusal refusal = log_pattern(s->log, e)->refusal;
    if (refusal == REFUSAL_NAME && e->parts[PART_VALUE] != 0)
        add(t, "the name %s did not resolve", s->log->names[e->parts[PART_VALUE]]);
    else
        add_words(t, s, log_refusals[refusal].sentence, 0);
}

struct sentence narrate_refusal(const struct story *s, const struct log_event *e)
{
    struct sentence t = {""};
    add_reason(&t, s, e);
    return t;
}

static void add_refusal(struct sentence *t, const struct story *s, const struct period *p)
{
    const struct log_event *e = p->refusal;
    if (e == NULL)
        return;
    add(t, "%s", t->text[0] != '\0' ? " " : "");
    if (p->failures > 0)
        add(t, "From %s on, %s failed: ", narrate_time(s, e->at).text,
            phrase_counted(p->failures, s->system->observer != NULL ? "failover" : "election")
                .text);
    else
        add(t, "At %s, %s reported that ", narrate_time(s, e->at).text, s->members[e->who].name);
    add_reason(t, s, e);
    if (p->voters_down > 0)
        add(t, ", and %s could not reach %s", s->members[e->who].name,
            phrase_counted(p->voters_down, "voter").text);
    add(t, " (%s).", narrate_place(s, e).text);
    /* Without missing voters, the votes may only have been split. */
    if (log_pattern(s->log, e)->hint != NULL && s->diagnosis.mistakes.count == 0
        && (log_pattern(s->log, e)->refusal != REFUSAL_VOTES || p->voters_down > 0))
        add(t, " %s", log_pattern(s->log, e)->hint);
}

struct sentence narrate_reason(const struct story *s, const struct period *p)
{
    struct sentence t = {""};
    const name_id leader = p->leadership != NULL ? p->leadership->member : 0;
    const char *other = p->other != 0 ? s->members[p->other].name : "Another member";
    switch (p->kind) {
    case PERIOD_OF_LEADERSHIP:
        add_words(&t, s, "@ was the leader.", leader);
        break;
    case PERIOD_OF_CHANGE:
        if (p->leadership->cause != LOG_CAUSE_UNKNOWN || p->refusal == NULL)
            t = narrate_cause(s, p->leadership);
        break;
    case PERIOD_OF_LAPSE:
        add(&t, "Inferred: ");
        add_cause(&t, s, LOG_CAUSE_SILENCE, leader);
        add(&t, ", and then returned to it.");
        break;
    case PERIOD_OF_OVERLAP:
        add(&t, "%s ", other);
        add_words(
            &t, s,
            p->state == PERIOD_TWO_LEADERS
                ? "ran as a second leader beside @."
                : "logged no step down; the logs do not tell whether it could write beside @.",
            leader);
        break;
    case PERIOD_OF_OBSTACLE:
        if (p->refusal == NULL)
            add_words(&t, s, "The logs do not tell who was the leader.", 0);
        break;
    }
    add_refusal(&t, s, p);
    return t;
}

/* The longest period of a state, or only of those with a refusal; or NULL. */
static const struct period *longest(const struct story *s, enum period_state state, bool refused)
{
    const struct period *best = NULL;
    for (const struct period *p = s->periods; p < s->periods + s->period_count; p++)
        if (p->state == state && (!refused || p->refusal != NULL)
            && (best == NULL || p->to - p->from > best->to - best->from))
            best = p;
    return best;
}

struct sentence narrate_overlap(const struct story *s)
{
    struct sentence t = {""};
    const double seconds = s->harms.of[HARM_TWO_WRITERS].seconds;
    bool at_least = false;
    for (uint32_t i = 0; i < s->period_count; i++)
        at_least |= s->periods[i].state == PERIOD_TWO_LEADERS && s->periods[i].at_least;
    add(&t, "%s%s", at_least ? "at least " : "",
        phrase_estimate(seconds, at_least ? ROUND_DOWN : ROUND_NEAREST).text);
    return t;
}

/* A leader that was cut off writes nothing until it meets its successor. Neither does a frozen
 * one. */
static void add_possible_overlap(struct sentence *t, const struct story *s)
{
    const struct period *best = NULL;
    for (const struct period *p = s->periods; p < s->periods + s->period_count; p++)
        if (p->state == PERIOD_UNKNOWN && p->kind == PERIOD_OF_OVERLAP
            && p->evidence[p->evidence_count - 1]->kind == LINE_SERVES
            && (best == NULL || p->to - p->from > best->to - best->from))
            best = p;
    if (best == NULL)
        return;
    const struct log_event *e = best->evidence[best->evidence_count - 1];
    add_words(t, s, "Two leaders may have run at once for up to ", 0);
    add(t, "%s: ", rounded(best->to - best->from, ROUND_UP).text);
    add_words(t, s, "@ became leader at ", best->leadership->member);
    add(t, "%s, and at %s, %s (%s). ", narrate_time(s, best->leadership->at).text,
        narrate_time(s, e->at).text, narrate_event(s, e).text, narrate_place(s, e).text);
    add_words(t, s, "But @ can also have been frozen. ", best->other);
}

static void add_two_leaders(struct sentence *t, const struct story *s)
{
    const struct harm *h = &s->harms.of[HARM_TWO_WRITERS];
    const struct period *p = longest(s, PERIOD_TWO_LEADERS, false);
    if (p == NULL) {
        add_possible_overlap(t, s);
        return;
    }
    add_words(t, s, "Two leaders ran at once for ", 0);
    add(t, "%s", narrate_overlap(s).text);
    if (h->count > 1)
        add(t, " in %s; the longest began at", phrase_counted(h->count, "period").text);
    add(t, "%s %s%s. %s ", h->count > 1 ? "" : ", from", narrate_time(s, p->from).text,
        p->open && h->count == 1 ? " to the end of the logs" : "", narrate_reason(s, p).text);
    if (p > s->periods && p[-1].state == PERIOD_UNKNOWN && p[-1].kind == PERIOD_OF_OVERLAP
        && p[-1].leadership == p->leadership)
        add(t, "If it ran all the time, that began at %s and lasted %s. ",
            narrate_time(s, p[-1].from).text, rounded(p->to - p[-1].from, ROUND_NEAREST).text);
}

static void add_total(struct sentence *t, const struct story *s)
{
    const struct harm *h = &s->harms.of[HARM_OUTAGE];
    const struct outage *total = &s->total;
    add(t, "The logs show %s ", narrate_total(s).text);
    add_words(t, s, "without a leader", 0);
    if (is_sound(total) && total->estimate > 0)
        add(t, " (%s)", narrate_bounds(total).text);
    if (h->count > 1)
        add(t, ", in %s", phrase_counted(h->count, "outage").text);
    if (total->guessed && narrate_has_estimate(s, total))
        add(t, ": about %s if you have the default timeouts",
            rounded(total->estimate, ROUND_NEAREST).text);
    else if (total->guessed && s->timing.setting != NULL)
        add(t, "; the length depends on %s", s->timing.setting);
    if (h->unfinished > 0)
        add(t, ". %s outage lasts from %s to the end of the logs",
            h->count > 1 ? "The last" : "This",
            narrate_start(s, &s->periods[s->period_count - 1]).text);
    add(t, ".");
}

static void add_outages(struct sentence *t, const struct story *s)
{
    const struct period *refused = longest(s, PERIOD_NO_LEADER, true);
    if (harms_have(&s->harms, HARM_OUTAGE)) {
        const struct period *last = &s->periods[s->period_count - 1];
        add_total(t, s);
        if (refused != NULL)
            add_refusal(t, s, refused);
        add(t, " Stalls without an election are not in this total");
        if (s->untimed > 0)
            add(t, ", nor %s %s whose outage the logs do not tell", plural(s->untimed, "is", "are"),
                phrase_counted(s->untimed, "change").text);
        if (s->leaderless && last->state == PERIOD_UNKNOWN && last->to - last->from >= SECOND) {
            add(t, ", nor are the last %s, ", rounded(last->to - last->from, ROUND_NEAREST).text);
            add_words(t, s, "in which the logs show no leader", 0);
        }
        add(t, ". ");
    }
    if (refused == NULL && (refused = longest(s, PERIOD_UNKNOWN, true)) != NULL) {
        struct sentence refusal = {""};
        add_refusal(&refusal, s, refused);
        add(t, "%s %s", refusal.text,
            refused->open && s->system->observer != NULL ? "No failover follows. " : "");
    }
}

static void add_changes(struct sentence *t, const struct story *s)
{
    const uint32_t changes = story_changes(s);
    const bool troubled = s->leaderless || harms_have(&s->harms, HARM_TWO_WRITERS);
    const bool handed_over
        = s->ending.cause == LOG_CAUSE_TAKEOVER || s->ending.cause == LOG_CAUSE_TRANSFER;
    const struct phrase span = rounded(s->log->end - s->log->begin, ROUND_NEAREST);
    if (changes > 0) {
        add(t, "%s%s", s->partial ? "At least " : "", phrase_counted(changes, "change").text);
        add_words(t, s, " of leader", 0);
    } else if (s->leadership_count == 0) {
        add_words(t, s, "The logs name no leader", 0);
    } else if (handed_over || troubled) {
        add_words(t, s,
                  handed_over ? "The logs do not name the successor of @."
                              : "The logs show no successor of @.",
                  s->leaderships->member);
        return;
    } else {
        add_words(t, s, "The logs show only one leader, @,", s->leaderships->member);
    }
    add(t, " in %s.", span.text);
    add_causes(t, s);
}

struct sentence narrate_answer(const struct story *s)
{
    struct sentence t = {""};
    add(&t, "%s", s->log->is_excerpt ? narrate_excerpt(s) : narrate_mistakes(s));
    if (s->log->is_excerpt)
        return t;
    add_two_leaders(&t, s);
    add_outages(&t, s);
    add_changes(&t, s);
    if (s->ending.cause != LOG_CAUSE_UNKNOWN) {
        add(&t, " At the end, ");
        add_cause(&t, s, s->ending.cause, s->ending.predecessor);
        add(&t, ".");
    } else if (s->ending.decisive != NULL && s->periods[s->period_count - 1].refusal == NULL) {
        add(&t, " At %s, %s.", narrate_time(s, s->ending.decisive->at).text,
            narrate_event(s, s->ending.decisive).text);
    }
    if (s->clocks_differ)
        add(&t, " The clocks contradict each other.");
    const char *hints = narrate_hints(s);
    add(&t, "%s", hints);
    if (story_changes(s) > 0 || harms_have(&s->harms, HARM_OUTAGE) || *hints != '\0'
        || s->diagnosis.trouble != TROUBLE_NONE)
        return t;
    add(&t, " Stalls without an election do not show.");
    if (s->log->unmatched.count > 0)
        add(&t, " %s", log_warnings(s->log));
    return t;
}

struct sentence narrate_scope(const struct story *s)
{
    struct sentence t = {""};
    char begin[STAMP_TEXT_MAX], end[STAMP_TEXT_MAX];
    (void) stamp_write(begin, s->log->begin);
    (void) stamp_write(end, s->log->end);
    begin[STAMP_CLOCK - 1] = end[STAMP_CLOCK - 1] = ' ';
    end[STAMP_CLOCK + 8] = '\0';
    add(&t, "%s", s->system->system.name);
    if (s->log->group != NULL)
        add(&t, " (%s)", s->log->group);
    if (s->log->end == 0)
        return t;
    add(&t, ", from %.19s to %s UTC", begin,
        end + (memcmp(begin, end, STAMP_CLOCK) == 0 ? STAMP_CLOCK : 0));
    return t;
}

struct sentence narrate_time(const struct story *s, sim_ns at)
{
    struct sentence t = {""};
    char text[STAMP_TEXT_MAX];
    (void) stamp_write(text, at);
    if (s->log->end - s->log->begin > 12 * HOUR)
        add(&t, "%.5s ", text + 5);
    add(&t, "%.*s", (s->log->lacks & STAMP_WHOLE_SECONDS) != 0 ? 8 : 12, text + STAMP_CLOCK);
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
    add(&t, "%s%s", c->exact ? "" : "by ", narrate_time(s, c->at).text);
    return t;
}

bool narrate_is_estimated(const struct leadership *c)
{
    return !c->overlaps && (c->vacant_late || c->outage.end != c->at);
}

struct sentence narrate_outage(const struct story *s, const struct leadership *c)
{
    struct sentence t = {""};
    const sim_ns estimate = c->outage.estimate;
    const bool coarse = (s->log->lacks & STAMP_WHOLE_SECONDS) != 0;
    if (!narrate_has_estimate(s, &c->outage) || c->member == 0)
        add(&t, "%s", c->cause == LOG_CAUSE_STARTUP ? "" : "?");
    else if (c->overlaps)
        add(&t, "none");
    else if (coarse && estimate < SECOND)
        add(&t, "%s", c->vacant_late ? "~ 1 s" : "< 1 s");
    else if (narrate_is_estimated(c))
        add(&t, "~ %s", rounded(estimate, ROUND_NEAREST).text);
    else
        add(&t, "%s", phrase_time(estimate).text);
    return t;
}

struct sentence narrate_cause(const struct story *s, const struct leadership *c)
{
    struct sentence t = {""};
    if (c->cause != LOG_CAUSE_UNKNOWN)
        add(&t, "%s: ", c->inferred ? "Inferred" : "Logged");
    if (c == s->leaderships && !c->exact)
        add(&t, "the logs do not show this election");
    else
        add_cause(&t, s, c->cause, c->predecessor);
    if (c->stall != NULL)
        add(&t, "; its log measures a stall of %s", phrase_time(c->stall->number).text);
    add(&t, ".");
    t.text[0] = (char) toupper((unsigned char) t.text[0]);
    return t;
}

struct sentence narrate_place(const struct story *s, const struct log_event *e)
{
    struct sentence t = {""};
    add(&t, "%s:%u", log_file_name(s->log, e), e->line);
    return t;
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
    add(&t, "%s ", s->members[e->who].name);
    enum line_kind kind = e->kind;
    if (e->peer == e->who && (kind == LINE_FOLLOWS || kind == LINE_LEAVES))
        kind = kind == LINE_FOLLOWS ? LINE_SERVES : LINE_HAD_LED;
    add_words(&t, s, line_kinds[kind].says, e->peer);
    if (log_pattern(s->log, e)->refusal != REFUSAL_NONE && kind != LINE_TIMES_OUT) {
        add(&t, ": ");
        add_reason(&t, s, e);
    }
    if ((e->kind == LINE_SLOW_DISK || e->kind == LINE_LATE) && e->number > 0) {
        add(&t, " %s %s", e->kind == LINE_LATE ? "by" : "for", phrase_time(e->number).text);
    }
    return t;
}

struct sentence narrate_state(const struct story *s, const struct period *p)
{
    static const char *const words[PERIOD_STATE_COUNT]
        = {"One leader", "No leader", "Two leaders", "Unknown"};
    struct sentence t = {""};
    add_words(&t, s, words[p->state], 0);
    return t;
}
