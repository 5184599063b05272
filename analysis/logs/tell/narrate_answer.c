/* The first paragraph of a story: the worst harm, why it lasted, the changes, and the members. */
#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/harm/words.h"
#include "analysis/logs/tell/narrate.h"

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
        const bool is_follower = e->who != c->predecessor && e->who != 0;
        if (e->kind != LINE_STANDS || !is_follower || (found != 0 && found != e->who))
            return 0;
        found = e->who;
    }
    return found;
}

static void add_causes(struct sentence *t, const struct story *s)
{
    uint32_t counts[LOG_CAUSE_COUNT] = {0}, total = story_changes(s), left = total;
    name_id leaders[LOG_CAUSE_COUNT] = {0};
    for (uint32_t i = 0; i < s->leadership_count + s->ends_in_change; i++) {
        const struct leadership *c = i < s->leadership_count ? &s->leaderships[i] : &s->ending;
        const name_id leader = c->predecessor;
        if (c != &s->ending && (!story_is_change(s, c) || story_is_restart(s, c)))
            continue;
        leaders[c->cause] = counts[c->cause]++ == 0 || leaders[c->cause] == leader ? leader : 0;
    }
    for (unsigned i = 1; i <= LOG_CAUSE_COUNT; i++) {
        const unsigned cause = i % LOG_CAUSE_COUNT, count = counts[cause]; /* unknown comes last */
        left -= count;
        if (count == 0)
            continue;
        if (cause == LOG_CAUSE_TRANSFER && total > 1) {
            sentence_add(t, " %u %s.", count, plural(count, "was a transfer", "were transfers"));
            continue;
        }
        if (total == 1)
            t->text[strlen(t->text) - 1] = ':';
        if (count == total)
            sentence_add(t, "%s", total == 1 ? " " : " Each time, ");
        else if (count == 1)
            sentence_add(t, " Once, ");
        else
            sentence_add(t, " In %s%u, ", left == 0 ? "the other " : "", count);
        sentence_add_cause(t, s, cause, leaders[cause]);
        if (cause == LOG_CAUSE_OUTBID && challenger(s) != 0)
            sentence_add_words(t, s, ", after @ had begun an election as a follower",
                               challenger(s));
        sentence_add(t, ".");
    }
}

static bool is_longer(const struct period *p, const struct period *than)
{
    return than == NULL || p->to - p->from > than->to - than->from;
}

/* The longest period of a state, or only of those with a refusal; or NULL. */
static const struct period *longest(const struct story *s, enum period_state state, bool refused)
{
    const struct period *best = NULL;
    for (const struct period *p = s->periods; p < s->periods + s->period_count; p++)
        if (p->state == state && (!refused || p->refusal != NULL) && is_longer(p, best))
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
    sentence_add(&t, "%s%s", at_least ? "at least " : "",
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
            && p->evidence[p->evidence_count - 1]->kind == LINE_SERVES && is_longer(p, best))
            best = p;
    if (best == NULL)
        return;
    const struct log_event *e = best->evidence[best->evidence_count - 1];
    sentence_add_words(t, s, "Two leaders may have run at once for up to ", 0);
    sentence_add(t, "%s: ", narrate_length(best->to - best->from, ROUND_UP).text);
    sentence_add_words(t, s, "@ became leader at ", best->leadership->member);
    sentence_add(t, "%s, and at %s, %s (%s). ", narrate_time(s, best->leadership->at).text,
                 narrate_time(s, e->at).text, narrate_event(s, e).text, narrate_place(s, e).text);
    sentence_add_words(t, s, "But @ can also have been frozen. ", best->other);
}

static void add_two_leaders(struct sentence *t, const struct story *s)
{
    const struct harm *h = &s->harms.of[HARM_TWO_WRITERS];
    const struct period *p = longest(s, PERIOD_TWO_LEADERS, false);
    if (p == NULL) {
        add_possible_overlap(t, s);
        return;
    }
    sentence_add_words(t, s, "Two leaders ran at once for ", 0);
    sentence_add(t, "%s", narrate_overlap(s).text);
    if (h->count > 1)
        sentence_add(t, " in %s; the longest began at", phrase_counted(h->count, "period").text);
    sentence_add(t, "%s %s%s. %s ", h->count > 1 ? "" : ", from", narrate_time(s, p->from).text,
                 p->open && h->count == 1 ? " to the end of the logs" : "",
                 narrate_reason(s, p).text);
    if (p > s->periods && p[-1].state == PERIOD_UNKNOWN && p[-1].kind == PERIOD_OF_OVERLAP
        && p[-1].leadership == p->leadership)
        sentence_add(t, "If it ran all the time, that began at %s and lasted %s. ",
                     narrate_time(s, p[-1].from).text,
                     narrate_length(p->to - p[-1].from, ROUND_NEAREST).text);
}

static void add_total(struct sentence *t, const struct story *s)
{
    const struct harm *h = &s->harms.of[HARM_OUTAGE];
    const struct outage *total = &s->total;
    sentence_add(t, "The logs show %s ", narrate_total(s).text);
    sentence_add_words(t, s, "without a leader", 0);
    if (outage_is_sound(total) && total->estimate > 0)
        sentence_add(t, " (%s)", narrate_bounds(total).text);
    if (h->count > 1)
        sentence_add(t, ", in %s", phrase_counted(h->count, "outage").text);
    if (total->guessed && narrate_has_estimate(s, total))
        sentence_add(t, ": about %s if you have the default timeouts",
                     narrate_length(total->estimate, ROUND_NEAREST).text);
    else if (total->guessed && s->timing.setting != NULL)
        sentence_add(t, "; the length depends on %s", s->timing.setting);
    if (h->unfinished > 0)
        sentence_add(t, ". %s outage lasts from %s to the end of the logs",
                     h->count > 1 ? "The last" : "This",
                     narrate_start(s, &s->periods[s->period_count - 1]).text);
    sentence_add(t, ".");
}

