/* conclave replay: repeats a stored run, and checks that the result is the same. */
#include "analysis/runner/replay.h"
#include "analysis/cli/command.h"

static enum exit_status run(struct cli *cli)
{
    if (!cli_given(cli, &option_run))
        return cli_fail(EXIT_USAGE, "`conclave replay` needs DB RUN; see `conclave help replay`");
    const struct replay_request request = {
        .db = cli->arguments[0],
        .id = (int64_t) cli_get(cli, &option_run)->number,
        .trace = cli_text(cli, &option_trace),
        .quiet = cli_given(cli, &option_quiet),
    };
    return replay_run(&request);
}

const struct command replay_command = {
    .name = "replay",
    .arguments = "DB RUN",
    .arguments_min = 1,
    .arguments_max = 2,
    .first_argument = FILE_READ,
    .about = "repeat a stored run, and verify that it is identical",
    .details = "RUN is an id in the table `run`. The command compares leaders, elections, faults "
               "and metrics,\n"
               "and shows the first event that differs. If the same build stored the run, the "
               "command also\n"
               "compares the trace hash, which covers every event. --trace FILE writes all events.",
    .example = "conclave replay results.db 1",
    .options
    = OPTIONS(TAKES(option_quiet), TAKES(option_trace),
              TAKES_AS(option_run, "ID", "repeat this run of the database; short form: DB ID"),
              TAKES_PLUGINS),
    .run = run,
};
