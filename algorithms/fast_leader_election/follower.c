/* A follower: it connects to the elected server, accepts its epoch, takes over its history, and
 * then its proposals (Learner, Follower). */
#include "algorithms/fast_leader_election/fast_leader_election.h"

#define CONNECT_ATTEMPTS 5u

/* After a silence of so many ticks the follower looks for another leader. */
static void expect_word_within(struct fle *f, struct node *self, uint32_t ticks)
{
    sim_assert(f->state == FLE_FOLLOWING);
    sim_assert(ticks > 0);
    node_set_timer(self, FLE_TIMER_LIMIT, fle_ticks(f, ticks));
}

/* How long an established leader may be silent: as configured, or as estimated from its pings. The
 * estimate is never longer, because the leader then no longer counts this follower. Only pings are
 * regular; other messages depend on the clients. */
static void expect_leaders_word(struct fle *f, struct node *self, bool ping)
{
    sim_assert(f->phase == FLE_BROADCAST);
    sim_ns limit = fle_ticks(f, f->config->sync_limit);
    detector_heard(&f->detector, self, f->connection, ping ? DETECTOR_HEARTBEAT : DETECTOR_WORD);
    sim_ns silence = detector_silence(&f->detector, limit);
    node_set_timer(self, FLE_TIMER_LIMIT, silence < limit ? silence : limit);
}

/* Differs from TCP: messages can get lost here, so the follower repeats its last one, at growing
 * intervals. */
static void resend_after(struct fle *f, struct node *self, sim_ns after)
{
    sim_assert(after > 0);
    f->resend_after = after < f->config->tick_time ? after : f->config->tick_time;
    node_set_timer(self, FLE_TIMER_RESEND, f->resend_after);
}

static void send_follower_info(struct fle *f, struct node *self)
{
    sim_assert(f->phase == FLE_DISCOVERY);
    struct fle_epoch m = {f->connection, f->durable.accepted_epoch};
    node_send_after_sync(self, f->decision.leader, FLE_FOLLOWER_INFO, &m);
}

static void send_ack_epoch(struct fle *f, struct node *self)
{
    sim_assert(f->phase == FLE_EPOCH_ACK);
    sim_assert(f->durable.accepted_epoch == f->epoch);
    struct fle_ack_epoch m = {.connection = f->connection,
                              .epoch = f->epoch,
                              .current_epoch = f->durable.current_epoch,
                              .zxid_epoch = raft_log_last_term(&f->durable.log),
                              .zxid = raft_log_last(&f->durable.log),
                              .counts = f->ack_counts};
    node_send_after_sync(self, f->decision.leader, FLE_ACK_EPOCH, &m);
}

/* Acknowledges NEWLEADER, proposals and pings: tells which entries are durable. */
static void send_position(struct fle *f, struct node *self, unsigned kind)
{
    sim_assert(f->phase >= FLE_SYNCHRONIZATION);
    struct fle_position m = {.connection = f->connection,
                             .epoch = f->epoch,
                             .last = f->flushed,
                             .committed = f->durable.log.commit};
    node_send_after_sync(self, f->decision.leader, kind, &m);
}

void fle_on_resend(struct fle *f, struct node *self)
{
    sim_assert(f->state == FLE_FOLLOWING);
    switch ((enum fle_phase) f->phase) {
    case FLE_DISCOVERY:
        send_follower_info(f, self);
        break;
    case FLE_EPOCH_ACK:
        if (f->copy == FLE_COPY_RUNS) {
            f->copy = FLE_COPY_DONE;
            f->resend_after = f->config->retransmission;
        }
        send_ack_epoch(f, self);
        break;
    case FLE_SYNCHRONIZATION:
        send_position(f, self, FLE_ACK_NEW_LEADER);
        break;
    case FLE_BROADCAST:
        return;
    }
    resend_after(f, self, sim_times(f->resend_after, 2));
}

static void connect(struct fle *f, struct node *self)
{
    sim_assert(f->state == FLE_FOLLOWING);
    uint64_t now = (uint64_t) node_monotonic(self);
    f->connection = now > f->connection ? now : f->connection + 1;
    send_follower_info(f, self);
    resend_after(f, self, f->config->retransmission);
}

void fle_begin_following(struct fle *f, struct node *self, node_id leader)
{
    sim_assert(f->decision.leader == leader);
    sim_assert(leader != f->self);
    f->state = FLE_FOLLOWING;
    f->phase = FLE_DISCOVERY;
    f->leader = NODE_NONE;
    f->attempts = 0;
    f->flushing = f->unflushed = false;
    node_return_workspace(self);
    node_follow(self, f->durable.accepted_epoch, NODE_NONE);
    expect_word_within(f, self, f->config->init_limit);
    connect(f, self);
}

/* Closes the connection to the leader. */
void fle_leave_leader(struct fle *f, struct node *self)
{
    sim_assert(f->state == FLE_FOLLOWING);
    sim_assert(f->decision.leader != f->self);
    struct fle_closed m = {.connection = f->connection};
    node_send(self, f->decision.leader, FLE_CLOSED, &m);
}

static void look_again(struct fle *f, struct node *self)
{
    sim_assert(f->phase == FLE_DISCOVERY);
    fle_leave_leader(f, self);
    fle_look(f, self);
}

/* A process that does not lead refuses the connection. It may only be late to decide, so the
 * follower tries a few times. A leader that closes a connection has given up. */
static void lose_leader(struct fle *f, struct node *self, bool refused)
{
    sim_assert(f->state == FLE_FOLLOWING);
    if (refused && f->phase == FLE_DISCOVERY && ++f->attempts < CONNECT_ATTEMPTS) {
        f->connection++;
        /* resend_after() would limit this wait to a tick. */
        f->resend_after = f->config->leader_connect_delay;
        node_set_timer(self, FLE_TIMER_RESEND, f->resend_after);
        return;
    }
    fle_look(f, self);
}

