/* conclave review: is a cluster set up well? One answer, and a page for a design document. */
#include <string.h>
#include <strings.h>

#include "analysis/operate/cli/requests.h"
#include "analysis/operate/review/command.h"

static const struct cli_option option_alerts
    = {"--alerts", VALUE_TEXT, FILE_ALERTS, "FILE", "write alerting rules for Prometheus"};

static bool ends_with(const char *path, const char *ending)
{
    const char *dot = strrchr(path, '.');
    return dot != NULL && strcasecmp(dot, ending) == 0;
}

static enum exit_status run(struct cli *cli)
{
    struct review_request request = {
        .import = cli_import_request(cli),
        .plan = cli_plan_request(cli, 1),
        .require = cli_list(cli, &option_require),
        .jobs = cli_pool_options(cli).jobs,
        .page = cli_text(cli, &option_output),
        .alerts = cli_text(cli, &option_alerts),
        .json = cli_given(cli, &option_json),
        .quiet = cli_given(cli, &option_quiet),
    };
    const char *page = request.page;
    request.plan.shard_count = 1;
    request.markdown = page != NULL && (ends_with(page, ".md") || strcmp(page, "-") == 0);
    if (page != NULL && !request.markdown && !ends_with(page, ".html") && !ends_with(page, ".htm"))
        return cli_fail(EXIT_USAGE, "-o %s: use .html for an HTML report, or .md for Markdown",
                        page);
    if (cli->argument_count == 0 && request.import.system == NULL)
        return cli_fail(EXIT_USAGE, "review needs a scenario, the configuration of a real system, "
                                    "or --system; see `conclave review --help`");
    return cli_check_nodes(cli) && cli_read_budget(cli, &request.budget)
                   && cli_read_tolerance(cli, &request.min_tolerance)
               ? review_cluster(&request)
               : EXIT_USAGE;
}

const struct command review_command = {
    .name = "review",
    .arguments = "[INPUT...]",
    .arguments_max = ARGUMENTS_MAX,
    .first_argument = FILE_SCENARIO,
    .other_arguments = FILE_READ,
    .writes = OUTPUT_HTML | OUTPUT_MARKDOWN,
    .about = "review a cluster's configuration, and recommend fixes",
    .details
    = "INPUT is a scenario, or what `conclave import` takes. The review combines the results of "
      "`survive`\n"
      "and `tune`: the change that `tune` chooses, further changes that were tested with it,\n"
      "and what the cluster survives. The report (-o) adds the topology, all failure cases, the "
      "trade-off "
      "between stall tolerance and the cost of a crash, a production checklist, and procedures for "
      "manual recovery.\n"
      "The exit status is 0 if `run` passes the file, and no trial fails a goal. Without goals, "
      "only a violated invariant gives status 1.",
    .example = "conclave review /etc/etcd/etcd.conf.yml -o review.html",
    .options = OPTIONS(
        TAKES_AS(option_output, "FILE", "write the report as .html or .md; - prints Markdown"),
        TAKES(option_alerts),
        TAKES_AS(option_require, "EXPRESSION",
                 "exit with 1 unless this holds in every failure; repeatable"),
        TAKES(option_strict), TAKES(option_ride_out), TAKES(option_budget),
        TAKES_AS(option_set, "KEY=VALUE",
                 "change a field of the scenario, or a setting of the configuration; repeatable"),
        TAKES(option_vary), TAKES(option_variant), TAKES(option_system), TAKES(option_name),
        TAKES(option_nodes), TAKES(option_ping), TAKES(option_metrics), TAKES(option_stalls),
        TAKES(option_jobs), TAKES(option_json), TAKES(option_quiet), TAKES_PLUGINS),
    .many_variants = true,
    .has_verdicts = true,
    .run = run,
};
