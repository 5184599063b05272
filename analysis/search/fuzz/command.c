#include "analysis/search/fuzz/command.h"

#include <string.h>
#include <sys/stat.h>

#include "algorithms/shared/facts.h"
#include "analysis/base/claims.h"
#include "analysis/base/interrupt.h"
#include "analysis/base/output.h"
#include "analysis/record/origins.h"
#include "analysis/runner/assertion.h"
#include "analysis/runner/warnings.h"
#include "analysis/search/fuzz/report.h"
#include "analysis/search/fuzz/verdict.h"
#include "scenarios/language/read/catalog.h"

/* ---- The code under test --------------------------------------------------------------------- */

static bool sets(const struct load_request *load, const char *key)
{
    for (unsigned i = 0; i < load->set.count; i++) {
        const char *change = load->set.texts[i] + strspn(load->set.texts[i], " ");
        if (strcspn(change, " =") == strlen(key) && strncmp(change, key, strlen(key)) == 0)
            return true;
    }
    return false;
}

/* The algorithm of --program or --plugin; NULL if there is none, or more than one. */
static const struct plugin_origin *only_added_algorithm(void)
{
    const struct plugin_origin *only = NULL;
    for (const struct algorithm *const *a = catalog(); *a != NULL; a++) {
        const struct plugin_origin *origin = plugin_origin_of_algorithm(*a);
        if (origin != NULL && only != NULL)
            return NULL;
        only = origin != NULL ? origin : only;
    }
    return only;
}

/* The document that stands for a missing SCENARIO. */
static enum exit_status load_default(const struct load_request *load, struct arena *arena,
                                     struct loaded *loaded)
{
    const bool is_chosen = sets(load, "algorithm") || sets(load, "system");
    const struct plugin_origin *only = only_added_algorithm();
    if (!is_chosen && only == NULL)
        return cli_fail(EXIT_USAGE,
                        "say what to test: --node, one --program or --plugin, a SCENARIO, --set "
                        "algorithm=NAME, or --set system=NAME");
    const uint32_t nodes
        = only != NULL && only->fixed_nodes != 0 ? only->fixed_nodes : TARGET_NODES_MIN;
    const char *text
        = arena_format(arena, "duration: 1s\ncluster: {nodes: %u}\n%s%s\n", nodes,
                       is_chosen ? "" : "algorithm: ", is_chosen ? "" : only->algorithm.name);
    loaded->source = (struct source){"fuzz", text, strlen(text)};
    return load_open(loaded);
}

/* Only the first test may replace a file, that of -o. A device or a pipe takes all tests. */
static bool uses_output(const struct fuzz_request *request, uint32_t earlier_tests)
{
    struct stat status;
    return request->output != NULL
           && (earlier_tests == 0
               || (stat(request->output, &status) == 0 && !S_ISREG(status.st_mode)));
}

/* The file for the next test. */
static const char *next_output(struct arena *arena, const struct fuzz_request *request,
                               const struct scenario *s, uint32_t earlier_tests)
{
    const bool may_replace = uses_output(request, earlier_tests);
    assertion_saves_with(may_replace ? finding_save : finding_save_new);
    if (may_replace)
        return request->output;
    const char *first = request->output != NULL
                            ? request->output
                            : arena_format(arena, "%s-bug.yaml", s->algorithm->name);
    const char *dot = strrchr(first, '.'), *path = first;
    const char *ending = dot != NULL && strchr(dot, '/') == NULL ? dot : first + strlen(first);
    for (unsigned i = 2; output_exists(path) || claims_include(path); i++)
        path = arena_format(arena, "%.*s-%u%s", (int) (ending - first), first, i, ending);
    return path;
}

/* Most searches write nothing, so they may run in a read-only folder. */
static void check_default_output(const char *path)
{
    struct failure failure = {0};
    if (!output_check(path, &failure))
        (void) cli_say("warning: %s; a regression test will be printed instead",
                       failure_text(&failure));
    failure_clear(&failure);
}

/* ---- The search ------------------------------------------------------------------------------ */

static bool write_junit(const char *path, const struct fuzz_result *result, struct failure *failure)
{
    struct output out;
    if (path == NULL)
        return true;
    if (!output_open(&out, path, OUTPUT_JUNIT, failure))
        return false;
    fuzz_write_junit(result, out.file);
    return output_close(&out, true, failure);
}

