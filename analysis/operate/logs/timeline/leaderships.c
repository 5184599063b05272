/* Finds who led when. The best evidence is the winner's own line about its election. Without that,
 * its followers' lines show that it led. */
#include <stdlib.h>

#include "analysis/operate/logs/timeline/parts.h"

#define NEWS_DELAY (3 * SECOND) /* until all members know of a new leader */
#define RENEWS_WITHIN (15 * SECOND)
#define TERMS_SEARCHED 1000
#define SKEW_NOTED (5 * MILLISECOND)
#define SKEW_HARMFUL (500 * MILLISECOND)

struct state {
    struct leadership *leadership; /* the member's last one */
    name_id followed;
    int64_t term;                   /* of its candidacy; 0: unknown */
    const struct log_event *begins; /* its first start as leader */
    const struct log_event *ended;  /* the first line of its last step down */
    sim_ns served;                  /* its last line as leader */
    bool apart;                     /* it leads a cluster of its own */
};

struct walk {
    struct log_timeline *timeline;
    const struct log_events *log;
    struct state *states;
    struct leadership *now;          /* the last one so far; or NULL */
    const struct log_event *founder; /* of the last member that started as leader */
    uint32_t founders;
    int64_t term; /* the last one that a voter learned before it had a leader; 0: none */
};

static bool is_of(const struct leadership *c, name_id member)
{
    return c != NULL && c->member == member;
}

static bool is_leader_of(const struct leadership *c, name_id member)
{
    return is_of(c, member) && c->end == NULL;
}

static void require_order(struct log_timeline *t, const struct log_event *first,
                          const struct log_event *second)
{
    const bool coarse = ((first->lacks | second->lacks) & STAMP_WHOLE_SECONDS) != 0;
    const sim_ns skew = first->at - second->at;
    const bool is_worst = t->early == NULL || skew > t->late->at - t->early->at;
    if (skew >= (coarse ? SECOND : SKEW_NOTED) && is_worst && USES(t->log, wrong_clocks)) {
        t->late = first;
        t->early = second;
    }
}

static struct leadership *of_term(const struct log_timeline *t, name_id member, int64_t term)
{
    for (struct leadership *c = t->ending;
         term != NO_TERM && c > t->leaderships && t->ending - c < TERMS_SEARCHED;)
        if ((--c)->term == term && c->member == member)
            return c;
    return NULL;
}

static struct leadership *add(struct walk *w, name_id member, const struct log_event *e,
                              int64_t term)
{
    struct leadership *c = w->timeline->ending++;
    const struct log_event *begins = w->now == NULL ? w->states[member].begins : NULL;
    /* A leader that is deposed right after its start has only restarted, and is no founder. */
    const bool is_back
        = begins != NULL && e->kind == LINE_DEPOSES && e->at - begins->at < NEWS_DELAY;
    const bool is_founder = begins != NULL && e->kind != LINE_LEADS && !is_back;
    e = is_founder ? begins : e;
    *c = (struct leadership){w->log, term, e->at, .shown = e, .member = member, .old = w->now};
    c->exact = event_is(e, KIND(LEADS) | KIND(BEGINS));
    return w->now = w->states[member].leadership = c;
}

static void take_back(struct walk *w)
{
    w->states[w->now->member].leadership = NULL;
    w->now = --w->timeline->ending > w->timeline->leaderships ? w->now - 1 : NULL;
}

static int64_t take_term(struct walk *w, const struct log_event *e)
{
    const int64_t own = e->kind == LINE_LEADS ? w->states[e->who].term : 0;
    const int64_t known = own > 0 ? own : w->term;
    w->term = 0;
    return e->number == NO_TERM && known > 0 ? known : e->number;
}

static void add_rival(struct walk *w, const struct log_event *shown, const struct log_event *e,
                      sim_ns from, sim_ns to)
{
    period_add(w->timeline, (struct period){PERIOD_TWO_LEADERS, PERIOD_OF_OVERLAP, from, to,
                                            .at_least = e->kind == LINE_LEADS, .other = e->who,
                                            .evidence = {{shown, e}, .count = 2}});
}

/* ---- A member's own lines -------------------------------------------------------------------- */

