#include "analysis/plot/timeline_command.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/base/output.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/explain/violation/explain.h"
#include "analysis/plot/gnuplot.h"
#include "analysis/plot/setup.h"
#include "analysis/plot/sheet.h"
#include "analysis/plot/timeline.h"
#include "analysis/runner/load.h"
#include "analysis/runner/run_one.h"
#include "analysis/runner/stored_repeat.h"
#include "analysis/variants/captions.h"
#include "analysis/variants/short_names.h"
#include "scenarios/language/text/units.h"

#define STEPS_WITHIN (60 * SECOND) /* earlier steps would make the last ones too narrow to see */
#define CHAIN_RECORDS_MAX (TIMELINE_RECORDS_MAX / 25)
#define SUBTITLE_WIDTH 84.0 /* in em */
#define SUBTITLE_LINES 3u   /* of each sentence */

static bool read_instant(const char *option, const char *text, sim_ns *at, struct failure *failure)
{
    const char *why = NULL;
    if (text == NULL || read_duration(text, strlen(text), at, &why))
        return true;
    return failure_set_user(failure, "%s %s: %s", option, text, why);
}

/* The time window from the first step of a violation's causal chain to the violation. */
static bool around_violation(const struct timeline_request *request,
                             const struct run_record *record, struct timeline *t,
                             struct failure *failure)
{
    struct violation_explained explained;
    if (!violation_explain(record, request->violation != NULL ? *request->violation : 1, &explained,
                           failure))
        return false;
    const sim_ns at = explained.row->at;
    sim_ns begin = at;
    for (uint32_t i = explained.step_count; i-- > 0 && at - explained.steps[i].at <= STEPS_WITHIN;)
        begin = explained.steps[i].at;
    const sim_ns margin = (at - begin) / 4 + 20 * MILLISECOND;
    t->from = begin > margin ? begin - margin : 0;
    t->to = sim_add(at, margin);
    return true;
}

/* The whole chain, unless it is too long for a picture: then its end. */
static void around_steps(const struct run_result *r, struct timeline *t)
{
    t->to = r->ended_at;
    t->from = r->records <= CHAIN_RECORDS_MAX
                  ? 0
                  : r->ended_at - r->ended_at / (sim_ns) (r->records / CHAIN_RECORDS_MAX + 1) - 1;
}

static bool choose_window(const struct timeline_request *request, const struct run_record *record,
                          struct timeline *t, struct failure *failure)
{
    const struct run_result *result = &record->result;
    bool whole = request->from != NULL && request->to != NULL;
    bool broken
        = request->violation != NULL || (request->election == 0 && run_record_broken(record) > 0);
    sim_ns *from = &t->from, *to = &t->to;
    if (result->step_count > 0 && request->election == 0 && request->violation == NULL)
        around_steps(result, t);
    else if (result->election_count == 0 && request->election == 0 && !broken)
        *to = result->ended_at;
    else if (!whole
             && !(broken ? around_violation(request, record, t, failure)
                         : timeline_choose_election(t, record, request->election, failure)))
        return false;
    if (request->from != NULL || request->to != NULL)
        t->focus = (struct sim_range){0, 0};
    t->may_end_early &= request->to == NULL;
    if (!read_instant("--from", request->from, from, failure)
        || !read_instant("--to", request->to, to, failure))
        return false;
    if (*from >= *to)
        return failure_set_user(failure, "the time window is empty: --from must be before --to");
    if (*from >= result->ended_at)
        return failure_set_user(failure, "the time window begins after the end of the run at %s",
                                phrase_instant(result->ended_at).text);
    if (*to > result->ended_at)
        *to = result->ended_at;
    if (request->format == TIMELINE_SVG || request->format == TIMELINE_PNG
        || request->format == TIMELINE_PDF)
        timeline_for_picture(t, result);
    return true;
}

static const char *title_of(struct arena *arena, const struct scenario *s, uint64_t seed)
{
    const char *design = *s->system != '\0' ? s->system : s->algorithm->name;
    const char *variant = name_in_words(arena, caption_variant(arena, s->variant), design);
    return arena_format(arena, "%s%s%s, seed %" PRIu64, s->title, *variant != '\0' ? ", " : "",
                        variant, seed);
}

