/* A fault does what its entry says, or counts as missed, whichever nodes it selects. */
#include <criterion/criterion.h>
#include <stdio.h>

#include "sim/faults/fault.h"
#include "tests/unit/scenarios/running.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

static struct running r;

static void open_with(const char *faults)
{
    running_open(&r, "algorithm: raft\ncluster: {nodes: 3}\nduration: 10s\n",
                 &(struct override){"faults", faults}, 1);
}

static int count_targets(const struct run_result *result)
{
    unsigned nodes = 0;
    for (const struct fault_row *f = result->faults; f < result->faults + result->fault_count; f++)
        for (uint32_t i = f->target_begin; i < f->target_begin + f->target_count; i++)
            if (result->fault_targets[i] != NODE_NONE)
                nodes |= 1u << result->fault_targets[i];
    return __builtin_popcount(nodes);
}

Test(fault_targets, each_item_of_a_list_gets_its_own_node_or_the_fault_misses)
{
    static const struct {
        const char *fault;
        int nodes;
        uint64_t missed;
    } cases[] = {
        {"crash: [random, n1]", 2, 0},
        {"crash: [random, follower, follower]", 3, 0},
        {"crash: [majority, leader]", 3, 0},
        {"crash: [leader, n1, n2, n3]", 3, 0},
        {"crash: [follower, follower, follower]", 2, 1},
        {"rolling_restart: [follower, random, leader], pause_between: 1s", 3, 0},
        {"rolling_restart: [random, follower, follower], pause_between: 1s", 3, 0},
        {"rolling_restart: [majority, follower], pause_between: 1s", 3, 0},
        {"partition: [[follower], [random, follower]]", 3, 0},
        {"partition: [[follower, follower]]", 2, 0},
        {"partition: [[random, leader]]", 2, 0},
        {"loss: 50%, between: [follower, follower]", 2, 0},
    };
    for (unsigned i = 0; i < COUNT(cases); i++) {
        char faults[200];
        (void) snprintf(faults, sizeof faults, "[{at: 3s, for: 1s, %s}]", cases[i].fault);
        open_with(faults);
        for (unsigned seed = 1; seed <= 30; seed++) {
            const struct run_result *result = running_run(&r, seed);
            cr_assert_eq(count_targets(result), cases[i].nodes, "%s, seed %u", faults, seed);
            cr_assert_eq(result_missed_faults(result), cases[i].missed, "%s, seed %u", faults,
                         seed);
        }
        running_close(&r);
    }
}

Test(fault_targets, an_instant_fault_misses_a_node_that_is_down_only_if_it_needs_the_process)
{
    static const struct {
        const char *fault;
        uint64_t missed;
    } cases[] = {{"transfer: n1", 1},
                 {"campaign: n1", 1},
                 {"forget_leader: n1", 1},
                 {"restart: n1", 0},
                 {"wipe: n1", 0},
                 {"clock_jump: n1, by: 1s", 0},
                 {"clock_drift: n1, to: 1%", 0},
                 {"remove_member: n1", 0}};
    for (unsigned i = 0; i < COUNT(cases); i++) {
        char faults[200];
        (void) snprintf(faults, sizeof faults, "[{at: 1s, crash: n1}, {at: 5s, %s}]",
                        cases[i].fault);
        open_with(faults);
        cr_expect_eq(result_missed_faults(running_run(&r, 1)), cases[i].missed, "%s", faults);
        running_close(&r);
    }
}

/* The trace hash is that of 0.11.0. */
Test(fault_targets, stalls_with_a_constant_uniform_or_exponential_gap_keep_their_times)
{
    running_open(&r,
                 "algorithm: raft\ncluster: {nodes: 3}\nduration: 10s\nphases: fixed\nhiccups:\n"
                 "- {pause: all, every: 2s, for: 1ms}\n"
                 "- {pause: all, every: 1s..3s, for: 1ms}\n"
                 "- {pause: all, every: 'uniform(1s, 3s)', for: 1ms}\n"
                 "- {pause: all, every: 'exponential(2s)', for: 1ms}\n",
                 NULL, 0);
    cr_expect_eq(running_run(&r, 1)->trace_hash, UINT64_C(0xe526d0c18cd1b0cc));
    running_close(&r);
}

/* ---- Services -------------------------------------------------------------------------------- */

#define LIST_SIZE 1000

static void list_kinds(char text[LIST_SIZE])
{
    size_t used = 0;
    for (const struct fault_kind *const *k = fault_kinds; *k != NULL; k++) {
        const bool is_only_for_members
            = ((*k)->effects & FAULT_CHANGES_MEMBERS) != 0 || ((*k)->needs & OBEYS_CAMPAIGN) != 0;
        if (!is_only_for_members)
            used += (size_t) snprintf(text + used, LIST_SIZE - used, "%s%s", used == 0 ? "[" : ", ",
                                      (*k)->name);
        cr_assert_lt(used + 1, LIST_SIZE);
    }
    (void) snprintf(text + used, LIST_SIZE - used, "]");
}

/* `chaos` aims each kind at single services. These entries add more frequent faults, and those of
 * all services at once. */
