/* Finds who led when. A member's own line about its victory counts most. Without it, the lines of
 * its followers show that it led. */
#include <inttypes.h>
#include <stdlib.h>

#include "analysis/base/array.h"
#include "analysis/base/phrase.h"
#include "analysis/logs/story/story.h"

#define NEWS_TAKE (3 * SECOND) /* until all members know of a new leader */
#define RENEWS_WITHIN (15 * SECOND)
#define TERMS_SEARCHED 1000u
#define SKEW_NOTED (5 * MILLISECOND)
#define SKEW_HARMFUL (500 * MILLISECOND)

struct state {
    struct leadership *leadership; /* the member's last one */
    name_id followed;
    int64_t term;                   /* of its candidacy; 0: unknown */
    const struct log_event *begins; /* its first start as leader */
    const struct log_event *gone;   /* the first line after `begins` that ends a leadership */
    const struct log_event *ended;  /* the first line of its last step down */
    sim_ns served;                  /* its last line as leader */
    bool apart;                     /* it leads a cluster of its own */
};

struct walk {
    struct story *story;
    struct state *states;
    struct leadership *current;
    const struct log_event *founder; /* of the last member that started as leader */
    uint32_t founders;
    sim_ns watched_from, watched_until; /* the first and the last line of observers; 0: none */
    sim_ns announced;                   /* the last time that a line named a new leader */
    int64_t term; /* the last one of an observer that has no leader yet; 0: none */
    const struct log_event *early, *late; /* the worst pair: `early` must come after `late` */
};

static bool is_in_office(const struct leadership *c)
{
    return c != NULL && c->end == NULL;
}

static bool is_of(const struct leadership *c, name_id member)
{
    return c != NULL && c->member == member;
}

static void require_order(struct walk *w, const struct log_event *first,
                          const struct log_event *second)
{
    const bool coarse = ((first->lacks | second->lacks) & STAMP_WHOLE_SECONDS) != 0;
    const sim_ns skew = first->at - second->at;
    if (skew >= (coarse ? SECOND : SKEW_NOTED)
        && (w->early == NULL || skew > w->late->at - w->early->at)) {
        w->late = first;
        w->early = second;
    }
}

static struct leadership *of_term(const struct story *s, name_id member, int64_t term)
{
    for (uint32_t i = s->leadership_count;
         term != NO_TERM && i-- > 0 && s->leadership_count - i <= TERMS_SEARCHED;)
        if (s->leaderships[i].term == term && s->leaderships[i].member == member)
            return &s->leaderships[i];
    return NULL;
}

static struct leadership *add(struct walk *w, name_id member, const struct log_event *e,
                              int64_t term)
{
    struct leadership *c = &w->story->leaderships[w->story->leadership_count++];
    const struct log_event *begins = w->states[member].begins;
    *c = (struct leadership){.member = member, .term = term, .at = e->at, .shown = e};
    const bool is_founder = w->current == NULL && begins != NULL && e->kind != LINE_LEADS;
    if (is_founder && (e->kind != LINE_LEAVES || e->at - begins->at > NEWS_TAKE)) {
        c->shown = begins;
        c->at = begins->at;
        c->exact = true;
    }
    w->current = w->states[member].leadership = c;
    return c;
}

static int64_t take_term(struct walk *w, const struct log_event *e)
{
    const int64_t own = e->kind == LINE_LEADS ? w->states[e->who].term : 0, observed = w->term;
    w->term = 0;
    return e->number != NO_TERM ? e->number : own > 0 ? own : observed > 0 ? observed : NO_TERM;
}

/* One cluster never has two leaders in one term. True: the winner leads a second cluster. */
static bool on_second_cluster(struct walk *w, const struct log_event *e)
{
    struct story *s = w->story;
    const struct leadership *now = w->current;
    if (!is_in_office(now) || !now->exact || now->member == e->who || s->log->writers_unknown)
        return false;
    if (e->number == NO_TERM || e->number != now->term)
        return false;
    sim_ns to = earlier(log_file_end(s->log, e), log_file_end(s->log, now->shown));
    for (const struct log_event *n = e; n < s->log->events_end && n->at < to; n++)
        if (n - e == LINES_SEARCHED
            || (event_has(n, TRAIT_ENDS) && (n->who == e->who || n->who == now->member)))
            to = n->at;
    if (to <= e->at)
        return false;
    const struct period rival = {PERIOD_TWO_LEADERS,
                                 PERIOD_OF_OVERLAP,
                                 e->at,
                                 to,
                                 .at_least = true,
                                 .other = e->who,
                                 .evidence = {now->shown, e},
                                 .evidence_count = 2};
    (void) ARRAY_APPEND(s->log->arena, s->rivals, s->rival_count, rival); /* the arena tells */
    log_note(s->log, "%s and %s both won term %" PRId64 " (%s:%u), so they lead separate clusters.",
             s->members[now->member].title, s->members[e->who].title, e->number,
             log_file_name(s->log, e), e->line);
    w->states[e->who].apart = true;
    return true;
}

