/* conclave survive: which failures and stalls does a cluster survive? */
#include <string.h>

#include "analysis/operate/cli/requests.h"
#include "analysis/operate/survive/command.h"
#include "analysis/plot/plot.h"

static enum exit_status run(struct cli *cli)
{
    const char *format = cli_text(cli, &option_format);
    struct survive_request request = {
        .plan = cli_plan_request(cli, 1),
        .require = cli_list(cli, &option_require),
        .jobs = cli_pool_options(cli).jobs,
        .picture = cli_text(cli, &option_output),
        .json = cli_given(cli, &option_json),
        .markdown = format != NULL && strcmp(format, "markdown") == 0,
        .details = cli_given(cli, &option_all),
        .quiet = cli_given(cli, &option_quiet),
    };
    request.plan.shard_count = 1;
    if (format != NULL && !request.markdown && strcmp(format, "text") != 0)
        return cli_fail(EXIT_USAGE, "unknown format `%s`; --format takes text or markdown", format);
    if (request.picture != NULL && plot_format_find(request.picture) == NULL)
        return cli_fail(EXIT_USAGE, "-o %s: use .svg, .png or .pdf for the plot", request.picture);
    return cli_read_budget(cli, &request.budget) ? survive_scenario(&request) : EXIT_USAGE;
}

const struct command survive_command = {
    .name = "survive",
    .arguments = "SCENARIO",
    .arguments_min = 1,
    .arguments_max = 1,
    .first_argument = FILE_SCENARIO,
    .writes = OUTPUT_PICTURE | OUTPUT_GNUPLOT,
    .about = "find the failures and stalls that a cluster survives",
    .details
    = "Ignores the scenario's faults. Tries the loss of each process, machine and region, "
      "partitions between them, a store outage, and the loss of a machine while another one is "
      "down for\n"
      "maintenance. Tries each with the leader in every place, and reports the worst outcome.\n"
      "A cluster that has a leader but cannot write counts as down.\n"
      "The exit status is 0 if the expectations and --require hold in every case. Without goals, "
      "only a violated invariant gives status 1.",
    .example = "conclave survive layouts --variant 2+1",
    .options
    = OPTIONS(TAKES(option_set), TAKES(option_vary), TAKES(option_variant), TAKES(option_jobs),
              TAKES(option_strict), TAKES(option_json), TAKES(option_quiet),
              TAKES_AS(option_all, NULL, "with several variants, also show the cases of each"),
              TAKES_AS(option_output, "FILE", "plot the outcomes in this .svg, .png or .pdf file"),
              TAKES_AS(option_format, "FORMAT", "text or markdown; default text"),
              TAKES_AS(option_require, "EXPRESSION",
                       "exit with 1 unless this holds in every case; repeatable"),
              TAKES_AS(option_budget, "DURATION", "10d allows ten times the default work"),
              TAKES_PLUGINS),
    .many_variants = true,
    .has_verdicts = true,
    .run = run,
};
