/* What `conclave why --outage N` says about times without a usable leader or without writes. */
#include "analysis/explain/outage/explain.h"

#include <criterion/criterion.h>
#include <string.h>

#include "tests/unit/core/watched.h"

struct told_outage {
    struct watched w;
    struct outage_explained explained;
};

static void explain_outage(struct told_outage *t, const char *scenario, uint64_t seed,
                           enum outage_kind kind)
{
    struct failure failure = {0};
    uint32_t number = 1;
    watch(&t->w, scenario, seed);
    while (number < outage_total(&t->w.record) && outage_of(&t->w.record, number).kind != kind)
        number++;
    cr_assert_lt(number, outage_total(&t->w.record), "%s: no such outage", scenario);
    cr_assert(outage_explain(&t->w.record, number, NO_FAULT, &t->explained, &failure), "%s",
              failure_text(&failure));
}

static void forget_outage(struct told_outage *t)
{
    outage_explained_clear(&t->explained);
    unwatch(&t->w);
}

#define WRITES "workload: {interval: 100ms, guard: quorum}\n"

Test(outage, a_stalled_disk_explains_failed_writes_without_an_election)
{
    static const char *const faults[] = {"slow: leader, by: 800x", "disk_stall: leader"};
    for (int i = 0; i < 2; i++) {
        char text[512];
        struct told_outage t;
        (void) snprintf(text, sizeof text,
                        "duration: 2m\ncluster: {nodes: 5}\nalgorithm: raft\n"
                        "raft: {election_timeout: 60s..90s, heartbeat_interval: 100ms}\n"
                        "network: {latency: 100us}\ndisk: {sync: 5ms}\n" WRITES
                        "faults: [{at: 95s, for: 20s, %s}]\n",
                        faults[i]);
        explain_outage(&t, text, 1, OUTAGE_OF_WRITES);
        cr_expect_eq(t.w.record.result.election_count, 1, "%s", faults[i]);
        cr_expect_eq(t.explained.fault, 0, "%s", t.explained.summary);
        cr_expect_not_null(strstr(t.explained.summary, "Cause: the disk of n"), "%s",
                           t.explained.summary);
        cr_expect_not_null(strstr(t.explained.summary, "stalled"), "%s", t.explained.summary);
        forget_outage(&t);
    }
}

/* n1 returns with a higher term and deposes the leader. Then no node becomes a candidate for a long
 * time. */
Test(outage, a_long_time_without_a_candidate_is_explained_by_the_cut_before_it)
{
    struct told_outage t;
    explain_outage(&t,
                   "duration: 4m\ncluster: {nodes: 3}\nalgorithm: raft\nphases: fixed\n"
                   "raft: {election_timeout: 15s..30s, heartbeat_interval: 3s, "
                   "check_quorum: true}\n"
                   "network: {latency: \"uniform(200us, 1ms)\"}\n" WRITES
                   "faults: [{at: 60s, for: 60s, isolate: follower}]\n",
                   494, OUTAGE_OF_LEADER);
    cr_expect_gt(outage_of(&t.w.record, 1).end - outage_of(&t.w.record, 1).begin, 20 * SECOND);
    cr_expect_eq(t.explained.fault, 0, "%s", t.explained.summary);
    cr_expect_not_null(strstr(t.explained.summary, "The election began only after"), "%s",
                       t.explained.summary);
    cr_expect_gt(t.explained.chain.count, 3);
    forget_outage(&t);
}

Test(outage, a_leader_that_comes_back_before_a_candidacy_had_its_own_outage)
{
    struct told_outage t;
    explain_outage(&t,
                   "duration: 30s\ncluster: {nodes: 3}\nalgorithm: raft\n"
                   "raft: {election_timeout: 5s..8s, heartbeat_interval: 1s}\n" WRITES
                   "faults: [{at: 15s, for: 1s, pause: leader}]\n",
                   1, OUTAGE_OF_LEADER);
    cr_expect_eq(t.w.record.result.election_count, 1);
    cr_expect_eq(t.explained.fault, 0, "%s", t.explained.summary);
    cr_expect_not_null(strstr(t.explained.summary, "There was no election"), "%s",
                       t.explained.summary);
    forget_outage(&t);
}

Test(outage, numbers_continue_after_the_rows_of_the_result)
{
    struct told_outage t;
    explain_outage(&t,
                   "duration: 30s\ncluster: {nodes: 3}\nalgorithm: raft\n" WRITES
                   "faults: [{at: 15s, crash: leader}]\n",
                   1, OUTAGE_OF_WRITES);
    uint32_t rows = t.w.record.result.outage_count;
    cr_assert_gt(outage_total(&t.w.record), rows);
    for (uint32_t i = 0; i < outage_total(&t.w.record); i++) {
        cr_expect_eq(outage_of(&t.w.record, i).number, i);
        cr_expect_eq(outage_of(&t.w.record, i).kind,
                     i < rows ? OUTAGE_OF_LEADER : OUTAGE_OF_WRITES);
        cr_expect_leq(outage_of(&t.w.record, i).begin, outage_of(&t.w.record, i).end);
    }
    cr_expect_not_null(strstr(t.explained.summary, "no usable leader (outage 1)"), "%s",
                       t.explained.summary);
    forget_outage(&t);
}

Test(outage, voters_that_are_dead_behind_or_not_promoted_are_named)
{
    static const char *const cases[][2] = {
        {"system: vault\nfaults: [{at: 20s, kill: n1}, {at: 40s, add_member: n4}, {at: 100s, kill: "
         "n2}]",
         "2 of 4 voters are alive: n1 and n2 are dead, but were never removed. A quorum needs 3."},
        {"algorithm: raft\nfaults: [{at: 5s, add_member: n4, as: learner}, {at: 9s, kill: [n1, "
         "n2]}]",
         "n4 runs, but has no vote yet"},
        {"algorithm: hashicorp_raft\nfaults: [{at: 9s, kill: follower}, {at: 20s, add_member: n4}]",
         "n4 has not caught up. A quorum needs 3. Servers act on this set"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char text[256];
        struct told_outage t;
        (void) snprintf(text, sizeof text, "duration: 2m\ncluster: {nodes: 3, spares: 1}\n%s",
                        cases[i][0]);
        explain_outage(&t, text, 1, OUTAGE_OF_LEADER);
        cr_expect_not_null(strstr(t.explained.summary, cases[i][1]), "%s", t.explained.summary);
        forget_outage(&t);
    }
}
