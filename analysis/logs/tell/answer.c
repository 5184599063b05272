/* The first paragraph of a story: the impact, the cause, and the next step. */
#include "analysis/logs/tell/words.h"

/* ---- The impact ------------------------------------------------------------------------------ */

static void say_two_leaders(struct sentence *t, const struct story *s)
{
    const struct period *p = story_longest(s, PERIOD_TWO_LEADERS), *maybe = NULL;
    const uint64_t count = s->harms.of[HARM_TWO_WRITERS].count;
    if (p != NULL) {
        say(t, s, "Two leaders ran at once for %s", words_overlap(s).text);
        if (count > 1)
            say_on(t, s, " in %s; the longest began at", phrase_counted(count, "period").text);
        say_on(t, s, "%s %s%s: %s beside %s.", count > 1 ? "" : ", from",
               words_second(s, p->from).text, p->open ? " to the end of the logs" : "",
               p->other != 0 ? s->members[p->other].title : "another member",
               s->members[p->leadership->member].title);
        return;
    }
    /* A leader that was cut off writes nothing until it meets its successor, like a frozen one. */
    for (p = s->periods; p < s->periods + s->period_count; p++)
        if (p->kind == PERIOD_OF_OVERLAP
            && event_is(p->evidence.list[p->evidence.count - 1], KIND(SERVES))
            && (maybe == NULL || p->to - p->from > maybe->to - maybe->from))
            maybe = p;
    if (maybe != NULL)
        say(t, s, "Two leaders may have run at once for up to %s from %s, unless %s was frozen.",
            words_length(maybe->to - maybe->from, ROUND_UP).text, words_second(s, maybe->from).text,
            s->members[maybe->other].title);
}

static void say_outages(struct sentence *t, const struct story *s)
{
    const struct harm *h = &s->harms.of[HARM_OUTAGE];
    const struct outage *total = &s->total;
    say(t, s, "The logs show %s without a leader", words_total(s).text);
    if (!total->guessed && !total->ambiguous && total->estimate > 0)
        say_on(t, s, " (%s)", words_bounds(total).text);
    if (h->count > 1)
        say_on(t, s, ", in %s", phrase_counted(h->count, "outage").text);
    if (total->guessed && outage_has_estimate(s, total))
        say_on(t, s, ": about %s if you have the default timeouts",
               words_length(total->estimate, ROUND_NEAREST).text);
    if (h->unfinished > 0)
        say_on(t, s, ". %s outage lasts from %s to the end of the logs",
               h->count > 1 ? "The last" : "This", words_start(s, s->last).text);
    say_on(t, s, ".");
}

/* " in 90 s"; nothing if the lines are from one moment. */
static struct phrase span_of(const struct story *s)
{
    const sim_ns span = s->log->end - s->log->begin;
    return phrase_format("%s%s", span >= SECOND ? " in " : "",
                         span >= SECOND ? words_length(span, ROUND_NEAREST).text : "");
}

static void say_impact(struct sentence *t, const struct story *s)
{
    const bool has_outage = harms_have(&s->harms, HARM_OUTAGE);
    const bool is_replaced = s->ends_in_change || s->ending->cause == LOG_CAUSE_TAKEOVER;
    say_two_leaders(t, s);
    if (has_outage)
        say_outages(t, s);
    if (s->ending->old == NULL && !has_outage)
        say(t, s, "The logs name no leader%s.", span_of(s).text);
    else if (s->lone_witness != 0 && s->last->state == PERIOD_UNKNOWN && !is_replaced)
        say(t, s,
            "%s found no leader from %s on. No line tells whether most other members were down, or "
            "still had a leader.",
            s->members[s->lone_witness].title, words_second(s, s->leaderless_since).text);
    else if (s->leaderless && s->last->state == PERIOD_UNKNOWN && !is_replaced)
        say(t, s, "%s show no leader from %s on.", has_outage ? "Besides, they" : "The logs",
            words_second(s, s->leaderless_since).text);
    else if (!story_has_harm(s) && (story_is_short(s) || s->is_broken || story_has_warning_sign(s)))
        say(t, s, "The logs show no successor of %s%s.", s->members[s->leaderships->member].title,
            story_is_short(s) ? ", but are too short to show that the cluster is stable" : "");
    else if (!story_has_harm(s))
        say(t, s, "The logs show only one leader, %s,%s.", s->members[s->leaderships->member].title,
            span_of(s).text);
}

/* ---- The cause ------------------------------------------------------------------------------- */

/* The follower that stood last before each leader that a higher term deposed; 0 unless it is always
 * the same one. */
static name_id challenger(const struct story *s)
{
    name_id found = 0;
    for (const struct leadership *c = s->leaderships; c <= s->ending; c++) {
        if (c->cause != LOG_CAUSE_OUTBID)
            continue;
        const struct log_event *e = c->challenge;
        if (e == NULL || e->who == c->predecessor || (found != 0 && found != e->who))
            return 0;
        found = e->who;
    }
    return found;
}

static void add_cause(struct sentence *t, const struct story *s, enum log_cause cause, name_id old)
{
    say_on(t, s, "%s", words_cause(s, cause, old).text);
    if (cause == LOG_CAUSE_OUTBID && challenger(s) != 0)
        say_on(t, s, ", after %s had begun an election as a follower",
               s->members[challenger(s)].title);
    say_on(t, s, ".");
}

