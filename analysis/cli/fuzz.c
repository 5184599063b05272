/* conclave fuzz: searches for election bugs, and writes a regression test for each. */
#include <string.h>

#include "analysis/cli/requests.h"
#include "analysis/search/fuzz/command.h"
#include "scenarios/language/text/limits.h"

static enum exit_status run(struct cli *cli)
{
    char limit[LIMIT_TEXT_MAX];
    const struct fuzz_request request = {
        .plan = cli_plan_request(cli, 1),
        .seed = cli_number_or(cli, &option_seed, 1),
        .runs = cli_number_or(cli, &option_runs, 0),
        .jobs = cli_pool_options(cli).jobs,
        .output = cli_text(cli, &option_output),
        .junit = cli_text(cli, &option_junit),
        .json = cli_given(cli, &option_json),
        .quiet = cli_given(cli, &option_quiet),
    };
    if (cli_given(cli, &option_runs) && request.runs == 0)
        return cli_fail(EXIT_USAGE, "--runs needs a number above 0");
    if (request.runs > limit_infos[LIMIT_RUNS].most)
        return cli_fail(EXIT_USAGE, "%s", limit_write(limit, LIMIT_RUNS));
    if (request.output != NULL && strcmp(request.output, "-") == 0)
        return cli_fail(EXIT_USAGE, "-o needs a file, because `fuzz` writes it more than once");
    return fuzz_code(&request);
}

const struct command fuzz_command = {
    .name = "fuzz",
    .arguments = "[SCENARIO]",
    .arguments_min = 0,
    .arguments_max = 1,
    .first_argument = FILE_SCENARIO,
    .about = "search for election bugs, and write a regression test",
    .details
    = "Tests the code of --program or --plugin, or a model. A check-up of eight short tests comes\n"
      "first. Then it draws clusters, networks, disks and faults until a run fails. It uses only\n"
      "faults that the code obeys and claims to survive. Of a SCENARIO, it keeps the algorithm,\n"
      "its options, the cluster, the workload, and the expectations about safety.\n"
      "For each different failure, it writes a scenario on which `conclave run` fails, and it\n"
      "exits with status 1. Otherwise it lists what it tried and checked.\n"
      "The number of jobs does not change the result. Ctrl-C keeps what it has found.",
    .example = "conclave fuzz --program my-server.yaml",
    .options = OPTIONS(
        TAKES_AS(
            option_runs, "N",
            "stop after N random runs; default 50000 for a model or a plug-in, 300 for a program, "
            "100 for a server, 12 for a server in Java"),
        TAKES_AS(option_seed, "N", "another seed draws other scenarios; default 1"),
        TAKES(option_set), TAKES(option_variant),
        TAKES_AS(option_output, "FILE",
                 "write the first test to this file; default ALGORITHM-bug.yaml"),
        TAKES_AS(option_junit, "FILE", "write JUnit XML, with the check-up and the search"),
        TAKES(option_jobs), TAKES(option_shard), TAKES(option_json), TAKES(option_quiet),
        TAKES_PLUGINS),
    .run = run,
};
