#include "analysis/checks/stored_warnings.h"

#include "analysis/checks/test_cases.h"
#include "analysis/runner/load_stored.h"
#include "analysis/runner/warnings.h"

/* The variants of a file are judged together, because one can use a setting that another ignores.
 * `is_taken` marks the groups that are loaded. */
static enum exit_status add_file(const struct load_request *request,
                                 const struct run_groups *groups, const struct run_group *first,
                                 bool *is_taken, struct junit *tests)
{
    struct arena arena = {0};
    struct loaded_run *runs = arena_array(&arena, groups->count, sizeof *runs);
    struct scenario **scenarios = arena_array(&arena, groups->count, sizeof(struct scenario *));
    enum exit_status status = EXIT_WELL;
    unsigned count = 0;
    for (size_t i = 0; status == EXIT_WELL && i < groups->run_count; i++) {
        const struct grouped_run *run = &groups->runs[i];
        const char *text = groups->groups[run->group].texts[GROUP_SCENARIO_TEXT];
        if (is_taken[run->group] || text != first->texts[GROUP_SCENARIO_TEXT])
            continue;
        is_taken[run->group] = true;
        status = load_stored(request->path, run->id, &runs[count]);
        scenarios[count] = runs[count].scenario;
        count++;
    }
    if (status == EXIT_WELL && count > 0) {
        const struct loaded file = load_stored_file(runs);
        struct builder b;
        const struct warnings_options options
            = {.quiet = true, .is_brief = true, .copy = builder_open(&b, tests->arena)};
        const bool is_warned = warnings_report(request, &file, scenarios, count, options) > 0;
        const char *warnings = builder_close(&b);
        if (is_warned)
            test_cases_add_warnings(tests, first->texts[GROUP_SCENARIO], warnings);
    }
    while (count > 0)
        load_stored_free(&runs[--count]);
    arena_free(&arena);
    return status;
}

enum exit_status stored_warnings_add(const struct load_request *request,
                                     const struct run_groups *groups, struct junit *tests)
{
    if (request->strict_warnings == NULL)
        return EXIT_WELL;
    bool *is_taken = arena_array(tests->arena, (size_t) groups->count + 1, sizeof *is_taken);
    enum exit_status status = EXIT_WELL;
    for (uint32_t i = 0; status == EXIT_WELL && i < groups->count; i++)
        if (!is_taken[i])
            status = add_file(request, groups, &groups->groups[i], is_taken, tests);
    return status;
}
