/* What must not change a run: observers, other runs before or beside it, and more random draws for
 * something else. */
#include <criterion/criterion.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/explain/history/history.h"
#include "analysis/plot/timeline.h"
#include "analysis/runner/summary/trace_text.h"
#include "sim/world.h"
#include "tests/unit/scenarios/running.h"

static const char busy[] = "duration: 20s\nsettle: 5s\ncluster: {nodes: 5}\nalgorithm: raft\n"
                           "network: {latency: 'uniform(1ms, 20ms)', loss: 2%, duplicate: 3%}\n"
                           "clock: {drift: 100ppm, offset: 0ms..50ms}\n"
                           "disk: {sync: 'exponential(2ms)'}\nworkload: {interval: 50ms}\n"
                           "chaos: {faults: 12}\n";

static uint64_t hash_with(const struct scenario *scenario, uint64_t seed,
                          const struct observer *observers, uint32_t count)
{
    struct worker *worker = worker_create(scenario, MEMORY_MAX_DEFAULT, observers, count);
    struct run_record record;
    cr_assert_not_null(worker);
    cr_assert(worker_run(worker, seed, EVENTS_MAX_DEFAULT, &record));
    uint64_t hash = run_record_hash(&record);
    run_record_free(&record);
    worker_free(worker);
    return hash;
}

Test(independence, observers_change_nothing)
{
    struct running r;
    running_open(&r, busy, NULL, 0);
    FILE *nowhere = fopen("/dev/null", "w");
    cr_assert_not_null(nowhere);
    for (uint64_t seed = 1; seed <= 10; seed++) {
        struct trace_text trace = {.out = nowhere, .scenario = r.scenario};
        struct timeline timeline = {.scenario = r.scenario, .from = 0, .to = 2 * SECOND};
        struct history history = {0};
        const struct observer all[] = {trace_text_observer(&trace), timeline_observer(&timeline),
                                       history_observer(&history)};
        cr_expect_eq(hash_with(r.scenario, seed, NULL, 0), hash_with(r.scenario, seed, all, 3));
        timeline_clear(&timeline);
        history_clear(&history);
    }
    (void) fclose(nowhere);
    running_close(&r);
}

/* The trace of a run, as text. The caller frees it. */
static char *trace_of(const struct scenario *scenario, uint64_t seed, bool without_hash)
{
    char *text = NULL;
    size_t size = 0;
    struct trace_text trace = {.out = open_memstream(&text, &size), .scenario = scenario};
    const struct observer observer = trace_text_observer(&trace);
    const struct worker_options options
        = {MEMORY_MAX_DEFAULT, &observer, 1, .without_hash = without_hash};
    struct worker *worker = worker_create_with(scenario, &options);
    struct run_record record;
    cr_assert(worker_run(worker, seed, EVENTS_MAX_DEFAULT, &record));
    cr_expect_eq(record.result.lacks_hash, without_hash);
    cr_expect_eq(record.result.trace_hash == 0, without_hash);
    run_record_free(&record);
    worker_free(worker);
    cr_assert_eq(fclose(trace.out), 0);
    return text;
}

Test(independence, a_run_without_a_hash_has_the_same_records)
{
    struct running r;
    running_open(&r, busy, NULL, 0);
    for (uint64_t seed = 1; seed <= 3; seed++) {
        char *with = trace_of(r.scenario, seed, false), *without = trace_of(r.scenario, seed, true);
        cr_expect(*with != '\0' && strcmp(with, without) == 0, "seed %d", (int) seed);
        free(with);
        free(without);
    }
    running_close(&r);
}

Test(independence, earlier_runs_in_the_same_memory_change_nothing)
{
    struct running r;
    running_open(&r, busy, NULL, 0);
    for (uint64_t seed = 1; seed <= 20; seed++) {
        uint64_t fresh = hash_with(r.scenario, seed, NULL, 0);
        cr_expect_eq(running_run(&r, seed)->trace_hash, fresh, "seed %d", (int) seed);
    }
    running_close(&r);
}

