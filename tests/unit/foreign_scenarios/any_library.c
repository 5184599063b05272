#include "tests/unit/foreign_scenarios/any_library.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "algorithms/techniques.h"
#include "sim/faults/fault.h"
#include "tests/tools/checks/sample.h"

void elects_again_after_a_crash(struct running *r, const char *yaml)
{
    running_open(r, yaml, NULL, 0);
    for (uint64_t seed = 1; seed <= sample_size(50); seed++) {
        const struct run_result *result = running_run(r, seed);
        running_assert_safe(r);
        cr_assert_geq(result->leadership_count, 2);
        cr_assert_eq(result->leaderships[0].end_reason, LEADERSHIP_CRASH);
        cr_assert_eq(result->leaderships[result->leadership_count - 1].end_reason,
                     LEADERSHIP_RUN_ENDED);
        cr_assert_gt(running_metric(r, "client_availability"), 0.5);
    }
    running_close(r);
}

void hands_over_to_n3_within_a_few_messages(struct running *r, const char *yaml)
{
    running_open(r, yaml, NULL, 0);
    const struct run_result *result = running_run(r, 1);
    cr_assert_eq(result->leaderships[result->leadership_count - 1].node, 2);
    cr_expect_gt(running_metric(r, "availability"), 0.9);
    running_close(r);
}

/* A rolling restart is one fault of the scenario, but the result has a row for each restart. */
static uint32_t rows_of_fault(const struct run_result *result, uint32_t fault)
{
    uint32_t rows = 0;
    for (uint32_t i = 0; i < result->fault_count; i++)
        rows += result->faults[i].spec == fault;
    return rows;
}

static void live_through(struct running *r, const char *algorithm, const struct fault_kind *kind)
{
    if ((kind->effects & FAULT_CHANGES_MEMBERS) != 0 && strncmp(algorithm, "libraft", 7) == 0)
        return; /* its members are fixed */
    if ((kind->needs & OBEYS_CAMPAIGN) != 0 && strncmp(algorithm, "libraft", 7) == 0)
        return; /* the library has no such call */
    char yaml[600];
    (void) snprintf(yaml, sizeof yaml,
                    "duration: 60s\nsettle: 15s\ncluster: {nodes: 5}\nalgorithm: %s\n"
                    "network: {latency: \"uniform(1ms, 5ms)\"}\n"
                    "workload: {interval: 100ms, guard: quorum}\n"
                    "faults:\n  - {at: 4s, for: 5s, crash: n5}\n  - %s\n"
                    "  - {at: 35s, for: 3s, crash: leader}\n",
                    algorithm, kind->example);
    running_open(r, yaml, NULL, 0);
    for (uint64_t seed = 1; seed <= sample_size(3); seed++) {
        const struct run_result *result = running_run(r, seed);
        running_assert_safe(r);
        for (uint32_t fault = 0; fault < 3; fault++)
            cr_assert_gt(rows_of_fault(result, fault), 0, "%s", kind->name);
        cr_assert_gt(result->liveness_checks, 0, "%s", kind->name);
        cr_assert_eq(result->leaderships[result->leadership_count - 1].end_reason,
                     LEADERSHIP_RUN_ENDED, "%s under %s, seed %d", algorithm, kind->name,
                     (int) seed);
    }
    running_close(r);
}

void lives_through_every_kind_of_fault(struct running *r, const char *algorithm)
{
    for (const struct fault_kind *const *kind = fault_kinds; *kind != NULL; kind++)
        if ((kind - fault_kinds) % sample_step() == 0)
            live_through(r, algorithm, *kind);
}

void a_lone_server_leads(struct running *r, const char *algorithm)
{
    char yaml[300];
    (void) snprintf(yaml, sizeof yaml,
                    "duration: 30s\ncluster: {nodes: 1}\nalgorithm: %s\ndisk: {sync: 5ms}\n"
                    "workload: {interval: 100ms, guard: quorum}\n"
                    "faults: [{at: 10s, for: 5s, crash: n1}, {at: 20s, for: 1s, pause: n1}]\n",
                    algorithm);
    running_open(r, yaml, NULL, 0);
    const struct run_result *result = running_run(r, 1);
    running_assert_safe(r);
    cr_expect_eq(result->leadership_count, 2);
    cr_expect_gt(running_metric(r, "client_availability"), 0.7);
    running_close(r);
}

void describes_each_technique(const struct algorithm *library)
{
    for (const struct technique *t = techniques; t->name != NULL; t++) {
        const bool has_option = t->everywhere != NULL || strcmp(t->name, "pre_vote") == 0
                                || strcmp(t->name, "handoff") == 0;
        const enum technique_state state = technique_of(t, library).state;
        cr_expect_neq(state, TECHNIQUE_UNSAID, "%s", t->name);
        cr_expect_eq(state == TECHNIQUE_BY_OPTION, has_option, "%s", t->name);
    }
    cr_expect_eq(technique_of(technique_find("leadership_transfer"), library).state,
                 TECHNIQUE_BUILT_IN);
}
