#include "analysis/operate/review/input.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/base/leftovers.h"
#include "analysis/base/text.h"
#include "analysis/operate/import/folder.h"
#include "analysis/runner/not_scenario.h"
#include "scenarios/language/read/assumed.h"
#include "scenarios/language/read/reader.h"

/* ---- A configuration ------------------------------------------------------------------------- */

/* `cluster.nodes=5` is for the scenario, and `election-timeout=2000` for the system. */
static bool is_for_scenario(const char *setting)
{
    const size_t length = strcspn(setting, ".=");
    for (uint32_t i = 0; i < scenario_keys.count; i++) {
        const char *name = scenario_keys.keys[i].field.name;
        if (strlen(name) == length && memcmp(name, setting, length) == 0)
            return true;
    }
    return false;
}

static struct text_list settings_of(const struct text_list *all, bool for_scenario,
                                    struct arena *arena)
{
    const char **texts = arena_array(arena, all->count + 1, sizeof *texts);
    unsigned count = 0;
    for (unsigned i = 0; i < all->count; i++)
        if (is_for_scenario(all->texts[i]) == for_scenario)
            texts[count++] = all->texts[i];
    return (struct text_list){.texts = texts, .count = count};
}

/* A scenario reads only files in its own folder, so `import` copies recordings there. */
static enum exit_status make_folder(struct review_input *input)
{
    const char *parent = getenv("TMPDIR");
    if (parent == NULL || *parent == '\0')
        parent = "/tmp";
    char *folder = load_join(parent, "conclave-XXXXXX", "");
    const int error = leftovers_make_folder(folder);
    if (error != 0) {
        free(folder);
        return cli_fail(EXIT_MACHINE, "cannot make a folder in %s: %s", parent, strerror(error));
    }
    input->folder = folder;
    return EXIT_WELL;
}

static enum exit_status read_configuration(struct review_input *input,
                                           struct import_request request,
                                           const struct text_list *set, struct arena *arena)
{
    const struct text_list own = settings_of(set, false, arena);
    struct import_result *result = &input->imported;
    if (request.stalls_count > 0 && make_folder(input) != EXIT_WELL)
        return EXIT_MACHINE;
    request.set = own.texts;
    request.set_count = own.count;
    request.first = input->loaded.text != NULL ? &input->loaded.source : NULL;
    request.output = input->folder != NULL
                         ? arena_format(arena, "%s/" REVIEW_SCENARIO_FILE, input->folder)
                         : REVIEW_SCENARIO_FILE;
    input->is_imported = true;
    if (!import_make(&request, result)) {
        diagnostics_print(&result->wrong, text_err());
        diagnostics_print(&result->notes, text_err());
        return EXIT_USAGE;
    }
    struct failure failure = {0};
    if (input->folder != NULL && !import_save(result, request.output, &failure))
        return cli_fail_with(&failure);
    load_free(&input->loaded);
    input->loaded.source = (struct source){request.output, result->text, result->size};
    return load_open(&input->loaded);
}

/* ---- Both kinds ------------------------------------------------------------------------------ */

/* NULL if the user gave none. */
static const char *option_of_import(const struct import_request *r)
{
    return r->system != NULL      ? "--system"
           : r->name != NULL      ? "--name"
           : r->nodes > 0         ? "--nodes"
           : r->ping != NULL      ? "--ping"
           : r->metrics_count > 0 ? "--metrics"
           : r->stalls_count > 0  ? "--stalls"
                                  : NULL;
}

static void find_warnings(struct review_input *input)
{
    struct warning_list all = {.skipped = WARNING_ON_FILE}, said = all;
    said.skipped |= input->is_imported ? WARNING_ON_EFFECTS : 0;
    for (unsigned i = 0; i < input->plan.variant_count; i++) {
        warning_list_add(&all, input->plan.scenarios[i], true);
        warning_list_add(&said, input->plan.scenarios[i], true);
    }
    warning_list_collect(&said, &input->warnings);
    input->warning_count = warning_list_count(&all);
    warning_list_clear(&all);
    warning_list_clear(&said);
}

static void find_misconfigurations(struct review_input *input, const struct text_list *set)
{
    bool is_edited = false;
    for (unsigned i = 0; i < input->plan.variant_count && input->carried.count == 0; i++)
        input->carried = scenario_provenance(input->plan.scenarios[i])->observed.mistakes;
    for (unsigned i = 0; i < set->count; i++)
        is_edited |= strncmp(set->texts[i], "observed", strlen("observed")) == 0;
    input->misconfigurations
        = input->is_imported && !is_edited ? input->imported.misconfigurations : input->carried;
}

enum exit_status review_input_read(struct review_input *input, const struct import_request *import,
                                   const struct plan_request *plan, struct arena *arena)
{
    struct plan_request request = *plan;
    const bool is_one_file = import->file_count == 1 && !path_is_folder(import->files[0]);
    /* A pipe can be read only once, so `import` gets the same text. */
    enum exit_status status = is_one_file ? load_read(import->files[0], &input->loaded) : EXIT_WELL;
    if (status != EXIT_WELL)
        return status;
    if (!is_one_file || !not_scenario_seems_scenario(&input->loaded.source)) {
        status = read_configuration(input, *import, &plan->load.set, arena);
        request.load.set = settings_of(&plan->load.set, true, arena);
    } else if (option_of_import(import) != NULL) {
        return cli_fail(EXIT_USAGE,
                        "%s is a scenario, but %s is for the configuration of a real system; "
                        "change a scenario with --set",
                        import->files[0], option_of_import(import));
    } else {
        status = load_open(&input->loaded);
        input->has_file = strcmp(import->files[0], "-") != 0;
    }
    input->path = request.load.path = input->has_file ? import->files[0] : REVIEW_SCENARIO_FILE;
    if (status == EXIT_WELL)
        status = plan_make(&request, &input->loaded, &input->plan);
    if (status == EXIT_WELL) {
        find_warnings(input);
        find_misconfigurations(input, &request.load.set);
    }
    return status;
}

bool review_input_notes_warn(const struct review_input *input)
{
    return input->warning_count > input->warnings.count + input->warnings.omitted;
}

void review_input_close(struct review_input *input)
{
    diagnostics_clear(&input->warnings);
    plan_free(&input->plan);
    load_free(&input->loaded);
    import_free(&input->imported);
    if (input->folder != NULL)
        leftovers_remove_folder(input->folder);
    free(input->folder);
}
