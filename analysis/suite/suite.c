#include "analysis/suite/suite.h"

#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/output.h"
#include "analysis/base/text.h"
#include "analysis/runner/next.h"
#include "analysis/runner/stored_repeat.h"
#include "analysis/runner/warnings.h"
#include "analysis/suite/files.h"
#include "analysis/suite/seeds.h"
#include "analysis/suite/text.h"
#include "scenarios/language/read/variants.h"

#define NAME_WIDTH_MAX 58 /* a longer file does not push the other results to the right */

/* ---- Scenarios that cannot run --------------------------------------------------------------- */

/* An algorithm without a store also lacks the node `s1`. So one reason to skip a scenario excuses
 * its other diagnostics. The reader gives no such reason beside an unknown key or metric. */
static void refuse(struct suite *s, const struct diagnostics *wrong, struct suite_case *c)
{
    if (wrong->unfit > 0) {
        c->outcome = SUITE_SKIPPED;
        c->detail = arena_format(&s->arena, "%s", wrong->items[wrong->unfit - 1].message);
        return;
    }
    struct builder b;
    FILE *out = builder_open(&b, &s->arena);
    diagnostics_print(wrong, out);
    if (!diagnostics_any(wrong))
        fputs("standard error has the reason", out);
    c->outcome = SUITE_WRONG;
    c->detail = builder_close(&b);
}

/* Also a scenario that cannot run has a title. */
static void take_names(struct suite *s, const struct loaded *loaded, struct suite_case *c)
{
    const char *title = document_title(loaded->document);
    c->file = arena_format(&s->arena, "%s", loaded->source.name);
    c->title = arena_format(&s->arena, "%s", title);
}

/* ---- `run` ----------------------------------------------------------------------------------- */

static enum exit_status run_made(struct suite *s, const struct loaded *loaded, struct plan *plan,
                                 struct suite_case *c)
{
    const struct run_request *r = s->run;
    const bool is_single_run
        = r->seed_count == 1 && !r->is_sequential && !seeds_follow_runs(r, plan->scenarios[0]);
    struct builder b;
    warnings_report(&r->load, loaded, plan->scenarios, plan->variant_count,
                    (struct warnings_options){s->quiet, .is_single_run = is_single_run,
                                              .is_test = !s->is_one_file,
                                              .copy = builder_open(&b, &s->arena)});
    if (!suite_run_seeds(s, plan, builder_close(&b), c))
        return EXIT_MACHINE;
    if (r->load.run == NULL)
        seeds_note_variants(plan, loaded, &c->verdict.list);
    return EXIT_WELL;
}

static enum exit_status run_file(struct suite *s, const struct loaded *loaded,
                                 struct diagnostics *wrong, struct suite_case *c)
{
    struct plan plan = {0};
    enum exit_status status = seeds_plan(s->run, loaded, &plan, wrong);
    if (status == EXIT_WELL)
        status = run_made(s, loaded, &plan, c);
    plan_free(&plan);
    return status;
}

static enum exit_status run_stored(struct suite *s, struct suite_case *c)
{
    struct loaded_run stored;
    enum exit_status status = load_stored_asked(&s->run->load, &stored);
    if (status == EXIT_WELL) {
        const struct loaded file = load_stored_file(&stored);
        c->title = arena_format(&s->arena, "%s", stored.scenario->title);
        status = run_made(s, &file, &(struct plan){&stored.scenario, .variant_count = 1}, c);
    }
    load_stored_free(&stored);
    return status == EXIT_FAILED ? EXIT_USAGE : status; /* its scenario has errors */
}

/* ---- `check` --------------------------------------------------------------------------------- */

static enum exit_status check_file(struct suite *s, const struct loaded *loaded,
                                   struct check_diagnostics *found, struct suite_case *c)
{
    unsigned warnings;
    const enum exit_status status = check_loaded(s->check, loaded, found, &warnings);
    if (warnings > 0)
        c->detail = arena_format(&s->arena, "%s", phrase_counted(warnings, "warning").text);
    if (warnings > 0 && s->strict)
        c->outcome = SUITE_FAILED;
    return status;
}

/* ---- All files ------------------------------------------------------------------------------- */

static struct suite_case case_of(const char *path)
{
    text_distrust(path);
    return suite_case_of(path, path);
}

/* Takes *found over. False: the machine has failed, and standard error says how. */
static bool add_case(struct suite *s, struct suite_case c, enum exit_status status,
                     struct check_diagnostics *found)
{
    if (status == EXIT_USAGE)
        refuse(s, &found->errors, &c);
    const bool is_only_error = s->is_one_file && c.outcome == SUITE_WRONG;
    if (is_only_error)
        diagnostics_print(&found->errors, text_err());
    if (s->junit != NULL && !s->is_one_file)
        c.path = suite_relative_path(c.file);
    suite_add_case(&s->report, &s->arena, c, found);
    if (status == EXIT_MACHINE)
        return false;
    s->report.counts[c.outcome]++;
    const bool is_failure = c.outcome != SUITE_PASSED && (c.outcome != SUITE_SKIPPED || s->strict);
    const bool has_news
        = c.verdict.is_undecided || c.verdict.has_variant_news || caveats_exist(c.caveats);
    const bool is_shown = !s->quiet || is_failure || has_news;
    if (!s->json && !is_only_error && is_shown) {
        suite_print_case(&s->report, &s->arena, suite_stream(s));
        (void) fflush(text_out());
    }
    return true;
}

