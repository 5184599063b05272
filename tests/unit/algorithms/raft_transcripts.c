/* The scripts of etcd-io/raft's testdata, event by event: the states of the servers and their
 * messages, in etcd's order and with etcd's names. Three differences are intended. Our logs begin
 * empty. Our followers learn of a commit with the next message, etcd's with a message of its own.
 * Our leader sends committed entries as a snapshot. */
#include <criterion/criterion.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "algorithms/raft/raft.h"
#include "tests/unit/algorithms/rig.h"

struct transcript {
    struct rig *rig;
    char text[4096];
    size_t length;
};

static void put(struct transcript *t, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    int written = vsnprintf(t->text + t->length, sizeof t->text - t->length, format, arguments);
    va_end(arguments);
    cr_assert_geq(written, 0);
    t->length += (size_t) written;
    cr_assert_lt(t->length, sizeof t->text);
}

static void put_state(struct transcript *t, const struct announcement *a)
{
    unsigned node = a->node + 1, term = (unsigned) a->term, peer = a->peer + 1; /* none: 0 */
    switch (a->kind) {
    case ANNOUNCED_PRE_CAMPAIGN: /* asks about the next term, in its own */
        put(t, "%u pre-candidate %u\n", node, term - 1);
        return;
    case ANNOUNCED_CAMPAIGN:
        put(t, "%u candidate %u\n", node, term);
        return;
    case ANNOUNCED_VOTE:
        put(t, "%u votes %u in %u\n", node, peer, term);
        return;
    case ANNOUNCED_LEAD:
        put(t, "%u leader %u\n", node, term);
        return;
    case ANNOUNCED_FOLLOW:
        put(t, "%u follower %u lead %u\n", node, term, peer);
        return;
    case ANNOUNCED_STEP_DOWN:
        put(t, "%u steps down\n", node);
        return;
    }
}

static void put_message(struct transcript *t, const struct sent_message *m)
{
    static const char *const names[RAFT_MESSAGE_COUNT] = {
        [REQUEST_VOTE] = "MsgVote",     [REQUEST_VOTE_RESPONSE] = "MsgVoteResp",
        [PRE_VOTE] = "MsgPreVote",      [PRE_VOTE_RESPONSE] = "MsgPreVoteResp",
        [APPEND_ENTRIES] = "MsgApp",    [APPEND_ENTRIES_RESPONSE] = "MsgAppResp",
        [INSTALL_SNAPSHOT] = "MsgSnap", [TIMEOUT_NOW] = "MsgTimeoutNow",
    };
    uint64_t term; /* the first member of every message */
    memcpy(&term, m->body, sizeof term);
    const char *name = names[m->kind], *more = "";
    if (m->kind == APPEND_ENTRIES && ((const struct append_entries *) m->body)->entries == 0)
        name = "MsgHeartbeat";
    if ((m->kind == REQUEST_VOTE_RESPONSE || m->kind == PRE_VOTE_RESPONSE)
        && !((const struct vote_response *) m->body)->granted)
        more = " Rejected";
    put(t, "%u->%u %s %u%s\n", m->from + 1, m->to + 1, name, (unsigned) term, more);
}

/* All events since the last call: first the states, then the messages. */
static void expect_events(struct transcript *t, const char *expected)
{
    struct rig *b = t->rig;
    t->length = 0;
    t->text[0] = '\0';
    for (size_t i = 0; i < b->announced_count; i++)
        put_state(t, &b->announced[i]);
    for (size_t i = 0; i < b->sent_count; i++)
        put_message(t, &b->sent[i]);
    cr_expect_str_eq(t->text, expected, "expected:\n%sgot:\n%s", expected, t->text);
    rig_forget(b);
}

/* The states alone: messages are still on their way. */
static void expect_states(struct transcript *t, const char *expected)
{
    struct rig *b = t->rig;
    t->length = 0;
    t->text[0] = '\0';
    for (size_t i = 0; i < b->announced_count; i++)
        put_state(t, &b->announced[i]);
    cr_expect_str_eq(t->text, expected, "expected:\n%sgot:\n%s", expected, t->text);
    b->announced_count = 0;
}

static struct transcript started(const char *pre_vote, const char *check_quorum)
{
    struct transcript t = {.rig = rig_create(&raft_algorithm, 3)};
    rig_set(t.rig, "pre_vote", pre_vote);
    rig_set(t.rig, "check_quorum", check_quorum);
    rig_start_all(t.rig);
    rig_forget(t.rig);
    return t;
}

/* The clock of `node` jumps to the end of its election timeout; no time passes for the others. */
static void campaign(struct transcript *t, node_id node)
{
    sim_ns left = rig_timer(t->rig, node, TIMER_ELECTION);
    if (left > 0)
        rig_shift_monotonic(t->rig, node, left);
    rig_fire(t->rig, node, TIMER_ELECTION);
}

static void stabilize(struct transcript *t)
{
    rig_settle(t->rig);
}

