#include "analysis/explain/outage/account.h"

#include <stdlib.h>

#include "analysis/base/memory.h"
#include "analysis/explain/election/candidacy.h"
#include "analysis/explain/election/wait_words.h"
#include "analysis/explain/outage/blockers.h"
#include "analysis/explain/outage/explain.h"
#include "analysis/explain/outage/history.h"
#include "analysis/explain/rounds/storm_rounds.h"
#include "analysis/record/leaderships.h"
#include "analysis/record/time_scale.h"
#include "analysis/record/work.h"
#include "analysis/runner/summary/own_words.h"

#define CANDIDACIES (INTEREST(CAMPAIGNED) | INTEREST(PRE_CAMPAIGNED))

struct accountant {
    const struct run_record *record;
    struct account *account;
    uint32_t blamed, second; /* faults, as in struct blame */
    const struct outage_history *recorded; /* of the time that is being booked; or NULL */
    const struct history *history;
    uint32_t facts;       /* the enum wait_fact about the outage */
    bool store_was_wiped; /* before the outage's election, so no lease had to expire */
    /* Of the period that walk() accounts for: */
    struct sim_range period;
    sim_ns first_candidacy; /* or SIM_FOREVER */
};

static bool is_one_of(const struct record *r, uint64_t kinds)
{
    return (kinds >> r->kind & 1) != 0;
}

/* ---- Parts ----------------------------------------------------------------------------------- */

static struct outage_part piece_of(enum part_kind kind, uint32_t fault)
{
    return (struct outage_part){.kind = kind, .fault = fault};
}

/* Whether the piece says only that time has passed, and not what the cluster lacked meanwhile. */
static bool lacks_reason(const struct outage_part *piece)
{
    static const bool is_bare[PART_REST + 1] = {[PART_UNDECIDED] = true,
                                                [PART_UNTIL_FAULT] = true,
                                                [PART_HINDERED] = true,
                                                [PART_WITH_LEADER] = true,
                                                [PART_REST] = true};
    return piece->kind == PART_WAIT ? piece->words == NULL : is_bare[piece->kind];
}

/* Books the time of a piece. Where it lacks a reason, the obstacles of that time take its place.
 * Nodes can be NODE_NONE. */
static void book(struct accountant *a, struct outage_part piece, struct sim_range time,
                 node_id node, node_id peer)
{
    const size_t count
        = a->recorded != NULL && lacks_reason(&piece) ? a->recorded->obstruction_count : 0;
    for (size_t i = 0; i < count; i++) {
        const struct obstruction *o = &a->recorded->obstructions[i];
        const struct sim_range both = {o->time.min > time.min ? o->time.min : time.min,
                                       o->time.max < time.max ? o->time.max : time.max};
        if (both.max <= both.min)
            continue;
        const bool ends_with_fault = piece.kind == PART_UNTIL_FAULT && both.max == time.max;
        struct outage_part named
            = piece_of(PART_OBSTACLE, ends_with_fault ? piece.fault : NO_FAULT);
        named.words = arena_format(&a->account->arena, "%s", o->words);
        named.setting = o->setting;
        /* Only the end of the time is the begin or the end of a fault. */
        const struct outage_part earlier
            = piece.kind == PART_UNTIL_FAULT ? piece_of(PART_UNDECIDED, NO_FAULT) : piece;
        account_add(a->account, a->record, earlier, (struct sim_range){time.min, both.min}, node,
                    peer);
        account_add(a->account, a->record, named, both, NODE_NONE, NODE_NONE);
        time.min = both.max;
    }
    account_add(a->account, a->record, piece, time, node, peer);
}

static void book_time(struct accountant *a, enum part_kind kind, uint32_t fault, sim_ns from,
                      sim_ns to)
{
    book(a, piece_of(kind, fault), (struct sim_range){from, to}, NODE_NONE, NODE_NONE);
}

/* ---- The walk along the causes --------------------------------------------------------------- */

/* The part of the period from `earlier`, which can be NULL, to `later`. */
static struct sim_range time_between(const struct accountant *a, const struct record *earlier,
                                     const struct record *later)
{
    const bool is_inside = earlier != NULL && earlier->at > a->period.min;
    return (struct sim_range){is_inside ? earlier->at : a->period.min, later->at};
}

/* `totals` says how long each timer ran on the way, before the first candidacy and after it. */
static sim_ns *total_of(const struct accountant *a, sim_ns *totals, const struct record *r)
{
    return &totals[2 * (size_t) r->detail + (r->at > a->first_candidacy)];
}