/* False: the machine has failed. s->failure says how, unless standard error has it already. */
static bool take_file(struct suite *s, const char *path)
{
    struct suite_case c = case_of(path);
    struct check_diagnostics found = {0};
    struct loaded loaded = {0};
    if (s->run != NULL && s->strict) /* each file has its own verdict */
        *s->run->load.strict_warnings = 0;
    const bool is_stored = s->run != NULL && s->run->load.run != NULL;
    enum exit_status status
        = is_stored ? run_stored(s, &c) : load_document_into(path, &loaded, &found.errors);
    if (status == EXIT_WELL && !is_stored) {
        take_names(s, &loaded, &c);
        status = s->run != NULL ? run_file(s, &loaded, &found.errors, &c)
                                : check_file(s, &loaded, &found, &c);
    }
    load_free(&loaded);
    return add_case(s, c, status, &found);
}

static bool write_junit(struct suite *s)
{
    struct output junit = {0};
    if (!output_open(&junit, s->junit, OUTPUT_JUNIT, &s->failure))
        return false;
    suite_print_junit(&s->report, &s->arena, s->strict, junit.file);
    return output_close(&junit, true, &s->failure);
}

static enum exit_status status_of(const struct suite *s)
{
    const size_t *counts = s->report.counts;
    if (counts[SUITE_WRONG] > 0)
        return EXIT_USAGE;
    if (counts[SUITE_FAILED] > 0)
        return EXIT_FAILED;
    if (counts[SUITE_PASSED] == 0)
        return cli_fail(EXIT_FAILED, "all scenarios were skipped, so nothing was tested");
    if (counts[SUITE_SKIPPED] > 0 && s->strict)
        return cli_fail(EXIT_FAILED, "--strict: the suite fails, because it skipped a scenario");
    return EXIT_WELL;
}

static void conclude(struct suite *s, enum exit_status status)
{
    const bool is_only_error = s->is_one_file && s->report.counts[SUITE_WRONG] > 0;
    if (s->json) {
        suite_print_json(&s->report, stdout);
    } else if (s->quiet && s->report.counts[SUITE_FAILED] > 0) {
        suite_print_next(&s->report, &s->arena, text_err());
    } else if (!s->quiet && !is_only_error) {
        suite_print_result(&s->report, &s->arena, status, text_out());
        suite_print_next(&s->report, &s->arena, text_out());
        if (s->run != NULL && s->run->all)
            suite_print_sections(&s->report, &s->arena, text_out());
    }
    (void) fflush(text_out());
}

/* `good`: all files were taken. */
static enum exit_status finish(struct suite *s, bool good)
{
    enum exit_status status = EXIT_MACHINE;
    if (good && s->junit != NULL)
        (void) write_junit(s);
    if (good)
        status = status_of(s);
    if (s->db_has_failed)
        status = EXIT_MACHINE;
    if (s->failure.set)
        status = cli_fail_with(&s->failure);
    if (good)
        conclude(s, status);
    suite_report_clear(&s->report);
    arena_free(&s->arena);
    return status;
}

static enum exit_status take_all(struct suite *s, struct text_list arguments)
{
    struct suite_files files;
    bool good = suite_find_files(&s->arena, arguments, &files, &s->failure);
    if (good)
        s->report.base_count
            = suite_drop_bases(&s->arena, s->run != NULL ? &s->run->load : &s->check->load, &files);
    if (good && !s->is_one_file && s->run != NULL && s->run->load.variant != NULL)
        suite_select_variant(s->run->load.variant, &files);
    for (size_t i = 0; good && i < files.count; i++) {
        const int width = text_width(next_name(&s->arena, files.paths[i]));
        if (width > s->report.name_width && width <= NAME_WIDTH_MAX)
            s->report.name_width = width;
    }
    for (size_t i = 0; good && i < files.count; i++)
        good = take_file(s, files.paths[i]);
    return finish(s, good);
}

static struct suite suite_of(const struct run_request *request, bool is_one_file)
{
    return (struct suite){.run = request,
                          .is_one_file = is_one_file,
                          .report.is_single = is_one_file && !request->quiet,
                          .junit = request->junit,
                          .json = request->json,
                          .quiet = request->quiet,
                          .strict = request->load.strict_warnings != NULL};
}

enum exit_status suite_run(const struct run_request *request, struct text_list arguments)
{
    const enum exit_status admitted
        = request->load.run != NULL ? stored_repeat_admit(&request->load) : EXIT_WELL;
    if (admitted != EXIT_WELL)
        return admitted;
    struct suite s = suite_of(request, !suite_is_meant(arguments));
    return take_all(&s, arguments);
}

enum exit_status suite_run_loaded(const struct run_request *request, const struct loaded *loaded,
                                  struct plan *plan)
{
    struct suite s = suite_of(request, true);
    struct suite_case c = case_of(request->load.path);
    struct check_diagnostics none = {0};
    take_names(&s, loaded, &c);
    const enum exit_status status = run_made(&s, loaded, plan, &c);
    return finish(&s, add_case(&s, c, status, &none));
}

enum exit_status suite_check(const struct check_request *request, struct text_list arguments,
                             const char *junit)
{
    struct suite s = {.check = request,
                      .report.has_diagnostics = request->json,
                      .junit = junit,
                      .json = request->json,
                      .quiet = request->quiet,
                      .strict = request->load.strict_warnings != NULL};
    return take_all(&s, arguments);
}