/* Prints a test that is in no file. Returns the status for that, or else `status`. */
static enum exit_status print_unsaved(const struct fuzz_request *request, const struct finding *f,
                                      enum exit_status status)
{
    if (!f->unsaved.set)
        return status;
    (void) cli_say("%s", failure_text(&f->unsaved));
    fprintf(request->json ? stderr : stdout, "---\n%s", f->text);
    return f->unsaved.user ? EXIT_USAGE : EXIT_MACHINE;
}

static enum exit_status report(const struct fuzz_request *request, const struct fuzz_result *result)
{
    const struct coverage_of_runs *done = &result->search.done;
    struct failure failure = {0};
    if (request->json)
        fuzz_put_json(result);
    else
        fuzz_tell(result, request->quiet);
    enum exit_status unsaved = print_unsaved(request, &result->failed_start, EXIT_WELL);
    unsaved = print_unsaved(request, &result->unsupported, unsaved);
    for (uint32_t i = 0; i < result->bug_count; i++)
        unsaved = print_unsaved(request, &result->bugs[i], unsaved);
    if (!write_junit(request->junit, result, &failure))
        return cli_fail_with(&failure);
    if (unsaved != EXIT_WELL)
        return unsaved;
    (void) fflush(stdout);
    if (result->interrupted)
        (void) cli_say("interrupted after %s", phrase_counted(done->runs, "run").text);
    if (result->bug_count > 0)
        return EXIT_FAILED;
    static const char other_line[]
        = ". If a successor prints another line than the first leader, add a pattern `leads` for "
          "it to the server file; with --node, remove that file, and name a part that both lines "
          "have with --leads 'LEADER TEXT'";
    const struct target *t = result->search.target;
    const bool should_fail_over = !facts_of(t->base->algorithm)->holds_one_election;
    if (should_fail_over && t->lacks_failover && t->is_measured && !result->interrupted)
        return cli_fail(EXIT_USAGE,
                        "%sno node replaced a crashed leader within 5 min; if that is "
                        "right with these settings, declare the election timeout as `patience`%s",
                        t->kind >= TARGET_SERVER ? "according to the log, " : "",
                        t->kind >= TARGET_SERVER && !t->has_successor ? other_line : "");
    const char *untested = result->interrupted ? NULL : verdict_why_untested(result);
    return untested != NULL ? cli_fail(EXIT_FAILED, "%s", untested) : EXIT_WELL;
}

struct fuzzing {
    const struct fuzz_request *request;
    struct arena *arena;
    struct target target;
    struct fuzz_result result;
    struct failure failure;
    uint64_t signatures[TEST_COUNT + 2];
    uint32_t file_count;
    bool is_verbose;
};

/* Makes *f a finding of the suspect, unless an earlier one is the same failure. */
static bool make_finding(struct fuzzing *z, struct suspect suspect, struct finding *f)
{
    struct fuzz_result *r = &z->result;
    bool is_new = suspect.text != NULL && !(suspect.is_warning && interrupt_came());
    for (uint32_t i = 0; i < r->bug_count; i++)
        is_new &= !suspect_equals(&suspect, &r->bugs[i].suspect);
    if (!is_new)
        return true;
    bool good;
    /* Other searches in the same folder, such as shards, can take a name at any time. */
    do {
        failure_clear(&f->unsaved);
        *f = (struct finding){suspect, .may_replace = uses_output(z->request, z->file_count)};
        good = finding_make(f, z->arena, &r->search, &z->failure);
        z->target.file = next_output(z->arena, z->request, z->target.base, z->file_count + 1);
    } while (f->is_name_taken);
    z->file_count++;
    if (good && !suspect.is_warning)
        z->signatures[r->bug_count++] = suspect.signature;
    if (!good)
        failure_clear(&f->unsaved);
    r->search.known_count = r->bug_count;
    progress_end(z->target.progress);
    if (good && !suspect.is_warning && !z->request->json)
        fuzz_tell_bug(f, z->request->quiet);
    return good;
}

static bool add_finding(struct fuzzing *z, struct suspect suspect)
{
    return make_finding(z, suspect, &z->result.bugs[z->result.bug_count]);
}

