/* conclave describe: explains one thing, such as an algorithm, from the table that declares it. */
#include <string.h>

#include "analysis/base/json.h"
#include "analysis/cli/command.h"
#include "analysis/cli/hooks.h"
#include "analysis/reference/describe.h"
#include "analysis/reference/overview.h"
#include "analysis/reference/topics.h"

static void describe_json_command(const struct command *c)
{
    struct json j = {.out = stdout};
    json_begin(&j, NULL, '{');
    json_text(&j, "kind", "command");
    json_text(&j, "name", c->name);
    json_text(&j, "arguments", c->arguments);
    json_text(&j, "about", c->about);
    json_text(&j, "details", c->details);
    json_text(&j, "example", c->example);
    json_begin(&j, "options", '[');
    for (const struct command_option *o = c->options; o->is != NULL; o++) {
        json_begin(&j, NULL, '{');
        json_text(&j, "name", o->is->spelling);
        json_text(&j, "argument", option_argument(o));
        json_text(&j, "about", option_about(o));
        json_end(&j, '}');
    }
    json_end(&j, ']');
    json_end(&j, '}');
    putchar('\n');
}

static enum exit_status print_go_module(void)
{
    struct failure failure = {0};
    if (program_hooks == NULL)
        return cli_fail(EXIT_USAGE, "the Go module is " WITHOUT_REAL_CODE);
    return program_hooks->print_go_module(&failure) ? EXIT_WELL : cli_fail_with(&failure);
}

/* The pages that analysis/operate registers. */
static bool is_topic_of_operate(const char *name)
{
    return strcmp(name, "log_patterns") == 0 || strcmp(name, "log_rules") == 0
           || strcmp(name, "log_fields") == 0;
}

static enum exit_status run(struct cli *cli)
{
    bool json = cli_given(cli, &option_json);
    if (cli->argument_count == 0) {
        describe_names();
        return EXIT_WELL;
    }
    const char *name = cli->arguments[0];
    const struct command *command = command_find(name);
    if (strcmp(name, "go_module") == 0 && !json)
        return print_go_module();
    if (!json && !cli_given(cli, &option_all) && overview_of_algorithm(name))
        return EXIT_WELL;
    if (describe_named(name, json)) {
        if (!json && topic_find(name) == NULL) /* a topic lists its keys itself */
            overview_of_keys(name);
        return EXIT_WELL;
    }
    if (is_topic_of_operate(name))
        return cli_fail(EXIT_USAGE, "the topic `%s` is " WITHOUT_OPERATE, name);
    if (command == NULL)
        return describe_other(name, json);
    if (json)
        describe_json_command(command);
    else
        command_print_help(command);
    return EXIT_WELL;
}

const struct command describe_command = {
    .name = "describe",
    .arguments = "[NAME]",
    .arguments_max = 1,
    .first_argument = FILE_SCENARIO,
    .about = "explain a name, such as an option, a fault or a metric",
    .details
    = "Without NAME, it lists all names. For the scenario language, begin with\n"
      "`conclave describe language`. `conclave describe schema` prints the JSON schema of the\n"
      "language, for editors.",
    .example = "conclave describe raft",
    .options
    = OPTIONS(TAKES(option_json), TAKES_AS(option_all, NULL, "show the whole page of an algorithm"),
              TAKES_PLUGINS),
    .run = run,
};
