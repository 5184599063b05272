/* Where the input leaves the answer open, import asks or says so. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/unit/import/importing.h"

#define SCRIPT "#!/bin/sh\n"
#define LIMITS "tickTime=2000\ninitLimit=5\nsyncLimit=2\n"
#define TWO_SERVERS LIMITS "server.1=a:2888:3888\nserver.2=b:2888:3888\n"
#define CONSUL "consul agent -server -bootstrap-expect=$N\n"
#define PATRONI(name, more)                                                                        \
    "  " name ": {image: patroni, environment: {PATRONI_SCOPE: s}" more "}\n"
#define COUNT(array) (sizeof(array) / sizeof *(array))

static struct imported import_plain(const char *text)
{
    return import_text("input", text, (struct import_request){0});
}

static void expect_asked(const char *const *texts, size_t count)
{
    for (size_t k = 0; k < count; k++) {
        struct imported i = import_plain(texts[k]);
        cr_expect(!i.good && strstr(i.messages, "does not say how many") != NULL, "%s%s", texts[k],
                  i.messages);
        imported_free(&i);
    }
}

static struct imported import_two(const char *name, const char *text, const char *other_name,
                                  const char *other_text)
{
    const char *first = scratch_file(name, text), *second = scratch_file(other_name, other_text);
    const struct imported i = import_files(first, second);
    scratch_remove(first);
    scratch_remove(second);
    return i;
}

Test(doubts, a_variable_that_a_branch_or_a_loop_changes_has_no_known_value)
{
    static const char *const texts[] = {
        SCRIPT "N=3\nif [ \"$BIG\" ]; then N=5; fi\n" CONSUL,
        SCRIPT "if [ \"$BIG\" ]\nthen\n N=5\nelse\n N=3\nfi\n" CONSUL,
        SCRIPT "N=3\n[ \"$BIG\" ] && N=5\n" CONSUL,
        SCRIPT "N=3\ncase $SIZE in\n big|huge) N=5;;\nesac\n" CONSUL,
        SCRIPT "ALL=a=http://a:1\nfor i in 1 2; do ALL=$ALL,e$i=http://e$i:1; done\n"
               "etcd --initial-cluster $ALL\n",
    };
    expect_asked(texts, COUNT(texts));
}

Test(doubts, what_follows_a_block_counts_again)
{
    struct imported i = import_plain(SCRIPT "for a in 1; do if true; then N=1; fi; done\n"
                                            "case $A in a) N=2;; esac\nN=5\n" CONSUL);
    expect_lines(&i, "nodes: 5  ");
    cr_expect_null(strstr(i.messages, "condition"), "%s", i.messages);
    imported_free(&i);
}

Test(doubts, members_that_a_branch_or_a_loop_adds_are_any_number)
{
    static const char *const texts[] = {
        SCRIPT "cat >z.cfg <<END\n" TWO_SERVERS "END\n"
               "for i in 3 4 5; do echo server.$i=z$i:2888:3888 >>z.cfg; done\n",
        SCRIPT "cat >z.cfg <<END\n" TWO_SERVERS "END\n"
               "if [ \"$BIG\" ]; then echo server.3=c:2888:3888 >>z.cfg; fi\n",
        TWO_SERVERS "{% if big %}\nserver.3=c:2888:3888\n{% endif %}\n",
        TWO_SERVERS "<% hosts.each do |h| %>\nserver.<%= h.id %>=<%= h %>:2888:3888\n<% end %>\n",
        "initial-cluster: a=http://a:1{% for h in more %},{{ h }}=http://{{ h }}:1{% endfor %}\n",
        "initial-cluster: a=http://a:1%{ for h in more },${h}=http://${h}:1%{ endfor }\n",
        "initial-cluster: a=http://a:{{ p }}{% if big %},b=http://b:{{ p }}{% endif %}\n",
        "initial-cluster: a=http://a:1,b=http://b:1${MORE}\n",
        "initial-cluster: __MEMBERS__\n",
        "initial-cluster: \"@MEMBERS@\"\n",
    };
    expect_asked(texts, COUNT(texts));
}

Test(doubts, servers_that_a_loop_a_branch_or_a_profile_starts_are_any_number)
{
#define MONGOD(name) "docker run --name " name " mongo mongod --replSet r\n"
    static const char *const texts[] = {
        SCRIPT MONGOD("a") "for i in 1 2; do\n" MONGOD("m$i") "done\n",
        SCRIPT "if [ \"$A\" ]; then\n" MONGOD("a") "else\n" MONGOD("b") "fi\n",
        "services:\n" PATRONI("a", "") PATRONI("b", ", profiles: [more]"),
    };
    expect_asked(texts, COUNT(texts));
    struct imported i = import_plain("services:\n" PATRONI("a", ", profiles: [p]")
                                         PATRONI("b", ", profiles: [p]"));
    expect_lines(&i, "nodes: 2  ");
    imported_free(&i);
}

Test(doubts, a_value_from_a_branch_is_marked)
{
    struct imported i
        = import_plain(TWO_SERVERS "{% if slow %}\ntickTime=5000\n{% endif %}\nclientPort=1\n");
    expect_notes(&i, "input:7, only under a condition",
                 "input:1: note: this line names `tickTime`");
    imported_free(&i);
}

Test(doubts, a_script_can_append_to_a_variable_and_give_it_a_default)
{
    struct imported i
        = import_plain(SCRIPT ": ${WAIT:=3000}\nALL=a=http://a:1\nALL+=,b=http://b:1\n"
                              "etcd --initial-cluster $ALL --election-timeout $WAIT\n");
    expect_lines(&i, "nodes: 2  ", "election-timeout: 3000  ");
    imported_free(&i);
}

Test(doubts, a_script_can_write_its_file_with_sudo)
{
    struct imported i = import_plain(SCRIPT "sudo -u zk echo \"" TWO_SERVERS "\" >z.cfg\n");
    expect_lines(&i, "nodes: 2  ", "initLimit: 5  ");
    imported_free(&i);
}

Test(doubts, a_line_that_changes_the_members_later_is_named)
{
    struct imported i
        = import_plain(SCRIPT "cat >c.hcl <<END\nserver = true\nbootstrap_expect = 3\n"
                              "END\nsed -i 's/.*expect.*/bootstrap_expect = 5/' c.hcl\n");
    expect_notes(&i, "input:6: note: this line names `bootstrap-expect`");
    imported_free(&i);
    i = import_plain(SCRIPT "etcd --initial-cluster a=http://a:1\netcdctl member add b\n");
    expect_notes(&i, "input:3: note: this line names `member add`");
    imported_free(&i);
}

