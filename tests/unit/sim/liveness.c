/* Properties of the end of a run, when all faults are over. They are checked only if their
 * conditions hold. */
#include <criterion/criterion.h>

#include "tests/unit/sim/declaring.h"

static sim_ns within_300_ms(const void *, unsigned)
{
    return 300 * MS;
}

/* The first second of the run can have faults, and the last second has none. */
static void run_with_peace(uint32_t properties, const struct toy_action *script, uint32_t count)
{
    init(3, properties);
    declaring.liveness_bound = within_300_ms;
    t.scenario.settle = SECOND;
    toy_script(&t, script, count);
    toy_run(&t);
}
#define RUN_WITH_PEACE(properties, ...)                                                            \
    run_with_peace(properties, (const struct toy_action[]){__VA_ARGS__},                           \
                   sizeof((const struct toy_action[]){__VA_ARGS__}) / sizeof(struct toy_action))

Test(liveness, a_leader_within_the_bound_is_the_eventual_one)
{
    RUN_WITH_PEACE(EVENTUAL_LEADER, {1200 * MS, 0, TOY_LEAD, 1, 0},
                   {1210 * MS, 1, TOY_FOLLOW, 1, 0});
    cr_assert_eq(broken(EVENTUAL_LEADER), 0);
    cr_assert_eq(t.result->liveness_checks, 1);
    toy_close(&t);
}

Test(liveness, no_leader_at_the_end_breaks_eventual_leader)
{
    RUN_WITH_PEACE(EVENTUAL_LEADER, {500 * MS, 0, TOY_LEAD, 1, 0}, {510 * MS, 1, TOY_FOLLOW, 1, 0},
                   {1700 * MS, 0, TOY_STEP_DOWN, 1, 0});
    cr_assert_eq(broken(EVENTUAL_LEADER), 1);
    toy_close(&t);
}

Test(liveness, a_leader_that_comes_after_the_bound_breaks_eventual_leader)
{
    RUN_WITH_PEACE(EVENTUAL_LEADER, {1500 * MS, 0, TOY_LEAD, 1, 0},
                   {1510 * MS, 1, TOY_FOLLOW, 1, 0});
    cr_assert_eq(broken(EVENTUAL_LEADER), 1);
    toy_close(&t);
}

Test(liveness, a_leader_that_few_follow_breaks_eventual_leader)
{
    RUN_WITH_PEACE(EVENTUAL_LEADER, {1100 * MS, 0, TOY_LEAD, 1, 0});
    cr_assert_eq(broken(EVENTUAL_LEADER), 1);
    toy_close(&t);
}

Test(liveness, a_node_that_follows_nobody_at_the_end_breaks_eventual_agreement)
{
    RUN_WITH_PEACE(EVENTUAL_LEADER | EVENTUAL_AGREEMENT, {1100 * MS, 0, TOY_LEAD, 1, 0},
                   {1110 * MS, 1, TOY_FOLLOW, 1, 0});
    cr_assert_eq(broken(EVENTUAL_LEADER), 0);
    cr_assert_eq(broken(EVENTUAL_AGREEMENT), 1);
    toy_close(&t);
}

/* A candidate follows no leader, even if it does not announce that. */
Test(liveness, a_candidate_at_the_end_follows_nobody)
{
    RUN_WITH_PEACE(EVENTUAL_LEADER | EVENTUAL_AGREEMENT, {1100 * MS, 0, TOY_LEAD, 1, 0},
                   {1110 * MS, 1, TOY_FOLLOW, 1, 0}, {1120 * MS, 2, TOY_FOLLOW, 1, 0},
                   {1900 * MS, 2, TOY_STAND, 2, 0});
    cr_expect_eq(broken(EVENTUAL_LEADER), 0);
    cr_expect_eq(broken(EVENTUAL_AGREEMENT), 1);
    toy_close(&t);
    RUN_WITH_PEACE(EVENTUAL_LEADER, {1100 * MS, 0, TOY_LEAD, 1, 0},
                   {1110 * MS, 1, TOY_FOLLOW, 1, 0}, {1900 * MS, 1, TOY_STAND, 2, 0});
    cr_expect_eq(broken(EVENTUAL_LEADER), 1);
    toy_close(&t);
}

