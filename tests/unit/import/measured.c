/* Histograms and recordings, and the members that they belong to. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/unit/import/importing.h"

#define CONFIG "initial-cluster: a=http://h1:2380,b=http://h2:2380,c=http://h3:2380\n"
#define SYNC "etcd_disk_wal_fsync_duration_seconds_bucket"
#define TRIP "etcd_network_peer_round_trip_time_seconds_bucket"
#define BUCKETS(name, labels, first, second, all)                                                  \
    name "{" labels "le=\"0.002\"} " #first "\n" name "{" labels "le=\"0.004\"} " #second          \
         "\n" name "{" labels "le=\"+Inf\"} " #all "\n"

/* The second file can be NULL. */
static struct imported import_metrics(const char *name, const char *text, const char *second_name,
                                      const char *second)
{
    const char *paths[] = {scratch_file(name, text), NULL};
    if (second != NULL)
        paths[1] = scratch_file(second_name, second);
    struct imported i = import_text(
        "e.yml", CONFIG, (struct import_request){.metrics = paths, .metrics_count = 1 + !!second});
    for (int k = 0; k < 2 && paths[k] != NULL; k++)
        scratch_remove(paths[k]);
    return i;
}

Test(measured, one_file_without_a_member_counts_for_all)
{
    struct imported i = import_metrics(
        "now.txt", BUCKETS(SYNC, "", 1, 2, 2) BUCKETS(TRIP, "To=\"x\",", 0, 1, 1), NULL, NULL);
    expect_lines(&i, "disk:\n  sync: \"empirical(1ms, 3ms)\"", "latency: 1.5ms  ");
    expect_notes(&i, "get the sync times of all", "say little about rare delays");
    imported_free(&i);
}

Test(measured, two_files_of_one_member_count_the_time_between_them)
{
    struct imported i = import_metrics("h2-before.txt", BUCKETS(SYNC, "", 90, 90, 90),
                                       "metrics-h2.txt", BUCKETS(SYNC, "", 90, 91, 91));
    expect_lines(&i, "n2:\n      disk.sync: 3ms  ");
    imported_free(&i);
}

Test(measured, instances_are_matched_with_hosts)
{
    struct imported i = import_metrics("all.txt",
                                       BUCKETS(SYNC, "instance=\"h3:2379\",", 0, 1, 1)
                                           BUCKETS(SYNC, "instance=\"h1:2379\",", 1, 1, 1),
                                       NULL, NULL);
    expect_lines(&i, "n1:\n      disk.sync: 1ms  ", "n3:\n      disk.sync: 3ms  ");
    imported_free(&i);
}

Test(measured, two_instances_on_one_host_are_never_mixed)
{
    struct imported i = import_metrics("all.txt",
                                       BUCKETS(SYNC, "instance=\"h1:1\",", 0, 1, 1)
                                           BUCKETS(SYNC, "instance=\"h1:2\",", 1, 1, 1),
                                       NULL, NULL);
    expect_refused(&i, "`h1:1` and `h1:2` are both n1");
}

Test(measured, times_beyond_the_last_bound_and_different_links_are_named)
{
    struct imported i
        = import_metrics("now.txt",
                         BUCKETS(SYNC, "", 3, 3, 4) BUCKETS(TRIP, "To=\"x\",", 1, 1, 1)
                             BUCKETS(TRIP, "To=\"y\",", 0, 0, 1),
                         NULL, NULL);
    expect_notes(&i, "25% of the times are longer than 4ms, the last bound",
                 "the links have different round trips");
    imported_free(&i);
}

Test(measured, quantiles_are_refused_with_the_query_that_works)
{
    struct imported i = import_metrics(
        "p99.json", "{\"data\":{\"result\":[{\"metric\":{},\"values\":[[1,\"0.1\"]]}]}}", NULL,
        NULL);
    expect_refused(&i, "p99.json: this has no buckets", "`" SYNC "[1d:5m]`");
}
