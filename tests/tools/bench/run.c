/* Whole runs on one core: events and simulated hours per second, and the cost of large clusters, of
 * checks, of stored runs, and of one more seed. The ratios are similar on all machines, but the
 * absolute numbers are not. */
#define _POSIX_C_SOURCE 200809L
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "analysis/runner/run_one.h"
#include "analysis/store/writer.h"
#include "scenarios/language/language.h"

/* These runs are as long as those of a sweep. All seeds share their memory. */
#define CRASH_SEEDS 20
static const char crashes[] = "duration: 1000s\ncluster: {nodes: 5}\nalgorithm: raft\n"
                              "network: {latency: 'uniform(1ms, 5ms)', loss: 0.5%}\n"
                              "faults: [{every: 1s, for: 300ms, crash: leader}]\n";
#define SECOND_SEEDS 5000
static const char second[] = "duration: 1s\ncluster: {nodes: 5}\nalgorithm: raft\n"
                             "network: {latency: 'uniform(1ms, 5ms)', loss: 0.5%}\n";
static const char steady[] = "duration: 12h\ncluster: {nodes: 5}\nalgorithm: raft\n"
                             "raft: {heartbeat_interval: 50ms}\n"
                             "network: {latency: 'uniform(1ms, 5ms)'}\n";
static const char large[] = "duration: 30s\ncluster: {nodes: 10000}\nalgorithm: raft\n"
                            "raft: {heartbeat_interval: 1s, election_timeout: 10s..60s}\n"
                            "network: {latency: 'uniform(1ms, 5ms)'}\n";
static const char small[] = "duration: 20000s\ncluster: {nodes: 5}\nalgorithm: raft\n"
                            "raft: {heartbeat_interval: 1s, election_timeout: 10s..60s}\n"
                            "network: {latency: 'uniform(1ms, 5ms)'}\n";
static const char instant[] = "duration: 1ns\ncluster: {nodes: 5}\nalgorithm: raft\n";

struct measured {
    double seconds;
    uint64_t events, elections, memory, message_room, message_size;
    double simulated_hours;
};

struct heap {
    uint64_t bytes, calls;
};

static double now(void)
{
    struct timespec t;
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &t);
    return (double) t.tv_sec + (double) t.tv_nsec * 1e-9;
}

static void *resize(void *context, void *old, size_t old_size, size_t new_size)
{
    struct heap *heap = context;
    heap->bytes += new_size - (old == NULL ? 0 : old_size);
    heap->calls++;
    if (new_size != 0)
        return realloc(old, new_size);
    free(old);
    return NULL;
}

static struct scenario *parse_with(const char *text, struct document **document,
                                   const struct override *overrides, unsigned count)
{
    struct source source = {.name = "bench", .text = text, .length = strlen(text)};
    struct diagnostics d = {0};
    *document = document_open(&source, &d);
    struct scenario *s
        = *document == NULL ? NULL : document_scenario(*document, NULL, overrides, count, NULL, &d);
    if (s == NULL) {
        diagnostics_print(&d, stderr);
        exit(2);
    }
    return s;
}

static struct scenario *parse(const char *text, struct document **document)
{
    return parse_with(text, document, NULL, 0);
}

static struct measured measure(const char *text, bool without_checks, uint64_t seeds)
{
    struct document *document;
    struct scenario *s = parse(text, &document);
    struct measured m = {0};
    struct heap heap = {0};
    struct sim_memory memory = {.context = &heap, .resize = resize};
    struct world_options options = {.without_checks = without_checks};
    struct world *w = world_create(&memory, s, NULL, 0, &options);
    double begun = now();
    for (uint64_t seed = 1; seed <= seeds; seed++) {
        world_reset(w, seed);
        (void) world_run(w, SIM_FOREVER, UINT64_MAX);
        const struct run_result *r = world_finish(w);
        m.events += r->events;
        m.elections += r->election_count;
        m.simulated_hours += (double) r->ended_at / 3600e9;
    }
    m.seconds = now() - begun;
    world_destroy(w);
    struct world *again = world_create(&memory, s, NULL, 0, &options);
    uint64_t held = heap.bytes;
    (void) world_run(again, SIM_FOREVER, UINT64_MAX);
    if (heap.bytes > held)
        held = heap.bytes;
    m.message_room = world_message_room(again);
    m.message_size = world_message_size(again);
    world_destroy(again);
    scenario_free(s);
    document_free(document);
    m.memory = held;
    return m;
}