static void say_changes(struct sentence *t, const struct story *s)
{
    uint32_t counts[LOG_CAUSE_COUNT] = {0};
    name_id leaders[LOG_CAUSE_COUNT] = {0};
    const struct leadership *forced = NULL;
    for (const struct leadership *c = s->leaderships; c < s->ending + s->ends_in_change; c++)
        if (story_is_change(c) && !story_is_restart(c)) {
            const bool is_same = counts[c->cause]++ == 0 || leaders[c->cause] == c->predecessor;
            leaders[c->cause] = is_same ? c->predecessor : 0;
            forced = c->forced != NULL ? c : forced;
        }
    say(t, s, "%s%s leader %s%s%s", s->partial ? "At least " : "", phrase_count(s->changes).text,
        plural(s->changes, "change", "changes"), span_of(s).text, s->changes == 1 ? ": " : ".");
    for (unsigned i = 1; i <= LOG_CAUSE_COUNT; i++) {
        const unsigned cause = i % LOG_CAUSE_COUNT, count = counts[cause]; /* unknown comes last */
        if (count == 0)
            continue;
        if (count < s->changes)
            say(t, s, "%s, ", count == 1 ? "Once" : phrase_format("In %u", count).text);
        else if (count > 1)
            say(t, s, "Each time, ");
        add_cause(t, s, cause, leaders[cause]);
    }
    if (forced != NULL)
        say(t, s, "The failover at %s came only after an explicit request (%s).",
            words_second(s, forced->at).text, words_place(s, forced->forced).text);
}

static void say_ending(struct sentence *t, const struct story *s)
{
    const struct leadership *end = s->ending;
    if (s->ends_in_change) {
        say(t, s, "The logs end before they name the %ssuccessor.", s->changes > 1 ? "last " : "");
    } else if (end->cause != LOG_CAUSE_UNKNOWN) {
        say(t, s, "%s %s, ", end->inferred ? "By" : "At", words_second(s, end->noticed).text);
        add_cause(t, s, end->cause, end->predecessor);
    } else if (end->decisive != NULL && s->last->refusal == NULL && end->shortage == NULL) {
        say(t, s, "At %s, %s.", words_second(s, end->decisive->at).text,
            words_event(s, end->decisive).text);
    }
}

/* The period whose length needs an explanation most; or NULL. */
static const struct period *find_stuck(const struct story *s)
{
    const struct period *best = NULL;
    for (const struct period *p = s->periods; p < s->periods + s->period_count; p++)
        if (p->refusal != NULL
            && (best == NULL || p->open || p->to - p->from > best->to - best->from))
            best = p;
    return s->short_of != NULL ? s->short_of : best;
}

/* ---- The next step --------------------------------------------------------------------------- */

/* It is about the last change that nobody asked for. */
static void say_next_step(struct sentence *t, const struct story *s)
{
    if (s->short_of != NULL) {
        say(t, s, "Find out why %s away.",
            plural(s->short_of->leadership->shortage->count, "that member was", "they were"));
        return;
    }
    for (const struct leadership *c = s->ending; c != NULL; c = c->old) {
        const char *old = s->members[c->predecessor].title;
        if (c->cause == LOG_CAUSE_CRASH || c->cause == LOG_CAUSE_EXIT)
            say(t, s, "Find out what ended the process of %s.", old);
        else if (c->cause == LOG_CAUSE_DISK)
            say(t, s, "Check the disk of %s.", old);
        else if (c->possible == 1u << POSSIBLE_FOLLOWER_CUT)
            say(t, s, "That follower had lost contact: check its network, and switch pre-vote on.");
        else if (c->possible != 0)
            say(t, s, "Look for %s shortly before %s.", words_faults(s, c->possible).text,
                words_second(s, c->noticed).text);
        else
            continue;
        return;
    }
}

static void say_explanation(struct sentence *t, const struct story *s)
{
    const struct period *stuck = s->broken == NULL ? find_stuck(s) : NULL;
    if (s->changes > 0)
        say_changes(t, s);
    if (s->broken == NULL)
        say_ending(t, s);
    if (s->clocks_differ)
        say(t, s, "The clocks contradict each other.");
    if (stuck != NULL)
        say_why_it_lasted(t, s, stuck);
    if (story_has_harm(s))
        (void) say_findings(t, s, true);
    const bool has_advice = say_findings(t, s, false) || (stuck && period_has_remedy(s, stuck));
    if (has_advice || s->is_broken)
        return;
    const struct log_event *refusal = s->last->refusal;
    const bool has_reason
        = s->short_of != NULL
          || (refusal != NULL && !refusal_is_about_votes(log_pattern(s->log, refusal)->refusal));
    if (s->leaderless ? s->ending->cause == LOG_CAUSE_UNKNOWN && !has_reason
                      : !story_has_harm(s) && story_has_warning_sign(s))
        say(t, s, "Conclave found no cause.");
    say_next_step(t, s);
}

struct sentence narrate_impact(const struct story *s)
{
    struct sentence t = {""};
    say_impact(&t, s);
    if (*t.text == '\0')
        say(&t, s, "The logs show %s leader %s.", phrase_count(s->changes).text,
            plural(s->changes, "change", "changes"));
    return t;
}

struct sentence narrate_answer(const struct story *s, bool with_impact)
{
    struct sentence t = {""};
    say_mistakes(&t, s);
    if (s->log->is_excerpt) {
        say_excerpt(&t, s);
        return t;
    }
    if (!story_has_harm(s))
        (void) say_findings(&t, s, true);
    if (with_impact && s->broken == NULL)
        say_impact(&t, s);
    say_explanation(&t, s);
    return t;
}
