/* Scenarios that name a system and its settings. */
#include "scenarios/language/systems/system.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "scenarios/language/systems/formula.h"
#include "scenarios/language/systems/translation.h"
#include "tests/unit/language/reading.h"

#define HEAD "duration: 30s\ncluster: {nodes: 5}\n"
#define RAFT HEAD "algorithm: raft\n"
#define ETCD HEAD "system: etcd\n"
/* What etcd does with its defaults. */
#define AS_ETCD                                                                                    \
    "rules: etcd, initial_tick_advance: true, heartbeat_interval: 100ms, check_quorum: true, "     \
    "stop_transfers: true, successor: longest_connected, pre_vote: "

static void expect_same(const char *text, const char *variant, const struct override *overrides,
                        unsigned count, const char *plain)
{
    struct reading a = read_right(text, variant, overrides, count);
    struct reading b = read_right(plain, NULL, &(struct override){"network.transport", "tcp"}, 1);
    cr_assert_str_eq(a.scenario->algorithm->name, b.scenario->algorithm->name, "%s", text);
    cr_expect_eq(memcmp(a.scenario->config, b.scenario->config, a.scenario->algorithm->config_size),
                 0, "%s", text);
    reading_close(&a);
    reading_close(&b);
}

Test(system, settings_of_etcd_are_counted_in_ticks)
{
    expect_same(ETCD, NULL, NULL, 0,
                RAFT "raft: {" AS_ETCD "true, election_timeout: 1000ms..1900ms}\n");
    expect_same(
        ETCD "etcd: {heartbeat-interval: 150, election-timeout: 1000}\n", NULL, NULL, 0,
        RAFT
        "raft: {rules: etcd, initial_tick_advance: true, heartbeat_interval: 150ms, "
        "check_quorum: true, stop_transfers: true, successor: longest_connected, pre_vote: true, "
        "election_timeout: 900ms..1650ms}\n");
    struct reading r = read_right(ETCD, NULL, NULL, 0);
    cr_expect_eq(r.scenario->transport, (uint32_t) TRANSPORT_TCP);
    cr_expect_str_eq(r.scenario->system, "etcd");
    reading_close(&r);
}

static const struct yaml *file_of(const struct scenario *scenario)
{
    cr_assert_not_null(scenario);
    return scenario_translation(scenario)->system->file;
}

Test(system, scenarios_of_a_document_share_the_file_and_may_outlive_each_other)
{
    const char *const texts[]
        = {ETCD "variants: [{name: a}]\n", HEAD "variants: [{name: a, set: {system: etcd 3.4}}]\n",
           HEAD "system: kafka\nkafka: {zookeeper.session.timeout.ms: 9000}\n"
                "variants: [{name: a}]\n"};
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        struct reading r = read_right(texts[i], "a", NULL, 0);
        struct diagnostics wrong = {0};
        struct scenario *changed
            = scenario_changed(r.scenario, &(struct override){"duration", "9s"}, 1, &wrong);
        cr_expect_eq(file_of(changed), file_of(r.scenario), "%s", texts[i]);
        scenario_free(r.scenario);
        r.scenario = changed;
        cr_expect_not_null(yaml_find(file_of(changed), "settings", NULL));
        reading_close(&r);
    }
}

Test(system, an_override_can_name_a_system_that_the_document_does_not_name)
{
    expect_same(ETCD, NULL, &(struct override){"system", "keepalived"}, 1,
                HEAD "algorithm: vrrp\n");
}

Test(system, settings_of_keepalived_are_counted_in_seconds)
{
    expect_same(HEAD "system: keepalived\n", NULL, NULL, 0, HEAD "algorithm: vrrp\n");
    expect_same(HEAD "system: keepalived\n"
                     "keepalived: {advert_int: 2, vrrp_version: 3, nopreempt: true}\n",
                NULL, NULL, 0,
                HEAD "algorithm: vrrp\nvrrp: {advert_int: 2s, version: 3, preempt: false}\n");
}

