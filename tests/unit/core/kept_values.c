#include "analysis/store/read/kept_values.h"

#include <criterion/criterion.h>
#include <stdlib.h>

#include "analysis/store/writer.h"
#include "tests/unit/core/finished.h"

static int64_t store_quiet_run(const char *path, uint64_t seed)
{
    struct failure failure = {0};
    struct finished run = finish_run("algorithm: raft\ncluster: {nodes: 3}\nduration: 5s\n", seed);
    struct store *store = store_open(path, &failure);
    int64_t id = 0;
    cr_assert(store != NULL && store_begin(store, &failure));
    cr_assert(store_write(store, &run.record, 0, &id, &failure));
    cr_assert(store_commit(store, &failure));
    store_close(store);
    finished_close(&run);
    return id;
}

Test(kept_values, a_run_that_a_sweep_adds_later_still_has_its_metrics)
{
    char *folder = make_folder(), *path = path_in(folder, "a.db");
    struct failure failure = {0};
    const int64_t first = store_quiet_run(path, 1);
    struct database *d = database_open(path, &failure);
    cr_assert(d != NULL && kept_values_read(d, &failure));
    const int64_t later = store_quiet_run(path, 2);

    struct run_rows rows;
    cr_assert(run_rows_open(&rows, d, RUN_ROWS_METRIC, "availability", &failure));
    cr_expect_gt(run_rows_metric(&rows, first).value, 0.5);
    cr_expect_gt(run_rows_metric(&rows, later).value, 0.5);
    cr_assert(run_rows_close(&rows, &failure));
    database_close(d);
    free(path);
    remove_folder(folder);
}
