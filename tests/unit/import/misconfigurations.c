/* The files of the members must fit together, and files that do get no blame. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "tests/unit/import/importing.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

#define THREE "a=http://10.0.0.1:2380,b=http://10.0.0.2:2380,c=http://10.0.0.3:2380"
#define ETCD(name, list, more) "name: " name "\ninitial-cluster: " list "\n" more
#define WHOLE_ETCD(name, more)                                                                     \
    ETCD(name, THREE, "initial-advertise-peer-urls: http://" name ":2380\n" more)
#define LISTENS "listen-peer-urls: http://0.0.0.0:2380\n"
#define VAULT(name)                                                                                \
    "cluster_addr = \"https://127.0.0.1:8201\"\napi_addr = \"https://" name ":8200\"\n"            \
    "storage \"raft\" {\n node_id = \"" name "\"\n}\n"
#define REPLICA(more) "port 6379\nreplicaof 10.0.0.1 6379\n" more "\n"
#define CONSUL(name, more) "server = true\nnode_name = \"" name "\"\n" more "\n"
#define NOMAD(region, expect)                                                                      \
    "region = \"" region "\"\nserver {\n  enabled = true\n  bootstrap_expect = " expect "\n}\n"
#define VRRP(id, address, pass)                                                                    \
    "vrrp_instance VI {\n virtual_router_id " id "\n authentication {\n auth_type PASS\n"          \
    " auth_pass " pass "\n }\n virtual_ipaddress {\n " address "\n }\n}\n"
#define HMAC(keys, active)                                                                         \
    "vrrp_instance VI {\n virtual_router_id 51\n auth_hmac {\n" keys " active_key " active         \
    "\n }\n"                                                                                       \
    " virtual_ipaddress {\n 10.0.0.9\n }\n}\n"
#define MONGO(port, bind)                                                                          \
    "net:\n  port: " port "\n  bindIp: " bind "\nreplication:\n  replSetName: rs0\n"
#define PATRONI(scope, name, user, pass)                                                           \
    "scope: " scope "\nname: " name "\nrestapi:\n  connect_address: " name ":8008\n"               \
    "etcd3:\n  username: " user "\n  password: " pass "\n"
#define SENTINEL(master, more)                                                                     \
    "port 26379\nsentinel monitor m " master " 6379 2\n"                                           \
    "sentinel known-replica m 10.0.0.2 6379\nsentinel known-replica m 10.0.0.3 6379\n" more "\n"
#define ZOO(one, two, three)                                                                       \
    "tickTime=2000\ninitLimit=5\nsyncLimit=2\n" one ":2888:3888\n" two ":2888:3888\n" three        \
    ":2888:3888\n"
#define ZOO_SERVICE(name, more)                                                                    \
    "  " name ": {image: zookeeper, environment: {ZOO_SERVERS: server.1=a:2888:3888 "              \
    "server.2=b:2888:3888" more "}}\n"
#define KAFKA(id, voters)                                                                          \
    "process.roles=controller\nnode.id=" id "\ncontroller.quorum.voters=" voters

#define VOTERS "controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093\n"
#define LISTENERS "listeners=PLAINTEXT://k1:9092, CONTROLLER://k1:9093\n"
#define NAMES "controller.listener.names=CONTROLLER\n"
#define CONTROLLER(lines) "process.roles=broker,controller\nlog.dirs=/data\n" lines
#define KAFKA_SERVICE(more)                                                                        \
    "services:\n  k1:\n    image: apache/kafka\n    environment:\n      KAFKA_NODE_ID: 1\n"        \
    "      KAFKA_PROCESS_ROLES: controller\n      KAFKA_LISTENERS: CONTROLLER://:9093\n"           \
    "      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@k1:9093,2@k2:9093,3@k3:9093\n" more
#define ADVERTISES(address) "initial-advertise-peer-urls: http://" address ":2380\n" LISTENS

struct files {
    const char *texts[3]; /* the last ones can be NULL */
    const char *blame;    /* how the entry in the scenario begins */
};