/* `words` can be NULL. */
static struct outage_part piece_of_wait(const struct scenario *s, const struct timer_wait *wait,
                                        const char *words)
{
    struct outage_part piece = piece_of(PART_WAIT, NO_FAULT);
    piece.words = words;
    piece.timer = wait->timer;
    piece.owner = words == NULL ? wait->node : wait_owner(s, words, wait->node, wait->holder);
    piece.is_after_candidacy = (wait->facts & WAIT_AFTER_CANDIDACY) != 0;
    return piece;
}

static struct timer_wait wait_of(const struct accountant *a, sim_ns *totals,
                                 const struct record *set, const struct record *fired)
{
    const bool is_after = fired->at > a->first_candidacy;
    struct timer_wait wait = {.node = fired->node,
                              .holder = holder_before(&a->record->result, fired->at),
                              .timer = fired->detail,
                              .facts = a->facts | fired->flags,
                              .length = fired->at - set->at,
                              .total = *total_of(a, totals, fired)};
    /* The timer may also have run in the part of the period that the history has lost. */
    wait.total += a->history->from > a->period.min ? a->history->from - a->period.min : 0;
    wait.facts |= is_after ? WAIT_AFTER_CANDIDACY : 0;
    wait.facts |= set->kind == RECORD_DELIVERED ? WAIT_SET_BY_MESSAGE : 0;
    wait.facts |= candidacy_in(a->history, set) != NULL ? WAIT_SET_BY_CANDIDACY : 0;
    return wait;
}

/* One period of a timer that polls can wait for several things in turn. */
static void book_wait(struct accountant *a, struct timer_wait whole, struct sim_range time)
{
    const struct scenario *s = a->record->scenario;
    const bool is_cut_short = a->store_was_wiped && own_words_of_timer(s, whole.timer).detects;
    for (struct lock_phase phase; time.min < time.max; time.min = phase.end) {
        struct timer_wait wait = whole;
        phase = lock_phase_in(&a->history->locks, time, a->period.max);
        wait.facts |= phase.facts;
        if (phase.free_since > a->period.min)
            wait.total = time.max - phase.free_since;
        struct wait_words words = {0};
        if (!is_cut_short)
            words = wait_words_of(s, &wait);
        const sim_ns end
            = phase.end - (sim_ns) (words.share_beyond * (double) (phase.end - time.min));
        book(a, piece_of_wait(s, &wait, words.text), (struct sim_range){time.min, end}, wait.node,
             NODE_NONE);
        book(a, piece_of_wait(s, &wait, words.beyond), (struct sim_range){end, phase.end},
             wait.node, NODE_NONE);
    }
}

static uint32_t if_blamed(const struct accountant *a, const struct record *r)
{
    const uint32_t fault = fault_of(r);
    return fault == a->blamed || fault == a->second ? fault : NO_FAULT;
}

static struct outage_part name_message(const struct accountant *a, const struct record *sent)
{
    const struct record *hold = sent->kind == RECORD_SENT ? message_hold(a->history, sent) : NULL;
    const struct record *wait = message_wait(a->history, a->record->scenario, sent);
    if (hold == NULL ? wait != NULL : hold == wait)
        return piece_of(PART_BUSY, if_blamed(a, wait));
    if (hold == NULL)
        return piece_of(PART_MESSAGES, sent->kind == RECORD_SENT ? if_blamed(a, sent) : NO_FAULT);
    return piece_of(hold->flags != 0 ? PART_RETRANSMISSIONS : PART_HOLD, if_blamed(a, hold));
}

/* What was due during a pause happens at its end. Returns the time before the pause. */
static struct sim_range book_pause(struct accountant *a, const struct record *r,
                                   struct sim_range time)
{
    const struct record *resumed
        = history_last_change(a->history, r->node, INTEREST(RESUMED), r->at);
    if (resumed == NULL || resumed->at != r->at)
        return time;
    const struct record *paused
        = history_last_change(a->history, r->node, INTEREST(PAUSED), r->at - 1);
    if (paused == NULL)
        return time;
    const sim_ns from = paused->at > time.min ? paused->at : time.min;
    book(a, piece_of(PART_PAUSE, fault_of(paused)), (struct sim_range){from, time.max}, r->node,
         NODE_NONE);
    return (struct sim_range){time.min, from};
}