Test(system, a_version_has_its_own_defaults)
{
    static const char old[]
        = RAFT "raft: {" AS_ETCD "false, election_timeout: 1000ms..1900ms, add_needs_all: true, "
               "stream_timeout: 5s}\n";
    expect_same(HEAD "system: etcd 3.4\n", NULL, NULL, 0, old);
    expect_same(HEAD "system: etcd v3.4.20\n", NULL, NULL, 0, old);
    expect_same(
        HEAD "system: etcd 3.4\netcd: {pre-vote: True}\n", NULL, NULL, 0,
        RAFT "raft: {" AS_ETCD
             "true, election_timeout: 1000ms..1900ms, add_needs_all: true, stream_timeout: 5s}\n");
}

Test(system, a_patch_release_of_etcd_relaxed_the_check_of_new_members)
{
    static const char strict[]
        = RAFT "raft: {" AS_ETCD "true, election_timeout: 1000ms..1900ms, add_needs_all: true}\n";
    static const char relaxed[] = RAFT "raft: {" AS_ETCD "true, election_timeout: 1s..1900ms}\n";
    expect_same(HEAD "system: etcd 3.5.29\n", NULL, NULL, 0, strict);
    expect_same(HEAD "system: etcd 3.5.30\n", NULL, NULL, 0, relaxed);
    expect_same(HEAD "system: etcd 3.6.10\n", NULL, NULL, 0, strict);
    expect_same(HEAD "system: etcd 3.6.11\n", NULL, NULL, 0, relaxed);
    expect_same(HEAD "system: etcd 3.5\n", NULL, NULL, 0, relaxed);
}

Test(system, etcd_keeps_a_silent_connection_for_minutes_since_3_5)
{
    struct reading old = read_right(HEAD "system: etcd 3.4.16\n", NULL, NULL, 0);
    struct reading new = read_right(HEAD "system: etcd 3.5.16\n", NULL, NULL, 0);
    cr_expect_eq(old.scenario->keep_alive, 5 * SECOND);
    cr_expect_eq(new.scenario->keep_alive, 300 * SECOND);
    reading_close(&old);
    reading_close(&new);
}

Test(system, a_formula_of_the_network_knows_the_choice_of_an_option)
{
    struct reading one = read_right(HEAD "system: kubernetes\n", NULL, NULL, 0);
    struct reading three
        = read_right(HEAD "system: kubernetes\nkubernetes: {store: replicated}\n", NULL, NULL, 0);
    cr_expect_eq(one.scenario->keep_alive, 45 * SECOND);
    cr_expect_eq(three.scenario->keep_alive, 10 * SECOND);
    reading_close(&one);
    reading_close(&three);
}

Test(system, only_an_exact_version_of_etcd_gets_the_repaired_timeout)
{
    static const struct {
        const char *text;
        sim_ns seconds;
    } cases[] = {{HEAD "system: etcd 3.5.37\n", 5},
                 {HEAD "system: etcd 3.6.17\n", 300},
                 {HEAD "system: etcd 3.7.5\n", 5},
                 {HEAD "system: etcd 3.5\n", 300},
                 {HEAD "system: etcd\n", 300}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct reading r = read_right(cases[i].text, NULL, NULL, 0);
        cr_expect_eq(r.scenario->keep_alive, cases[i].seconds * SECOND, "%s", cases[i].text);
        reading_close(&r);
    }
}

Test(system, a_section_accepts_options_of_the_algorithm_too)
{
    expect_same(ETCD "etcd: {election_timeout: 2s..3s, quorum: 4}\n", NULL, NULL, 0,
                RAFT "raft: {" AS_ETCD "true, election_timeout: 2s..3s, quorum: 4}\n");
}

Test(system, settings_can_come_from_a_variant_and_from_the_command_line)
{
    static const char plain[] = RAFT "raft: {" AS_ETCD "true, election_timeout: 2000ms..3900ms}\n";
    const struct override timeout = {"etcd.election-timeout", "2000"};
    const struct override system[] = {{"system", "etcd"}, {"etcd.election-timeout", "2s"}};
    expect_same(ETCD, NULL, &timeout, 1, plain);
    expect_same(RAFT "raft: {pre_vote: thesis}\n", NULL, system, 2, plain);
    expect_same(RAFT "variants: [{name: a, set: {system: etcd, etcd: {election-timeout: 2000}}}]\n",
                "a", NULL, 0, plain);
}

