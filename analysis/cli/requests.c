#include "analysis/cli/requests.h"

#include <string.h>

#include "scenarios/language/text/limits.h"
#include "scenarios/language/text/units.h"

struct text_list cli_list(const struct cli *cli, const struct cli_option *option)
{
    return (struct text_list){cli_get(cli, option)->texts, cli_get(cli, option)->count};
}

const uint64_t *cli_number(const struct cli *cli, const struct cli_option *option)
{
    return cli_get(cli, option)->given ? &cli_get(cli, option)->number : NULL;
}

uint64_t cli_number_or(const struct cli *cli, const struct cli_option *option, uint64_t otherwise)
{
    return cli_get(cli, option)->given ? cli_get(cli, option)->number : otherwise;
}

struct load_request cli_load_request(const struct cli *cli)
{
    return (struct load_request){
        .path = cli->arguments[0],
        .variant = cli_text(cli, &option_variant),
        .set = cli_list(cli, &option_set),
        .counterfactual = cli_list(cli, &option_twin),
        .seed = cli_number(cli, &option_seed),
        .run = cli_number(cli, &option_run),
    };
}

struct plan_request cli_plan_request(const struct cli *cli, uint64_t seeds)
{
    const struct option_value *range = cli_get(cli, &option_seeds);
    struct plan_request request = {
        .load = cli_load_request(cli),
        .variants = cli_list(cli, &option_variant),
        .vary = cli_list(cli, &option_vary),
        .seed_first = 1,
        .seed_count = seeds,
        .shard = cli_get(cli, &option_shard)->number,
        .shard_count = cli_get(cli, &option_shard)->last,
    };
    if (range->given) {
        request.seed_first = range->number;
        request.seed_count = range->last - range->number + 1;
    } else if (request.load.seed != NULL) {
        request.seed_first = *request.load.seed;
        request.seed_count = 1;
    }
    return request;
}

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

struct pool_options cli_pool_options(const struct cli *cli)
{
    return (struct pool_options){
        .jobs = (unsigned) cli_number_or(cli, &option_jobs, pool_cores()),
        .events_max = cli_number_or(cli, &option_max_events, EVENTS_MAX_DEFAULT),
        .memory_max = cli_number_or(cli, &option_max_memory, MEMORY_MAX_DEFAULT),
    };
}

bool cli_check_nodes(const struct cli *cli)
{
    char text[LIMIT_TEXT_MAX];
    const uint64_t *nodes = cli_number(cli, &option_nodes);
    if (nodes == NULL || (*nodes > 0 && *nodes <= limit_infos[LIMIT_NODES].most))
        return true;
    (void) cli_say("--nodes: %s, and must have at least 1", limit_write(text, LIMIT_NODES));
    return false;
}

bool cli_check_jobs(const struct cli *cli)
{
    char text[LIMIT_TEXT_MAX];
    const uint64_t *jobs = cli_number(cli, &option_jobs);
    if (jobs == NULL || (*jobs > 0 && *jobs <= limit_infos[LIMIT_JOBS].most))
        return true;
    (void) cli_say("%s", limit_write(text, LIMIT_JOBS));
    return false;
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
