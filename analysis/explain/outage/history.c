#include "analysis/explain/outage/history.h"

#include <stdlib.h>
#include <string.h>

#include "algorithms/shared/waits.h"
#include "analysis/base/array.h"
#include "analysis/base/memory.h"
#include "analysis/explain/history/delivery.h"
#include "analysis/explain/history/replay.h"
#include "analysis/record/leaderships.h"
#include "analysis/record/time_scale.h"
#include "sim/engine/inspect.h"
#include "sim/faults/schedule/stall_ledger.h"
#include "sim/steps/condition.h"

#define RECORDS_MAX 130000u /* 10 MB */

/* The events that can make or break a quorum. */
#define CHANGES (PROCESS_CHANGES | INTEREST(CONNECTIVITY) | INTEREST(MEMBER))

/* How often the nodes are asked for their obstacles during one outage, at most. */
static constexpr sim_ns SAMPLES_MAX = 500;
/* An obstruction that lasts less than 1/20 of the outage may be a step of an ordinary election. */
static constexpr sim_ns BRIEF_SHARE = 20;

/* These are recorded before their event changes a node. */
#define BEFORE_EVENTS (FAULT_EVENTS | INTEREST(TIMER_FIRED) | INTEREST(DELIVERED))

struct watcher {
    const struct run_record *record;
    struct outage_history *found;
    struct observer history;
    struct sim_range outage;
    sim_ns changed_at;   /* the last change that count_nodes() has not seen in full; or TIME_NONE */
    uint32_t fault;      /* as in a record: the last one behind a change */
    bool follows_change; /* the last record was a change */
    sim_ns previous_at;  /* of the last record */
    struct obstruction sampled; /* it lasts until the last sample, and may have no words */
};

static struct blockage *open_blockage(const struct outage_history *found)
{
    struct blockage *last
        = found->blockage_count == 0 ? NULL : &found->blockages[found->blockage_count - 1];
    return last != NULL && last->end == SIM_FOREVER ? last : NULL;
}

static bool have_one_reason(const struct quorum_loss *a, const struct quorum_loss *b)
{
    return strcmp(quorum_loss_reason(a).text, quorum_loss_reason(b).text) == 0;
}

static void count_nodes(struct watcher *t, const struct world *w, sim_ns at)
{
    struct outage_history *found = t->found;
    struct blockage *open = open_blockage(found);
    struct blockage now = {.begin = at,
                           .end = SIM_FOREVER,
                           .since = at,
                           .fault = t->fault,
                           .first = quorum_loss_now(w)};
    if (open == NULL) {
        if (now.first.nodes != NULL)
            ARRAY_APPEND(&found->arena, found->blockages, found->blockage_count, now);
    } else if (now.first.nodes == NULL) {
        open->end = at;
    } else if (open->begin == at) {
        open->first = now.first; /* one fault can crash several nodes */
    } else if (!have_one_reason(&open->first, &now.first)) {
        open->end = at;
        now.since = open->since;
        now.fault = open->fault;
        ARRAY_APPEND(&found->arena, found->blockages, found->blockage_count, now);
    }
}

/* The first record after a change sees all of its effects, unless it is a change itself. Members
 * also catch up, which has no record. */
static void watch_quorum(struct watcher *t, const struct world *w, const struct record *r)
{
    const bool is_change = (CHANGES >> r->kind & 1) != 0;
    /* A large cluster has thousands of other records in one instant. */
    const bool has_news = is_change || t->follows_change || r->at > t->changed_at;
    t->follows_change = is_change;
    if (is_change) {
        t->fault = r->fault != 0 || r->at > t->changed_at ? r->fault : t->fault;
        t->changed_at = r->at;
    }
    if (r->at < t->outage.min || r->at > t->outage.max)
        return;
    const bool may_catch_up = world_scenario(w)->members_change && r->kind == RECORD_DELIVERED
                              && open_blockage(t->found) != NULL;
    if (t->changed_at != TIME_NONE && has_news)
        count_nodes(t, w, t->changed_at);
    else if (may_catch_up)
        count_nodes(t, w, r->at);
    if (r->at > t->changed_at)
        t->changed_at = TIME_NONE;
}

static void keep_sampled(struct watcher *t)
{
    struct outage_history *found = t->found;
    const sim_ns length = t->sampled.time.max - t->sampled.time.min;
    if (t->sampled.words != NULL && length >= (t->outage.max - t->outage.min) / BRIEF_SHARE)
        ARRAY_APPEND(&found->arena, found->obstructions, found->obstruction_count, t->sampled);
}