Test(system, the_last_choice_of_an_algorithm_or_system_counts)
{
    const struct override algorithm = {"algorithm", "raft"};
    expect_same(ETCD "etcd: {election-timeout: 2000}\n", NULL, &algorithm, 1, RAFT);
    expect_same(ETCD "variants: [{name: a, set: {algorithm: raft}}]\n", "a", NULL, 0, RAFT);
}

Test(system, a_single_node_can_have_its_own_settings)
{
    static const char text[] = "duration: 30s\nsystem: etcd\ncluster:\n  nodes: 3\n  overrides:\n"
                               "    n1: {etcd.election-timeout: 2000, disk.sync: 5ms}\n"
                               "    n2: {etcd: {heartbeat-interval: 50, quorum: 3}}\n";
    static const char plain[]
        = "duration: 30s\nalgorithm: raft\nraft: {" AS_ETCD "true, election_timeout: 1s..1900ms}\n"
          "cluster:\n  nodes: 3\n  overrides:\n    n1: {raft.election_timeout: 2000ms..3900ms}\n"
          "    n2: {raft.election_timeout: 1s..1950ms, raft.heartbeat_interval: 50ms, "
          "raft.quorum: 3}\nnetwork: {transport: tcp}\n";
    struct reading a = read_right(text, NULL, NULL, 0), b = read_right(plain, NULL, NULL, 0);
    for (unsigned i = 0; i < 3; i++)
        cr_expect_eq(memcmp(a.scenario->configs[i], b.scenario->configs[i],
                            a.scenario->algorithm->config_size),
                     0, "n%u", i + 1);
    cr_expect_eq(a.scenario->machines[0]->disk_sync.a, 5 * MILLISECOND);
    reading_close(&a);
    reading_close(&b);
}

Test(system, patroni_takes_a_lag_of_many_gigabytes_and_counts_it_in_writes)
{
    struct reading a = read_right(
        HEAD "system: patroni\npatroni: {maximum_lag_on_failover: 10737418240}\n", NULL, NULL, 0);
    struct reading b = read_right(
        HEAD "algorithm: patroni\npatroni: {maximum_lag_on_failover: 10485760}\n", NULL, NULL, 0);
    cr_expect_eq(memcmp(a.scenario->config, b.scenario->config, a.scenario->algorithm->config_size),
                 0);
    reading_close(&a);
    reading_close(&b);
}

