/* The election timer: how long it runs, what restarts it, and when its end starts no election. */
#include "algorithms/raft/members.h"
#include "algorithms/raft/raft.h"
#include "algorithms/raft/server_loop.h"
#include "algorithms/raft/timing.h"

#define BACKOFF_MAX 10u /* a candidate's timeout doubles at most that often */

/* The load by which load_aware lengthens a follower's timeout now, or 0. */
static uint32_t delaying_load(const struct raft *r, const struct node *self)
{
    return load_is_high(&r->config->detector.load, self) ? node_load(self) : 0;
}

/* The timeout is random, by default from 150 to 300 ms. So one server usually becomes a candidate
 * before the others do (5.2). */
void raft_reset_election_timer(struct raft *r, struct node *self)
{
    if (!r->rules.uses_detector) {
        node_set_timer(self, TIMER_ELECTION, node_random_range(self, r->config->election_timeout));
        return;
    }
    r->extras->loop.timeout = raft_detector_timeout(r, self);
    r->extras->loop.load = delaying_load(r, self);
    /* An estimate may be little longer than a tick. Counted in ticks, it must not become shorter.
     */
    if (detector_adapts(&r->config->detector))
        r->extras->loop.timeout
            = sim_add(r->extras->loop.timeout, sim_times(r->extras->loop.tick, 2));
    sim_assert(r->extras->loop.timeout > 0);
    raft_set_timer(r, self, TIMER_ELECTION, r->extras->loop.timeout);
}

/* The paper does not say when a follower draws its timeout. etcd draws it only when the term or the
 * role changes. So a follower with a short timeout keeps it, and the same follower notices each
 * short silence of the leader. load_aware needs a new timeout when the load changes. */
static bool keeps_timeout(const struct raft *r, const struct node *self)
{
    if (!r->rules.keeps_drawn_timeout)
        return false;
    return r->role != ROLE_FOLLOWER || r->extras->loop.load == delaying_load(r, self);
}

void raft_restart_election_timer(struct raft *r, struct node *self)
{
    if (r->rules.timer_runs_on && r->role == ROLE_FOLLOWER) {
        r->heard_at = node_monotonic(self);
        return;
    }
    if (!keeps_timeout(r, self)) {
        raft_reset_election_timer(r, self);
        return;
    }
    sim_assert(r->extras->loop.timeout > 0);
    raft_set_timer(r, self, TIMER_ELECTION, r->extras->loop.timeout);
}

bool raft_hears_leader(const struct raft *r, const struct node *self)
{
    if (r->role == ROLE_LEADER)
        return true;
    /* With leases, a server that has just started counts as one that hears its leader, because it
     * may have forgotten the leader: see raft_on_start(). */
    if (r->heard_at == NEVER_HEARD || (r->leader == NODE_NONE && !r->config->leader_lease))
        return false;
    if (r->rules.counts_ticks && r->leader != NODE_NONE)
        return raft_counted_silence(r) < raft_base_timeout(r);
    sim_ns silence = node_monotonic(self) - r->heard_at;
    sim_assert(silence >= 0);
    return silence < raft_base_timeout(r);
}

void raft_back_off(struct raft *r)
{
    if (r->denied_rounds < BACKOFF_MAX)
        r->denied_rounds++;
}

bool raft_postpone_campaign(struct raft *r, struct node *self)
{
    const bool is_eligible = raft_is_eligible(r);
    if (is_eligible && node_may_campaign(self))
        return !raft_may_campaign(r, self);
    /* With manual campaigns, a follower gives its leader up, and a candidate goes on waiting. */
    if (!is_eligible || r->role == ROLE_FOLLOWER)
        raft_follow(r, self, NODE_NONE);
    raft_reset_election_timer(r, self);
    return true;
}
