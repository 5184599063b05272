/* conclave merge: joins the databases of a sharded sweep. */
#include "analysis/store/merge.h"

#include <stdlib.h>

#include "analysis/base/phrase.h"
#include "analysis/base/shell.h"
#include "analysis/base/status.h"
#include "analysis/base/text.h"
#include "analysis/cli/command.h"
#include "analysis/verdict/objectives.h"

static bool print_verdicts(struct database *database, const struct run_groups *groups,
                           const char *path, struct arena *arena, struct failure *failure)
{
    const struct objective_verdicts *all = objectives_read(database, groups, arena, failure);
    if (all == NULL)
        return false;
    FILE *out = text_out();
    bool all_pass = true;
    for (uint32_t i = 0; i < groups->count; i++) {
        if (all[i].count == 0)
            continue;
        const char *name = groups->groups[i].name;
        fprintf(out, "Objectives%s%s:\n", *name == '\0' ? "" : " of ", name);
        struct check_list list = {.arena = arena};
        objectives_add_lines(&list, &all[i], OBJECTIVE_PASS);
        check_list_print(out, &list, 2);
        all_pass &= objectives_worst(&all[i]) == OBJECTIVE_PASS;
    }
    if (!all_pass) {
        fputs("Not every objective passes. To get status 1 for that:\n  conclave compare", out);
        shell_put_path(out, path);
        fputs(" --strict\n", out);
    }
    return true;
}

/* Prints the verdicts of each variant of the database, if it has objectives. The merge has
 * succeeded by then, so a failure is only a warning. */
static void print_objectives(const char *path)
{
    struct failure failure = {0};
    struct arena arena = {0};
    struct run_groups groups = {0};
    struct database *database = database_open(path, &failure);
    const bool good = database != NULL && groups_read(database, NULL, &groups, &failure)
                      && print_verdicts(database, &groups, path, &arena, &failure);
    if (!good)
        (void) cli_say("warning: the objectives were not judged: %s", failure_text(&failure));
    failure_clear(&failure);
    arena_free(&arena);
    groups_free(&groups);
    database_close(database);
}

static enum exit_status run(struct cli *cli)
{
    struct failure failure = {0};
    int64_t runs = 0;
    char *missing = NULL;
    if (!store_merge(cli->arguments[0], cli->arguments + 1, cli->argument_count - 1, &runs,
                     &missing, &failure))
        return cli_fail_with(&failure);
    const bool is_quiet = cli_given(cli, &option_quiet);
    if (!is_quiet)
        text_printf("%s: %lld %s from %s\n", cli->arguments[0], (long long) runs,
                    plural((uint64_t) runs, "run", "runs"),
                    phrase_counted(cli->argument_count - 1, "database").text);
    if (!is_quiet && missing == NULL)
        print_objectives(cli->arguments[0]);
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
      "Otherwise it prints the verdict of each objective. That does not change its status; "
      "`conclave compare OUT --strict` is the test.",
    .example = "conclave merge all.db shard-0.db shard-1.db",
    .options = OPTIONS(TAKES(option_quiet)),
    .run = run,
};
