#include "algorithms/lock/relay.h"

static void end_watch(struct lock_relay *r, struct node *self)
{
    r->watch = WATCH_NONE;
    node_clear_timer(self, LOCK_TIMER_WATCH);
}

void lock_relay_forward(struct lock_relay *r, struct node *self, const struct message *m,
                        node_id leader)
{
    const struct lock_request *request = m->body;
    if (m->kind == RENEW_LOCK)
        r->renewal = (struct forwarded_renewal){request->owner, request->sent, leader, true};
    node_send(self, leader, m->kind, request);
}

/* etcd handles the renewals of a stream one after another, and ends the stream at the timeout. */
bool lock_relay_blocks(const struct lock_relay *r, const struct message *m, sim_ns timeout)
{
    const struct lock_request *request = m->body;
    const struct forwarded_renewal *open = &r->renewal;
    if (timeout == 0 || m->kind != RENEW_LOCK || !open->is_open)
        return false;
    return open->owner == request->owner && request->sent - open->sent <= timeout;
}

void lock_relay_on_answer(struct lock_relay *r, struct node *self, const struct message *m)
{
    const struct lock_answer *answer = m->body;
    const bool answers_probe = answer->client == node_self(self);
    if (answers_probe) {
        if (m->from == r->upstream)
            end_watch(r, self); /* the next renewal opens one with the new leader */
        return;
    }
    if (answer->owner == r->renewal.owner && answer->sent == r->renewal.sent)
        r->renewal.is_open = false;
    node_send(self, answer->client, m->kind, answer);
    const bool holds = m->kind == LOCK_ANSWER_GRANTED && answer->request != RELEASE_LOCK;
    const bool has_watch = r->watch != WATCH_NONE && r->grant.owner == answer->owner;
    if (holds && answer->holder_watches && !has_watch) {
        end_watch(r, self);
        r->watch = WATCH_OPEN;
        r->upstream = m->from;
        r->grant = *answer;
    }
}

void lock_relay_check_leader(struct lock_relay *r, struct node *self, node_id leader,
                             struct sim_range timeout)
{
    if (r->watch != WATCH_OPEN || leader == r->upstream)
        return;
    r->watch = WATCH_PROBED;
    node_send(self, r->upstream, READ_LOCK, &(struct lock_request){.client = node_self(self)});
    node_set_timer(self, LOCK_TIMER_WATCH, node_random_range(self, timeout));
}

void lock_relay_lose_peer(struct lock_relay *r, struct node *self, node_id peer)
{
    if (peer == r->renewal.leader)
        r->renewal.is_open = false;
    if (r->watch == WATCH_NONE || peer != r->upstream)
        return;
    end_watch(r, self);
    struct lock_answer error = r->grant;
    error.request = RENEW_LOCK; /* a holder heeds no other answer */
    node_send(self, error.client, LOCK_ANSWER_UNAVAILABLE, &error);
}
