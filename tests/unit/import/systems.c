/* Configurations of the other systems, as people have them. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/unit/import/importing.h"

Test(kubernetes, flags_of_a_deployment_count)
{
    struct imported i = import_files(SAMPLE("operator.yaml"));
    expect_lines(&i, "system: kubernetes\n", "leader-elect-lease-duration: 60s  ", "nodes: 3  ",
                 "# operator.yaml:13\n", "# operator.yaml:20\n");
    imported_free(&i);
}

Test(kubernetes, pods_of_a_list_are_the_members)
{
    struct imported i = import_files(SAMPLE("scheduler-pods.yaml"));
    expect_lines(&i, "nodes: 2  ", "kubernetes.leader-elect-lease-duration: 20s  ");
    expect_notes(&i, "the members' configurations conflict");
    imported_free(&i);
}

Test(kubernetes, the_configuration_of_the_scheduler_needs_the_number_of_nodes)
{
    struct imported i = import_files(SAMPLE("scheduler-config.yaml"));
    expect_refused(&i, "--nodes 3");
    i = import_with((struct import_request){.nodes = 3}, SAMPLE("scheduler-config.yaml"),
                    (const char *) NULL);
    expect_lines(&i, "leader-elect-lease-duration: 30s  ", "leader-elect-renew-deadline: 20s  ",
                 "leader-elect-retry-period: 4s  ");
    imported_free(&i);
}

Test(kubernetes, a_lease_that_the_library_refuses_is_refused)
{
    struct imported i = import_text("p.yaml",
                                    "spec: {replicas: 2}\nargs:\n"
                                    "- --leader-elect-lease-duration=10s\n",
                                    (struct import_request){0});
    expect_refused(&i, "p.yaml:3: kubernetes refuses this: leader-elect-lease-duration must be");
}

Test(kubernetes, without_an_election_there_is_nothing_to_simulate)
{
    struct imported i = import_text("p.yaml", "args:\n- --leader-elect=false\n",
                                    (struct import_request){.nodes = 3});
    expect_refused(&i, "p.yaml:2: with `leader-elect: false`, this kubernetes takes part in no");
}

Test(mongodb, both_shells_print_the_same_set)
{
    struct imported i = import_files(SAMPLE("rs-conf-mongosh.txt"));
    expect_lines(&i, "system: mongodb\n", "nodes: 3  ", "electionTimeoutMillis: 5000  ",
                 "db1.example.net, db3.example.net, db2.example.net", "n1: 2  ", "n2: 0.5  ",
                 "arbiters: 1  ");
    imported_free(&i);
    i = import_files(SAMPLE("rs-conf-mongo.txt"));
    expect_lines(&i, "nodes: 3  ", "mongo1, mongo2, mongo4", "n3: 0  ",
                 "catchUpTimeoutMillis: 60000  ");
    expect_notes(&i, "rs-conf-mongo.txt:23: note: this member has no vote");
    imported_free(&i);
}

Test(zookeeper, observers_do_not_vote)
{
    struct imported i = import_files(SAMPLE("zoo.cfg"));
    expect_lines(&i, "nodes: 3  ", "tickTime: 2000  ", "syncLimit: 5  ", "# zoo.cfg:6\n");
    expect_notes(&i, "zoo.cfg:13: note: this member has no vote");
    imported_free(&i);
}

Test(zookeeper, missing_lines_mean_what_the_server_does)
{
    static const char servers[] = "server.1=a:2888:3888\nserver.2=b:2888:3888\n"
                                  "server.3=c:2888:3888\nsyncLimit=5\n";
    char text[256];
    (void) snprintf(text, sizeof text, "%sinitLimit=10\n", servers);
    struct imported i = import_text("zoo.cfg", text, (struct import_request){0});
    expect_lines(&i, "tickTime: 3000  ", "# without this line", "zoo.cfg:1: a, b, c\n");
    imported_free(&i);
    i = import_text("zoo.cfg", servers, (struct import_request){0});
    expect_refused(&i, "zookeeper does not start without `initLimit`");
}

Test(zookeeper, an_image_has_defaults_of_its_own)
{
    struct imported i = import_files(SAMPLE("zoo-compose.yaml"));
    expect_lines(&i, "nodes: 3  ", "syncLimit: 4  ", "initLimit: 5  ", "# default of the image");
    imported_free(&i);
}

Test(kafka, controllers_and_zookeeper_are_two_systems)
{
    struct imported i = import_files(SAMPLE("server.properties"));
    expect_lines(&i, "system: kafka\n", "kafka1, kafka2, kafka3",
                 "controller.quorum.election.timeout.ms: 1500 ");
    imported_free(&i);
    i = import_with((struct import_request){.nodes = 3}, SAMPLE("server-zookeeper.properties"),
                    (const char *) NULL);
    expect_lines(&i, "system: kafka_zookeeper\n", "zookeeper.session.timeout.ms: 6000  ");
    imported_free(&i);
}

Test(hashicorp, hcl_and_json_say_the_same)
{
    struct imported i = import_files(SAMPLE("consul.hcl"));
    expect_lines(&i, "system: consul\n", "nodes: 5  ", "raft_multiplier: 1  ", "# consul.hcl:8\n");
    imported_free(&i);
    i = import_files(SAMPLE("consul.json"));
    expect_refused(&i, "consul.json:6: ", "addresses to join is not a member list");
    i = import_with((struct import_request){.nodes = 3}, SAMPLE("consul.json"),
                    (const char *) NULL);
    expect_lines(&i, "system: consul\n", "nodes: 3  ", "raft_multiplier: 2  ", "# consul.json:7\n");
    imported_free(&i);
    i = import_files(SAMPLE("nomad.hcl"));
    expect_lines(&i, "system: nomad  ", "nodes: 3  ", "# nomad.hcl:6\n");
    imported_free(&i);
    i = import_files(SAMPLE("vault.hcl"));
    expect_lines(&i, "system: vault\n", "nodes: 3  ", "performance_multiplier: 1  ");
    imported_free(&i);
}

Test(sentinel, a_unit_is_ignored_as_sentinel_does)
{
    struct imported i = import_files(SAMPLE("sentinel.conf"));
    expect_lines(&i, "system: redis_sentinel\n", "nodes: 3  ", "quorum: 2  ", "sentinels: 3  ",
                 "down-after-milliseconds: 5  ");
    expect_notes(&i, "sentinel.conf:6: note: redis_sentinel reads `5s` as 5 ms");
    imported_free(&i);
}

#define WATCHED                                                                                    \
    "sentinel monitor m 10.0.0.1 6379 2\nsentinel known-replica m 10.0.0.2 6379\n"                 \
    "sentinel known-replica m 10.0.0.3 6380\n"

Test(sentinel, a_replica_with_port_0_is_no_server)
{
    struct imported i
        = import_text("sentinel.conf", WATCHED "sentinel known-replica m 10.0.0.9 0\n",
                      (struct import_request){0});
    expect_lines(&i, "nodes: 3  ");
    imported_free(&i);
}

Test(sentinel, a_note_does_not_call_redis_servers_voters)
{
    struct imported i = import_text("sentinel.conf", WATCHED, (struct import_request){.nodes = 2});
    expect_notes(&i, "this lists 3 Redis servers, but --nodes says 2");
    imported_free(&i);
}

Test(patroni, times_that_patroni_changes_are_named)
{
    const struct import_request three = {.nodes = 3};
    struct imported i = import_with(three, SAMPLE("patroni.yml"), (const char *) NULL);
    expect_lines(&i, "system: patroni\n", "ttl: 30  ", "retry_timeout: 60  ");
    expect_notes(&i, "patroni uses 14 s for `retry_timeout: 60`",
                 "patroni uses 1 s for `loop_wait: 10`");
    imported_free(&i);
    i = import_with(three, SAMPLE("show-config.txt"), (const char *) NULL);
    expect_lines(&i, "ttl: 40  ", "loop_wait: 5  ", "failsafe_mode: true  ");
    imported_free(&i);
}

Test(patroni, failover_priority_becomes_a_priority_that_is_one_lower)
{
    static const struct {
        const char *tags, *line; /* NULL: the default */
    } cases[] = {{"failover_priority: 5", "n1: 4  "},
                 {"failover_priority: 0", "n1: -1  "},
                 {"failover_priority: -3", "n1: -1  "},
                 {"failover_priority: 0, nofailover: false", NULL},
                 {"failover_priority: high", NULL}};
    for (size_t k = 0; k < sizeof cases / sizeof *cases; k++) {
        char text[128];
        (void) snprintf(text, sizeof text, "scope: a\nrestapi: {listen: b}\ntags: {%s}\n",
                        cases[k].tags);
        struct imported i = import_text("patroni.yml", text, (struct import_request){.nodes = 3});
        if (cases[k].line != NULL)
            expect_lines(&i, cases[k].line);
        else
            cr_expect_null(strstr(i.scenario, "priorities:"), "%s", cases[k].tags);
        imported_free(&i);
    }
}