static struct imported import_all(const struct files *f, struct import_request request)
{
    static const char *const names[] = {"one", "two", "three"};
    const char *paths[3] = {NULL};
    for (size_t k = 0; k < 3 && f->texts[k] != NULL; k++)
        paths[k] = scratch_file(names[k], f->texts[k]);
    const struct imported i
        = import_with(request, paths[0], paths[1], paths[2], (const char *) NULL);
    for (size_t k = 0; k < 3 && paths[k] != NULL; k++)
        scratch_remove(paths[k]);
    return i;
}

#define IF_NEW "says: \"if these members are meant to form one new cluster, "

static const struct files broken[] = {
    {{ETCD("a", THREE, ""), ETCD("b", THREE, ""), ETCD("b", THREE, "")},
     "identity, " IF_NEW "each member needs its own `name`, but two and three have the same"},
    {{ETCD("a", THREE, ""), ETCD("b", "a=http://10.0.0.1:2380,b=http://10.0.0.2:2380", "")},
     "membership, " IF_NEW "`initial-cluster` must be the same for all, but a differs from b"},
    {{ETCD("a", THREE, ""), ETCD("b", THREE "1", "")}, "membership"},
    {{ETCD("a", THREE, "initial-cluster-token: SECRET1"),
      ETCD("b", THREE, "initial-cluster-token: SECRET2")},
     "identity"},
    {{ETCD("a", THREE, "listen-peer-urls: http://localhost:2380")}, "address"},
    {{CONSUL("a", "bootstrap_expect = 3"), CONSUL("b", "bootstrap_expect = 5"),
      CONSUL("c", "bootstrap_expect = 3")},
     "membership, " IF_NEW "`bootstrap_expect` must be the same for all, but b differs from a and "
     "c\", members: [b, a, c], evidence: [\"two:3\", \"one:3\", \"three:3\"]"},
    {{CONSUL("a", "encrypt = \"SECRET1\""), CONSUL("b", "encrypt = \"SECRET2\"")}, "auth"},
    {{NOMAD("north", "2"), NOMAD("south", "2")}, "identity, " IF_NEW "`region`"},
    {{VRRP("51", "10.0.0.9", "SECRET1"), VRRP("51", "10.0.0.9", "SECRET2")}, "auth"},
    {{HMAC("key 1 SECRET1\n", "1"), HMAC("key 1 SECRET2\n", "1")}, "auth"},
    {{HMAC("key 1 SECRET1\nkey 2 SECRET\n", "1"), HMAC("key 1 SECRET2\nkey 2 SECRET\n", "1")},
     "auth"},
    {{HMAC("key 1 SECRET\n", "1"), HMAC("key 2 SECRET\n", "2")}, "auth"},
    {{VRRP("51", "10.0.0.9", "SECRET"), VRRP("52", "10.0.0.9", "SECRET")}, "identity"},
    {{MONGO("27017", "10.0.0.1,127.0.0.1"), MONGO("27017", "127.0.0.1")}, "address"},
    {{PATRONI("s", "a", "u", "SECRET1"), PATRONI("s", "b", "u", "SECRET2")}, "auth"},
    {{PATRONI("t", "a", "u", "SECRET"), PATRONI("s", "b", "u", "SECRET"),
      PATRONI("s", "c", "u", "SECRET")},
     "identity, " IF_NEW "`scope` must be the same for all, but a differs from b and c"},
    {{SENTINEL("10.0.0.1", "sentinel myid 5f1c"), SENTINEL("10.0.0.1", "sentinel myid 5f1c")},
     "identity"},
    {{SENTINEL("127.0.0.1", "")}, "address"},
    {{SENTINEL("10.0.0.1", "sentinel auth-pass m SECRET1"),
      "port 6379\nappendonly yes\nrequirepass SECRET2\n"},
     "auth"},
    {{SENTINEL("10.0.0.1", ""), "port 6379\nreplicaof 10.0.0.1 6379\nprotected-mode yes\n"},
     "address, says: \"if this is Valkey, or Redis 7"},
    {{ZOO("server.1=a", "server.2=b", "server.3=c"), ZOO("server.1=a", "server.2=b", "server.4=c")},
     "membership"},
    {{ZOO("server.1=localhost", "server.2=b", "server.3=c")}, "address"},
    {{"services:\n" ZOO_SERVICE("a", "") ZOO_SERVICE("b", "")}, "identity"},
    {{"services:\n" ZOO_SERVICE("a", ", ZOO_MY_ID: 2") ZOO_SERVICE("b", ", ZOO_MY_ID: 2")},
     "identity"},
    {{KAFKA("1", "1@a:9093,2@b:9093"), KAFKA("1", "1@a:9093,2@b:9093")}, "identity"},
    {{KAFKA("1", "1@a:9093,2@b:9093"), KAFKA("2", "1@a:9094,2@b:9093")}, "membership"},
    {{ZOO("server.1=a", "server.2=b", "server.3=c"), ZOO("server.1=c", "server.2=b", "server.3=a")},
     "membership"},
    {{ZOO("server.1=a", "server.2=b", "server.3=c"),
      ZOO("server.1=a", "server.2=b", "server.3=c:2888:3889\n#")},
     "membership"},
    {{ETCD("a", THREE, ""),
      ETCD("b", "a=http://10.0.0.1:2380,b=http://10.0.0.2:2380,c=https://10.0.0.3:2380", "")},
     "membership"},
    {{WHOLE_ETCD("a", "")},
     "address, says: \"a has a loopback address in `listen-peer-urls` (its default)"},
    {{WHOLE_ETCD("a", LISTENS), WHOLE_ETCD("b", LISTENS "initial-cluster-token: SECRET")},
     "identity, " IF_NEW "`initial-cluster-token` must be the same for all, but a does not set it"},
    {{VAULT("a"), VAULT("b")}, "address"},
    {{PATRONI("s", "a", "u", "SECRET") "namespace: /db/",
      PATRONI("s", "b", "u", "SECRET") "namespace: /service/"},
     "identity"},
    {{SENTINEL("10.0.0.1", ""), SENTINEL("10.0.0.4", "")}, "membership"},
    {{SENTINEL("10.0.0.1", ""), REPLICA("requirepass SECRET\nmasterauth SECRET")}, "auth"},
    {{SENTINEL("10.0.0.1", "sentinel auth-pass m SECRET"), REPLICA("requirepass SECRET")}, "auth"},
    {{SENTINEL("10.0.0.1", "sentinel auth-pass m SECRET"),
      REPLICA("requirepass SECRET\nprimaryauth other")},
     "auth"},
    {{VRRP("51", "10.0.0.9", "SECRET"),
      "vrrp_instance VI {\n virtual_router_id 51\n authentication {\n auth_type AH\n"
      " auth_pass SECRET\n }\n virtual_ipaddress {\n 10.0.0.9\n }\n}\n"},
     "auth, says: \"`auth_type`"},
    {{ETCD("d", THREE, "")}, "membership, " IF_NEW "d has no entry with the same `name`"},
    {{ETCD("b", THREE, ADVERTISES("10.0.0.1"))}, "membership"},
    {{"services:\n" ZOO_SERVICE("a", ", ZOO_MY_ID: 1") ZOO_SERVICE("b", ", ZOO_MY_ID: 3")},
     "membership"},
    {{"{_id: 'rs0', members: [{_id: 0, host: 'localhost:27017'}, {_id: 1, host: 'b:27017'}, "
      "{_id: 2, host: 'c:27017'}]}"},
     "address"},
};

