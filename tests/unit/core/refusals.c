/* Which refused votes `why` reports, and with which reasons. */
#include "analysis/explain/outage/refusals.h"

#include <criterion/criterion.h>
#include <string.h>

#include "tests/unit/core/finished.h"
#include "tests/unit/core/watched.h"

/* What `why` says about the first election, as a single text. */
static void tell(char *text, size_t size, const char *yaml, uint32_t *rounds)
{
    struct finished f = finish_run(yaml, 1);
    struct failure failure = {0};
    struct chain chain = {0};
    const struct election_row *row = &f.record.result.elections[0];
    cr_assert(chain_add_refusals(&chain, &f.record, row, &failure));
    *rounds = row->rounds;
    text[0] = '\0';
    for (size_t i = 0, used = 0; i < chain.count && used < size; i++) {
        cr_expect(i < 2 || chain.steps[i].at <= chain.steps[i - 1].at, "the latest comes first");
        used += (size_t) snprintf(text + used, size - used, "%s\n", chain.steps[i].text);
    }
    chain_clear(&chain);
    finished_close(&f);
}

#define CLUSTER "duration: 5s\ncluster: {nodes: 3}\nalgorithm: raft\nnetwork: {latency: 20ms}\n"

/* The timeouts are nearly equal, so each candidate votes for itself, and nobody wins. */
Test(refusals, an_election_of_several_rounds_tells_who_refused_its_vote_and_why)
{
    char text[2048];
    uint32_t rounds;
    tell(text, sizeof text, CLUSTER "raft: {election_timeout: 150ms..160ms}\n", &rounds);
    cr_assert_gt(rounds, 1);
    cr_expect_not_null(strstr(text, "n1 refused its vote to n2: n1 had voted for n1 in term 1\n"),
                       "%s", text);
}

Test(refusals, an_election_that_was_won_at_once_has_no_refused_votes)
{
    char text[2048];
    uint32_t rounds;
    tell(text, sizeof text, CLUSTER "raft: {election_timeout: 150ms..5s}\n", &rounds);
    cr_assert_eq(rounds, 1);
    cr_expect_str_empty(text);
}

Test(refusals, no_cause_comes_after_the_end_of_its_election_or_belongs_to_the_next_one)
{
    struct watched w;
    watch(&w,
          "duration: 5m\ncluster: {nodes: 3}\nsystem: etcd 3.4\nworkload: {interval: 100ms}\n"
          "network: {keep_alive: 10s}\n"
          "faults: [{every: 60s, for: 4s, isolate: follower}]\n",
          1);
    const struct run_result *r = &w.record.result;
    cr_assert_eq(r->elections[1].outcome, ELECTION_FAILED);
    for (uint32_t n = 1; n < r->election_count; n++) {
        struct chain chain = {0};
        const struct explanation e = explain(&w, n);
        chain_add_election(&chain, &w.history, &w.record, &e);
        cr_assert(chain_add_refusals(&chain, &w.record, e.election, &(struct failure){0}));
        for (size_t i = 1; i < chain.count; i++)
            cr_expect_leq(chain.steps[i].at, chain.steps[i - 1].at, "%s", chain.steps[i].text);
        cr_expect_leq(chain.steps[0].at, r->elections[n].started);
        chain_clear(&chain);
    }
    unwatch(&w);
}