void fle_on_leader_closed(struct fle *f, struct node *self, const struct fle_closed *m)
{
    if (m->connection == f->connection)
        lose_leader(f, self, m->refused);
}

/* With `transport: tcp`, a follower notices at once that its leader's process has died: it cannot
 * read from the connection any more (Follower.followLeader). */
void fle_on_leader_gone(struct fle *f, struct node *self)
{
    sim_assert(f->state == FLE_FOLLOWING);
    lose_leader(f, self, true);
}

/* A follower that has already accepted this epoch, perhaps from another leader, does not count as
 * accepting it again. */
void fle_on_leader_info(struct fle *f, struct node *self, const struct fle_epoch *m)
{
    sim_assert(f->state == FLE_FOLLOWING);
    if (m->connection != f->connection || f->phase != FLE_DISCOVERY)
        return;
    if (m->epoch < f->durable.accepted_epoch) {
        look_again(f, self);
        return;
    }
    f->epoch = m->epoch;
    f->ack_counts = m->epoch > f->durable.accepted_epoch;
    f->phase = FLE_EPOCH_ACK;
    f->copy = f->config->sync_time > 0 ? FLE_COPY_NOT_BEGUN : FLE_COPY_DONE;
    if (f->ack_counts) {
        f->durable.accepted_epoch = m->epoch;
        node_persist(self, &f->durable);
        node_vote(self, m->epoch, f->decision.leader);
        node_follow(self, m->epoch, NODE_NONE);
    }
    expect_word_within(f, self, f->config->init_limit);
    send_ack_epoch(f, self);
    resend_after(f, self, f->config->retransmission);
}

/* Epoch and history become durable in one step. With two steps, a crash between them could make an
 * old history look new (ZOOKEEPER-4643). The answer waits for the disk (ZOOKEEPER-4646). */
void fle_on_new_leader(struct fle *f, struct node *self, const struct fle_history *m)
{
    sim_assert(f->state == FLE_FOLLOWING);
    if (m->connection != f->connection || f->phase != FLE_EPOCH_ACK || m->epoch != f->epoch)
        return;
    /* When the copy is over, the follower asks for the history again, so it need not keep this one.
     * Meanwhile initLimit runs on. */
    if (f->copy == FLE_COPY_NOT_BEGUN) {
        f->copy = FLE_COPY_RUNS;
        node_set_timer(self, FLE_TIMER_RESEND, f->config->sync_time);
    }
    if (f->copy == FLE_COPY_RUNS)
        return;
    /* a history never gives way to an older one */
    sim_assert(m->epoch >= f->durable.current_epoch);
    raft_log_unpack(&f->durable.log, self, &m->log);
    f->durable.current_epoch = f->history_epoch = m->epoch;
    f->flushed = raft_log_last(&f->durable.log); /* before any other server hears of it */
    f->phase = FLE_SYNCHRONIZATION;
    node_persist(self, &f->durable);
    expect_word_within(f, self, f->config->init_limit);
    send_position(f, self, FLE_ACK_NEW_LEADER);
    resend_after(f, self, f->config->retransmission);
}

static bool has_synchronized(const struct fle *f, uint64_t connection, uint64_t epoch)
{
    return f->state == FLE_FOLLOWING && f->phase >= FLE_SYNCHRONIZATION
           && connection == f->connection && epoch == f->epoch;
}

static void learn_commit(struct fle *f, struct node *self, uint32_t committed)
{
    uint32_t last = raft_log_last(&f->durable.log);
    raft_log_commit(&f->durable.log, self, committed < last ? committed : last);
}

void fle_on_up_to_date(struct fle *f, struct node *self, const struct fle_position *m)
{
    if (!has_synchronized(f, m->connection, m->epoch) || f->phase == FLE_BROADCAST)
        return;
    sim_assert(f->durable.current_epoch == f->epoch);
    f->phase = FLE_BROADCAST;
    f->leader = f->decision.leader;
    f->decision.peer_epoch = f->epoch;
    learn_commit(f, self, m->committed);
    node_clear_timer(self, FLE_TIMER_RESEND);
    expect_leaders_word(f, self, false);
    node_follow(self, f->epoch, f->leader);
}

void fle_on_proposal(struct fle *f, struct node *self, const struct fle_proposal *m)
{
    if (!has_synchronized(f, m->connection, m->epoch))
        return;
    sim_assert(f->durable.current_epoch == f->epoch);
    uint32_t last = raft_log_last(&f->durable.log);
    if (m->previous <= last && m->last > last
        && raft_log_append(&f->durable.log, self, (uint32_t) m->epoch, m->last - last))
        fle_flush(f, self);
    learn_commit(f, self, m->committed);
    if (f->phase == FLE_BROADCAST)
        expect_leaders_word(f, self, false);
}

void fle_on_commit(struct fle *f, struct node *self, const struct fle_position *m, bool ping)
{
    if (!has_synchronized(f, m->connection, m->epoch))
        return;
    learn_commit(f, self, m->committed);
    sim_assert(f->phase != FLE_BROADCAST || f->leader == f->decision.leader);
    if (f->phase != FLE_BROADCAST)
        return;
    expect_leaders_word(f, self, ping);
    if (ping) {
        struct fle_position pong = {f->connection, f->epoch, f->flushed, f->durable.log.commit};
        node_send(self, f->leader, FLE_PING, &pong);
    }
}

void fle_on_follower_flushed(struct fle *f, struct node *self)
{
    sim_assert(f->state == FLE_FOLLOWING);
    if (f->phase >= FLE_SYNCHRONIZATION)
        send_position(f, self, FLE_ACK);
}
