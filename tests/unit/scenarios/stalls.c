/* Stalls that never stop: which nodes they hit, what they cause, and what remains of them. */
#include <criterion/criterion.h>
#include <stdio.h>

#include "tests/unit/scenarios/running.h"

#define ETCD "system: etcd\ncluster: {nodes: 3}\nnetwork: {latency: 1ms..2ms}\n"

static const struct run_result *run(struct running *r, const char *yaml)
{
    running_open(r, yaml, NULL, 0);
    return running_run(r, 1);
}

Test(stalls, harmless_ones_are_counted_but_need_no_memory)
{
    struct running r;
    running_open(&r,
                 ETCD "duration: 40m\nworkload: {interval: 200ms}\n"
                      "hiccups: [{pause: all, every: \"exponential(300ms)\", for: 30ms}]",
                 NULL, 0);
    worker_free(r.worker);
    r.worker = worker_create(r.scenario, 600000, NULL, 0); /* their rows alone would take 1 MB */
    const struct run_result *result = running_run(&r, 1);
    cr_assert_eq(result->status, WORLD_ENDED);
    cr_expect_float_eq(running_metric(&r, "harmless_hiccups"), 24000 / 1.1,
                       500); /* some are skipped */
    cr_expect_leq(result->fault_count + result->outage_count + result->write_outage_count, 4);
    cr_expect_float_eq(running_metric(&r, "availability"), 0.9, 0.01);
    cr_expect_gt(running_metric(&r, "lost_time"), 0.085 * 2400);
    cr_expect_geq(running_metric(&r, "downtime.max"), 0.03);
    running_close(&r);
}

Test(stalls, only_the_elections_that_they_cause_are_theirs)
{
    struct running r;
    const struct run_result *result
        = run(&r, ETCD
              "duration: 10m\n"
              "faults: [{at: 100s, for: 5s, crash: leader}, {at: 200s, for: 5s, pause: leader},\n"
              "  {at: 300s, for: 5s, isolate: leader}]\n"
              "hiccups: [{pause: all, every: \"exponential(1s)\", for: 20ms},\n"
              "  {pause: leader, every: 5m, for: 4s}]");
    cr_expect_eq(running_metric(&r, "elections"), 5);
    cr_assert_eq(result->fault_count, 5);
    unsigned stalls = 0;
    for (uint32_t i = 0; i < result->fault_count; i++)
        stalls += result->faults[i].spec >= r.scenario->fault_count;
    cr_expect_eq(stalls, 2);
    cr_expect_eq(result_fault(result, result->faults[4].occurrence + 1), &result->faults[4]);
    cr_expect_null(result_fault(result, 1));
    running_close(&r);
}

Test(stalls, together_makes_one_stall_of_all_machines)
{
#define STALLS                                                                                     \
    ETCD "duration: 5m\nworkload: {interval: 20ms}\nhiccups: [{disk_stall: all, every: 1m, for: "  \
         "1500ms"
    struct running apart, together;
    (void) run(&apart, STALLS "}]");
    (void) run(&together, STALLS ", together: true}]");
    cr_expect_gt(running_metric(&apart, "false_failovers"), 0);
    cr_expect_eq(together.scenario->hiccup_count, 1);
    cr_expect_eq(together.record.result.faults[0].target_count, 3);
    running_close(&apart);
    running_close(&together);
}

static void add_pause_of_n2(void *context, const struct world *, const struct record *r)
{
    *(sim_ns *) context += r->node == 1 ? r->at : 0;
}

static sim_ns pauses_of_n2(const char *key, const char *value)
{
    struct running r;
    sim_ns sum = 0;
    const struct observer o = {&sum, INTEREST(PAUSED) | INTEREST(RESUMED), add_pause_of_n2, NULL};
    running_open(&r,
                 ETCD "duration: 1m\nhiccups: [{pause: all, every: \"exponential(5s)\", for: "
                      "\"lognormal(200ms, 1)\"}]",
                 &(struct override){key, value}, 1);
    worker_free(r.worker);
    r.worker = worker_create(r.scenario, MEMORY_MAX_DEFAULT, &o, 1);
    (void) running_run(&r, 1);
    running_close(&r);
    return sum;
}

Test(stalls, variants_meet_the_same_ones)
{
    const sim_ns sum = pauses_of_n2("etcd.election-timeout", "500");
    cr_expect_gt(sum, 0);
    cr_expect_eq(pauses_of_n2("cluster.nodes", "5"), sum);
    cr_expect_eq(pauses_of_n2("faults", "[{every: 7s, for: 1s, isolate: n1}]"), sum);
}

Test(stalls, all_means_whole_machines_but_a_name_means_one_process)
{
    struct running r;
    running_open(&r,
                 "duration: 1m\nalgorithm: lease\ncluster: {nodes: 2, machines: {a: [n1, s1]}}\n"
                 "hiccups: [{pause: all, every: 9s, for: 1s}, {pause: n1, every: 9s, for: 1s}]",
                 NULL, 0);
    cr_assert_eq(r.scenario->hiccup_count, 3);
    cr_expect_eq(r.scenario->hiccups[0].fault.arguments.target.count, 2);
    cr_expect_eq(r.scenario->hiccups[2].fault.arguments.target.count, 1);
    running_close(&r);
}

Test(stalls, faults_also_draw_their_times_from_distributions)
{
    struct running r;
    const struct run_result *result
        = run(&r, ETCD
              "duration: 100s\n"
              "faults: [{pause: n1, every: \"exponential(100ms)\", for: \"lognormal(5ms, 1)\"}]");
    double longer = 0, later = 0;
    for (uint32_t i = 1; i < result->fault_count; i++) {
        longer += result->faults[i].end - result->faults[i].begin > 5 * MILLISECOND;
        later += result->faults[i].begin - result->faults[i - 1].begin > 100 * MILLISECOND;
    }
    cr_expect_float_eq(longer, 500, 70);
    cr_expect_float_eq(later, 368, 50);
    running_close(&r);
}

/* The longest time for which faults held a node without a break. */
static sim_ns longest_stall(const struct run_result *r)
{
    sim_ns longest = 0, begin = 0, end = -1;
    for (const struct fault_row *f = r->faults; f < r->faults + r->fault_count; f++) {
        begin = f->begin < end ? begin : f->begin;
        end = f->end > end ? f->end : end;
        longest = end - begin > longest ? end - begin : longest;
    }
    return longest;
}

Test(stalls, two_of_one_entry_never_add_up_but_those_of_two_entries_do)
{
    static const char *const kinds[] = {"pause", "disk_stall", "isolate"};
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        for (unsigned entries = 1; entries <= 2; entries++) {
            char entry[80], yaml[300];
            struct running r;
            snprintf(entry, sizeof entry, "- {%s: n1, every: exponential(1s), for: 400ms}\n",
                     kinds[i]);
            snprintf(yaml, sizeof yaml, ETCD "duration: 2m\nfaults:\n%s%s", entry,
                     entries == 2 ? entry : "");
            cr_expect_eq(longest_stall(run(&r, yaml)) > 400 * MILLISECOND, entries == 2, "%s",
                         yaml);
            running_close(&r);
        }
}

Test(stalls, hiccups_below_the_timeout_depose_nobody_however_frequent_they_are)
{
    struct running r;
    run(&r, "algorithm: raft\nfailure_timeout: 2s\ncluster: {nodes: 3}\nduration: 2h\n"
            "hiccups: [{pause: all, every: exponential(20s), for: 1.4s}]");
    cr_expect_eq(running_metric(&r, "elections"), 0);
    running_close(&r);
}
