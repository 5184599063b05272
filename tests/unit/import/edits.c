/* A change fits the syntax of the user's file, or there is no edit. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "analysis/operate/import/ways.h"
#include "tests/unit/import/importing.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))
#define TEXT_MAX 2048

/* In `text`, [[old|new]] marks what the edits change. A text without marks must get none. */
struct sample {
    const char *text;
    struct setting_change changes[2];
};

/* Side 0 is the text before the edits, and side 1 the text after them. */
static void unmark(const char *marked, unsigned side, char text[TEXT_MAX])
{
    for (unsigned part = 2; *marked != '\0'; marked++)
        if (strncmp(marked, "[[", 2) == 0 || (part == 1 && strncmp(marked, "]]", 2) == 0))
            part = *marked++ == '[' ? 0 : 2;
        else if (part == 0 && *marked == '|')
            part = 1;
        else if (part == 2 || part == side)
            *text++ = *marked;
    *text = '\0';
}

static void apply(const struct edit *edit, char text[TEXT_MAX])
{
    char rest[TEXT_MAX], *at = text;
    for (unsigned line = 1; line < edit->line; line++)
        at = strchr(at, '\n') + 1;
    if (edit->old != NULL)
        at = strstr(at, edit->old);
    cr_assert_not_null(at);
    (void) snprintf(rest, sizeof rest, "%s", at + strlen(or_empty(edit->old)));
    (void) snprintf(at, TEXT_MAX - (size_t) (at - text), "%s%s%s", edit->text,
                    edit->old == NULL ? "\n" : "", rest);
}

static void check(const struct sample *s)
{
    char text[TEXT_MAX], wanted[TEXT_MAX];
    struct diagnostics wrong = {0}, notes = {0};
    unmark(s->text, 0, text);
    unmark(s->text, 1, wanted);
    const char *path = scratch_file("input", text);
    struct cluster *c = cluster_read(
        &(struct cluster_request){.files = &path, .file_count = 1, .nodes = 3}, &wrong, &notes);
    cr_assert_not_null(c, "%s: %s", text, wrong.items[0].message);
    const struct yaml *way = way_for(c, s->changes[0].name);
    cr_assert_not_null(way, "%s", text);
    const struct edits edits = way_edits(c, way, s->changes, s->changes[1].name != NULL ? 2 : 1);
    for (unsigned line = c->input.files[0]->line_count; line > 0; line--)
        for (uint32_t i = 0; i < edits.count; i++)
            if (edits.list[i].line == line) {
                cr_expect_null(strstr(edits.list[i].text, "SECRET"), "%s", text);
                apply(&edits.list[i], text);
            }
    cr_expect_str_eq(text, wanted);
    cluster_free(c);
    diagnostics_clear(&wrong);
    diagnostics_clear(&notes);
    scratch_remove(path);
}

#define SET(setting, to)                                                                           \
    {                                                                                              \
        .name = (setting), .value = (to)                                                           \
    }
#define TIMEOUT                                                                                    \
    {                                                                                              \
        SET("election-timeout", "2000")                                                            \
    }
#define BOTH                                                                                       \
    {                                                                                              \
        SET("heartbeat-interval", "200"), SET("election-timeout", "2000")                          \
    }
#define MULTIPLIER                                                                                 \
    {                                                                                              \
        SET("raft_multiplier", "1")                                                                \
    }
#define LEASE                                                                                      \
    {                                                                                              \
        SET("leader-elect-lease-duration", "30")                                                   \
    }
#define FAILSAFE                                                                                   \
    {                                                                                              \
        SET("failsafe_mode", "true")                                                               \
    }
#define LIST "a=http://a:2380"
#define POD(image, rest)                                                                           \
    "kind: Pod\nspec:\n  containers:\n    - name: x\n      image: " image "\n" rest

Test(edits, a_value_is_replaced_where_it_stands)
{
    static const struct sample samples[] = {
        {"name: a\r\nheartbeat-interval: [[100|200]]\r\nelection-timeout: [[1000|2000]] # 1000\r\n",
         BOTH},
        {"ETCD_NAME=a\nETCD_ELECTION_TIMEOUT=\"[[500|2000]]\"\n", TIMEOUT},
        {"[Service]\nExecStart=etcd --auth-token=SECRET --snapshot-count 500 --election-timeout "
         "[[500|2000]]\n",
         TIMEOUT},
        {POD("etcd", "      env:\n        - name: ETCD_ELECTION_TIMEOUT\n"
                     "          value: \"[[500|2000]]\"\n"),
         TIMEOUT},
        {"{\"server\": true, \"encrypt\": \"SECRET\", \"performance\": {\"raft_multiplier\": "
         "[[5|1]]}}",
         MULTIPLIER},
        {"server = true\nperformance {\n  raft_multiplier = [[5|1]]\n}\n", MULTIPLIER},
        {POD("kube-scheduler", "      args: [--leader-elect-lease-duration=[[1m|30s]]]\n"), LEASE},
        {"vrrp_script c {\n weight [[2|60]]\n}\nvrrp_instance V {\n priority 9\n track_script {\n "
         "c\n }\n}\n",
         {SET("vrrp_script.weight", "60")}},
        {"scope: s\nrestapi: {listen: a}\ntags:\n  nofailover: [[true|false]]\n",
         {{"nofailover", "false", true}}},
    };
    for (size_t i = 0; i < COUNT(samples); i++)
        check(&samples[i]);
}