static bool second_cluster(struct walk *w, const struct log_event *e)
{
    const struct leadership *now = w->now;
    if (now == NULL || now->end != NULL || !now->exact || now->member == e->who)
        return false;
    if (e->number == NO_TERM || e->number != now->term || w->log->writers_unknown)
        return false;
    sim_ns to = earlier(log_file_end(w->log, e), log_file_end(w->log, now->shown));
    for (unsigned i = 0; i < 2; i++) {
        const struct log_event *end
            = log_first(w->log, ENDING_KINDS, i == 0 ? e->who : now->member, 0, e->at + 1, to);
        to = end != NULL ? end->at : to;
    }
    if (to > e->at)
        add_rival(w, now->shown, e, e->at, to);
    return w->states[e->who].apart = to > e->at;
}

/* Patroni takes its lock anew if the store has lost it. */
static bool renewal(const struct walk *w, const struct log_event *e)
{
    return is_leader_of(w->now, e->who) && e->number == NO_TERM && w->log->system->quiet_start
           && e->at - w->states[e->who].served <= RENEWS_WITHIN;
}

static void victory(struct walk *w, const struct log_event *e)
{
    if (USES(w->log, second_cluster) && second_cluster(w, e))
        return;
    if (USES(w->log, renewal) && renewal(w, e)) {
        w->states[e->who].served = e->at;
        return;
    }
    const int64_t term = take_term(w, e);
    if (w->now == NULL && w->founders == 1 && w->founder->who != e->who)
        (void) add(w, w->founder->who, w->founder, NO_TERM);
    struct leadership *c = of_term(w->timeline, e->who, term), *now = w->now;
    /* The line of a follower can come a moment before the winner's own one. */
    const bool was_reported = is_leader_of(now, e->who) && !now->exact && now->term == NO_TERM;
    if (c != NULL && !c->exact)
        require_order(w->timeline, e, c->shown);
    else
        c = was_reported && e->at - now->at < NEWS_DELAY ? now : add(w, e->who, e, term);
    *c = (struct leadership){w->log,           term,          e->at,        .shown = e,
                             .member = e->who, .exact = true, .old = c->old};
    w->states[e->who].leadership = c;
    w->states[e->who].term = 0;
}

/* In a system whose winners can fail, only the line with the term shows that followers came. */
static bool is_provisional(const struct leadership *c)
{
    return c->log->winners_can_fail && c->exact && c->term == NO_TERM
           && USES(c->log, failed_victory);
}

static void service(struct walk *w, const struct log_event *e)
{
    struct leadership *now = w->now;
    const struct leadership *own = w->states[e->who].leadership;
    w->states[e->who].served = e->at;
    if (of_term(w->timeline, e->who, e->number) != NULL)
        return;
    /* Patroni keeps its lease while it restarts PostgreSQL. */
    const bool leads_on = is_of(now, e->who) && !event_is(now->end, ~KIND(STOPS));
    if (leads_on && (now->term == NO_TERM || e->number == NO_TERM)) {
        now->end = NULL;
        if (is_provisional(now) && e->at - now->at > HANDOVER) {
            now->at = e->at;
            now->shown = e;
        }
        now->term = e->number != NO_TERM ? e->number : now->term;
    } else if (own == NULL || e->at - (own->end != NULL ? own->end->at : own->at) > SECOND) {
        /* The first second after its start or its end shows no new leadership. */
        (void) add(w, e->who, e, e->number);
    }
}

static void end_leadership(struct walk *w, const struct log_event *e)
{
    struct state *state = &w->states[e->who];
    struct leadership *c = state->leadership;
    if (state->ended == NULL || e->at - state->ended->at > SECOND)
        state->ended = e;
    if (c == NULL)
        return;
    /* Another thread can give the reason a moment after the member became a follower. */
    const bool lacks_reason = event_is(c->end, KIND(STEPS_DOWN) | KIND(RESIGNS));
    const bool gives_reason = event_has(e, TRAIT_LED) || e->kind == LINE_STARTS;
    if (c->end == NULL || (lacks_reason && gives_reason && e->at - c->end->at < MOMENT))
        c->end = e;
}

static void founder(struct walk *w, const struct log_event *e)
{
    struct state *state = &w->states[e->who];
    if (e->kind == LINE_FEEDS) {
        if (state->begins != NULL && (state->ended == NULL || state->ended < state->begins))
            (void) add(w, e->who, e, NO_TERM);
        return;
    }
    if (state->begins == NULL) {
        w->founder = state->begins = e;
        w->founders++;
        return;
    }
    const struct log_event *end
        = log_first(w->log, ENDING_KINDS, e->who, 0, state->begins->at + 1, e->at);
    if (w->founders == 1 && event_is(end, ~KIND(STEPS_DOWN)))
        add(w, e->who, state->begins, NO_TERM)->end = end;
}

