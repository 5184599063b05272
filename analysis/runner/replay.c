#include "analysis/runner/replay.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/build.h"
#include "analysis/base/output.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/runner/stored_repeat.h"
#include "analysis/runner/stored_text.h"
#include "analysis/runner/summary/trace_text.h"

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

static void print_agreement(const struct replay_request *request, const struct stored_run *run,
                            const char *hash, const struct run_result *now)
{
    if (stored_text_is_of_this_build(run)) {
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

static void print_difference(const struct loaded_run *stored, const char *hash,
                             const struct run_result *now)
{
    const struct stored_comparison *c = &stored->comparison;
    text_printf("run %" PRId64 " differs: %s\n%s", stored->id, c->reason, c->details);
    if (c->rows_agree)
        text_line(
            "  leaders, elections, faults and metrics agree, but single messages or timers differ");
    if (strcmp(hash, stored->original.run.trace_hash) == 0)
        text_line("  the trace is the same; only results that are computed from it differ");
    print_both(&stored->original.run, hash, now);
    if (strcmp(stored->original.run.version, CONCLAVE_VERSION) != 0)
        text_printf(STORED_REPEAT_USE_VERSION, stored->original.run.version);
}

static enum exit_status print_result(const struct replay_request *request,
                                     const struct loaded_run *stored, const struct run_record *now)
{
    const struct phrase hash = phrase_format("%016" PRIx64, run_record_hash(now));
    if (stored->comparison.differs) {
        print_difference(stored, hash.text, &now->result);
        return EXIT_FAILED;
    }
    fputs(stored->comparison.details, text_out());
    if (!request->quiet)
        print_agreement(request, &stored->original.run, hash.text, &now->result);
    return EXIT_WELL;
}

enum exit_status replay_run(const struct replay_request *request)
{
    struct failure failure = {0};
    struct output file = {0};
    const bool traced = request->trace != NULL;
    if (traced && !output_open(&file, request->trace, OUTPUT_TRACE, &failure))
        return cli_fail_with(&failure);
    struct loaded_run stored;
    struct run_record record;
    struct trace_text trace = {.out = file.file};
    const struct observer observer = trace_text_observer(&trace);
    const struct stored_repeat how = {traced ? &observer : NULL, &trace.scenario, request->quiet};
    enum exit_status status = stored_repeat_try(request->db, request->id, how, &stored, &record);
    const bool has_run = status == EXIT_WELL;
    if (has_run)
        status = print_result(request, &stored, &record);
    if (traced && !output_close(&file, has_run, &failure))
        status = cli_fail_with(&failure);
    run_record_free(&record);
    load_stored_free(&stored);
    return status;
}