/* A candidate repeats its rounds while TCP holds its requests back, whatever its timeout is. */
static void book_timer(struct accountant *a, struct timer_wait wait, const struct record *set,
                       const struct record *fired, struct sim_range time)
{
    const struct scenario *s = a->record->scenario;
    const struct sim_range recently = {set->at - time_scale_reach(s), set->at};
    const struct record *candidacy
        = (wait.facts & (WAIT_CAMPAIGNS | WAIT_SET_BY_CANDIDACY)) != 0
              ? history_last(a->history, fired->node, CANDIDACIES, recently)
              : NULL;
    const struct record *hold
        = candidacy != NULL ? outage_held_request(s, a->history, candidacy, fired) : NULL;
    if (hold != NULL)
        book(a, piece_of(PART_RETRANSMISSIONS, if_blamed(a, hold)), time, hold->node, hold->peer);
    else
        book_wait(a, wait, time);
}

/* The later record names the time between the two. */
static void book_step(struct accountant *a, sim_ns *totals, const struct record *earlier,
                      const struct record *r)
{
    const struct sim_range time = book_pause(a, r, time_between(a, earlier, r));
    switch (r->kind) {
    case RECORD_TIMER_FIRED:
        book_timer(a, wait_of(a, totals, earlier, r), earlier, r, time);
        return;
    case RECORD_DELIVERED:
    case RECORD_LOST:
        /* `earlier` can be the delivery of a message that this one repeats. */
        book(a, name_message(a, history_cause(a->history, r)), time, r->node, r->peer);
        return;
    case RECORD_DISCONNECTED:
        book(a,
             r->detail == DISCONNECT_SILENT ? piece_of(PART_RETRANSMISSIONS, if_blamed(a, r))
                                            : name_message(a, earlier),
             time, r->node, r->peer);
        return;
    case RECORD_RETRANSMITTED:
        book(a, piece_of(PART_RETRANSMISSIONS, if_blamed(a, r)), time, r->node, r->peer);
        return;
    case RECORD_SENT:
    case RECORD_SYNCED:
        book(a, piece_of(PART_DISK, NO_FAULT), time, r->node, NODE_NONE);
        return;
    case RECORD_STARTED:
    case RECORD_CRASHED:
        book(a, piece_of(PART_PROCESS, NO_FAULT), time, r->node, NODE_NONE);
        return;
    default:
        book_time(a, PART_REST, NO_FAULT, time.min, time.max);
    }
}

/* The record without a cause takes the remaining time. */
static void book_origin(struct accountant *a, const struct record *r)
{
    const uint32_t fault = is_one_of(r, FAULT_EVENTS) ? fault_of(r) : NO_FAULT;
    struct outage_part piece = piece_of(fault == NO_FAULT ? PART_REST : PART_UNTIL_FAULT, fault);
    book(a, piece, (struct sim_range){a->period.min, r->at}, NODE_NONE, NODE_NONE);
}

static void walk(struct accountant *a, const struct record *last)
{
    const struct history *h = a->history;
    sim_ns *totals = memory_array(2 * (size_t) a->record->scenario->algorithm->timer_count + 1,
                                  sizeof(sim_ns));
    for (const struct record *r = last; r != NULL && r->at > a->period.min;
         r = outage_cause_of(a->record, h, r))
        if (r->kind == RECORD_TIMER_FIRED)
            *total_of(a, totals, r)
                += r->at - time_between(a, outage_cause_of(a->record, h, r), r).min;
    for (const struct record *r = last, *earlier; r != NULL && r->at > a->period.min; r = earlier) {
        earlier = outage_cause_of(a->record, h, r);
        if (earlier == NULL)
            book_origin(a, r);
        else if (earlier->at < r->at)
            book_step(a, totals, earlier, r);
    }
    free(totals);
}

/* ---- The periods of an outage ---------------------------------------------------------------- */

/* Without a recovery, the period's last candidacy ends the walk. */
static void book_waits(struct accountant *a, struct sim_range period, bool recovers)
{
    if (period.max <= period.min)
        return;
    const struct record *first = history_first(a->history, NODE_NONE, CANDIDACIES, period);
    const struct record *last = recovers ? outage_recovery_at(a->history, period.max)
                                         : history_last(a->history, NODE_NONE, CANDIDACIES, period);
    a->period = period;
    a->first_candidacy = first == NULL ? SIM_FOREVER : first->at;
    book_time(a, recovers ? PART_REST : PART_UNDECIDED, NO_FAULT,
              last == NULL ? period.min : last->at, period.max);
    if (last != NULL)
        walk(a, last);
}

/* A period in which an election was possible. The time of a storm is not due to the timer that
 * separates its rounds, but to their number. */
