/* Campaigns on command, faults with `only`, initial states, and what a scenario requires. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "scenarios/language/read/catalog.h"
#include "tests/tools/checks/sample.h"
#include "tests/unit/scenarios/running.h"

static struct running r;

static void close_run(void)
{
    if (r.scenario != NULL)
        running_close(&r);
    r = (struct running){0};
}

TestSuite(campaigns, .fini = close_run);

static const struct run_result *run(const char *algorithm, const char *rest)
{
    char text[1024];
    (void) snprintf(text, sizeof text, "algorithm: %s\n%s\n", algorithm, rest);
    close_run();
    running_open(&r, text, NULL, 0);
    const struct run_result *result = running_run(&r, 1);
    running_assert_safe(&r);
    return result;
}

static node_id last_leader(const struct run_result *result)
{
    const uint32_t count = result->leadership_count;
    return count == 0 ? NODE_NONE : result->leaderships[count - 1].node;
}

static const struct traffic_row *traffic_of(const char *name)
{
    uint32_t kind = 0;
    while (strcmp(r.scenario->algorithm->messages[kind].name, name) != 0)
        kind++;
    return &r.record.result.traffic[kind];
}

#define THREE "cluster: {nodes: 3}\n"
#define MANUAL "duration: 90s\nsettle: 200s\ncampaigns: manual\n" THREE

/* Rules that differ from an algorithm's default. */
static const char *const other_rules[]
    = {"raft\nraft: {rules: etcd, pre_vote: true}",
       "bully\nbully: {rules: paper}",
       "bully\nbully: {rules: paper, require_majority: true}",
       "bully\nbully: {require_majority: true, detection: probe}",
       "lease\nlease: {identity: node, release_on_cancel: true}",
       "kraft\nkraft: {pre_vote: false}",
       "mongodb\nmongodb: {dry_run: false}",
       NULL};

static void for_each_that_obeys(void (*test)(const char *algorithm))
{
    for (const struct algorithm *const *a = catalog(); *a != NULL; a++)
        if (((*a)->obeys & OBEYS_CAMPAIGN) != 0)
            test((*a)->name);
    for (const char *const *rules = other_rules; *rules != NULL; rules++)
        test(*rules);
}

static void leads_only_when_asked(const char *algorithm)
{
    const struct run_result *result
        = run(algorithm, MANUAL "faults: [{at: 30s, campaign: n3}, {at: 50s, for: 9s, crash: n3}]");
    cr_assert_eq(result->leadership_count, 1, "%s: %u", algorithm, result->leadership_count);
    cr_assert_eq(result->leaderships[0].node, 2, "%s", algorithm);
    cr_assert_geq(result->leaderships[0].begin, 30 * SECOND, "%s", algorithm);
}

Test(campaigns, with_manual_campaigns_a_node_leads_only_when_it_is_asked)
{
    for_each_that_obeys(leads_only_when_asked);
}

static void bears_random_campaigns(const char *algorithm)
{
    static const char *const modes[] = {"automatic", "manual"};
    for (unsigned i = 0; i < 2; i++) {
        char text[512];
        (void) snprintf(text, sizeof text,
                        "duration: 20s\ncampaigns: %s\ncluster: {nodes: 4}\ndisk: {sync: 3ms}\n"
                        "faults: [{every: 1ms..400ms, campaign: random}]\n"
                        "chaos: {faults: 12, kinds: [campaign, crash, stop, pause, hold, isolate]}",
                        modes[i]);
        (void) run(algorithm, text);
        for (uint64_t seed = 2; seed <= (is_large_sample() ? 300 : 6); seed++) {
            (void) running_run(&r, seed);
            running_assert_safe(&r);
        }
    }
}

Test(campaigns, campaigns_at_any_moment_violate_no_invariant)
{
    for_each_that_obeys(bears_random_campaigns);
}

Test(campaigns, a_campaign_takes_no_lease_that_is_still_valid)
{
    const struct run_result *result
        = run("lease", MANUAL "faults: [{at: 1s, campaign: n1}, {at: 20s, crash: n1},\n"
                              "  {at: 25s, campaign: n2}, {at: 45s, campaign: n3}]");
    cr_assert_eq(result->leadership_count, 2);
    cr_assert_eq(last_leader(result), 2);
}

/* ---- `only` ---------------------------------------------------------------------------------- */

#define ASKED "duration: 5s\ncampaigns: manual\n" THREE "faults: [{at: 1s, campaign: n1}, "

Test(campaigns, only_spares_the_other_messages)
{
    static const char *const faults[] = {
        ASKED "{at: 0s, block: {from: n2, to: n1, only: RequestVoteResponse}}]",
        ASKED "{at: 0s, isolate: n2, direction: out, only: election}]",
        ASKED "{at: 0s, loss: 100%, between: [n1, n2], only: [PreVote, RequestVoteResponse]}]",
        ASKED "{at: 0s, loss: 100%, of: n2, only: RequestVoteResponse}]",
    };
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
        cr_assert_eq(last_leader(run("raft", faults[i])), 0, "%s", faults[i]);
        cr_assert_eq(traffic_of("RequestVoteResponse")->lost, 1, "%s", faults[i]);
        cr_assert_eq(traffic_of("RequestVote")->lost, 0, "%s", faults[i]);
        cr_assert_eq(traffic_of("AppendEntriesResponse")->lost, 0, "%s", faults[i]);
    }
}

Test(campaigns, held_votes_arrive_when_the_hold_ends)
{
    const struct run_result *result
        = run("raft", ASKED "{at: 0s, for: 3s, hold: {from: all, to: n1, only: election}}]");
    cr_assert_eq(result->leaderships[0].begin, 3 * SECOND);
}

