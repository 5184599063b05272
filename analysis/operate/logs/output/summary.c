/* The summary of a timeline: the impact, the cause, and the next step. */
#include "analysis/operate/logs/output/words.h"

/* ---- The impact ------------------------------------------------------------------------------ */

static void say_two_leaders(struct sentence *s, const struct log_timeline *t)
{
    const struct period *p = timeline_longest(t, PERIOD_TWO_LEADERS), *maybe = NULL;
    const uint64_t count = t->problems.of[PROBLEM_SPLIT_BRAIN].count;
    if (p != NULL) {
        say(s, t, "Split brain: two leaders ran at once for %s", words_overlap(t).text);
        if (count > 1)
            say_on(s, t, " in %s; the longest began at", phrase_counted(count, "period").text);
        say_on(s, t, "%s %s%s (%s and %s).", count > 1 ? "" : ", from",
               words_second(t, p->from).text, p->open ? " to the end of the logs" : "",
               p->other != 0 ? t->members[p->other].title : "another member",
               t->members[p->leadership->member].title);
        return;
    }
    /* An isolated leader logs nothing until it hears from its successor, just like a paused one. */
    for (p = t->periods; p < t->periods + t->period_count; p++)
        if (p->kind == PERIOD_OF_OVERLAP
            && event_is(p->evidence.list[p->evidence.count - 1], KIND(SERVES))
            && (maybe == NULL || p->to - p->from > maybe->to - maybe->from))
            maybe = p;
    if (maybe != NULL)
        say(s, t,
            "Two leaders may have run at once (split brain) for up to %s from %s, unless %s was "
            "paused.",
            words_length(maybe->to - maybe->from, ROUND_UP).text, words_second(t, maybe->from).text,
            t->members[maybe->other].title);
}

static void say_outages(struct sentence *s, const struct log_timeline *t)
{
    const struct problem *h = &t->problems.of[PROBLEM_OUTAGE];
    const struct outage *total = &t->total;
    say(s, t, "The logs show %s without a leader", words_total(t).text);
    if (!total->guessed && !total->ambiguous && total->estimate > 0)
        say_on(s, t, " (%s)", words_bounds(total).text);
    if (h->count > 1)
        say_on(s, t, ", in %s", phrase_counted(h->count, "outage").text);
    if (h->unfinished > 0)
        say_on(s, t, ". %s outage lasts from %s to the end of the logs",
               h->count > 1 ? "The last" : "This", words_start(t, t->last).text);
    say_on(s, t, ".");
}

/* " in 90 s"; nothing if the lines are from one moment. */
static struct phrase span_of(const struct log_timeline *t)
{
    const sim_ns span = t->log->end - t->log->begin;
    return span < SECOND ? phrase_format("%s", "")
                         : phrase_format(" in %s", words_length(span, ROUND_NEAREST).text);
}

/* For logs with one leader and no problem. */
static void say_leader(struct sentence *s, const struct log_timeline *t)
{
    const struct leadership *c = t->leaderships;
    const char *name = t->members[c->member].title;
    if (timeline_is_short(t))
        say(s, t,
            "The logs show no successor of %s, but are too short to show that the cluster is "
            "stable.",
            name);
    else if (c->exact && t->log->end - c->at < failover_time_max(t))
        say(s, t, "%s became leader at %s, as the logs end.", name, words_second(t, c->at).text);
    else if (t->ends_after_gap || t->is_misconfigured || timeline_has_warning_sign(t))
        say(s, t, "The logs show no successor of %s.", name);
    else
        say(s, t, "The logs show only one leader, %s,%s.", name, span_of(t).text);
}

static void say_impact(struct sentence *s, const struct log_timeline *t)
{
    const bool has_outage = problems_have(&t->problems, PROBLEM_OUTAGE);
    const bool is_replaced = t->ends_in_change || t->ending->cause == LOG_CAUSE_TAKEOVER;
    const bool ends_unknown = t->leaderless && t->last->state == PERIOD_UNKNOWN && !is_replaced;
    say_two_leaders(s, t);
    if (has_outage)
        say_outages(s, t);
    if (t->ending->old == NULL && !has_outage)
        say(s, t, "The logs name no leader%s.", span_of(t).text);
    else if (t->sole_reporter != 0 && ends_unknown)
        say(s, t,
            "%s found no leader from %s on. No line shows whether most other members were down, or "
            "still had a leader.",
            t->members[t->sole_reporter].title, words_second(t, t->leaderless_since).text);
    else if (ends_unknown)
        say(s, t, "The logs do not show whether there was a leader from %s on.",
            words_second(t, t->leaderless_since).text);
    else if (!timeline_has_problem(t))
        say_leader(s, t);
}

