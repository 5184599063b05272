/* What a leader with `rules: etcd` sends to which follower. The rules are in
 * raft/tracker/progress.go and raft.go of etcd. */
#include <criterion/criterion.h>

#include "algorithms/raft/raft.h"
#include "tests/unit/algorithms/rig.h"

/* The first server leads, and all logs have its first entry. */
static struct rig *led_by_first(void)
{
    struct rig *b = rig_create(&raft_algorithm, 3);
    rig_set(b, "rules", "etcd");
    rig_set(b, "check_quorum", "true");
    rig_start_all(b);
    while (rig_view(b, 0).role == ROLE_FOLLOWER)
        rig_fire(b, 0, TIMER_TICK);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_forget(b);
    return b;
}

static void refuse(struct rig *b, uint32_t refused)
{
    rig_receive(b, 0, 1, APPEND_ENTRIES_RESPONSE, struct append_response, .term = 1, .index = 1,
                .refused = refused);
}

static void answer_heartbeat(struct rig *b)
{
    rig_receive(b, 0, 1, APPEND_ENTRIES_RESPONSE, struct append_response, .term = 1,
                .success = true);
}

static uint32_t entries_sent(struct rig *b)
{
    const struct append_entries *m = rig_last_sent(b, 0, 1, APPEND_ENTRIES);
    return m == NULL ? 0 : m->entries;
}

Test(raft_etcd_progress, after_a_refusal_the_leader_sends_entries_only_once_per_heartbeat)
{
    struct rig *b = led_by_first();
    for (uint64_t operation = 1; operation <= 3; operation++)
        rig_operation(b, 0, operation);
    rig_forget(b); /* the second server gets none of these three messages */
    refuse(b, 2);
    cr_expect_eq(entries_sent(b), 3);
    rig_forget(b);
    refuse(b, 3); /* this one is as old as the first */
    rig_operation(b, 0, 4);
    expect_not_sent(b, 0, 1, APPEND_ENTRIES);
    answer_heartbeat(b);
    cr_expect_eq(entries_sent(b), 4);
    rig_destroy(b);
}

Test(raft_etcd_progress, a_follower_that_lacks_entries_does_not_refuse_a_heartbeat)
{
    struct rig *b = led_by_first();
    rig_isolate(b, 1);
    rig_operation(b, 0, 1);
    rig_settle(b);
    rig_heal_all(b);
    rig_forget(b);
    rig_fire(b, 0, TIMER_TICK);
    const struct append_entries heartbeat
        = *(const struct append_entries *) rig_last_sent(b, 0, 1, APPEND_ENTRIES);
    cr_expect_eq(heartbeat.leader_commit, 1, "no more than the follower has");
    rig_receive_body(b, 1, 0, APPEND_ENTRIES, &heartbeat);
    expect_sent(b, 1, 0, APPEND_ENTRIES_RESPONSE, struct append_response, .term = 1,
                .round = heartbeat.round, .success = true);
    rig_settle(b);
    cr_expect_eq(rig_view(b, 1).last_index, 2, "after the answer, the leader sends the entry");
    rig_destroy(b);
}

Test(raft_etcd_progress, all_followers_hear_at_once_that_an_entry_is_committed)
{
    struct rig *b = led_by_first();
    rig_operation(b, 0, 1);
    rig_settle(b);
    for (node_id id = 0; id < 3; id++)
        cr_expect_eq(rig_view(b, id).commit_index, 2);
    rig_destroy(b);
}

/* handleAppendEntries(). The leader did not get the answer to the committed entry. So it sends the
 * entry again, together with a new one. */
Test(raft_etcd_progress, a_follower_ignores_new_entries_that_come_with_committed_ones)
{
    struct rig *b = led_by_first();
    rig_operation(b, 0, 1);
    rig_settle(b);
    rig_forget(b);
    rig_receive(b, 1, 0, APPEND_ENTRIES, struct append_entries, .term = 1, .prev_log_index = 1,
                .prev_log_term = 1, .entries = 2, .entries_term = 1, .leader_commit = 2);
    cr_expect_eq(rig_view(b, 1).last_index, 2);
    expect_sent(b, 1, 0, APPEND_ENTRIES_RESPONSE, struct append_response, .term = 1, .index = 2,
                .success = true);
    rig_destroy(b);
}
