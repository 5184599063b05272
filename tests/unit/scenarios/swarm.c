/* The random runs of the swarm are useful: they contain every kind of fault, and most of them check
 * for a leader at the end. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "algorithms/shared/facts.h"
#include "scenarios/language/systems/system.h"
#include "sim/faults/fault.h"
#include "tests/unit/scenarios/running.h"

#define SEEDS 400u
#define ALGORITHMS_MAX 64u

struct drawn {
    uint32_t asked;              /* number of runs that checked a liveness property */
    uint32_t of[ALGORITHMS_MAX]; /* the same for each algorithm */
    uint64_t kinds;              /* the kinds of faults that occurred, as bits */
};

/* The scenario lists only the kinds of version 0.1.0, so that its seeds keep their runs. This test
 * adds the newer kinds. The scenario draws `wipe` itself. */
/* Changes of the members have a swarm of their own. */
static bool is_for_all(uint32_t kind)
{
    return (fault_kinds[kind]->effects & FAULT_CHANGES_MEMBERS) == 0
           && (fault_kinds[kind]->needs & OBEYS_CAMPAIGN) == 0;
}

static void list_kinds(char *text, size_t size)
{
    size_t used = 0;
    for (uint32_t i = 0; fault_kinds[i] != NULL; i++)
        if (strcmp(fault_kinds[i]->name, "wipe") != 0 && is_for_all(i))
            used += (size_t) snprintf(text + used, size - used, "%s%s", used == 0 ? "[" : ", ",
                                      fault_kinds[i]->name);
    cr_assert_lt(used + 1, size);
    (void) snprintf(text + used, size - used, "]");
}

static bool is_in_order(sim_ns earlier, sim_ns later)
{
    return earlier == TIME_NONE || later == TIME_NONE || earlier <= later;
}

static void expect_sound(const struct run_result *result, const char *seed)
{
    for (uint32_t i = 0; i < result->violation_count; i++)
        cr_expect_not(result->violations[i].promised, "seed %s: %s", seed,
                      result->violations[i].detail);
    bool in_order = true;
    for (uint32_t i = 0; i < result->election_count; i++) {
        const struct election_row *e = &result->elections[i];
        in_order = in_order && is_in_order(e->vacant, e->decided)
                   && is_in_order(e->started, e->decided) && is_in_order(e->decided, e->recognized)
                   && is_in_order(e->decided, e->agreed);
        if (i > 0 && e[-1].winner == e->winner && e->candidates == 1)
            in_order = in_order && is_in_order(e[-1].decided, e->started);
    }
    for (uint32_t i = 0; i < result->leadership_count; i++)
        in_order
            = in_order && is_in_order(result->leaderships[i].begin, result->leaderships[i].end);
    for (uint32_t i = 0; i < result->outage_count; i++)
        in_order = in_order && is_in_order(result->outages[i].begin, result->outages[i].end);
    cr_expect(in_order, "seed %s has a negative duration", seed);
}

/* `algorithm` NULL: the seed draws it. The file has no short timeouts for newer algorithms, so a
 * named one gets longer to settle. */
static void draw(uint64_t seed, const char *algorithm, struct drawn *drawn)
{
    struct running r;
    char number[20], kinds[1000];
    (void) snprintf(number, sizeof number, "%u", (unsigned) seed);
    list_kinds(kinds, sizeof kinds);
    const struct override overrides[]
        = {{"seed", number}, {"chaos.kinds", kinds}, {"algorithm", algorithm}, {"settle", "2m"}};
    running_open_file(&r, "scenarios/swarm.yaml", NULL, overrides, algorithm == NULL ? 2 : 4);
    const struct run_result *result = running_run(&r, seed);
    expect_sound(result, number);
    for (uint32_t i = 0; i < result->fault_count; i++)
        drawn->kinds |= UINT64_C(1) << result->faults[i].kind;
    drawn->asked += result->liveness_checks > 0;
    for (uint32_t i = 0; algorithms[i] != NULL; i++)
        drawn->of[i] += algorithms[i] == r.scenario->algorithm && result->liveness_checks > 0;
    running_close(&r);
}

