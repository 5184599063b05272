/* conclave list: the names of everything that the user can choose, from the tables. */
#include "analysis/reference/list.h"
#include "analysis/cli/command.h"

static enum exit_status run(struct cli *cli)
{
    return list_print(cli->argument_count == 0 ? NULL : cli->arguments[0],
                      cli_given(cli, &option_json), cli_given(cli, &option_all));
}

const struct command list_command = {
    .name = "list",
    .arguments = "[WHAT]",
    .arguments_max = 1,
    .about = "list the systems, algorithms, faults, metrics and more",
    .details
    = "WHAT is systems, algorithms, techniques, faults, steps, distributions, metrics, plots, "
      "scenarios, servers or topics.",
    .example = "conclave list algorithms",
    .options = OPTIONS(
        TAKES(option_json),
        TAKES_AS(option_all, NULL, "list all metrics and scenarios, and do not shorten the texts"),
        TAKES_PLUGINS),
    .run = run,
};
