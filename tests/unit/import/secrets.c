/* A file of the wrong kind can hold secrets, so messages name its line and quote nothing. Of a
 * value in a configuration, they quote only the first word. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "scenarios/language/language.h"
#include "tests/unit/import/importing.h"

static const char *const wrong_files[] = {
    "{\"server\":true,\"encrypt\":\"hunter2\",\"bootstrap_expect\":3}\n",
    "{\"encrypt\":\"hunter2\" \"server\":true\n",
    "{\"encrypt\":\"hunter2\",\"Loss%\":1}\n",
    "[client]\npassword=hunter2\n",
    "[\"7hunter2\"]\n",
    "7hunter2\n",
    "/hunter2\n",
    "7,hunter2\n",
    "port 6379\nrequirepass hunter2\n",
    "requirepass hunter2\nport 6379\n",
    "bind localhost\nport 6379\nrequirepass hunter2\n",
    "password: hunter2-s\n",
    "password 1m3hunter2\n",
    "s3_bucket { secret = \"hunter2\" }\n",
    "wait=5s\nflags: --timeout=1m30 --password=hunter2\n",
    "retry<1s password=hunter2\n",
};

static void expect_no_secret(const char *said, const char *text)
{
    cr_expect_null(strstr(said, "hunter2"), "%s--- said: %s", text, said);
}

Test(secrets, import_quotes_no_file_of_the_wrong_kind)
{
    for (size_t k = 0; k < sizeof wrong_files / sizeof *wrong_files; k++) {
        const char *path = scratch_file("wrong", wrong_files[k]);
        const struct import_request requests[] = {{.ping = path},
                                                  {.stalls = &path, .stalls_count = 1},
                                                  {.metrics = &path, .metrics_count = 1}};
        for (size_t r = 0; r < sizeof requests / sizeof *requests; r++) {
            struct imported i
                = import_with(requests[r], SAMPLE("etcd.conf.yml"), (const char *) NULL);
            expect_no_secret(i.messages, wrong_files[k]);
            imported_free(&i);
        }
        scratch_remove(path);
    }
}

/* Reads a scenario with this line, in the folder of the file. */
static void expect_discreet_scenario(const char *path, const char *line, const char *wrong_text)
{
    char text[256], said[4096] = "";
    (void) snprintf(text, sizeof text, "duration: 1s\ncluster: {nodes: 3}\nalgorithm: raft\n%s\n",
                    line);
    const struct source source = {path, text, strlen(text)};
    struct diagnostics wrong = {0};
    struct document *document = document_open(&source, &wrong);
    cr_assert_not_null(document);
    scenario_free(document_scenario(document, NULL, NULL, 0, NULL, &wrong));
    FILE *out = fmemopen(said, sizeof said - 1, "w");
    diagnostics_print(&wrong, out);
    fclose(out);
    cr_expect_not_null(strstr(said, "wrong"), "%s--- said: %s", wrong_text, said);
    expect_no_secret(said, wrong_text);
    document_free(document);
    diagnostics_clear(&wrong);
}

Test(secrets, a_scenario_quotes_no_file_of_the_wrong_kind)
{
    for (size_t k = 0; k < sizeof wrong_files / sizeof *wrong_files; k++) {
        const char *path = scratch_file("wrong", wrong_files[k]), *text = wrong_files[k];
        expect_discreet_scenario(path, "network: {latency: \"empirical(wrong)\"}", text);
        expect_discreet_scenario(path, "network: {latency: \"empirical(wrong, ms)\"}", text);
        expect_discreet_scenario(path, "hiccups: [{recorded: wrong, of: all}]", text);
        scratch_remove(path);
    }
}

#define ETCD_MEMBERS "a=http://a:2380,b=http://b:2380,c=http://c:2380"
#define KAFKA "process.roles=controller\nnode.id=1\ncontroller.quorum.voters=1@k1:9093,2@k2:9093"
#define SENTINEL "sentinel monitor main 10.0.0.1 6379 2\n"

Test(secrets, text_behind_a_value_is_not_printed)
{
    static const struct {
        const char *text, *said;
    } cases[] = {
        {"ETCD_NAME=a\nETCD_ELECTION_TIMEOUT=\"2000\nETCD_ROOT_PASSWORD=hunter2\"\n",
         ":2: etcd does not start: `election-timeout` needs a whole number of ms, not `2000…`"},
        {"ETCD_NAME=a\nETCD_PRE_VOTE=\"true\nETCD_ROOT_PASSWORD=hunter2\"\n",
         ":2: `ETCD_PRE_VOTE` cannot have the value `true…`"},
        {KAFKA "\ncontroller.quorum.fetch.timeout.ms=3000 \\\nssl.key.password=hunter2\n",
         "an open quote or a backslash"},
        {KAFKA "\ncontroller.quorum.fetch.timeout.ms=3000\\\npassword=hunter2\n",
         "`3000password…`"},
        {SENTINEL "sentinel down-after-milliseconds main 5000 requirepass hunter2\n",
         ":2: note: more words follow the value of `down-after-milliseconds`"},
        {SENTINEL "sentinel down-after-milliseconds main 5000;hunter2\n", "`5000…` as 5000 ms"},
        {SENTINEL "sentinel auth-pass hunter2 main\n", "redis_sentinel with 3 members"},
        {SENTINEL "sentinel sentinel-pass hunter2 and more\n", "redis_sentinel with 3 members"},
        {"vrrp_instance a {\n state BACKUP\n advert_int \"1 auth_pass hunter2\n}\n",
         "`advert_int: 1…`"},
        {"kube-scheduler --leader-elect-lease-duration='15s --token=hunter2'\n", "`15s…`"},
        {"kube-scheduler --leader-elect-lease-duration='long --token=hunter2'\n", "`long…`"},
        {"scope: a\nbootstrap:\n  dcs:\n    loop_wait: 10\n    ttl: 30 password hunter2\n",
         "`ttl` cannot have the value `30…`"},
        {"rs.initiate({_id: 'a', members: [{_id: 0, host: 'a:1', priority: '2 pwd hunter2'}]})\n",
         "`priority` cannot have the value `2…`"},
        {"etcd --name a --pre-vote=true\netcd --name b --pre-vote='false hunter2'\n", "false…"},
    };
    for (size_t k = 0; k < sizeof cases / sizeof *cases; k++) {
        struct imported i = import_text("x", cases[k].text, (struct import_request){.nodes = 3});
        cr_expect_not_null(strstr(i.messages, cases[k].said), "%s--- said: %s", cases[k].text,
                           i.messages);
        expect_no_secret(i.messages, cases[k].text);
        if (i.good)
            expect_no_secret(i.scenario, cases[k].text);
        imported_free(&i);
    }
}

Test(secrets, text_behind_a_list_is_no_member)
{
    static const char *const texts[] = {
        "ETCD_INITIAL_CLUSTER=\"" ETCD_MEMBERS "\nETCD_ROOT_PASSWORD=hunter2\"\n",
        "etcd --initial-cluster '" ETCD_MEMBERS " --password hunter2'\n",
        KAFKA ", \\\nssl.key.password=my@hunter2\n",
    };
    for (size_t k = 0; k < sizeof texts / sizeof *texts; k++) {
        struct imported i = import_text("x", texts[k], (struct import_request){0});
        expect_refused(&i, "cannot count them in this line");
        expect_no_secret(i.messages, texts[k]);
        i = import_text("x", texts[k], (struct import_request){.nodes = 5});
        expect_lines(&i, "nodes: 5");
        expect_no_secret(i.messages, texts[k]);
        expect_no_secret(i.scenario, texts[k]);
        imported_free(&i);
    }
}
