/* conclave sweep: runs many seeds of many variants, and stores the runs in one database. Jobs,
 * shards and interruptions do not change the database. */
#include "analysis/cli/requests.h"
#include "analysis/search/sweep/command.h"

static const struct cli_option option_resume
    = {"--resume", VALUE_FLAG, FILE_NONE, NULL,
       "continue an interrupted sweep, or add seeds to a finished one"};
static const struct cli_option option_replace
    = {"--replace", VALUE_FLAG, FILE_NONE, NULL,
       "delete the earlier runs when the new ones are complete"};
static const struct cli_option option_fail_fast
    = {"--fail-fast", VALUE_FLAG, FILE_NONE, NULL, "stop at the first invariant violation"};
static const struct cli_option option_until
    = {"--until", VALUE_TEXT, FILE_NONE, "METRIC ± SHARE",
       "run seeds until the 95 % interval is this narrow, for example 'failover_time.p99 ± 5%'"};
static const struct cli_option option_causes
    = {"--causes", VALUE_FLAG, FILE_NONE, NULL, "count the root causes of all elections"};

static const struct cli_option option_each_fault
    = {"--each-fault", VALUE_FLAG, FILE_NONE, NULL,
       "run each entry of `faults` alone; entries with one `name` go together"};

#define SEEDS 100u
#define UNTIL_SEEDS 1000000u

static enum exit_status run(struct cli *cli)
{
    cli_expand_metrics(cli, true);
    struct sweep_request request = {
        .plan = cli_plan_request(cli, cli_given(cli, &option_until) ? UNTIL_SEEDS : SEEDS),
        .files = {cli->arguments, cli->argument_count},
        .pool = cli_pool_options(cli),
        .db = cli_text(cli, &option_db),
        .junit = cli_text(cli, &option_junit),
        .until = cli_text(cli, &option_until),
        .resume = cli_given(cli, &option_resume),
        .replace = cli_given(cli, &option_replace),
        .fail_fast = cli_given(cli, &option_fail_fast),
        .causes = cli_given(cli, &option_causes),
        .json = cli_given(cli, &option_json),
        .quiet = cli_given(cli, &option_quiet),
        .is_sequential = cli_runs_are_auto(cli),
        .leaves_seeds_open = !cli_given(cli, &option_seeds) && !cli_given(cli, &option_seed),
        .metrics = cli_list(cli, &option_metric),
    };
    request.plan.each_fault = cli_given(cli, &option_each_fault);
    const char *obstacle = request.quiet ? "--quiet" : NULL;
    if (!cli_read_view(cli, request.json ? "--json" : obstacle, &request.view))
        return EXIT_USAGE;
    return sweep_run(&request);
}

const struct command sweep_command = {
    .name = "sweep",
    .arguments = "SCENARIO...",
    .arguments_min = 1,
    .arguments_max = ARGUMENTS_MAX,
    .first_argument = FILE_SCENARIO,
    .other_arguments = FILE_SCENARIO,
    .about = "run many seeds and variants on all cores",
    .details
    = "Runs every variant, and every combination of --vary, with the seeds 1..100. --runs, "
      "--seeds or the scenario's `runs` give other seeds; with `objectives`, the default is "
      "`auto`. One variant gets the screen of `run`. Several get the choice and the table of "
      "`compare`, and a command that repeats a failed run.\n\n"
      "Each of several files is a variant, named like the file. All variants run the same seeds, "
      "and the first file names the database. --variant takes the name of a file, such as `b` for "
      "b.yaml; one of its own variants, as in `b, slow`; or a variant that all files have.\n\n"
      "With --each-fault, the table has a row for each failure, and a column for each algorithm or "
      "setting. The network, `hiccups`, `chaos` and `steps` stay in all rows. An entry without a "
      "`name` that needs another one, such as a `restart`, stays with it. A cell has the mean "
      "downtime of all runs, and their problems.\n\n"
      "With three or more varied keys, the table has a column for each value of --series, a row "
      "for each value of --x, and a block of rows for the other keys. `variant` and `fault` are "
      "keys, too. Blocks that exceed 50 lines are left to `compare --all`.\n\n"
      "The runs are stored in --db, or else in a database named after the scenario: storm.db for "
      "storm.yaml, storm.shard1.db for shard 1. The database must be new. With --resume, it must "
      "hold the first runs or seeds of the same sweep. With --replace, it may hold runs of this "
      "scenario, "
      "also of an earlier revision. They are deleted only when the new runs are complete; with "
      "--variant, the other variants are kept.\n\n"
      "The result does not depend on jobs, shards or interruptions. In a Slurm array or an indexed "
      "Kubernetes job, --shard comes from the environment.",
    .example = "conclave sweep mongodb-micro-partitions --seeds 1..200 --vary network.loss=0%,2% "
               "--db storm.db",
    .options = OPTIONS(
        TAKES_AS(option_seed, "N", "run only this seed; default: --seeds"),
        TAKES_AS(option_seeds, "A..B", "seeds from A to B, both included; default 1..100"),
        TAKES_AS(option_runs, "N",
                 "run the seeds 1..N; `auto` adds seeds until the answer is decided"),
        TAKES(option_set), TAKES(option_vary), TAKES(option_variant), TAKES(option_each_fault),
        TAKES_AS(option_metric, "METRIC", "show this metric instead of the usual ones; repeatable"),
        TAKES(option_series), TAKES(option_x_axis), TAKES(option_db), TAKES(option_jobs),
        TAKES(option_shard), TAKES(option_resume), TAKES(option_replace), TAKES(option_fail_fast),
        TAKES(option_max_events), TAKES(option_max_memory), TAKES(option_json), TAKES(option_quiet),
        TAKES(option_junit), TAKES(option_until), TAKES(option_causes), TAKES(option_strict),
        TAKES_PLUGINS),
    .many_variants = true,
    .chooses_runs = true,
    .has_verdicts = true,
    .run = run,
};