Test(patroni, a_version_without_failover_priority_says_why_it_drops_the_tag)
{
    struct imported i = import_text(
        "patroni.yml", "scope: a\nrestapi: {listen: b}\ntags: {failover_priority: 5}\n",
        (struct import_request){.nodes = 3, .system = "patroni 3.1"});
    cr_expect_null(strstr(i.scenario, "priorities:"));
    cr_expect_not_null(strstr(i.messages, "it needs patroni 3.2"), "%s", i.messages);
    imported_free(&i);
}

Test(kubernetes, the_scenario_settles_long_enough_for_a_silent_connection)
{
    struct imported i = import_text(
        "a.yaml", "kind: KubeSchedulerConfiguration\nleaderElection: {leaderElect: true}\n",
        (struct import_request){.nodes = 3});
    expect_lines(&i, "settle: 3m");
    imported_free(&i);
}

Test(keepalived, the_others_are_listed_and_the_priority_is_its_own)
{
    struct imported i = import_files(SAMPLE("keepalived.conf"));
    expect_lines(&i, "system: keepalived\n", "nodes: 3  ", "n1: 150  ", "advert_int: 2  ",
                 "this one, 192.168.1.12, 192.168.1.13", "crash: leader");
    imported_free(&i);
}

Test(keepalived, bad_values_and_useless_words_are_named)
{
    struct imported i = import_text("k.conf",
                                    "vrrp_instance V {\n state MASTER\n nopreempt\n"
                                    " advert_int 1s\n priority 150\n}\n",
                                    (struct import_request){.nodes = 2});
    expect_lines(&i, "advert_int: 1  ", "n1: 150  ");
    expect_notes(&i, "k.conf:3: note: keepalived ignores `nopreempt`, because of `state MASTER`",
                 "k.conf:4: note: keepalived does not understand `advert_int: 1s`");
    cr_expect_null(strstr(i.scenario, "nopreempt"));
    imported_free(&i);
}