/* Patroni takes its lock anew if the store has lost it, and stays leader all the time. */
static bool only_renews(const struct walk *w, const struct log_event *e)
{
    const struct leadership *now = w->current;
    const bool still_leads = is_of(now, e->who) && is_in_office(now);
    return still_leads && e->number == NO_TERM && w->story->system->quiet_start
           && e->at - w->states[e->who].served <= RENEWS_WITHIN;
}

static void on_leads(struct walk *w, const struct log_event *e)
{
    if (only_renews(w, e))
        return;
    const int64_t term = take_term(w, e);
    if (w->current == NULL && w->founders == 1 && w->founder->who != e->who)
        (void) add(w, w->founder->who, w->founder, NO_TERM);
    struct leadership *c = of_term(w->story, e->who, term), *now = w->current;
    /* The line of a follower can come a moment before the winner's own one. */
    const bool was_reported
        = is_of(now, e->who) && !now->exact && is_in_office(now) && now->term == NO_TERM;
    if (c != NULL && !c->exact)
        require_order(w, e, c->shown);
    else if (was_reported && e->at - now->at < NEWS_TAKE)
        c = now;
    else
        c = add(w, e->who, e, term);
    *c = (struct leadership){
        .member = e->who, .term = term, .at = e->at, .exact = true, .shown = e};
    w->states[e->who].leadership = c;
    w->states[e->who].term = 0;
}

static void on_serves(struct walk *w, const struct log_event *e)
{
    struct leadership *now = w->current;
    const struct leadership *own = w->states[e->who].leadership;
    w->states[e->who].served = e->at;
    if (of_term(w->story, e->who, e->number) != NULL)
        return;
    const bool still_leads
        = is_of(now, e->who) && (now->end == NULL || now->end->kind == LINE_STOPS);
    if (!still_leads || (now->term != NO_TERM && e->number != NO_TERM)) {
        /* A leader that is shutting down, or that began in the same second, is no news. */
        if (own == NULL || e->at - (own->end != NULL ? own->end->at : own->at) > SECOND)
            (void) add(w, e->who, e, e->number);
        return;
    }
    now->end = NULL; /* Patroni keeps its lease while it restarts PostgreSQL */
    if (e->number != NO_TERM)
        now->term = e->number;
}

static void on_follows_in_term(struct walk *w, const struct log_event *e)
{
    struct leadership *now = w->current;
    /* A leader that has resigned still has followers for a moment. */
    const bool has_resigned
        = is_of(now, e->peer) && now->end != NULL && now->end->kind == LINE_RESIGNS;
    if (has_resigned && now->term == NO_TERM && e->at - now->end->at < SECOND)
        now->term = e->number;
    if (of_term(w->story, e->peer, e->number) == NULL)
        (void) add(w, e->peer, e, e->number);
}

/* Whether a line without a term shows a leader that the story does not have yet. */
static bool names_new_leader(const struct walk *w, const struct log_event *e)
{
    const struct story *s = w->story;
    const struct log_member *leader = &s->members[e->peer];
    const struct leadership *now = w->current;
    const bool log_covers = leader->first <= e->at && e->at <= leader->last;
    if (log_covers && !s->log->writers_unknown && e->peer != e->who)
        return false; /* the leader's own lines tell */
    /* Right after a victory, a line can name the leader before, or the winner by another name. */
    const bool names_old = is_of(story_before(s, now), e->peer);
    const bool may_be_alias = now->exact && now->end == NULL && leader->last == 0;
    if (e->at - now->at < NEWS_TAKE && (names_old || may_be_alias))
        return false;
    /* The member's log can end before it wins again. */
    const bool had_ended = now->end != NULL && e->at - now->end->at > SECOND;
    return now->member != e->peer
           || (had_ended && e->peer != e->who && s->system->observer == NULL);
}