static void book_election(struct accountant *a, struct sim_range period, bool recovers)
{
    const struct storm_rounds storm = storm_rounds_in(&a->record->result, period);
    if (storm.count > 0) {
        book_waits(a, (struct sim_range){period.min, storm.rows[0].started}, false);
        for (uint32_t i = 1; i < storm.count; i++)
            book_time(a, PART_ROUNDS, NO_FAULT, storm.rows[i - 1].started, storm.rows[i].started);
        period.min = storm.rows[storm.count - 1].started;
    }
    book_waits(a, period, recovers);
}

static struct outage_part name_work(const struct run_result *result, const struct work_row *p)
{
    const struct fault_row *hang = result_fault(result, p->fault);
    if (p->state == WORK_HANG)
        return piece_of(PART_HANG, hang == NULL ? NO_FAULT : (uint32_t) (hang - result->faults));
    if (p->end_reason == WORK_END_ON_TIME || p->end_reason == WORK_END_OF_RUN)
        return piece_of(PART_WARM_UP, NO_FAULT);
    return piece_of(p->end_reason == WORK_END_WATCHDOG ? PART_KILLED_WARM_UP : PART_FAILED_WARM_UP,
                    NO_FAULT);
}

/* A period with a quorum consists of leaders that did not work, and the elections between them. */
static void book_period(struct accountant *a, struct sim_range period, bool recovers)
{
    const struct run_result *result = &a->record->result;
    struct work_delays delays = {result, .rest = period};
    for (sim_ns at = period.min; work_next_delay(&delays); at = delays.time.max) {
        book_election(a, (struct sim_range){at, delays.time.min}, true);
        book(a, name_work(result, delays.period), delays.time, delays.period->node, NODE_NONE);
        a->account->had_leader = true;
    }
    book_election(a, delays.rest, recovers);
}

/* The time after `from` in which a fault let no election succeed, although there were enough nodes.
 * It is far longer than an election. If the fault only removes nodes or links, the others should
 * elect a leader without them, so the outage must also end with the fault. */
static struct sim_range hindered_time(const struct accountant *a, const struct outage *outage,
                                      sim_ns from, uint32_t fault)
{
    const struct run_result *result = &a->record->result;
    const struct sim_range none = {0, 0};
    if (fault == NO_FAULT)
        return none;
    const sim_ns reach = time_scale_reach(a->record->scenario), healed = fault_end(result, fault);
    const struct record *first
        = history_first(a->history, NODE_NONE, CANDIDACIES, (struct sim_range){from, outage->end});
    if (first == NULL)
        return none;
    const sim_ns since = a->history->from > from ? from : first->at;
    const sim_ns begun = result->faults[fault].begin;
    const struct sim_range time
        = {begun > since ? begun : since, healed < outage->end ? healed : outage->end};
    if (work_delay_in(result, time) > 0)
        return none; /* an election has succeeded */
    const enum root_cause effect = cause_of_isolation(result, fault);
    const bool disturbs = effect == ROOT_LOSS || effect == ROOT_DELAY || effect == ROOT_DISK;
    const bool may_end_with_it = outage->open && storm_rounds_in(result, time).count == 0;
    const bool ends_with_it
        = healed <= outage->end ? outage->end - healed <= reach : may_end_with_it;
    return time.max - time.min > reach && (disturbs || ends_with_it) ? time : none;
}

static void book_blockage(struct accountant *a, const struct blockage *b, struct sim_range time,
                          struct blocker *blocker)
{
    struct outage_part piece = piece_of(PART_NO_QUORUM, NO_FAULT);
    piece.words = arena_format(&a->account->arena, "%s", quorum_loss_reason(&b->first).text);
    for (sim_ns at = time.min, end; at < time.max; at = end) {
        while (blocker->until <= at)
            *blocker = blocker_next(&a->record->result, a->history, *blocker);
        end = blocker->until < time.max ? blocker->until : time.max;
        piece.fault = blocker_fault(a->record, blocker, b);
        book(a, piece, (struct sim_range){at, end}, NODE_NONE, NODE_NONE);
    }
}

