/* conclave merge: joins the databases of a sharded sweep. */
#include "analysis/store/merge.h"

#include <stdlib.h>

#include "analysis/base/phrase.h"
#include "analysis/base/shell.h"
#include "analysis/base/status.h"
#include "analysis/base/text.h"
#include "analysis/cli/command.h"

static enum exit_status run(struct cli *cli)
{
    struct failure failure = {0};
    int64_t runs = 0;
    bool is_observed = false;
    char *missing = NULL;
    if (!store_merge(cli->arguments[0], cli->arguments + 1, cli->argument_count - 1, &runs,
                     &is_observed, &missing, &failure))
        return cli_fail_with(&failure);
    const bool is_quiet = cli_given(cli, &option_quiet);
    if (!is_quiet)
        text_printf("%s: %lld %s from %s\n", cli->arguments[0], (long long) runs,
                    plural((uint64_t) runs, "run", "runs"),
                    phrase_counted(cli->argument_count - 1, "database").text);
    if (!is_quiet && missing == NULL && !is_observed) {
        fputs("Next: conclave compare", text_out());
        shell_put_path(text_out(), cli->arguments[0]);
        fputc('\n', text_out());
    }
    enum exit_status status = missing == NULL ? EXIT_WELL : cli_fail(EXIT_FAILED, "%s", missing);
    free(missing);
    return status;
}

const struct command merge_command = {
    .name = "merge",
    .arguments = "OUT DB...",
    .arguments_min = 2,
    .arguments_max = ARGUMENTS_MAX,
    .first_argument = FILE_DATABASE,
    .other_arguments = FILE_READ,
    .about = "merge the databases of a sharded sweep",
    .details
    = "OUT becomes the same database as that of a sweep without shards. OUT must not exist yet.\n"
      "All databases must come from the same scenario and build of the program, with the same "
      "--set, --vary and --variant. No run "
      "may be in two of them. If runs of the sweep are missing, merge says which, and the exit "
      "status is 1.\n"
      "It judges no goal; `conclave compare OUT` has the status of the whole sweep.",
    .example = "conclave merge all.db shard-0.db shard-1.db",
    .options = OPTIONS(TAKES(option_quiet)),
    .run = run,
};
