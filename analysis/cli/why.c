/* conclave why: explains the causes of a harm or of an election. */
#include "analysis/explain/why.h"
#include "analysis/advice/cure/of_run.h"
#include "analysis/cli/requests.h"

static const struct cli_option option_outage
    = {"--outage", VALUE_NUMBER, FILE_NONE, "N",
       "explain the N-th period without a usable leader or without writes"};

static enum exit_status run(struct cli *cli)
{
    if (cli_given(cli, &option_outage)
        && (cli_given(cli, &option_election) || cli_given(cli, &option_twin)))
        return cli_fail(EXIT_USAGE, "--outage explains one outage; remove --election and --twin");
    if (cli_given(cli, &option_violation)
        && (cli_given(cli, &option_election) || cli_given(cli, &option_outage)
            || cli_given(cli, &option_twin)))
        return cli_fail(
            EXIT_USAGE,
            "--violation explains one broken promise; remove --election, --outage and --twin");
    const struct why_request request = {
        .load = cli_load_request(cli),
        .election = cli_number(cli, &option_election),
        .outage = cli_number(cli, &option_outage),
        .violation = cli_number(cli, &option_violation),
        .json = cli_given(cli, &option_json),
        .cure = cure_of_run,
    };
    return why_explain(&request);
}

const struct command why_command = {
    .name = "why",
    .arguments = "SCENARIO|DB",
    .arguments_min = 1,
    .arguments_max = 1,
    .first_argument = FILE_SCENARIO,
    .about = "explain the worst harm of a run, an election or an outage",
    .details
    = "Begins with the worst harm of the run: a broken promise, a cluster that stays down, two\n"
      "leaders that can write, or lost writes. Without these, it explains a storm of elections;\n"
      "or an outage that lasted far longer than a failover; or the first election after the\n"
      "start that had a winner and was no planned handover. It ends with a cure, if it finds one.\n"
      "The command repeats the run and records every message, loss, delay and timer. Then it\n"
      "tests the cause: it repeats the run without the blamed fault, and says whether the harm\n"
      "disappears. --election N selects an election, and --violation N a broken promise.\n"
      "If the cluster never had a leader, the command explains that.\n"
      "--outage N explains a period without a usable leader or without writes, also if there was\n"
      "no election. A number that does not exist lists all outages.\n"
      "--twin repeats the run with a change, and shows which elections vanish, move or appear.\n"
      "With a database, --run N explains a stored run.\n"
      "`conclave sweep --causes` counts the root causes of all elections.",
    .example = "conclave why quickstart --seed 7 --election 3 --twin raft.pre_vote=true",
    .options = OPTIONS(
        TAKES(option_seed), TAKES(option_set), TAKES(option_variant), TAKES(option_json),
        TAKES_AS(option_run, "ID", "explain this run of the database; short form: DB ID"),
        TAKES(option_twin), TAKES(option_outage), TAKES(option_violation),
        TAKES_AS(option_election, "N", "explain the N-th election of the run"), TAKES_PLUGINS),
    .run = run,
};
