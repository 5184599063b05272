#include "analysis/operate/review/command.h"

#include <string.h>

#include "analysis/base/interrupt.h"
#include "analysis/base/output.h"
#include "analysis/base/text.h"
#include "analysis/operate/advice/judge.h"
#include "analysis/operate/review/misconfigured.h"
#include "analysis/operate/review/page.h"
#include "analysis/operate/survive/command.h"
#include "analysis/runner/warnings.h"

struct files {
    struct output page, alerts;
};

static bool open_files(const struct review_request *request, struct files *files,
                       struct failure *failure)
{
    const enum output_kind kind = request->markdown ? OUTPUT_MARKDOWN : OUTPUT_HTML;
    return (request->page == NULL || output_open(&files->page, request->page, kind, failure))
           && (request->alerts == NULL
               || output_open(&files->alerts, request->alerts, OUTPUT_ALERTS, failure));
}

static bool write_files(const struct review_request *request, const struct reviews *all,
                        struct files *files, struct failure *failure)
{
    if (files->page.file != NULL)
        review_write_page(
            &(struct sheet){files->page.file, all->surveys.arena, .markdown = request->markdown},
            all);
    if (files->alerts.file != NULL)
        alert_rules_write(files->alerts.file, &all->list[0].alerts);
    return (files->page.file == NULL || output_flush(&files->page, failure))
           && (files->alerts.file == NULL || output_flush(&files->alerts, failure));
}

static bool close_files(struct files *files, bool keep, struct failure *failure)
{
    if (files->page.file != NULL)
        keep = output_close(&files->page, keep, failure) && keep;
    if (files->alerts.file != NULL)
        keep = output_close(&files->alerts, keep, failure) && keep;
    return keep;
}

static bool is_standard_output(const char *path)
{
    return path != NULL && strcmp(path, "-") == 0;
}

static bool prints_text(const struct review_request *request)
{
    return !request->json && !request->quiet && !is_standard_output(request->page)
           && !is_standard_output(request->alerts);
}

static enum exit_status conclude(const struct review_request *request, const struct reviews *all)
{
    const struct alert_rules *alerts = &all->list[0].alerts;
    const bool is_misconfigured = all->input.misconfigurations.count > 0;
    const bool prints = prints_text(request);
    if (request->json)
        (is_misconfigured ? misconfigured_print_json : reviews_print_json)(all);
    else if (prints && is_misconfigured)
        misconfigured_print(all);
    else if (prints)
        reviews_print(all, request->page != NULL);
    if (request->alerts != NULL && alerts->count == 0) {
        alert_rule_write_words(text_err(), alerts, ALERT_NO_LEADER);
        fputc('\n', text_err());
    }
    enum exit_status status = EXIT_WELL;
    for (unsigned i = 0; i < all->surveys.count && status == EXIT_WELL; i++)
        status = advice_status(&all->list[i].survey->verdict);
    return status;
}

/* The lines of an imported scenario are in no file that the user could open. */
static void print_remarks(const struct review_request *request, const struct review_input *input)
{
    const struct cluster *c = input->imported.cluster;
    /* The answer quotes these files, and their escape codes would pass with the colours. */
    for (unsigned i = 0; c != NULL && i < c->input.file_count; i++) {
        text_distrust(c->input.files[i]->name);
        text_distrust(or_empty(c->input.files[i]->text));
    }
    if (!request->quiet)
        diagnostics_print(&input->imported.notes, text_err());
    if (warnings_report_if_strict(&request->plan.load, &input->loaded, input->plan.scenarios,
                                  input->plan.variant_count)
        || request->quiet)
        return;
    if (!input->is_imported)
        diagnostics_print(&input->warnings, text_err());
    for (unsigned i = 0; input->is_imported && i < input->warnings.count; i++)
        fprintf(text_err(), "%s\n", input->warnings.items[i].message);
}

static enum exit_status review_all(const struct review_request *request, struct reviews *all,
                                   const struct review_options *options)
{
    const struct plan *plan = &all->input.plan;
    struct failure failure = {0};
    struct files files = {0};
    unsigned *count = &all->surveys.count;
    all->surveys.path = all->input.path;
    all->surveys.arena = options->arena;
    interrupt_catch();
    bool good = surveys_fit(plan, "review", &failure);
    if (request->alerts != NULL && plan->variant_count > 1)
        good = failure_set_user(&failure, "--alerts needs one cluster; choose it with --variant");
    if (good)
        print_remarks(request, &all->input);
    /* Each variant takes seconds, so its text does not wait for the others. */
    const bool prints_each = prints_text(request) && plan->variant_count > 1
                             && all->input.misconfigurations.count == 0;
    for (; good && *count < plan->variant_count; ++*count) {
        all->list[*count].survey = &all->surveys.list[*count];
        good = review_make(&all->list[*count], plan->scenarios[*count], plan->names[*count],
                           options, &failure);
        progress_end(options->adviser.search.progress);
        if (good && prints_each)
            reviews_print_variant(all, &all->list[*count]);
    }
    const bool is_written = good && open_files(request, &files, &failure)
                            && write_files(request, all, &files, &failure);
    const bool is_kept = close_files(&files, is_written, &failure);
    enum exit_status status = good ? conclude(request, all) : EXIT_MACHINE;
    if (!is_kept)
        status = cli_fail_with(&failure);
    for (unsigned i = 0; i < *count; i++)
        review_close(&all->list[i]);
    return status;
}

enum exit_status review_cluster(const struct review_request *request)
{
    struct arena arena = {0};
    struct progress progress = progress_begin(request->quiet);
    struct review_options options = {{{.jobs = request->jobs, .progress = &progress},
                                      .budget = request->budget,
                                      .min_tolerance = request->min_tolerance},
                                     &arena,
                                     .only_alerts = request->alerts != NULL && request->quiet
                                                    && !request->json && request->page == NULL};
    struct requirements required = {0};
    struct reviews *all = arena_take(&arena, sizeof *all);
    enum exit_status status = requirements_read(&required, &request->require, &arena);
    if (status == EXIT_WELL)
        status = review_input_read(&all->input, &request->import, &request->plan, &arena);
    options.adviser.search.goals = requirements_as_goals(&required);
    options.adviser.is_imported = all->input.is_imported;
    options.is_misconfigured = all->input.misconfigurations.count > 0;
    options.cluster = all->input.imported.cluster;
    options.is_unrecognised = all->input.imported.is_unrecognised;
    if (status == EXIT_WELL)
        status = review_all(request, all, &options);
    review_input_close(&all->input);
    requirements_close(&required);
    arena_free(&arena);
    return status;
}
