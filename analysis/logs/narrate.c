#include "analysis/logs/narrate.h"

#include <ctype.h>
#include <inttypes.h>
#include <string.h>

#include "analysis/base/grid.h"
#include "analysis/base/phrase.h"
#include "analysis/harm/words.h"
#include "scenarios/language/text/wording.h"

#define ROWS_SHOWN 40u
#define CHAPTERS_SHOWN 8u
#define PERIODS_SHOWN 2u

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
    text = wording_text(words, &s->wording, text);
    const char *at = strchr(text, '@');
    if (at == NULL)
        add(t, "%s", text);
    else
        add(t, "%.*s%s%s", (int) (at - text), text,
            member != 0 ? s->members[member].name : wording_text(leader, &s->wording, "the leader"),
            at + 1);
}

/* ---- Sentences ------------------------------------------------------------------------------- */

static void add_cause(struct sentence *t, const struct story *s, enum log_cause cause,
                      name_id leader)
{
    if (cause == LOG_CAUSE_SILENCE && s->system->observer != NULL) {
        add(t, "the %ss ", s->system->observer);
        add_words(t, s, "stopped hearing @", leader);
    } else {
        add_words(t, s, log_causes[cause].sentence, leader);
    }
}

/* The follower that stood last before each leader that a higher term deposed; 0 unless it is always
 * the same one. */