Test(curator, settings_need_no_file)
{
    static const char *const set[] = {"sessionTimeoutMs=60000", NULL};
    struct imported i
        = import_with((struct import_request){.system = "curator", .set = set, .set_count = 1},
                      (const char *) NULL);
    expect_lines(&i, "system: curator\n", "sessionTimeoutMs: 60000  ", "# --set\n", "nodes: 3  ");
    expect_notes(&i, "curator uses 40000 ms for `sessionTimeoutMs: 60000`");
    imported_free(&i);
}

Test(systems, no_secret_of_a_sample_is_ever_shown)
{
    static const char *const files[]
        = {SAMPLE("operator.yaml"),  SAMPLE("zoo.cfg"),       SAMPLE("server.properties"),
           SAMPLE("consul.hcl"),     SAMPLE("consul.json"),   SAMPLE("nomad.hcl"),
           SAMPLE("vault.hcl"),      SAMPLE("sentinel.conf"), SAMPLE("patroni.yml"),
           SAMPLE("keepalived.conf")};
    for (size_t k = 0; k < sizeof files / sizeof *files; k++) {
        struct imported i
            = import_with((struct import_request){.nodes = 3}, files[k], (const char *) NULL);
        cr_assert(i.good, "%s", i.messages);
        cr_expect_null(strstr(i.scenario, "sesame"), "%s", i.scenario);
        cr_expect_null(strstr(i.messages, "sesame"), "%s", i.messages);
        imported_free(&i);
    }
}

