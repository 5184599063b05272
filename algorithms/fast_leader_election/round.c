/* Looking for a leader: rounds of notifications (FastLeaderElection.lookForLeader). */
#include "algorithms/fast_leader_election/fast_leader_election.h"

/* ---- Votes ----------------------------------------------------------------------------------- */

static struct fle_vote own_vote(const struct fle *f)
{
    /* entries belong to epochs in which it took part */
    sim_assert(raft_log_last_term(&f->durable.log) <= f->durable.current_epoch);
    return (struct fle_vote){.leader = f->self,
                             .peer_epoch = f->durable.current_epoch,
                             .zxid_epoch = raft_log_last_term(&f->durable.log),
                             .zxid = raft_log_last(&f->durable.log),
                             .round = f->round,
                             .state = FLE_LOOKING};
}

/* totalOrderPredicate: compares by epoch, then zxid, then id. A server of weight 0 never replaces
 * another candidate. */
static bool succeeds(const struct node *self, const struct fle_vote *a, const struct fle_vote *b)
{
    sim_assert(a->leader != NODE_NONE);
    sim_assert(b->leader != NODE_NONE);
    if (node_weight(self, a->leader) == 0)
        return false;
    if (a->peer_epoch != b->peer_epoch)
        return a->peer_epoch > b->peer_epoch;
    if (a->zxid_epoch != b->zxid_epoch)
        return a->zxid_epoch > b->zxid_epoch;
    if (a->zxid != b->zxid)
        return a->zxid > b->zxid;
    return a->leader > b->leader;
}

/* Vote.equals: servers that follow or lead may differ in zxid and round, because they joined at
 * different times (ZOOKEEPER-1805). */
static bool agrees(const struct fle_vote *a, const struct fle_vote *b)
{
    bool looking = a->state == FLE_LOOKING || b->state == FLE_LOOKING;
    if (a->leader != b->leader || a->peer_epoch != b->peer_epoch)
        return false;
    return !looking
           || (a->zxid_epoch == b->zxid_epoch && a->zxid == b->zxid && a->round == b->round);
}

static bool has_quorum(const struct fle *f, struct node *self, const struct fle_vote *vote,
                       bool outside)
{
    const struct fle_workspace *w = fle_work(self);
    uint64_t weight = 0;
    for (node_id id = 0; id < f->count; id++) {
        const struct fle_peer *p = &w->peers[id];
        bool voted = outside ? p->voted_outside : p->voted;
        if (voted && agrees(vote, outside ? &p->outside : &p->vote))
            weight += node_weight(self, id);
    }
    return fle_is_quorum(f, self, weight);
}

/* checkLeader: the leader itself must have said that it leads. Otherwise a dead server could be
 * elected again and again. Votes for this server must be of its present round, because the others
 * may remember an earlier one. */
static bool leads(const struct fle *f, struct node *self, const struct fle_vote *n, bool outside)
{
    sim_assert(n->leader < f->count);
    if (n->leader == f->self)
        return f->round == n->round;
    const struct fle_peer *p = &fle_work(self)->peers[n->leader];
    return outside ? p->voted_outside && p->outside.state == FLE_LEADING
                   : p->voted && p->vote.state == FLE_LEADING;
}

static void cast(struct fle *f, struct node *self, bool again)
{
    sim_assert(f->state == FLE_LOOKING);
    struct fle_peer *own = &fle_work(self)->peers[f->self];
    f->proposal.round = f->round;
    f->proposal.state = FLE_LOOKING;
    f->proposal.again = again;
    own->vote = f->proposal;
    own->voted = true;
    for (node_id id = 0; id < f->count; id++)
        if (id != f->self)
            node_send(self, id, FLE_NOTIFICATION, &f->proposal);
}

static void clear_round(struct fle *f, struct node *self)
{
    sim_assert(f->state == FLE_LOOKING);
    for (node_id id = 0; id < f->count; id++)
        fle_work(self)->peers[id].voted = false;
}

/* ---- The end of a round ---------------------------------------------------------------------- */

/* A round counts as a candidacy once a quorum also looks for a leader, or once no server has named
 * a leader before the first repetition. Until then this server only asks. */
static void campaign(struct fle *f, struct node *self)
{
    sim_assert(f->state == FLE_LOOKING);
    if (f->candidate)
        return;
    f->candidate = true;
    node_campaign(self, f->durable.accepted_epoch + 1, CAMPAIGN_TIMEOUT);
}

static void campaign_with_others(struct fle *f, struct node *self)
{
    const struct fle_workspace *w = fle_work(self);
    uint64_t weight = 0;
    for (node_id id = 0; id < f->count; id++)
        if (w->peers[id].voted && w->peers[id].vote.state == FLE_LOOKING)
            weight += node_weight(self, id);
    if (fle_is_quorum(f, self, weight))
        campaign(f, self);
}

/* Learner.connectToLeader() opens a new socket, which inherits no back-off from the last one.
 *
 * Differs from ZooKeeper: this happens before the decision. So FOLLOWERINFO arrives when the real
 * SYN does, and is refused if the leader has not decided by then. */
static void open_socket(const struct fle *f, struct node *self, node_id leader)
{
    if (f->config->election_connect_timeout == 0 || leader == f->self)
        return;
    node_disconnect(self, leader);
    node_send(self, leader, FLE_CONNECT, &(struct fle_epoch){.epoch = f->durable.accepted_epoch});
}