Test(campaigns, a_filter_that_outlasts_settle_suspends_liveness)
{
    (void) run("raft", "duration: 1s\nsettle: 30s\nheal: core\ncluster: {nodes: 5}\n"
                       "faults: [{at: 0s, isolate: n1, direction: in, only: heartbeats}]");
    for (uint64_t seed = 2; seed <= 12; seed++) {
        (void) running_run(&r, seed);
        running_assert_safe(&r);
    }
}

/* ---- Initial states -------------------------------------------------------------------------- */

#define LOGS                                                                                       \
    "duration: 5s\ncampaigns: manual\ndisk: {sync: 10ms}\n"                                        \
    "cluster: {nodes: 3, initial: {all: {log: [1, 3]}, n1: {log: [1, 2, 2], term: 6}}}\n"

Test(campaigns, an_initial_state_survives_a_crash_but_no_wipe)
{
    const struct run_result *result
        = run("raft", LOGS "faults: [{at: 1ms, for: 1ms, crash: all}, {at: 1s, campaign: n1},\n"
                           "  {at: 2s, campaign: n2}]");
    cr_assert_eq(result->leadership_count, 1);
    cr_assert_eq(result->leaderships[0].node, 1);
    cr_assert_eq(result->leaderships[0].term, 8);
    result = run("raft", LOGS "faults: [{at: 1ms, wipe: n2}, {at: 1s, campaign: n1}]");
    cr_assert_eq(last_leader(result), 0);
}

/* ---- Refusals -------------------------------------------------------------------------------- */

Test(campaigns, a_scenario_that_would_test_nothing_is_refused)
{
    static const struct {
        const char *text, *message;
        bool is_unfit;
    } cases[] = {
        {"algorithm: vrrp\nfaults: [{at: 1s, campaign: n1}]", "cannot campaign on command", true},
        {"algorithm: vrrp\nchaos: {faults: 1, kinds: [campaign]}", "cannot campaign", true},
        {"algorithm: vrrp\ncampaigns: manual", "cannot wait for a command", true},
        {"algorithm: bully\nfaults: [{at: 0s, isolate: n1, only: PreVote}]", "no message", true},
        {"algorithm: raft\nfaults: [{at: 0s, isolate: n1, only: PreVot}]", "no message", false},
        {"algorithm: raft\nfaults: [{at: 0s, isolate: n1, only: []}]", "kind of message", false},
        {"algorithm: raft\nnetwork: {transport: tcp}\nfaults: [{at: 0s, loss: 1%, only: election}]",
         "not possible with TCP", true},
        {"algorithm: raft\nrequires: [highest_leads]", "does not declare highest_leads", true},
        {"algorithm: raft\nrequires: [store]", "needs no store", true},
        {"algorithm: bully\nrequires: [check_quorum]", "has no option", true},
        {"algorithm: raft\nraft: {pre_vote: false}\nrequires: [pre_vote]", "is off", true},
        {"algorithm: raft\nrequires: [prevote]", "expected an invariant", false},
        {"algorithm: bully\ncluster: {nodes: 3, initial: {n1: {log: [1]}}}", "given log", true},
        {"algorithm: raft\ncluster: {nodes: 3, initial: {n1: {log: [2, 1]}}}", "go down", false},
        {"algorithm: raft\ncluster: {nodes: 3, initial: {n1: {log: [2]}, n2: {term: 1}}}",
         "n2 could become a second leader of term 2", false},
        {"algorithm: raft\ncluster: {nodes: 3, initial: {n1: {log: [2], term: 1}}}",
         "cannot begin in term 1", false},
        {"algorithm: raft\ncluster: {nodes: 3, initial: {n1: {vote: n2}}}", "in term 0", false},
        {"algorithm: raft\ncluster: {nodes: 3, initial: {n1: {term: 2, vote: n2}}}",
         "not a candidate in term 2", false},
        {"algorithm: raft\ncluster: {nodes: 3, initial: {all: {term: 2, vote: n4}}}", "n4", false},
        {"algorithm: bully\ncluster: {nodes: 3, initial: {all: {term: 2, vote: n1}}}", "given vote",
         true},
        {"algorithm: raft\nraft: {quorum: all}\nrequires: [majority]", "is not a majority", true},
        {"algorithm: bully\nsteps: [write: n1]", "takes no writes", true},
        {"algorithm: raft\nraft: {replication: false}\nsteps: [write: n1]", "is off", true},
        {"algorithm: raft\nworkload: {kind: lock, interval: 1s}\nsteps: [write: n1]",
         "lock workload", false},
        {"algorithm: raft\nsteps: [given: 1s]", "takes a condition", false},
        {"algorithm: raft\ncluster: {nodes: 3, initial: {n1: {log: [1, 2]}, n2: {log: [2, 2]}}}",
         "the same term at index 2", false},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char text[512];
        (void) snprintf(text, sizeof text, "duration: 9s\n%s%s\n",
                        strstr(cases[i].text, "cluster") == NULL ? THREE : "", cases[i].text);
        struct diagnostics d = {0};
        const struct source source = {"test", text, strlen(text)};
        struct document *document = document_open(&source, &d);
        cr_assert_null(document_scenario(document, NULL, NULL, 0, NULL, &d), "%s", text);
        cr_assert_not_null(strstr(d.items[0].message, cases[i].message), "%s", d.items[0].message);
        cr_assert_eq(d.unfit, cases[i].is_unfit, "%s", text);
        diagnostics_clear(&d);
        document_free(document);
    }
}

Test(campaigns, a_required_option_is_turned_on)
{
    (void) run("raft", "duration: 2s\nrequires: [pre_vote, vote_once]\n" THREE);
    cr_assert_gt(traffic_of("PreVote")->sent, 0);
}