Test(system, an_error_is_shown_where_it_is)
{
    static const struct {
        const char *text, *report;
    } table[] = {
        {ETCD "etcd: {election-timeot: 1000}\n",
         "4:8: `etcd` has no setting `election-timeot` (did you mean `election-timeout`?)\n"},
        {ETCD "etcd: {election-timeout: 400}\n",
         "4:26: etcd refuses this: election-timeout must be at least 5 times heartbeat-interval\n"},
        {ETCD "etcd: {heartbeat-interval: 0}\n",
         "4:28: etcd refuses this: heartbeat-interval must be at least 1 ms\n"},
        {ETCD "etcd: {election-timeout: 1000, election_timeout: 1s..2s}\n",
         "4:32: `election_timeout` and `election-timeout` set the same thing (remove one of "
         "them)\n"},
        {HEAD "system: kubernetes\nkubernetes: {leaseDuration: 20s, leader-elect-lease-duration: "
              "15s}\n",
         "4:34: `leader-elect-lease-duration` and `leaseDuration` set the same thing "
         "(remove one of them)\n"},
        {HEAD "system: Redis-Sentinel\n",
         "3:9: unknown system `Redis-Sentinel` (the name in Conclave is `redis_sentinel`)\n"},
        {HEAD "system: redis\n",
         "3:9: unknown system `redis` (the name in Conclave is `redis_sentinel`; "
         "for an application's lock, write `redis_lock`)\n"},
        {HEAD "system: redis_lock\nfaults: [{at: 1s, kill: redis}]\n",
         "4:25: unknown node or region `redis` (write `store`)\n"},
        {HEAD "system: k8s\n",
         "3:9: unknown system `k8s` (the name in Conclave is `kubernetes`)\n"},
        {ETCD "etcd: {pre-vote: maybe}\n", "4:18: `maybe` must be true or false\n"},
        {ETCD "raft: {pre_vote: true}\n", "4:1: these are options of `raft`, but this scenario "
                                          "runs `etcd` (write them under `etcd`)\n"},
        {RAFT "etcd: {election-timeout: 1000}\n",
         "4:1: these are settings of `etcd`, but this scenario runs another system (write `system: "
         "etcd`)\n"},
        {ETCD "algorithm: raft\n",
         "3:1: `system` and `algorithm` are set here (remove one of them)\n"},
        {HEAD "system: etdc\n", "3:9: unknown system `etdc` (did you mean `etcd`?)\n"},
        {HEAD "system: etcd new\n",
         "3:9: `etcd` has no version `new` (the versions are 3.4 to 3.7)\n"},
        {HEAD "system: mongodb\nmongodb: {heartbeatTimeoutSecs: 0.5}\n",
         "4:33: mongodb refuses this: heartbeatTimeoutSecs must be a whole number\n"},
        {HEAD "system: kubernetes\nkubernetes: {leaseDuration: 3, renewDeadline: 4}\n",
         "4:29: kubernetes refuses this: leaseDuration must be greater than renewDeadline\n"},
        {HEAD "system: kubernetes\nkubernetes: {renew_deadline: 90s}\n",
         "3:9: `leader-elect-lease-duration`: must be greater than renew_deadline (Conclave's "
         "model of kubernetes has this limit)\n"},
        {HEAD "system: kubernetes\nkubernetes: {enforce_deadline: false}\n",
         "4:32: `enforce_deadline`: must be true for client-go; `algorithm: lease` can simulate "
         "other clients (Conclave's model of kubernetes has this limit)\n"},
        {HEAD "system: kubernetes\nkubernetes: {validate: false, enforce_deadline: false}\n",
         "4:24: `validate`: must be true; to turn it off, use `algorithm` instead of `system` "
         "(Conclave's model of kubernetes has this limit)\n"},
        {"duration: 1m\nsystem: kubernetes\ncluster: {nodes: 3, overrides: {n1: {lease.validate: "
         "false}}}\n",
         "3:54: `validate`: must be true; to turn it off, use `algorithm` instead of `system` "
         "(Conclave's model of kubernetes has this limit)\n"},
        {HEAD "system: zookeeper\nzookeeper: {fastleader.maxNotificationInterval: 9}\n",
         "4:49: `fastleader.maxNotificationInterval`: must not be shorter than "
         "fastleader.minNotificationInterval (Conclave's model of zookeeper has this limit)\n"},
        {HEAD "algorithm: etcd\n", "3:12: unknown algorithm `etcd` (write `system: etcd`)\n"},
    };
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        char report[REPORT_MAX];
        report_errors(table[i].text, strlen(table[i].text), NULL, NULL, 0, report);
        cr_expect_str_eq(report, table[i].report, "%s--- said: %s", table[i].text, report);
    }
}

