/* `draw:`, and which nodes `settle` heals. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/unit/language/reading.h"

#define DRAWS                                                                                      \
    "duration: 1s\nalgorithm: raft\ncluster: {nodes: 3}\n"                                         \
    "draw:\n  cluster.nodes: [3, 5, 7, 9]\n  network.loss: [0%, 1%, 2%, 3%, 4%, 5%]\n"             \
    "  algorithm: [raft, bully]\n  bully.takeover: [true, false]\n"

static struct scenario *of_seed(const struct reading *r, uint64_t seed)
{
    struct diagnostics d = {0};
    struct scenario *s = scenario_of_seed(r->scenario, seed, &d);
    cr_assert_not_null(s);
    return s;
}

Test(draw, each_seed_selects_one_value_from_each_list)
{
    struct reading r = read_right(DRAWS, NULL, NULL, 0);
    unsigned nodes = 0, bullies = 0;
    cr_assert(scenario_draws(r.scenario));
    for (uint64_t seed = 1; seed <= 100; seed++) {
        struct scenario *s = of_seed(&r, seed);
        cr_expect(s->nodes >= 3 && s->nodes <= 9 && s->nodes % 2 == 1);
        nodes |= 1u << s->nodes;
        bullies += strcmp(s->algorithm->name, "bully") == 0;
        scenario_free(s);
    }
    cr_expect_eq(nodes, 1u << 3 | 1u << 5 | 1u << 7 | 1u << 9);
    cr_expect(bullies > 30 && bullies < 70, "%u", bullies);
    reading_close(&r);
}

Test(draw, a_value_with_a_greater_weight_is_drawn_more_often)
{
    struct reading r = read_right("duration: 1s\nalgorithm: raft\ncluster: {nodes: 3}\n"
                                  "draw: {cluster.nodes: {3: 1, 5: 8, 7: 1}}\n",
                                  NULL, NULL, 0);
    unsigned drawn[8] = {0};
    for (uint64_t seed = 1; seed <= 1000; seed++) {
        struct scenario *s = of_seed(&r, seed);
        cr_assert_lt(s->nodes, 8);
        drawn[s->nodes]++;
        scenario_free(s);
    }
    cr_expect(drawn[5] > 750 && drawn[5] < 850, "%u", drawn[5]);
    cr_expect(drawn[3] > 60 && drawn[7] > 60, "%u, %u", drawn[3], drawn[7]);
    reading_close(&r);
}

Test(draw, an_override_replaces_a_drawn_value)
{
    const struct override override = {"cluster.nodes", "4"};
    struct reading r = read_right(DRAWS, NULL, &override, 1);
    for (uint64_t seed = 1; seed <= 10; seed++) {
        struct scenario *s = of_seed(&r, seed);
        cr_expect_eq(s->nodes, 4);
        scenario_free(s);
    }
    reading_close(&r);
}

Test(draw, another_key_to_draw_does_not_change_the_other_draws)
{
    struct reading few = read_right(DRAWS, NULL, NULL, 0);
    struct reading more = read_right(DRAWS "  workload.interval: [1ms, 2ms, 3ms]\n", NULL, NULL, 0);
    for (uint64_t seed = 1; seed <= 50; seed++) {
        struct scenario *a = of_seed(&few, seed), *b = of_seed(&more, seed);
        cr_expect_eq(a->nodes, b->nodes);
        cr_expect_eq(a->network.loss, b->network.loss);
        cr_expect_str_eq(a->algorithm->name, b->algorithm->name);
        scenario_free(a);
        scenario_free(b);
    }
    reading_close(&few);
    reading_close(&more);
}

Test(draw, the_parameters_contain_the_drawn_values_and_repeat_the_scenario)
{
    const struct override seed = {"seed", "12"};
    struct reading r = read_right(DRAWS, NULL, &seed, 1);
    struct scenario *s = of_seed(&r, 12);
    cr_expect_str_eq(s->parameters, r.scenario->parameters);
    cr_expect_not_null(strstr(s->parameters, "\"cluster.nodes\":\""));
    scenario_free(s);
    reading_close(&r);
}

static bool is_accepted(const char *text)
{
    char report[REPORT_MAX];
    report_errors(text, strlen(text), NULL, NULL, 0, report);
    return report[0] == '\0';
}

Test(draw, an_expectation_can_be_drawn_but_no_objective)
{
    cr_expect(is_accepted(BASE "expect: [elections < 9]\n"
                               "draw: {expect.0: [elections < 9, elections == 7]}\n"));
    cr_expect_not(is_accepted(BASE "objectives: [uptime > 10%]\n"
                                   "draw: {objectives.0: [uptime > 10%, uptime > 99%]}\n"));
}

Test(draw, seeds_can_have_different_numbers_of_steps)
{
    cr_expect(is_accepted(BASE "draw: {steps: [[wait: 1s], [wait: 2s]]}\n"));
    cr_expect(is_accepted(BASE "steps: [wait: 1s]\ndraw: {steps.0.wait: [1s, 2s]}\n"));
    cr_expect(is_accepted(BASE "draw: {steps: [[wait: 1s], [wait: 1s, check: leaders == 7]]}\n"));
}
