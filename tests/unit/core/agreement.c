/* Compares stored runs of version 0.1.0 with repetitions, with lists of changes that the tests
 * invent. */
#include "analysis/runner/agreement.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/runner/load_stored.h"
#include "sim/metrics.h"

#define RELEASED "tests/data/databases/0.1.0/runs.db"

static const struct version_change none[] = {{0}};

static struct loaded_run stored;
static struct run_record now;

static void make_again(int64_t id)
{
    struct failure failure = {0};
    cr_assert_eq(load_stored(RELEASED, id, &stored), EXIT_WELL);
    cr_assert_str_eq(stored.original.run.version, "0.1.0");
    cr_assert(run_once(stored.scenario, stored.original.run.seed, load_stored_events_max(&stored),
                       NULL, &now, &failure));
}

static void forget(void)
{
    run_record_free(&now);
    load_stored_free(&stored);
}

/* Whether the stored run and its repetition agree. *said receives the printed text; the caller
 * frees it. */
static bool agrees(const struct version_change *changes, bool quiet, char **said)
{
    const struct agreement a = {.stored = &stored.original.run,
                                .id = 1,
                                .now = &now,
                                .version = "0.2.0",
                                .changes = changes,
                                .quiet = quiet};
    struct failure failure = {0};
    size_t size;
    bool agree = false;
    FILE *out = open_memstream(said, &size);
    struct database *d = database_open(RELEASED, &failure);
    cr_assert_not_null(d);
    cr_assert(agreement_check(&a, d, out, &agree, &failure));
    database_close(d);
    fclose(out);
    return agree;
}

static void expect(bool agree, const struct version_change *changes, const char *words)
{
    char *said = NULL;
    cr_expect_eq(agrees(changes, false, &said), agree, "%s", said);
    cr_expect_not_null(strstr(said, words), "no '%s' in: %s", words, said);
    free(said);
}

Test(agreement, a_run_of_the_first_release_agrees)
{
    char *said = NULL;
    make_again(1);
    cr_expect(agrees(none, false, &said));
    cr_expect_str_eq(said, "");
    free(said);
    forget();
}

Test(agreement, a_metric_that_a_later_version_changed_is_named_and_not_compared)
{
    static const struct version_change later[]
        = {{"0.2.0", "availability", NULL, "pauses count as absence", NULL}, {0}};
    static const struct version_change earlier[]
        = {{"0.1.0", "availability", NULL, "pauses count as absence", NULL}, {0}};
    char *said = NULL;
    make_again(1);
    struct metric_value *metrics = calloc(metric_count(), sizeof *metrics);
    cr_assert_not_null(metrics);
    memcpy(metrics, now.result.metrics, metric_count() * sizeof *metrics);
    metrics[metric_find("availability", strlen("availability"))].lo = 0.25;
    now.result.metrics = metrics;
    expect(false, none, "availability: stored 0.9");
    expect(false, earlier, ", now 0.25\n");
    expect(true, later, "version 0.2.0 changed this metric: pauses count as absence\n");
    cr_expect(agrees(later, true, &said));
    cr_expect_str_eq(said, "");
    free(said);
    free(metrics);
    forget();
}

Test(agreement, a_changed_rule_is_named_where_the_run_differs)
{
    static const struct version_change changes[]
        = {{"0.2.0", NULL, "bully", "the highest waits", NULL},
           {"0.2.0", NULL, "raft", "votes are free", NULL},
           {"0.3.0", NULL, EVERY_ALGORITHM, "disks rest", NULL},
           {0}};
    char *said = NULL;
    make_again(1);
    cr_expect(agrees(changes, false, &said), "%s", said);
    cr_expect_str_eq(said, "");
    free(said);
    now.result.leadership_count--;
    expect(false, changes, "version 0.2.0 changed a rule of `raft`: votes are free\n");
    expect(false, changes, "version 0.3.0 changed a rule of `raft`: disks rest\n");
    expect(false, none, "the first event that differs");
    forget();
}

Test(agreement, versions_are_compared_number_by_number)
{
    static const struct version_change changes[] = {{"0.10.0", "downtime", NULL, "x", NULL}, {0}};
    cr_expect_not_null(version_change_find(changes, "0.9.3", "downtime", "raft"));
    cr_expect_null(version_change_find(changes, "0.10.0", "downtime", NULL));
    cr_expect_null(version_change_find(changes, "1.0.0", "downtime", NULL));
    cr_expect_null(version_change_find(changes, "0.9.3", "availability", NULL));
    cr_expect_null(version_change_find(changes, "0.9.3", NULL, "raft"));
}

Test(agreement, a_change_is_no_reason_for_an_algorithm_that_it_does_not_concern)
{
    const struct version_change *all = version_changes;
    cr_expect_str_eq(version_change_find(all, "0.2.0", "downtime.max", "raft")->version, "0.6.0");
    cr_expect_str_eq(version_change_find(all, "0.2.0", "downtime.max", "patroni")->version,
                     "0.3.0");
    cr_expect_str_eq(version_change_find(all, "0.1.0", "downtime.max", "raft")->version, "0.2.0");

    static const char *const some[] = {"kraft", NULL};
    static const struct version_change changes[]
        = {{"0.2.0", NULL, EVERY_ALGORITHM, "logs are shorter", some}, {0}};
    cr_expect_not_null(version_change_find(changes, "0.1.0", NULL, "kraft"));
    cr_expect_null(version_change_find(changes, "0.1.0", NULL, "raft"));
    cr_expect_null(version_change_find(changes, "0.1.0", "downtime.max", "kraft"));
}
