#include "analysis/runner/check.h"

#include <inttypes.h>
#include <stdlib.h>

#include "analysis/base/json.h"
#include "analysis/base/memory.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/runner/load.h"
#include "analysis/runner/not_scenario.h"
#include "analysis/runner/scenario_text/model.h"
#include "analysis/runner/warnings.h"
#include "scenarios/language/read/variants.h"

#define SEEDS 300u

/* The errors, and where they are. The check ends at the first variant or seed with errors. */
struct finding {
    struct check_diagnostics all;
    const char *variant; /* NULL: the scenario without a variant */
    uint64_t seed;       /* the seed that draws wrong settings; 0: the error is in every seed */
    unsigned warnings;   /* that fail --strict */
    bool prints_model;
    struct sample_files samples; /* of all variants */
    struct arena arena;          /* for these */
};

/* Checks the settings that the first seeds draw: every choice, and many pairs of choices. */
static enum exit_status check_draws(const struct scenario *scenario, struct finding *finding)
{
    for (uint64_t seed = 1; warnings_vary_by_seed(scenario) && seed <= SEEDS; seed++) {
        struct scenario *drawn = scenario_of_seed(scenario, seed, &finding->all.errors);
        scenario_free(drawn);
        if (drawn != NULL)
            continue;
        finding->seed = seed;
        return EXIT_USAGE;
    }
    return EXIT_WELL;
}

/* Checks the scenario with one variant (NULL: without). The caller owns *checked. */
static enum exit_status check_one(const struct check_request *request, const struct loaded *loaded,
                                  const char *variant, struct finding *finding,
                                  struct scenario **checked)
{
    enum exit_status status;
    finding->variant = variant;
    *checked = load_scenario_into(&request->load, loaded, variant, NULL, 0, &finding->all.errors,
                                  &status);
    return *checked == NULL ? status : check_draws(*checked, finding);
}

static void print_model(const struct scenario *scenario, const struct sample_files *samples)
{
    struct arena arena = {0};
    text_line(model_text(&arena, scenario, samples));
    arena_free(&arena);
    (void) fflush(text_out()); /* the warnings follow on standard error */
    (void) fflush(stdout);
}

/* Checks the scenario without a variant, if it is complete, then with each of its variants. */
static enum exit_status check_all(const struct check_request *request, const struct loaded *loaded,
                                  unsigned variants, struct finding *finding)
{
    const struct document *document
        = load_with_bases(&request->load, loaded, NULL, 0, &finding->all.errors);
    if (document == NULL) {
        not_scenario_hide(&loaded->source, &finding->all.errors);
        return EXIT_USAGE;
    }
    struct scenario **all = memory_array((size_t) variants + 1, sizeof(struct scenario *));
    struct found_warnings *advice = &finding->all.advice;
    const bool needs_advice = request->json || !request->quiet;
    const struct warnings_options options
        = {.quiet = request->quiet, .tries = true, .found = needs_advice ? advice : NULL};
    const unsigned first = document_needs_variant(document) ? 1 : 0;
    enum exit_status status
        = first == 0 ? check_one(request, loaded, NULL, finding, &all[0]) : EXIT_WELL;
    for (unsigned i = 0; i < variants && status == EXIT_WELL; i++)
        status = check_one(request, loaded, document_variant_name(loaded->document, i), finding,
                           &all[i + 1]);
    for (unsigned i = first; status == EXIT_WELL && i <= variants; i++)
        sample_files_add(&finding->arena, &finding->samples, all[i]);
    if (status == EXIT_WELL && finding->prints_model)
        print_model(all[first], &finding->samples);
    if (status == EXIT_WELL)
        finding->warnings
            = warnings_report(&request->load, loaded, all + first, variants + 1 - first, options);
    for (unsigned i = 0; i <= variants; i++)
        scenario_free(all[i]);
    free(all);
    return status;
}