static void decide(struct fle *f, struct node *self, const struct fle_vote *vote)
{
    sim_assert(f->state == FLE_LOOKING);
    sim_assert(vote->leader < f->count);
    if (!f->finalizing)
        open_socket(f, self, vote->leader);
    f->decision = *vote;
    f->decision.round = f->round;
    f->finalizing = false;
    node_clear_timer(self, FLE_TIMER_NOTIFICATION);
    if (vote->leader == f->self)
        fle_begin_leading(f, self);
    else
        fle_begin_following(f, self, vote->leader);
}

static void finalize_on_quorum(struct fle *f, struct node *self)
{
    sim_assert(!f->finalizing);
    campaign_with_others(f, self);
    if (!has_quorum(f, self, &f->proposal, false))
        return;
    f->finalizing = true;
    open_socket(f, self, f->proposal.leader);
    node_set_timer(self, FLE_TIMER_NOTIFICATION, f->config->finalize_wait);
}

/* ---- Events ---------------------------------------------------------------------------------- */

void fle_look(struct fle *f, struct node *self)
{
    /* a leader has stopped leading before */
    sim_assert(f->state != FLE_LEADING || f->phase == FLE_DISCOVERY);
    f->state = FLE_LOOKING;
    f->leader = NODE_NONE;
    f->finalizing = f->candidate = false;
    f->round++;
    f->notification_wait = f->config->min_notification_interval;
    node_clear_timer(self, FLE_TIMER_LIMIT);
    node_clear_timer(self, FLE_TIMER_RESEND);
    node_clear_timer(self, FLE_TIMER_TICK);
    node_follow(self, f->durable.accepted_epoch, NODE_NONE);
    node_pre_campaign(self, f->durable.accepted_epoch + 1);
    clear_round(f, self);
    for (node_id id = 0; id < f->count; id++)
        fle_work(self)->peers[id].voted_outside = false;
    f->proposal = own_vote(f);
    cast(f, self, false);
    node_set_timer(self, FLE_TIMER_NOTIFICATION, f->notification_wait);
    finalize_on_quorum(f, self);
}

/* A message of a later round makes all votes of the present round void, and this server compares
 * its own vote with the new one. A message of an earlier round does not count. In the same round,
 * this server adopts a better vote. It tells all others each change. */
static void on_looking(struct fle *f, struct node *self, node_id from, const struct fle_vote *n)
{
    sim_assert(from != f->self);
    sim_assert(n->leader < f->count);
    if (n->round < f->round)
        return;
    if (n->round > f->round) {
        f->round = n->round;
        clear_round(f, self);
        f->proposal = own_vote(f);
        if (succeeds(self, n, &f->proposal))
            f->proposal = *n;
        cast(f, self, false);
    } else if (succeeds(self, n, &f->proposal)) {
        f->proposal = *n;
        cast(f, self, false);
    }
    struct fle_peer *p = &fle_work(self)->peers[from];
    p->vote = *n;
    p->voted = true;
    finalize_on_quorum(f, self);
}

/* The sender follows or leads. If a quorum names the same leader, and the leader itself confirms
 * it, this server joins. */
static void on_settled(struct fle *f, struct node *self, node_id from, const struct fle_vote *n)
{
    sim_assert(from != f->self);
    sim_assert(n->leader < f->count);
    struct fle_peer *p = &fle_work(self)->peers[from];
    if (n->round == f->round) {
        p->vote = *n;
        p->voted = true;
        if (has_quorum(f, self, n, false) && leads(f, self, n, false)) {
            decide(f, self, n);
            return;
        }
    }
    p->outside = *n;
    p->voted_outside = true;
    if (has_quorum(f, self, n, true) && leads(f, self, n, true)) {
        f->round = n->round;
        decide(f, self, n);
    }
}

static void answer(struct fle *f, struct node *self, node_id to)
{
    sim_assert(to != f->self);
    struct fle_vote mine = f->state == FLE_LOOKING ? f->proposal : f->decision;
    mine.state = f->state;
    mine.again = false;
    node_send(self, to, FLE_NOTIFICATION, &mine);
}

/* While a quorum agrees with the proposal, only a better vote counts. Any other message prolongs
 * the wait and is dropped.
 *
 * Differs from ZooKeeper: a server answers a repeated vote. There, QuorumCnxManager sends the last
 * message again when a lost connection returns. Here no one would, and each message delays this
 * server's own repetition, so two servers could wait for each other for ever. */
void fle_on_notification(struct fle *f, struct node *self, node_id from, const struct fle_vote *n)
{
    sim_assert(from != f->self);
    sim_assert(n->leader < f->count);
    bool looking = n->state == FLE_LOOKING;
    if (f->state != FLE_LOOKING) {
        if (looking)
            answer(f, self, from);
        return;
    }
    if (looking && (n->round < f->round || n->again))
        answer(f, self, from);
    if (f->finalizing && !succeeds(self, n, &f->proposal)) {
        node_set_timer(self, FLE_TIMER_NOTIFICATION, f->config->finalize_wait);
        return;
    }
    f->finalizing = false;
    node_set_timer(self, FLE_TIMER_NOTIFICATION, f->notification_wait);
    if (looking)
        on_looking(f, self, from, n);
    else
        on_settled(f, self, from, n);
}

/* No message came: repeats the vote, and doubles the wait before the next repetition. */
void fle_on_notification_timer(struct fle *f, struct node *self)
{
    sim_assert(f->state == FLE_LOOKING);
    if (f->finalizing) {
        decide(f, self, &f->proposal);
        return;
    }
    campaign(f, self);
    cast(f, self, true);
    sim_ns twice = sim_times(f->notification_wait, 2), most = f->config->max_notification_interval;
    f->notification_wait = twice < most ? twice : most;
    node_set_timer(self, FLE_TIMER_NOTIFICATION, f->notification_wait);
}
