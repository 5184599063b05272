/* The keys `assumed` and `observed`, and the guesses on which an answer depends. */
#include "analysis/runner/assumptions.h"

#include <criterion/criterion.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "tests/unit/core/finished.h"

#define ALL (COVERS_MACHINES | COVERS_REGIONS | COVERS_WRITES | COVERS_TIMEOUTS | COVERS_FAULTS)
#define HEAD "duration: 5s\ncluster: {nodes: 3}\nnetwork: {latency: 200us..500us}\n"
#define ETCD HEAD "system: etcd\nfaults: [{at: 1s, kill: leader}]\n"

/* The keys of the assumptions, each with a blank behind it. */
static void expect_keys(const char *text, unsigned covers, const char *expected)
{
    struct finished f = finish_run(text, 1);
    struct arena arena = {0};
    struct assumptions list = {0};
    const char *keys = "";
    assumptions_add(&list, &arena, f.scenario, covers);
    assumptions_add(&list, &arena, f.scenario, covers); /* as for a second variant */
    for (const struct assumed *a = list.first; a != NULL; a = a->next)
        keys = arena_format(&arena, "%s%s ", keys, a->key);
    cr_expect_str_eq(keys, expected, "`%s` for\n%s", keys, text);
    arena_free(&arena);
    finished_close(&f);
}

static bool counts_after(const char *text, const char *key, struct override change)
{
    struct finished f = finish_run(text, 1);
    struct diagnostics wrong = {0};
    struct scenario *changed = scenario_changed(f.scenario, &change, 1, &wrong);
    cr_assert_not_null(changed, "%s", wrong.count > 0 ? wrong.items[0].message : "");
    cr_expect(scenario_guesses(f.scenario, key), "%s", key);
    const bool counts = scenario_guesses(changed, key);
    scenario_free(changed);
    finished_close(&f);
    return counts;
}

Test(assumptions, an_entry_counts_while_the_setting_has_its_value_in_any_spelling)
{
    static const char text[] = ETCD "assumed:\n  etcd.election-timeout: 1s\n"
                                    "  network.latency: 0.2ms..0.5ms\n  network.loss: 0\n"
                                    "  faults: [{kill: leader, at: 1000ms}]\n";
    static const struct {
        const char *key, *same, *other;
    } cases[] = {{"etcd.election-timeout", "1000", "2000"},
                 {"network.latency", "uniform(200us, 500us)", "200us..600us"},
                 {"network.loss", "0%", "1%"},
                 {"faults", "[{at: 1s, kill: leader}]", "[{at: 1s, crash: leader}]"}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const char *key = cases[i].key;
        cr_expect(counts_after(text, key, (struct override){key, cases[i].same}), "%s", key);
        cr_expect_not(counts_after(text, key, (struct override){key, cases[i].other}), "%s", key);
    }
    cr_expect_not(counts_after(text, cases[0].key, (struct override){"system", "consul"}));
}

Test(assumptions, an_error_in_an_entry_names_the_nearest_setting)
{
    static const char *const cases[][2] = {{"{network.latncy: 1ms}", "`network.latency`"},
                                           {"{netwrk.latency: 1ms}", "`network.latency`"},
                                           {"{etcd.pre-vot: true}", "`etcd.pre-vote`"},
                                           {"{etcd.pre-vote: yes}", "`true`"}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct diagnostics wrong = {0};
        struct arena arena = {0};
        const char *text = arena_format(&arena, ETCD "assumed: %s", cases[i][0]);
        struct document *d = document_open(&(struct source){"-", text, strlen(text)}, &wrong);
        cr_expect_null(document_scenario(d, NULL, NULL, 0, NULL, &wrong));
        cr_assert_eq(wrong.count, 1, "%s", cases[i][0]);
        cr_expect_not_null(strstr(wrong.items[0].suggestion, cases[i][1]), "%s", cases[i][0]);
        diagnostics_clear(&wrong);
        document_free(d);
        arena_free(&arena);
    }
}

