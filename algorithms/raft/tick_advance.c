/* The first election timeout of an etcd server (server/etcdserver/server.go, adjustTicks()). A
 * server that has just started counts almost a whole election timeout at once, as soon as it has
 * connections to two other servers. So a cluster that starts has its first leader earlier. */
#include "algorithms/raft/members.h"
#include "algorithms/raft/server_loop.h"

#define CHECK_INTERVAL (50 * MILLISECOND)
#define CHECKS 100u /* for the 5 s of rafthttp.ConnReadTimeout */

static void advance(struct raft *r, struct node *self, uint32_t rest)
{
    sim_assert(r->extras->loop.tick > 0);
    sim_ns ticks = r->config->election_timeout.min / r->extras->loop.tick - rest;
    for (sim_ns i = 0; i < ticks; i++)
        raft_count_tick(r, self);
}

/* Connections that fail are tried again after 100 ms, which is every second check. */
static void open_streams(struct raft *r, struct node *self)
{
    struct stream m = {.answer = false};
    for (node_id id = 0; id < r->count; id++)
        if (id != r->self && raft_is_voter(r, id) && id != r->extras->loop.connected)
            node_send(self, id, STREAM, &m);
}

void raft_begin_advance(struct raft *r, struct node *self)
{
    const bool is_alone = r->members_change
                              ? member_set_all(raft_newest_members(r)->set) == member_bit(r->self)
                                    && raft_members_of(r)->log.count == 1
                              : r->count == 1;
    if (is_alone && r->rules.advances_if_alone) { /* nobody else can lead */
        advance(r, self, 1);
        return;
    }
    const bool advances = r->rules.advances_first_timeout;
    if (!advances && !r->rules.prefers_longest_connected)
        return;
    r->extras->loop.connected = NODE_NONE;
    open_streams(r, self);
    if (!advances)
        return;
    r->extras->loop.checks = CHECKS;
    node_set_timer(self, TIMER_STREAMS, CHECK_INTERVAL);
}

void raft_on_streams_timer(struct raft *r, struct node *self)
{
    sim_assert(r->extras->loop.checks > 0);
    r->extras->loop.checks--;
    if (r->extras->loop.connected_to_two) {
        r->extras->loop.checks = 0;
        advance(r, self, 2);
        return;
    }
    if (r->extras->loop.checks == 0)
        return;
    if (r->extras->loop.checks % 2 == 0)
        open_streams(r, self);
    node_set_timer(self, TIMER_STREAMS, CHECK_INTERVAL);
}

void raft_on_stream(struct raft *r, struct node *self, node_id from, const struct stream *m)
{
    sim_assert(from != r->self);
    if (!m->answer)
        node_send(self, from, STREAM, &(struct stream){.answer = true});
    if (!r->rules.advances_first_timeout || r->extras->loop.checks == 0)
        return;
    if (r->extras->loop.connected == NODE_NONE)
        r->extras->loop.connected = from;
    r->extras->loop.connected_to_two |= r->extras->loop.connected != from;
}