/* The names of the settings have dots, as in Kafka. */
Test(system, a_new_system_needs_one_file_and_no_code)
{
    char folder[] = "/tmp/conclave-XXXXXX", path[64];
    cr_assert_not_null(mkdtemp(folder));
    (void) snprintf(path, sizeof path, "%s/cockroach.yaml", folder);
    FILE *file = fopen(path, "w");
    cr_assert_not_null(file);
    (void) fputs("system: cockroach\nalgorithm: raft\nsettings:\n"
                 "  raft.tick.interval: {unit: ms, default: 500}\n"
                 "  raft.election.ticks: {default: 4}\n"
                 "options:\n  heartbeat_interval: \"{2 * raft.tick.interval}\"\n"
                 "  election_timeout: \"{raft.election.ticks * raft.tick.interval}..{2 * "
                 "raft.election.ticks * raft.tick.interval}\"\n",
                 file);
    (void) fclose(file);
    static const char text[] = HEAD "system: ./cockroach.yaml\n"
                                    "cockroach: {raft.tick.interval: 200}\n";
    const struct override ticks = {"cockroach.raft.election.ticks", "10"};
    struct source source = {"", text, sizeof text - 1};
    char name[64];
    (void) snprintf(name, sizeof name, "%s/test.yaml", folder);
    source.name = name;
    struct diagnostics diagnostics = {0};
    struct document *document = document_open(&source, &diagnostics);
    struct scenario *scenario = document_scenario(document, NULL, &ticks, 1, NULL, &diagnostics);
    diagnostics_print(&diagnostics, stderr);
    cr_assert_not_null(scenario);
    struct reading plain = read_right(
        RAFT "raft: {heartbeat_interval: 400ms, election_timeout: 2s..4s}\n", NULL, NULL, 0);
    cr_expect_eq(memcmp(scenario->config, plain.scenario->config, scenario->algorithm->config_size),
                 0);
    cr_expect_not_null(strstr(scenario->inputs, "cockroach.yaml"));
    cr_expect_str_eq(scenario->system, "cockroach");
    reading_close(&plain);
    scenario_free(scenario);
    document_free(document);
    cr_expect_eq(unlink(path), 0);
    cr_expect_eq(rmdir(folder), 0);
}

Test(system, the_settings_of_kafka_have_dots)
{
    const struct override fetch = {"kafka.controller.quorum.fetch.timeout.ms", "3000"};
    struct reading r = read_right(HEAD "system: kafka\n", NULL, &fetch, 1);
    struct reading plain = read_right(
        HEAD "algorithm: kraft\nkraft: {fetch_timeout: 3s, stop_delay: 200ms, connections: true, "
             "millisecond_clock: true, request_failures: true, update_voter: true, "
             "handling_time: 0ms..10ms}\n",
        NULL, NULL, 0);
    cr_assert_eq(r.scenario->algorithm, plain.scenario->algorithm);
    cr_expect_eq(
        memcmp(r.scenario->config, plain.scenario->config, r.scenario->algorithm->config_size), 0);
    reading_close(&r);
    reading_close(&plain);
}

Test(system, a_version_between_two_others_is_like_the_older_one)
{
    expect_same(HEAD "system: kafka 3.8\n", NULL, NULL, 0, HEAD "system: kafka 3.7\n");
    expect_same(HEAD "system: consul 1.21\n", NULL, NULL, 0, HEAD "system: consul 1.20\n");
}

Test(system, kafka_4_2_and_4_3_begin_an_epoch_again_only_with_voters_that_do_not_fetch)
{
    const char *rule = HEAD "system: kafka 4.1\nkafka: {begin_epoch_to_all: false}\n";
    expect_same(HEAD "system: kafka 4.2\n", NULL, NULL, 0, rule);
    expect_same(HEAD "system: kafka 4.3\n", NULL, NULL, 0, rule);
    expect_same(HEAD "system: kafka 4.9\n", NULL, NULL, 0, rule);
}

Test(system, a_new_version_does_not_change_a_scenario_without_a_version)
{
    expect_same(HEAD "system: kafka\n", NULL, NULL, 0, HEAD "system: kafka 4.1\n");
}

Test(system, one_multiplier_of_consul_sets_all_timeouts)
{
    expect_same(
        HEAD "system: consul\nconsul: {raft_multiplier: 3}\n", NULL, NULL, 0,
        HEAD "algorithm: hashicorp_raft\nhashicorp_raft: {autopilot: true, heartbeat_timeout: 3s, "
             "election_timeout: 3s, leader_lease_timeout: 1500ms, pre_vote: true}\n");
    expect_same(
        HEAD "system: consul\nconsul: {raft_prevote_disabled: true}\n", NULL, NULL, 0,
        HEAD "algorithm: hashicorp_raft\nhashicorp_raft: {autopilot: true, heartbeat_timeout: 5s, "
             "election_timeout: 5s, leader_lease_timeout: 2500ms, pre_vote: false}\n");
}