/* Memory that another program has used: every byte of a new block is `filling`. */
static void *resize_filled(void *context, void *old, size_t old_size, size_t new_size)
{
    const unsigned char *filling = context;
    unsigned char *block = new_size == 0 ? NULL : malloc(new_size);
    size_t kept = old_size < new_size ? old_size : new_size;
    if (block != NULL) {
        memset(block, *filling, new_size);
        if (old != NULL)
            memcpy(block, old, kept);
    }
    if (block != NULL || new_size == 0)
        free(old);
    return block;
}

static uint64_t hash_in(const struct scenario *scenario, unsigned char filling)
{
    const struct sim_memory memory = {.context = &filling, .resize = resize_filled};
    struct world *w = world_create(&memory, scenario, NULL, 0, NULL);
    cr_assert_not_null(w);
    (void) world_run(w, SIM_FOREVER, EVENTS_MAX_DEFAULT);
    uint64_t hash = world_finish(w)->trace_hash;
    world_destroy(w);
    return hash;
}

Test(independence, earlier_contents_of_the_memory_change_nothing_for_any_algorithm)
{
    for (uint32_t i = 0; algorithms[i] != NULL; i++) {
        struct running r;
        const struct override chosen = {"algorithm", algorithms[i]->name};
        running_open(&r, busy, &chosen, 1);
        uint64_t clean = hash_in(r.scenario, 0);
        cr_expect_eq(hash_in(r.scenario, 0xa5), clean, "%s", algorithms[i]->name);
        cr_expect_eq(hash_in(r.scenario, 0xff), clean, "%s", algorithms[i]->name);
        running_close(&r);
    }
}

struct beside {
    const struct scenario *scenario;
    uint64_t hashes[20];
};

static void *run_beside(void *context)
{
    struct beside *b = context;
    for (uint64_t seed = 1; seed <= 20; seed++)
        b->hashes[seed - 1] = hash_with(b->scenario, seed, NULL, 0);
    return NULL;
}

Test(independence, worlds_beside_each_other_in_threads_are_the_same_as_alone)
{
    enum { THREADS = 4 };
    struct running r;
    struct beside alone, beside[THREADS];
    pthread_t threads[THREADS];
    running_open(&r, busy, NULL, 0);
    alone.scenario = r.scenario;
    run_beside(&alone);
    for (int i = 0; i < THREADS; i++) {
        beside[i].scenario = r.scenario;
        cr_assert_eq(pthread_create(&threads[i], NULL, run_beside, &beside[i]), 0);
    }
    for (int i = 0; i < THREADS; i++) {
        pthread_join(threads[i], NULL);
        for (int seed = 0; seed < 20; seed++)
            cr_expect_eq(beside[i].hashes[seed], alone.hashes[seed]);
    }
    running_close(&r);
}

/* The number of elections that were decided before this time. */
static uint32_t decided_before(const struct run_result *result, sim_ns at)
{
    uint32_t count = 0;
    while (count < result->election_count && result->elections[count].decided != TIME_NONE
           && result->elections[count].decided < at)
        count++;
    return count;
}

/* The list `more` has one more fault, which begins at 15 s. Before that, nothing may change, not
 * even the random faults. */
static void same_until_15_s(const char *faults, const char *more)
{
    struct running a, b;
    const struct override few[] = {{"faults", faults}}, many[] = {{"faults", more}};
    running_open(&a, busy, few, 1);
    running_open(&b, busy, many, 1);
    for (uint64_t seed = 1; seed <= 20; seed++) {
        const struct run_result *x = running_run(&a, seed), *y = running_run(&b, seed);
        uint32_t count = decided_before(x, 15 * SECOND);
        cr_assert_eq(count, decided_before(y, 15 * SECOND), "seed %d", (int) seed);
        for (uint32_t i = 0; i < count; i++) {
            cr_expect_eq(x->elections[i].decided, y->elections[i].decided);
            cr_expect_eq(x->elections[i].winner, y->elections[i].winner);
        }
    }
    running_close(&a);
    running_close(&b);
}

Test(independence, another_fault_at_the_end_of_the_list_changes_nothing_before_it)
{
    same_until_15_s("[{every: 1s..2s, for: 300ms, crash: random}]",
                    "[{every: 1s..2s, for: 300ms, crash: random},"
                    " {at: 15s, for: 1s, partition: halves}]");
}