Test(liveness, a_leader_below_the_highest_breaks_highest_leads)
{
    RUN_WITH_PEACE(EVENTUAL_AGREEMENT | HIGHEST_LEADS, {1100 * MS, 0, TOY_LEAD, 1, 0},
                   {1110 * MS, 1, TOY_FOLLOW, 1, 0}, {1120 * MS, 2, TOY_FOLLOW, 1, 0});
    cr_assert_eq(broken(EVENTUAL_AGREEMENT), 0);
    cr_assert_eq(broken(HIGHEST_LEADS), 1);
    toy_close(&t);
}

/* ---- Losses ---------------------------------------------------------------------------------- */

/* The last of three nodes stops following its leader at `until`. The run ends at 2 s, and the bound
 * is 300 ms. */
static uint32_t agreement_broken(uint64_t loss, sim_ns until)
{
    init(3, EVENTUAL_AGREEMENT);
    declaring.liveness_bound = within_300_ms;
    t.scenario.settle = SECOND;
    t.scenario.network.loss = loss;
    TOY_SCRIPT_OF(&t, {1100 * MS, 0, TOY_LEAD, 1, 0}, {1110 * MS, 1, TOY_FOLLOW, 1, 0},
                  {1120 * MS, 2, TOY_FOLLOW, 1, 0}, {until, 2, TOY_FOLLOW, 1, 2},
                  {until + 10 * MS, 1, TOY_FOLLOW, 1, 0});
    toy_run(&t);
    uint32_t count = broken(EVENTUAL_AGREEMENT);
    toy_close(&t);
    return count;
}

Test(liveness, with_random_losses_all_nodes_must_have_agreed_lately)
{
    const uint64_t percent = (UINT64_C(1) << 32) / 100;
    cr_expect_eq(agreement_broken(0, 1900 * MS), 1, "nothing is lost: they must agree at the end");
    cr_expect_eq(agreement_broken(percent, 1900 * MS), 0);
    cr_expect_eq(agreement_broken(percent, 1500 * MS), 1);
}

static void never_ends(void *, struct node *, enum admin_command, node_id)
{
}

Test(liveness, a_node_that_never_ends_its_shutdown_follows_nobody)
{
    init(3, EVENTUAL_AGREEMENT);
    declaring.liveness_bound = within_300_ms;
    declaring.on_admin = never_ends;
    t.scenario.settle = SECOND;
    toy_fault(&t, "stop", 900 * MS, 50 * MS, 2)->arguments.grace = 5 * SECOND;
    TOY_SCRIPT_OF(&t, {1100 * MS, 0, TOY_LEAD, 1, 0}, {1110 * MS, 1, TOY_FOLLOW, 1, 0},
                  {1120 * MS, 2, TOY_FOLLOW, 1, 0});
    toy_run(&t);
    cr_assert_eq(broken(EVENTUAL_AGREEMENT), 1);
    toy_close(&t);
}

Test(liveness, after_the_loss_of_a_disk_the_nodes_need_not_agree)
{
    for (int wiped = 0; wiped < 2; wiped++) {
        init(3, EVENTUAL_AGREEMENT);
        declaring.liveness_bound = within_300_ms;
        t.scenario.settle = SECOND;
        if (wiped)
            toy_fault(&t, "wipe", 150 * MS, 0, 0);
        TOY_SCRIPT_OF(&t, {90 * MS, 0, TOY_PERSIST, 0, 0}, {1100 * MS, 0, TOY_LEAD, 1, 0},
                      {1110 * MS, 1, TOY_FOLLOW, 1, 0});
        toy_run(&t);
        cr_assert_eq(broken(EVENTUAL_AGREEMENT), !wiped);
        toy_close(&t);
    }
}

/* ---- Premises -------------------------------------------------------------------------------- */

static sim_ns some_time(const void *)
{
    return 5 * MS;
}

static sim_ns some_timeout(const void *config, unsigned)
{
    return 2 * some_time(config);
}

static uint32_t checks_with(void (*change)(void))
{
    init(3, EVENTUAL_LEADER);
    declaring.liveness_bound = within_300_ms;
    declaring.assumptions = ASSUMES_BOUNDED_DRIFT;
    t.scenario.settle = SECOND;
    change();
    toy_run(&t);
    uint32_t checks = t.result->liveness_checks;
    toy_close(&t);
    return checks;
}

static void nothing(void)
{
}

static void trifling_drift(void)
{
    t.scenario.drift_max_ppb = 5000000;
}