Test(system, zero_is_the_default_of_nomad)
{
    expect_same(HEAD "system: nomad\nnomad: {raft_multiplier: 0}\n", NULL, NULL, 0,
                HEAD "system: nomad\n");
}

Test(system, a_setting_of_zookeeper_selects_the_old_controller_of_kafka)
{
    const struct override session = {"kafka.zookeeper.session.timeout.ms", "60000"};
    struct reading r = read_right(HEAD "system: kafka\n", NULL, &session, 1);
    cr_expect_str_eq(r.scenario->algorithm->name, "kafka_controller");
    expect_same(HEAD "system: kafka\nkafka: {zookeeper.session.timeout.ms: 60000}\n", NULL, NULL, 0,
                HEAD "algorithm: kafka_controller\nkafka_controller: {session_timeout: 40s}\n");
    reading_close(&r);
}

Test(system, priorities_of_mongodb_are_those_of_its_configuration)
{
    struct reading r = read_right("duration: 30s\nsystem: mongodb\ncluster: {nodes: 4, priorities: "
                                  "{n1: 0, n2: 0.5, n3: 2}}\n",
                                  NULL, NULL, 0);
    const int32_t *priorities = r.scenario->priorities;
    cr_expect_lt(priorities[0], 0); /* never leads */
    cr_expect_geq(priorities[1], 0);
    cr_expect_lt(priorities[1], priorities[3]); /* the default is 1 */
    cr_expect_lt(priorities[3], priorities[2]);
    reading_close(&r);
    expect_same(
        HEAD "system: mongodb\nmongodb: {electionTimeoutMillis: 5000, catchUpTimeoutMillis: "
             "-1, heartbeat_interval: 1s}\n",
        NULL, NULL, 0,
        HEAD "algorithm: mongodb\nmongodb: {election_timeout: 5s, heartbeat_interval: 1s, "
             "keep_sync_source: true, update_position_timeout: 30s, close_on_timeout: true}\n");
}

Test(system, a_setting_can_have_the_name_of_the_configuration_file)
{
    expect_same(
        HEAD "system: kubernetes\nkubernetes: {leaseDuration: 1m30s, renewDeadline: 60}\n", NULL,
        NULL, 0,
        HEAD
        "algorithm: lease\nlease: {lease_duration: 90s, renew_deadline: 60s, round_robin: true, "
        "redial: true, validate: true}\n");
}

Test(system, a_file_with_values_of_the_wrong_kind_is_refused)
{
    static const struct {
        const char *text, *message; /* NULL: the file is right */
    } table[] = {
        {"system: own\nalgorithm: raft\nversions: [\"1\"]\n", NULL},
        {"system: own\nalgorithm: raft\nsetings: {}\n", "unknown key `setings`"},
        {"import: {parts: etcd}\n", "unknown key `parts`"},
        {"system: own\noptions: {quorum: [1]}\n", "expected a value, found a list"},
        {"system: own\nversions: 3\n", "expected a list with at least one entry"},
        {"settings: {a: 5}\n", "expected a mapping of keys, found a single value"},
        {"settings: {a: {default: {}}}\n", "expected a mapping with at least one entry"},
        {"settings: {a: {unit: [ms]}}\n", "expected a text, found a list"},
        {"settings: 5\n", "expected a mapping with at least one entry"},
        {"refuses: [{if: [a]}]\n", "expected a text, found a list"},
        {"terms: {leader: active controller, term: epoch}\n", NULL},
        {"terms: {leeder: primary}\n", "unknown key `leeder`"},
        {"terms: {leader: \"%s\"}\n", "`%s` should be a word of at most 31 letters"},
        {"recovery: [{after: a, recognise: b, do: c, source: d}]\n", NULL},
        {"recovery: [{after: a, do: [b, c]}]\n", NULL},
        {"recovery: [{after: a, do: [b, [c]]}]\n", "expected a text, found a list"},
        {"recovery: [{recognise: {say: a, run: [b]}, do: [c, {say: d, warning: e}]}]\n", NULL},
        {"recovery: [{do: [{run: [b]}]}]\n", "this step lacks the key `say`"},
        {"recovery: [{do: {say: a, run: b}}]\n", "expected a list with at least one entry"},
        {"recovery: [{do: []}]\n", "expected a list with at least one entry"},
        {"placeholders: {HOST: [a]}\n", "expected a text, found a list"},
        {"recovery: [{recognize: b}]\n", "unknown key `recognize`"},
        {"recovery: {after: a}\n", "expected a list of entries, found a mapping"},
        {"[]\n", "expected a mapping of keys, found a list"},
    };
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        struct arena arena = {0};
        struct diagnostics diagnostics = {0};
        struct reader r = {.arena = &arena, .diagnostics = &diagnostics};
        const struct source source = {"own.yaml", table[i].text, strlen(table[i].text)};
        const struct yaml *file = yaml_read(&arena, &source, 0, &diagnostics);
        cr_assert_not_null(file);
        cr_expect_eq(system_has_shape(&r, file), table[i].message == NULL, "%s", table[i].text);
        if (table[i].message != NULL && diagnostics.count > 0)
            cr_expect_str_eq(diagnostics.items[0].message, table[i].message);
        diagnostics_clear(&diagnostics);
        arena_free(&arena);
    }
}