Test(swarm, every_kind_of_fault_comes_and_most_runs_ask_for_a_leader)
{
    struct drawn drawn = {0};
    for (uint64_t seed = 1; seed <= SEEDS; seed++)
        draw(seed, NULL, &drawn);
    cr_expect_gt(drawn.asked, SEEDS / 2);
    /* The scenario draws no newer algorithm, so that its seeds keep their runs. */
    for (uint32_t i = 0; algorithms[i] != NULL; i++)
        for (uint64_t seed = 1; seed <= 40 && drawn.of[i] < 5; seed++)
            draw(seed, algorithms[i]->name, &drawn);
    for (uint32_t i = 0; algorithms[i] != NULL; i++)
        cr_expect(drawn.of[i] > 0 || facts_of(algorithms[i])->holds_one_election,
                  "`%s` was never asked for a leader: it must promise EVENTUAL_LEADER",
                  algorithms[i]->name);
    for (uint32_t i = 0; fault_kinds[i] != NULL; i++)
        cr_expect_eq(drawn.kinds >> i & 1, is_for_all(i), "%s", fault_kinds[i]->name);
}

/* `system` NULL: the file has none. Returns how many runs checked liveness. */
static unsigned run_seeds(const char *path, const char *system, unsigned seeds)
{
    unsigned asked = 0;
    for (unsigned seed = 1; seed <= seeds; seed++) {
        struct running r;
        char number[20];
        (void) snprintf(number, sizeof number, "%u", seed);
        const struct override overrides[] = {{"seed", number}, {"system", system}};
        running_open_file(&r, path, NULL, overrides, system == NULL ? 1 : 2);
        const struct run_result *result = running_run(&r, seed);
        expect_sound(result, number);
        asked += result->liveness_checks > 0;
        running_close(&r);
    }
    return asked;
}

Test(swarm, the_lock_keeps_its_invariants_in_its_own_swarm)
{
    cr_expect_gt(run_seeds("scenarios/swarm-locks.yaml", NULL, 100), 25);
}

Test(swarm, the_swarm_of_systems_draws_every_system_and_every_kind_of_fault)
{
    uint64_t systems = 0, kinds = 0;
    char listed[1000];
    list_kinds(listed, sizeof listed);
    for (unsigned seed = 1; seed <= 120; seed++) {
        struct running r;
        char number[20];
        (void) snprintf(number, sizeof number, "%u", seed);
        const struct override overrides[] = {{"seed", number}, {"chaos.kinds", listed}};
        running_open_file(&r, "scenarios/swarm-systems.yaml", NULL, overrides, 2);
        const struct run_result *result = running_run(&r, seed);
        expect_sound(result, number);
        for (uint32_t i = 0; i < result->fault_count; i++)
            kinds |= UINT64_C(1) << result->faults[i].kind;
        const size_t length = strcspn(r.scenario->system, " ");
        for (size_t i = 0; shipped_systems[i] != NULL; i += 2)
            if (strlen(shipped_systems[i]) == length
                && memcmp(shipped_systems[i], r.scenario->system, length) == 0)
                systems |= UINT64_C(1) << i / 2;
        running_close(&r);
    }
    /* The locks are newer than the scenario, whose seeds must keep their runs. */
    for (size_t i = 0; shipped_systems[i] != NULL; i += 2)
        if (strstr(shipped_systems[i], "_lock") != NULL)
            (void) run_seeds("scenarios/swarm-systems.yaml", shipped_systems[i], 10);
        else
            cr_expect_neq(systems >> i / 2 & 1, 0, "%s", shipped_systems[i]);
    for (uint32_t i = 0; fault_kinds[i] != NULL; i++)
        cr_expect_eq(kinds >> i & 1, is_for_all(i), "scenarios/swarm-systems.yaml lacks %s",
                     fault_kinds[i]->name);
}
