/* conclave shrink: finds a smaller scenario with the same problem as a given run. */
#include "analysis/cli/requests.h"
#include "analysis/search/shrink/command.h"

static const struct cli_option option_steps
    = {"--steps", VALUE_FLAG, FILE_NONE, NULL, "print every step to standard error"};
static const struct cli_option option_as_test
    = {"--as-test", VALUE_FLAG, FILE_NONE, NULL,
       "write a regression test: `conclave run` fails as long as the problem exists"};

static enum exit_status run(struct cli *cli)
{
    const struct shrink_request request = {
        .load = cli_load_request(cli),
        .condition = cli_text(cli, &option_condition),
        .output = cli_text(cli, &option_output),
        .as_test = cli_given(cli, &option_as_test),
        .steps = cli_given(cli, &option_steps),
        .quiet = cli_given(cli, &option_quiet),
    };
    return shrink_scenario(&request);
}

const struct command shrink_command = {
    .name = "shrink",
    .arguments = "SCENARIO",
    .arguments_min = 1,
    .arguments_max = 1,
    .first_argument = FILE_SCENARIO,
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
      "With --as-test, `conclave run` fails on the file. Almost any change removes the problem "
      "from\n"
      "a minimal run, so the test for a condition is the original scenario, with enough `runs` "
      "for\n"
      "ten matches. It loses only the faults and the time that these do not need. For a violation\n"
      "or a failed step, the minimal run is the test.\n"
      "\n"
      "The test for a condition also fails a harmful change. `shrink` runs it with --twin, and\n"
      "with the change that `why` recommends as a fix or a trade. Then the test\n"
      "  - crashes the leader after your faults, if these changes pass with that,\n"
      "  - repeats a long fault of the network or the disks during that crash, if they still "
      "pass,\n"
      "  - forbids split brain and lost writes, unless these changes have them,\n"
      "  - with a workload, demands a successful operation in each run, if they have one,\n"
      "  - allows three times their worst downtime, failover time and startup time,\n"
      "  - allows at least 10 s for each, except for the failover if the problem is about safety,\n"
      "  - demands a successor before the crashed leader returns,\n"
      "  - if the scenario has much downtime, allows no more than before, or 25 % more than with\n"
      "    these changes; one failover does not count.\n"
      "Without a verified fix, it allows the longest sensible timeout. Edit the limits to suit "
      "you.\n"
      "\n"
      "The search has a budget of events, for about 20 s. At its end, or at Ctrl-C after the "
      "first\n"
      "run, the command writes the best file so far. The original run, the last check and the\n"
      "search for a fix take further time. It names a fix only after running the file with it.",
    .example = "conclave shrink storm.yaml --seed 7 --for 'elections > 20' -o small.yaml --steps",
    .options
    = OPTIONS(TAKES(option_seed), TAKES(option_set), TAKES(option_variant), TAKES(option_condition),
              TAKES(option_quiet),
              TAKES_AS(option_output, "FILE", "write the smaller scenario to this YAML file"),
              TAKES_AS(option_twin, "KEY=VALUE",
                       "keep only what passes with this change, and fails without it; repeatable"),
              TAKES(option_steps), TAKES(option_as_test), TAKES_PLUGINS),
    .run = run,
};