static void on_follows(struct walk *w, const struct log_event *e)
{
    const bool is_news = w->states[e->who].followed != e->peer;
    w->states[e->who].followed = e->peer;
    if (e->number != NO_TERM) {
        on_follows_in_term(w, e);
        return;
    }
    /* Most sentinels learn the epoch only after the promotion. */
    if (e->kind == LINE_ANNOUNCES && is_of(w->current, e->peer) && w->current->term == NO_TERM)
        w->current->term = take_term(w, e);
    if (w->current == NULL || (is_news && names_new_leader(w, e)))
        (void) add(w, e->peer, e, e->kind == LINE_ANNOUNCES ? take_term(w, e) : NO_TERM);
}

/* A line about the loss of a leader also shows who led. */
static void on_loss(struct walk *w, const struct log_event *e)
{
    const bool of_peer = e->kind == LINE_LEAVES || e->kind == LINE_TIMES_OUT;
    const struct log_member *peer = &w->story->members[e->peer];
    const struct leadership *now = w->current, *own = w->states[e->who].leadership;
    if (of_peer && e->peer != 0) {
        const bool watched = e->by_observer && w->story->log->logs == 0;
        const bool is_unseen = w->states[e->peer].leadership == NULL && peer->last == 0;
        const bool has_given_way = now != NULL && now->end != NULL && now->end->who == e->who;
        if (now == NULL || (is_unseen && (watched || has_given_way))) {
            const struct log_event *end = w->states[e->peer].ended;
            const bool stopped = end != NULL && end->kind == LINE_STOPS
                                 && e->at - end->at <= w->story->system->patience;
            add(w, e->peer, stopped ? end : e, NO_TERM)->end
                = stopped || e->peer == e->who ? end : NULL;
        }
    } else if (event_has(e, TRAIT_LED) && e->who != 0 && own == NULL && now == NULL) {
        const struct log_event *end = w->states[e->who].ended;
        if (end != NULL && e->at - end->at > SECOND)
            end = NULL;
        if (e->kind == LINE_HAD_LED)
            add(w, e->who, e, NO_TERM)->end = end != NULL ? end : e;
        else if (end == NULL || end->kind != LINE_STANDS) /* else a candidate gave up */
            (void) add(w, e->who, e, NO_TERM);
    }
}

static void on_end(struct walk *w, const struct log_event *e)
{
    struct leadership *c = w->states[e->who].leadership;
    const struct log_event **ended = &w->states[e->who].ended;
    if (*ended == NULL || e->at - (*ended)->at > SECOND)
        *ended = e;
    if (w->states[e->who].begins != NULL && w->states[e->who].gone == NULL)
        w->states[e->who].gone = e;
    if (c == NULL)
        return;
    /* Another thread can give the reason a moment after the member became a follower. */
    const bool lacks_reason
        = c->end != NULL && (c->end->kind == LINE_STEPS_DOWN || c->end->kind == LINE_RESIGNS);
    const bool gives_reason = event_has(e, TRAIT_LED) || e->kind == LINE_STARTS;
    if (c->end == NULL || (lacks_reason && gives_reason && e->at - c->end->at < 50 * MILLISECOND))
        c->end = e;
}

/* An old leader that wakes up claims its office for a moment. That is no new leadership. */
static void on_retracts(struct walk *w, const struct log_event *e)
{
    const struct leadership *now = w->current;
    if (now == NULL || now->exact || now->member != e->peer || e->at - now->at > NEWS_TAKE)
        return;
    w->states[e->peer].leadership = NULL;
    w->states[e->who].followed = 0;
    w->current = --w->story->leadership_count > 0 ? w->current - 1 : NULL;
}

/* An address that an observer never reached can be a placeholder, and need not have led. */
static void on_forgets(struct walk *w, const struct log_event *e)
{
    struct story *s = w->story;
    const bool was_only_missed = s->leadership_count == 1 && is_of(s->leaderships, e->peer)
                                 && s->leaderships->shown->kind == LINE_TIMES_OUT;
    if (!was_only_missed || w->states[e->who].followed == e->peer
        || outage_last_sign(s, s->leaderships, e->at) != TIME_NONE)
        return;
    log_note(
        s->log, "%s was told to stop watching %s (%s:%u). No line shows that this address led.",
        s->members[e->who].title, s->members[e->peer].title, log_file_name(s->log, e), e->line);
    w->current = w->states[e->peer].leadership = NULL;
    s->leadership_count = 0;
}

