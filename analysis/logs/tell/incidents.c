#include "analysis/logs/tell/incidents.h"

#include <stdlib.h>
#include <string.h>

#define HARMLESS_MAX 2000u /* so that the scenario keeps the limit of its size */

const char *const incident_faults[LOG_CAUSE_COUNT] = {[LOG_CAUSE_TRANSFER] = "transfer: follower",
                                                      [LOG_CAUSE_STOP] = "stop: leader",
                                                      [LOG_CAUSE_CRASH] = "kill: leader",
                                                      [LOG_CAUSE_EXIT] = "kill: leader",
                                                      [LOG_CAUSE_REMOVED] = "remove_member: leader",
                                                      [LOG_CAUSE_UNHEALTHY] = "unhealthy: leader"};

static void add(struct incidents *found, struct incident incident)
{
    if (found->count < found->room)
        found->list[found->count++] = incident;
}

/* How long a member stayed away after `at`; 0 if the logs do not show its return. */
static sim_ns absence(const struct story *s, name_id member, sim_ns at)
{
    for (const struct log_event *e = log_seek(s->log, at + 1); e < s->log->events_end; e++)
        if (e->who == member
            && (e->kind == LINE_STARTS || e->kind == LINE_CRASHED
                || (e->at - at > 3 * SECOND
                    && (e->kind == LINE_FOLLOWS || e->kind == LINE_STEPS_DOWN))))
            return e->at - at;
    return 0;
}

static bool others_miss_the_store(const struct story *s, const struct log_event *loss, sim_ns reach)
{
    for (const struct log_event *e = log_seek(s->log, loss->at - reach);
         e < s->log->events_end && e->at <= loss->at + reach / 2; e++)
        if (e->kind == LINE_STORE_ERROR && e->who != loss->who)
            return true;
    return false;
}

/* The first line in which an observer hears an old leader again; or NULL. */
static const struct log_event *heard_again(const struct story *s, const struct leadership *old,
                                           sim_ns from)
{
    const struct log_event *end = old->end != NULL ? old->end : s->log->events_end;
    for (const struct log_event *e = log_seek(s->log, from); e < end; e++)
        if (e->kind == LINE_RETURNS && e->peer == old->member)
            return e;
    return old->end != NULL && old->end->kind == LINE_STARTS ? old->end : NULL;
}

/* The candidacies of the last follower that stood before the leader learned of a higher term. */
struct campaign {
    const struct log_event *first; /* its first timeout or candidacy; NULL: no line shows one */
    uint32_t candidacies;
};

static struct campaign campaign_before(const struct story *s, const struct leadership *c)
{
    const struct leadership *old = story_before(s, c);
    struct campaign found = {0};
    if (old == NULL || c->cause != LOG_CAUSE_OUTBID)
        return found;
    const sim_ns until = old->end != NULL && old->end->at < c->at ? old->end->at : c->at;
    for (const struct log_event *e = log_seek(s->log, until);
         e > s->log->events && e[-1].at > old->at;) {
        e--;
        if (e->who == old->member || (found.first != NULL && e->who != found.first->who))
            continue;
        if (found.first != NULL
            && (e->kind == LINE_FOLLOWS || found.first->at - e->at > s->system->patience))
            break;
        if (e->kind == LINE_STANDS || e->kind == LINE_TIMES_OUT)
            found.first = e;
        found.candidacies += e->kind == LINE_STANDS;
    }
    return found;
}

bool incidents_rule_out_pre_vote(const struct story *s)
{
    for (const struct leadership *c = s->leaderships; c < s->leaderships + s->leadership_count; c++)
        if (campaign_before(s, c).candidacies > 1)
            return true;
    return false;
}

/* The reading that is asked for if the lines allow it, and else the likeliest one. */
static enum reading choose(struct incidents *found, const struct story *s,
                           const struct leadership *c)
{
    const struct leadership *old = story_before(s, c);
    enum reading likely = READING_CUT;
    bool allowed[READING_COUNT] = {[READING_PAUSE] = !c->overlaps, [READING_CUT] = true};
    if (c->cause == LOG_CAUSE_OUTBID) {
        likely = READING_FOLLOWER;
        allowed[READING_PAUSE] = allowed[READING_CUT] = campaign_before(s, c).candidacies < 2;
    } else if (c->cause == LOG_CAUSE_LEASE) {
        allowed[READING_STORE] = found->has_store;
        if (found->has_store && old != NULL && old->end != NULL
            && (s->log->store_stall.number > 0
                || others_miss_the_store(s, old->end, found->lease_timeout)))
            likely = READING_STORE;
    } else if (c->cause == LOG_CAUSE_SILENCE && !c->overlaps) {
        likely = READING_PAUSE;
    }
    for (unsigned r = 0; r < READING_COUNT; r++)
        found->allowed[r] |= allowed[r] && r != likely;
    const enum reading chosen = allowed[found->reading] ? found->reading : likely;
    found->guesses[chosen]++;
    return chosen;
}

