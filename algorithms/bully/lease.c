/* Not in the paper: the leader lease of `require_majority` (option `quorum_lease`). A member that
 * confirms its coordinator lets no other candidate win for the detection timeout. So the
 * coordinator can tolerate lost heartbeats for nearly that long, and still resigns before it has a
 * successor. When it steps down earlier, it releases its members, so that a takeover need not wait.
 * Like all of Bully, this relies on `message_delay`: a later answer extends the lease too far. */
#include "algorithms/bully/bully.h"

static void remember_holder(struct bully *b, struct node *self, node_id holder)
{
    if (b->durable.granted_to == holder)
        return;
    b->durable.granted_to = holder;
    node_persist(self, &b->durable);
}

void bully_restore_grant(struct bully *b, struct node *self, bool is_wiped)
{
    if (is_wiped || b->durable.granted_to != NODE_NONE)
        bully_grant_lease(b, self, b->durable.granted_to, b->durable.counter);
}

void bully_grant_lease(struct bully *b, struct node *self, node_id holder, uint64_t term)
{
    if (bully_lease_duration(b->config) == 0 || node_count(self) == 1)
        return;
    remember_holder(b, self, holder);
    b->lease.granted_until = sim_add(node_monotonic(self), bully_grant_duration(b->config));
    b->lease.term = term;
    b->lease.holder = holder;
    b->lease.waiting = NODE_NONE;
}

bool bully_defers_vote(struct bully *b, struct node *self, node_id candidate)
{
    sim_assert(b->phase != BULLY_COORDINATOR);
    if (b->lease.granted_until == 0 || candidate == b->lease.holder)
        return false;
    const sim_ns rest = b->lease.granted_until - node_monotonic(self);
    if (rest <= 0) {
        remember_holder(b, self, NODE_NONE);
        return false;
    }
    b->lease.waiting = candidate;
    node_set_timer(self, TIMER_QUORUM, rest);
    return true;
}

void bully_end_grant(struct bully *b, struct node *self)
{
    const node_id candidate = b->lease.waiting;
    if (candidate == NODE_NONE)
        return; /* a new grant has replaced the one that set the timer */
    b->lease.granted_until = 0;
    b->lease.waiting = NODE_NONE;
    remember_holder(b, self, NODE_NONE);
    if (b->phase == BULLY_GATHERING) { /* its supporters may follow a later term by now */
        bully_begin_supporters(b, self);
        bully_announce(b, self, b->term);
    } else if (candidate != node_self(self) && candidate == b->durable.supported) {
        bully_acknowledge(self, candidate, b->durable.counter, true);
    }
}

void bully_begin_lease(struct bully *b, struct node *self)
{
    b->lease = (struct bully_lease){.counted_since = node_monotonic(self)};
    if (bully_lease_duration(b->config) == 0)
        return;
    remember_holder(b, self, NODE_NONE);
    bully_begin_supporters(b, self); /* a vote grants no lease */
}

void bully_release_lease(struct bully *b, struct node *self, enum step_down_reason why)
{
    sim_assert(b->phase == BULLY_COORDINATOR);
    const bool has_resigned = why == STEP_DOWN_STOP && b->config->handoff;
    if (bully_lease_duration(b->config) > 0 && !has_resigned)
        bully_send_to_others(b, self, RESIGNATION);
}

/* A coordinator of a later term could win only after the leases of earlier terms had ended. */
void bully_on_release(struct bully *b, struct node *self, uint64_t term)
{
    if (b->lease.granted_until == 0 || term < b->lease.term)
        return;
    b->lease.granted_until = 0;
    bully_end_grant(b, self);
}