Test(assumptions, neither_key_changes_a_run)
{
    struct finished plain = finish_run(ETCD, 1);
    struct finished noted = finish_run(
        ETCD "assumed: {cluster.nodes: 5, faults.7.at: 1s}\nobserved: {changes: 7}", 1);
    cr_expect_eq(plain.record.result.trace_hash, noted.record.result.trace_hash);
    cr_expect_eq(scenario_provenance(noted.scenario)->guess_count, 0);
    cr_expect_eq(scenario_provenance(noted.scenario)->observed.changes, 7);
    cr_expect_not(scenario_provenance(plain.scenario)->observed.has_changes);
    finished_close(&plain);
    finished_close(&noted);
}

Test(assumptions, an_answer_has_only_the_guesses_on_which_it_depends)
{
    static const char text[] = ETCD "workload: {interval: 1s}\nassumed:\n  cluster.nodes: 3\n"
                                    "  etcd.election-timeout: 1000\n  workload.interval: 1s\n"
                                    "  network.latency: 200us..500us\n"
                                    "  faults: [{at: 1s, kill: leader}]\n";
    expect_keys(text, COVERS_MACHINES, "cluster.nodes ");
    expect_keys(text, COVERS_TIMEOUTS, "cluster.nodes etcd.election-timeout ");
    expect_keys(text, COVERS_FAULTS | COVERS_WORKLOAD, "cluster.nodes workload.interval faults ");
}

Test(assumptions, a_latency_counts_only_beside_short_timeouts)
{
    expect_keys(HEAD
                "algorithm: raft\nraft: {election_timeout: 2ms..4ms, heartbeat_interval: 1ms}\n"
                "assumed: {network.latency: 200us..500us}",
                ALL, "network.latency ");
    expect_keys("duration: 1s\ncluster: {nodes: 3}\nsystem: etcd", ALL, "");
    expect_keys("duration: 1s\ncluster: {nodes: 3}\nsystem: etcd\n"
                "etcd: {election-timeout: 50, heartbeat-interval: 10}",
                ALL, "network.latency ");
}

Test(assumptions, the_write_concern_counts_with_an_arbiter_until_the_scenario_names_it)
{
#define PSA HEAD "system: mongodb\nmongodb: {arbiters: 1}\n"
    expect_keys(PSA, ALL, "workload.acknowledged_by ");
    expect_keys(PSA, COVERS_TIMEOUTS, "");
    expect_keys(PSA "workload: {acknowledged_by: majority}", ALL, "");
    expect_keys(HEAD "system: mongodb", ALL, "");
}

Test(assumptions, a_store_counts_until_it_has_a_place)
{
#define STORE "duration: 5s\nsystem: patroni\npatroni: {store: replicated, store_nodes: 3}\n"
    expect_keys(HEAD "system: patroni", ALL, "patroni.store ");
    expect_keys(HEAD "system: patroni", COVERS_TIMEOUTS, "");
    expect_keys(STORE "cluster: {nodes: 2, regions: {a: [n1, s1], b: [n2, s2]}}", ALL,
                "cluster.machines cluster.regions ");
    expect_keys(STORE "cluster: {nodes: 2, machines: {a: [n1, s1], b: [n2, s2], c: [s3]}}", ALL,
                "");
}

Test(assumptions, a_member_counts_until_it_has_a_region)
{
#define PLACED "duration: 5s\nsystem: etcd\ncluster: {nodes: 3, regions: "
    expect_keys(PLACED "{a: [n1], b: [n2]}}", COVERS_MACHINES, "cluster.regions ");
    expect_keys(PLACED "{a: [n1], b: [n2, n3]}}", COVERS_MACHINES | COVERS_REGIONS, "");
}

Test(assumptions, the_number_of_sentinels_counts_until_each_has_a_machine)
{
#define SENTINELS "duration: 5s\nsystem: redis_sentinel\ncluster: {nodes: 2, machines: "
    expect_keys(SENTINELS "{a: [n1, s1], b: [n2, s2]}}", COVERS_MACHINES,
                "redis_sentinel.sentinels cluster.machines ");
    expect_keys(SENTINELS "{a: [n1, s1], b: [n2, s2], c: [s3]}}", COVERS_MACHINES, "");
}
