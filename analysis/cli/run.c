/* conclave run: simulates one run, prints a summary, and stores the run if asked to. */
#include <stdlib.h>
#include <string.h>

#include "analysis/base/output.h"
#include "analysis/cli/requests.h"
#include "analysis/suite/files.h"
#include "analysis/suite/run.h"
#include "analysis/suite/suite.h"
#include "analysis/variants/table.h"
#include "scenarios/language/text/limits.h"

static enum exit_status run_suite(const struct cli *cli, struct run_request request,
                                  struct text_list arguments)
{
    const struct option_value *seeds = cli_get(cli, &option_seeds);
    if (request.trace != NULL)
        return cli_fail(EXIT_USAGE,
                        "--trace needs a single run: one scenario, and no --runs or --seeds");
    if (request.metrics.count > 0 && suite_is_meant(arguments))
        return cli_fail(EXIT_USAGE, "--metric needs a single scenario");
    if (seeds->given && request.load.seed != NULL)
        return cli_fail(EXIT_USAGE, "use either --seed or --seeds, not both");
    if (seeds->last - seeds->number >= limit_infos[LIMIT_RUNS].most) {
        char text[LIMIT_TEXT_MAX];
        return cli_fail(EXIT_USAGE, "--seeds: %s", limit_write(text, LIMIT_RUNS));
    }
    if (seeds->given)
        request.load.seed = &seeds->number;
    request.seed_count = seeds->last - seeds->number + 1;
    return suite_run(&request, arguments);
}

/* In `DB N`, the second argument is a number that names no file or folder. */
static bool names_stored_run(const struct cli *cli, uint64_t *id)
{
    const char *word = cli->argument_count == 2 ? cli->arguments[1] : "";
    const size_t digits = strspn(word, "0123456789");
    *id = strtoull(word, NULL, 10);
    return digits > 0 && word[digits] == '\0' && *id <= INT64_MAX && !output_exists(word);
}

/* A stored run has its own seed. */
static bool leaves_seeds_open(const struct cli *cli, const struct run_request *request)
{
    const bool selects_seeds = cli_given(cli, &option_seeds) || request->load.seed != NULL;
    return request->load.run == NULL && !selects_seeds;
}

static bool check_metrics(const struct run_request *request, struct failure *failure)
{
    const struct text_list *names = &request->metrics;
    uint32_t metric;
    if (names->count > 0 && request->quiet && !request->json)
        return failure_set_user(failure,
                                "--metric adds a line to the summary, and --quiet prints none; add "
                                "--db, and use `conclave compare DB --metric METRIC`");
    for (unsigned i = 0; i < names->count; i++)
        if (!metric_named(names->texts[i], strlen(names->texts[i]), &metric, failure))
            return false;
    return true;
}

static enum exit_status run(struct cli *cli)
{
    cli_expand_metrics(cli, true);
    const struct pool_options pool = cli_pool_options(cli);
    uint64_t id;
    const bool is_stored = names_stored_run(cli, &id);
    const struct text_list arguments = {cli->arguments, is_stored ? 1 : cli->argument_count};
    const bool is_suite
        = (!is_stored && suite_is_meant(arguments)) || cli_given(cli, &option_seeds);
    struct run_request request = {
        .events_max = pool.events_max,
        .memory_max = pool.memory_max,
        .jobs = pool.jobs,
        .load = cli_load_request(cli),
        .db = cli_text(cli, &option_db),
        .junit = cli_text(cli, &option_junit),
        .trace = cli_text(cli, &option_trace),
        .json = cli_given(cli, &option_json),
        .metrics = cli_list(cli, &option_metric),
        .all = cli_given(cli, &option_all),
        .seed_count = 1,
        .is_sequential = cli_runs_are_auto(cli),
        .quiet = cli_given(cli, &option_quiet),
    };
    struct failure failure = {0};
    if (!check_metrics(&request, &failure))
        return cli_fail_with(&failure);
    request.load.run = is_stored ? &id : NULL;
    request.leaves_seeds_open = leaves_seeds_open(cli, &request);
    request.selects_seed = !request.leaves_seeds_open && !cli_given(cli, &option_seeds);
    return is_suite ? run_suite(cli, request, arguments) : run_scenario(&request);
}

const struct command run_command = {
    .name = "run",
    .arguments = "SCENARIO...",
    .arguments_min = 1,
    .arguments_max = ARGUMENTS_MAX,
    .first_argument = FILE_SCENARIO,
    .other_arguments = FILE_SCENARIO,
    .about = "simulate a scenario or a suite, and print a summary",
    .details
    = "SCENARIO is a file, - for standard input, or the name of a shipped scenario. DB N "
      "repeats run N of a database (`conclave describe repetition`). With --set, --seed, "
      "--seeds or --runs, it makes new runs of that run's scenario and settings.\n\n"
      "The output has the events, the main metrics, the checks and the result (`conclave "
      "describe summary`). With --runs, --seeds or the scenario's `runs`, it covers all runs, "
      "and names the worst seeds. --all appends the other events and metrics, the elections and "
      "the steps.\n\n"
      "Status 0 means that every goal was tested and held, in the scenario and in each of its "
      "variants. `conclave describe expect` says what else fails a test. A scenario without "
      "goals fails only if an invariant is violated, or a limit ends the run.\n\n"
      "--db adds the runs to a database. With a single seed, it stores only the run that is "
      "shown, and no further variants. Ctrl-C keeps the finished runs.\n\n"
      "Several scenarios, or a folder such as `stories`, make a suite; --variant then selects "
      "the files that have that variant. A suite skips a scenario that needs something that the "
      "algorithm lacks. With --strict, that fails, and so does a scenario without goals.",
    .example = "conclave run quickstart --seed 7 --set raft.pre_vote=true --db results.db",
    .options = OPTIONS(
        TAKES(option_seed),
        TAKES_AS(option_seeds, "A..B", "run each scenario with each of these seeds"),
        TAKES_AS(option_runs, "N",
                 "run the seeds 1..N; `auto` adds seeds until the answer is decided"),
        TAKES(option_jobs), TAKES(option_set), TAKES(option_variant), TAKES(option_db),
        TAKES(option_max_events), TAKES(option_max_memory), TAKES(option_json), TAKES(option_quiet),
        TAKES(option_all),
        TAKES_AS(option_metric, "METRIC", "also show this metric, or its distribution; repeatable"),
        TAKES(option_junit), TAKES(option_strict), TAKES(option_trace), TAKES_PLUGINS),
    .chooses_runs = true,
    .has_verdicts = true,
    .run = run,
};
