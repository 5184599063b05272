/* A configuration means the same in a mail, in a chat, and between the prompts of a terminal. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/unit/import/importing.h"

static const char *const samples[]
    = {SAMPLE("consul.hcl"),    SAMPLE("consul.json"),  SAMPLE("etcd-compose.yaml"),
       SAMPLE("etcd.env"),      SAMPLE("etcd.service"), SAMPLE("keepalived.conf"),
       SAMPLE("sentinel.conf"), SAMPLE("zoo.cfg"),      SAMPLE("rs-conf-mongo.txt")};

struct wrapping {
    const char *above; /* one line */
    const char *before_line, *line_end, *below;
};

static struct imported import_wrapped(const char *path, struct wrapping w)
{
    char line[1024], *text = NULL;
    size_t size = 0;
    FILE *in = fopen(path, "r"), *out = open_memstream(&text, &size);
    cr_assert_not_null(in);
    cr_assert_not_null(out);
    fprintf(out, "%s%s", w.above, w.line_end);
    while (fgets(line, sizeof line, in) != NULL)
        fprintf(out, "%s%.*s%s", w.before_line, (int) strcspn(line, "\n"), line, w.line_end);
    fputs(w.below, out);
    fclose(in);
    fclose(out);
    const struct imported i = import_text("x", text, (struct import_request){.nodes = 3});
    free(text);
    return i;
}

/* The comments of a scenario have the numbers of the lines, so these must agree, too. */
static void expect_same_scenarios(const struct wrapping *wrappings, size_t count)
{
    for (size_t s = 0; s < sizeof samples / sizeof *samples; s++) {
        struct imported plain = import_wrapped(samples[s], (struct wrapping){"", "", "\n", ""});
        cr_assert(plain.good, "%s: %s", samples[s], plain.messages);
        for (size_t k = 0; k < count; k++) {
            struct imported i = import_wrapped(samples[s], wrappings[k]);
            cr_expect(i.good && strcmp(i.scenario, plain.scenario) == 0, "%s, wrapping %zu: %s",
                      samples[s], k, i.messages);
            imported_free(&i);
        }
        imported_free(&plain);
    }
}

Test(pasted, a_quoted_file_gives_the_same_scenario)
{
    static const struct wrapping quotes[] = {{"", "> ", "\n", ""},
                                             {"> > ```", "> > ", "\r\n", "> > ```"},
                                             {">> $ cat x", ">> ", "\n", ">>"}};
    expect_same_scenarios(quotes, sizeof quotes / sizeof *quotes);
}

Test(pasted, a_file_between_prompts_gives_the_same_scenario)
{
    static const struct wrapping prompts[]
        = {{"root@host:~# cat /etc/x", "", "\n", "root@host:~# "},
           {"", "", "\n", "[ann@host ~]$ \n"},
           {"(venv) ann@host:~$ sudo cat x", "", "\n", "ann@mac ~ % exit\n"},
           {"bash-5.1# cat x", "", "\n", "/ # "}};
    expect_same_scenarios(prompts, sizeof prompts / sizeof *prompts);
}

Test(pasted, lines_can_end_with_a_carriage_return)
{
    static const struct wrapping ends[] = {{"", "", "\r", ""}, {"", "", "\r", "\n"}};
    expect_same_scenarios(ends, sizeof ends / sizeof *ends);
}

Test(pasted, a_command_behind_a_prompt_counts_if_it_starts_the_server_or_writes_its_file)
{
    static const char *const sessions[] = {
        "root@host:~# etcd --name a --election-timeout 3000\n",
        "$ etcd --name a --election-timeout 3000\n{\"level\":\"info\"}\n{\"level\":\"warn\"}\n",
        "ann@host:~$ cat >etcd.yml <<END\n> name: a\n> election-timeout: 3000\n> END\n",
    };
    for (size_t k = 0; k < sizeof sessions / sizeof *sessions; k++) {
        struct imported i = import_text("x", sessions[k], (struct import_request){.nodes = 3});
        expect_lines(&i, "election-timeout: 3000");
        imported_free(&i);
    }
}

Test(pasted, a_redirection_at_the_start_of_a_line_is_no_quote)
{
    struct imported i = import_text(
        "x", "#!/bin/sh\ncat \\\n> etcd.yml <<END\nname: a\nelection-timeout: 3000\nEND\n",
        (struct import_request){.nodes = 3});
    expect_lines(&i, "election-timeout: 3000");
    imported_free(&i);
}

Test(pasted, a_script_that_writes_a_manifest_needs_no_first_line)
{
    struct imported i = import_text(
        "x",
        "export NS=ops\ncat > pod.yaml << EOF\napiVersion: v1\nkind: Pod\nspec:\n  containers:\n"
        "  - name: kube-scheduler\n"
        "    command: [kube-scheduler, --leader-elect-lease-duration=30s]\nEOF\n",
        (struct import_request){.nodes = 2});
    expect_lines(&i, "system: kubernetes", "duration: 30s");
    imported_free(&i);
}

