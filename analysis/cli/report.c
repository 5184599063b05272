/* conclave report: writes an HTML report about a database. */
#include <stdlib.h>

#include "analysis/base/output.h"
#include "analysis/checks/stored_warnings.h"
#include "analysis/checks/test_cases.h"
#include "analysis/cli/requests.h"
#include "analysis/playground/web_page.h"
#include "analysis/report/report.h"

static const struct cli_option option_playground
    = {"--playground", VALUE_FLAG, FILE_NONE, NULL,
       "let readers replay the worst runs in their browser; the file grows by 1.5 MB"};

static enum exit_status status_of(const struct cli *cli, const struct report *r)
{
    if (database_is_observed(r->database)) /* logs have no goals */
        return EXIT_WELL;
    struct arena arena = {0};
    struct junit tests = {.arena = &arena};
    const struct load_request load = {r->path, .strict_warnings = cli->strict_warnings};
    enum exit_status status
        = test_cases_read(r->database, &r->groups, (struct check_rules){0}, &tests, r->failure)
              ? stored_warnings_add(&load, &r->groups, &tests)
              : cli_fail_with(r->failure);
    if (status == EXIT_WELL)
        status = test_cases_status(&tests);
    arena_free(&arena);
    return status;
}

static enum exit_status run(struct cli *cli)
{
    struct failure failure = {0};
    const char *path = output_choose(cli_text(cli, &option_output), &failure);
    if (path == NULL)
        return cli_fail_with(&failure);
    struct output out = {0};
    struct report report = {.path = cli->arguments[0], .failure = &failure};
    if (!cli_read_view(cli, NULL, &report.view))
        return EXIT_USAGE;
    report.database = database_open_any(report.path, &failure);
    bool good = report.database != NULL;
    char *playground = NULL;
    if (good && cli_given(cli, &option_playground)) {
        report.playground = playground = web_page_read(&failure);
        good = playground != NULL;
    }
    good = good && output_open(&out, path, OUTPUT_HTML, &failure);
    if (good) {
        report.out = out.file;
        good = report_write(&report);
        good = output_close(&out, good, &failure) && good;
    }
    cli_say_left_out(report.groups.twice);
    const enum exit_status status = good ? status_of(cli, &report) : cli_fail_with(&failure);
    groups_free(&report.groups);
    database_close(report.database);
    free(playground);
    return status;
}

const struct command report_command = {
    .name = "report",
    .arguments = "DB",
    .arguments_min = 1,
    .arguments_max = 1,
    .first_argument = FILE_READ,
    .writes = OUTPUT_HTML,
    .about = "write an HTML report with a recommendation, plots and tables",
    .details
    = "The report begins with the answer of `compare`, the default plot of `plot`, and the "
      "table of `compare`; a single variant gets the summary of `run`. Folded sections "
      "have the expectations, the worst run with its lanes and a space-time diagram, all "
      "metrics with more plots and alerts, and the commands that repeat "
      "the runs. It is one file, and needs no network. The exit status is that of "
      "`compare`, and the report is written in any case.\n\n"
      "This command needs gnuplot.",
    .example = "conclave report results.db -o report.html",
    .options = OPTIONS(TAKES_AS(option_output, "FILE", "write the report to this HTML file"),
                       TAKES(option_series), TAKES(option_x_axis), TAKES(option_interval),
                       TAKES(option_playground), TAKES(option_strict), TAKES_PLUGINS),
    .run = run,
};