static void book_periods(struct accountant *a, const struct outage *outage)
{
    const struct outage_history *recorded = a->recorded;
    sim_ns at = outage->begin;
    struct blocker blocker = {.since = TIME_NONE};
    for (size_t i = 0; i < recorded->blockage_count; i++) {
        const struct blockage *b = &recorded->blockages[i];
        const struct sim_range time
            = {b->begin > at ? b->begin : at, b->end < outage->end ? b->end : outage->end};
        if (time.max <= time.min)
            continue;
        if (blocker.since != b->since)
            blocker = blocker_first(&a->record->result, b, a->blamed, outage->begin);
        book_period(a, (struct sim_range){at, time.min}, false);
        book_blockage(a, b, time, &blocker);
        a->facts |= WAIT_AFTER_BLOCKAGE;
        at = time.max;
    }
    const uint32_t faults[] = {a->second, a->blamed};
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
        const struct sim_range hindered = hindered_time(a, outage, at, faults[i]);
        if (hindered.max <= hindered.min)
            continue;
        book_period(a, (struct sim_range){at, hindered.min}, false);
        book_time(a, PART_HINDERED, faults[i], hindered.min, hindered.max);
        a->facts |= WAIT_AFTER_BLOCKAGE;
        at = hindered.max;
    }
    book_period(a, (struct sim_range){at, outage->end}, !outage->open);
}

/* Books the time of a row of the result's outages from `begin` to `end`. */
static bool book_outage(struct accountant *a, const struct outage_row *row, struct sim_range time,
                        struct failure *failure)
{
    const struct outage outage
        = {.begin = time.min, .end = time.max, .open = row->open || time.max < row->end};
    struct outage_history recorded;
    const bool good = outage_history_find(a->record, time, &recorded, failure)
                      && lock_incidents_find(a->record, &recorded.history.locks, failure);
    const struct run_result *result = &a->record->result;
    const struct election_row *election = outage_election(result, &outage);
    a->store_was_wiped
        = election != NULL
          && fault_that_wiped_store(a->record->scenario, result, election) != NO_FAULT;
    a->recorded = &recorded;
    a->history = &recorded.history;
    a->facts = row->cause == OUTAGE_STOP || row->cause == OUTAGE_TRANSFER ? WAIT_AFTER_HANDOVER : 0;
    if (good)
        book_periods(a, &outage);
    a->recorded = NULL;
    a->history = NULL;
    outage_history_clear(&recorded);
    return good;
}

/* ---- Writes that stall under a usable leader ------------------------------------------------- */

#define PEER_TIMERS_MAX 8u /* an earlier wait has not ended the stall */

/* Periodic timers are among the causes of almost anything, so only a wait with a rule is booked.
 * Sets *time if it is. */
static bool book_if_named(struct accountant *a, const struct history *h, const struct record *fired,
                          bool is_alone, struct sim_range *time)
{
    const sim_ns begin
        = is_alone ? a->period.min : outage_begin_of_repeats(h, fired, a->period.min);
    const bool asks_follower = outage_timer_asks_follower(&a->record->result, h, fired);
    const struct timer_wait wait
        = {.node = fired->node,
           .holder = holder_before(&a->record->result, fired->at),
           .timer = fired->detail,
           .facts = fired->flags | WAIT_STALLS_WRITES | (is_alone ? WAIT_ALONE_SENDS : 0)
                    | (asks_follower ? WAIT_ASKS_FOLLOWER : 0),
           .total = fired->at - begin};
    const struct scenario *s = a->record->scenario;
    const struct outage_part piece = piece_of_wait(s, &wait, wait_words_of(s, &wait).text);
    if (piece.words == NULL)
        return false;
    *time = (struct sim_range){begin, fired->at};
    book(a, piece, *time, fired->node, NODE_NONE);
    return true;
}

/* Books the last wait among the causes of the commit that ends the period. If that timer has only
 * asked a peer, it books what this peer had waited for. Returns the time of the wait. */
static struct sim_range book_stall(struct accountant *a, const struct history *h)
{
    struct sim_range time = {a->period.max, a->period.max};
    const struct record *r = history_last(h, NODE_NONE, INTEREST(DELIVERED), time);
    node_id peer = NODE_NONE;
    for (; r != NULL && r->kind != RECORD_TIMER_FIRED; r = outage_step_back(h, r))
        peer = r->kind == RECORD_SENT ? r->peer : peer;
    if (r == NULL || r->at <= a->period.min)
        return time;
    /* If a fault ended after that timer, the commit may have waited for the fault instead. */
    const struct sim_range since = {r->at + 1, a->period.max};
    if (history_first(h, NODE_NONE, INTEREST(FAULT_ENDED), since) != NULL
        || book_if_named(a, h, r, outage_timer_sends_alone(h, r, peer, a->period.min), &time))
        return time;
    for (unsigned tries = 0; r > h->records && r->at > a->period.min && tries < PEER_TIMERS_MAX;
         r--) {
        if (r->kind != RECORD_TIMER_FIRED || r->node != peer)
            continue;
        if (book_if_named(a, h, r, false, &time))
            break;
        tries++;
    }
    return time;
}

