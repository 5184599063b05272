#include "analysis/search/shrink/shrink.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/language/language.h"

/* A scenario, and the document that it comes from. */
struct made {
    struct document *document;
    struct scenario *scenario;
};

static struct made make(const char *text)
{
    struct diagnostics d = {0};
    struct source source = {"test.yaml", text, strlen(text)};
    struct made m = {.document = document_open(&source, &d)};
    if (m.document != NULL)
        m.scenario = document_scenario(m.document, NULL, NULL, 0, NULL, &d);
    if (m.scenario == NULL)
        diagnostics_print(&d, stderr);
    cr_assert_not_null(m.scenario, "%s", text);
    return m;
}

static void unmake(struct made *m)
{
    scenario_free(m->scenario);
    document_free(m->document);
}

static void run(const struct scenario *scenario, uint64_t seed, struct run_record *record)
{
    struct worker *worker = worker_create(scenario, MEMORY_MAX_DEFAULT, NULL, 0);
    cr_assert_not_null(worker);
    cr_assert(worker_run(worker, seed, EVENTS_MAX_DEFAULT, record));
    worker_free(worker);
}

static char *text_of(const struct sketch *sketch)
{
    char *text = NULL;
    size_t size = 0;
    FILE *out = open_memstream(&text, &size);
    cr_assert_not_null(out);
    sketch_write(out, sketch);
    cr_assert_eq(fclose(out), 0);
    return text;
}

#define BUSY                                                                                       \
    "scenario: \"A title: with 'quotes'\"\n"                                                       \
    "duration: 20s\n"                                                                              \
    "cluster:\n  nodes: 5\n  regions: {eu: [n1, n2], us: [n3, n4, n5]}\n  weights: {n2: 3}\n"      \
    "  overrides: {n4: {raft.election_timeout: 600ms..800ms}}\n"                                   \
    "algorithm: raft\nraft: {election_timeout: 150ms..300ms, pre_vote: true}\n"                    \
    "network:\n  latency: lognormal(10ms, 0.3)\n  loss: 1%\n"                                      \
    "  links:\n    - {between: [eu, us], latency: uniform(20ms, 30ms)}\n"                          \
    "clock: {drift: 100ppm, offset: 0ms..50ms}\n"                                                  \
    "workload: {interval: 100ms, guard: fencing}\n"                                                \
    "faults:\n  - {at: 2s, crash: leader}\n  - {every: 3s..4s, for: 1s, isolate: random}\n"        \
    "chaos: {faults: 30}\n"                                                                        \
    "settle: 5s\nexpect:\n  - availability > 5%\n"

/* Writes the scenario as text again, and checks that a run of this text is the same. */
static void expect_the_same_when_written(const char *yaml)
{
    struct made m = make(yaml);
    struct sketch sketch;
    struct run_record first, second;
    sketch_open(&sketch, m.scenario, 7, "elections >= 0");
    char *text = text_of(&sketch);
    struct made again = make(text);
    run(m.scenario, 7, &first);
    run(again.scenario, 7, &second);
    cr_expect_eq(first.result.trace_hash, second.result.trace_hash, "%s", text);
    cr_expect_str_eq(again.scenario->title, m.scenario->title);
    run_record_free(&first);
    run_record_free(&second);
    free(text);
    sketch_free(&sketch);
    unmake(&again);
    unmake(&m);
}

Test(shrink, a_sketch_written_down_is_the_same_scenario)
{
    expect_the_same_when_written(BUSY);
}

/* The guest's options come from the section with its name, or from the host's option. The written
 * text must use the same place. */
Test(shrink, an_algorithm_inside_of_another_keeps_its_options)
{
    static const char *const options[]
        = {"hierarchical: {regional_election: raft}\n",
           "hierarchical: {regional_election: {raft: {heartbeat_interval: 40ms}}}\n"};
    for (int i = 0; i < 2; i++) {
        char yaml[512];
        (void) snprintf(yaml, sizeof yaml,
                        "scenario: nested\nduration: 20s\ncluster: {nodes: 6}\n"
                        "algorithm: hierarchical\n%s"
                        "raft: {heartbeat_interval: 20ms}\n"
                        "variants: [{name: flat, set: {algorithm: raft}}]\n"
                        "faults: [{at: 5s, crash: leader}]\n",
                        options[i]);
        expect_the_same_when_written(yaml);
    }
}

