#include "analysis/runner/stored_repeat.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/build.h"
#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/base/shell.h"
#include "analysis/record/origins.h"
#include "analysis/runner/agreement.h"
#include "analysis/store/inputs.h"
#include "analysis/store/read/runs.h"
#include "analysis/store/stored_host_files.h"

bool stored_repeat_is_of_this_build(const struct stored_run *run)
{
    return strcmp(run->version, CONCLAVE_VERSION) == 0 && strcmp(run->build, build_digest) == 0;
}

/* ---- What has changed since the run ---------------------------------------------------------- */

struct search {
    struct loaded_run *stored;
    struct arena *arena;
    const char *reason; /* NULL: none yet */
    FILE *details;
};

static void add_reason(struct search *s, const char *clause)
{
    s->reason = s->reason == NULL ? clause : arena_format(s->arena, "%s; %s", s->reason, clause);
}

/* A newer file of a system can have other defaults or other formulas. */
static bool find_changed_system(struct search *s, struct database *d, struct failure *failure)
{
    const struct scenario *now = s->stored->scenario;
    if (*now->system == '\0')
        return true;
    const char *changes = "", *settings = settings_text(s->arena, now);
    struct selection row = select_changed_settings(d, s->stored->id, settings, &changes, failure);
    if (selection_next(&row) && *changes != '\0')
        add_reason(
            s, arena_format(s->arena, "the system `%s` has changed (%s)", now->system, changes));
    return selection_close(&row);
}

static void find_changed_inputs(struct search *s, const struct scenario *now)
{
    const char *before = s->stored->original.run.inputs, *inputs = inputs_text(s->arena, now);
    const char *name = now->algorithm->name, *digest = plugin_digest(name);
    if (*before == '\0' || strcmp(inputs, before) == 0) /* early versions stored no digests */
        return;
    fprintf(s->details,
            "  the run used other files of samples or plug-ins than now\n"
            "  stored: %s\n  now:    %s\n",
            before, inputs);
    if (digest != NULL && strstr(before, digest) == NULL)
        add_reason(s, arena_format(s->arena, "the %s `%s` has changed",
                                   plugin_is_program(name) ? "program" : "plug-in", name));
    else if (s->reason == NULL) /* the file of a system is an input, too */
        add_reason(s, "a file that the scenario uses has changed");
}

static void find_changed_host_files(struct search *s, struct database *d)
{
    struct builder b;
    stored_host_files_compare(d, builder_open(&b, s->arena));
    const char *lines = builder_close(&b);
    fputs(lines, s->details);
    if (*lines != '\0')
        add_reason(s, "the files that the server reads have changed");
}

static void find_changed_version(struct search *s, const struct agreement *a)
{
    const struct stored_run *run = a->stored;
    if (strcmp(run->version, CONCLAVE_VERSION) != 0)
        add_reason(s, arena_format(s->arena, "version %s stored it", run->version));
    else if (!stored_repeat_is_of_this_build(run))
        add_reason(s, "another build of this version stored it");
}

static bool find_reason(struct search *s, const struct agreement *a, struct database *d,
                        bool has_same_hash, struct failure *failure)
{
    if (!find_changed_system(s, d, failure))
        return false;
    find_changed_inputs(s, a->now->scenario);
    find_changed_host_files(s, d);
    find_changed_version(s, a);
    if (s->reason != NULL)
        return true;
    if (has_same_hash)
        add_reason(s, "rows of the database were changed");
    else if (plugin_file_of_scenario(a->now->scenario) != NULL)
        add_reason(s, "code that it loads has changed, or is not deterministic");
    else
        add_reason(s, "Conclave cannot tell why, because the build and the inputs are the same");
    return true;
}

static const char *versions_text(struct arena *arena, const struct agreement *a)
{
    if (strcmp(a->stored->version, CONCLAVE_VERSION) == 0)
        return "";
    return arena_format(arena, STORED_REPEAT_USE_VERSION, a->stored->version);
}

/* ---- Repeating ------------------------------------------------------------------------------- */

/* Runs of another build are compared without the trace hash: builds may compute it differently. */
bool stored_repeat_compare(struct loaded_run *stored, const struct run_record *record, bool quiet,
                           struct failure *failure)
{
    if (stored->is_changed)
        return true;
    struct stored_run *run = &stored->original.run;
    struct stored_comparison *c = &stored->comparison;
    const struct agreement a = {run, stored->id, record, quiet};
    const struct phrase hash = phrase_format("%016" PRIx64, run_record_hash(record));
    const bool has_same_hash = strcmp(hash.text, run->trace_hash) == 0;
    struct builder details;
    struct search s = {stored, &run->arena, .details = builder_open(&details, &run->arena)};
    struct database *d = database_open(stored->path, failure);
    bool good = d != NULL && agreement_check(&a, d, s.details, &c->rows_agree, failure);
    c->differs = !c->rows_agree || (stored_repeat_is_of_this_build(run) && !has_same_hash);
    c->counts_agree = (int64_t) record->result.events == run->events
                      && (int64_t) record->result.messages == run->messages;
    good = good && (!c->differs || find_reason(&s, &a, d, has_same_hash, failure));
    database_close(d);
    c->reason = s.reason;
    c->details = builder_close(&details);
    c->versions = versions_text(&run->arena, &a);
    c->is_known = true;
    return good;
}

static bool simulate(const struct loaded_run *stored, struct stored_repeat how,
                     struct run_record *record, struct failure *failure)
{
    const uint64_t events_max = load_stored_events_max(stored);
    if (!how.takes_any_end)
        return run_once(stored->scenario, stored->seed, events_max, how.observer, record, failure);
    struct worker *worker
        = worker_create(stored->scenario, MEMORY_MAX_DEFAULT, how.observer, how.observer != NULL);
    const bool ran = worker != NULL && worker_run(worker, stored->seed, events_max, record);
    worker_free(worker);
    return ran || run_failed(failure);
}

enum exit_status stored_repeat(const struct load_request *request, struct stored_repeat how,
                               struct loaded_run *stored, struct run_record *record)
{
    struct failure failure = {0};
    *record = (struct run_record){0};
    const enum exit_status status = load_stored_asked(request, stored);
    if (status != EXIT_WELL)
        return status;
    if (how.scenario != NULL)
        *how.scenario = stored->scenario;
    const bool good = simulate(stored, how, record, &failure)
                      && stored_repeat_compare(stored, record, how.quiet, &failure);
    return good ? EXIT_WELL : cli_fail_with(&failure);
}

/* ---- Telling --------------------------------------------------------------------------------- */

void stored_repeat_warn(FILE *out, const struct loaded_run *stored, const char *after)
{
    if (!stored->comparison.differs)
        return;
    fprintf(out,
            "Repeated now, run %" PRId64
            " differs from the stored run: %s. For details: conclave replay",
            stored->id, stored->comparison.reason);
    shell_put_path(out, stored->path);
    fprintf(out, " %" PRId64, stored->id);
    plugin_put_options(out, stored->scenario);
    fprintf(out, "\n%s%s", stored->comparison.versions, after);
}

void stored_repeat_put_json(struct json *j, const struct scenario *scenario)
{
    const struct loaded_run *stored = load_stored_of(scenario);
    if (stored == NULL || !stored->comparison.is_known)
        return;
    json_begin(j, "stored_run", '{');
    json_number(j, "id", stored->id);
    json_text(j, "version", stored->original.run.version);
    json_bool(j, "differs", stored->comparison.differs);
    json_text(j, "reason", stored->comparison.reason);
    json_end(j, '}');
}