static void add_subtitle(struct timeline *t, struct arena *arena)
{
    const struct setup setup = setup_of_scenario(arena, t->scenario);
    const char *const sentences[] = {setup.faults, setup.facts};
    const char **all = NULL;
    for (size_t i = 0; i < sizeof sentences / sizeof *sentences; i++) {
        const struct lines lines
            = letters_wrap(sentences[i], SUBTITLE_WIDTH, SUBTITLE_LINES, false);
        for (unsigned k = 0; k < lines.count; k++)
            ARRAY_APPEND(arena, all, t->subtitle_count,
                         arena_format(arena, "%.*s%s", (int) lines.all[k].length, lines.all[k].text,
                                      lines.cut && k + 1 == lines.count ? "…" : ""));
    }
    t->subtitle = all;
}

static bool write_with_gnuplot(FILE *out, const struct painter *painter, const struct timeline *t,
                               const struct run_record *record, struct failure *failure)
{
    struct arena arena = {0};
    struct builder b;
    timeline_paint(builder_open(&b, &arena), painter, t, record);
    const char *program = builder_close(&b);
    const enum canvas_medium medium = painter == &pdf_painter ? MEDIUM_PDF : MEDIUM_PNG;
    const bool good = gnuplot_draw(program, b.size, medium, out, failure);
    arena_free(&arena);
    return good;
}

static bool write(const struct timeline_request *request, const struct timeline *t,
                  const struct run_record *record, struct failure *failure)
{
    const char *path = request->output != NULL ? request->output : "-";
    struct output out = {0};
    if (!output_open(&out, path, t->is_picture ? OUTPUT_PICTURE : OUTPUT_TRACE, failure))
        return false;
    bool good = true;
    if (request->format == TIMELINE_SVG)
        timeline_paint(out.file, &svg_painter, t, record);
    else if (request->format == TIMELINE_PNG)
        good = write_with_gnuplot(out.file, &png_painter, t, record, failure);
    else if (request->format == TIMELINE_PDF)
        good = write_with_gnuplot(out.file, &pdf_painter, t, record, failure);
    else if (request->format == TIMELINE_PERFETTO)
        timeline_write_perfetto(out.file, t, record);
    else if (request->format == TIMELINE_SHIVIZ)
        timeline_write_shiviz(out.file, t);
    else
        timeline_write_text(out.file, t, record);
    return output_close(&out, good, failure) && good;
}

/* Finds the time window in the first run, and repeats that to gather the window's events. */
static enum exit_status draw(const struct timeline_request *request,
                             const struct scenario *scenario, const struct run_record *first,
                             uint64_t events_max)
{
    struct failure failure = {0};
    struct run_record second = {0};
    struct timeline t = {.scenario = scenario};
    struct observer observer = timeline_observer(&t);
    struct arena arena = {0};
    t.title = title_of(&arena, scenario, first->result.seed);
    add_subtitle(&t, &arena);
    bool drawn = choose_window(request, first, &t, &failure)
                 && run_once(scenario, first->result.seed, events_max, &observer, &second, &failure)
                 && timeline_gathered(&t, &failure) && write(request, &t, &second, &failure);
    timeline_clear(&t);
    arena_free(&arena);
    run_record_free(&second);
    return drawn ? EXIT_WELL : cli_fail_with(&failure);
}

static enum exit_status draw_stored(const struct timeline_request *request)
{
    struct loaded_run stored;
    struct run_record first;
    enum exit_status status = stored_repeat(&request->load, &stored, &first);
    if (status == EXIT_WELL)
        status = draw(request, stored.scenario, &first, load_stored_events_max(&stored));
    run_record_free(&first);
    load_stored_free(&stored);
    return status;
}

static enum exit_status draw_scenario(const struct timeline_request *request)
{
    struct failure failure = {0};
    struct run_record first = {0};
    struct loaded loaded;
    enum exit_status status;
    struct scenario *scenario = load_asked(&request->load, &loaded, &status);
    if (scenario != NULL) {
        const uint64_t seed = load_seed(&request->load, scenario);
        status = run_once(scenario, seed, EVENTS_MAX_DEFAULT, NULL, &first, &failure)
                     ? draw(request, scenario, &first, EVENTS_MAX_DEFAULT)
                     : cli_fail_with(&failure);
    }
    run_record_free(&first);
    scenario_free(scenario);
    load_free(&loaded);
    return status;
}

enum exit_status timeline_draw(const struct timeline_request *request)
{
    struct failure failure = {0};
    if (request->format != TIMELINE_TEXT && output_choose(request->output, &failure) == NULL)
        return cli_fail_with(&failure);
    return request->load.run != NULL ? draw_stored(request) : draw_scenario(request);
}