Test(shrink, options_of_a_node_for_another_algorithm_are_left_out)
{
    expect_the_same_when_written(
        "scenario: two algorithms\nduration: 20s\n"
        "cluster: {nodes: 3, overrides: {n1: {bully.detection_timeout: 1s},\n"
        "          n2: {bully.detection_timeout: 1s, raft.election_timeout: 1s..2s}}}\n"
        "algorithm: raft\nvariants: [{name: other, set: {algorithm: bully}}]\n"
        "faults: [{at: 5s, crash: leader}]\n");
}

Test(shrink, frozen_faults_make_the_same_elections)
{
    struct made m = make(BUSY);
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct sketch sketch;
        struct run_record first, second;
        run(m.scenario, seed, &first);
        sketch_open(&sketch, m.scenario, seed, "elections >= 0");
        sketch_freeze_faults(&sketch, &first);
        char *text = text_of(&sketch);
        cr_expect_null(strstr(text, "chaos"));
        cr_expect_null(strstr(text, "random"));
        struct made again = make(text);
        run(again.scenario, seed, &second);
        cr_expect_eq(first.result.messages, second.result.messages, "seed %d", (int) seed);
        cr_assert_eq(first.result.election_count, second.result.election_count);
        for (uint32_t i = 0; i < first.result.election_count; i++)
            cr_expect_eq(first.result.elections[i].decided, second.result.elections[i].decided);
        run_record_free(&first);
        run_record_free(&second);
        free(text);
        sketch_free(&sketch);
        unmake(&again);
    }
    unmake(&m);
}

/* The first fault of the scenario, frozen. Its pointers are no longer valid. */
static struct sketch_fault first_frozen(const char *yaml)
{
    struct made m = make(yaml);
    struct sketch sketch;
    struct run_record record;
    run(m.scenario, 1, &record);
    sketch_open(&sketch, m.scenario, 1, "elections >= 0");
    sketch_freeze_faults(&sketch, &record);
    const struct sketch_fault first = sketch.faults[0];
    run_record_free(&record);
    sketch_free(&sketch);
    unmake(&m);
    return first;
}

#define FIVE_SECONDS(faults)                                                                       \
    "{duration: 5s, cluster: {nodes: 3}, algorithm: raft, faults: [" faults "]}"

Test(shrink, freezing_makes_no_stage_of_a_fault_that_outlasts_the_run)
{
    cr_expect(
        first_frozen(FIVE_SECONDS("{at: 1s, for: 9s, loss: 90%}, {at: 2s, loss: 1%}")).has_for);
    cr_expect(first_frozen(FIVE_SECONDS("{at: 1s, for: 9s, latency: 1s}, {at: 2s, latency: 1ms}"))
                  .has_for);
    cr_expect_not(first_frozen(FIVE_SECONDS("{at: 1s, loss: 90%}, {at: 2s, loss: 1%}")).has_for);
}

Test(shrink, a_frozen_pause_that_ended_with_its_process_keeps_its_length)
{
    const struct sketch_fault pause
        = first_frozen(FIVE_SECONDS("{at: 1s, for: 3s, pause: n1}, {at: 2s, kill: n1}"));
    cr_expect_eq(pause.lasting, 3 * SECOND);
}

/* Shrinks the problem of the run. With `counterfactual`, the problem must disappear. The caller
 * frees the text. */
static char *shrunk_with(const char *text, uint64_t seed, const char *expression,
                         const struct override *counterfactual)
{
    struct made m = make(text);
    struct run_record first;
    struct diagnostics d = {0};
    struct shrinker s = {.runs_max = 20000};
    struct expression *e = expression == NULL
                               ? NULL
                               : expression_parse(expression, strlen(expression), "--for", 1, 1,
                                                  expression, strlen(expression), &d);
    run(m.scenario, seed, &first);
    s.goal = e == NULL
                 ? goal_of(&first)
                 : (struct goal){.kind = GOAL_EXPRESSION, .expression = e, .text = expression};
    cr_assert(goal_met(&s.goal, &first));
    sketch_open(&s.sketch, m.scenario, seed, goal_expectation(&s.goal));
    struct likeness likeness;
    cr_assert(likeness_find(&likeness, &s.goal, &first, counterfactual, counterfactual != NULL));
    s.likeness = &likeness;
    cr_assert(shrink(&s));
    cr_assert_not_null(s.best.text);
    cr_assert_not_null(s.likeness, "the cause is lost: %s", s.best.text);
    char *result = strdup(s.best.text);
    shrink_close(&s);
    run_record_free(&first);
    expression_free(e);
    unmake(&m);
    return result;
}

static char *shrunk(const char *text, uint64_t seed, const char *expression)
{
    return shrunk_with(text, seed, expression, NULL);
}

/* With this seed, both crashes find a leader, and leave one of three nodes. The other 98 faults do
 * not matter. */