Test(mongodb, the_output_of_another_command_is_recognised)
{
    struct imported i = import_text("s.txt",
                                    "{ set: 'rs0', members: [ { _id: 0, name: 'a:27017',"
                                    " stateStr: 'PRIMARY' } ] }\n",
                                    (struct import_request){0});
    expect_refused(&i,
                   "s.txt:1: this is the output of rs.status(); import the output of rs.conf()");
}

Test(keepalived, two_files_that_list_each_other_are_two_members)
{
    static const char form[]
        = "vrrp_instance V {\n priority %d\n unicast_peer {\n  10.0.0.%d\n }\n}\n";
    char text[256];
    (void) snprintf(text, sizeof text, form, 150, 2);
    const char *first = scratch_file("a.conf", text);
    (void) snprintf(text, sizeof text, form, 100, 1);
    const char *second = scratch_file("b.conf", text);
    struct imported i = import_files(first, second);
    expect_lines(&i, "nodes: 2  ", "n1: 100  ", "n2: 150  ");
    cr_expect_null(strstr(i.messages, "note"), "%s", i.messages);
    imported_free(&i);
    scratch_remove(first);
    scratch_remove(second);
}

Test(kafka, brokers_that_are_no_controllers_do_not_count)
{
    struct imported i = import_text(
        "compose.yaml",
        "services:\n  c1:\n    environment: {KAFKA_NODE_ID: 1, KAFKA_PROCESS_ROLES: controller,\n"
        "      KAFKA_CONTROLLER_QUORUM_VOTERS: '1@c1:9093,2@c2:9093,3@c3:9093'}\n  b4:\n"
        "    environment: {KAFKA_NODE_ID: 4, KAFKA_PROCESS_ROLES: broker,\n"
        "      KAFKA_CONTROLLER_QUORUM_VOTERS: '1@c1:9093,2@c2:9093,3@c3:9093'}\n",
        (struct import_request){0});
    expect_lines(&i, "nodes: 3  ", "c1, c2, c3");
    imported_free(&i);
}

Test(keepalived, fractions_names_and_priorities_mean_what_keepalived_makes_of_them)
{
    const struct import_request two = {.nodes = 2};
    struct imported i
        = import_text("k.conf", "vrrp_instance V {\n priority 300\n advert_int 1.5\n}\n", two);
    expect_lines(&i, "advert_int: 2  ");
    expect_notes(&i, "k.conf:2: note: keepalived does not understand this priority",
                 "k.conf:3: note: keepalived rounds `advert_int: 1.5` to 2");
    imported_free(&i);
    i = import_text("k.conf", "$ADV=0.5\nvrrp_instance V {\n version 3\n advert_int $ADV\n}\n",
                    two);
    expect_lines(&i, "advert_int: 0.5  ", "version: 3  ");
    imported_free(&i);
}

Test(hashicorp, a_block_can_stand_on_one_line)
{
    static const char form[]
        = "server = true\nbootstrap_expect = 3\nperformance { raft_mul%siplier = %d }\n";
    char text[256];
    (void) snprintf(text, sizeof text, form, "t", 15);
    struct imported i = import_text("c.hcl", text, (struct import_request){0});
    expect_refused(&i, "c.hcl:3: consul refuses this: raft_multiplier must be at most 10");
    (void) snprintf(text, sizeof text, form, "", 1);
    i = import_text("c.hcl", text, (struct import_request){0});
    expect_refused(&i, "c.hcl:3: consul does not start", "did you mean `raft_multiplier`?");
}

Test(keepalived, a_tracked_script_keeps_its_negative_weight)
{
    struct imported i = import_text("k.conf",
                                    "vrrp_script c {\n interval 2\n weight -60\n}\n"
                                    "vrrp_instance V {\n virtual_router_id 5\n"
                                    " track_script { c }\n}\n",
                                    (struct import_request){.nodes = 2});
    expect_lines(&i, "track_script: true  ", "script.interval: 2  ", "script.weight: -60  ");
    imported_free(&i);
}
