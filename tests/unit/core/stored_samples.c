#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/store/read/metrics.h"
#include "analysis/store/writer.h"
#include "sim/observe/metric_samples.h"
#include "tests/unit/core/finished.h"

#define SEEDS 12
#define SAMPLES_MAX 512

struct samples {
    struct stored_value all[SAMPLES_MAX];
    size_t count, open;
};

static void add(struct samples *s, struct stored_value value)
{
    cr_assert_lt(s->count, SAMPLES_MAX);
    s->all[s->count++] = value;
    s->open += value.open;
}

static void add_time(void *samples, sim_ns time, bool open)
{
    add(samples, (struct stored_value){.value = (double) time / 1e9, .open = open});
}

static int by_value(const void *a, const void *b)
{
    const struct stored_value *x = a, *y = b;
    if (x->open != y->open)
        return x->open - y->open;
    return (x->value > y->value) - (x->value < y->value);
}

/* Returns the number of open samples. */
static size_t expect_equal_samples(struct database *d, const struct metric_info *metric,
                                   const struct finished *runs)
{
    struct samples stored = {0}, visited = {0};
    struct failure failure = {0};
    struct stored_value row;
    struct selection rows;
    cr_assert(select_samples(d, metric->name, &row, &rows, &failure), "%s", metric->name);
    while (selection_next(&rows))
        add(&stored, row);
    cr_assert(selection_close(&rows), "%s", failure_text(&failure));
    for (unsigned i = 0; i < SEEDS; i++)
        metric_visit_samples(metric, &runs[i].record.result, add_time, &visited);
    cr_assert_eq(stored.count, visited.count, "%s", metric->name);
    qsort(stored.all, stored.count, sizeof row, by_value);
    qsort(visited.all, visited.count, sizeof row, by_value);
    for (size_t i = 0; i < stored.count; i++)
        cr_assert_eq(by_value(&stored.all[i], &visited.all[i]), 0, "%s: %.9f is stored as %.9f",
                     metric->name, visited.all[i].value, stored.all[i].value);
    return stored.open;
}

static void expect_stored_as_measured(const char *algorithm, const char *faults)
{
    char text[512], *folder = make_folder(), *path = path_in(folder, "a.db");
    (void) snprintf(text, sizeof text,
                    "algorithm: %s\ncluster: {nodes: 3}\nduration: 5s\n"
                    "workload: {interval: 50ms, timeout: 100ms, guard: none}\n%s\n",
                    algorithm, faults);
    struct finished runs[SEEDS];
    struct failure failure = {0};
    struct store *store = store_open(path, &failure);
    cr_assert(store != NULL && store_begin(store, &failure));
    for (unsigned i = 0; i < SEEDS; i++) {
        int64_t id;
        runs[i] = finish_run(text, i + 1);
        cr_assert(store_write(store, &runs[i].record, 0, &id, &failure));
    }
    cr_assert(store_commit(store, &failure));
    store_close(store);
    struct database *d = database_open(path, &failure);
    cr_assert_not_null(d);
    size_t open = 0;
    for (const struct metric_info *m = metric_infos; m < metric_infos + metric_count(); m++)
        if (strstr(m->name, ".p50") != NULL)
            open += expect_equal_samples(d, m, runs);
    cr_expect_gt(open, 0);
    database_close(d);
    for (unsigned i = 0; i < SEEDS; i++)
        finished_close(&runs[i]);
    free(path);
    remove_folder(folder);
}

Test(stored_samples, equal_the_measured_ones_if_a_run_ends_during_a_failover)
{
    static const char faults[]
        = "chaos: {faults: 6}\nfaults: [{at: 4700ms..4990ms, crash: leader}]";
    expect_stored_as_measured("raft", faults);
    expect_stored_as_measured("bully", faults);
}

Test(stored_samples, equal_the_measured_ones_if_a_run_ends_in_an_outage_without_a_lost_leader)
{
    expect_stored_as_measured("raft", "chaos: {faults: 6}");
}

Test(stored_samples, equal_the_measured_ones_if_the_majority_is_lost_before_the_leader)
{
    static const char faults[] = "faults: [{at: 2s, crash: [n1, n2]}, {at: 4s, crash: n3}]";
    expect_stored_as_measured("raft", faults);
    expect_stored_as_measured("bully", faults);
}
