#include "analysis/cli/requests.h"

#include "scenarios/language/text/limits.h"
#include <string.h>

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
        .strict_warnings = cli->strict_warnings,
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

bool cli_read_view(const struct cli *cli, const char *obstacle, struct view *view)
{
    const struct cli_option *const options[] = {&option_series, &option_x_axis, &option_interval};
    for (size_t i = 0; obstacle != NULL && i < sizeof options / sizeof *options; i++)
        if (cli_given(cli, options[i])) {
            cli_fail(EXIT_USAGE, "%s has no effect with %s; remove one of them",
                     options[i]->spelling, obstacle);
            return false;
        }
    const char *interval = cli_text(cli, &option_interval);
    *view = (struct view){.series = cli_text(cli, &option_series),
                          .x = cli_text(cli, &option_x_axis),
                          .has_interval = interval != NULL};
    if (interval == NULL || strcmp(interval, "conservative") == 0)
        return true;
    if (strcmp(interval, "standard") != 0) {
        cli_fail(EXIT_USAGE, "--interval takes conservative or standard, not `%s`", interval);
        return false;
    }
    view->interval = INTERVAL_STANDARD;
    return true;
}