Test(misconfigurations, files_that_do_not_fit_are_blamed_without_their_secrets)
{
    for (const struct files *f = broken; f < broken + COUNT(broken); f++) {
        char entry[300];
        struct imported i = import_all(f, (struct import_request){0});
        cr_assert(i.good, "%s%s", f->texts[0], i.messages);
        (void) snprintf(entry, sizeof entry, "  mistakes:\n    - {kind: %s", f->blame);
        expect_lines(&i, entry);
        expect_notes(&i, "Misconfiguration: ");
        cr_expect_null(strstr(i.scenario, "SECRET"), "%s", i.scenario);
        cr_expect_null(strstr(i.messages, "SECRET"), "%s", i.messages);
        imported_free(&i);
    }
}

static const struct files healthy[] = {
    {{ETCD("a", THREE, ""),
      ETCD("b", "c=http://10.0.0.3:2380,b=http://10.0.0.2:2380,a=http://10.0.0.1:2380", "")},
     "the order of a list"},
    {{ETCD("a", "a=http://10.0.0.1:2380", ""), ETCD("c", THREE, "initial-cluster-state: existing")},
     "a member that was added"},
    {{ETCD("a", THREE, ""), ETCD("a", THREE, "election-timeout: 2000")}, "two versions of a file"},
    {{ETCD("${NAME}", THREE, ""), ETCD("${NAME}", THREE, ""), ETCD("${NAME}", THREE, "")},
     "placeholders"},
    {{ETCD("a", THREE, "initial-cluster-token: x1"), ETCD("b", THREE, "")}, "what a file lacks"},
    {{ETCD("a", THREE, "listen-peer-urls: http://localhost:2380,http://10.0.0.1:2380")},
     "loopback beside a real address"},
    {{ETCD("a", "a=http://127.0.0.1:1,b=http://127.0.0.1:2,c=http://127.0.0.1:3",
           "listen-peer-urls: http://127.0.0.1:1")},
     "one machine"},
    {{ETCD("a", "a=http://a:1,b=http://b:2,c=http://c:3", "listen-peer-urls: http://127.0.0.1:1")},
     "names that can mean one machine"},
    {{NOMAD("north", "3"), NOMAD("south", "3")}, "one file of each region"},
    {{VRRP("51", "10.0.0.9", "12345678a"), VRRP("51", "10.0.0.9", "12345678b")},
     "letters that VRRP does not send"},
    {{HMAC("key 1 one\n", "1"), HMAC("key 1 one\nkey 2 two\n", "1")}, "a new key"},
    {{HMAC("key 1 one\nkey 2 two\n", "1"), HMAC("key 1 one\nkey 2 two\n", "2")}, "a rotation"},
    {{HMAC("key 1 file:/etc/a.key\n", "1"), HMAC("key 1 file:/etc/b.key\n", "1")}, "keys in files"},
    {{VRRP("51", "10.0.0.9", "one"), VRRP("51", "10.0.7.9", "two")}, "two networks"},
    {{VRRP("51", "10.0.0.9", "one"), VRRP("51", "10.0.0.9", "****")}, "a hidden password"},
    {{MONGO("27017", "10.0.0.1"), MONGO("27018", "127.0.0.1")}, "two ports of one machine"},
    {{PATRONI("s", "a", "a", "one"), PATRONI("s", "b", "b", "two")}, "a user for each member"},
    {{SENTINEL("10.0.0.1", "requirepass one\nsentinel auth-pass m two"),
      "port 6379\nreplicaof 10.0.0.1 6379\nrequirepass two\nmasterauth two\nprotected-mode yes\n"},
     "the sentinels' own password"},
    {{ZOO("server.1=0.0.0.0", "server.2=b", "server.3=c"),
      ZOO("server.1=a", "server.2=0.0.0.0", "server.3=10.0.0.3")},
     "other addresses for the same ids"},
    {{"services:\n" ZOO_SERVICE("a", "") ZOO_SERVICE("b", ", ZOO_MY_ID: 2")}, "one default id"},
    {{KAFKA("1", "1@localhost:9093"), KAFKA("1", "1@localhost:9093")}, "two single servers"},
    {{WHOLE_ETCD("a", LISTENS), WHOLE_ETCD("b", LISTENS "initial-cluster-token: etcd-cluster")},
     "a default that is written out"},
    {{CONSUL("a", "datacenter = \"DC1\""), CONSUL("b", "datacenter = \"dc1\""),
      CONSUL("c", "datacenter = \"dc1\"")},
     "capitals in a datacenter"},
    {{PATRONI("s", "a", "u", "one") "namespace: /db/",
      PATRONI("s", "b", "u", "one") "namespace: db"},
     "slashes around a namespace"},
    {{SENTINEL("10.0.0.1", "sentinel auth-pass m a\\b\"c"),
      REPLICA("requirepass \"a\\\\b\\\"c\"\nmasterauth \"\\x61\\\\b\\\"c\"")},
     "escapes in quotes"},
    {{SENTINEL("10.0.0.1", "sentinel auth-pass m one"),
      REPLICA("requirepass one\nprimaryauth one")},
     "Valkey's name of masterauth"},
    {{SENTINEL("10.0.0.1", "sentinel auth-pass m one"),
      REPLICA("requirepass one\nprimaryuser copier\nprimaryauth two")},
     "Valkey's name of masteruser"},
    {{ZOO("server.1=a", "server.2=b", "server.3=0.0.0.0:2999:3999\n#"),
      ZOO("server.1=a", "server.2=b", "server.3=0.0.0.0")},
     "the ports of a wildcard"},
};

