/* conclave compare: compares the variants of a database, or two databases. */
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "analysis/base/file_names.h"
#include "analysis/base/shell.h"
#include "analysis/cli/requests.h"
#include "analysis/compare/command.h"
#include "analysis/compare/regression/against.h"
#include "analysis/search/against/pair.h"
#include "analysis/search/against/suite.h"

static const struct cli_option option_baseline
    = {"--baseline", VALUE_TEXT, FILE_NONE, "VARIANT", "compare the other variants with this one"};
static const struct cli_option option_against
    = {"--against", VALUE_TEXT, FILE_READ, "FILE|REV",
       "exit with status 1 if a metric is worse than with this file, folder or git revision"};
static const struct cli_option option_tolerance
    = {"--tolerance", VALUE_TEXT, FILE_NONE, "SHARE",
       "with --against: how much worse a metric may get; default 10%"};

static bool form_of(const struct cli *cli, enum table_form *form)
{
    static const char *const forms[] = {"text", "markdown", "csv", "latex"};
    const char *wanted = cli_text(cli, &option_format);
    *form = TABLE_AS_TEXT;
    for (unsigned i = 0; i < sizeof forms / sizeof *forms; i++)
        if (wanted == NULL || strcmp(wanted, forms[i]) == 0) {
            *form = i;
            return true;
        }
    cli_fail(EXIT_USAGE, "unknown format `%s`; --format takes text, markdown, csv or latex",
             wanted);
    return false;
}

/* "10%" or "0.1". A plain 10 would mean 1000 %, and let every regression pass. */
static bool read_tolerance(const char *text, double *tolerance)
{
    char *end;
    const double number = strtod(text, &end);
    const bool percent = strcmp(end + strspn(end, " "), "%") == 0;
    *tolerance = percent ? number / 100 : number;
    return end != text && isfinite(number) && number >= 0
           && (percent || (*end == '\0' && number < 1));
}

/* A shipped scenario has no ending. */
static bool is_scenario(const char *path)
{
    return strchr(path, '.') == NULL ? access(path, F_OK) != 0 : file_name_is_yaml(path);
}

/* A scenario that is missing is no revision. */
static bool is_folder_or_revision(const char *name)
{
    if (access(name, F_OK) == 0)
        return file_name_is_folder(name);
    char *shipped = load_find_shipped(name);
    const bool is_shipped = shipped != NULL;
    free(shipped);
    return !is_shipped && !file_name_is_yaml(name) && strcmp(name, "-") != 0;
}

static bool has_suite(const struct cli *cli)
{
    const char *new = cli->arguments[0], *old = cli_text(cli, &option_against);
    if (old == NULL)
        return false;
    if (file_name_is_folder(new))
        return true;
    if (is_folder_or_revision(new)) /* a misspelt folder */
        return file_name_is_yaml(old) || is_folder_or_revision(old);
    return file_name_is_yaml(new) && is_folder_or_revision(old);
}

static bool has_scenarios(const struct cli *cli)
{
    const char *old = cli_text(cli, &option_against);
    return has_suite(cli) || (old != NULL && is_scenario(old) && is_scenario(cli->arguments[0]));
}

static enum exit_status run_scenarios(const struct cli *cli, struct regression_request request,
                                      const struct against_outputs *to)
{
    const bool has_seeds = cli_runs_are_auto(cli) || cli_given(cli, &option_seeds);
    const struct sweep_request sweep = {.plan = cli_plan_request(cli, SEQUENCE_RUNS_MAX),
                                        .pool = cli_pool_options(cli),
                                        .is_sequential = cli_runs_are_auto(cli) || !has_seeds,
                                        .leaves_seeds_open = !has_seeds};
    request.files[SIDE_OLD] = request.paths[SIDE_OLD];
    request.files[SIDE_NEW] = request.paths[SIDE_NEW];
    return has_suite(cli) ? against_suite(&sweep, request, to) : against_file(&sweep, &request, to);
}

