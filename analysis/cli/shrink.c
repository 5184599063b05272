/* conclave shrink: finds a smaller scenario with the same problem as a given run. */
#include "analysis/cli/requests.h"
#include "analysis/runner/pool.h"
#include "analysis/search/shrink/command.h"

static const struct cli_option option_steps
    = {"--steps", VALUE_FLAG, FILE_NONE, NULL, "print every step to standard error"};
static const struct cli_option option_as_test
    = {"--as-test", VALUE_FLAG, FILE_NONE, NULL,
       "write a regression test: `conclave run` fails as long as the problem exists"};
static const struct cli_option option_extend
    = {"--extend", VALUE_FLAG, FILE_NONE, NULL,
       "with --as-test: the test extends the scenario, and so follows your settings"};

static enum exit_status run(struct cli *cli)
{
    const struct shrink_request request = {
        .load = cli_load_request(cli),
        .condition = cli_text(cli, &option_condition),
        .output = cli_text(cli, &option_output),
        .as_test = cli_given(cli, &option_as_test),
        .extend = cli_given(cli, &option_extend),
        .steps = cli_given(cli, &option_steps),
        .quiet = cli_given(cli, &option_quiet),
    };
    if (request.extend && !request.as_test)
        return cli_fail(EXIT_USAGE, "--extend needs --as-test");
    pool_set_cores((unsigned) cli_number_or(cli, &option_jobs, 0));
    return shrink_scenario(&request);
}

const struct command shrink_command = {
    .name = "shrink",
    .arguments = "SCENARIO",
    .arguments_min = 1,
    .arguments_max = 1,
    .first_argument = FILE_SCENARIO,
    .writes = OUTPUT_SCENARIO,
    .about = "reduce a failing run to a minimal scenario",
    .details
    = "Writes a smaller scenario that shows the same problem as the run with --seed. The problem\n"
      "is the condition --for, or else the first violation, failed step or failed expectation,\n"
      "or else the worst warning of `run`.\n"
      "It removes faults, nodes, time and settings, and rounds values. It keeps\n"
      "  - the main cause of the elections, or the effect of the fault that causes the problem,\n"
      "  - for a condition, the end of each fault; and no fault moves before the first leader,\n"
      "  - the duration, if the problem is a rate or a share of the run (such as availability),\n"
      "  - without --twin, if an idle run has the problem too (`elections == 0`): the duration,\n"
      "    and everything else unless a fault causes the problem,\n"
      "  - three nodes, unless an invariant is violated or two nodes lead at once.\n"
      "The result can have another seed. With --for, `conclave run` passes while it has the "
      "problem.\n"
      "\n"
      "With --as-test --extend, it writes a regression test, on which `conclave run` fails until "
      "you\n"
      "fix the scenario. The test extends the scenario, and keeps all its faults and limits. It "
      "has\n"
      "enough `runs` for ten matches. It also crashes the leader, and limits the downtime to "
      "three\n"
      "times that of the fix, so that a harmful change fails, too. The fix is that of `why`, or "
      "--twin.\n"
      "Without --extend, the test is a copy. For a violation or a failed step, it is the minimal "
      "run.\n"
      "The manual's page storms.md has the rules, under \"Tests from shrink\".\n"
      "\n"
      "The search has a budget of events, for about 20 s. At its end, or at Ctrl-C after the "
      "first\n"
      "run, the command writes the best file so far. The original run, the last check and the\n"
      "search for a fix take further time. It names a fix only after running the file with it.",
    .example = "conclave shrink latency-storm --seed 5 --for 'storms > 0' -o small.yaml",
    .options
    = OPTIONS(TAKES(option_seed), TAKES(option_set), TAKES(option_variant), TAKES(option_condition),
              TAKES(option_quiet), TAKES(option_jobs),
              TAKES_AS(option_output, "FILE", "write the smaller scenario to this YAML file"),
              TAKES_AS(option_twin, "KEY=VALUE",
                       "keep only what passes with this change, and fails without it; repeatable"),
              TAKES(option_steps), TAKES(option_as_test), TAKES(option_extend), TAKES_PLUGINS),
    .run = run,
};