Test(misconfigurations, what_can_be_right_gets_no_blame)
{
    for (const struct files *f = healthy; f < healthy + COUNT(healthy); f++) {
        struct imported i = import_all(f, (struct import_request){0});
        cr_assert(i.good, "%s: %s", f->blame, i.messages);
        cr_expect_null(strstr(i.scenario, "mistakes"), "%s: %s", f->blame, i.scenario);
        imported_free(&i);
    }
}

#define START(flags) "kafka-server-start.sh server.properties " flags "\n"

static const struct files fatal[] = {
    {{CONTROLLER("node.id=1\n" VOTERS LISTENERS), START("--override log.dirs=/d")},
     "has no `controller.listener.names`"},
    {{CONTROLLER("node.id=1\n" VOTERS LISTENERS)}, "has no `controller.listener.names`"},
    {{CONTROLLER("node.id=1\n" LISTENERS NAMES)}, "has no `controller.quorum.voters` or"},
    {{CONTROLLER("node.id=4\n" VOTERS LISTENERS NAMES)}, "no entry with the same `node.id`"},
    {{CONTROLLER("node.id=1\n" VOTERS NAMES "listeners=PLAINTEXT://k1:9092\n")},
     "a name in `controller.listener.names` that is not in `listeners`"},
    {{CONTROLLER("node.id=1\n" VOTERS LISTENERS NAMES), CONTROLLER("node.id=2\n" VOTERS LISTENERS)},
     "two: kafka does not start"},
    {{KAFKA_SERVICE("      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROL\n")}, "not in `listeners`"},
    {{CONSUL("a", "bootstrap = true\nbootstrap_expect = 3")}, "both `bootstrap` and"},
    {{ETCD("a", THREE, "discovery-srv: example.com")}, "both `initial-cluster` and"},
};

