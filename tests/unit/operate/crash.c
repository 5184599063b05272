#include "analysis/adviser/testbed/crash.h"

#include <criterion/criterion.h>

#include "analysis/adviser/testbed/cache.h"
#include "analysis/operate/advice/tolerance.h"
#include "scenarios/language/language.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/text/units.h"
#include "tests/tools/checks/sample.h"

struct measured {
    struct document *document;
    struct scenario *scenario;
    struct testbed testbed;
    struct crash crash;
};

static void measure(struct measured *m, const char *keys)
{
    static char text[512];
    struct diagnostics wrong = {0};
    struct failure failure = {0};
    (void) snprintf(text, sizeof text, "{duration: 1m, %s}", keys);
    m->document = document_open(&(struct source){"-", text, strlen(text)}, &wrong);
    cr_assert_not_null(m->document);
    m->scenario = document_scenario(m->document, NULL, NULL, 0, NULL, &wrong);
    cr_assert_not_null(m->scenario, "%s", keys);
    static struct budget budget;
    budget = budget_of(m->scenario, 100 * DAY);
    cr_assert(testbed_open(&m->testbed, m->scenario, 1, &budget, &failure)
                  && crash_measure(&m->testbed, &m->crash, &failure),
              "%s: %s", keys, failure_text(&failure));
    diagnostics_clear(&wrong);
}

static void forget(struct measured *m)
{
    testbed_close(&m->testbed);
    scenario_free(m->scenario);
    document_free(m->document);
}

static bool stays_down(const char *keys)
{
    struct measured m;
    measure(&m, keys);
    cr_expect_eq(crash_stays_down(&m.crash), problems_have(&m.crash.problems, PROBLEM_STAYS_DOWN),
                 "%s", keys);
    forget(&m);
    return crash_stays_down(&m.crash);
}

Test(crash, the_write_concern_decides_whether_a_set_with_an_arbiter_stays_down)
{
#define ARBITER "system: mongodb, mongodb: {arbiters: 1}, cluster: {nodes: 3}, "
    cr_expect(stays_down(ARBITER "workload: {interval: 1s, acknowledged_by: majority}"));
    cr_expect_not(stays_down(ARBITER "workload: {interval: 1s, acknowledged_by: leader}"));
}

Test(crash, a_machine_takes_its_sentinel_along_also_if_its_server_leads_only_after_a_failover)
{
#define SENTINEL "system: redis_sentinel, redis_sentinel: {down-after-milliseconds: 1000}, "
    cr_expect_not(stays_down(SENTINEL "cluster: {nodes: 2, machines: {a: [n1, s1], b: [n2, s2]}}"));
    cr_expect(stays_down(SENTINEL "cluster: {nodes: 2, machines: {b: [n2, s2, s3]}}"));
}

Test(crash, a_few_elections_that_outlast_the_wait_do_not_hide_the_median)
{
    struct measured m;
    measure(&m,
            "algorithm: raft, raft: {election_timeout: 150ms..155ms, heartbeat_interval: 75ms}, "
            "cluster: {nodes: 5}, network: {latency: 8ms..12ms}");
    cr_expect_float_eq(m.crash.median, 3, 1);
    forget(&m);
}

/* ---- The notebook ---------------------------------------------------------------------------- */

struct results {
    struct crash crash;
    struct tolerance tolerance;
    uint64_t events;
};

static struct results results_of(const struct scenario *s, struct cache *cache)
{
    struct budget budget = budget_of(s, 0);
    struct failure failure = {0};
    struct testbed testbed;
    struct results r;
    budget.cache = cache;
    cr_assert(testbed_open(&testbed, s, 1, &budget, &failure)
              && crash_measure(&testbed, &r.crash, &failure)
              && tolerance_measure(&testbed, 4, &r.tolerance, &failure));
    r.events = budget.total - budget.left;
    testbed_close(&testbed);
    return r;
}