static enum exit_status run_against(const struct cli *cli, bool markdown)
{
    const char *tolerance = cli_text(cli, &option_tolerance), *junit = cli_text(cli, &option_junit);
    struct regression_request request = {
        .paths = {[SIDE_OLD] = cli_text(cli, &option_against), [SIDE_NEW] = cli->arguments[0]},
        .variants = cli_get(cli, &option_variant)->texts,
        .metrics = cli_get(cli, &option_metric)->texts,
        .metric_count = cli_get(cli, &option_metric)->count,
        .tolerance = REGRESSION_TOLERANCE,
    };
    if (cli_given(cli, &option_baseline) || cli_given(cli, &option_prefer))
        return cli_fail(EXIT_USAGE, "--against compares each variant with its old runs, so it "
                                    "takes neither --baseline nor --prefer");
    if (cli_given(cli, &option_all) && !has_suite(cli))
        return cli_fail(EXIT_USAGE, "two files take no --all; to see unchanged metrics, name them "
                                    "with --metric, or use --json");
    if (tolerance != NULL && !read_tolerance(tolerance, &request.tolerance))
        return cli_fail(EXIT_USAGE, "--tolerance takes a share such as 10%%, not `%s`", tolerance);
    const struct against_outputs to = {.junit = junit,
                                       .json = cli_given(cli, &option_json),
                                       .markdown = markdown,
                                       .all = cli_given(cli, &option_all)};
    if (has_scenarios(cli))
        return run_scenarios(cli, request, &to);
    for (unsigned side = 0; side < SIDE_COUNT; side++)
        if (file_name_is_yaml(request.paths[side]))
            return cli_fail(
                EXIT_USAGE,
                "--against needs two scenarios or two databases, but only `%s` is a scenario",
                request.paths[side]);
    return compare_against(&request, &to, cli->strict_warnings);
}

/* The option whose output has a fixed layout and fixed intervals; or NULL. */
static const char *obstacle_to_view(const struct cli *cli, enum table_form form)
{
    if (cli_given(cli, &option_against))
        return "--against";
    if (cli_given(cli, &option_json))
        return "--json";
    return form == TABLE_AS_CSV ? "--format csv" : NULL;
}

/* `compare OLD NEW`, as one would call diff. */
static void suggest_against(const struct cli *cli)
{
    if (cli->argument_count != 2 || cli_given(cli, &option_against))
        return;
    fputs("To test the second file for regressions against the first:\n  conclave compare", stderr);
    shell_put_path(stderr, cli->arguments[1]);
    fputs(" --against", stderr);
    shell_put_path(stderr, cli->arguments[0]);
    fputc('\n', stderr);
}

static enum exit_status run(struct cli *cli)
{
    cli_expand_metrics(cli, true);
    enum table_form form;
    struct view view;
    if (!form_of(cli, &form) || !cli_read_view(cli, obstacle_to_view(cli, form), &view))
        return EXIT_USAGE;
    static const struct cli_option *const of_runs[]
        = {&option_runs, &option_seeds,      &option_set,
           &option_jobs, &option_max_events, &option_max_memory};
    for (size_t i = 0; !has_scenarios(cli) && i < sizeof of_runs / sizeof *of_runs; i++)
        if (cli_given(cli, of_runs[i]))
            return cli_fail(EXIT_USAGE,
                            "for a database, `compare` has no option %s; that needs two scenarios: "
                            "compare NEW.yaml --against OLD.yaml",
                            of_runs[i]->spelling);
    if (cli_given(cli, &option_against))
        return form > TABLE_AS_MARKDOWN ? cli_fail(
                   EXIT_USAGE,
                   "with --against, --format takes text or markdown; scripts can use --json")
                                        : run_against(cli, form == TABLE_AS_MARKDOWN);
    if (cli_given(cli, &option_tolerance))
        return cli_fail(EXIT_USAGE, "--tolerance needs --against OLD.db");
    const struct compare_request request = {
        .db = cli->arguments[0],
        .form = form,
        .view = view,
        .metrics = cli_list(cli, &option_metric),
        .variants = cli_list(cli, &option_variant),
        .baseline = cli_text(cli, &option_baseline),
        .prefer = cli_text(cli, &option_prefer),
        .junit = cli_text(cli, &option_junit),
        .all = cli_given(cli, &option_all),
        .json = cli_given(cli, &option_json),
        .strict_warnings = cli->strict_warnings,
    };
    return compare_variants(&request);
}

