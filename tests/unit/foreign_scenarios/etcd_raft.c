/* etcd's Raft library in whole scenarios. */
#include <criterion/criterion.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "analysis/program/foreign/etcd_raft.h"
#include "scenarios/language/read/catalog.h"
#include "sim/world.h"
#include "tests/tools/checks/sample.h"
#include "tests/unit/foreign_scenarios/any_library.h"

static struct running r;

static void open(void)
{
    cr_assert_eq(catalog_add(&etcd_raft_algorithm), CATALOG_ADDED);
}

TestSuite(etcd_raft, .init = open);

#define CLUSTER FIVE_SERVERS("etcd_raft")
#define HARD                                                                                       \
    CLUSTER "chaos: {faults: 60, for: timeouts}\ndisk: {sync: \"uniform(1ms, 30ms)\"}\n"           \
            "clock: {drift: 500ppm}\n"

Test(etcd_raft, elects_and_elects_again_after_a_crash)
{
    elects_again_after_a_crash(&r, CLUSTER "faults: [{at: 10s, for: 5s, crash: leader}]\n");
}

Test(etcd_raft, lives_through_every_kind_of_fault)
{
    lives_through_every_kind_of_fault(&r, "etcd_raft\netcd_raft: {tick_interval: 15ms}");
}

Test(etcd_raft, a_lone_server_leads)
{
    a_lone_server_leads(&r, "etcd_raft");
}

Test(etcd_raft, hands_leadership_over_within_a_few_messages)
{
    hands_over_to_n3_within_a_few_messages(
        &r, CLUSTER "faults: [{at: 10s, transfer: n2}, {at: 12s, transfer: n3}]\n");
}

/* A server that was cut off returns with a higher term and deposes the leader. With pre-vote, it
 * does not. */
Test(etcd_raft, pre_vote_protects_the_leader_from_a_server_that_was_cut_off)
{
    static const char *const cut = CLUSTER "faults: [{at: 5s, transfer: n1}, "
                                           "{at: 10s, for: 10s, isolate: n4}]\n";
    for (int pre_vote = 0; pre_vote < 2; pre_vote++) {
        struct override o[] = {{"etcd_raft.pre_vote", pre_vote ? "true" : "false"}};
        running_open(&r, cut, o, 1);
        for (uint64_t seed = 1; seed <= sample_size(10); seed++) {
            const struct run_result *result = running_run(&r, seed);
            running_assert_safe(&r);
            node_id last = result->leaderships[result->leadership_count - 1].node;
            bool spared
                = last == 0 && result->leaderships[result->leadership_count - 1].begin < 6 * SECOND;
            cr_assert_eq(spared, pre_vote == 1, "seed %d", (int) seed);
        }
        running_close(&r);
    }
}

/* Earlier runs and other worlds make no difference. */
Test(etcd_raft, the_same_seed_gives_the_same_run)
{
    struct running other;
    running_open(&r, HARD, NULL, 0);
    running_open(&other, HARD, NULL, 0);
    uint64_t hash = running_run(&r, 7)->trace_hash;
    for (uint64_t seed = 1; seed <= sample_size(200); seed++) {
        running_run(&other, seed % 20);
        cr_assert_eq(running_run(&r, 7)->trace_hash, hash, "time %d", (int) seed);
    }
    running_close(&r);
    running_close(&other);
}

static void *resize(void *, void *old, size_t, size_t new_size)
{
    if (new_size > 0)
        return realloc(old, new_size);
    free(old);
    return NULL;
}

Test(etcd_raft, every_queue_structure_gives_the_same_run)
{
    static const struct sim_memory memory = {.resize = resize};
    running_open(&r, HARD, NULL, 0);
    uint64_t hash = running_run(&r, 7)->trace_hash;
    for (unsigned i = 0; i < SCHEDULER_STRUCTURE_COUNT; i++) {
        struct world_options options = {.structure = (enum scheduler_structure) i};
        struct world *world = world_create(&memory, r.scenario, NULL, 0, &options);
        cr_assert_not_null(world);
        world_reset(world, 7);
        cr_assert_eq(world_run(world, SIM_FOREVER, UINT64_MAX), WORLD_ENDED);
        cr_expect_eq(world_finish(world)->trace_hash, hash, "structure %u", i);
        world_destroy(world);
    }
    running_close(&r);
}

#define SEEDS 20u

struct lane {
    uint64_t hashes[SEEDS];
    bool backwards;
};

static void *run_lane(void *context)
{
    struct lane *l = context;
    struct running own;
    running_open(&own, HARD, NULL, 0);
    const uint64_t seeds = sample_size(SEEDS);
    for (uint64_t i = 0; i < seeds; i++) {
        uint64_t seed = l->backwards ? seeds - 1 - i : i;
        l->hashes[seed] = running_run(&own, seed)->trace_hash;
    }
    running_close(&own);
    return NULL;
}

Test(etcd_raft, servers_on_several_threads_do_not_mix)
{
    struct lane lanes[4] = {{.backwards = false}};
    pthread_t threads[4];
    for (int i = 0; i < 4; i++) {
        lanes[i].backwards = i % 2 == 1;
        cr_assert_eq(pthread_create(&threads[i], NULL, run_lane, &lanes[i]), 0);
    }
    for (int i = 0; i < 4; i++)
        cr_assert_eq(pthread_join(threads[i], NULL), 0);
    for (int i = 1; i < 4; i++)
        cr_expect_arr_eq(lanes[i].hashes, lanes[0].hashes, sizeof lanes[0].hashes);
}