enum exit_status check_loaded(const struct check_request *request, const struct loaded *loaded,
                              struct check_diagnostics *found, unsigned *warnings)
{
    struct finding finding = {0};
    const enum exit_status status
        = check_all(request, loaded, document_variant_count(loaded->document), &finding);
    *found = finding.all;
    *warnings = finding.warnings;
    arena_free(&finding.arena);
    return status;
}

void check_diagnostics_put(struct json *j, const struct check_diagnostics *all)
{
    json_begin(j, "diagnostics", '[');
    json_add_diagnostics(j, "error", &all->errors);
    json_add_diagnostics(j, "warning", &all->advice.warnings);
    json_add_diagnostics(j, "note", &all->advice.notes);
    json_end(j, ']');
    json_unsigned(j, "omitted",
                  all->errors.omitted + all->advice.warnings.omitted + all->advice.notes.omitted);
}

void check_diagnostics_clear(struct check_diagnostics *all)
{
    diagnostics_clear(&all->errors);
    diagnostics_clear(&all->advice.warnings);
    diagnostics_clear(&all->advice.notes);
}

static void put_samples(struct json *j, const struct sample_files *files)
{
    json_begin(j, "samples", '[');
    for (size_t i = 0; i < files->count; i++) {
        const struct sample_file *f = &files->all[i];
        json_begin(j, NULL, '{');
        json_text(j, "file", f->path);
        json_text(j, "column", f->column);
        json_unsigned(j, "count", f->count);
        json_real(j, "median", true, (double) f->median / SECOND);
        json_real(j, "max", true, (double) f->max / SECOND);
        json_end(j, '}');
    }
    json_end(j, ']');
}

static void print_json(const char *file, unsigned variants, const struct finding *finding)
{
    struct json j = {.out = stdout};
    json_begin(&j, NULL, '{');
    json_text(&j, "file", file);
    json_bool(&j, "good", !diagnostics_any(&finding->all.errors));
    json_unsigned(&j, "variants", variants);
    json_text(&j, "variant", diagnostics_any(&finding->all.errors) ? finding->variant : NULL);
    if (finding->seed > 0)
        json_unsigned(&j, "seed", finding->seed);
    else
        json_text(&j, "seed", NULL);
    put_samples(&j, &finding->samples);
    check_diagnostics_put(&j, &finding->all);
    json_end(&j, '}');
}

static void print_text(const struct check_request *request, unsigned variants,
                       const struct finding *finding)
{
    diagnostics_print(&finding->all.errors, text_err());
    if (finding->seed > 0)
        cli_say("seed %" PRIu64 " draws these settings", finding->seed);
    if (diagnostics_any(&finding->all.errors) || request->quiet)
        return;
    const struct found_warnings *advice = &finding->all.advice;
    const unsigned warnings = advice->warnings.count + advice->warnings.omitted;
    const unsigned notes = advice->notes.count + advice->notes.omitted;
    text_printf("No errors");
    if (variants > 0)
        text_printf(" in %s", phrase_counted(variants, "variant").text);
    if (warnings > 0)
        text_printf(", %s", phrase_counted(warnings, "warning").text);
    if (notes > 0)
        text_printf(", %s", phrase_counted(notes, "note").text);
    text_line(".");
}

enum exit_status check_variants(const struct check_request *request)
{
    struct loaded loaded;
    struct finding finding = {.prints_model = !request->json && !request->quiet};
    const char *file = request->load.path;
    unsigned variants = 0;
    enum exit_status status = load_document_into(file, &loaded, &finding.all.errors);
    if (status == EXIT_WELL) {
        file = loaded.source.name;
        variants = document_variant_count(loaded.document);
        status = check_all(request, &loaded, variants, &finding);
    }
    /* Other failures, such as an unreadable file, are on standard error already. */
    if (status == EXIT_WELL || diagnostics_any(&finding.all.errors)) {
        if (request->json)
            print_json(file, variants, &finding);
        else
            print_text(request, variants, &finding);
    }
    check_diagnostics_clear(&finding.all);
    arena_free(&finding.arena);
    load_free(&loaded);
    return status;
}