static bool check_up(struct fuzzing *z)
{
    struct checkup *c = &z->result.checkup;
    for (enum checkup_test test = 0; test < TEST_COUNT && !interrupt_came(); test++) {
        if (!checkup_run_next(c, &z->failure))
            return false;
        progress_end(z->target.progress);
        if (z->is_verbose && c->row_count > test)
            fuzz_tell_row(c);
    }
    checkup_conclude(c);
    for (uint32_t i = 0; i < TEST_COUNT; i++)
        if (checkup_simplest[i] < c->row_count
            && !add_finding(z, c->rows[checkup_simplest[i]].failed))
            return false;
    /* The calibration restarts nodes, which code that stores nothing need not survive. */
    return !target_can(&z->target, CAN_RESTART) || add_finding(z, z->target.illegal_probe);
}

static bool find_bugs(struct fuzzing *z)
{
    struct search *s = &z->result.search;
    s->runs = s->has_budget ? search_default_runs(&z->target) : z->request->runs;
    if (!target_calibrate(&z->target, &z->failure)) {
        if (z->target.failed_probe.text == NULL)
            return false;
        failure_clear(&z->failure);
        return add_finding(z, z->target.failed_probe);
    }
    interrupt_catch();
    if (z->is_verbose)
        fuzz_tell_plan(&z->target);
    if (s->shard == 0 && !check_up(z))
        return false;
    s->runs = s->has_budget ? search_default_runs(&z->target) : s->runs;
    if (z->is_verbose && !interrupt_came())
        fuzz_tell_search(s);
    const struct coverage_of_runs *done = &s->done;
    struct fuzz_result *r = &z->result;
    return search_run(s, &z->failure) && add_finding(z, search_suspect(z->arena, s, &done->failed))
           && (done->failed.exists
               || make_finding(z, search_suspect(z->arena, s, &done->failed_start),
                               &r->failed_start))
           && make_finding(z, search_suspect(z->arena, s, &done->unsupported), &r->unsupported);
}

static enum exit_status fuzz_scenario(const struct fuzz_request *request, const struct plan *plan,
                                      const struct scenario *base, struct arena *arena,
                                      bool *has_bug)
{
    struct fuzzing z = {request, arena, .is_verbose = !request->json && !request->quiet};
    struct fuzz_result *r = &z.result;
    struct progress progress = {seconds_now(), .hidden = request->quiet}; /* also in a log file */
    const char *file = next_output(arena, request, base, 0);
    r->checkup = (struct checkup){&z.target, request->seed, .jobs = request->jobs};
    r->search = (struct search){.target = &z.target,
                                .seed = request->seed,
                                .shard = plan->shard,
                                .shard_count = plan->shard_count,
                                .known = z.signatures,
                                .has_budget = request->runs == 0,
                                .jobs = request->jobs};
    if (request->output == NULL)
        check_default_output(file);
    assertion_start_catching();
    bool good = target_open(&z.target, base, file, request->plan.load.path != NULL, &z.failure);
    z.target.progress = &progress;
    progress_set_current(&progress);
    good = good && find_bugs(&z);
    progress_set_current(NULL);
    progress_end(&progress);
    *has_bug = r->bug_count > 0;
    r->interrupted = interrupt_came();
    r->seconds = seconds_now() - progress.begun;
    enum exit_status status = good || r->bug_count > 0 ? report(request, r) : EXIT_WELL;
    if (!good)
        status = cli_fail_with(&z.failure);
    for (uint32_t i = 0; i < r->bug_count; i++)
        failure_clear(&r->bugs[i].unsaved);
    failure_clear(&r->failed_start.unsaved);
    failure_clear(&r->unsupported.unsaved);
    target_close(&z.target);
    return status;
}

enum exit_status fuzz_code(const struct fuzz_request *request, bool *has_bug)
{
    const struct load_request *load = &request->plan.load;
    struct arena arena = {0};
    struct loaded loaded = {0};
    struct plan plan = {0};
    struct scenario *base = NULL;
    enum exit_status status = plan_choose_shard(&request->plan, &plan);
    if (status == EXIT_WELL)
        status = load->path != NULL ? load_document(load->path, &loaded)
                                    : load_default(load, &arena, &loaded);
    if (status == EXIT_WELL)
        base = load_scenario(load, &loaded, load->variant, NULL, 0, &status);
    if (base != NULL && load->path != NULL)
        (void) warnings_report_if_strict(load, &loaded, &base, 1);
    if (base != NULL)
        status = fuzz_scenario(request, &plan, base, &arena, has_bug);
    scenario_free(base);
    load_free(&loaded);
    arena_free(&arena);
    return status;
}
