#include "analysis/runner/replay.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/build.h"
#include "analysis/base/output.h"
#include "analysis/base/text.h"
#include "analysis/runner/agreement.h"
#include "analysis/runner/load_stored.h"
#include "analysis/runner/run_one.h"
#include "analysis/runner/summary/trace_text.h"
#include "analysis/store/inputs.h"
#include "analysis/store/stored_host_files.h"

/* ---- The result as text ---------------------------------------------------------------------- */

static bool is_of_this_build(const struct stored_run *run)
{
    return strcmp(run->version, CONCLAVE_VERSION) == 0 && strcmp(run->build, build_digest) == 0;
}

static void print_both(const struct stored_run *run, const char *hash, const struct run_result *now)
{
    text_printf("  stored: trace hash %s, %" PRId64 " events, %" PRId64
                " messages, by version %s%s%s\n",
                run->trace_hash, run->events, run->messages, run->version,
                *run->build == '\0' ? "" : "+", run->build);
    text_printf("  now:    trace hash %s, %" PRIu64 " events, %" PRIu64
                " messages, by version %s+%s\n",
                hash, now->events, now->messages, CONCLAVE_VERSION, build_digest);
}

/* Samples or a plug-in that changed explain a difference. */
static void print_inputs(const struct stored_run *run, const struct scenario *scenario)
{
    struct arena arena = {0};
    const char *inputs = inputs_text(&arena, scenario);
    if (!arena.failed && strcmp(inputs, run->inputs) != 0)
        text_printf("  the run used other files of samples or plug-ins than now\n"
                    "  stored: %s\n  now:    %s\n",
                    run->inputs, inputs);
    arena_free(&arena);
}

/* Runs of another build are compared without the trace hash: builds may compute it differently. */
static void print_agreement(const struct replay_request *request, const struct stored_run *run,
                            const char *hash, const struct run_result *now)
{
    if (is_of_this_build(run)) {
        text_printf("run %" PRId64 " is the same: trace hash %s, %" PRIu64 " events, %" PRIu64
                    " messages; all elections and metrics agree\n",
                    request->id, hash, now->events, now->messages);
        return;
    }
    text_printf("run %" PRId64
                " agrees: it has the same leaders, elections, faults and metrics as with version "
                "%s%s%s\n",
                request->id, run->version, *run->build == '\0' ? "" : "+", run->build);
    print_both(run, hash, now);
    if (strcmp(hash, run->trace_hash) != 0)
        text_line("  different builds can give the same run different trace hashes");
}

static enum exit_status print_difference(const struct replay_request *request,
                                         const struct stored_run *run, const char *hash,
                                         const struct run_result *now, bool agree)
{
    if (agree)
        text_line(
            "  leaders, elections, faults and metrics agree, but single messages or timers differ");
    if (strcmp(hash, run->trace_hash) == 0)
        text_line(is_of_this_build(run)
                      ? "  the trace is the same, but rows of the database were changed"
                      : "  the trace is the same; only results that are computed from it differ");
    text_printf("run %" PRId64 " differs\n", request->id);
    print_both(run, hash, now);
    return EXIT_FAILED;
}

static enum exit_status compare(const struct replay_request *request, const struct stored_run *run,
                                const struct run_record *again)
{
    const struct agreement agreement = {.stored = run,
                                        .id = request->id,
                                        .now = again,
                                        .version = CONCLAVE_VERSION,
                                        .changes = version_changes,
                                        .quiet = request->quiet};
    struct failure failure = {0};
    char hash[20];
    bool agree = false;
    (void) snprintf(hash, sizeof hash, "%016" PRIx64, run_record_hash(again));
    struct database *d = database_open(request->db, &failure);
    bool read = d != NULL && agreement_check(&agreement, d, text_out(), &agree, &failure);
    const bool differs = !agree || (is_of_this_build(run) && strcmp(hash, run->trace_hash) != 0);
    if (read && differs)
        stored_host_files_compare(d, text_out());
    database_close(d);
    if (!read)
        return cli_fail_with(&failure);
    if (differs) {
        print_inputs(run, again->scenario);
        return print_difference(request, run, hash, &again->result, agree);
    }
    if (!request->quiet)
        print_agreement(request, run, hash, &again->result);
    return EXIT_WELL;
}

/* ---- The repetition -------------------------------------------------------------------------- */

static enum exit_status run_again(const struct replay_request *request,
                                  const struct loaded_run *stored)
{
    struct failure failure = {0};
    struct output file = {0};
    bool traced = request->trace != NULL;
    if (traced && !output_open(&file, request->trace, &failure))
        return cli_fail_with(&failure);
    struct trace_text trace = {.out = file.file, .scenario = stored->scenario};
    struct observer observer = trace_text_observer(&trace);
    struct worker *worker = worker_create(stored->scenario, MEMORY_MAX_DEFAULT, &observer, traced);
    struct run_record record = {0};
    enum exit_status status
        = worker != NULL
                  && worker_run(worker, stored->run.seed, load_stored_events_max(stored), &record)
              ? compare(request, &stored->run, &record)
              : cli_fail(EXIT_MACHINE, "out of memory");
    if (traced && !output_close(&file, status <= EXIT_FAILED, &failure))
        status = cli_fail_with(&failure);
    run_record_free(&record);
    worker_free(worker);
    return status;
}

enum exit_status replay_run(const struct replay_request *request)
{
    struct loaded_run stored;
    enum exit_status status = load_stored(request->db, request->id, &stored);
    if (status == EXIT_WELL)
        status = load_stored_compare(request->db, request->id, &stored);
    if (status == EXIT_WELL)
        status = run_again(request, &stored);
    load_stored_free(&stored);
    return status;
}
