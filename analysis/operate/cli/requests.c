#include "analysis/operate/cli/requests.h"

#include <string.h>

#include "scenarios/language/text/units.h"

struct import_request cli_import_request(const struct cli *cli)
{
    return (struct import_request){
        .files = cli->arguments,
        .file_count = cli->argument_count,
        .system = cli_text(cli, &option_system),
        .name = cli_text(cli, &option_name),
        .nodes = (uint32_t) cli_get(cli, &option_nodes)->number,
        .ping = cli_text(cli, &option_ping),
        .metrics = cli_get(cli, &option_metrics)->texts,
        .metrics_count = cli_get(cli, &option_metrics)->count,
        .stalls = cli_get(cli, &option_stalls)->texts,
        .stalls_count = cli_get(cli, &option_stalls)->count,
    };
}

bool cli_read_budget(const struct cli *cli, sim_ns *budget)
{
    const char *text = cli_text(cli, &option_budget), *why;
    *budget = 0;
    if (text != NULL && !read_duration(text, strlen(text), budget, &why))
        (void) cli_fail(EXIT_USAGE, "--budget: `%s` %s", text, why);
    else if (text != NULL && *budget < HOUR)
        (void) cli_fail(EXIT_USAGE, "--budget must be at least 1h of simulated time, not %s", text);
    else
        return true;
    return false;
}

bool cli_read_tolerance(const struct cli *cli, double *seconds)
{
    const char *text = cli_text(cli, &option_ride_out), *why;
    sim_ns length = 0;
    enum exit_status status = EXIT_WELL;
    if (text != NULL && !read_duration(text, strlen(text), &length, &why))
        status = cli_fail(EXIT_USAGE, "--ride-out: `%s` %s", text, why);
    else if (text != NULL && (length <= 0 || length > HOUR))
        status = cli_fail(EXIT_USAGE, "--ride-out must be above 0 and at most 1h, not %s", text);
    *seconds = (double) length / 1e9;
    return status == EXIT_WELL;
}