static struct transcript led_by_first(const char *pre_vote, const char *check_quorum)
{
    struct transcript t = started(pre_vote, check_quorum);
    campaign(&t, 0);
    stabilize(&t);
    rig_fire(t.rig, 0, TIMER_HEARTBEAT); /* commits are known to all */
    stabilize(&t);
    rig_forget(t.rig);
    return t;
}

Test(raft_transcripts, a_campaign_has_etcds_events)
{
    struct transcript t = started("false", "false");
    campaign(&t, 0);
    stabilize(&t);
    expect_events(&t, "1 candidate 1\n"
                      "1 votes 1 in 1\n"
                      "2 follower 1 lead 0\n"
                      "2 votes 1 in 1\n"
                      "3 follower 1 lead 0\n"
                      "3 votes 1 in 1\n"
                      "1 leader 1\n"
                      "2 follower 1 lead 1\n"
                      "3 follower 1 lead 1\n"
                      "1->2 MsgVote 1\n"
                      "1->3 MsgVote 1\n"
                      "2->1 MsgVoteResp 1\n"
                      "3->1 MsgVoteResp 1\n"
                      "1->2 MsgApp 1\n"
                      "1->3 MsgApp 1\n"
                      "2->1 MsgAppResp 1\n"
                      "3->1 MsgAppResp 1\n");
    rig_destroy(t.rig);
}

Test(raft_transcripts, a_pre_vote_has_etcds_events)
{
    struct transcript t = led_by_first("etcd", "false");
    rig_cut(t.rig, 0, 2);
    rig_operation(t.rig, 0, 1);
    stabilize(&t);
    rig_heal_all(t.rig);
    rig_forget(t.rig);
    campaign(&t, 2);
    stabilize(&t);
    expect_events(&t, "3 pre-candidate 1\n"
                      "3 follower 1 lead 0\n"
                      "3->1 MsgPreVote 2\n"
                      "3->2 MsgPreVote 2\n"
                      "1->3 MsgPreVoteResp 1 Rejected\n"
                      "2->3 MsgPreVoteResp 1 Rejected\n");
    rig_fire(t.rig, 0, TIMER_HEARTBEAT);
    stabilize(&t);
    expect_events(&t, "3 follower 1 lead 1\n"
                      "1->2 MsgHeartbeat 1\n"
                      "1->3 MsgHeartbeat 1\n"
                      "2->1 MsgAppResp 1\n"
                      "3->1 MsgAppResp 1\n"
                      "1->3 MsgSnap 1\n"
                      "1->3 MsgHeartbeat 1\n"
                      "3->1 MsgAppResp 1\n");
    campaign(&t, 1);
    stabilize(&t);
    expect_events(&t, "2 pre-candidate 1\n"
                      "2 candidate 2\n"
                      "2 votes 2 in 2\n"
                      "1 steps down\n"
                      "1 follower 2 lead 0\n"
                      "1 votes 2 in 2\n"
                      "3 follower 2 lead 0\n"
                      "3 votes 2 in 2\n"
                      "2 leader 2\n"
                      "1 follower 2 lead 2\n"
                      "3 follower 2 lead 2\n"
                      "2->1 MsgPreVote 2\n"
                      "2->3 MsgPreVote 2\n"
                      "1->2 MsgPreVoteResp 2\n"
                      "3->2 MsgPreVoteResp 2\n"
                      "2->1 MsgVote 2\n"
                      "2->3 MsgVote 2\n"
                      "1->2 MsgVoteResp 2\n"
                      "3->2 MsgVoteResp 2\n"
                      "2->1 MsgApp 2\n"
                      "2->3 MsgApp 2\n"
                      "1->2 MsgAppResp 2\n"
                      "3->2 MsgAppResp 2\n");
    rig_destroy(t.rig);
}

Test(raft_transcripts, check_quorum_has_etcds_events)
{
    struct transcript t = led_by_first("false", "true");
    campaign(&t, 1);
    stabilize(&t);
    expect_events(&t, "2 candidate 2\n"
                      "2 votes 2 in 2\n"
                      "2->1 MsgVote 2\n"
                      "2->3 MsgVote 2\n");
    rig_fire(t.rig, 0, TIMER_HEARTBEAT); /* the network is slow: nobody hears of it yet */
    campaign(&t, 0); /* a leader checks its quorum: followers were active before the first time */
    campaign(&t, 0);
    expect_states(&t, "1 steps down\n"
                      "1 follower 1 lead 0\n");
    stabilize(&t);
    expect_events(&t, "1 follower 2 lead 0\n"
                      "1->2 MsgHeartbeat 1\n"
                      "1->3 MsgHeartbeat 1\n"
                      "2->1 MsgAppResp 2\n"
                      "3->1 MsgAppResp 1\n");
    campaign(&t, 1);
    stabilize(&t);
    expect_events(&t, "2 candidate 3\n"
                      "2 votes 2 in 3\n"
                      "1 follower 3 lead 0\n"
                      "1 votes 2 in 3\n"
                      "2 leader 3\n"
                      "1 follower 3 lead 2\n"
                      "3 follower 3 lead 2\n"
                      "2->1 MsgVote 3\n"
                      "2->3 MsgVote 3\n"
                      "1->2 MsgVoteResp 3\n"
                      "2->1 MsgApp 3\n"
                      "2->3 MsgApp 3\n"
                      "1->2 MsgAppResp 3\n"
                      "3->2 MsgAppResp 3\n");
    rig_destroy(t.rig);
}

