/* Which invariants are in force in a run, and which are excused. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "tests/unit/scenarios/running.h"

static struct running r;

#define LEASE(options)                                                                             \
    "cluster: {nodes: 3}\nalgorithm: lease\nlease: {lease_duration: 30s, " options "}\n"
#define RAFT "duration: 2s\ncluster: {nodes: 3}\nalgorithm: raft\n"

static struct invariant_outcomes outcomes_of(const char *yaml)
{
    running_open(&r, yaml, NULL, 0);
    const struct invariant_outcomes outcomes = running_run(&r, 1)->invariants;
    running_close(&r);
    return outcomes;
}

/* Returns the invariants that were violated while they were excused. */
static uint32_t run_safely(const char *yaml, uint64_t seeds)
{
    uint32_t violated = 0;
    running_open(&r, yaml, NULL, 0);
    for (uint64_t seed = 1; seed <= seeds; seed++) {
        violated |= running_run(&r, seed)->invariants.violated;
        running_assert_safe(&r);
    }
    running_close(&r);
    return violated;
}

Test(in_force, every_algorithm_that_assumes_bounded_drift_allows_100_ppm)
{
    for (const struct algorithm *const *a = algorithms; *a != NULL; a++) {
        if ((((*a)->assumptions | (*a)->one_leader_assumes) & ASSUMES_BOUNDED_DRIFT) == 0)
            continue;
        /* Bully has a bound only with its lease. */
        const char *options = strcmp((*a)->name, "bully") == 0
                                  ? "bully: {require_majority: true, quorum_lease: always}"
                                  : "";
        char yaml[200];
        (void) snprintf(yaml, sizeof yaml, "duration: 1s\ncluster: {nodes: 3}\nalgorithm: %s\n%s\n",
                        (*a)->name, options);
        running_open(&r, yaml, NULL, 0);
        cr_assert((*a)->drift_bound != NULL, "%s", (*a)->name);
        cr_expect_geq((*a)->drift_bound(r.scenario->config), 100000, "%s", (*a)->name);
        running_close(&r);
    }
}

Test(in_force, only_drift_beyond_its_bound_excuses_the_lease)
{
#define DRIFT(ppm) LEASE("drift_bound: 500ppm") "duration: 5s\nclock: {drift: " ppm "}\n"
    cr_expect_neq(outcomes_of(DRIFT("500ppm")).in_force & LEASE_EXCLUSIVE, 0);
    const struct invariant_outcomes beyond = outcomes_of(DRIFT("501ppm"));
    cr_expect_eq(beyond.in_force & LEASE_EXCLUSIVE, 0);
    cr_expect_eq(beyond.excused, LEASE_EXCLUSIVE);
    cr_expect_eq(beyond.assumptions, ASSUMES_BOUNDED_DRIFT);
}

Test(in_force, only_the_wipe_of_a_node_with_data_excuses_anything)
{
#define WIPE(node) LEASE("") "duration: 10s\nfaults: [{at: 5s, wipe: " node "}]\n"
    cr_expect_eq(outcomes_of(WIPE("follower")).excused, 0);
    cr_expect_eq(outcomes_of(WIPE("leader")).excused, 0);
    cr_expect_eq(outcomes_of(WIPE("s1")).excused, ELECTION_SAFETY | LEASE_EXCLUSIVE);
}

Test(in_force, a_property_needs_something_to_check)
{
    const uint32_t optional
        = FENCING_MONOTONIC | LOCK_TOKEN_INCREASES | WRITE_DURABILITY | EVENTUAL_LEADER;
    static const struct {
        const char *yaml;
        uint32_t in_force;
    } cases[] = {
        {RAFT, 0},
        {RAFT "settle: 1s\n", 0},
        {RAFT "settle: 10s\n", EVENTUAL_LEADER},
        {RAFT "workload: {interval: 100ms, guard: fencing}\n",
         FENCING_MONOTONIC | WRITE_DURABILITY},
        {RAFT "workload: {interval: 100ms, guard: quorum}\n", WRITE_DURABILITY},
        {RAFT "workload: {interval: 100ms, kind: lock}\n", LOCK_TOKEN_INCREASES},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        cr_expect_eq(outcomes_of(cases[i].yaml).in_force & optional, cases[i].in_force, "%s",
                     cases[i].yaml);
}

Test(in_force, no_lease_duration_makes_release_on_cancel_exclusive)
{
    const char *yaml
        = "cluster: {nodes: 3}\nalgorithm: lease\nduration: 10m\nnetwork: {loss: 20%}\n"
          "lease: {lease_duration: 60s, release_on_cancel: true}\n";
    cr_expect_eq(outcomes_of(yaml).in_force & LEASE_EXCLUSIVE, 0);
    cr_expect_eq(run_safely(yaml, 20), 0);
}

/* The copy of the release meets a conflict, so the old leader reads the lease again. */
Test(in_force, a_leader_that_yields_for_load_never_clears_the_lease_of_its_successor)
{
    const char *yaml = "cluster: {nodes: 3}\nalgorithm: lease\nduration: 30s\n"
                       "lease: {lease_duration: 30s, load_aware: true}\n"
                       "network: {latency: 'uniform(1ms, 10ms)', duplicate: 100%}\n"
                       "faults:\n- {at: 2s, for: 28s, slow: leader, by: 100x}\n"
                       "- {at: 5s, load: leader, to: 95%}\n";
    cr_expect_neq(outcomes_of(yaml).in_force & LEASE_EXCLUSIVE, 0);
    cr_expect_eq(run_safely(yaml, 300), 0);
}

Test(in_force, a_wall_clock_that_jumps_back_hides_renewals_and_excuses_the_lease)
{
#define JUMPS(by) LEASE("") "duration: 60s\nfaults: [{every: 500ms, clock_jump: all, by: " by "}]\n"
    cr_expect_eq(run_safely(JUMPS("-500ms"), 5), LEASE_EXCLUSIVE);
    cr_expect_eq(outcomes_of(JUMPS("-500ms")).assumptions, ASSUMES_NO_CLOCK_ROLLBACK);
    cr_expect_eq(outcomes_of(JUMPS("500ms")).excused, 0);
}
