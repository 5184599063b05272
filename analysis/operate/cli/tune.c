/* conclave tune: finds better settings for a scenario, and says what each choice costs. */
#include <string.h>

#include "analysis/operate/cli/requests.h"
#include "analysis/operate/tune/command.h"
#include "scenarios/language/expression/metric_hint.h"
#include "scenarios/language/text/decimal.h"
#include "scenarios/language/text/periods.h"
#include "sim/metrics.h"

static const struct cli_option option_failures
    = {"--failures", VALUE_TEXT, FILE_NONE, "N/year",
       "how often the leader is killed or its machine is lost; default 12/year"};

/* Reads a rate such as `12/year` or `1 per month`, as failures in a year. */
static enum exit_status read_failures(const struct cli *cli, double *failures)
{
    const char *text = cli_text(cli, &option_failures), *why;
    int64_t amount;
    *failures = 0;
    if (text == NULL)
        return EXIT_WELL;
    const size_t digits = strcspn(text, "/pP"), rest = strlen(text + digits);
    const struct period period = period_at(text + digits, rest);
    if (period.length == 0 || period.bytes != rest || !read_fixed(text, digits, &amount, &why)
        || amount <= 0)
        return cli_fail(EXIT_USAGE, "--failures needs a rate, for example 12/year, not `%s`", text);
    *failures = (double) amount / 4294967296.0 * ((double) TIME_YEAR / (double) period.length);
    if (*failures > INT32_MAX)
        return cli_fail(EXIT_USAGE, "--failures: `%s` %s", text, number_too_large);
    return EXIT_WELL;
}

static enum exit_status read_search(const struct cli *cli, struct tune_command_request *request)
{
    struct adviser_request *r = &request->advice;
    const char *prefer = cli_text(cli, &option_prefer);
    const uint32_t metric = prefer == NULL ? UINT32_MAX : metric_find(prefer, strlen(prefer));
    request->unwanted = cli_text(cli, &option_condition);
    r->search = (struct search_request){
        .preferred = metric != UINT32_MAX ? &metric_infos[metric] : NULL,
        .limits = cli_get(cli, &option_vary)->texts,
        .limit_count = cli_get(cli, &option_vary)->count,
        .jobs = cli_pool_options(cli).jobs,
    };
    char hint[METRIC_HINT_MAX];
    if (prefer != NULL && metric == UINT32_MAX)
        return cli_fail(EXIT_USAGE, "--prefer: unknown metric `%s`; %s", prefer,
                        metric_hint(hint, prefer, strlen(prefer)));
    enum exit_status status = read_failures(cli, &r->failures);
    if (status != EXIT_WELL)
        return status;
    return cli_read_budget(cli, &r->budget) && cli_read_tolerance(cli, &r->min_tolerance)
               ? EXIT_WELL
               : EXIT_USAGE;
}

static enum exit_status run(struct cli *cli)
{
    struct tune_command_request request = {
        .load = cli_load_request(cli),
        .require = cli_list(cli, &option_require),
        .db = cli_text(cli, &option_db),
        .output = cli_text(cli, &option_output),
        .json = cli_given(cli, &option_json),
        .quiet = cli_given(cli, &option_quiet),
    };
    const enum exit_status status = read_search(cli, &request);
    return status == EXIT_WELL ? tune_scenario(&request) : status;
}

const struct command tune_command = {
    .name = "tune",
    .arguments = "SCENARIO",
    .arguments_min = 1,
    .arguments_max = 1,
    .first_argument = FILE_SCENARIO,
    .writes = OUTPUT_SCENARIO | OUTPUT_PICTURE | OUTPUT_GNUPLOT,
    .about = "recommend timeouts and settings, with their trade-offs",
    .details
    = "It runs the scenario and some standard failures, and looks for a change that "
      "removes their problems and meets your goals: expectations, objectives, --require, --for and "
      "--ride-out. The result is one of: apply a fix, decide a trade-off, no fix was found, keep "
      "your settings, or unsure. A goal or --prefer decides a trade-off. With stalls or loss, "
      "it chooses the shortest timeout with less than one false failover a month. The downtime per "
      "year counts only --failures of the leader.\n\n"
      "A simulation cannot show that your machines allow shorter timeouts. So `tune` recommends "
      "them only if yours are longer than vendors ship and the scenario has no stalls, or if you "
      "ask for a faster failover with a goal, --prefer or --vary. It keeps the goals that your "
      "settings meet, and never chooses "
      "values that the system refuses or that add a warning in `conclave check`.\n\n"
      "The exit status is 0 if `run` passes the file with the recommended settings, and no trial "
      "fails a goal or violates an invariant.\n\n"
      "With --vary, a setting of a system needs no unit: etcd.election-timeout=500..2000. If the\n"
      "setting is a range, FROM..TO sets its lower end, and the upper end keeps its ratio to it.",
    .example = "conclave tune quickstart --ride-out 300ms -o tuned.yaml",
    .options = OPTIONS(
        TAKES(option_set),
        TAKES_AS(
            option_vary, "KEY=FROM..TO",
            "vary only this setting, and those that change with it, from FROM to TO; repeatable"),
        TAKES(option_variant), TAKES(option_db), TAKES(option_jobs), TAKES(option_json),
        TAKES(option_quiet),
        TAKES_AS(option_output, "FILE",
                 "write the present and the recommended settings as variants (.yaml), or draw the "
                 "trade-off (.svg, .png, .pdf)"),
        TAKES_AS(option_prefer, "METRIC",
                 "look for the best value of this metric, such as lost_time"),
        TAKES_AS(option_condition, "EXPRESSION",
                 "the problem to remove, for example 'downtime.max > 1s'"),
        TAKES(option_require), TAKES(option_strict), TAKES(option_ride_out), TAKES(option_budget),
        TAKES(option_failures), TAKES_PLUGINS),
    .run = run,
};