/* ---- The cause ------------------------------------------------------------------------------- */

/* The follower whose higher terms deposed the leaders; 0 unless it is always the same one. */
static name_id challenger(const struct log_timeline *t)
{
    name_id found = 0;
    for (const struct leadership *c = t->leaderships; c <= t->ending; c++) {
        if (c->cause != LOG_CAUSE_OUTBID)
            continue;
        const struct log_event *e = c->challenge;
        if (e == NULL || e->who == c->predecessor || (found != 0 && found != e->who))
            return 0;
        found = e->who;
    }
    return found;
}

/* The same for a candidate with an older log. */
static name_id stale_candidate(const struct log_timeline *t)
{
    name_id found = 0;
    for (const struct leadership *c = t->leaderships; c <= t->ending; c++) {
        if (c->cause != LOG_CAUSE_OUTBID)
            continue;
        const name_id member = change_stale_candidate(c);
        if (member == 0 || (found != 0 && found != member))
            return 0;
        found = member;
    }
    return found;
}

static void add_cause(struct sentence *s, const struct log_timeline *t, enum log_cause cause,
                      name_id old)
{
    if (cause == LOG_CAUSE_OUTBID && stale_candidate(t) != 0) {
        say_on(s, t, "%s.", words_stale_candidate(t, stale_candidate(t), old).text);
        return;
    }
    say_on(s, t, "%s", words_cause(t, cause, old).text);
    if (cause == LOG_CAUSE_OUTBID && challenger(t) != 0)
        say_on(s, t, ", after %s had begun an election as a follower",
               t->members[challenger(t)].title);
    say_on(s, t, ".");
}

/* If logs are missing, another member may have led between two leaderships of the same one. */
static struct phrase changes_of(const struct log_timeline *t)
{
    const unsigned same = (unsigned) t->problems.of[PROBLEM_LEADER_CHANGES].same_leader;
    const struct sentence noun = said(t, t->repeats > 0 ? "election" : "leader change");
    const struct phrase all = phrase_counted(t->changes, noun.text);
    return same == 0 ? all : phrase_format("%s (%u re-elected the same member)", all.text, same);
}

static void say_changes(struct sentence *s, const struct log_timeline *t)
{
    uint32_t counts[LOG_CAUSE_COUNT] = {0};
    name_id leaders[LOG_CAUSE_COUNT] = {0};
    const struct leadership *forced = NULL;
    for (const struct leadership *c = t->leaderships; c < t->ending + t->ends_in_change; c++)
        if (is_leader_change(c) && !is_leader_restart(c)) {
            const bool is_same = counts[c->cause]++ == 0 || leaders[c->cause] == c->predecessor;
            leaders[c->cause] = is_same ? c->predecessor : 0;
            forced = c->forced != NULL ? c : forced;
        }
    say(s, t, "%s%s%s%s", t->partial ? "At least " : "", changes_of(t).text, span_of(t).text,
        t->changes == 1 ? ": " : ".");
    for (unsigned i = 1; i <= LOG_CAUSE_COUNT; i++) {
        const unsigned cause = i % LOG_CAUSE_COUNT, count = counts[cause]; /* unknown comes last */
        if (count == 0)
            continue;
        if (count < t->changes)
            say(s, t, "%s, ", count == 1 ? "Once" : phrase_format("%u times", count).text);
        else if (count > 1)
            say(s, t, "Each time, ");
        add_cause(s, t, cause, leaders[cause]);
    }
    if (forced != NULL)
        say(s, t, "The failover at %s came only after an explicit request (%s).",
            words_second(t, forced->at).text, words_place(t, forced->forced).text);
}

static void say_ending(struct sentence *s, const struct log_timeline *t)
{
    const struct leadership *end = t->ending;
    if (t->ends_in_change) {
        say(s, t, "The logs end before they name the %ssuccessor.", t->changes > 1 ? "last " : "");
    } else if (end->cause != LOG_CAUSE_UNKNOWN) {
        say(s, t, "%s %s, ", end->inferred ? "By" : "At", words_second(t, end->noticed).text);
        if (change_is_minority_timeout(end))
            say_on(s, t, "%s.", words_change(t, end).text);
        else
            add_cause(s, t, end->cause, end->predecessor);
    } else if (end->decisive != NULL && t->last->refusal == NULL && end->quorum_loss == NULL) {
        say(s, t, "At %s, %s.", words_second(t, end->decisive->at).text,
            words_event(t, end->decisive).text);
    }
}

