/* Keys that a later version calls by other names. This list replaces
 * scenarios/language/read/renamed_keys.c. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/language/advice/advice.h"
#include "scenarios/language/read/renamed.h"
#include "tests/unit/scenarios/running.h"

const struct renamed_key renamed_keys[] = {{"raft", "beat", "heartbeat_interval"},
                                           {"network", "jitter", "latency"},
                                           {"", "length", "duration"},
                                           {NULL, NULL, NULL}};

#define REST "cluster: {nodes: 3%s}\nalgorithm: raft\n"
#define TODAY "duration: 9s\n" REST
#define HASH_OF_TODAY(rest) hash_of(TODAY rest, "", NULL, NULL)

/* The trace hash with one override. Writes the advice to `said`, which can be NULL. */
static uint64_t hash_of(const char *format, const char *cluster, const struct override *override,
                        char said[500])
{
    char text[600];
    struct running r;
    struct advice_list list = {0};
    (void) snprintf(text, sizeof text, format, cluster);
    running_open(&r, text, override, override != NULL);
    advice_add(&list, r.scenario, true);
    FILE *out = said == NULL ? NULL : fmemopen(said, 500, "w");
    if (out != NULL) {
        advice_print(&list, out);
        fclose(out);
    }
    advice_clear(&list);
    uint64_t hash = running_run(&r, 1)->trace_hash;
    running_close(&r);
    return hash;
}

Test(renamed, an_old_name_keeps_working_and_the_user_learns_the_new_one)
{
    char said[500] = "";
    uint64_t today = HASH_OF_TODAY("raft: {heartbeat_interval: 20ms}\nnetwork: {latency: 3ms}\n");
    uint64_t old = hash_of("length: 9s\n" REST "raft: {beat: 20ms}\nnetwork: {jitter: 3ms}\n", "",
                           NULL, said);
    cr_expect_eq(old, today);
    cr_expect(strstr(said, "test:4:8: warning: `beat` is now called `heartbeat_interval`") != NULL,
              "%s", said);
    cr_expect(strstr(said, "test:1:1: warning: `length` is now called `duration`") != NULL, "%s",
              said);
    cr_expect(strstr(said, "`jitter` is now called `latency`") != NULL, "%s", said);
}

Test(renamed, an_old_name_works_with_set_and_for_a_single_node)
{
    char said[500] = "";
    const struct override set = {"raft.beat", "20ms"};
    uint64_t today = HASH_OF_TODAY("raft: {heartbeat_interval: 20ms}\n");
    cr_expect_eq(hash_of(TODAY "raft: {heartbeat_interval: 50ms}\n", "", &set, said), today);
    cr_expect(strstr(said, "--set:1:6: warning: `beat` is now called") != NULL, "%s", said);
    uint64_t single
        = hash_of(TODAY, ", overrides: {n2: {raft.heartbeat_interval: 20ms}}", NULL, NULL);
    cr_expect_neq(single, hash_of(TODAY, "", NULL, NULL));
    cr_expect_eq(hash_of(TODAY, ", overrides: {n2: {raft.beat: 20ms}}", NULL, NULL), single);
}

Test(renamed, todays_names_get_no_warning)
{
    char said[500] = "";
    (void) hash_of(TODAY "raft: {heartbeat_interval: 20ms}\n", "", NULL, said);
    cr_expect_null(strstr(said, "is now called"), "%s", said);
}

Test(renamed, both_names_of_a_key_are_a_mistake)
{
    static const char text[] = "duration: 9s\nlength: 8s\ncluster: {nodes: 3}\nalgorithm: raft\n";
    struct source source = {.name = "test", .text = text, .length = strlen(text)};
    struct diagnostics d = {0};
    struct document *document = document_open(&source, &d);
    cr_assert_not_null(document);
    cr_expect_null(document_scenario(document, NULL, NULL, 0, NULL, &d));
    cr_assert(d.count > 0);
    cr_expect_str_eq(d.items[0].message,
                     "`length` is the old name of `duration`; write only one of them");
    diagnostics_clear(&d);
    document_free(document);
}