static long resident_pages(void)
{
    char line[100], *resident;
    FILE *file = fopen("/proc/self/statm", "r");
    cr_assert_not_null(file);
    cr_assert_not_null(fgets(line, sizeof line, file));
    fclose(file);
    (void) strtol(line, &resident, 10); /* the first number is the size of the address space */
    return strtol(resident, NULL, 10);
}

/* The smallest amount of used memory after each of 20 worlds. It needs several tries, because Go's
 * garbage collector runs late. In each world, servers crash and restart dozens of times. */
static long least_of_20_worlds(struct override *overrides, unsigned count)
{
    long least = LONG_MAX;
    for (int world = 0; world < 20; world++) {
        running_open(&r, HARD, overrides, count);
        running_run(&r, 1);
        running_run(&r, 2);
        running_close(&r);
        long pages = resident_pages();
        least = pages < least ? pages : least;
    }
    return least;
}

static void expect_memory_back(struct override *overrides, unsigned count)
{
    (void) least_of_20_worlds(overrides, count);
    long before = least_of_20_worlds(overrides, count);
    (void) least_of_20_worlds(overrides, count);
    long after = least_of_20_worlds(overrides, count);
    cr_expect_lt(after - before, 4 * 1024 * 1024 / sysconf(_SC_PAGESIZE), "%ld pages",
                 after - before);
}

Test(etcd_raft, gives_its_memory_back)
{
    struct override regions[]
        = {{"algorithm", "hierarchical"}, {"hierarchical.regional_election", "etcd_raft"}};
    expect_memory_back(NULL, 0);
    if (is_large_sample())
        expect_memory_back(regions, 2);
}

Test(etcd_raft, keeps_its_invariants_in_the_swarm)
{
    static const char *const choices[][2]
        = {{"true", "true"}, {"false", "true"}, {"true", "false"}, {"false", "false"}};
    for (size_t i = 0; i < 4; i++) {
        struct override overrides[] = {{"algorithm", "etcd_raft"},
                                       {"etcd_raft.tick_interval", "15ms"},
                                       {"etcd_raft.heartbeat_ticks", "3"},
                                       {"etcd_raft.pre_vote", choices[i][0]},
                                       {"etcd_raft.check_quorum", choices[i][1]}};
        running_open_file(&r, "scenarios/swarm.yaml", NULL, overrides, 5);
        for (uint64_t seed = 1 + 25 * i; seed <= sample_size(25) + 25 * i; seed++) {
            running_run(&r, seed);
            running_assert_safe(&r);
        }
        running_close(&r);
    }
}

/* The library has none of the server's checks, so the model runs without them. */
Test(etcd_raft, changes_its_members_as_our_model_of_etcd_does)
{
    static const char *const heads[]
        = {"algorithm: etcd_raft", "system: etcd 3.4\netcd: {strict_reconfig_check: false}"};
    struct running both[2];
    for (int i = 0; i < 2; i++) {
        char text[800];
        (void) snprintf(
            text, sizeof text,
            "duration: 60s\ncluster: {nodes: 3, spares: 2, catch_up: 5s}\n%s\n"
            "network: {transport: datagram}\nworkload: {interval: 200ms, guard: quorum}\n"
            "faults: [{at: 5s, transfer: n1}, {at: 8s, crash: n3},\n"
            " {at: 10s, add_member: n4}, {at: 20s, add_member: n5, as: learner},\n"
            " {at: 30s, promote_member: n5}, {at: 32s, remove_member: [n3, n4]},\n"
            " {at: 35s, remove_member: n1}, {at: 45s, for: 1s, crash: all},\n"
            " {at: 55s, remove_member: n2}]\n",
            heads[i]);
        running_open(&both[i], text, NULL, 0);
    }
    for (uint64_t seed = 1; seed <= 10; seed++) {
        const struct run_result *a = running_run(&both[0], seed), *b = running_run(&both[1], seed);
        running_assert_safe(&both[0]);
        cr_assert_eq(a->member_event_count, 15);
        cr_assert_eq(b->member_event_count, 15);
        for (uint32_t i = 0; i < a->member_event_count; i++) {
            const struct member_row *x = &a->member_events[i], *y = &b->member_events[i];
            cr_assert(x->node == y->node && x->event == y->event && x->answer == y->answer
                          && member_set_equals(x->set, y->set)
                          && llabs(x->at - y->at) < 300 * MILLISECOND,
                      "seed %d, event %u", (int) seed, i);
        }
    }
    running_close(&both[0]);
    running_close(&both[1]);
}

/* The library commits an entry of a single voter before it is durable. etcd then writes first. */
Test(etcd_raft, a_single_voter_tells_a_learner_of_no_commit_that_a_crash_can_undo)
{
    running_open(&r,
                 "duration: 20s\ncluster: {nodes: 1, spares: 1}\nalgorithm: etcd_raft\n"
                 "network: {latency: 1ms}\ndisk: {sync: exponential(50ms)}\n"
                 "workload: {interval: 100ms}\n"
                 "faults: [{at: 3s, add_member: n2, as: learner},\n"
                 " {at: 10s..11s, for: 1s, crash: n1}]\n",
                 NULL, 0);
    for (uint64_t seed = 1; seed <= 3; seed++) {
        cr_assert_gt(running_run(&r, seed)->member_event_count, 0);
        running_assert_safe(&r);
    }
    running_close(&r);
}

Test(etcd_raft, describes_each_technique)
{
    describes_each_technique(&etcd_raft_algorithm);
}
