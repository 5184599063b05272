#include "analysis/runner/stored_text.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/build.h"
#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/record/origins.h"
#include "analysis/runner/agreement.h"
#include "analysis/store/inputs.h"
#include "analysis/store/read/runs.h"
#include "analysis/store/stored_host_files.h"
#include "sim/assert.h"

bool stored_text_is_of_this_build(const struct stored_run *run)
{
    return strcmp(run->version, CONCLAVE_VERSION) == 0 && strcmp(run->build, build_digest) == 0;
}

/* ---- What has changed since the run ---------------------------------------------------------- */

struct search {
    const struct stored_scenario *stored;
    const struct scenario *now;
    struct arena *arena;
    const char *reason; /* NULL: none yet */
    FILE *details;
};

static void add_reason(struct search *s, const char *clause)
{
    s->reason = s->reason == NULL ? clause : arena_format(s->arena, "%s; %s", s->reason, clause);
}

/* A default can change, and so can the file of a system. */
static bool find_changed_settings(struct search *s, struct database *d, struct failure *failure)
{
    const char *changes = "", *settings = settings_text(s->arena, s->now), *system = s->now->system;
    struct selection row = select_changed_settings(d, s->stored->id, settings, &changes, failure);
    if (selection_next(&row) && *changes != '\0')
        add_reason(s, *system == '\0' ? arena_format(s->arena, "%s", changes)
                                      : arena_format(s->arena, "the system `%s` has changed (%s)",
                                                     system, changes));
    return selection_close(&row);
}

static void find_changed_inputs(struct search *s)
{
    const struct scenario *now = s->now;
    const char *before = s->stored->run.inputs, *inputs = inputs_text(s->arena, now);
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

static void find_changed_version(struct search *s)
{
    const struct stored_run *run = &s->stored->run;
    if (strcmp(run->version, CONCLAVE_VERSION) != 0)
        add_reason(s, arena_format(s->arena, "version %s stored it", run->version));
    else if (!stored_text_is_of_this_build(run))
        add_reason(s, "another build of this version stored it");
}

static bool find_reason(struct search *s, struct database *d, bool has_same_hash,
                        struct failure *failure)
{
    if (!find_changed_settings(s, d, failure))
        return false;
    find_changed_inputs(s);
    find_changed_host_files(s, d);
    find_changed_version(s);
    if (s->reason != NULL)
        return true;
    if (has_same_hash)
        add_reason(s, "rows of the database were changed");
    else if (plugin_file_of_scenario(s->now) != NULL)
        add_reason(s, "code that it loads has changed, or is not deterministic");
    else
        add_reason(s, "Conclave cannot tell why, because the build and the inputs are the same");
    return true;
}

/* ---- The rule -------------------------------------------------------------------------------- */

/* Runs of another build are compared without the trace hash: builds may compute it differently. */
bool stored_text_compare(struct database *d, struct stored_scenario *stored,
                         const struct run_record *record, bool quiet, struct stored_comparison *c,
                         struct failure *failure)
{
    struct stored_run *run = &stored->run;
    const struct agreement a = {run, stored->id, record, quiet};
    const bool has_same_hash
        = !record->result.lacks_hash
          && strcmp(phrase_format("%016" PRIx64, run_record_hash(record)).text, run->trace_hash)
                 == 0;
    struct builder details;
    struct search s
        = {stored, record->scenario, &run->arena, .details = builder_open(&details, &run->arena)};
    bool good = agreement_check(&a, d, s.details, &c->rows_agree, failure);
    c->differs = !c->rows_agree || (stored_text_is_of_this_build(run) && !has_same_hash);
    good = good && (!c->differs || find_reason(&s, d, has_same_hash, failure));
    c->reason = s.reason;
    c->details = builder_close(&details);
    c->is_known = true;
    return good;
}

static bool simulate(const struct stored_run *run, const struct scenario *scenario,
                     const struct worker_options *options, struct run_record *record,
                     struct failure *failure)
{
    struct worker *worker = worker_create_with(scenario, options);
    const bool ran
        = worker != NULL && worker_run(worker, run->seed, load_stored_event_limit(run), record);
    worker_free(worker);
    return ran || run_failed(failure);
}

bool stored_text_simulate(const struct stored_run *run, const struct scenario *scenario,
                          const struct observer *observer, struct run_record *record,
                          struct failure *failure)
{
    const struct worker_options options
        = {MEMORY_MAX_DEFAULT, observer, .observer_count = observer != NULL};
    return simulate(run, scenario, &options, record, failure);
}

/* ---- Rebuilding ------------------------------------------------------------------------------ */

enum repetition { NOT_REPEATED, REPEATED_ALIKE, REPEATED_OTHERWISE };

/* A report asks about the same runs for each of its plots, so the database remembers the answer. */
static bool repeat_once(struct database *d, struct stored_scenario *stored, bool *differs,
                        struct failure *failure)
{
    uint32_t *known
        = &distinct_entry(database_repeated_runs(d), &stored->id, sizeof stored->id)->value;
    bool good = true;
    if (*known == NOT_REPEATED) {
        struct run_record record = {0};
        struct stored_comparison c = {0};
        const struct worker_options options = {MEMORY_MAX_DEFAULT, .without_hash = true};
        good = simulate(&stored->run, stored->scenario, &options, &record, failure)
               && stored_text_compare(d, stored, &record, true, &c, failure);
        if (good)
            *known = c.differs ? REPEATED_OTHERWISE : REPEATED_ALIKE;
        run_record_free(&record);
    }
    *differs = *known == REPEATED_OTHERWISE;
    return good;
}

/* Why the run cannot even be tried; or NULL. */
static const char *find_obstacle(struct stored_scenario *stored)
{
    struct stored_run *run = &stored->run;
    if (load_stored_lacks_algorithm(run))
        return arena_format(&run->arena, "it needs `%s` from --plugin or --program",
                            run->algorithm);
    if (stored->scenario == NULL || stored->has_stand_ins)
        return "its scenario has errors now, or lacks a file";
    return NULL;
}

static bool find_doubt(struct database *d, struct stored_scenario *stored, struct failure *failure)
{
    struct arena *arena = &stored->run.arena;
    struct builder details;
    struct search s = {stored, stored->scenario, arena, .reason = find_obstacle(stored)};
    if (s.reason != NULL) {
        find_changed_version(&s);
        stored->doubt
            = arena_format(arena, "Run %" PRId64 " cannot be repeated: %s.", stored->id, s.reason);
        return true;
    }
    bool differs;
    if (!repeat_once(d, stored, &differs, failure))
        return false;
    if (!differs)
        return true;
    s.details = builder_open(&details, arena);
    const bool good = find_reason(&s, d, false, failure);
    (void) builder_close(&details);
    if (good)
        stored->doubt = arena_format(arena, STORED_TEXT_DIFFERS, stored->id, s.reason);
    return good;
}

bool stored_text_rebuild(struct database *d, int64_t run, struct rebuilding how,
                         struct stored_scenario *stored, struct failure *failure)
{
    sim_assert(how.seed == NULL);
    if (!stored_scenario_rebuild(d, run, how, stored, failure))
        return false;
    if (stored_text_is_of_this_build(&stored->run) || database_is_observed(d))
        return true;
    const bool good = find_doubt(d, stored, failure);
    if (!good || stored->doubt != NULL) {
        scenario_free(stored->scenario);
        stored->scenario = NULL;
        stored->has_stand_ins = false;
    }
    return good;
}
