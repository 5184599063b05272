/* conclave why: finds the root cause of a problem or of an election. */
#include "analysis/cli/requests.h"
#include "analysis/explain/why/command.h"
#include "analysis/runner/pool.h"

static const struct cli_option option_outage
    = {"--outage", VALUE_NUMBER, FILE_NONE, "N",
       "explain the N-th period without a usable leader or without writes"};

static const struct cli_option option_no_advice = {
    "--no-advice", VALUE_FLAG, FILE_NONE, NULL, "skip the search for a fix, which takes seconds"};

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
            "--violation explains one violation; remove --election, --outage and --twin");
    const bool is_narrowed = cli_given(cli, &option_election) || cli_given(cli, &option_outage)
                             || cli_given(cli, &option_violation);
    if (cli_given(cli, &option_condition) && is_narrowed)
        return cli_fail(EXIT_USAGE,
                        "--for names the problem; remove --election, --outage and --violation");
    const struct why_request request = {
        .load = cli_load_request(cli),
        .election = cli_number(cli, &option_election),
        .outage = cli_number(cli, &option_outage),
        .violation = cli_number(cli, &option_violation),
        .unwanted = cli_text(cli, &option_condition),
        .skips_advice = cli_given(cli, &option_no_advice),
        .all = cli_given(cli, &option_all),
        .json = cli_given(cli, &option_json),
    };
    pool_set_cores((unsigned) cli_number_or(cli, &option_jobs, 0));
    return why_explain(&request);
}

const struct command why_command = {
    .name = "why",
    .arguments = "SCENARIO|DB",
    .arguments_min = 1,
    .arguments_max = 1,
    .first_argument = FILE_SCENARIO,
    .about = "find the root cause of a run's worst problem",
    .details
    = "Explains the problem that --for names, or a failed goal, or else the worst problem of "
      "which `run` warns. To find the cause, it repeats the run without each entry of the "
      "scenario's faults (`conclave describe why_rules`). It ends with the fix that `tune` "
      "would recommend, and the runs that tested it.\n\n"
      "--election, --outage and --violation trace one event back through the messages and "
      "timers that led to it. --outage with an unknown number lists all outages. `conclave "
      "sweep --causes` counts the root causes of all elections.",
    .example = "conclave why quickstart --seed 7 --election 3 --twin raft.pre_vote=true",
    .options = OPTIONS(
        TAKES(option_seed), TAKES(option_set), TAKES(option_variant), TAKES(option_json),
        TAKES_AS(option_run, "ID", "explain this run of the database; short form: DB ID"),
        TAKES_AS(option_condition, "EXPRESSION",
                 "the problem to explain, for example 'downtime.max > 1s'"),
        TAKES_AS(option_all, NULL, "append the causal chain, all causes and all stress tests"),
        TAKES(option_twin), TAKES(option_outage), TAKES(option_violation), TAKES(option_no_advice),
        TAKES_AS(option_election, "N", "explain the N-th election of the run"),
        TAKES(option_jobs), TAKES_PLUGINS),
    .run = run,
};