/* The member's own log alone cannot show that nobody has replaced it. */
static void resumption(struct walk *w, const struct log_event *e)
{
    const uint64_t wins = KIND(LEADS) | KIND(PROMOTES);
    if (!is_of(w->now, e->who) || w->now->end == NULL || w->log->logs + w->log->voters < 2)
        return;
    const struct log_event *next
        = log_first(w->log, wins | KIND(STEPS_DOWN), ANYONE, 0, e->at, w->log->end);
    const bool is_replaced = event_is(next, wins) && next->at - e->at <= NEWS_DELAY;
    const bool was_replaced = event_is(next, KIND(STEPS_DOWN)) && next->who == e->who;
    if (!is_replaced && !was_replaced)
        (void) add(w, e->who, e, NO_TERM);
}

/* Whether the promotion was part of a requested failover that the voters did not complete. */
static bool was_given_up(const struct leadership *c)
{
    const uint64_t outcomes = KIND(ABORTS) | KIND(PROMOTES);
    const struct log_event *request
        = log_failed_request(c->log, log_first(c->log, outcomes, ANYONE, 0, c->at, c->log->end));
    return request != NULL && request->at <= c->at;
}

/* A manual promotion shows when the member rejoins the leader, which never stepped down. */
static void hand_promotion(struct walk *w, const struct log_event *e)
{
    const struct leadership *now = w->now;
    const struct log_member *members = w->log->members;
    if (members[e->who].is_voter || !is_of(now, e->who) || now->old == NULL)
        return;
    const bool is_unelected = now->term == NO_TERM && members[now->old->member].last > e->at;
    if (now->old->end != NULL || !(is_unelected || was_given_up(now)))
        return;
    if (log_first(w->log, KIND(PROMOTES), ANYONE, 0, now->at, e->at) == NULL) {
        add_rival(w, now->shown, e, now->at, e->at);
        take_back(w);
    }
}

/* ---- The lines of others --------------------------------------------------------------------- */

/* A member that already runs as leader logs nothing when a voter promotes it. */
static bool wins_silently(const struct walk *w, const struct log_event *e)
{
    const struct leadership *now = w->now;
    const struct log_event *role = log_last(w->log, ENDING_KINDS | KIND(LEADS) | KIND(BEGINS),
                                            e->peer, 0, w->log->begin, e->at);
    return e->kind == LINE_PROMOTES && event_is(role, KIND(BEGINS))
           && log_last(w->log, KIND(DEPOSES), e->who, now->member, now->at, e->at) != NULL;
}

/* Whether a line without a term shows a leader that the timeline does not have yet. */
static bool names_new_leader(const struct walk *w, const struct log_event *e)
{
    const struct log_member *leader = &w->log->members[e->peer];
    const struct leadership *now = w->now;
    const bool log_covers = leader->first <= e->at && e->at <= leader->last;
    const bool would_tell = log_covers && !w->log->writers_unknown && e->peer != e->who;
    if (would_tell && !wins_silently(w, e))
        return false;
    /* Right after an election, a line can still name the old leader, or an alias of the winner. */
    const bool may_be_alias = now->exact && now->end == NULL && leader->last == 0;
    if (e->at - now->at < NEWS_DELAY && (is_of(now->old, e->peer) || may_be_alias))
        return false;
    /* The member's log can end before it wins again. */
    const bool had_ended = now->end != NULL && e->at - now->end->at > SECOND;
    const bool follows = event_is(e, KIND(FOLLOWS) | KIND(ANNOUNCES)) && e->peer != e->who;
    return now->member != e->peer || (had_ended && follows);
}

/* Whether only its loss shows this leadership, in the moment in which a candidate raised the term.
 * The next line with a term is then about another election. */
static bool was_outbid(const struct leadership *c)
{
    const struct log_event *e = c->shown;
    return e->kind == LINE_LEAVES
           && log_last(c->log, KIND(REJECTS), e->who, 0, e->at - MOMENT, e->at) != NULL;
}

/* Whether a line that names this leader can only be about the same leadership: it comes at once, or
 * the leader's own log would show a further victory. */
static bool is_same_leadership(const struct leadership *c, const struct log_event *e)
{
    if (e->at - c->at < SECOND)
        return !was_outbid(c);
    const struct log_event *next = log_first(c->log, KIND(LEADS), c->member, 0, e->at, c->log->end);
    const bool log_covers = c->shown->who == c->member && c->log->members[c->member].last > e->at;
    return log_covers && (next == NULL || next->number > e->number);
}