/* The state before the first event of an instant stands for the time since the last sample. */
static void sample_obstacles(struct watcher *t, const struct world *w, sim_ns at)
{
    struct obstruction now = obstruction_now(&t->found->arena, t->record, w);
    now.time = (struct sim_range){t->sampled.time.max, at};
    if (now.words != NULL && t->sampled.words != NULL && strcmp(now.words, t->sampled.words) == 0)
        now.time.min = t->sampled.time.min;
    else
        keep_sampled(t);
    t->sampled = now;
}

static void watch_obstacles(struct watcher *t, const struct world *w, const struct record *r)
{
    const bool begins_instant = r->at > t->previous_at && (BEFORE_EVENTS >> r->kind & 1) != 0;
    t->previous_at = r->at;
    if (!begins_instant || r->at <= t->outage.min || r->at > t->outage.max)
        return;
    const sim_ns interval = (t->outage.max - t->outage.min) / SAMPLES_MAX;
    if (r->at - t->sampled.time.max >= interval || (FAULT_EVENTS >> r->kind & 1) != 0)
        sample_obstacles(t, w, r->at);
}

static uint32_t facts_of(struct node_view view)
{
    if (view.role == ROLE_FOLLOWER)
        return view.leader != NODE_NONE ? WAIT_FOLLOWS : 0;
    return view.role == ROLE_LEADER ? WAIT_LEADS : WAIT_CAMPAIGNS;
}

static void on_record(void *context, const struct world *w, const struct record *r)
{
    struct watcher *t = context;
    struct record kept = *r;
    watch_quorum(t, w, r);
    watch_obstacles(t, w, r);
    if (r->kind == RECORD_TIMER_FIRED && r->at >= t->outage.min && r->at <= t->outage.max) {
        kept.flags = facts_of(world_view(w, r->node));
        kept.flags |= world_store_lacks_leader(w) ? WAIT_STORE_LACKS_LEADER : 0;
    }
    t->history.on_record(t->history.context, w, &kept);
}

static void on_end(void *context, const struct world *w, sim_ns at)
{
    struct watcher *t = context;
    if (t->changed_at != TIME_NONE && at <= t->outage.max)
        count_nodes(t, w, t->changed_at);
    if (at == t->outage.max && at > t->sampled.time.max)
        sample_obstacles(t, w, at);
    keep_sampled(t);
    for (size_t i = 0; i < t->found->blockage_count; i++) {
        struct record named = {.fault = t->found->blockages[i].fault};
        if (world_scenario(w)->hiccup_count > 0)
            named.fault = world_fault_row_number(w, named.fault);
        t->found->blockages[i].fault = fault_of(&named);
    }
    t->history.on_end(t->history.context, w, at);
}

bool outage_history_find(const struct run_record *record, struct sim_range outage,
                         struct outage_history *found, struct failure *failure)
{
    /* The first wait has begun before the outage. */
    const sim_ns reach = time_scale_reach(record->scenario);
    *found
        = (struct outage_history){.history = {.from = outage.min > reach ? outage.min - reach : 0,
                                              .to = sim_add(outage.max, 1),
                                              .recent_max = RECORDS_MAX}};
    struct watcher t = {.record = record,
                        .found = found,
                        .history = history_observer(&found->history),
                        .outage = outage,
                        .changed_at = TIME_NONE,
                        .sampled.time = {outage.min, outage.min}};
    const struct observer observer = {&t, t.history.interest, on_record, on_end};
    return replay_observed(record, &observer, failure);
}

void outage_history_clear(struct outage_history *found)
{
    history_clear(&found->history);
    arena_free(&found->arena);
}

/* The sender may have repeated a message that TCP was still retransmitting. Then the time goes back
 * to the first of them, not to the timer of the repetition. */
static const struct record *cause_of_delivery(const struct history *h, const struct record *r)
{
    const struct record *sent = history_cause(h, r);
    const struct record *hold = sent == NULL ? NULL : message_hold(h, sent);
    if (hold == NULL || hold->flags == 0)
        return sent;
    for (const struct record *first = hold; first < r; first++) {
        const bool is_on_link = first->node == r->node && first->peer == r->peer;
        if (first->kind == RECORD_DELIVERED && is_on_link && first->detail == r->detail)
            return first;
    }
    return sent;
}

const struct record *outage_step_back(const struct history *h, const struct record *r)
{
    if (r->cause != r->number)
        return r->kind == RECORD_DELIVERED ? cause_of_delivery(h, r) : history_cause(h, r);
    return (FAULT_EVENTS >> r->kind & 1) == 0 && r > h->records && r[-1].at == r->at ? r - 1 : NULL;
}