static void much_drift(void)
{
    t.scenario.drift_min_ppb = -50000000;
}

static void delay_within_timeout(void)
{
    declaring.patience = some_timeout;
    t.scenario.network.latency.a = 2 * MS;
}

static void delay_beyond_timeout(void)
{
    declaring.patience = some_timeout;
    t.scenario.network.latency.a = 3 * MS;
}

static void delay_as_declared(void)
{
    declaring.delay_bound = some_time;
    t.scenario.network.latency.a = 5 * MS;
}

static void delay_beyond_the_declared(void)
{
    declaring.delay_bound = some_time;
    t.scenario.network.latency.a = 5 * MS;
    t.scenario.disk_sync.a = 1;
}

static void set_burst(uint64_t begins)
{
    const uint64_t percent = (UINT64_C(1) << 32) / 100;
    t.scenario.network.has_burst = true;
    t.scenario.network.burst = (struct burst_loss){
        .good_to_bad = begins, .bad_to_good = 50 * percent, .loss_bad = 100 * percent};
}

static void short_bursts(void)
{
    set_burst((UINT64_C(1) << 32) / 200);
}

static void many_bursts(void)
{
    set_burst((UINT64_C(1) << 32) / 20);
}

static void logs_of(uint32_t count)
{
    static const struct toy_action logs[]
        = {{100 * MS, 0, TOY_LOG, 1, 1}, {100 * MS, 1, TOY_LOG, 1, 1}};
    declaring.assumptions = ASSUMES_KNOWN_MEMBERS;
    toy_script(&t, logs, count);
}

static void a_log_on_two_of_three(void)
{
    logs_of(2);
}

static void a_log_on_one_of_three(void)
{
    logs_of(1);
}

Test(liveness, a_leader_is_asked_for_where_clocks_messages_and_logs_allow_it)
{
    static const struct {
        const char *name;
        void (*change)(void);
        uint32_t checks;
    } runs[] = {{"nothing", nothing, 1},
                {"drift of 0.5 %", trifling_drift, 1},
                {"drift of 5 %", much_drift, 0},
                {"an answer within patience", delay_within_timeout, 1},
                {"no answer within patience", delay_beyond_timeout, 0},
                {"delays as declared", delay_as_declared, 1},
                {"delays beyond what is declared", delay_beyond_the_declared, 0},
                {"1 % lost in short bursts", short_bursts, 1},
                {"9 % lost in short bursts", many_bursts, 0},
                {"members known to two", a_log_on_two_of_three, 1},
                {"members known to one", a_log_on_one_of_three, 0}};
    for (size_t i = 0; i < sizeof runs / sizeof *runs; i++)
        cr_expect_eq(checks_with(runs[i].change), runs[i].checks, "%s", runs[i].name);
}

/* n1 leads, and n5 does not follow it. The cut between them heals only if both are in the healthy
 * majority. */
Test(liveness, a_node_that_cannot_reach_the_leader_need_not_follow_it)
{
    uint32_t healed = 0;
    for (uint64_t seed = 1; seed <= 40; seed++) {
        init(5, EVENTUAL_AGREEMENT);
        declaring.liveness_bound = within_300_ms;
        t.scenario.settle = SECOND;
        t.scenario.heal = HEAL_CORE;
        t.scenario.seed = seed;
        struct fault_spec *block = toy_fault(&t, "block", 100 * MS, 5 * SECOND, 0);
        static struct selector_item leader = {.kind = SELECTOR_NODE, .index = 0},
                                    last = {.kind = SELECTOR_NODE, .index = 4};
        block->arguments = (struct fault_arguments){.from = {&leader, 1}, .to = {&last, 1}};
        TOY_SCRIPT_OF(&t, {1100 * MS, 0, TOY_LEAD, 1, 0}, {1110 * MS, 1, TOY_FOLLOW, 1, 0},
                      {1120 * MS, 2, TOY_FOLLOW, 1, 0}, {1130 * MS, 3, TOY_FOLLOW, 1, 0});
        toy_run(&t);
        bool both_healthy = t.result->faults[0].end == SECOND;
        cr_assert_eq(broken(EVENTUAL_AGREEMENT), both_healthy, "seed %d", (int) seed);
        healed += both_healthy;
        toy_close(&t);
    }
    cr_assert(healed > 5 && healed < 35, "%u of 40", healed);
}