Test(misconfigurations, files_with_which_a_member_does_not_start_are_refused)
{
    for (const struct files *f = fatal; f < fatal + COUNT(fatal); f++) {
        struct imported i = import_all(f, (struct import_request){0});
        expect_refused(&i, "does not start", f->blame);
        imported_free(&i);
    }
}

static const struct files starting[] = {
    {{CONTROLLER("node.id=1\n" VOTERS LISTENERS NAMES)}, "a whole file"},
    {{CONTROLLER("node.id=1\n" VOTERS LISTENERS), START("--override " NAMES)},
     "a script that adds the setting"},
    {{CONTROLLER("node.id=99\n" VOTERS LISTENERS NAMES),
      START("--override node.id=1") START("--override node.id=2")},
     "a script that replaces the id"},
    {{CONTROLLER("node.id=1\n" VOTERS NAMES "listeners=PLAINTEXT://k1:9092\n"),
      START("--override listeners=CONTROLLER://k1:9093")},
     "a script that replaces the listeners"},
    {{CONTROLLER("broker.id=1\n" VOTERS LISTENERS NAMES)}, "the older name of the id"},
    {{"process.roles=controller\nnode.id=1\n" VOTERS}, "an excerpt"},
    {{CONTROLLER("node.id=${ID}\n" VOTERS LISTENERS NAMES)}, "a placeholder for the id"},
    {{CONTROLLER("node.id=1\n" VOTERS NAMES "listeners=${LISTENERS}\n")}, "one for the listeners"},
    {{CONTROLLER("node.id=4\n" LISTENERS NAMES
                 "controller.quorum.bootstrap.servers=k1:9093,k2:9093,k3:9093\n")},
     "a dynamic quorum"},
    {{CONTROLLER("node.id=1\n" VOTERS LISTENERS NAMES),
      "process.roles=broker\nnode.id=4\nlog.dirs=/data\nlisteners=PLAINTEXT://k4:9092\n" VOTERS
          NAMES},
     "a broker, which is no voter and has no such listener"},
    {{KAFKA_SERVICE("      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER\n")}, "variables"},
    {{CONSUL("a", "bootstrap = false\nbootstrap_expect = 3")}, "bootstrap that is off"},
    {{CONSUL("a", "bootstrap = true\nbootstrap_expect = 1")}, "two ways to say one server"},
    {{CONSUL("a", "bootstrap = ${FIRST}\nbootstrap_expect = 3")}, "bootstrap that a tool sets"},
    {{ETCD("a", THREE, "discovery:\ndiscovery-srv: ''\ndiscovery-fallback: proxy\n")},
     "the empty keys of the sample file"},
    {{ETCD("a", THREE, ADVERTISES("10.0.0.1"))}, "the listed address"},
    {{ETCD("a", THREE, ADVERTISES("a.example.com"))}, "a name that can mean the listed address"},
    {{ETCD("a", THREE ",a=http://10.0.1.1:2380", ADVERTISES("10.0.1.1:2380,http://10.0.0.1"))},
     "two addresses"},
    {{"services:\n" ZOO_SERVICE("a", " server.3=c:2888:3888:observer, ZOO_MY_ID: 3")},
     "an observer"},
};