static void followed_peer(struct walk *w, const struct log_event *e)
{
    const bool announces = event_is(e, KIND(ANNOUNCES) | KIND(PROMOTES));
    const bool is_news = w->states[e->who].followed != e->peer || e->kind == LINE_ANNOUNCES;
    w->states[e->who].followed = e->peer;
    if (e->number != NO_TERM) {
        const bool lacks_term = is_of(w->now, e->peer) && w->now->term == NO_TERM;
        if (lacks_term && !w->now->exact && is_same_leadership(w->now, e))
            w->now->term = e->number;
        if (of_term(w->timeline, e->peer, e->number) == NULL)
            (void) add(w, e->peer, e, e->number);
        return;
    }
    /* Most voters learn the term only after the promotion. */
    if (announces && is_of(w->now, e->peer) && w->now->term == NO_TERM)
        w->now->term = take_term(w, e);
    if (w->now == NULL || (is_news && names_new_leader(w, e)))
        (void) add(w, e->peer, e, announces ? take_term(w, e) : NO_TERM);
}

static void note_lost_peer(struct walk *w, const struct log_event *e)
{
    const struct state *peer = &w->states[e->peer];
    const struct leadership *now = w->now;
    const bool is_unseen = peer->leadership == NULL && w->log->members[e->peer].last == 0;
    const bool has_given_way = now != NULL && now->end != NULL && now->end->who == e->who;
    if (now != NULL && !(is_unseen && (w->log->logs == 0 || has_given_way)))
        return;
    const struct log_event *end = peer->ended;
    const bool stopped = event_is(end, KIND(STOPS)) && e->at - end->at <= w->log->system->max_gap;
    add(w, e->peer, stopped ? end : e, NO_TERM)->end = stopped || e->peer == e->who ? end : NULL;
}

static void lost_leader(struct walk *w, const struct log_event *e)
{
    const struct log_event *end = w->states[e->who].ended;
    const bool has_campaigned
        = w->states[e->who].term > 0 && w->now != NULL && w->now->member != e->who;
    end = end != NULL && e->at - end->at <= SECOND ? end : NULL;
    const bool names_leader = event_is(e, KIND(LEAVES) | KIND(DEPOSES) | KIND(TIMES_OUT))
                              || event_is_idle_request(w->log, e);
    if (names_leader && e->peer != 0)
        note_lost_peer(w, e);
    else if (e->kind == LINE_LOST_QUORUM && has_campaigned)
        (void) add(w, e->who, e, NO_TERM); /* the line about its latest election is missing */
    else if (!event_has(e, TRAIT_LED) || e->who == 0 || w->now != NULL)
        return;
    else if (e->kind == LINE_HAD_LED)
        add(w, e->who, e, NO_TERM)->end = end != NULL ? end : e;
    else if (!event_is(end, KIND(STANDS))) /* else a candidate gave up */
        (void) add(w, e->who, e, NO_TERM);
}

static void retraction(struct walk *w, const struct log_event *e)
{
    if (is_of(w->now, e->peer) && !w->now->exact && e->at - w->now->at <= NEWS_DELAY) {
        w->states[e->who].followed = 0;
        take_back(w);
    }
}

static void placeholder(struct walk *w, const struct log_event *e)
{
    const struct leadership *now = w->now;
    if (!is_of(now, e->peer) || now->old != NULL || now->shown->kind != LINE_TIMES_OUT)
        return;
    if (w->states[e->who].followed != e->peer && outage_last_sign(now, e->at) == TIME_NONE)
        take_back(w);
}

/* ---- All lines ------------------------------------------------------------------------------- */

static void failed_victory(struct walk *w, const struct log_event *e)
{
    if (is_leader_of(w->states[e->who].leadership, e->who))
        w->states[e->who].leadership->end = e;
}

#define APPLY(rule, condition) ((condition) && USES(w->log, rule) ? rule(w, e) : (void) 0)

