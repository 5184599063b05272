/* Configurations of etcd, in all places where people keep them. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/unit/import/importing.h"

Test(etcd, its_file_becomes_a_scenario_with_the_place_of_each_value)
{
    struct imported i = import_files(SAMPLE("etcd.conf.yml"));
    expect_lines(&i, "system: etcd\n", "heartbeat-interval: 250  ", "# etcd.conf.yml:10\n",
                 "election-timeout: 1250  ", "# etcd.conf.yml:13\n", "nodes: 3  ",
                 "# etcd.conf.yml:20: infra0, infra1, infra2\n", "kill: leader", "rolling_restart",
                 "isolate: leader", "disk_stall", "interval: 100ms");
    cr_expect_null(strstr(i.scenario, "downtime"), "only the user knows which outage is too long");
    expect_notes(&i, "etcd with 3 members: infra0, infra1, infra2\n",
                 "1250 ms    etcd.conf.yml:13\n", "true       default\n", "13 other keys");
    imported_free(&i);
}

Test(etcd, flags_and_variables_of_a_unit_file_count)
{
    struct imported i = import_files(SAMPLE("etcd.service"));
    expect_lines(&i, "heartbeat-interval: 200  ", "# etcd.service:8\n", "election-timeout: 2000  ",
                 "# etcd.service:10\n", "# etcd.service:13: s1, s2, s3\n");
    imported_free(&i);
}

Test(etcd, a_file_with_variables_counts)
{
    struct imported i = import_files(SAMPLE("etcd.env"));
    expect_lines(&i, "heartbeat-interval: 500  ", "election-timeout: 5000  ", "# etcd.env:5\n",
                 "nodes: 3  ");
    imported_free(&i);
}

Test(etcd, a_pod_has_its_flags_in_a_list)
{
    struct imported i = import_files(SAMPLE("etcd-pod.yaml"));
    expect_lines(&i, "heartbeat-interval: 100  ", "# etcd-pod.yaml:11\n",
                 "# etcd-pod.yaml:13: control-1, control-2, control-3\n");
    imported_free(&i);
}

Test(etcd, a_command_line_is_enough)
{
    struct imported i = import_text("etcd.sh",
                                    "#!/bin/sh\nexec etcd --name a -heartbeat-interval=150 \\\n"
                                    "  --initial-cluster 'a=http://h1:2380,a=http://h1:7001,"
                                    "b=http://h2:2380,c=http://h3:2380'\n",
                                    (struct import_request){0});
    expect_lines(&i, "heartbeat-interval: 150  ", "# etcd.sh:2\n", "nodes: 3  ",
                 "# etcd.sh:3: a, b, c\n");
    imported_free(&i);
}

Test(etcd, each_member_of_a_file_keeps_its_settings_and_contradictions_are_named)
{
    struct imported i = import_files(SAMPLE("etcd-compose.yaml"));
    expect_lines(&i, "nodes: 3  ", "n2:\n", "etcd.election-timeout: 3000  ",
                 "# etcd-compose.yaml:13\n");
    expect_notes(&i, "etcd-compose.yaml:13: note: the members' configurations conflict: "
                     "`election-timeout` is 1000 for n1, and 3000 for n2");
    imported_free(&i);
}

Test(etcd, no_secret_is_ever_shown)
{
    static const char *const files[]
        = {SAMPLE("etcd.conf.yml"), SAMPLE("etcd.env"), SAMPLE("etcd.service")};
    for (size_t k = 0; k < sizeof files / sizeof *files; k++) {
        struct imported i = import_files(files[k]);
        cr_assert(i.good);
        cr_expect_null(strstr(i.scenario, "sesame"), "%s", i.scenario);
        cr_expect_null(strstr(i.messages, "sesame"), "%s", i.messages);
        imported_free(&i);
    }
}

#define CLUSTER "initial-cluster: a=http://h1:2380,b=http://h2:2380,c=http://h3:2380\n"

Test(etcd, a_misspelt_key_means_the_default_and_this_is_said)
{
    struct imported i
        = import_text("e.yml", CLUSTER "election-timout: 5000\n", (struct import_request){0});
    expect_lines(&i, "system: etcd  ", "# with its defaults");
    expect_notes(&i, "e.yml:2: note: etcd ignores `election-timout`",
                 "Did you mean `election-timeout`?");
    imported_free(&i);
}

Test(etcd, what_etcd_refuses_is_refused_with_its_place)
{
    static const struct {
        const char *line, *message;
    } wrong[] = {
        {"election-timeout: 1000ms\n", "e.yml:2: etcd does not start: `election-timeout` needs a"},
        {"election-timeout: \"1000\"\n", "remove the quotes"},
        {"election-timeout: 300\n",
         "e.yml:2: etcd refuses this: election-timeout must be at least"},
        {"election-timeout: ${TIMEOUT}\n", "e.yml:2: `election-timeout` has a placeholder"},
        {"election-timeout: {{ .Values.timeout }}\n", "e.yml:2: `election-timeout` has a"},
    };
    for (size_t k = 0; k < sizeof wrong / sizeof *wrong; k++) {
        char text[512];
        (void) snprintf(text, sizeof text, "%s%s", CLUSTER, wrong[k].line);
        struct imported i = import_text("e.yml", text, (struct import_request){0});
        expect_refused(&i, wrong[k].message);
    }
}

Test(etcd, an_unknown_number_of_servers_names_the_option)
{
    struct imported i
        = import_text("e.yml", "listen-peer-urls: http://h1:2380\n", (struct import_request){0});
    expect_refused(&i, "does not say how many servers", "--nodes 3");
    i = import_text("e.yml", "listen-peer-urls: http://h1:2380\n",
                    (struct import_request){.nodes = 5});
    expect_lines(&i, "nodes: 5  ");
    imported_free(&i);
}

Test(etcd, settings_in_other_places_are_pointed_to)
{
    struct imported i
        = import_text("e.service", "[Service]\nExecStart=/usr/bin/etcd --config-file /etc/e.yml\n",
                      (struct import_request){0});
    expect_refused(&i, "e.service:2: etcd ignores all flags and variables beside this file");
    i = import_text(
        "e.service",
        "[Service]\nEnvironment=ETCD_ELECTION_TIMEOUT=2000\n"
        "ExecStart=/usr/bin/etcd --election-timeout=1000 --initial-cluster a=http://h:1\n",
        (struct import_request){0});
    expect_refused(&i, "e.service:3: etcd does not start: line 2 sets `election-timeout`, too");
}

Test(etcd, a_unit_and_the_file_with_its_variables_configure_one_member)
{
    const char *unit = scratch_file("etcd.service", "[Service]\n"
                                                    "EnvironmentFile=-/etc/default/etcd.env\n"
                                                    "ExecStart=/usr/bin/etcd --pre-vote=false\n");
    struct imported i = import_files(unit, SAMPLE("etcd.env"));
    expect_lines(&i, "nodes: 3  ", "heartbeat-interval: 500  ", "pre-vote: false  ");
    cr_expect_null(strstr(i.messages, "note: "), "%s", i.messages);
    imported_free(&i);

    struct imported other = import_files(SAMPLE("etcd.env"), unit);
    expect_lines(&other, "nodes: 3  ", "heartbeat-interval: 500  ", "pre-vote: false  ");
    imported_free(&other);
    scratch_remove(unit);
}
