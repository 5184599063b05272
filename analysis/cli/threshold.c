/* conclave threshold: finds the value of a setting at which an expression begins to hold. */
#include "analysis/search/threshold.h"
#include "analysis/cli/requests.h"

static const struct cli_option option_level
    = {"--level", VALUE_TEXT, FILE_NONE, "SHARE",
       "share of the seeds for which the expression must hold, or `any`; default 50%"};

#define SEEDS 200u

static enum exit_status run(struct cli *cli)
{
    if (cli_text(cli, &option_condition) == NULL)
        return cli_fail(EXIT_USAGE, "missing condition; add for example --for 'split_brain > 0'");
    const struct plan_request plan = cli_plan_request(cli, SEEDS);
    const struct threshold_request request = {
        .load = plan.load,
        .vary = plan.vary,
        .seed_first = plan.seed_first,
        .seed_count = plan.seed_count,
        .pool = cli_pool_options(cli),
        .condition = cli_text(cli, &option_condition),
        .level = cli_text(cli, &option_level),
        .json = cli_given(cli, &option_json),
        .quiet = cli_given(cli, &option_quiet),
    };
    return threshold_find(&request);
}

const struct command threshold_command = {
    .name = "threshold",
    .arguments = "SCENARIO",
    .arguments_min = 1,
    .arguments_max = 1,
    .first_argument = FILE_SCENARIO,
    .about = "find the value of a setting at which a problem begins",
    .details
    = "Searches the range --vary KEY=A..B by bisection. The threshold is the value at "
      "which the share\n"
      "of seeds that meet the condition --for crosses --level: 50%, or `any` for the "
      "first value that\n"
      "shows the condition at all. If the setting is a range, A..B sets its lower end, and "
      "the upper end\n"
      "keeps its ratio to it. All values run with the same seeds, which meet the "
      "same network\n"
      "and faults. The output shows the tried values with 95 % intervals, and "
      "the range in\n"
      "which the threshold lies.\n"
      "The shares exclude runs that tested less than others: a fault had no effect, no leader was "
      "elected, or the run ended before it decided the condition. Where only these runs change, "
      "there is no threshold. The status is 1 without one. A search does not judge the "
      "scenario's goals.",
    .example = "conclave threshold lease-fast-clock --variant 'slow holder' --vary "
               "faults.0.to=-400000ppm..0ppm --for 'leader_overlaps > 0'",
    .options = OPTIONS(
        TAKES_AS(option_seeds, "A..B", "seeds for each value; default 1..200"), TAKES(option_runs),
        TAKES(option_set),
        TAKES_AS(option_vary, "KEY=A..B", "search KEY for the threshold, from value A to value B"),
        TAKES(option_variant), TAKES(option_jobs), TAKES(option_condition), TAKES(option_level),
        TAKES(option_max_events), TAKES(option_strict), TAKES(option_json), TAKES(option_quiet),
        TAKES_PLUGINS),
    .run = run,
};
