/* conclave playground: writes a web page that plays a run. */
#include "analysis/cli/requests.h"
#include "analysis/playground/command.h"

static enum exit_status run(struct cli *cli)
{
    if (cli->argument_count == 0)
        cli->arguments[0] = cli->command->implied_argument;
    const struct playground_request request = {
        .load = cli_load_request(cli),
        .output = cli_text(cli, &option_output),
    };
    return playground_write(&request);
}

const struct command playground_command = {
    .name = "playground",
    .arguments = "[SCENARIO]",
    .arguments_max = 1,
    .first_argument = FILE_SCENARIO,
    .implied_argument = "quickstart",
    .writes = OUTPUT_HTML,
    .about = "write an interactive web page for injecting faults",
    .details
    = "The page shows the servers, their messages and their elections. Kill a server or block a "
      "link with a click, and the page adds a line to the scenario. `conclave run` repeats what "
      "you see, with the\n"
      "same trace hash. The page is one file, and needs no network. Without SCENARIO, it plays\n"
      "`quickstart`. Without -o, the page goes to standard output, or to SCENARIO.html if "
      "standard\n"
      "output is a terminal.",
    .example = "conclave playground quickstart --seed 7 -o election.html",
    .options = OPTIONS(TAKES(option_seed), TAKES(option_set), TAKES(option_variant),
                       TAKES_AS(option_output, "FILE", "write the page to this HTML file")),
    .run = run,
};
