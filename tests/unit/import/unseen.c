/* Kinds of input whose obvious reading is wrong. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/unit/import/importing.h"

static struct imported import_plain(const char *text)
{
    return import_text("input", text, (struct import_request){0});
}

Test(unseen, a_member_that_a_script_renames_is_one_member)
{
    struct imported i = import_plain("rs.initiate()\nc = rs.conf()\nc.members[0].host = 'a:1'\n"
                                     "rs.reconfig(c)\nrs.add('b:1')\nrs.add('c:1')\n");
    expect_lines(&i, "nodes: 3  ", ": a, b, c\n");
    imported_free(&i);
}

Test(unseen, a_member_that_a_loop_adds_is_any_number)
{
    struct imported i
        = import_plain("#!/bin/sh\nmongosh --eval 'rs.initiate()'\nfor h in $ALL; do\n"
                       "mongosh --eval \"rs.add('$h:27017')\"\ndone\n");
    expect_refused(&i, "input:4: this is mongodb, but it does not say how many");
}

Test(unseen, members_with_placeholders_keep_their_priorities_or_these_are_named)
{
    struct imported i = import_plain(
        "rs.initiate({members: [{host: '$A'}, {host: '$B'},\n{host: '$C', priority: 2}]})\n");
    expect_lines(&i, "nodes: 3  ", "n3: 2  ");
    imported_free(&i);
    i = import_text("input", "rs.initiate({members: [{host: '$A',\npriority: 2}]})\n",
                    (struct import_request){.nodes = 3});
    expect_notes(&i, "input:2: note: this line names `priority`");
    imported_free(&i);
}

Test(unseen, each_group_of_citus_has_its_own_election)
{
#define MEMBER(name, group)                                                                        \
    "  " name ": {image: patroni, environment: {PATRONI_SCOPE: s, PATRONI_CITUS_GROUP: " group     \
    "}}\n"
    struct imported i = import_plain("services:\n" MEMBER("a", "0") MEMBER("b", "0")
                                         MEMBER("c", "1") MEMBER("d", "1") MEMBER("e", "1"));
    expect_lines(&i, "nodes: 2  ");
    expect_notes(&i, "`--name 1`");
    imported_free(&i);
}

Test(unseen, a_file_that_two_branches_write_is_one_member)
{
#define WRITE                                                                                      \
    "cat >v.hcl <<END\nstorage \"raft\" {\n node_id = \"$NAME\"\n}\napi_addr = \"$A\"\nEND\n"
    struct imported i = import_plain("#!/bin/sh\nif true; then\n" WRITE "else\n" WRITE "fi\n");
    expect_refused(&i, "this is vault, but it does not say how many");
}

Test(unseen, a_pool_without_a_number_makes_the_sum_uncertain)
{
    struct imported i = import_plain(
        "kind: PostgresCluster\nspec:\n  instances: [{name: a, replicas: 2}, {name: b}]\n");
    expect_refused(&i, "this is patroni, but it does not say how many");
}

Test(unseen, a_controller_can_have_defaults_of_its_own)
{
#define DEPLOYMENT(image)                                                                          \
    "kind: Deployment\nspec:\n  replicas: 2\n  template: {spec: {containers: [{image: " image      \
    ", args: [--leader-election]}]}}\n"
    struct imported i = import_plain(DEPLOYMENT("example.com/csi-attacher"));
    expect_lines(&i, "leader-elect-retry-period: 5  ");
    imported_free(&i);
    i = import_plain(DEPLOYMENT("example.com/mine"));
    expect_notes(&i, "this program can have different defaults");
    imported_free(&i);
}

Test(unseen, stated_sentinels_are_not_raised_to_fit_the_quorum)
{
    struct imported i = import_plain(
        "replica: {replicaCount: 3}\nsentinel:\n  downAfterMilliseconds: 5000\n  quorum: 4\n");
    expect_lines(&i, "sentinels: 3  ", "quorum: 4  ");
    imported_free(&i);
}

Test(unseen, a_container_can_run_a_server_and_its_sentinel)
{
    struct imported i = import_plain("services:\n  r:\n    image: redis\n    scale: 3\n    "
                                     "command: >\n      sh -c \"cd /tmp &&\n"
                                     "      echo 'sentinel monitor m r 6379 2' >s.conf &&\n"
                                     "      redis-sentinel s.conf & redis-server --port 6379\"\n");
    expect_lines(&i, "nodes: 3  ", "sentinels: 3  ", "# input:7\n");
    cr_expect_null(strstr(i.messages, "does not use its value"), "%s", i.messages);
    imported_free(&i);
}

Test(unseen, an_installer_behind_a_pipe_gets_its_flags)
{
    struct imported i = import_text(
        "input", "curl -sfL URL | sh -s - server --cluster-init --etcd-arg=election-timeout=8000\n",
        (struct import_request){.nodes = 3});
    expect_lines(&i, "heartbeat-interval: 500  ", "election-timeout: 8000  ");
    imported_free(&i);
}

Test(unseen, a_vote_that_a_script_takes_away_is_not_called_unused)
{
    struct imported i = import_plain("rs.initiate({members: [{host: 'a'}, {host: 'b'}]})\n"
                                     "c = rs.conf()\nc.members[1].votes = 0\n");
    expect_lines(&i, "nodes: 1  ");
    cr_expect_null(strstr(i.messages, "does not use its value"), "%s", i.messages);
    imported_free(&i);
}

Test(unseen, the_values_of_charts_and_older_words_are_recognised)
{
    static const char *const cases[][2] = {
        {"crVersion: 1\nreplsets: {rs0: {size: 5}}\nsharding: {configrs: {size: 3}}\n",
         "mongodb with 5 members"},
        {"postgresVersion: 17\ninstances: [{name: a, replicas: 2}, {name: b, replicas: 1}]\n",
         "patroni with 3 members"},
        {"global: {acls: {manageSystemACLs: true}}\nserver: {replicas: 5}\n",
         "consul with 5 members"},
        {"backend \"raft\" {\n path = \"/v\"\n}\napi_addr = \"a\"\n", "vault, but it does not say"},
        {"kind: ClusterConfiguration\netcd: {external: {endpoints: [a]}}\n", "etcd runs elsewhere"},
    };
    for (size_t k = 0; k < sizeof cases / sizeof *cases; k++) {
        struct imported i = import_plain(cases[k][0]);
        cr_expect_not_null(strstr(i.messages, cases[k][1]), "%s%s", cases[k][0], i.messages);
        imported_free(&i);
    }
}