Test(misconfigurations, files_with_which_a_member_can_start_get_neither_blame_nor_a_question)
{
    for (const struct files *f = starting; f < starting + COUNT(starting); f++) {
        struct imported i = import_all(f, (struct import_request){0});
        cr_assert(i.good, "%s: %s", f->blame, i.messages);
        cr_expect_null(strstr(i.messages, "isconfiguration"), "%s: %s", f->blame, i.messages);
        imported_free(&i);
    }
}

#define REDIS_SERVICE(name, password)                                                              \
    "  " name ": {image: bitnami/redis, environment: [\"REDIS_PASSWORD=" password "\"]}\n"

static const struct files doubtful[] = {
    {{CONSUL("a", ""), CONSUL("b", "encrypt = \"SECRET\"")},
     "one:2: note: does another file, a flag or a variable set `encrypt`? Otherwise this is a "
     "misconfiguration"},
    {{ETCD("a", THREE, "initial-cluster-token: SECRET"), ETCD("b", THREE, "")},
     "set `initial-cluster-token`?"},
    {{"ETCD_NAME=a\nETCD_INITIAL_ADVERTISE_PEER_URLS=http://10.0.0.1:2380\n"
      "ETCD_INITIAL_CLUSTER=" THREE},
     "set `listen-peer-urls`?"},
    {{SENTINEL("10.0.0.1", "sentinel auth-pass m SECRET"),
      REPLICA("requirepass SECRET\ninclude /etc/redis/secrets.conf")},
     "(`masterauth` or `primaryauth`, `auth-pass`)?"},
    {{SENTINEL("db1", ""), SENTINEL("db2", "")}, "mean the same machine?"},
    {{"services:\n" REDIS_SERVICE("a", "${ONE}")
          REDIS_SERVICE("b", "${TWO}") "  s: {image: bitnami/redis-sentinel}\n"},
     "have the same value?"},
    {{CONTROLLER(VOTERS LISTENERS NAMES)}, "set `node.id`?"},
    {{CONTROLLER("node.id=1\n" VOTERS NAMES)}, "set `listeners`?"},
    {{KAFKA_SERVICE("")}, "set `controller.listener.names`?"},
};

Test(misconfigurations, what_something_outside_the_input_can_put_right_is_a_question)
{
    for (const struct files *f = doubtful; f < doubtful + COUNT(doubtful); f++) {
        struct imported i = import_all(f, (struct import_request){0});
        cr_assert(i.good, "%s: %s", f->blame, i.messages);
        expect_notes(&i, f->blame);
        cr_expect_null(strstr(i.scenario, "mistakes"), "%s: %s", f->blame, i.scenario);
        cr_expect_null(strstr(i.messages, "SECRET"), "%s", i.messages);
        imported_free(&i);
    }
}