Test(independence, another_fault_with_its_own_stream_can_be_anywhere_and_changes_nothing)
{
    same_until_15_s("[{every: 1s..2s, for: 300ms, crash: random}]",
                    "[{at: 15s, for: 1s, partition: halves, stream: 1},"
                    " {every: 1s..2s, for: 300ms, crash: random}]");
}

Test(independence, a_fault_with_a_stream_keeps_its_luck_wherever_it_stands)
{
    same_until_15_s("[{every: 1s..2s, for: 300ms, crash: random, stream: 7}]",
                    "[{at: 15s, for: 1s, partition: halves},"
                    " {every: 1s..2s, for: 300ms, crash: random, stream: 7}]");
}

Test(independence, faults_of_one_stream_share_their_luck)
{
    static const char text[] = "duration: 20s\ncluster: {nodes: 5}\nalgorithm: raft\nfaults:\n"
                               "  - {at: 1s..10s, for: 1s..5s, crash: n1, stream: 2}\n"
                               "  - {at: 1s..10s, for: 1s..5s, crash: n2, stream: 2}\n"
                               "  - {at: 1s..10s, for: 1s..5s, crash: n3}\n";
    struct running r;
    running_open(&r, text, NULL, 0);
    for (uint64_t seed = 1; seed <= 20; seed++) {
        const struct run_result *x = running_run(&r, seed);
        sim_ns begin[5] = {0}, end[5] = {0};
        cr_assert_eq(x->fault_count, 3);
        for (uint32_t i = 0; i < 3; i++) {
            begin[x->faults[i].spec] = x->faults[i].begin;
            end[x->faults[i].spec] = x->faults[i].end;
        }
        cr_expect_eq(begin[0], begin[1]);
        cr_expect_eq(end[0], end[1]);
        cr_expect_neq(begin[0], begin[2]);
    }
    running_close(&r);
}

struct first_timers {
    sim_ns at[5];
};

static void note_timer(void *context, const struct world *, const struct record *r)
{
    struct first_timers *t = context;
    if (r->node < 5 && t->at[r->node] == 0)
        t->at[r->node] = r->at;
}

/* Nobody hears from anybody, so the first timeout of a node depends only on its own clock and
 * random numbers. `change` must not change this timeout for the nodes from `first` up to, but not
 * including, `end`. */
static void same_first_timers(const char *deaf, struct override change, node_id first, node_id end)
{
    struct running before, after;
    running_open(&before, deaf, NULL, 0);
    running_open(&after, deaf, &change, 1);
    for (uint64_t seed = 1; seed <= 50; seed++) {
        struct first_timers x = {{0}}, y = {{0}};
        struct observer a = {&x, INTEREST(TIMER_FIRED), note_timer, NULL};
        struct observer b = {&y, INTEREST(TIMER_FIRED), note_timer, NULL};
        (void) hash_with(before.scenario, seed, &a, 1);
        (void) hash_with(after.scenario, seed, &b, 1);
        for (node_id id = first; id < end; id++) {
            cr_assert_gt(x.at[id], 0);
            cr_expect_eq(x.at[id], y.at[id], "seed %d, n%u", (int) seed, (unsigned) id + 1);
        }
    }
    running_close(&before);
    running_close(&after);
}

static const char deaf_raft[] = "duration: 2s\ncluster: {nodes: 3}\nalgorithm: raft\n"
                                "clock: {drift: 500ppm}\nnetwork: {latency: 100s}\n";

Test(independence, another_node_draws_from_its_own_streams)
{
    same_first_timers(deaf_raft, (struct override){"cluster.nodes", "5"}, 0, 3);
}

Test(independence, a_node_that_draws_more_often_changes_no_other_node)
{
    same_first_timers(
        deaf_raft,
        (struct override){"cluster.overrides", "{n1: {raft.election_timeout: 5ms..10ms}}"}, 1, 3);
}

Test(independence, another_server_of_the_store_changes_neither_members_nor_servers)
{
    static const char deaf[] = "duration: 10s\ncluster: {nodes: 2}\nalgorithm: lease\n"
                               "lease: {store: replicated, store_nodes: 3}\n"
                               "clock: {drift: 500ppm}\nnetwork: {latency: 100s}\n";
    same_first_timers(deaf, (struct override){"lease.store_nodes", "5"}, 0, 5);
}