static const char *const against_services[] = {
    "[{every: 3s..9s, wipe: store}]",
    "[{every: 1s..5s, wipe: s1}]",
    "[{every: 2s..8s, for: 1ms..1s, crash: store}, {every: 1s..5s, for: 1s, disk_stall: store}]",
    "[{every: 3s..9s, for: 1s, stop: store}, {every: 2s..6s, for: 2s, pause: s1}]",
    "[{every: 4s..9s, for: 1s, isolate: s1}, {every: 4s..9s, clock_jump: store, by: -5s}]",
};

/* False: the algorithm has no services. */
static bool run_against_services(const char *algorithm, unsigned seed, const char *faults)
{
    char number[20], kinds[LIST_SIZE];
    (void) snprintf(number, sizeof number, "%u", seed);
    list_kinds(kinds);
    const struct override overrides[] = {{"seed", number},
                                         {"algorithm", algorithm},
                                         {"chaos.kinds", kinds},
                                         {"chaos.faults", seed % 3 == 0 ? "60" : "10"},
                                         {"faults", faults},
                                         {"settle", "10s"},
                                         {"network.transport", seed % 2 == 0 ? "tcp" : "datagram"}};
    running_open_file(&r, "scenarios/swarm.yaml", NULL, overrides, COUNT(overrides));
    const bool has_services = r.scenario->services > 0;
    if (has_services)
        cr_assert_eq(running_run(&r, seed)->status, WORLD_ENDED, "%s, seed %u", algorithm, seed);
    running_close(&r);
    return has_services;
}

Test(fault_targets, no_fault_of_a_store_or_another_service_fails_an_assertion)
{
    unsigned tested = 0;
    for (unsigned i = 0; algorithms[i] != NULL; i++) {
        if (!run_against_services(algorithms[i]->name, 1, "[]"))
            continue;
        tested++;
        for (unsigned seed = 1; seed <= 100; seed++)
            (void) run_against_services(algorithms[i]->name, seed,
                                        against_services[seed % COUNT(against_services)]);
    }
    cr_expect_geq(tested, 5);
}

Test(fault_targets, over_tcp_a_crash_hits_the_machine_of_a_killed_process_but_a_kill_misses)
{
    static const char *const second_faults[] = {"crash", "kill"};
    for (unsigned i = 0; i < COUNT(second_faults); i++) {
        char faults[100];
        (void) snprintf(faults, sizeof faults, "[{at: 1s, kill: n1}, {at: 2s, %s: n1}]",
                        second_faults[i]);
        running_open(
            &r, "algorithm: raft\ncluster: {nodes: 3}\nduration: 3s\nnetwork: {transport: tcp}\n",
            &(struct override){"faults", faults}, 1);
        cr_expect_eq(result_missed_faults(running_run(&r, 1)), i, "%s", faults);
        running_close(&r);
    }
}

Test(fault_targets, a_majority_or_a_bridge_misses_if_an_item_of_its_list_finds_no_node)
{
    static const char *const faults[]
        = {"[{at: 1ms, wait_for_leader: false, partition: {majority: [leader, n1]}}]",
           "[{at: 1ms, wait_for_leader: false, partition: {bridge: [leader, n1]}}]"};
    for (unsigned i = 0; i < COUNT(faults); i++) {
        open_with(faults[i]);
        cr_expect_eq(result_missed_faults(running_run(&r, 1)), 1, "%s", faults[i]);
        running_close(&r);
    }
}

Test(fault_targets, a_leader_that_a_block_also_names_is_replaced_as_in_a_partition)
{
    static const struct {
        const char *faults;
        int nodes_min; /* among all seeds */
    } cases[] = {
        {"[{at: 2s, for: 1s, block: {between: [leader, n2]}}]", 2},
        {"[{at: 2s, for: 1s, block: {between: [leader, [n2, n3]]}}]", 3},
        {"[{at: 2s, for: 1s, block: {from: [n1, n2], to: leader}}]", 3},
        {"[{at: 2s, for: 1s, block: {from: leader, to: [n1, n2, n3]}}]", 3},
        {"[{at: 2s, for: 1s, latency: 50ms, from: leader, to: [n2, n3]}]", 2},
    };
    for (size_t i = 0; i < COUNT(cases); i++) {
        int least = 3;
        open_with(cases[i].faults);
        for (uint64_t seed = 1; seed <= 12; seed++) {
            const struct run_result *result = running_run(&r, seed);
            cr_expect_eq(result_missed_faults(result), 0, "%s", cases[i].faults);
            least = count_targets(result) < least ? count_targets(result) : least;
        }
        cr_expect_eq(least, cases[i].nodes_min, "%s", cases[i].faults);
        running_close(&r);
    }
}

Test(fault_targets, a_region_in_a_block_keeps_its_leader)
{
    running_open(&r,
                 "algorithm: bully\ncluster: {nodes: 3, regions: {a: [n1], b: [n2, n3]}}\n"
                 "duration: 10s\nfaults: [{at: 5s, for: 1s, block: {between: [leader, b]}}]",
                 NULL, 0);
    cr_expect_eq(count_targets(running_run(&r, 1)), 2);
    running_close(&r);
}
