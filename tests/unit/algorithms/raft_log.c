/* The log that Raft, KRaft, MongoDB and ZooKeeper share: algorithms/raft/log.h. */
#include "algorithms/raft/log.h"

#include <criterion/criterion.h>

#include "algorithms/raft/raft.h"
#include "tests/unit/algorithms/rig_node.h"

/* One entry of each term from 1 to `terms`. */
static struct raft_log with_terms(struct node *self, uint32_t terms)
{
    struct raft_log log = {0};
    for (uint32_t term = 1; term <= terms; term++)
        cr_assert(raft_log_append(&log, self, term, 1));
    cr_assert_eq(log.last, terms);
    return log;
}

Test(raft_log, a_log_with_too_many_uncommitted_terms_takes_no_new_term)
{
    struct rig *b = rig_create(&raft_algorithm, 1);
    struct node *self = rig_node(b, 0);
    struct raft_log log = with_terms(self, RAFT_RUNS_MAX);
    cr_expect_not(raft_log_append(&log, self, RAFT_RUNS_MAX + 1, 1));
    cr_expect_eq(raft_log_last(&log), RAFT_RUNS_MAX);
    cr_expect_eq(raft_log_last_term(&log), RAFT_RUNS_MAX);
    cr_expect(raft_log_append(&log, self, RAFT_RUNS_MAX, 1), "the newest run has room");
    raft_log_commit(&log, self, 1);
    cr_expect(raft_log_append(&log, self, RAFT_RUNS_MAX + 1, 1), "and a commit makes some");
    node_return_annex(self);
    rig_destroy(b);
}

Test(raft_log, each_entry_keeps_its_term_until_it_is_committed_or_deleted)
{
    struct rig *b = rig_create(&raft_algorithm, 1);
    struct node *self = rig_node(b, 0);
    for (uint32_t commit = 0; commit <= 5; commit++) {
        for (uint32_t last = commit; last <= 5; last++) {
            struct raft_log log = with_terms(self, 5);
            raft_log_commit(&log, self, commit);
            raft_log_truncate(&log, self, last);
            cr_expect_eq(raft_log_last(&log), last);
            cr_expect_eq(raft_log_last_term(&log), last);
            for (uint32_t index = commit; index <= last; index++)
                cr_expect_eq(raft_log_term(&log, self, index), index);
            cr_expect_eq(raft_log_end_of_term(&log, self, 3), commit > 3 ? commit
                                                              : last < 3 ? last
                                                                         : 3);
            cr_expect_eq(log.older_count > 0, self->annex != NULL,
                         "the log needs an annex only for older terms");
            node_return_annex(self);
        }
    }
    rig_destroy(b);
}

Test(raft_log, a_server_has_all_its_terms_again_after_a_restart)
{
    struct rig *b = rig_create(&raft_algorithm, 3);
    rig_start_all(b);
    for (uint32_t term = 1; term <= 4; term++)
        rig_receive(b, 0, 1, APPEND_ENTRIES, struct append_entries, .term = term,
                    .prev_log_index = term - 1, .prev_log_term = term - 1, .entries = 1,
                    .entries_term = term);
    rig_restart(b, 0);
    const struct raft *r = rig_state(b, 0);
    for (uint32_t index = 1; index <= 4; index++)
        cr_expect_eq(raft_log_term(&r->durable.log, rig_node(b, 0), index), index);
    rig_destroy(b);
}
