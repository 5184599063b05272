#include "analysis/explain/outage/quorum_loss.h"

#include <criterion/criterion.h>

#include "tests/unit/core/finished.h"

static void expect_reason(const char *scenario, const char *reason)
{
    struct finished f = finish_run(scenario, 1);
    struct failure failure = {0};
    struct quorum_loss s;
    cr_assert(quorum_loss_find(&f.record, 5 * SECOND, &s, &failure));
    const struct phrase found = s.nodes == NULL ? (struct phrase){} : quorum_loss_reason(&s);
    cr_expect_str_eq(found.text, reason, "%s", scenario);
    finished_close(&f);
}

#define CRASH(nodes) "duration: 6s\nfaults: [{at: 2s, crash: [" nodes "]}]\n"
#define SENTINEL "system: redis_sentinel\ncluster: {nodes: 2}\n"

Test(quorum_loss, sentinels_miss_either_their_majority_or_their_quorum)
{
    expect_reason(SENTINEL CRASH("n1, s1"), "");
    expect_reason(SENTINEL CRASH("s1, s2"), "no majority (1 of 3 sentinels available)");
    expect_reason(SENTINEL "redis_sentinel: {quorum: 3}\n" CRASH("s1"),
                  "quorum of 3 not reached (2 of 3 sentinels available)");
}

Test(quorum_loss, a_fixed_number_of_members_is_not_called_a_majority)
{
    expect_reason("algorithm: raft\nraft: {quorum: all}\ncluster: {nodes: 3}\n" CRASH("n1"),
                  "a leader needs 3 (2 of 3 members available)");
    expect_reason(SENTINEL "redis_sentinel: {min-replicas-to-write: 1}\n" CRASH("n1"),
                  "a leader needs 2 (1 of 2 members available)");
}

Test(quorum_loss, weights_count_as_votes)
{
    expect_reason("algorithm: raft\nraft: {quorum: weighted}\n"
                  "cluster: {nodes: 3, weights: {n1: 3}}\n" CRASH("n1"),
                  "quorum lost (2 of 5 votes available)");
    expect_reason("algorithm: fast_leader_election\n"
                  "cluster: {nodes: 3}\n" CRASH("n1, n2"),
                  "quorum lost (1 of 3 members available)");
}

Test(quorum_loss, an_arbiter_counts_because_it_votes)
{
    expect_reason("system: mongodb\nmongodb: {arbiters: 1}\ncluster: {nodes: 3}\n" CRASH("n1"), "");
    expect_reason("system: mongodb\nmongodb: {arbiters: 1}\ncluster: {nodes: 3}\n" CRASH("n1, n2"),
                  "quorum lost (1 of 3 members available)");
}