#define BLOCK(text) "```\n" text "```\n"
#define MEMBERS "a=http://h1:2380,b=http://h2:2380,c=http://h3:2380"
#define ETCD_FILE "name: a\nelection-timeout: 2500\ninitial-cluster: " MEMBERS "\n"
#define ETCD_VARIABLES(name, timeout)                                                              \
    "ETCD_NAME=" name "\nETCD_ELECTION_TIMEOUT=" timeout "\nETCD_INITIAL_CLUSTER=" MEMBERS "\n"

Test(pasted, the_rest_of_the_notes_does_not_disturb_a_code_block)
{
    static const char *const notes[] = {
        "Install:\n\n" BLOCK("apt install etcd-server\n") "The file.\n" BLOCK(ETCD_FILE),
        "etcd runs here.\nNote: it's slow: really\n" BLOCK(ETCD_FILE) "keepalived is not used\n",
        BLOCK(ETCD_FILE) "Never run etcd --election-timeout=500 here.\n",
        BLOCK(ETCD_FILE) "We used to start etcd with --election-timeout=500, which failed.\n",
        "etcd --election-timeout=600 was our old setting.\n" BLOCK(ETCD_FILE),
        BLOCK(ETCD_FILE) "Before, we had\nETCD_ELECTION_TIMEOUT=500\n",
        ETCD_VARIABLES("a", "2500") BLOCK("etcd --version\n"),
        BLOCK(ETCD_FILE) "I get\n" BLOCK("Error: context: deadline exceeded\n"),
        "1. Run:\n   ~~~sh\n   apt install etcd\n   ~~~\n2. Write:\n~~~\n" ETCD_FILE "~~~\n",
        ETCD_VARIABLES("a", "2500") BLOCK("a line of the log\n"),
        BLOCK("T=2500\nALL=" MEMBERS "\n")
            BLOCK("etcd --name a --initial-cluster $ALL --election-timeout $T\n"),
        BLOCK("export ETCD_ELECTION_TIMEOUT=2500\n")
            BLOCK("etcd --name a --initial-cluster " MEMBERS "\n"),
    };
    for (size_t k = 0; k < sizeof notes / sizeof *notes; k++) {
        struct imported i = import_text("notes.md", notes[k], (struct import_request){0});
        expect_lines(&i, "nodes: 3  ", "election-timeout: 2500  ");
        imported_free(&i);
    }
}

#define PATRONI_FILE                                                                               \
    "scope: shop\nname: db1\netcd3:\n  hosts: [h1:2379, h2:2379, h3:2379]\n"                       \
    "bootstrap:\n  dcs:\n    ttl: 60\n"

Test(pasted, each_code_block_counts_as_a_file)
{
    struct imported i
        = import_text("notes", BLOCK(ETCD_VARIABLES("a", "1000")) "Then:\n" BLOCK(PATRONI_FILE),
                      (struct import_request){.nodes = 3});
    expect_lines(&i, "system: patroni", "ttl: 60  ", "# notes:14\n", "store_nodes: 3  ");
    imported_free(&i);
    i = import_text("notes", BLOCK(ETCD_VARIABLES("a", "2000")) BLOCK(ETCD_VARIABLES("b", "3000")),
                    (struct import_request){0});
    expect_notes(&i, "`election-timeout` is 2000 for n1, and 3000 for n2");
    imported_free(&i);
}

Test(pasted, invalid_yaml_in_a_code_block_is_refused_at_its_line)
{
    struct imported i = import_text(
        "notes.md", BLOCK(ETCD_VARIABLES("a", "1000")) BLOCK(PATRONI_FILE "   x: 1\n"),
        (struct import_request){.nodes = 3});
    expect_refused(&i, "notes.md:14: this is not valid YAML");
}

Test(pasted, a_fence_inside_a_configuration_does_not_divide_it)
{
    static const char *const texts[] = {
        "name: a\nhelp: |\n  ```\n  x\n  ```\nelection-timeout: 2500\ninitial-cluster: " MEMBERS
        "\n",
        "cat >README.md <<END\n" BLOCK("x\n") "END\ncat >etcd.yml <<END\n" ETCD_FILE "END\n",
        ETCD_FILE "```\n",
    };
    for (size_t k = 0; k < sizeof texts / sizeof *texts; k++) {
        struct imported i = import_text("x", texts[k], (struct import_request){0});
        expect_lines(&i, "nodes: 3  ", "election-timeout: 2500  ");
        imported_free(&i);
    }
}
