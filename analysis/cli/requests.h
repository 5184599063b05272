/* Turns the options that several commands share into parts of their requests. All results borrow
 * from *cli. */
#ifndef CONCLAVE_CLI_REQUESTS_H
#define CONCLAVE_CLI_REQUESTS_H

#include "analysis/cli/command.h"
#include "analysis/runner/pool.h"
#include "analysis/variants/view.h"

struct text_list cli_list(const struct cli *cli, const struct cli_option *option);
/* NULL: the option is not given. */
const uint64_t *cli_number(const struct cli *cli, const struct cli_option *option);
uint64_t cli_number_or(const struct cli *cli, const struct cli_option *option, uint64_t otherwise);

struct load_request cli_load_request(const struct cli *cli);
/* Without --seeds and --seed, the seeds are 1 to `seeds`. */
struct plan_request cli_plan_request(const struct cli *cli, uint64_t seeds);
struct pool_options cli_pool_options(const struct cli *cli);
/* Returns false after a message if --jobs is out of range. */
bool cli_check_jobs(const struct cli *cli);
/* The same for --nodes. */
bool cli_check_nodes(const struct cli *cli);
/* Reads --series, --x and --interval. `obstacle` names a given option with which they would have no
 * effect, or is NULL. Returns false after a message. */
bool cli_read_view(const struct cli *cli, const char *obstacle, struct view *view);

#endif
