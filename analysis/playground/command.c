#include "analysis/playground/command.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "analysis/base/output.h"
#include "analysis/playground/web_page.h"
#include "analysis/runner/load.h"

/* The scenario's name without its folder and `.yaml`, and with another ending. */
static const char *named_after(struct arena *arena, const char *scenario, const char *ending)
{
    const char *slash = strrchr(scenario, '/');
    const char *name = strcmp(scenario, "-") == 0 ? "scenario"
                       : slash == NULL            ? scenario
                                                  : slash + 1;
    size_t length = strlen(name);
    if (length > 5 && strcmp(name + length - 5, ".yaml") == 0)
        length -= 5;
    return arena_format(arena, "%.*s%s", (int) length, name, ending);
}

/* The page's reader can choose any variant. So the page gets the files of all variants. */
static char *describe(struct arena *arena, const struct playground_request *request,
                      const struct loaded *loaded, const struct scenario *scenario,
                      const char *name)
{
    unsigned count = document_variant_count(loaded->document);
    struct scenario **variants = arena_array(arena, count, sizeof *variants);
    for (unsigned i = 0; i < count; i++)
        variants[i]
            = load_if_right(&request->load, loaded, document_variant_name(loaded->document, i));
    char *data = web_page_data(scenario, name, request->load.seed, variants, count);
    for (unsigned i = 0; i < count; i++)
        scenario_free(variants[i]);
    return data;
}

static bool write_to(const char *path, const char *data, struct failure *failure)
{
    struct output out = {0};
    char *page = web_page_read(failure);
    bool good = page != NULL && output_open(&out, path, OUTPUT_HTML, failure)
                && web_page_write(out.file, page, data, failure);
    free(page);
    return output_close(&out, good, failure) && good;
}

static enum exit_status write_page(const struct playground_request *request,
                                   const struct loaded *loaded, const struct scenario *scenario)
{
    struct failure failure = {0};
    const char *given = request->output, *argument = request->load.path;
    bool chooses = given == NULL && isatty(STDOUT_FILENO);
    struct arena arena = {0};
    const char *file = named_after(&arena, argument, ".html");
    const char *name = loaded->path != NULL ? argument : named_after(&arena, argument, ".yaml");
    char *data = describe(&arena, request, loaded, scenario, name);
    bool good = write_to(given != NULL ? given : chooses ? file : "-", data, &failure);
    if (good && chooses)
        fprintf(stderr, "Open %s in a browser.\n", file);
    free(data);
    arena_free(&arena);
    return good ? EXIT_WELL : cli_fail_with(&failure);
}

enum exit_status playground_write(const struct playground_request *request)
{
    struct loaded loaded;
    enum exit_status status;
    struct scenario *scenario = load_asked(&request->load, &loaded, &status);
    if (scenario != NULL)
        status = write_page(request, &loaded, scenario);
    scenario_free(scenario);
    load_free(&loaded);
    return status;
}