Test(doubts, a_list_of_one_does_not_count_several_containers)
{
    struct imported i = import_plain("services:\n  z: {image: zookeeper, scale: 2, environment: "
                                     "{ZOO_SERVERS: server.1=z:1:2}}\n");
    expect_refused(&i, "this lists one, but more containers run");
}

Test(doubts, a_container_that_starts_another_program_is_no_member)
{
    struct imported i = import_plain("services:\n" PATRONI("a", "") PATRONI(
        "b", "") "  fill: {image: patroni, entrypoint: [sh, /fill.sh]}\n");
    expect_lines(&i, "nodes: 2  ");
    expect_notes(&i, "input:4: note: `fill` runs a different program");
    imported_free(&i);
}

Test(doubts, a_second_file_of_compose_changes_the_services_of_the_first)
{
    struct imported i
        = import_two("more.yml", "services:\n  b: {scale: 2, environment: {PATRONI_SCOPE: s}}\n",
                     "base.yml", "services:\n" PATRONI("a", "") PATRONI("b", ""));
    expect_lines(&i, "nodes: 3  ");
    imported_free(&i);
    i = import_two("test.yml", "services:\n" PATRONI("a", ""), "live.yml",
                   "services:\n" PATRONI("a", ""));
    expect_refused(&i, "cannot tell whether this one runs alongside the others");
}

Test(doubts, a_patch_is_not_applied_and_a_note_says_so)
{
    struct imported i
        = import_two("patch.yml", "kind: StatefulSet\nspec: {replicas: 5}\n", "z.cfg", TWO_SERVERS);
    expect_notes(&i, "Conclave applies no patches");
    imported_free(&i);
}