/* A follower that is cut off raises its term, and deposes the leader when it returns. */
static struct incident cut_of_follower(const struct incidents *found, const struct story *s,
                                       const struct leadership *c)
{
    const struct leadership *old = story_before(s, c);
    const struct log_event *first = campaign_before(s, c).first;
    const sim_ns until = c->vacant != TIME_NONE ? c->vacant : c->noticed;
    sim_ns begin = (first != NULL ? first->at : until - found->timeout) - found->timeout
                   - found->stretch * found->timeout / 2;
    /* In the simulation, the election before can end later than it did in the logs. */
    if (old != NULL && begin < old->at + 2 * found->timeout && old->at + 4 * found->timeout < until)
        begin = old->at + 2 * found->timeout;
    return (struct incident){INCIDENT_FAULT,
                             "isolate: follower",
                             .at = begin,
                             .length = until - begin,
                             .evidence = first != NULL ? first : c->decisive,
                             .guess = "kind and length"};
}

/* The last instant at which lines show that the old leader was still out of touch. */
static sim_ns stall_end(const struct story *s, const struct leadership *c, bool lease)
{
    const struct leadership *old = story_before(s, c);
    const struct log_event *end = old != NULL ? old->end : NULL;
    sim_ns until = lease || c->member == 0 ? c->noticed : c->at;
    if (s->system->observer != NULL && old != NULL) /* a master is demoted long after its return */
        end = heard_again(s, old, until);
    if (end != NULL && end->at > until) /* only then did the old leader notice */
        until = end->at;
    for (uint32_t i = 0; c->overlaps && end == NULL && i < s->period_count; i++)
        if (s->periods[i].state == PERIOD_TWO_LEADERS && s->periods[i].leadership == c)
            until = s->periods[i].to;
    return until;
}

static struct incident stall_of(struct incidents *found, const struct story *s,
                                const struct leadership *c)
{
    if (c->stall != NULL)
        return (struct incident){INCIDENT_LEADER,  NULL,
                                 STALL_WAKE,       c->stall->at - c->stall->number,
                                 c->stall->number, .evidence = c->stall};
    const enum reading reading = choose(found, s, c);
    if (reading == READING_FOLLOWER)
        return cut_of_follower(found, s, c);
    const struct outage *o = &c->outage;
    const bool lease = c->cause == LOG_CAUSE_LEASE;
    const bool bounded = !lease && c->vacant_late && !c->overlaps && o->estimate != TIME_NONE;
    const sim_ns noticed = c->vacant != TIME_NONE ? c->vacant : c->noticed;
    const sim_ns until = stall_end(s, c, lease);
    sim_ns begin = bounded ? o->end - o->estimate
                           : noticed - (lease ? found->lease_timeout : found->timeout);
    begin -= found->stretch * found->timeout / 2;
    if (bounded && o->max != TIME_NONE && begin < o->end - o->max)
        begin = o->end - o->max;
    /* The leader can have been back at any time after the others gave up on it. */
    const sim_ns least = bounded ? o->min - (c->at - noticed) : 0;
    return (struct incident){
        .kind = reading == READING_STORE ? INCIDENT_STORE : INCIDENT_LEADER,
        .stall = reading == READING_CUT ? STALL_CUT : STALL_WAKE,
        .at = begin,
        .length = until > begin ? until - begin : found->timeout,
        .estimated = true,
        .least = least > 0 && c->member != 0 ? least : 0,
        .evidence = c->decisive,
        .guess = "kind and length",
    };
}

