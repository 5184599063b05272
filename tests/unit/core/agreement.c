/* Compares stored runs of version 0.1.0 with repetitions. */
#include "analysis/runner/agreement.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/runner/load_stored.h"
#include "analysis/runner/version_changes.h"
#include "sim/metrics.h"

#define RELEASED "tests/data/databases/0.1.0/runs.db"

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
static bool agrees(bool quiet, char **said)
{
    const struct agreement a = {&stored.original.run, 1, &now, quiet};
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

static void expect(bool agree, const char *words)
{
    char *said = NULL;
    cr_expect_eq(agrees(false, &said), agree, "%s", said);
    cr_expect_not_null(strstr(said, words), "no '%s' in: %s", words, said);
    free(said);
}

Test(agreement, a_run_of_the_first_release_agrees)
{
    char *said = NULL;
    make_again(1);
    cr_expect(agrees(false, &said));
    cr_expect_str_eq(said, "  stability: stored 0.425195678686, now 0.427560742624\n"
                           "    not compared: version 0.15.0 changed this metric\n");
    free(said);
    forget();
}

Test(agreement, a_metric_that_a_later_version_changed_is_named_and_not_compared)
{
    char *said = NULL;
    make_again(1);
    struct metric_value *metrics = calloc(metric_count(), sizeof *metrics);
    cr_assert_not_null(metrics);
    memcpy(metrics, now.result.metrics, metric_count() * sizeof *metrics);
    metrics[metric_find("availability", strlen("availability"))].lo = 0.25;
    now.result.metrics = metrics;
    expect(true, ", now 0.25\n    not compared: version 0.15.0 changed this metric\n");
    cr_expect(agrees(true, &said));
    cr_expect_str_eq(said, "");
    free(said);
    stored.original.run.version = "0.15.0";
    expect(false, "availability: stored 0.9");
    free(metrics);
    forget();
}

Test(agreement, a_missing_leader_is_a_difference)
{
    make_again(1);
    now.result.leadership_count--;
    expect(false, "the first event that differs");
    forget();
}

Test(agreement, versions_are_compared_number_by_number)
{
    cr_expect_str_eq(version_that_changed("elections", "0.9.3"), "0.12.0");
    cr_expect_null(version_that_changed("elections", "0.12.0+1a2b"));
    cr_expect_null(version_that_changed("elections", "1.0.0"));
    cr_expect_null(version_that_changed("messages", "0.1.0"));
}

Test(agreement, two_versions_before_the_last_change_may_measure_differently)
{
    cr_expect(versions_may_differ_in("elections", "0.5.0", "0.6.0"));
    cr_expect(versions_may_differ_in("elections", "0.11.0", "0.12.0"));
    cr_expect(versions_may_differ_in("elections", "0.12.0", "0.11.0"));
    cr_expect_not(versions_may_differ_in("elections", "0.5.0+1a", "0.5.0+2b"));
    cr_expect_not(versions_may_differ_in("elections", "0.12.0", "0.14.0"));
}

Test(agreement, every_change_of_split_brain_is_known)
{
    cr_expect(versions_differ_in_split_brain("0.10.0", "0.11.0"));
    cr_expect_not(versions_differ_in_split_brain("0.8.0", "0.10.0"));
    cr_expect_str_eq(version_that_changed("split_brain", "0.7.0"), "0.16.0");
}