Test(misconfigurations, the_name_of_an_election_says_that_the_files_are_of_two_clusters)
{
    const struct files two = {.texts = {NOMAD("north", "2"), NOMAD("south", "2")}};
    struct imported i = import_all(&two, (struct import_request){.name = "south"});
    cr_assert(i.good, "%s", i.messages);
    cr_expect_null(strstr(i.scenario, "mistakes"));
    imported_free(&i);
}

Test(misconfigurations, an_import_that_fails_still_names_them)
{
    const struct files two = {.texts = {"sentinel monitor m a 6379 2\nsentinel myid 5f1c\n",
                                        "sentinel monitor m a 6379 2\nsentinel myid 5f1c\n"}};
    struct imported i = import_all(&two, (struct import_request){0});
    expect_refused(&i, "does not say how many", "needs its own `myid`");
    imported_free(&i);
}

Test(misconfigurations, files_with_only_an_id_are_compared)
{
    const char *paths[]
        = {scratch_file("zoo.cfg", ZOO("server.1=a", "server.2=b", "server.3=c")),
           scratch_file("myid", "2\n"), scratch_file("myid", "2\n"), scratch_file("myid", "3\n")};
    struct imported same = import_files(paths[0], paths[1], paths[2]);
    struct imported others = import_files(paths[0], paths[1], paths[1], paths[3]);
    expect_notes(&same, "Misconfiguration: each member needs its own `myid`");
    cr_expect_null(strstr(others.messages, "myid"), "%s", others.messages);
    imported_free(&same);
    imported_free(&others);
    for (size_t k = 0; k < COUNT(paths); k++)
        scratch_remove(paths[k]);
}

Test(misconfigurations, vault_without_a_cluster_address_gets_a_question_unless_a_chart_sets_it)
{
#define RAFT_STORAGE(path)                                                                         \
    "listener \"tcp\" {\n address = \"0.0.0.0:8200\"\n}\nstorage \"raft\" {\n path = \"" path      \
    "\"\n}\n"
    const struct import_request three = {.nodes = 3};
    struct imported lacks = import_text("a.hcl", RAFT_STORAGE("/data"), three);
    struct imported has
        = import_text("a.hcl", RAFT_STORAGE("/data") "cluster_addr = \"https://a:8201\"\n", three);
    struct imported chart = import_text("a.hcl", RAFT_STORAGE("/vault/data"), three);
    expect_notes(&lacks, "set `cluster_addr`?");
    cr_expect(has.good && strstr(has.messages, "cluster_addr") == NULL, "%s", has.messages);
    cr_expect(chart.good && strstr(chart.messages, "cluster_addr") == NULL, "%s", chart.messages);
    imported_free(&lacks);
    imported_free(&has);
    imported_free(&chart);
}

Test(misconfigurations, a_file_with_an_id_that_is_not_listed_is_blamed)
{
    const char *paths[] = {scratch_file("zoo.cfg", ZOO("server.1=a", "server.2=b", "server.3=c")),
                           scratch_file("myid", "4\n")};
    struct imported i = import_files(paths[0], paths[1]);
    expect_notes(&i, "myid has no entry with the same id in the list of members");
    imported_free(&i);
    for (size_t k = 0; k < COUNT(paths); k++)
        scratch_remove(paths[k]);
}

/* ---- What the real system reads otherwise than it seems -------------------------------------- */

static struct imported import_plain(const char *text)
{
    return import_text("input", text, (struct import_request){0});
}

Test(misread, a_blank_can_separate_a_property_from_its_value)
{
    struct imported i = import_plain("tickTime 500\ninitLimit=5\nsyncLimit\t3\r\n"
                                     "server.1=a:2888:3888\nserver.2 b:2888:3888;2181\n"
                                     "server.3 c:2888:3888");
    expect_lines(&i, "nodes: 3", "tickTime: 500", "syncLimit: 3");
    imported_free(&i);
}

