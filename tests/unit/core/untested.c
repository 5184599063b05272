/* What groups of runs did not test, from their records and from a database. */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "analysis/store/stored_untested.h"
#include "analysis/store/writer.h"
#include "tests/unit/core/finished.h"

#define HEAD "duration: 3s\ncluster: {nodes: 3}\nalgorithm: raft\n"
#define SEEDS 4

static struct untested read_all(const char *path, int64_t last)
{
    struct failure failure = {0};
    struct untested sum = {0};
    struct stored_untested reader;
    struct database *d = database_open(path, &failure);
    cr_assert(d != NULL && stored_untested_open(&reader, d, &failure), "%s", path);
    for (int64_t run = 1; run <= last; run++) {
        const struct untested one = stored_untested_next(&reader, run);
        untested_add(&sum, &one);
    }
    cr_assert(stored_untested_close(&reader, &failure));
    database_close(d);
    return sum;
}

/* The records and the database must give these same words. */
static void expect_words(const char *text, const char *words)
{
    struct failure failure = {0};
    struct arena arena = {0};
    struct untested sum = {0};
    char *folder = make_folder(), *path = path_in(folder, "runs.db");
    struct store *s = store_open(path, &failure);
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        int64_t id;
        struct finished f = finish_run(text, seed);
        const struct untested one = untested_of(&f.record);
        untested_add(&sum, &one);
        cr_assert(s != NULL && store_begin(s, &failure)
                  && store_write(s, &f.record, 0, &id, &failure) && store_commit(s, &failure));
        finished_close(&f);
    }
    store_close(s);
    const struct untested stored = read_all(path, SEEDS);
    cr_expect_str_eq(untested_words(&arena, &sum, UNTESTED_ALL), words);
    cr_expect_str_eq(untested_words(&arena, &stored, UNTESTED_ALL), words);
    cr_expect_eq(untested_any(&stored), *words != '\0');
    arena_free(&arena);
    free(path);
    remove_folder(folder);
}

Test(untested, records_and_the_database_tell_the_same)
{
    expect_words(HEAD "faults: [{at: 1s, crash: leader}]\n", "");
    expect_words(HEAD "faults: [{at: 5ms, wait_for_leader: false, crash: leader}]\n",
                 "The crash at 5 ms had no target in 4 of 4 runs, because no leader existed yet. "
                 "Crash it later, or set `wait_for_leader: true`.");
    expect_words(
        HEAD "faults: [{at: 1s, crash: all}]\n",
        "An outage lasted to the end in 4 of 4 runs, so its length is only a lower bound.");
    expect_words(HEAD "raft: {election_timeout: 10s}\n",
                 "The cluster never had a usable leader in 4 of 4 runs, so no failover was tested. "
                 "Check the timeouts, or increase `duration`.");
}

Test(untested, stalls_are_mentioned_only_if_they_hit_in_no_run)
{
    const struct miss_row never = {{ENTRY_HICCUPS, 0}, .reason = MISS_TOO_LATE, .at = TIME_NONE};
    const struct untested hit = untested_begin((struct run_end){.told = true});
    struct untested sum = hit;
    untested_note(&sum, &never);
    cr_expect(untested_any(&sum));
    untested_add(&sum, &hit);
    cr_expect_not(untested_any(&sum));
}

Test(untested, runs_of_earlier_releases_do_not_tell_their_misses)
{
    static const char *const paths[]
        = {"tests/data/databases/0.1.0/sweep.db", "tests/data/databases/0.2.0/sweep.db",
           "tests/data/databases/0.3.0/sweep.db", "tests/data/databases/0.5.0/sweep.db"};
    for (unsigned i = 0; i < sizeof paths / sizeof *paths; i++) {
        const struct untested sum = read_all(paths[i], 3);
        cr_expect_eq(sum.runs, 3);
        cr_expect_eq(sum.runs_told + sum.never_led + sum.ended_early, 0);
    }
}