/* NULL unless the fault is of an entry of `faults`. */
static const struct fault_spec *entry_of(const struct run_record *record, uint32_t fault)
{
    if (fault == NO_FAULT)
        return NULL;
    const uint32_t spec = record->result.faults[fault].spec;
    return spec < record->scenario->fault_count ? &record->scenario->faults[spec] : NULL;
}

const struct record *outage_cause_of(const struct run_record *record, const struct history *h,
                                     const struct record *r)
{
    const struct record *cause = outage_step_back(h, r);
    if (cause != NULL || r->kind != RECORD_FAULT_BEGAN)
        return cause;
    const struct fault_spec *entry = entry_of(record, fault_of(r));
    if (entry == NULL || entry->when == NULL)
        return NULL;
    const struct sim_range action = {r->at - 1, r->at - 1};
    return history_last(h, NODE_NONE, condition_interest(entry->when), action);
}

bool outage_faults_share_entry(const struct run_record *record, uint32_t one, uint32_t other)
{
    const struct fault_spec *entry = entry_of(record, one);
    return one == other || (entry != NULL && entry == entry_of(record, other));
}

bool outage_timer_sends_alone(const struct history *h, const struct record *fired, node_id peer,
                              sim_ns since)
{
    for (const struct record *r = h->records + history_since(h, since); r < fired; r++) {
        if (r->kind != RECORD_SENT || r->node != fired->node || r->peer != peer)
            continue;
        const struct record *cause = history_cause(h, r);
        if (cause == NULL || cause->kind != RECORD_TIMER_FIRED || cause->detail != fired->detail)
            return false;
    }
    return h->from <= since;
}

bool outage_timer_asks_follower(const struct run_result *result, const struct history *h,
                                const struct record *fired)
{
    const struct record *set = fired;
    while (set != NULL && set->kind == RECORD_TIMER_FIRED && set->detail == fired->detail)
        set = history_cause(h, set);
    if (set == NULL || set->kind != RECORD_DELIVERED)
        return false;
    if (holder_before(result, set->at) == set->peer)
        return false;
    for (const struct record *r = set; r < fired && r->at == set->at; r++)
        if (r->kind == RECORD_SENT && r->cause == set->number && r->peer == set->peer)
            return true;
    return false;
}

sim_ns outage_begin_of_repeats(const struct history *h, const struct record *fired, sim_ns since)
{
    sim_ns begin = fired->at;
    for (const struct record *r = fired, *set; r != NULL && begin > since; r = set) {
        set = outage_step_back(h, r);
        if (r->kind != RECORD_TIMER_FIRED)
            continue;
        if (r->node != fired->node || r->detail != fired->detail)
            break;
        begin = set == NULL ? h->from : set->at;
    }
    return begin > since ? begin : since;
}

static bool runs_at(const struct history *h, node_id node, sim_ns at)
{
    const struct record *last
        = history_last_change(h, node, INTEREST(STARTED) | INTEREST(CRASHED), at);
    return last != NULL && last->kind == RECORD_STARTED;
}

const struct record *outage_held_request(const struct scenario *s, const struct history *h,
                                         const struct record *candidacy, const struct record *fired)
{
    bool *is_reached = memory_array(s->nodes + s->services, sizeof *is_reached);
    uint32_t reached = 1; /* the candidate itself */
    for (const struct record *r = candidacy; r < fired; r++)
        if (r->kind == RECORD_DELIVERED && r->peer == fired->node && !is_reached[r->node]) {
            is_reached[r->node] = true;
            reached++;
        }
    const struct record *found = NULL;
    for (const struct record *r = candidacy; r < fired && found == NULL && reached <= s->nodes / 2;
         r++) {
        const bool is_to_member
            = r->kind == RECORD_SENT && r->node == fired->node && r->peer < s->nodes;
        const struct record *hold = is_to_member ? message_hold(h, r) : NULL;
        if (hold != NULL && hold->flags != 0 && !is_reached[r->peer]
            && runs_at(h, r->peer, fired->at))
            found = hold;
    }
    free(is_reached);
    return found;
}

/* The likeliest kinds come first. */
const struct record *outage_recovery_at(const struct history *h, sim_ns at)
{
    static const uint64_t kinds[]
        = {INTEREST(LED), FAULT_EVENTS, INTEREST(FOLLOWED) | INTEREST(MEMBER), INTEREST_ALL};
    const struct record *r = NULL;
    for (size_t i = 0; r == NULL && i < sizeof kinds / sizeof *kinds; i++)
        r = history_last(h, NODE_NONE, kinds[i], (struct sim_range){at, at});
    return r;
}