Test(raft_transcripts, a_pre_vote_with_check_quorum_has_etcds_events)
{
    struct transcript t = led_by_first("etcd", "true");
    campaign(&t, 1);
    stabilize(&t);
    expect_events(&t, "2 pre-candidate 1\n"
                      "2->1 MsgPreVote 2\n"
                      "2->3 MsgPreVote 2\n");
    campaign(&t, 2);
    stabilize(&t);
    expect_events(&t, "3 pre-candidate 1\n"
                      "3 candidate 2\n"
                      "3 votes 3 in 2\n"
                      "2 follower 2 lead 0\n"
                      "2 votes 3 in 2\n"
                      "3 leader 2\n"
                      "1 steps down\n"
                      "1 follower 2 lead 3\n"
                      "2 follower 2 lead 3\n"
                      "3->1 MsgPreVote 2\n"
                      "3->2 MsgPreVote 2\n"
                      "2->3 MsgPreVoteResp 2\n"
                      "3->1 MsgVote 2\n"
                      "3->2 MsgVote 2\n"
                      "2->3 MsgVoteResp 2\n"
                      "3->1 MsgApp 2\n"
                      "3->2 MsgApp 2\n"
                      "1->3 MsgAppResp 2\n"
                      "2->3 MsgAppResp 2\n");
    campaign(&t, 0); /* fails: 2 and 3 hear the leader */
    stabilize(&t);
    expect_events(&t, "1 pre-candidate 2\n"
                      "1->2 MsgPreVote 3\n"
                      "1->3 MsgPreVote 3\n");
    campaign(&t, 1); /* wins: 1 is a candidate itself, and knows of no leader any more */
    stabilize(&t);
    expect_events(&t, "2 pre-candidate 2\n"
                      "2 candidate 3\n"
                      "2 votes 2 in 3\n"
                      "1 follower 3 lead 0\n"
                      "1 votes 2 in 3\n"
                      "2 leader 3\n"
                      "1 follower 3 lead 2\n"
                      "3 steps down\n"
                      "3 follower 3 lead 2\n"
                      "2->1 MsgPreVote 3\n"
                      "2->3 MsgPreVote 3\n"
                      "1->2 MsgPreVoteResp 3\n"
                      "2->1 MsgVote 3\n"
                      "2->3 MsgVote 3\n"
                      "1->2 MsgVoteResp 3\n"
                      "2->1 MsgApp 3\n"
                      "2->3 MsgApp 3\n"
                      "1->2 MsgAppResp 3\n"
                      "3->2 MsgAppResp 3\n");
    rig_destroy(t.rig);
}

Test(raft_transcripts, forgetting_the_leader_has_etcds_events)
{
    struct transcript t = led_by_first("false", "false");
    rig_admin(t.rig, 0, ADMIN_FORGET_LEADER, NODE_NONE); /* nothing, on the leader */
    expect_events(&t, "");
    rig_admin(t.rig, 1, ADMIN_FORGET_LEADER, NODE_NONE);
    expect_events(&t, "2 follower 1 lead 0\n");
    rig_admin(t.rig, 1, ADMIN_FORGET_LEADER, NODE_NONE); /* nothing, the second time */
    expect_events(&t, "");
    rig_fire(t.rig, 0, TIMER_HEARTBEAT);
    stabilize(&t);
    expect_events(&t, "2 follower 1 lead 1\n"
                      "1->2 MsgHeartbeat 1\n"
                      "1->3 MsgHeartbeat 1\n"
                      "2->1 MsgAppResp 1\n"
                      "3->1 MsgAppResp 1\n");
    campaign(&t, 2);
    rig_admin(t.rig, 2, ADMIN_FORGET_LEADER, NODE_NONE); /* nothing, on a candidate */
    expect_states(&t, "3 candidate 2\n"
                      "3 votes 3 in 2\n");
    stabilize(&t);
    expect_role(t.rig, 2, ROLE_LEADER, 2);
    rig_forget(t.rig);
    rig_admin(t.rig, 1, ADMIN_FORGET_LEADER, NODE_NONE);
    campaign(&t, 1);
    expect_states(&t, "2 follower 2 lead 0\n"
                      "2 candidate 3\n"
                      "2 votes 2 in 3\n");
    rig_destroy(t.rig);
}

Test(raft_transcripts, forgetting_the_leader_with_leases_has_etcds_events)
{
    struct transcript t = {.rig = rig_create(&raft_algorithm, 3)};
    rig_set(t.rig, "leader_lease", "true");
    rig_start_all(t.rig);
    campaign(&t, 0);
    stabilize(&t);
    rig_forget(t.rig);
    rig_admin(t.rig, 1, ADMIN_FORGET_LEADER, NODE_NONE);
    expect_events(&t, "");
    rig_destroy(t.rig);
}