static bool is_watched(const struct walk *w, sim_ns at)
{
    return w->watched_from != 0 && w->watched_from <= at && at <= w->watched_until;
}

/* Whether a failover is just ending, or has happened without a line in these logs. */
static bool is_replaced(const struct story *s, const struct log_event *e)
{
    for (const struct log_event *n = e; n < s->log->events_end && n - e < LINES_SEARCHED; n++)
        if (n->kind == LINE_LEADS || n->kind == LINE_ANNOUNCES)
            return n->at - e->at <= NEWS_TAKE;
        else if (n->kind == LINE_STEPS_DOWN && n->who == e->who)
            return true;
    return false;
}

/* A master that restarts is master again. Its own log alone cannot show that. */
static void on_begins(struct walk *w, const struct log_event *e)
{
    struct state *state = &w->states[e->who];
    if (w->current == NULL && state->begins == NULL) {
        w->founder = state->begins = e;
        w->founders++;
    } else if (w->current == NULL && w->founders == 1 && state->gone != NULL
               && state->gone->kind != LINE_STEPS_DOWN) {
        add(w, e->who, state->begins, NO_TERM)->end = state->gone;
    }
    const struct leadership *now = w->current;
    if (now == NULL || now->member != e->who || now->end == NULL)
        return;
    if ((w->story->log->logs > 1 || is_watched(w, e->at)) && !is_replaced(w->story, e))
        add(w, e->who, e, NO_TERM)->exact = true;
}

/* Somebody promoted a replica by hand, and it returns to the master that never left. */
static void on_steps_down(struct walk *w, const struct log_event *e)
{
    struct story *s = w->story;
    const struct leadership *now = w->current;
    if (s->system->observer == NULL || !is_of(now, e->who) || !is_in_office(story_before(s, now)))
        return;
    if (now->term != NO_TERM || w->announced >= now->at)
        return; /* the observers promoted it */
    if (s->members[now[-1].member].last <= e->at
        && !(is_watched(w, now->at) && is_watched(w, e->at)))
        return;
    const struct period rival
        = {PERIOD_TWO_LEADERS,          PERIOD_OF_OVERLAP,  now->at, e->at, .other = e->who,
           .evidence = {now->shown, e}, .evidence_count = 2};
    (void) ARRAY_APPEND(s->log->arena, s->rivals, s->rival_count, rival); /* the arena tells */
    w->states[e->who].leadership = NULL;
    s->leadership_count--;
    w->current--;
}

static void on_event(struct walk *w, const struct log_event *e)
{
    struct state *state = &w->states[e->who];
    const bool follows = (e->kind == LINE_FOLLOWS || e->kind == LINE_ANNOUNCES) && e->peer != 0;
    state->apart &= !event_has(e, TRAIT_ENDS);
    if (state->apart || (e->kind == LINE_LEADS && on_second_cluster(w, e)))
        return;
    on_loss(w, e);
    if (e->kind == LINE_ANNOUNCES)
        w->announced = e->at;
    if (e->kind == LINE_VACANT || (e->kind == LINE_ANNOUNCES && w->story->system->observer == NULL))
        state->followed = 0;
    /* Without a term or the name of the writer, the line may only repeat an old leader's claim. */
    const bool is_fresh = e->parts[PART_MY_NAME] != 0 || e->number != NO_TERM;
    const bool follows_other = follows && e->kind == LINE_FOLLOWS && e->peer != e->who;
    if (event_has(e, TRAIT_ENDS) || (follows_other && is_fresh))
        on_end(w, e);
    if (follows)
        on_follows(w, e);
    else if (e->kind == LINE_RETRACTS)
        on_retracts(w, e);
    else if (e->kind == LINE_FORGETS)
        on_forgets(w, e);
    else if (e->kind == LINE_TERM && (w->current == NULL || e->number > w->current->term))
        w->term = e->number;
    if (e->who == 0)
        return;
    if (e->kind == LINE_LEADS)
        on_leads(w, e);
    else if (e->kind == LINE_SERVES)
        on_serves(w, e);
    else if (e->kind == LINE_STANDS)
        state->term = e->number;
    else if (e->kind == LINE_BEGINS)
        on_begins(w, e);
    else if (e->kind == LINE_STEPS_DOWN)
        on_steps_down(w, e);
    else if (e->kind == LINE_FAILS && is_in_office(state->leadership))
        state->leadership->end = e;
}