static void take_event(struct walk *w, const struct log_event *e)
{
    struct state *state = &w->states[e->who];
    state->apart &= !event_has(e, TRAIT_ENDS);
    if (state->apart)
        return;
    APPLY(lost_leader, true);
    /* Without a term or the name of the writer, the line may only repeat an old leader's claim. */
    const bool is_fresh = e->parts[PART_MY_NAME] != 0 || e->number != NO_TERM;
    const bool follows_other = e->kind == LINE_FOLLOWS && e->peer != 0 && e->peer != e->who;
    if (event_has(e, TRAIT_ENDS) || (follows_other && is_fresh))
        end_leadership(w, e);
    if (e->kind == LINE_VACANT)
        state->followed = 0;
    if (e->kind == LINE_STANDS)
        state->term = e->number;
    if (e->kind == LINE_TERM && (w->now == NULL || e->number > w->now->term))
        w->term = e->number;
    APPLY(followed_peer, event_is(e, NAMING_KINDS) && e->peer != 0);
    APPLY(retraction, e->kind == LINE_RETRACTS);
    APPLY(placeholder, e->kind == LINE_FORGETS);
    if (e->who == 0)
        return;
    APPLY(victory, e->kind == LINE_LEADS);
    APPLY(service, e->kind == LINE_SERVES);
    APPLY(founder, event_is(e, KIND(BEGINS) | KIND(FEEDS)) && w->now == NULL);
    APPLY(resumption, e->kind == LINE_BEGINS);
    APPLY(hand_promotion, e->kind == LINE_STEPS_DOWN);
    APPLY(failed_victory, e->kind == LINE_FAILS);
}

/* Of two leaders with the same timestamp, the one that stepped down first was elected first. */
static int by_begin(const void *left, const void *right)
{
    const struct leadership *a = left, *b = right;
    ORDER_BY(a->at, b->at);
    const sim_ns a_end = a->end != NULL ? a->end->at : INT64_MAX;
    const sim_ns b_end = b->end != NULL ? b->end->at : INT64_MAX;
    if (a->term != b->term && a->term != NO_TERM && b->term != NO_TERM)
        return a->term < b->term ? -1 : 1;
    if (a_end != b_end && a->exact && b->exact)
        return a_end < b_end ? -1 : 1;
    return (a->shown > b->shown) - (a->shown < b->shown);
}

static int by_term(const void *left, const void *right)
{
    const struct leadership *a = left, *b = right;
    return a->term != b->term ? (a->term < b->term ? -1 : 1) : by_begin(a, b);
}

static void put_in_order(struct log_timeline *t)
{
    const size_t count = (size_t) (t->ending - t->leaderships);
    const struct leadership *highest = t->leaderships;
    bool have_terms = true;
    qsort(t->leaderships, count, sizeof *t->leaderships, by_begin);
    for (const struct leadership *c = t->leaderships + 1; c < t->ending; c++) {
        have_terms &= c->term != NO_TERM;
        if (c->term > highest->term)
            highest = c;
        else if (c->exact && c->term != NO_TERM && c->term < highest->term)
            require_order(t, c->shown, highest->shown);
    }
    t->clocks_differ = t->early != NULL && t->late->at - t->early->at >= SKEW_HARMFUL;
    if (t->early != NULL && have_terms)
        qsort(t->leaderships, count, sizeof *t->leaderships, by_term);
}

/* Whether another member became a follower at the time of this election, or later. */
static bool has_follower(const struct leadership *c)
{
    const struct log_event *e
        = log_last(c->log, KIND(STEPS_DOWN), ANYONE, 0, c->at - HANDOVER, c->log->end);
    return e != NULL && e->who != c->member;
}

void leaderships_find(struct log_timeline *t)
{
    const struct log_events *log = t->log;
    size_t room = 3;
    for (const struct log_event *e = log->events; e < log->events_end; e++)
        room += event_has(e, TRAIT_ELECTION) || e->kind == LINE_BEGINS;
    struct walk w
        = {t, log, .states = arena_array(log->arena, log->member_count + 1, sizeof *w.states)};
    struct leadership *kept = arena_array(log->arena, room, sizeof *kept);
    t->leaderships = t->ending = kept;
    for (const struct log_event *e = log->events; e < log->events_end && !log->is_excerpt; e++)
        take_event(&w, e);
    bool logs_show_terms = false; /* if they do not, the last winner may have found followers */
    for (const struct leadership *c = t->leaderships; c < t->ending; c++) {
        const bool may_yet_fail = log->end - c->at < log->system->max_gap && !has_follower(c);
        const bool is_unconfirmed
            = is_provisional(c) && (c + 1 < t->ending || logs_show_terms || may_yet_fail);
        logs_show_terms |= c->exact && c->term != NO_TERM;
        if (!event_is(c->end, KIND(FAILS)) && !is_unconfirmed)
            *kept++ = *c;
    }
    t->ending = kept;
    put_in_order(t);
    *t->ending = (struct leadership){log, NO_TERM, .at = log->end};
    for (struct leadership *c = t->leaderships; c <= t->ending; c++) {
        c->old = c > t->leaderships ? c - 1 : NULL;
        c->noticed = c->vacant = c->started = TIME_NONE;
    }
}