Test(system, every_system_runs_with_its_defaults_in_every_version)
{
    unsigned count = 0;
    for (size_t i = 0; shipped_systems[i] != NULL; i += 2) {
        struct arena arena = {0};
        struct diagnostics diagnostics = {0};
        struct reader r = {.arena = &arena, .diagnostics = &diagnostics};
        struct system system;
        cr_assert(system_read_shipped(&r, shipped_systems[i], &system), "%s", shipped_systems[i]);
        cr_expect_str_eq(system.name, shipped_systems[i]);
        cr_expect_str_eq(system_called(&r, system.name), system.name);
        const struct yaml *versions = yaml_find(system.file, "versions", NULL);
        for (uint32_t k = 0; k <= (versions != NULL ? versions->count : 0); k++, count++) {
            char text[256];
            (void) snprintf(text, sizeof text, HEAD "system: %s %s\n", system.name,
                            k > 0 ? versions->entries[k - 1].value->text : "");
            struct reading reading = read_right(text, NULL, NULL, 0);
            reading_close(&reading);
        }
        arena_free(&arena);
    }
    cr_expect_geq(count, 5);
}

Test(system, every_setting_can_be_calculated_from_the_options)
{
    for (size_t i = 0; shipped_systems[i] != NULL; i += 2) {
        struct arena arena = {0};
        struct diagnostics diagnostics = {0};
        struct reader r = {.arena = &arena, .diagnostics = &diagnostics};
        struct system system;
        cr_assert(system_read_shipped(&r, shipped_systems[i], &system));
        const struct yaml *settings = yaml_find(system.file, "settings", NULL);
        for (uint32_t k = 0; settings != NULL && k < settings->count; k++) {
            const char *name = settings->entries[k].key->text;
            const struct yaml *options = yaml_find(system.file, "options", NULL);
            bool back = yaml_find(settings->entries[k].value, "from", NULL) != NULL;
            char same[128];
            (void) snprintf(same, sizeof same, "{%s}", name);
            for (uint32_t o = 0; o < options->count; o++)
                back |= options->entries[o].value->kind == YAML_SCALAR
                        && strcmp(options->entries[o].value->text, same) == 0;
            cr_expect(back, "%s: %s", system.name, name);
        }
        arena_free(&arena);
    }
}

