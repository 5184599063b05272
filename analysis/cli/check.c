/* conclave check: checks a scenario and all its variants for errors and ineffective settings. */
#include "analysis/runner/check.h"
#include "analysis/cli/requests.h"
#include "analysis/suite/files.h"
#include "analysis/suite/suite.h"

static enum exit_status run(struct cli *cli)
{
    const struct check_request request = {
        .load = cli_load_request(cli),
        .json = cli_given(cli, &option_json),
        .quiet = cli_given(cli, &option_quiet),
    };
    const struct text_list arguments = {cli->arguments, cli->argument_count};
    if (suite_is_meant(arguments) || cli_given(cli, &option_junit))
        return suite_check(&request, arguments, cli_text(cli, &option_junit));
    return check_variants(&request);
}

const struct command check_command = {
    .name = "check",
    .arguments = "SCENARIO...",
    .arguments_min = 1,
    .arguments_max = ARGUMENTS_MAX,
    .first_argument = FILE_SCENARIO,
    .other_arguments = FILE_SCENARIO,
    .about = "check a scenario for errors and ineffective settings",
    .details
    = "Checks SCENARIO with every variant, and reports each error with its line and column. For "
      "a single correct scenario, it prints the model that it understood, with the effective "
      "values. Several scenarios, a folder, or --junit make a suite, as for `run`.\n\n"
      "A setting that is valid but cannot have its effect gives a warning on standard error, "
      "for example heartbeats that are slower than the election timeout. Warnings change the "
      "exit status only with --strict, and --quiet turns them off. `run` and `sweep` print the "
      "same warnings.\n\n"
      "If the scenario names a system, its settings are compared with that system's "
      "documentation. Short runs then test each such warning: they show whether a leader loses "
      "leadership although no fault affected it or the nodes that it needs.\n\n"
      "Without a workload, short runs also show whether any write waits for a `disk_stall`. "
      "Only `check` prints this warning, and it does not fail --strict.",
    .example = "conclave check my-cluster.yaml",
    .options
    = OPTIONS(TAKES(option_set), TAKES(option_json), TAKES(option_quiet), TAKES(option_strict),
              TAKES_AS(option_junit, "FILE", "write one test for each scenario as JUnit XML"),
              TAKES_PLUGINS),
    .has_verdicts = true,
    .run = run,
};
