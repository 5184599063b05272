/* conclave hunt: finds seeds for which an expression over the metrics holds. */
#include "analysis/search/hunt.h"
#include "analysis/cli/requests.h"

static const struct cli_option option_limit
    = {"--limit", VALUE_NUMBER, FILE_NONE, "N", "stop after N matches"};
static const struct cli_option option_strongest
    = {"--strongest", VALUE_FLAG, FILE_NONE, NULL,
       "search all seeds, and list the strongest matches instead of the first ones"};

#define SEEDS 10000u
#define LIMIT 10u

static enum exit_status run(struct cli *cli)
{
    const char *text = cli_text(cli, &option_condition);
    if (text == NULL)
        return cli_fail(EXIT_USAGE, "missing condition; add for example --for 'elections_per_hour "
                                    "> 20', or for a scripted test --for 'failed_steps > 0'");
    if (cli_given(cli, &option_limit) && cli_get(cli, &option_limit)->number == 0)
        return cli_fail(EXIT_USAGE, "--limit must be at least 1");
    const struct hunt_request request = {
        .plan = cli_plan_request(cli, SEEDS),
        .pool = cli_pool_options(cli),
        .condition = text,
        .limit = cli_number_or(cli, &option_limit, LIMIT),
        .strongest = cli_given(cli, &option_strongest),
        .json = cli_given(cli, &option_json),
        .quiet = cli_given(cli, &option_quiet),
    };
    return hunt_seeds(&request);
}

const struct command hunt_command = {
    .name = "hunt",
    .arguments = "SCENARIO",
    .arguments_min = 1,
    .arguments_max = 1,
    .first_argument = FILE_SCENARIO,
    .about = "find seeds for which a condition holds",
    .details
    = "Runs seeds 1..10000 (or --seeds) until 10 runs (or --limit) match the condition --for.\n"
      "Without a match, it names the closest run, relative to the limits: `and` counts its\n"
      "farthest comparison, and `or` its closest. For `storms`, the rounds break a tie.\n"
      "--strongest ranks matches for `storms` by the rounds of their largest storm.\n"
      "Runs are counted separately if a fault had no effect, no leader was elected, or they ended "
      "early.\n"
      "The status is 1 without a match. A search does not judge the scenario's goals.\n"
      "The number of jobs does not change the matches.\n"
      "In a Slurm array or an indexed Kubernetes job, each task searches its own part of the runs, "
      "as\n"
      "with --shard. `--shard 0/1` searches all runs.",
    .example
    = "conclave hunt quickstart --seeds 1..100000 --for 'downtime.max > 400ms and split_votes > 0'",
    .options
    = OPTIONS(TAKES_AS(option_seeds, "A..B", "seeds from A to B, both included; default 1..10000"),
              TAKES(option_runs), TAKES(option_set), TAKES(option_vary), TAKES(option_variant),
              TAKES(option_jobs), TAKES(option_shard), TAKES(option_condition),
              TAKES_AS(option_limit, "N", "stop after N matches; default 10"),
              TAKES(option_strongest), TAKES(option_max_events), TAKES(option_max_memory),
              TAKES(option_strict), TAKES(option_json), TAKES(option_quiet), TAKES_PLUGINS),
    .many_variants = true,
    .run = run,
};