Test(doubts, only_an_image_of_unknown_makers_gets_a_note)
{
#define ETCD(image) "services:\n  e: {" image ", environment: {ETCD_NAME: e}}\n"
    static const char *const texts[]
        = {ETCD("image: bitnami/etcd"), ETCD("image: mine/etcd"), ETCD("image: etcd, build: .")};
    for (size_t k = 0; k < COUNT(texts); k++) {
        struct imported i = import_plain(texts[k]);
        cr_expect_eq(strstr(i.messages, "what this image sets") != NULL, k > 0, "%s", i.messages);
        imported_free(&i);
    }
}

Test(doubts, the_name_of_an_image_only_suggests_a_system)
{
    struct imported i = import_plain("services:\n  v: {image: mine/vault-small}\n");
    expect_refused(&i, "input:2: this may be vault", "--system vault");
    i = import_text("input", "services:\n  e: {image: mine/etcd-small, scale: 5}\n",
                    (struct import_request){.system = "etcd"});
    expect_lines(&i, "nodes: 5  ");
    expect_notes(&i, "what this image sets");
    imported_free(&i);
}

Test(doubts, a_broker_without_roles_uses_zookeeper_even_beside_voters)
{
    struct imported i = import_plain("zookeeper.connect=z:2181\ncontroller.quorum.voters=1@a:1\n");
    expect_refused(&i, "this is kafka_zookeeper, but");
}

Test(doubts, each_task_of_a_job_is_a_container)
{
    struct imported i
        = import_plain("job \"j\" {\n group \"g\" {\n  count = 5\n  task \"e\" {\n   config {\n"
                       "    args = [\"--election-timeout\", \"3000\"]\n    command = \"etcd\"\n"
                       "    image = \"bitnami/etcd:3.4.1\"\n   }\n   template {\n    data = <<END\n"
                       "ETCD_HEARTBEAT_INTERVAL=300\nEND\n   }\n  }\n }\n}\n");
    expect_lines(&i, "etcd 3.4", "nodes: 5  ", "election-timeout: 3000  ", "# input:12\n");
    imported_free(&i);
}

Test(doubts, a_value_that_counts_is_not_called_unused)
{
    static const char *const texts[] = {
        "services:\n  m:\n    image: mongo\n    command: >\n      mongosh --eval '\n"
        "        rs.initiate({members: [\n        {host: \"a\", priority: 2},\n"
        "        {host: \"b\", priority: 3}]})'\n",
        SCRIPT "DOWN_AFTER=4000\ncat >s.conf <<END\nsentinel monitor m a 1 2\n"
               "sentinel down-after-milliseconds m $DOWN_AFTER\nEND\n",
    };
    for (size_t k = 0; k < COUNT(texts); k++) {
        struct imported i = import_text("input", texts[k], (struct import_request){.nodes = 2});
        cr_expect(i.good && strstr(i.messages, "does not use its value") == NULL, "%s", i.messages);
        imported_free(&i);
    }
}

Test(doubts, a_whole_list_counts_in_a_loop_and_with_unknown_hosts)
{
    static const char *const texts[] = {
        SCRIPT "for i in 0 1 2; do\netcd --initial-cluster "
               "a=http://$A:1,b=http://$B:1,c=http://$C:1\ndone\n",
        "rs.initiate({members: [{host: all[0]}, {host: all[1]}, {host: all[2]}]})\n",
        "vrrp_instance ${NAME} {\n unicast_peer {\n  192.0.2.1\n  192.0.2.2\n }\n}\n",
    };
    for (size_t k = 0; k < COUNT(texts); k++) {
        struct imported i = import_plain(texts[k]);
        expect_lines(&i, "nodes: 3  ");
        imported_free(&i);
    }
}

Test(doubts, the_priorities_of_an_unclear_list_are_not_dropped_without_a_word)
{
    struct imported i
        = import_text("input", "rs.initiate({members: [{host: '$A', priority: 2}]})\n",
                      (struct import_request){.nodes = 3});
    expect_notes(&i, "the scenario lacks its priorities");
    imported_free(&i);
}

Test(doubts, json_with_the_line_ends_of_windows_keeps_its_line_numbers)
{
    struct imported i = import_text("consul.json",
                                    "{\r\n\"server\": true,\r\n\"bootstrap_expect\": 3,\r\n"
                                    "\"performance\": {\r\n\"raft_multiplier\": 2}\r\n}\r\n",
                                    (struct import_request){0});
    expect_lines(&i, "# consul.json:3", "# consul.json:5");
    imported_free(&i);
}