Test(edits, a_missing_key_goes_into_its_section)
{
    static const struct sample samples[] = {
        {"name: a\n[[|heartbeat-interval: 200\nelection-timeout: 2000\n]]initial-cluster: " LIST,
         BOTH},
        {"[[|performance {\n  raft_multiplier = 1\n}\n]]server = true\n", MULTIPLIER},
        {"server = true\nperformance {\n[[|  raft_multiplier = 1\n]]  leave_drain_time = "
         "\"5s\"\n}\n",
         MULTIPLIER},
        {"{\n[[|  \"performance\": {\"raft_multiplier\": 1},\n]]  \"server\": true\n}\n",
         MULTIPLIER},
        {"{[[|\"performance\": {\"raft_multiplier\": 1}, ]]\"server\": true, \"encrypt\": "
         "\"SECRET\"}",
         MULTIPLIER},
        {"data_dir = \"/d\"\nserver { [[|raft_multiplier = 1, ]]enabled = true }\n", MULTIPLIER},
        {"storage \"raft\" {\n[[|  performance_multiplier = 1\n]]  path = \"/d\"\n}\n",
         {SET("performance_multiplier", "1")}},
        {"[[|controller.quorum.fetch.timeout.ms=4000\n]]process.roles=controller\n",
         {SET("controller.quorum.fetch.timeout.ms", "4000")}},
        {"vrrp_instance V {\n[[|\tadvert_int 2\n]]\tvirtual_router_id 5\n}\n",
         {SET("advert_int", "2")}},
        {"kind: postgresql\nspec:\n[[|  patroni:\n    failsafe_mode: true\n]]  teamId: a\n",
         FAILSAFE},
        {"kind: postgresql\nspec:\n  patroni:\n[[|    failsafe_mode: true\n]]    initdb:\n"
         "      locale: C\n",
         FAILSAFE},
        {"kind: PostgresCluster\nspec:\n[[|  patroni:\n    leaderLeaseDurationSeconds: 60\n]]"
         "  postgresVersion: 17\n",
         {SET("ttl", "60")}},
        {"kind: ZookeeperCluster\nspec: {[[|config: {syncLimit: 4}, ]]replicas: 3}\n",
         {SET("syncLimit", "4")}},
    };
    for (size_t i = 0; i < COUNT(samples); i++)
        check(&samples[i]);
}

Test(edits, flags_and_variables_get_their_own_kind)
{
    static const struct sample samples[] = {
        {"ETCD_NAME=a\n[[|ETCD_ELECTION_TIMEOUT=2000\n]]ETCD_INITIAL_CLUSTER=" LIST, TIMEOUT},
        {"[Service]\nExecStart=etcd --name a \\\n[[|  --heartbeat-interval=200 \\\n"
         "  --election-timeout=2000 \\\n]]  --initial-cluster " LIST "\n",
         BOTH},
        {"etcd [[|--election-timeout=2000 ]]--initial-cluster " LIST " --auth-token SECRET\n",
         TIMEOUT},
        {"docker run -e [[|ETCD_ELECTION_TIMEOUT=2000 -e ]]ETCD_NAME=a quay.io/coreos/etcd\n",
         TIMEOUT},
        {"[Service]\n[[|Environment=\"ETCD_ELECTION_TIMEOUT=2000\"\n]]Environment=\"ETCD_NAME=a\"\n"
         "ExecStart=etcd\n",
         TIMEOUT},
        {POD("etcd",
             "      env:\n[[|        - name: ETCD_ELECTION_TIMEOUT\n          value: \"2000\"\n]]"
             "        - name: ETCD_NAME\n          value: a\n"),
         TIMEOUT},
        {POD("kube-scheduler", "      args:\n[[|        - --leader-elect-lease-duration=30s\n]]"
                               "        - --leader-elect=true\n"),
         LEASE},
        {POD("kube-scheduler",
             "      args: [x, [[|\"--leader-elect-lease-duration=30s\", ]]\"--leader-elect\"]\n"),
         LEASE},
        {"services:\n  z:\n    image: zookeeper\n    environment:\n[[|      ZOO_SYNC_LIMIT: "
         "\"4\"\n]]"
         "      ZOO_SERVERS: server.1=z:2888:3888\n",
         {SET("syncLimit", "4")}},
    };
    for (size_t i = 0; i < COUNT(samples); i++)
        check(&samples[i]);
}

Test(edits, an_unknown_form_gets_none)
{
    static const struct sample samples[] = {
        {"server = true\nperformance {\n}\n", MULTIPLIER},
        {"consul agent -server -bootstrap-expect 3\n", MULTIPLIER},
        {"ETCD_NAME=a\nETCD_ELECTION_TIMEOUT=${T:-500}\n", TIMEOUT},
        {"cluster-init: true\nname: a\n", TIMEOUT},
        {POD("mine/operator", "      args: [--leader-elect]\n"), LEASE},
    };
    for (size_t i = 0; i < COUNT(samples); i++)
        check(&samples[i]);
}