/* Of two leaders from the same second, the one that gave up first came first. */
static int by_begin(const void *left, const void *right)
{
    const struct leadership *a = left, *b = right;
    if (a->at != b->at)
        return a->at < b->at ? -1 : 1;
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

static void check_clocks(struct walk *w)
{
    struct story *s = w->story;
    const struct leadership *highest = NULL;
    bool terms = true;
    for (const struct leadership *c = s->leaderships; c < s->leaderships + s->leadership_count;
         c++) {
        terms = terms && (c->term != NO_TERM || c == s->leaderships);
        if (highest == NULL || c->term > highest->term)
            highest = c;
        else if (c->exact && c->term != NO_TERM && c->term < highest->term)
            require_order(w, c->shown, highest->shown);
    }
    if (w->early == NULL)
        return;
    s->clocks_differ = w->late->at - w->early->at >= SKEW_HARMFUL;
    if (terms)
        qsort(s->leaderships, s->leadership_count, sizeof *s->leaderships, by_term);
    log_note(s->log,
             "The clocks contradict the order of terms: %s:%u must follow %s:%u, but its time "
             "is %s earlier. %s",
             log_file_name(s->log, w->early), w->early->line, log_file_name(s->log, w->late),
             w->late->line, phrase_time(w->late->at - w->early->at).text,
             s->clocks_differ ? "Clocks or time zones differ, or the cluster was set up anew. So "
                                "causes and outages stay unknown; read each log alone."
                              : "Lengths can be wrong by as much.");
}

bool leaderships_find(struct story *s)
{
    size_t room = 2;
    for (const struct log_event *e = s->log->events; e < s->log->events_end; e++)
        room += event_has(e, TRAIT_ELECTION) || e->kind == LINE_BEGINS;
    struct walk w = {.story = s};
    w.states = arena_array(s->log->arena, s->log->member_count + 1, sizeof *w.states);
    s->leaderships = arena_array(s->log->arena, room, sizeof *s->leaderships);
    if (w.states == NULL || s->leaderships == NULL)
        return false;
    for (const struct log_event *e = s->log->facts; e < s->log->events_end; e++)
        if (e->by_observer && e->at != TIME_NONE) {
            w.watched_from = w.watched_from == 0 || e->at < w.watched_from ? e->at : w.watched_from;
            w.watched_until = e->at > w.watched_until ? e->at : w.watched_until;
        }
    for (const struct log_event *e = s->log->events; e < s->log->events_end; e++)
        on_event(&w, e);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < s->leadership_count; i++)
        if (s->leaderships[i].end == NULL || s->leaderships[i].end->kind != LINE_FAILS)
            s->leaderships[kept++] = s->leaderships[i];
    s->leadership_count = kept;
    qsort(s->leaderships, s->leadership_count, sizeof *s->leaderships, by_begin);
    check_clocks(&w);
    return true;
}

bool leaderships_skip_term(const struct story *s, const struct leadership *c)
{
    const struct leadership *old = story_before(s, c);
    /* Observers name each new leader, and can count the terms of several clusters together. */
    if (old->term == NO_TERM || c->term == NO_TERM || s->system->observer != NULL)
        return false;
    int64_t term = old->term;
    for (const struct log_event *e = log_seek(s->log, old->at);
         e < s->log->events_end && e->at <= c->at; e++)
        term += e->kind == LINE_FAILS || (e->kind == LINE_STANDS && e->number == term + 1);
    return old->term == c->term || term + 1 < c->term;
}

bool leaderships_have_all_logs(const struct story *s, const struct leadership *c)
{
    for (const struct log_member *m = s->members + 1; m <= s->members + s->log->member_count; m++)
        if (m->is_candidate && (m->first > story_before(s, c)->at || m->last < c->at))
            return false;
    return s->log->logs >= 2 && s->log->listed > 0;
}