const struct command compare_command = {
    .name = "compare",
    .arguments = "DB",
    .arguments_min = 1,
    .arguments_max = 1,
    .first_argument = FILE_READ,
    .about = "compare variants or two sweeps, with confidence intervals",
    .details
    = "Prints which variant to choose (`conclave describe verdict`), and a table of the "
      "downtime, or of each --metric, that marks failed goals and problems. The exit status is "
      "that of the sweep, and 1 if it is incomplete.\n\n"
      "--all, --baseline and Markdown add a table for each metric, with these columns:\n"
      "  runs      number of runs\n"
      "  no data   runs with nothing to measure\n"
      "  open      outages or elections still in progress at the end of their run; a value that\n"
      "            they could increase is marked ≥\n"
      "  mean      mean of all samples or runs, with its 95 % confidence interval\n"
      "  p50, p99  quantiles over all elections of all runs, with 95 % confidence intervals;\n"
      "            too few elections give no upper bound\n"
      "  p1        replaces p99 if higher is better, as for availability\n"
      "  worst     the worst value, and its seed\n"
      "  above 0   runs with a value above 0, and the interval of their share\n"
      "  change    paired difference to --baseline: runs with the same seed have the same\n"
      "            network and the same faults\n"
      "The runs of a row differ only in their seed, and a duplicate run counts once. --variant "
      "selects rows, and is repeatable. See `conclave describe statistics` for the methods.\n\n"
      "--format latex prints one `tabular` that needs no package, with the estimate and the "
      "interval of each --metric.\n\n"
      "`compare NEW.yaml --against OLD.yaml` is a regression test. It runs both files with --runs "
      "auto; --set changes only the new one. The status is 1 if a metric is worse, if the runs "
      "cannot tell, or if a sweep of the new file would fail. It also takes two databases. "
      "See `conclave describe compare_rules`.\n\n"
      "`compare tests/ --against HEAD^` compares each test with its version in a git revision, or "
      "in another folder. A test that is new, unchanged or repaired, or that has other faults and "
      "the same settings, is only run. The status is 2 if an old test lacks one of its files. "
      "The table has the median failover, or the first --metric.",
    .example = "conclave compare storm.db --metric elections --metric availability",
    .options = OPTIONS(
        TAKES(option_variant), TAKES(option_json), TAKES(option_junit), TAKES(option_metric),
        TAKES_AS(option_format, "FORMAT", "text, markdown, csv or latex; default text"),
        TAKES(option_series), TAKES(option_x_axis), TAKES(option_interval), TAKES(option_baseline),
        TAKES(option_against), TAKES(option_tolerance), TAKES(option_prefer), TAKES(option_strict),
        TAKES_AS(option_all, NULL, "also print a table for each metric; in a suite, for each test"),
        TAKES_AS(
            option_runs, "N",
            "with scenarios: run the seeds 1..N; default auto, or in a suite each test's `runs`"),
        TAKES_AS(option_seeds, "A..B", "with scenarios: run these seeds"), TAKES(option_set),
        TAKES(option_jobs), TAKES(option_max_events), TAKES(option_max_memory), TAKES_PLUGINS),
    .chooses_runs = true,
    .many_variants = true,
    .explain_surplus = suggest_against,
    .run = run,
};
