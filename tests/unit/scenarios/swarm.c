/* The random runs of the swarm are useful: they contain every kind of fault, and most of them check
 * for a leader at the end. */
#include <criterion/criterion.h>
#include <glob.h>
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

/* Changes of the members have a swarm of their own. */
static bool is_for_all(uint32_t kind)
{
    return (fault_kinds[kind]->effects & FAULT_CHANGES_MEMBERS) == 0;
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
    char number[20];
    (void) snprintf(number, sizeof number, "%u", (unsigned) seed);
    const struct override overrides[]
        = {{"seed", number}, {"algorithm", algorithm}, {"settle", "2m"}};
    running_open_file(&r, "scenarios/swarm.yaml", NULL, overrides, algorithm == NULL ? 1 : 3);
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
    /* The scenario draws some algorithms rarely or never. */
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
    for (unsigned seed = 1; seed <= 120; seed++) {
        struct running r;
        char number[20];
        (void) snprintf(number, sizeof number, "%u", seed);
        running_open_file(&r, "scenarios/swarm-systems.yaml", NULL,
                          &(struct override){"seed", number}, 1);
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
    /* The scenario draws no lock. */
    for (size_t i = 0; shipped_systems[i] != NULL; i += 2)
        if (strstr(shipped_systems[i], "_lock") != NULL)
            (void) run_seeds("scenarios/swarm-systems.yaml", shipped_systems[i], 10);
        else
            cr_expect_neq(systems >> i / 2 & 1, 0, "%s", shipped_systems[i]);
    for (uint32_t i = 0; fault_kinds[i] != NULL; i++)
        cr_expect_eq(kinds >> i & 1, is_for_all(i), "scenarios/swarm-systems.yaml lacks %s",
                     fault_kinds[i]->name);
}

/* Whether the file can list the kind, whatever the seed draws. */
static bool accepts_kind(const struct document *document, const char *name)
{
    char list[100];
    bool accepts = true;
    (void) snprintf(list, sizeof list, "[crash, %s]", name);
    for (uint64_t seed = 1; accepts && seed <= 10; seed++) {
        struct diagnostics wrong = {0};
        struct scenario *s = document_scenario(
            document, NULL, &(struct override){"chaos.kinds", list}, 1, &seed, &wrong);
        accepts = s != NULL;
        scenario_free(s);
        diagnostics_clear(&wrong);
    }
    return accepts;
}

/* The kinds that some seed has in `chaos.kinds` or in `faults`, as bits. */
static uint64_t kinds_named(const struct scenario *scenario)
{
    uint64_t kinds = 0;
    for (uint64_t seed = 1; seed <= 60; seed++) {
        struct diagnostics wrong = {0};
        struct scenario *s = scenario_of_seed(scenario, seed, &wrong);
        cr_assert_not_null(s);
        for (uint32_t i = 0; i < s->chaos.kind_count; i++)
            kinds |= UINT64_C(1) << s->chaos.kinds[i];
        for (uint32_t i = 0; i < s->fault_count; i++)
            kinds |= UINT64_C(1) << s->faults[i].kind;
        scenario_free(s);
        diagnostics_clear(&wrong);
    }
    return kinds;
}

Test(swarm, each_swarm_has_every_kind_that_its_algorithms_accept_and_no_kind_is_left_out)
{
    glob_t files;
    uint64_t anywhere = 0;
    cr_assert_eq(glob("scenarios/swarm*.yaml", 0, NULL, &files), 0);
    for (size_t f = 0; f < files.gl_pathc; f++) {
        struct running r;
        running_open_file(&r, files.gl_pathv[f], NULL, NULL, 0);
        const uint64_t named = kinds_named(r.scenario);
        for (uint32_t i = 0; fault_kinds[i] != NULL; i++)
            cr_expect((named >> i & 1) != 0 || !accepts_kind(r.document, fault_kinds[i]->name),
                      "add `%s` to `chaos.kinds` in %s", fault_kinds[i]->name, files.gl_pathv[f]);
        anywhere |= named;
        running_close(&r);
    }
    for (uint32_t i = 0; fault_kinds[i] != NULL; i++)
        cr_expect_neq(anywhere >> i & 1, 0, "no swarm has `%s`", fault_kinds[i]->name);
    globfree(&files);
}

Test(swarm, a_subset_leaves_out_the_kinds_that_are_not_possible)
{
    struct running r;
    struct diagnostics wrong = {0};
    running_open(&r,
                 "duration: 10s\ncluster: {nodes: 3}\nalgorithm: vrrp\n"
                 "workload: {kind: lock, interval: 500ms}\n"
                 "chaos: {faults: 20, subset: true, kinds: [campaign, busy, hang]}\n",
                 NULL, 0);
    cr_assert_eq(r.scenario->chaos.kind_count, 1);
    cr_expect_str_eq(fault_kinds[r.scenario->chaos.kinds[0]]->name, "busy");
    const struct override refused[]
        = {{"chaos.subset", "false"}, {"chaos.kinds", "[campaign, hang]"}};
    for (size_t i = 0; i < sizeof refused / sizeof *refused; i++) {
        cr_expect_null(scenario_changed(r.scenario, &refused[i], 1, &wrong));
        cr_expect_eq(wrong.count, 2, "%s", refused[i].key);
        diagnostics_clear(&wrong);
    }
    running_close(&r);
}

Test(swarm, chaos_draws_each_of_its_kinds_equally_often)
{
    struct running r;
    uint32_t counts[64] = {0};
    running_open(&r,
                 "duration: 10s\ncluster: {nodes: 3}\nalgorithm: raft\n"
                 "chaos: {faults: 20, kinds: [crash, kill, hang, busy, disk_stall]}\n",
                 NULL, 0);
    for (uint64_t seed = 1; seed <= 100; seed++) {
        const struct run_result *result = running_run(&r, seed);
        for (uint32_t i = 0; i < result->fault_count; i++)
            counts[result->faults[i].kind]++;
    }
    /* The mean is 400, and the standard deviation is 18. */
    for (uint32_t i = 0; i < r.scenario->chaos.kind_count; i++) {
        const uint32_t kind = r.scenario->chaos.kinds[i];
        cr_expect(counts[kind] > 330 && counts[kind] < 470, "%u of `%s`", counts[kind],
                  fault_kinds[kind]->name);
    }
    running_close(&r);
}
