/* What a leader of hashicorp/raft sends when. It has two threads for each follower, heartbeat() and
 * replicate() in replication.go. Each backs off on its own after a failed request. */
#include "algorithms/hashicorp_raft/hashicorp_raft.h"
#include "algorithms/raft/timing.h"

#define FAILURES_MAX 12u /* maxFailureScale */

struct hashicorp_peer *hashicorp_peers(const struct raft *r)
{
    sim_assert(!raft_has_paths(r->config)); /* their place is free */
    char *work = (char *) raft_work(r);
    return (struct hashicorp_peer *) (void *) (work + raft_paths_offset(r->count));
}

static void set_heartbeat_timer(const struct raft *r, struct node *self)
{
    const struct hashicorp_peer *peers = hashicorp_peers(r);
    sim_ns next = SIM_FOREVER, now = node_monotonic(self);
    for (node_id id = 0; id < r->count; id++) {
        if (!raft_is_peer(r, id))
            continue;
        next = peers[id].heartbeat < next ? peers[id].heartbeat : next;
        next = peers[id].append < next ? peers[id].append : next;
    }
    if (next != SIM_FOREVER)
        node_set_timer(self, HASHICORP_TIMER_HEARTBEAT, next > now ? next - now : 0);
}

static sim_ns after_random(const struct hashicorp_raft *h, struct node *self, sim_ns least)
{
    sim_assert(h->raft.role == ROLE_LEADER);
    return sim_add(node_monotonic(self), node_random_range(self, hashicorp_random_timeout(least)));
}

/* heartbeat(): the next heartbeat leaves a tenth to a fifth of heartbeat_timeout after the answer
 * to the last one. */
static sim_ns next_heartbeat(const struct hashicorp_raft *h, struct node *self)
{
    return after_random(h, self, h->config->heartbeat_timeout / 10);
}

/* backoff() in util.go: the wait doubles from the third failure on. */
static sim_ns backoff(const struct hashicorp_raft *h, unsigned failures)
{
    sim_assert(failures <= FAILURES_MAX);
    return sim_times(h->config->failure_wait, failures > 2 ? 1 << (failures - 2) : 1);
}

void hashicorp_begin_replication(struct hashicorp_raft *h, struct node *self)
{
    const struct raft *r = &h->raft;
    struct hashicorp_peer *peers = hashicorp_peers(r);
    for (node_id id = 0; id < r->count; id++) {
        if (!raft_is_peer(r, id))
            continue;
        peers[id] = (struct hashicorp_peer){.contact = node_monotonic(self)};
        peers[id].heartbeat = next_heartbeat(h, self);
        peers[id].append = after_random(h, self, h->config->commit_timeout);
    }
    set_heartbeat_timer(r, self);
}

/* replicateTo() begins its back-off when new entries or commit_timeout call it. Entries that come
 * later wait in triggerCh, and call it again at once. */
static void trigger(struct hashicorp_raft *h, struct node *self, struct hashicorp_peer *p)
{
    const sim_ns end = sim_add(node_monotonic(self), backoff(h, p->append_failures));
    if (!p->backs_off || end >= p->append) {
        p->is_triggered = true;
        return;
    }
    p->append = end;
    set_heartbeat_timer(&h->raft, self);
}

void hashicorp_replicate(struct hashicorp_raft *h, struct node *self)
{
    struct raft *r = &h->raft;
    struct hashicorp_peer *peers = hashicorp_peers(r);
    for (node_id id = 0; id < r->count; id++) {
        if (!raft_is_peer(r, id))
            continue;
        if (peers[id].append_failures > 0)
            trigger(h, self, &peers[id]);
        if (peers[id].backs_off)
            continue;
        raft_send_append(r, self, id);
        peers[id].awaits_append = true;
    }
}

void hashicorp_on_heartbeat_timer(struct hashicorp_raft *h, struct node *self)
{
    struct raft *r = &h->raft;
    struct hashicorp_peer *peers = hashicorp_peers(r);
    sim_ns now = node_monotonic(self);
    for (node_id id = 0; id < r->count; id++) {
        if (!raft_is_peer(r, id))
            continue;
        if (peers[id].heartbeat <= now) {
            struct append_entries heartbeat = {.term = r->durable.term};
            node_send(self, id, APPEND_ENTRIES, &heartbeat);
            peers[id].heartbeat = sim_add(now, h->config->retransmission);
            peers[id].awaits_heartbeat = true;
        }
        if (peers[id].append <= now) {
            raft_work(r)->round++;
            raft_send_append(r, self, id);
            peers[id].append = after_random(h, self, h->config->commit_timeout);
            peers[id].backs_off = false;
            peers[id].awaits_append = true;
        }
    }
    set_heartbeat_timer(r, self);
}

/* An answered heartbeat does not end the back-off of replicateTo(). Raft's functions also send for
 * a transfer and for a change of members; during a back-off, their answers do not count. */
void hashicorp_on_response(struct hashicorp_raft *h, struct node *self, node_id from,
                           const struct append_response *m)
{
    struct raft *r = &h->raft;
    struct hashicorp_peer *p = &hashicorp_peers(r)[from];
    if (from != r->self)
        p->contact = node_monotonic(self);
    /* A sole voter acknowledges its own first entry before the first round. */
    const bool answers_heartbeat = m->round == 0 && from != r->self;
    if (answers_heartbeat) {
        p->heartbeat = next_heartbeat(h, self);
        p->heartbeat_failures = 0;
        p->awaits_heartbeat = false;
        set_heartbeat_timer(r, self);
    } else if (!p->backs_off || from == r->self) {
        p->append_failures = 0;
        p->awaits_append = p->is_triggered = false;
        raft_on_append_response(r, self, from, m);
    }
}

void hashicorp_on_failure(struct hashicorp_raft *h, struct node *self, node_id id)
{
    struct hashicorp_peer *p = &hashicorp_peers(&h->raft)[id];
    if (p->awaits_heartbeat) { /* heartbeat(), cappedExponentialBackoff() */
        const sim_ns wait = backoff(h, p->heartbeat_failures);
        const sim_ns most
            = h->config->cap_heartbeat_backoff ? h->config->heartbeat_timeout / 2 : wait;
        p->heartbeat = sim_add(next_heartbeat(h, self), wait < most ? wait : most);
        p->heartbeat_failures += p->heartbeat_failures < FAILURES_MAX;
        p->awaits_heartbeat = false;
    }
    if (p->awaits_append) { /* replicateTo() */
        const sim_ns called = p->is_triggered ? node_monotonic(self)
                                              : after_random(h, self, h->config->commit_timeout);
        p->append_failures += p->append_failures < FAILURES_MAX;
        p->append = sim_add(called, backoff(h, p->append_failures));
        p->backs_off = true;
        p->awaits_append = p->is_triggered = false;
    }
    set_heartbeat_timer(&h->raft, self);
}