/* The period whose length needs an explanation most; or NULL. */
static const struct period *find_stuck(const struct log_timeline *t)
{
    const struct period *best = NULL;
    for (const struct period *p = t->periods; p < t->periods + t->period_count; p++)
        if (p->refusal != NULL
            && (best == NULL || p->open || p->to - p->from > best->to - best->from))
            best = p;
    return t->without_quorum != NULL ? t->without_quorum : best;
}

/* ---- The next step --------------------------------------------------------------------------- */

/* The next step refers to the last unplanned leader change. */
static void say_next_step(struct sentence *s, const struct log_timeline *t)
{
    if (t->without_quorum != NULL) {
        const uint64_t down = t->without_quorum->leadership->quorum_loss->count;
        say(s, t, "Find out why %s unavailable.", plural(down, "that member was", "they were"));
        return;
    }
    for (const struct leadership *c = t->ending; c != NULL; c = c->old) {
        const char *old = t->members[c->predecessor].title;
        if (c->cause == LOG_CAUSE_CRASH || c->cause == LOG_CAUSE_EXIT)
            say(s, t, "Find out what ended the process of %s.", old);
        else if (c->cause == LOG_CAUSE_DISK)
            say(s, t, "Check the disk of %s.", old);
        else if (c->stalled_disks.shortest != NULL)
            say(s, t, "Check %s: a sync of %s outlasted the timeout of %s.",
                words_disks(t, &c->stalled_disks).text,
                phrase_time(c->stalled_disks.shortest->number).text, old);
        else if (c->rejection != NULL)
            say(s, t,
                "Find out why %s lost contact with %s, and make sure that all members use "
                "pre-vote, which keeps such a candidate from raising the term.",
                t->members[change_stale_candidate(c)].title, old);
        else if (c->possible == 1u << POSSIBLE_FOLLOWER_CUT)
            say(s, t, "That follower had lost contact: check its network, and enable pre-vote.");
        else if (c->possible != 0)
            say(s, t, "Look for %s shortly before %s.", words_faults(t, c->possible).text,
                words_second(t, c->noticed).text);
        else
            continue;
        return;
    }
}

static void say_explanation(struct sentence *s, const struct log_timeline *t)
{
    const struct period *stuck = t->blamed_period == NULL ? find_stuck(t) : NULL;
    if (t->changes > 0)
        say_changes(s, t);
    if (t->blamed_period == NULL)
        say_ending(s, t);
    if (t->clocks_differ)
        say(s, t, "The clocks contradict each other.");
    if (stuck != NULL)
        say_why_it_lasted(s, t, stuck);
    if (timeline_has_problem(t))
        (void) say_findings(s, t, true);
    const bool has_advice = say_findings(s, t, false) || (stuck && period_has_hint(t, stuck));
    if (has_advice || t->is_misconfigured)
        return;
    const bool is_refused = t->last->refusal != NULL && !refusal_is_about_votes(t->last->reason);
    const bool has_reason = t->without_quorum != NULL || is_refused;
    if (t->leaderless ? t->ending->cause == LOG_CAUSE_UNKNOWN && !has_reason
                      : !timeline_has_problem(t) && timeline_has_warning_sign(t))
        say(s, t, "Conclave found no cause.");
    say_next_step(s, t);
}

struct sentence describe_impact(const struct log_timeline *t)
{
    struct sentence s = {""};
    say_impact(&s, t);
    return *s.text != '\0' ? s : said(t, "The logs show %s.", changes_of(t).text);
}

struct sentence describe_summary(const struct log_timeline *t, bool with_impact)
{
    struct sentence s = {""};
    say_misconfigurations(&s, t);
    if (t->log->is_excerpt) {
        say_excerpt(&s, t);
        return s;
    }
    if (!timeline_has_problem(t))
        (void) say_findings(&s, t, true);
    if (with_impact && t->blamed_period == NULL)
        say_impact(&s, t);
    say_explanation(&s, t);
    return s;
}