/* The fastest of five tries, because other programs can only slow a run down. */
static struct measured best(const char *text, uint64_t seeds)
{
    struct measured least = measure(text, false, seeds);
    for (int i = 0; i < 4; i++) {
        struct measured m = measure(text, false, seeds);
        if (m.seconds < least.seconds)
            least = m;
    }
    return least;
}

/* The time with all invariants, divided by the time without. Their tries alternate, so that both
 * meet the same load. */
static double cost_of_checks(void)
{
    double least[2] = {1e9, 1e9};
    for (int i = 0; i < 10; i++) {
        const double seconds = measure(steady, i % 2 == 1, 1).seconds;
        least[i % 2] = seconds < least[i % 2] ? seconds : least[i % 2];
    }
    return least[0] / least[1];
}

/* Other programs can only slow a step down. So of several tries, the least time of each step
 * counts, and `least` keeps it. */
static void keep_least(double *least, double begun)
{
    double took = now() - begun;
    if (*least == 0 || took < *least)
        *least = took;
}

/* A step for each seed. */
static void simulate(const struct scenario *s, uint64_t seeds, double *least)
{
    struct heap heap = {0};
    struct sim_memory memory = {.context = &heap, .resize = resize};
    struct world *w = world_create(&memory, s, NULL, 0, NULL);
    for (uint64_t i = 0; w != NULL && i < seeds; i++) {
        double begun = now();
        world_reset(w, i + 1);
        (void) world_run(w, SIM_FOREVER, UINT64_MAX);
        (void) world_finish(w);
        keep_least(&least[i], begun);
    }
    if (w == NULL)
        exit(3);
    world_destroy(w);
}

/* The same runs, and all their rows are stored: a step for each seed, and two for the transaction.
 */
static void simulate_and_store(const struct scenario *s, uint64_t seeds, double *least)
{
    struct failure failure = {0};
    char path[] = "/tmp/conclave-bench-XXXXXX";
    int file = mkstemp(path);
    if (file < 0 || close(file) != 0)
        exit(3);
    struct worker *worker
        = worker_create_with(s, &(struct worker_options){UINT64_MAX, .with_candidacies = true});
    struct store *store = store_open(path, &failure);
    double begun = now();
    bool good = worker != NULL && store != NULL && store_begin(store, &failure);
    keep_least(&least[seeds], begun);
    for (uint64_t i = 0; good && i < seeds; i++) {
        struct run_record record;
        begun = now();
        good = worker_run(worker, i + 1, UINT64_MAX, &record)
               && store_write(store, &record, 0, NULL, &failure);
        run_record_free(&record);
        keep_least(&least[i], begun);
    }
    begun = now();
    good = good && store_commit(store, &failure);
    keep_least(&least[seeds + 1], begun);
    store_close(store);
    worker_free(worker);
    (void) unlink(path);
    if (!good)
        exit(3);
}

static double sum_of(const double *values, uint64_t count)
{
    double sum = 0;
    for (uint64_t i = 0; i < count; i++)
        sum += values[i];
    return sum;
}

static void compare_storing(const char *name, const char *text, uint64_t seeds)
{
    struct document *document;
    struct scenario *s = parse(text, &document);
    double *with = calloc(seeds + 2, sizeof *with), *without = calloc(seeds, sizeof *without);
    if (with == NULL || without == NULL)
        exit(3);
    for (int i = 0; i < 10; i++) {
        simulate_and_store(s, seeds, with);
        simulate(s, seeds, without);
    }
    printf("%s: %.2fx the time of none\n", name, sum_of(with, seeds + 2) / sum_of(without, seeds));
    free(with);
    free(without);
    scenario_free(s);
    document_free(document);
}

/* ---- Every algorithm beside Raft ------------------------------------------------------------- */

#define SAME_EVENTS 1000000u
#define SLOW_RATIO 2.0
static const char same[] = "duration: 365d\ncluster: {nodes: 5}\nalgorithm: raft\n"
                           "network: {latency: 'uniform(1ms, 5ms)', loss: 0.5%}\n"
                           "faults: [{every: 60s, for: 30s, crash: leader}]\n";

#define SAME_TRIES 8

struct contender {
    struct document *document;
    struct scenario *scenario;
    struct heap heap;
    struct sim_memory memory;
    struct world *world;
    double nanoseconds; /* for one event, in the fastest try */
    uint64_t
        allocations; /* in the last try; the first one allocates the memory that others reuse */
};

static void contender_init(struct contender *c, const char *algorithm)
{
    const struct override override = {"algorithm", algorithm};
    *c = (struct contender){.memory = {.context = &c->heap, .resize = resize}, .nanoseconds = 1e9};
    c->scenario = parse_with(same, &c->document, &override, 1);
    c->world = world_create(&c->memory, c->scenario, NULL, 0, NULL);
    if (c->world == NULL)
        exit(3);
}

