/* Configurations inside other files, and files as people pass them on. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/unit/import/importing.h"

#define CLUSTER "initial-cluster: a=http://h1:2380,b=http://h2:2380\n"

Test(inner, a_config_map_contains_a_file_beside_a_script)
{
    struct imported i
        = import_text("map.yaml",
                      "kind: ConfigMap\ndata:\n  run.sh: |\n    foo: {{{ bar\n"
                      "    baz: x\n  patroni.yml: |\n    scope: main\n    bootstrap:\n"
                      "      dcs:\n        ttl: 45\n    postgresql: {listen: 1}\n",
                      (struct import_request){.nodes = 3});
    expect_lines(&i, "system: patroni\n", "ttl: 45  ", "# map.yaml:10\n");
    imported_free(&i);
}

Test(inner, a_script_writes_the_files_of_two_members)
{
    struct imported i = import_text("up.sh",
                                    "#!/bin/sh\ncat >a.yml <<EOF\nname: a\n" CLUSTER
                                    "EOF\nsudo tee b.yml <<'EOF'\nname: b\n" CLUSTER
                                    "election-timeout: 2000\nEOF\n",
                                    (struct import_request){0});
    expect_lines(&i, "nodes: 2  ", "n2:\n", "etcd.election-timeout: 2000  ", "# up.sh:9\n");
    imported_free(&i);
}

Test(inner, code_blocks_old_line_ends_and_byte_order_marks_change_nothing)
{
    static const char *const texts[] = {
        "```yaml\n" CLUSTER "election-timeout: 2000\n```\n",
        "initial-cluster: a=http://h1:2380,b=http://h2:2380\relection-timeout: 2000\r",
        "# caf\xE9 \x01\n" CLUSTER "election-timeout: 2000\n",
        "\xEF\xBB\xBF" CLUSTER "election-timeout: 2000\r\n",
    };
    for (size_t k = 0; k < sizeof texts / sizeof *texts; k++) {
        struct imported i = import_text("e.yml", texts[k], (struct import_request){0});
        expect_lines(&i, "nodes: 2  ", "election-timeout: 2000  ");
        imported_free(&i);
    }
}

Test(inner, anchors_and_merge_keys_are_followed)
{
    struct imported i = import_text("patroni.yml",
                                    "x: &times {ttl: 45, loop_wait: 5}\nscope: a\nbootstrap:\n"
                                    "  dcs:\n    <<: *times\n    retry_timeout: 6\n",
                                    (struct import_request){.nodes = 3});
    expect_lines(&i, "ttl: 45  ", "loop_wait: 5  ", "retry_timeout: 6  ");
    imported_free(&i);
}

Test(inner, a_file_that_explodes_is_refused)
{
    char text[4096] = "a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n";
    for (int k = 1; k < 20; k++) {
        char line[128];
        (void) snprintf(line, sizeof line, "a%d: &a%d [*a%d, *a%d, *a%d, *a%d]\n", k, k, k - 1,
                        k - 1, k - 1, k - 1);
        strcat(text, line);
    }
    struct imported i = import_text("bomb.yml", text, (struct import_request){0});
    expect_refused(&i, "bomb.yml:", "too large");
}

Test(inner, half_a_file_is_refused_with_its_place)
{
    static const struct {
        const char *name, *text, *message;
    } halves[] = {
        {"c.json", "{\n \"server\": true,\n \"bootstrap_expect\": 3,\n \"perf",
         "c.json:4: the quote is never closed"},
        {"c.hcl", "server = true\nperformance {\n raft_multi",
         "c.hcl:2: the block that begins here"},
        {"k.conf", "vrrp_instance V {\n advert_int 1\n", "k.conf:2: the file ends inside a block"},
        {"e.yml", CLUSTER "log-outputs: [stderr\n", "e.yml:"},
        {"e.yml", CLUSTER "%ww\xDCw\na b\nc d\n", "e.yml:"}, /* libfyaml would hang */
    };
    for (size_t k = 0; k < sizeof halves / sizeof *halves; k++) {
        struct imported i
            = import_text(halves[k].name, halves[k].text, (struct import_request){.nodes = 3});
        expect_refused(&i, halves[k].message);
    }
}