/* Books the end of an outage, from `at` on, in which there was a usable leader. */
static bool book_with_leader(struct accountant *a, const struct outage *outage, sim_ns at,
                             struct failure *failure)
{
    const struct sim_range period = {at, outage->end};
    const uint32_t fault = at == outage->begin ? a->blamed : NO_FAULT;
    struct sim_range wait = {period.max, period.max};
    struct outage_history recorded = {.blockage_count = 0};
    /* In a shorter time, the client may not have tried. */
    const bool is_long = period.max - at > 2 * a->record->scenario->workload.interval;
    const bool good = !is_long || outage_history_find(a->record, period, &recorded, failure);
    a->period = period;
    if (good && is_long && !outage->open)
        wait = book_stall(a, &recorded.history);
    a->recorded = &recorded;
    book_time(a, PART_WITH_LEADER, fault, at, wait.min);
    book_time(a, PART_WITH_LEADER, fault, wait.max, period.max);
    a->recorded = NULL;
    outage_history_clear(&recorded);
    return good;
}

/* ---- The whole account ----------------------------------------------------------------------- */

#define REPLAYS_MAX 4u /* further times without a leader in one outage of writes are "the rest" */

static bool book_whole(struct accountant *a, const struct outage *outage, struct failure *failure)
{
    const struct run_result *result = &a->record->result;
    sim_ns at = outage->begin;
    for (uint32_t i = 0, replays = 0; i < result->outage_count; i++) {
        const struct outage_row *row = &result->outages[i];
        const struct sim_range time
            = {row->begin > at ? row->begin : at, row->end < outage->end ? row->end : outage->end};
        if (time.max <= time.min)
            continue;
        book_time(a, PART_WITH_LEADER, NO_FAULT, at, time.min);
        if (replays++ >= REPLAYS_MAX)
            book_time(a, PART_REST, NO_FAULT, time.min, time.max);
        else if (!book_outage(a, row, time, failure))
            return false;
        at = time.max;
    }
    return book_with_leader(a, outage, at, failure);
}

static void close_account(struct accountant *a, sim_ns length)
{
    account_gather_rest(a->account, length);
    account_put_into_words(a->account, a->record);
}

bool account_find(const struct run_record *record, const struct outage *outage,
                  const struct blame *blame, struct account *account, struct failure *failure)
{
    struct accountant a
        = {.record = record, .account = account, .blamed = blame->fault, .second = blame->second};
    *account = (struct account){.is_of_writes = outage->kind == OUTAGE_OF_WRITES};
    if (!book_whole(&a, outage, failure))
        return false;
    close_account(&a, outage->end - outage->begin);
    return true;
}

bool account_of_several(const struct run_record *record, const struct outage *outages,
                        uint32_t count, uint32_t examined_max, struct account *account,
                        struct failure *failure)
{
    sim_assert(count > 0);
    struct accountant a
        = {.record = record, .account = account, .blamed = NO_FAULT, .second = NO_FAULT};
    *account
        = (struct account){.is_of_writes = outages->kind == OUTAGE_OF_WRITES, .other_count = count};
    sim_ns length = 0;
    for (uint32_t i = 0; i < count; i++) {
        length += outages[i].end - outages[i].begin;
        if (i >= examined_max)
            book_time(&a, PART_UNEXAMINED, NO_FAULT, outages[i].begin, outages[i].end);
        else if (!book_whole(&a, &outages[i], failure))
            return false;
    }
    close_account(&a, length);
    return true;
}

bool account_of_election(const struct run_record *record, const struct election_row *row,
                         const struct blame *blame, struct account *account,
                         struct failure *failure)
{
    const struct run_result *result = &record->result;
    const sim_ns end = row->outcome == ELECTION_OPEN ? result->ended_at : row->decided;
    *account = (struct account){.count = 0};
    for (uint32_t i = 0; i < result->outage_count && row->outcome != ELECTION_FAILED; i++) {
        const struct outage outage = outage_of(record, i);
        if (outage.begin < end && end <= outage.end)
            return account_find(record, &outage, blame, account, failure);
    }
    return true;
}

void account_clear(struct account *account)
{
    arena_free(&account->arena);
    *account = (struct account){.count = 0};
}