Test(system, a_value_with_another_effect_gets_a_warning)
{
    static const struct {
        const char *text, *remark; /* NULL: none */
    } table[] = {
        {ETCD "etcd: {heartbeat-interval: 150, election-timeout: 1000}\n",
         "etcd uses 900 ms for `election-timeout: 1000`"},
        {ETCD "etcd: {heartbeat-interval: 100, election-timeout: 1000}\n", NULL},
        {HEAD "system: curator\ncurator: {sessionTimeoutMs: 60000}\n",
         "curator uses 40000 ms for `sessionTimeoutMs: 60000`"},
        {HEAD "system: zookeeper\nzookeeper: {tickTime: 3000, syncLimit: 2}\n", NULL},
        {HEAD "system: keepalived\nkeepalived: {advert_int: 60, version: 3}\n",
         "keepalived uses 40.95s for `advert_int: 60`"},
        {HEAD "system: keepalived\nkeepalived: {advert_int: 1.5}\n",
         "keepalived uses 2 s for `advert_int: 1.5`"},
        {HEAD "system: consul 1.7\n",
         "Conclave does not know consul 1.7, and uses the rules of 1.19"},
        {HEAD "system: etcd 4\n", "Conclave does not know etcd 4, and uses the rules of 3.7"},
        {HEAD "system: mongodb 7.0\n", "Conclave uses the same rules for all versions of mongodb"},
        {HEAD "system: vault 2.0\nvault: {performance_multiplier: 200}\n", NULL},
        {HEAD "system: mongodb\nmongodb: {electionTimeoutMillis: 500}\n", NULL},
    };
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        struct reading r = read_right(table[i].text, NULL, NULL, 0);
        const struct remark *remark = scenario_remarks(r.scenario);
        cr_expect_eq(remark == NULL, table[i].remark == NULL, "%s", table[i].text);
        if (remark != NULL && table[i].remark != NULL)
            cr_expect_str_eq(remark->text, table[i].remark);
        reading_close(&r);
    }
}

/* ---- Formulas -------------------------------------------------------------------------------- */

static bool find_ms(void *, const char *name, size_t length, struct formula_value *value)
{
    *value = (struct formula_value){FORMULA_TIME, 7 * MILLISECOND, NULL};
    return length == 3 && memcmp(name, "a-b", 3) == 0;
}

Test(formula, a_formula_calculates_with_whole_times)
{
    static const struct {
        const char *text, *result; /* or what is wrong */
    } table[] = {
        {"{a-b}", "7ms"},
        {"{2 * (a-b + 1ms)}..{a-b / 2}", "16ms..3.5ms"},
        {"{20ms / a-b}", "2"},
        {"{a-b - 9ms}", "-2ms"},
        {"plain", "plain"},
        {"{max(2ms, min(a-b, 5ms))}", "5ms"},
        {"{if(a-b is long, 1s, 2s)}", "`is` compares only words"},
        {"{if(a-b, 1s, 2s)}", "a choice has the form if(name is word, a, b)"},
        {"{a-b + 1}", "a time and a plain number cannot be combined like this"},
        {"{not a-b}", "`not` needs true or false"},
        {"{a-c}", "a formula has an unknown name"},
        {"{1 / 0}", "a formula divides by zero"},
        {"{a-b * 9000000000000000000}", "the result of a formula is too large"},
        {"{(a-b}", "a formula lacks a closing parenthesis"},
        {"{a-b", "a formula lacks its closing brace"},
    };
    const struct formula_names names = {find_ms, NULL};
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        struct arena arena = {0};
        const char *why;
        const char *result = formula_fill(&arena, table[i].text, &names, &why);
        cr_expect_str_eq(result != NULL ? result : why, table[i].result, "%s", table[i].text);
        arena_free(&arena);
    }
}

Test(formula, a_comparison_needs_two_values_of_the_same_kind)
{
    const struct formula_names names = {find_ms, NULL};
    const char *why;
    cr_expect(formula_is_true("a-b <= 7ms", &names, &why));
    cr_expect_not(formula_is_true("a-b < 7ms", &names, &why));
    cr_expect(formula_is_true("2 * a-b > 13ms", &names, &why));
    cr_expect_null(why);
    cr_expect_not(formula_is_true("a-b > 1", &names, &why));
    cr_expect_not_null(why);
    cr_expect_not(formula_is_true("a-b", &names, &why));
    cr_expect_not_null(why);
}
