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
      "is the condition --for, or else the first violation, failed step or failed expectation.\n"
      "The command first replaces random faults by explicit ones. Then it removes faults, nodes,\n"
      "time and settings, and rounds values, as long as the run still shows the problem. It keeps\n"
      "  - the duration, if the problem is a rate or a share of the run (such as availability),\n"
      "  - three nodes, if the problem is a time or a share: fewer nodes cannot replace a leader,\n"
      "  - else two nodes, or one if an invariant is violated or two nodes lead at once.\n"
      "Fewer nodes and earlier faults change all random values. The new scenario can therefore\n"
      "have another seed; the output then says so.\n"
      "If the problem is about elections, their main cause stays the same, and so do the\n"
      "techniques that prevent them. Otherwise, if one fault causes the condition, a fault with\n"
      "the same effect stays. The output names the cause in both runs, as `why` ranks it.\n"
      "With --twin, the smaller scenario passes with that change. With --as-test, `conclave run`\n"
      "fails on the file as long as the problem exists.",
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