Test(shrink, a_storm_of_a_hundred_faults_caused_by_two_becomes_at_most_three)
{
    char *text = shrunk("duration: 60s\ncluster: {nodes: 3}\nalgorithm: raft\n"
                        "network: {latency: 5ms..10ms, loss: 1%}\n"
                        "chaos: {faults: 98, kinds: [block, hold, pause, loss, latency, slow]}\n"
                        "faults:\n  - {at: 10.123456789s, crash: leader}\n"
                        "  - {at: 12.3456s, crash: leader}\n"
                        "expect:\n  - availability > 50%\n",
                        19, NULL);
    struct made m = make(text);
    struct run_record again;
    cr_expect_leq(m.scenario->fault_count, 3, "%s", text);
    cr_expect_eq(m.scenario->chaos.faults, 0);
    run(m.scenario, m.scenario->seed, &again);
    cr_expect(run_record_failed(&again), "%s", text);
    run_record_free(&again);
    unmake(&m);
    free(text);
}

/* Only a few lost messages matter. So the scenario does not need random losses any more. */
Test(shrink, losses_that_matter_become_blocks_of_single_messages)
{
    char *text = shrunk("duration: 20s\ncluster: {nodes: 3}\nalgorithm: raft\n"
                        "raft: {election_timeout: 150ms..300ms, heartbeat_interval: 75ms}\n"
                        "network: {latency: 5ms..10ms, loss: 10%}\n",
                        1, "spurious_elections > 0");
    struct made m = make(text);
    cr_expect_null(strstr(text, "loss"), "%s", text);
    cr_expect_geq(m.scenario->fault_count, 1, "%s", text);
    cr_expect_leq(m.scenario->fault_count, 6, "%s", text);
    cr_expect_eq(m.scenario->network.latency.kind, DISTRIBUTION_CONSTANT, "%s", text);
    for (uint32_t i = 0; i < m.scenario->fault_count; i++)
        cr_expect_str_eq(fault_kinds[m.scenario->faults[i].kind]->name, "block");
    unmake(&m);
    free(text);
}

Test(shrink, the_same_run_shrinks_to_the_same_text)
{
    char *first = shrunk(BUSY, 3, "elections > 0"), *second = shrunk(BUSY, 3, "elections > 0");
    cr_expect_str_eq(first, second);
    free(first);
    free(second);
}

Test(shrink, a_partition_of_five_needs_two_nodes)
{
    char *text = shrunk("duration: 30s\ncluster: {nodes: 5}\nalgorithm: bully\n"
                        "faults:\n  - {at: 20s, partition: halves}\n",
                        1, "leader_overlaps > 0");
    struct made m = make(text);
    cr_expect_eq(m.scenario->nodes, 2, "%s", text);
    cr_expect_eq(m.scenario->fault_count, 1, "%s", text);
    unmake(&m);
    free(text);
}

/* In a run of one second, one election would already be a rate of 3600 an hour. So the run must
 * stay long. */
Test(shrink, a_rate_keeps_its_duration_and_the_faults_that_make_it)
{
    char *text = shrunk("duration: 2m\ncluster: {nodes: 5}\nalgorithm: raft\n"
                        "workload: {interval: 0s}\n"
                        "faults:\n  - {every: 4s..6s, for: 2s, isolate: leader}\n"
                        "  - {every: 12s, for: 1s, loss: 1%}\nexpect: [elections_per_hour < 300]\n",
                        3, NULL);
    struct made m = make(text);
    struct run_record again;
    cr_expect_eq(m.scenario->duration, 120 * SECOND, "%s", text);
    run(m.scenario, m.scenario->seed, &again);
    cr_expect_geq(again.result.election_count, 11, "%s", text);
    cr_expect_geq(again.result.fault_count, 5, "%s", text);
    cr_expect_eq(m.scenario->fault_count, 1, "%s", text);
    cr_expect_null(strstr(text, "loss:"), "%s", text);
    run_record_free(&again);
    unmake(&m);
    free(text);
}

/* A single node that is paused for ever has no leader either, but such a run would explain
 * nothing. */