static void contender_try(struct contender *c)
{
    const uint64_t calls = c->heap.calls;
    world_reset(c->world, 1);
    const double begun = now();
    (void) world_run(c->world, SIM_FOREVER, SAME_EVENTS);
    const double took = (now() - begun) * 1e9 / (double) world_finish(c->world)->events;
    c->nanoseconds = took < c->nanoseconds ? took : c->nanoseconds;
    c->allocations = c->heap.calls - calls;
}

static void contender_close(struct contender *c)
{
    world_destroy(c->world);
    scenario_free(c->scenario);
    document_free(c->document);
}

/* The tries of Raft and of the other algorithm alternate, so that both meet the same load. */
static void compare_algorithms(void)
{
    puts("an event with faults, five nodes; times the cost of one with raft:");
    for (const struct algorithm *const *a = algorithms; *a != NULL; a++) {
        struct contender raft, other;
        contender_init(&raft, "raft");
        contender_init(&other, (*a)->name);
        for (int i = 0; i < SAME_TRIES; i++) {
            contender_try(&raft);
            contender_try(&other);
        }
        const double ratio = other.nanoseconds / raft.nanoseconds;
        printf("  %-26s %.2f (%.0f ns)%s", (*a)->name, ratio, other.nanoseconds,
               ratio > SLOW_RATIO ? "  SLOW: above 2" : "");
        if (other.allocations > 0)
            printf("  ALLOCATES: %" PRIu64 " times in a run that has its memory",
                   other.allocations);
        putchar('\n');
        contender_close(&raft);
        contender_close(&other);
    }
}

/* ---- Real systems, with TCP, a disk and clients ---------------------------------------------- */

static void compare_systems(void)
{
    static const char *const names[] = {"etcd", "kafka", "mongodb", "redis_sentinel"};
    puts("three nodes with TCP, a disk, and an operation every 100 ms:");
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        char text[256];
        (void) snprintf(text, sizeof text,
                        "duration: 1h\ncluster: {nodes: 3}\nsystem: %s\ndisk: {sync: 2ms}\n"
                        "network: {latency: 200us..500us}\nworkload: {interval: 100ms}\n",
                        names[i]);
        struct measured m = best(text, 2);
        printf("  %-26s %.1f M events/s, %.1f simulated hours/s\n", names[i],
               (double) m.events / m.seconds / 1e6, m.simulated_hours / m.seconds);
    }
}

/* With the argument `algorithms`, `systems` or `storing`, prints only this part. */
int main(int count, char **arguments)
{
    if (count > 1 && strcmp(arguments[1], "storing") == 0) {
        compare_storing("every row of every run stored", crashes, CRASH_SEEDS);
        compare_storing("every row of one-second runs stored", second, SECOND_SEEDS);
        return 0;
    }
    if (count > 1 && strcmp(arguments[1], "algorithms") == 0) {
        compare_algorithms();
        return 0;
    }
    if (count > 1 && strcmp(arguments[1], "systems") == 0) {
        compare_systems();
        return 0;
    }
    struct measured a = best(crashes, CRASH_SEEDS);
    printf("five-node Raft, a leader crash each second: %.1f M events/s, %.0f elections/s\n",
           (double) a.events / a.seconds / 1e6, (double) a.elections / a.seconds);
    struct measured b = best(steady, 1);
    printf("steady 50 ms heartbeats: %.1f simulated hours/s, %.1f M events/s\n",
           b.simulated_hours / b.seconds, (double) b.events / b.seconds / 1e6);
    printf("all invariants on: %.2fx the time of none\n", cost_of_checks());
    compare_storing("every row of every run stored", crashes, CRASH_SEEDS);
    compare_storing("every row of one-second runs stored", second, SECOND_SEEDS);
    struct measured big = best(large, 1), few = best(small, 1);
    uint64_t messages = big.message_room * big.message_size;
    printf("10 000 nodes: %.2fx the cost of an event at 5; %.0f bytes a node, and %" PRIu64
           " a message in flight (%.0f a node with room for %" PRIu64 " of them)\n",
           big.seconds / (double) big.events / (few.seconds / (double) few.events),
           (double) (big.memory - messages) / 10000, big.message_size, (double) big.memory / 10000,
           big.message_room);
    struct measured empty = best(instant, 100000);
    printf("one more seed: %.2f us of set-up\n", empty.seconds / 100000 * 1e6);
    compare_systems();
    compare_algorithms();
    return 0;
}