/* The followers gave up on the leader, and then returned to it. */
static void add_lapses(struct incidents *found, const struct story *s)
{
    for (const struct period *p = s->periods; p < s->periods + s->period_count; p++)
        if (p->kind == PERIOD_OF_LAPSE && p->evidence_count > 0 && p->to > p->from)
            add(found, (struct incident){INCIDENT_LEADER, NULL, STALL_WAKE, p->from,
                                         p->to - p->from, .estimated = true,
                                         .evidence = p->evidence[0], .guess = "kind and length"});
}

static void add_change(struct incidents *found, const struct story *s, const struct leadership *c)
{
    const struct leadership *old = story_before(s, c);
    struct incident i
        = {INCIDENT_FAULT, incident_faults[c->cause], .at = c->noticed, .evidence = c->decisive};
    if (c->cause == LOG_CAUSE_DISK) /* add_measured() has its stall */
        return;
    if (c->cause == LOG_CAUSE_SILENCE || c->cause == LOG_CAUSE_QUORUM || c->cause == LOG_CAUSE_LEASE
        || c->cause == LOG_CAUSE_OUTBID) {
        i = stall_of(found, s, c);
    } else if (!found->possible[c->cause]) {
        i.kind = INCIDENT_LEFT_OUT;
        i.fault = log_causes[c->cause].name;
        i.at = c->at;
    } else if (c->cause != LOG_CAUSE_TRANSFER && c->cause != LOG_CAUSE_REMOVED && old != NULL) {
        if (c->inferred) {
            i.guess = c->cause == LOG_CAUSE_EXIT ? "kind and time" : "time";
            i.at -= i.evidence->kind == LINE_REFUSED ? 0 : SECOND;
            if (i.at > c->at - found->timeout && c->at - found->timeout > old->at + found->timeout)
                i.at = c->at - found->timeout;
        }
        i.length = absence(s, old->member, c->noticed - c->inferred);
        if (i.length > 0) {
            i.length += c->noticed - i.at;
        } else if (s->members[old->member].last == 0) {
            i.length = s->system->patience;
            i.guess = "kind, time and length";
        }
    }
    add(found, i);
}

/* Slow syncs of leaders, and stops of followers. Most of them change nothing with today's settings,
 * but they can with others. */
static void add_measured(struct incidents *found, const struct story *s)
{
    const struct leadership *c = s->leaderships, *last = c + s->leadership_count - 1;
    const struct log_event *stop = NULL;
    for (const struct log_event *e = s->log->events;
         e < s->log->events_end && found->count < found->room; e++) {
        while (c < last && c[1].at <= e->at)
            c++;
        const struct leadership *then = c;
        if (e->kind == LINE_SLOW_DISK && e->number > 0) {
            while (then > s->leaderships && then->at > e->at - e->number)
                then--;
            if (then->member == e->who)
                add(found, (struct incident){INCIDENT_LEADER, NULL, STALL_FSYNC, e->at - e->number,
                                             e->number, .evidence = e});
        } else if (e->kind == LINE_STOPS && !s->system->quiet_stop) {
            const bool again
                = stop != NULL && stop->who == e->who && e->at - stop->at < s->system->patience;
            if (!again && e->who != c->member && e->who != 0)
                add(found, (struct incident){INCIDENT_FAULT, "stop: follower", .at = e->at,
                                             .length = absence(s, e->who, e->at), .evidence = e});
            stop = e;
        }
    }
}

static int by_time(const void *left, const void *right)
{
    const struct incident *a = left, *b = right;
    if (a->at != b->at)
        return a->at < b->at ? -1 : 1;
    return (a->evidence > b->evidence) - (a->evidence < b->evidence);
}

bool incidents_find(struct incidents *found, const struct story *s)
{
    found->room = s->leadership_count + 1 + HARMLESS_MAX;
    found->count = 0;
    memset(found->guesses, 0, sizeof found->guesses);
    if (found->list == NULL)
        found->list = arena_array(s->log->arena, found->room, sizeof *found->list);
    if (found->list == NULL)
        return false;
    for (const struct leadership *c = s->leaderships; c < s->leaderships + s->leadership_count; c++)
        if (story_is_change(s, c))
            add_change(found, s, c);
    if (s->ending.cause != LOG_CAUSE_UNKNOWN)
        add_change(found, s, &s->ending);
    add_lapses(found, s);
    if (s->leadership_count > 0)
        add_measured(found, s);
    qsort(found->list, found->count, sizeof *found->list, by_time);
    return true;
}