Test(shrink, a_lost_leader_returns_and_nodes_that_could_replace_it_stay)
{
    static const char *const goals[] = {"availability < 98%", "downtime.max > 1s"};
    for (int i = 0; i < 2; i++) {
        char *text = shrunk("duration: 5m\ncluster: {nodes: 5}\nalgorithm: raft\n"
                            "raft: {election_timeout: 1s..2s, heartbeat_interval: 200ms}\n"
                            "network: {latency: 2ms..10ms}\nworkload: {interval: 0s}\n"
                            "faults:\n  - {every: 10s..20s, for: 1s..8s, pause: leader}\n"
                            "  - {every: 30s, for: 1s, isolate: random}\nsettle: 10s\n",
                            3, goals[i]);
        struct made m = make(text);
        cr_expect_eq(m.scenario->nodes, 3, "%s", text);
        cr_expect_geq(m.scenario->fault_count, 1, "%s", text);
        for (uint32_t k = 0; k < m.scenario->fault_count; k++)
            cr_expect(m.scenario->faults[k].has_for, "%s", text);
        unmake(&m);
        free(text);
    }
}

/* Runs the text with one change, or without a change if `change` is NULL. Returns a metric that is
 * a count. */
static double count_with(const char *text, const char *metric, const struct override *change)
{
    struct diagnostics d = {0};
    struct run_record record;
    struct made m = make(text);
    struct scenario *changed = scenario_changed(m.scenario, change, change != NULL, &d);
    cr_assert_not_null(changed, "%s", text);
    run(changed, changed->seed, &record);
    double value = record.result.metrics[metric_find(metric, strlen(metric))].lo;
    run_record_free(&record);
    scenario_free(changed);
    unmake(&m);
    return value;
}

/* n3 loses heartbeats and challenges healthy leaders. A leader that loses its own majority would
 * hold spurious elections, too, but pre-vote would not prevent these. */
#define LOSSY_FOLLOWER                                                                             \
    "duration: 5m\ncluster: {nodes: 5}\nalgorithm: raft\n"                                         \
    "raft: {election_timeout: 1s..2s, heartbeat_interval: 500ms, check_quorum: true,\n"            \
    "       follower_lease: false}\n"                                                              \
    "workload: {interval: 0s}\n"                                                                   \
    "faults: [{at: 5s, for: 4m, loss: 65%, of: n3}]\n"

Test(shrink, a_lossy_follower_that_deposes_leaders_does_not_become_a_lossy_leader)
{
    const struct override pre_vote = {"raft.pre_vote", "true"};
    for (uint64_t seed = 9; seed <= 12; seed++) {
        char *text = shrunk(LOSSY_FOLLOWER, seed, "spurious_elections > 0");
        cr_expect_gt(count_with(text, "spurious_elections", NULL), 0, "%s", text);
        cr_expect_eq(count_with(text, "spurious_elections", &pre_vote), 0, "seed %d: %s",
                     (int) seed, text);
        free(text);
    }
}

Test(shrink, with_a_counterfactual_the_result_fails_as_it_is_and_passes_with_the_change)
{
    const struct override longer = {"raft.election_timeout", "20s..30s"};
    char *text = shrunk_with(BUSY, 3, "elections > 2", &longer);
    cr_expect_gt(count_with(text, "elections", NULL), 2, "%s", text);
    cr_expect_leq(count_with(text, "elections", &longer), 2, "%s", text);
    free(text);
}

Test(shrink, a_counterfactual_that_does_not_solve_the_problem_is_refused)
{
    const struct override useless = {"raft.stop_transfers", "true"};
    struct made m = make(BUSY);
    struct run_record first;
    struct likeness likeness;
    run(m.scenario, 3, &first);
    struct diagnostics d = {0};
    static const char text[] = "elections > 2";
    struct expression *e
        = expression_parse(text, strlen(text), "--for", 1, 1, text, strlen(text), &d);
    const struct goal many = {.kind = GOAL_EXPRESSION, .expression = e, .text = text};
    cr_expect_not(likeness_find(&likeness, &many, &first, &useless, 1));
    expression_free(e);
    run_record_free(&first);
    unmake(&m);
}

Test(shrink, at_the_end_of_the_budget_the_best_scenario_so_far_remains)
{
    struct made m = make(BUSY);
    struct run_record first;
    struct diagnostics d = {0};
    static const char text[] = "elections > 2";
    struct expression *e
        = expression_parse(text, strlen(text), "--for", 1, 1, text, strlen(text), &d);
    run(m.scenario, 3, &first);
    struct budget budget = {5 * first.result.events, .left = 5 * first.result.events};
    struct shrinker s = {.goal = {.kind = GOAL_EXPRESSION, .expression = e, .text = text},
                         .runs_max = UINT64_MAX,
                         .budget = &budget};
    sketch_open(&s.sketch, m.scenario, 3, text);
    cr_assert(shrink(&s));
    cr_expect(budget_is_spent(&budget));
    cr_expect_lt(budget.spent, 2 * budget.total);
    cr_expect_str_eq(s.best.text, sketch_text(&s.sketch));
    cr_expect_gt(count_with(s.best.text, "elections", NULL), 2, "%s", s.best.text);
    shrink_close(&s);
    expression_free(e);
    run_record_free(&first);
    unmake(&m);
}