const struct period *narrate_main_shortage(const struct story *s)
{
    const struct period *best = NULL;
    for (uint32_t i = 0; i < s->short_count; i++) {
        const struct period *p = s->short_periods[i];
        if (p->open || is_longer(p, best))
            best = p;
    }
    return best;
}

/* The time at the end in which the logs show no leader, but do not prove that there was none. */
static const struct period *unproven_end(const struct story *s)
{
    if (!s->leaderless || s->ends_in_change || s->ending.cause == LOG_CAUSE_TAKEOVER)
        return NULL;
    const struct period *last = &s->periods[s->period_count - 1];
    return last->state == PERIOD_UNKNOWN && last->to - last->from >= SECOND ? last : NULL;
}

static void add_outages(struct sentence *t, const struct story *s)
{
    const struct period *refused = longest(s, PERIOD_NO_LEADER, true), *end = unproven_end(s);
    const struct period *lacking = narrate_main_shortage(s);
    const bool has_total = harms_have(&s->harms, HARM_OUTAGE);
    if (has_total)
        add_total(t, s);
    if (end != NULL && s->leadership_count > 0 && s->diagnosis.period != end) {
        sentence_add_words(
            t, s, has_total ? " Besides, they show no leader" : "The logs show no leader", 0);
        sentence_add(t, " from %s on.", narrate_second(s, end->from).text);
    }
    if (lacking != NULL)
        sentence_add(t, "%s%s", sentence_separator(t), narrate_shortage(s, lacking->shortage));
    refused = refused != NULL ? refused : longest(s, PERIOD_UNKNOWN, true);
    if (refused != NULL && refused != lacking)
        sentence_add_refusal(t, s, refused);
    if (refused != NULL && refused->state == PERIOD_UNKNOWN && refused->open
        && s->system->observer != NULL)
        sentence_add(t, " No failover follows.");
    if (has_total)
        sentence_add(t, " Stalls without an election are not in the total");
    if (has_total && s->untimed > 0)
        sentence_add(t, ", nor %s %s whose outage the logs do not tell",
                     plural(s->untimed, "is", "are"), phrase_counted(s->untimed, "change").text);
    sentence_add(t, "%s", has_total ? "." : "");
    sentence_add(t, "%s", sentence_separator(t));
}

static void add_changes(struct sentence *t, const struct story *s)
{
    const uint32_t changes = story_changes(s);
    const bool troubled = s->leaderless || harms_have(&s->harms, HARM_TWO_WRITERS);

    const struct phrase span = narrate_length(s->log->end - s->log->begin, ROUND_NEAREST);
    if (changes > 0) {
        sentence_add(t, "%s%s", s->partial ? "At least " : "",
                     phrase_counted(changes, "change").text);
        sentence_add_words(t, s, " of leader", 0);
    } else if (s->leadership_count == 0) {
        sentence_add_words(t, s, "The logs name no leader", 0);
    } else if (troubled) {
        sentence_add_words(t, s,
                           s->ending.cause == LOG_CAUSE_TAKEOVER
                               ? "The logs do not name the successor of @."
                               : "The logs show no successor of @.",
                           s->leaderships->member);
        return;
    } else {
        sentence_add_words(t, s, "The logs show only one leader, @,", s->leaderships->member);
    }
    sentence_add(t, " in %s.", span.text);
    add_causes(t, s);
}

static void add_ending(struct sentence *t, const struct story *s)
{
    const struct leadership *end = &s->ending;
    if (s->ends_in_change) {
        sentence_add(t, " The logs end before they name the %ssuccessor.",
                     story_changes(s) > 1 ? "last " : "");
    } else if (end->cause != LOG_CAUSE_UNKNOWN) {
        sentence_add(t, "%sAt %s, ", sentence_separator(t),
                     end->inferred ? "the end" : narrate_second(s, end->noticed).text);
        sentence_add_cause(t, s, end->cause, end->predecessor);
        sentence_add(t, ".");
    } else if (end->decisive != NULL && s->periods[s->period_count - 1].refusal == NULL) {
        sentence_add(t, "%sAt %s, %s.", sentence_separator(t),
                     narrate_time(s, end->decisive->at).text, narrate_event(s, end->decisive).text);
    }
}

struct sentence narrate_answer(const struct story *s)
{
    if (s->log->is_excerpt)
        return narrate_sentences(narrate_excerpt(s));
    struct sentence t = {""};
    const char *signs = narrate_warning_signs(s), *hints = narrate_hints(s);
    const bool has_harm = harms_worst(&s->harms) != HARM_COUNT || s->leaderless;
    sentence_add(&t, "%s%s", narrate_mistakes(s), has_harm ? "" : signs);
    add_two_leaders(&t, s);
    add_outages(&t, s);
    sentence_add(&t, "%s", has_harm ? signs : "");
    add_changes(&t, s);
    add_ending(&t, s);
    if (s->clocks_differ)
        sentence_add(&t, " The clocks contradict each other.");
    sentence_add(&t, "%s%s", narrate_members(s), hints);
    if (!has_harm && *hints == '\0' && s->diagnosis.trouble == TROUBLE_NONE) {
        sentence_add(&t, " Stalls without an election do not show.");
        if (s->log->unmatched.count > 0 && s->diagnosis.own_warning == NULL)
            sentence_add(&t, " %s", log_warnings(s->log));
    }
    return narrate_sentences(t.text);
}
