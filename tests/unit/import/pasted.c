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
    cr_assert(in != NULL && out != NULL);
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