Test(shrink, a_short_fault_keeps_its_end_and_begins_after_the_first_leader)
{
    char *text = shrunk("duration: 2m\ncluster: {nodes: 2}\nsystem: keepalived\n"
                        "faults: [{at: 1m, for: 9s, partition: [[n1], [n2]]}]\n",
                        1, "split_brain > 0");
    struct made m = make(text);
    struct run_record again;
    run(m.scenario, m.scenario->seed, &again);
    cr_assert_eq(again.result.fault_count, 1, "%s", text);
    cr_expect_gt(again.result.faults[0].begin, again.result.outages[0].end, "%s", text);
    cr_expect_eq(again.result.faults[0].end - again.result.faults[0].begin, 9 * SECOND, "%s", text);
    cr_expect_lt(m.scenario->duration, 30 * SECOND, "%s", text);
    run_record_free(&again);
    unmake(&m);
    free(text);
}

Test(shrink, only_a_comparison_that_can_lack_a_value_gets_a_witness)
{
    static const char *const cases[][2] = {
        {"elections == 3", "elections == 3"},
        {"failover_time.max > 1s", "failover_time.max > 1s and elections > 0"},
        {"storms > 0 or (downtime.max>1s) or storms > 1",
         "storms > 0 or ((downtime.max>1s and downtime.total > 0s)) or storms > 1"},
        {"not detection_time.max < 1s", "not (detection_time.max < 1s or elections == 0)"},
    };
    struct arena arena = {0};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct diagnostics d = {0};
        const char *text = cases[i][0];
        struct expression *e = expression_parse(text, strlen(text), "--for", 1, 1, NULL, 0, &d);
        const struct goal goal = {.kind = GOAL_EXPRESSION, .expression = e, .text = text};
        cr_expect_str_eq(goal_with_witnesses(&arena, &goal, NULL), cases[i][1]);
        expression_free(e);
    }
    const struct goal expectation = {.kind = GOAL_EXPECTATION, .text = "elections < 3"};
    cr_expect_str_eq(goal_as_test(&arena, &expectation, expectation.text), "elections < 3",
                     "an expectation that fails stays as it is");
    arena_free(&arena);
}

Test(shrink, a_test_expects_the_opposite_comparison)
{
    static const char *const cases[][2] = {
        {"storms > 0", "storms == 0"},
        {"storms>0", "storms==0"},
        {"storms > 0.5", "storms <= 0.5"},
        {"storms >= 0", "storms < 0"},
        {"storms - elections > 0", "storms - elections <= 0"},
        {"downtime.total > 0s", "downtime.total <= 0s"},
        {"availability < 95%", "availability >= 95%"},
        {"elections <> 2", "elections == 2"},
        {"not storms == 0", "not (not storms == 0)"},
        {"storms > 0 or elections > 3", "not (storms > 0 or elections > 3)"},
    };
    struct arena arena = {0};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct diagnostics d = {0};
        const char *text = cases[i][0];
        struct expression *e = expression_parse(text, strlen(text), "--for", 1, 1, NULL, 0, &d);
        const struct goal goal = {.kind = GOAL_EXPRESSION, .expression = e, .text = text};
        cr_expect_str_eq(goal_as_test(&arena, &goal, text), cases[i][1]);
        expression_free(e);
    }
    arena_free(&arena);
}

Test(shrink, an_outage_that_ended_still_ends_and_has_the_same_cause)
{
    char *text = shrunk("duration: 10m\ncluster: {nodes: 3}\nalgorithm: raft\n"
                        "raft: {election_timeout: 5s..8s, heartbeat_interval: 1s}\n"
                        "workload: {interval: 0s}\n"
                        "faults:\n  - {every: 60s..80s, for: 30s, isolate: leader}\n"
                        "  - {every: 50s, for: 1s, pause: random}\n",
                        2, "downtime.max > 5s");
    struct made m = make(text);
    struct run_record again;
    run(m.scenario, m.scenario->seed, &again);
    const struct run_result *result = &again.result;
    cr_assert_gt(result->outage_count, 1, "%s", text);
    cr_expect_eq(result->outages[1].cause, OUTAGE_PARTITION, "%s", text);
    cr_expect_lt(result->outages[1].end, result->ended_at, "%s", text);
    run_record_free(&again);
    unmake(&m);
    free(text);
}
