/* conclave fuzz: searches for election bugs, and writes a regression test for each. */
#include <string.h>

#include "analysis/cli/hooks.h"
#include "analysis/cli/requests.h"
#include "analysis/search/fuzz/command.h"
#include "scenarios/language/text/limits.h"

const struct cli_option option_node
    = {"--node", VALUE_LIST, FILE_COMMAND, "COMMAND",
       "the command that starts a node of an ordinary program; repeatable; {0..4} in it stands for "
       "five commands"};
const struct cli_option option_server_file
    = {"--server-file", VALUE_TEXT, FILE_READ, "FILE",
       "the server file that --node writes, or uses if it exists; default my_PROGRAM.yaml"};
const struct cli_option option_leads
    = {"--leads", VALUE_LIST, FILE_NONE, "TEXT",
       "with --node: a part of the line that a node prints when it becomes leader; repeatable"};
const struct cli_option option_steps_down
    = {"--steps-down", VALUE_LIST, FILE_NONE, "TEXT",
       "the same for the line that it prints when it stops being leader or candidate"};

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
    const bool has_nodes = cli_given(cli, &option_node) || cli_given(cli, &option_server_file)
                           || cli_given(cli, &option_leads) || cli_given(cli, &option_steps_down);
    if (program_hooks == NULL && has_nodes)
        return cli_fail(EXIT_USAGE, "--node is " WITHOUT_REAL_CODE);
    bool has_bug = false;
    const enum exit_status status = fuzz_code(&request, &has_bug);
    if (status == EXIT_FAILED && has_bug && program_hooks != NULL)
        program_hooks->forget_unsupported();
    return status;
}

const struct command fuzz_command = {
    .name = "fuzz",
    .arguments = "[SCENARIO]",
    .arguments_min = 0,
    .arguments_max = 1,
    .first_argument = FILE_SCENARIO,
    .writes = OUTPUT_SCENARIO,
    .about = "search for election bugs, and write a regression test",
    .details
    = "Tests the code of --node, --program or --plugin, or a model. With --node, it learns which\n"
      "log lines show the roles, and writes a server file. A check-up of eight short tests comes\n"
      "first. Then it draws clusters, networks, disks and faults until a run fails. It uses only\n"
      "faults that the code obeys and claims to survive. Of a SCENARIO, it keeps the algorithm,\n"
      "its options, the cluster, the workload, and the expectations about safety.\n"
      "For each different failure, it writes a scenario on which `conclave run` fails, and it\n"
      "exits with status 1. Otherwise it lists what it tried and checked. If it could check\n"
      "nothing, the status is 1, too.\n"
      "The number of jobs does not change the result. Ctrl-C keeps what it has found.",
    .example = "conclave fuzz --node 'python3 server.py {1..3}'",
    .options = OPTIONS(
        TAKES(option_node), TAKES(option_leads), TAKES(option_steps_down),
        TAKES(option_server_file),
        TAKES_AS(
            option_runs, "N",
            "stop after N random runs; default 50000 for a model or a plug-in, 300 for a program, "
            "100 for a server, 12 for a server in Java"),
        TAKES_AS(option_seed, "N", "another seed draws other scenarios; default 1"),
        TAKES(option_set), TAKES(option_variant),
        TAKES_AS(option_output, "FILE",
                 "write the first test to this file; default ALGORITHM-bug.yaml"),
        TAKES_AS(option_junit, "FILE", "write JUnit XML, with the check-up and the search"),
        TAKES(option_jobs), TAKES(option_shard), TAKES(option_strict), TAKES(option_json),
        TAKES(option_quiet), TAKES_PLUGINS),
    .run = run,
};