Test(misread, keepalived_ignores_a_script_below_its_instance)
{
#define INSTANCE "vrrp_instance VI {\n unicast_peer {\n b\n }\n track_script {\n web\n }\n}\n"
#define CHECK "vrrp_script web{\n script /bin/true\n}\n"
    struct imported below = import_plain(INSTANCE CHECK), above = import_plain(CHECK INSTANCE);
    expect_notes(&below, "input:6: note: keepalived ignores this script");
    cr_expect_null(strstr(below.scenario, "track_script: true"));
    expect_lines(&above, "track_script: true");
    imported_free(&below);
    imported_free(&above);
}

Test(misread, the_status_of_a_replica_set_beside_its_configuration_causes_no_problem)
{
    const struct files both
        = {.texts = {"{set: 'rs0', members: [{_id: 0, name: 'a:1', stateStr: "
                     "'PRIMARY'}, {_id: 1, name: 'b:1', stateStr: 'DOWN'}]}",
                     "{_id: 'rs0', members: [{_id: 0, host: 'a:1'}, {_id: 1, "
                     "host: 'b:1'}], settings: {electionTimeoutMillis: 4000}}"}};
    struct imported i = import_all(&both, (struct import_request){0});
    expect_lines(&i, "nodes: 2", "electionTimeoutMillis: 4000");
    imported_free(&i);
}

Test(misread, what_an_operator_does_not_state_is_assumed)
{
    struct imported pravega = import_plain("kind: ZookeeperCluster\nspec: {replicas: 3}\n");
    struct imported zalando
        = import_plain("kind: postgresql\nspec: {numberOfInstances: 2, standby: {s3_wal_path: x}}");
    expect_lines(&pravega, "  zookeeper.syncLimit: 5");
    expect_notes(&zalando, "the DCS is the Kubernetes API", "accepts no writes");
    imported_free(&pravega);
    imported_free(&zalando);
}

Test(misread, members_with_one_address_share_a_machine)
{
#define AT(host) "server.1=" host ":2888:3888\nserver.2=" host ":2889:3889\n"
#define LIMITS "tickTime=2000\ninitLimit=5\nsyncLimit=2\n"
    struct imported shared = import_plain(LIMITS AT("10.0.0.1") "server.3=10.0.0.2:2888:3888\n");
    struct imported trial = import_plain(LIMITS AT("localhost") "server.3=localhost:2890:3890\n");
    struct imported wild = import_plain(LIMITS AT("0.0.0.0") "server.3=10.0.0.2:2888:3888\n");
    expect_lines(&shared, "    m1: [n1, n2]\n");
    expect_notes(&trial, "all members have loopback addresses");
    expect_lines(&trial, "    m1: [n1, n2, n3]\n");
    cr_expect_null(strstr(wild.scenario, "machines:"));
    imported_free(&shared);
    imported_free(&trial);
    imported_free(&wild);
}

Test(misread, ansible_fills_a_template_with_the_defaults_of_its_role)
{
    const char *paths[] = {scratch_file("etcd.env.j2", "ETCD_ELECTION_TIMEOUT={{ etcd_timeout }}\n"
                                                       "ETCD_INITIAL_CLUSTER=" THREE "\n"),
                           scratch_file("main.yml", "etcd_timeout: \"5000\"\n")};
    struct imported i = import_files(paths[0], paths[1]);
    expect_lines(&i, "election-timeout: 5000", "unless the variable is set");
    cr_expect_null(strstr(i.messages, "says nothing"), "%s", i.messages);
    imported_free(&i);
    for (size_t k = 0; k < COUNT(paths); k++)
        scratch_remove(paths[k]);
}

Test(misread, each_pod_of_the_chart_redis_ha_has_a_server_and_a_sentinel)
{
    struct imported i = import_plain("replicas: 3\nredis: {config: {min-replicas-to-write: 1}}\n"
                                     "sentinel: {config: {down-after-milliseconds: 10000}}\n");
    expect_lines(&i, "nodes: 3", "m3: [n3, s3]", "down-after-milliseconds: 10000",
                 "min-replicas-to-write: 1");
    imported_free(&i);
}