Test(crash, the_cache_saves_runs_but_changes_no_result_and_keeps_other_settings_apart)
{
    struct arena arena = {0};
    struct cache cache = {.arena = &arena};
    struct diagnostics wrong = {0};
    struct measured m;
    measure(&m, "system: etcd, cluster: {nodes: 3}");
    struct scenario *other = scenario_changed(
        m.scenario, &(struct override){"etcd.election-timeout", "2000"}, 1, &wrong);
    cr_assert_not_null(other);
    (void) results_of(m.scenario, &cache);
    for (unsigned i = 0; i < 2; i++) {
        const struct scenario *s = i == 0 ? m.scenario : other;
        const struct results plain = results_of(s, NULL), noted = results_of(s, &cache);
        cr_expect_eq(noted.crash.problems.runs, plain.crash.problems.runs);
        cr_expect_eq(problems_time_down(&noted.crash.problems),
                     problems_time_down(&plain.crash.problems));
        for (unsigned kind = 0; kind < STALL_TYPE_COUNT; kind++)
            cr_expect_eq(noted.tolerance.seconds[kind], plain.tolerance.seconds[kind]);
        cr_expect(i == 0 ? noted.events < plain.events : noted.events == plain.events);
    }
    scenario_free(other);
    forget(&m);
    arena_free(&arena);
}

/* ---- The bound ------------------------------------------------------------------------------- */

#define FRESH_CRASHES 1000u
#define LONGER_MAX 25u

struct tally {
    double median, bound;
    unsigned crashes, above_median, above_bound;
};

static bool count_crash(void *context, const struct run_record *record)
{
    struct tally *t = context;
    const struct run_result *r = &record->result;
    if (r->fault_count == 0 || r->faults[0].target_count == 0)
        return true;
    const struct problems problems = problems_of(record, r->faults[0].begin);
    const double outage = problems.of[PROBLEM_OUTAGE].longest;
    t->crashes++;
    t->above_median += outage > t->median * 1.1;
    t->above_bound += outage > t->bound || problems_have(&problems, PROBLEM_STAYS_DOWN);
    return t->crashes < FRESH_CRASHES;
}

/* The fresh crashes are an ordinary scenario, with other seeds, times and writes. */
static void check_bound(const char *system)
{
    struct measured m;
    struct diagnostics wrong = {0};
    struct failure failure = {0};
    char from[UNIT_TEXT_MAX], to[UNIT_TEXT_MAX], end[UNIT_TEXT_MAX], interval[UNIT_TEXT_MAX];
    char keys[128], faults[3 * UNIT_TEXT_MAX];
    (void) snprintf(keys, sizeof keys, "system: %s, cluster: {nodes: 3}", system);
    measure(&m, keys);
    cr_assert_not(crash_stays_down(&m.crash), "%s", system);
    const sim_ns timeout = m.testbed.timeout, calm = timeout / 8;
    write_duration(from, m.testbed.settled);
    write_duration(to, m.testbed.settled + timeout);
    write_duration(end, m.testbed.settled + timeout + 1);
    write_duration(interval, timeout / 20);
    (void) snprintf(faults, sizeof faults, "[{at: %s..%s, crash: leader}]", from, to);
    const struct override changes[]
        = {{"faults", faults}, {"duration", end}, {"workload.interval", interval}};
    struct scenario *fresh = scenario_changed(m.scenario, changes, 3, &wrong);
    cr_assert_not_null(fresh, "%s", system);
    struct tally t = {m.crash.median, .bound = m.crash.bound};
    struct batch batch = {fresh, {100000, 2 * (uint64_t) FRESH_CRASHES}, .jobs = 1, .calm = &calm};
    cr_assert(batch_run(&batch, count_crash, &t, &failure), "%s", failure_text(&failure));
    cr_expect_eq(t.crashes, FRESH_CRASHES, "%s", system);
    cr_expect_leq(t.above_bound, LONGER_MAX, "%s: %u crashes took longer than %g s", system,
                  t.above_bound, t.bound);
    cr_expect_lt(t.above_median, FRESH_CRASHES / 2, "%s: %u crashes took much longer than %g s",
                 system, t.above_median, t.median);
    cr_log_info("%s: p50 %g s; %u above %g s", system, t.median, t.above_bound, t.bound);
    scenario_free(fresh);
    diagnostics_clear(&wrong);
    forget(&m);
}

Test(crash, in_every_system_at_most_25_of_1000_fresh_crashes_take_longer_than_the_bound)
{
    for (size_t i = 0; shipped_systems[i] != NULL; i += 2)
        if (i / 2 % sample_step() == 0)
            check_bound(shipped_systems[i]);
}