static name_id challenger(const struct story *s)
{
    name_id found = 0;
    for (const struct chapter *c = s->chapters; c < s->chapters + s->chapter_count; c++) {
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
    for (const struct chapter *c = s->chapters; c < s->chapters + s->chapter_count; c++) {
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

static void add_reason(struct sentence *t, const struct story *s, const struct log_event *e)
{
    const enum log_refusal refusal = story_pattern(s, e)->refusal;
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
    if (story_pattern(s, e)->hint != NULL && s->diagnosis.mistakes.count == 0
        && (story_pattern(s, e)->refusal != REFUSAL_VOTES || p->voters_down > 0))
        add(t, " %s", story_pattern(s, e)->hint);
}

struct sentence narrate_reason(const struct story *s, const struct period *p)
{
    struct sentence t = {""};
    const name_id leader = p->chapter != NULL ? p->chapter->member : 0;
    const char *other = p->other != 0 ? s->members[p->other].name : "Another member";
    switch (p->kind) {
    case PERIOD_OF_LEADERSHIP:
        add_words(&t, s, "@ was the leader.", leader);
        break;
    case PERIOD_OF_CHANGE:
        if (p->chapter->cause != LOG_CAUSE_UNKNOWN || p->refusal == NULL)
            t = narrate_cause(s, p->chapter);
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
                : "had not stepped down; the logs do not tell whether it could write beside @.",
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

static void add_two_leaders(struct sentence *t, const struct story *s)
{
    const struct harm *h = &s->harms.of[HARM_TWO_WRITERS];
    const struct period *p = longest(s, PERIOD_TWO_LEADERS, false);
    if (p == NULL)
        return;
    add_words(t, s, "Two leaders ran at once for ", 0);
    add(t, "%s", narrate_overlap(s).text);
    if (h->count > 1)
        add(t, " in %s; the longest began at", phrase_counted(h->count, "period").text);
    add(t, "%s %s%s. %s ", h->count > 1 ? "" : ", from", narrate_time(s, p->from).text,
        p->open && h->count == 1 ? " to the end of the logs" : "", narrate_reason(s, p).text);
    if (p > s->periods && p[-1].state == PERIOD_UNKNOWN && p[-1].kind == PERIOD_OF_OVERLAP
        && p[-1].chapter == p->chapter)
        add(t, "If it ran all the time, that began at %s and lasted %s. ",
            narrate_time(s, p[-1].from).text, rounded(p->to - p[-1].from, ROUND_NEAREST).text);
}

static void add_outages(struct sentence *t, const struct story *s)
{
    const struct harm *h = &s->harms.of[HARM_OUTAGE];
    const struct period *refused = longest(s, PERIOD_NO_LEADER, true);
    if (h->count > 0) {
        const struct period *last = &s->periods[s->period_count - 1];
        const bool vague = s->timing.only_limited && s->total.max != TIME_NONE
                           && s->total.estimate > s->total.min + s->total.min / 3;
        if (vague)
            add(t, "The logs show %s ", narrate_bounds(&s->total).text);
        else if (s->total.estimate > 0)
            add(t, "The logs show about %s ", rounded(s->total.estimate, ROUND_NEAREST).text);
        else
            add(t, "The logs show a moment ");
        add_words(t, s, "without a leader", 0);
        if (!vague)
            add(t, " (%s)", narrate_bounds(&s->total).text);
        if (h->count > 1)
            add(t, ", in %s", phrase_counted(h->count, "outage").text);
        if (h->unfinished > 0 && vague)
            add_words(t, s, ". The logs end without a leader", 0);
        else if (h->unfinished > 0)
            add(t, ". %s outage began at about %.*s, and lasts to the end of the logs",
                h->count > 1 ? "The last" : "This", s->end - s->begin > 12 * HOUR ? 14 : 8,
                narrate_time(s, last->from).text);
        add(t, ".");
        if (refused != NULL)
            add_refusal(t, s, refused);
        add(t, " Stalls without an election are not in this total");
        if (s->untimed > 0)
            add(t, ", nor %s %s whose outage the logs do not tell", plural(s->untimed, "is", "are"),
                phrase_counted(s->untimed, "change").text);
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
    if (changes > 0)
        add(t, "%s%s", s->partial ? "At least " : "", phrase_counted(changes, "change").text);
    add_words(t, s,
              changes > 0             ? " of leader in "
              : s->chapter_count == 0 ? "The logs name no leader in "
              : s->ending.cause == LOG_CAUSE_TAKEOVER || s->ending.cause == LOG_CAUSE_TRANSFER
                  ? "The logs do not name the successor of @ in "
              : troubled ? "The logs show no successor of @ in "
                         : "The logs show only one leader, @, in ",
              s->chapters->member);
    add(t, "%s.", rounded(s->end - s->begin, ROUND_NEAREST).text);
    add_causes(t, s);
}

struct sentence narrate_answer(const struct story *s)
{
    struct sentence t = {""};
    add(&t, "%s", s->is_excerpt ? narrate_excerpt(s) : narrate_mistakes(s));
    if (s->is_excerpt)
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
        add(&t, " %s", story_warnings(s->log));
    return t;
}

struct sentence narrate_scope(const struct story *s)
{
    struct sentence t = {""};
    char begin[STAMP_TEXT_MAX], end[STAMP_TEXT_MAX];
    (void) stamp_write(begin, s->begin);
    (void) stamp_write(end, s->end);
    begin[STAMP_CLOCK - 1] = end[STAMP_CLOCK - 1] = ' ';
    end[STAMP_CLOCK + 8] = '\0';
    add(&t, "%s", s->system->system.name);
    if (s->group != NULL)
        add(&t, " (%s)", s->group);
    if (s->end == 0)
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
    if (s->end - s->begin > 12 * HOUR)
        add(&t, "%.5s ", text + 5);
    add(&t, "%.*s", (s->lacks & STAMP_WHOLE_SECONDS) != 0 ? 8 : 12, text + STAMP_CLOCK);
    return t;
}

struct sentence narrate_second(const struct story *s, sim_ns at)
{
    struct sentence t = narrate_time(s, at);
    t.text[strcspn(t.text, ".")] = '\0';
    return t;
}

struct sentence narrate_begin(const struct story *s, const struct chapter *c)
{
    struct sentence t = {""};
    add(&t, "%s%s", c->exact ? "" : "by ", narrate_time(s, c->at).text);
    return t;
}

static bool is_estimated(const struct chapter *c)
{
    return !c->overlaps && (c->vacant_late || c->outage.end != c->at);
}

struct sentence narrate_outage(const struct story *s, const struct chapter *c)
{
    struct sentence t = {""};
    const sim_ns estimate = c->outage.estimate;
    const bool coarse = (s->lacks & STAMP_WHOLE_SECONDS) != 0;
    if (estimate == TIME_NONE || c->member == 0)
        add(&t, "%s", c->cause == LOG_CAUSE_STARTUP ? "" : "?");
    else if (c->overlaps)
        add(&t, "none");
    else if (coarse && estimate < SECOND)
        add(&t, "%s", c->vacant_late ? "~ 1 s" : "< 1 s");
    else if (is_estimated(c))
        add(&t, "~ %s", rounded(estimate, ROUND_NEAREST).text);
    else
        add(&t, "%s", phrase_time(estimate).text);
    return t;
}

struct sentence narrate_cause(const struct story *s, const struct chapter *c)
{
    struct sentence t = {""};
    if (c->cause != LOG_CAUSE_UNKNOWN)
        add(&t, "%s: ", c->inferred ? "Inferred" : "Logged");
    if (c == s->chapters && !c->exact)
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
    add(&t, "%s:%u", story_file(s, e), e->line);
    return t;
}

struct sentence narrate_event(const struct story *s, const struct log_event *e)
{
    struct sentence t = {""};
    add(&t, "%s ", s->members[e->who].name);
    enum line_kind kind = e->kind;
    if (e->peer == e->who && (kind == LINE_FOLLOWS || kind == LINE_LEAVES))
        kind = kind == LINE_FOLLOWS ? LINE_SERVES : LINE_HAD_LED;
    add_words(&t, s, line_kinds[kind].says, e->peer);
    if (story_pattern(s, e)->refusal != REFUSAL_NONE && kind != LINE_TIMES_OUT) {
        add(&t, ": ");
        add_reason(&t, s, e);
    }
    if ((e->kind == LINE_SLOW_DISK || e->kind == LINE_LATE) && e->number > 0) {
        add(&t, " %s %s", e->kind == LINE_LATE ? "by" : "for", phrase_time(e->number).text);
    }
    return t;
}

/* ---- The terminal ---------------------------------------------------------------------------- */

static void write_table(FILE *out, const struct story *s, uint32_t rows, int columns)
{
    char leader[WORDING_TEXT_MAX], term[WORDING_TEXT_MAX];
    struct grid g = {.arena = s->log->arena, .alignment = "rlrrrll", .heading_count = 1};
    GRID_ROW(&g, "from", wording_text(leader, &s->wording, "leader"),
             wording_text(term, &s->wording, "term"), "outage", "bounds", "cause", "see");
    for (const struct chapter *c = s->chapters; c < s->chapters + rows; c++)
        GRID_ROW(&g, narrate_begin(s, c).text, s->members[c->member].name,
                 c->term != NO_TERM ? phrase_format("%" PRId64, c->term).text : "",
                 narrate_outage(s, c).text, is_estimated(c) ? narrate_bounds(&c->outage).text : "",
                 log_causes[c->cause].name, narrate_place(s, c->decisive).text);
    grid_write_text(out, &g, columns);
}

static void write_evidence(FILE *out, const struct story *s,
                           const struct log_event *const *evidence, unsigned count)
{
    for (unsigned i = 0; i < count; i++)
        fprintf(out, "  %s  %s (%s)\n", narrate_time(s, evidence[i]->at).text,
                narrate_event(s, evidence[i]).text, narrate_place(s, evidence[i]).text);
}

struct sentence narrate_state(const struct story *s, const struct period *p)
{
    static const char *const words[PERIOD_STATE_COUNT]
        = {"One leader", "No leader", "Two leaders", "Unknown"};
    struct sentence t = {""};
    add_words(&t, s, words[p->state], 0);
    return t;
}

/* The periods that the rows of the changes do not tell. True: some are left out. */
static bool write_periods(FILE *out, const struct story *s, bool all)
{
    unsigned told[PERIOD_STATE_COUNT] = {0};
    bool shortened = false;
    for (const struct period *p = s->periods; p < s->periods + s->period_count; p++) {
        const bool ends = p->kind == PERIOD_OF_CHANGE && p->open && p->state == PERIOD_NO_LEADER;
        if (p->kind != PERIOD_OF_LAPSE && p->kind != PERIOD_OF_OVERLAP && p->refusal == NULL
            && !ends)
            continue;
        if (!all && !p->open && told[p->state]++ >= PERIODS_SHOWN) {
            shortened = true;
            continue;
        }
        fprintf(out, "\n%s from %s%s to %s", narrate_state(s, p).text,
                p->state == PERIOD_NO_LEADER ? "about " : "", narrate_time(s, p->from).text,
                p->open ? "the end" : narrate_time(s, p->to).text);
        if (p->state == PERIOD_NO_LEADER)
            fprintf(out, " (%s)", narrate_bounds(&p->outage).text);
        fprintf(out, ". %s\n", narrate_reason(s, p).text);
        write_evidence(out, s, p->evidence, p->evidence_count);
    }
    return shortened;
}

static void narrate_chapter(FILE *out, const struct story *s, const struct chapter *c)
{
    if (c->member == 0)
        wording_put(out, &s->wording, "\nThe logs end without a known leader. ");
    else
        wording_print(out, &s->wording, "\n%s is the leader %s%s. ", s->members[c->member].name,
                      c->exact ? "from " : "", narrate_begin(s, c).text);
    fprintf(out, "%s\n", narrate_cause(s, c).text);
    write_evidence(out, s, c->evidence, c->evidence_count);
}

void narrate_story(FILE *out, const struct story *s, bool all, int columns)
{
    const uint32_t rows = all || s->chapter_count <= ROWS_SHOWN ? s->chapter_count : ROWS_SHOWN;
    fprintf(out, "%s\n", narrate_answer(s).text);
    if (!s->is_excerpt)
        fprintf(out, "\n%s\n", narrate_scope(s).text);
    if (rows > 0) {
        write_table(out, s, rows, columns);
        if (rows < s->chapter_count)
            fprintf(out, "… and %u more\n", s->chapter_count - rows);
        wording_put(out, &s->wording, narrate_legend);
        fputc('\n', out);
    }
    bool told[LOG_CAUSE_COUNT] = {0}, shortened = write_periods(out, s, all);
    for (const struct chapter *c = s->chapters; c < s->chapters + s->chapter_count; c++) {
        if (!all && !story_is_change(s, c))
            continue;
        if (all || s->chapter_count <= CHAPTERS_SHOWN || !told[c->cause])
            narrate_chapter(out, s, c);
        else
            shortened = true;
        told[c->cause] = true;
    }
    const struct period *last = s->leaderless ? &s->periods[s->period_count - 1] : NULL;
    if (last != NULL && last->state != PERIOD_NO_LEADER && last->refusal == NULL)
        narrate_chapter(out, s, &s->ending);
    if (shortened || s->note_count > 0)
        fputc('\n', out);
    if (shortened)
        fputs("Only the first case of each kind is explained above; --all explains every change "
              "and period.\n",
              out);
    for (unsigned i = 0; i < s->note_count; i++)
        fprintf(out, "%s\n", s->notes[i]);
}
