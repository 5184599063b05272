#include "analysis/verdict/merged.h"

#include "analysis/base/shell.h"
#include "analysis/base/status.h"
#include "analysis/base/text.h"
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

void merged_print_objectives(const char *path)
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
