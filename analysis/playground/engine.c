#include "analysis/playground/engine.h"

#include <stdlib.h>

#include "analysis/base/builder.h"
#include "analysis/base/json.h"
#include "analysis/base/memory.h"
#include "analysis/explain/election/diff.h"
#include "analysis/explain/election/explain.h"
#include "analysis/explain/outage/refusals.h"
#include "analysis/plot/timeline.h"
#include "analysis/record/phrase_node.h"
#include "analysis/runner/summary/happenings.h"
#include "analysis/runner/summary/own_words.h"
#include "analysis/runner/summary/summary.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/variants.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/text/wording.h"
#include "scenarios/language/text/yaml.h"
#include "scenarios/language/warnings/warnings.h"
#include "sim/steps/step.h"

#define MEMORY_MAX (UINT64_C(512) << 20) /* of the simulated cluster */

struct playground {
    struct document *document;
    struct scenario *scenario; /* NULL after an error */
    struct diagnostics wrong;
    struct run_record record;
    struct endings endings;
    struct scene scene;
    uint64_t events_max;
};

static bool simulate(struct playground *p, uint64_t seed)
{
    scene_init(&p->scene, scenario_node_total(p->scenario));
    p->endings.scenario = p->scenario;
    const struct observer observers[] = {endings_observer(&p->endings), scene_observer(&p->scene)};
    struct worker *worker = worker_create(p->scenario, MEMORY_MAX, observers, 2);
    bool ran = worker != NULL && worker_run(worker, seed, p->events_max, &p->record);
    worker_free(worker);
    struct failure failure = {0};
    ran = ran && run_find_prognosis(&p->record, &failure);
    failure_clear(&failure);
    return ran;
}

/* A page has no files to read. False after a diagnostic. */
static bool stands_alone(const struct document *document, struct diagnostics *wrong)
{
    const struct yaml *key = NULL;
    if (yaml_find(document_tree(document), "extends", &key) == NULL)
        return true;
    diagnostics_add(wrong, key->source->name, key->line, key->column, NULL, 0,
                    "`conclave playground FILE` writes a page that contains the bases",
                    "this page cannot read the files that `extends` names");
    return false;
}

struct playground *playground_open(const struct playground_ask *ask)
{
    struct playground *p = memory_array(1, sizeof *p);
    p->events_max = ask->events_max;
    p->document = document_open(&ask->source, &p->wrong);
    if (p->document != NULL && stands_alone(p->document, &p->wrong))
        p->scenario = document_scenario(p->document, ask->variant, ask->override,
                                        ask->override_count, ask->seed, &p->wrong);
    if (p->scenario == NULL || simulate(p, ask->seed != NULL ? *ask->seed : p->scenario->seed))
        return p;
    playground_close(p);
    return NULL;
}

void playground_close(struct playground *p)
{
    if (p == NULL)
        return;
    run_record_free(&p->record);
    scene_clear(&p->scene);
    scenario_free(p->scenario);
    document_free(p->document);
    diagnostics_clear(&p->wrong);
    free(p);
}

const struct scene *playground_scene(const struct playground *p)
{
    return &p->scene;
}

/* ---- The run as JSON ------------------------------------------------------------------------- */

static void tell_variants(const struct document *document, struct json *j)
{
    json_begin(j, "variants", '[');
    for (unsigned i = 0; i < document_variant_count(document); i++)
        json_text(j, NULL, document_variant_name(document, i));
    json_end(j, ']');
}

static void tell_nodes(const struct scenario *s, struct json *j)
{
    json_begin(j, "nodes", '[');
    for (uint32_t i = 0; i < scenario_node_total(s); i++) {
        json_begin(j, NULL, '{');
        json_node(j, "name", s, i);
        uint32_t region = s->region_of[i];
        json_text(j, "region", region == NODE_NONE ? NULL : s->regions[region].name);
        json_end(j, '}');
    }
    json_end(j, ']');
}

static void tell_names(const struct algorithm *a, struct json *j)
{
    json_begin(j, "messages", '[');
    for (uint32_t i = 0; i < a->message_count; i++) {
        json_begin(j, NULL, '{');
        json_text(j, "name", a->messages[i].name);
        json_bool(j, "for_election", a->messages[i].for_election);
        json_end(j, '}');
    }
    json_end(j, ']');
    json_begin(j, "timers", '[');
    for (uint32_t i = 0; i < a->timer_count; i++)
        json_text(j, NULL, a->timers[i]);
    json_end(j, ']');
}

/* The system's own words for the texts that the page writes. */
static void tell_words(const struct algorithm *a, const struct wording *wording, struct json *j)
{
    static const char *const usual[] = {"leader", "follower", "term", "leads"};
    json_begin(j, "words", '{');
    for (size_t i = 0; i < sizeof usual / sizeof *usual; i++) {
        char own[WORDING_TEXT_MAX];
        json_text(j, usual[i], wording_text(own, wording, usual[i]));
    }
    json_text(j, "service", a->service_title != NULL ? a->service_title : "service");
    json_text(j, "lease", a->lease_title != NULL ? a->lease_title : "lease");
    json_end(j, '}');
}

/* The times that the metric `effective_split_brain_time` adds up. */
static void tell_overlaps(const struct run_result *r, struct json *j)
{
    json_begin(j, "overlaps", '[');
    for (uint32_t i = 0; i < r->overlap_count; i++) {
        json_begin(j, NULL, '{');
        json_number(j, "begin_ns", r->overlaps[i].begin);
        json_number(j, "end_ns", r->overlaps[i].end);
        json_end(j, '}');
    }
    json_end(j, ']');
}

/* The warnings that `conclave check` prints, and the sections that `conclave run --all` appends. */
static void tell_texts(struct arena *arena, const struct playground *p, struct json *j)
{
    struct builder b;
    struct warning_list list = {.skipped = WARNING_FOR_AUTHOR};
    warning_list_add(&list, p->scenario, true);
    warning_list_print(&list, builder_open(&b, arena));
    warning_list_clear(&list);
    json_text(j, "warnings", builder_close(&b));
    summary_print(&p->record, &p->endings, builder_open(&b, arena));
    json_text(j, "summary", builder_close(&b));
}

void playground_tell(const struct playground *p, FILE *out)
{
    struct json j = {.out = out};
    struct arena arena = {0};
    json_begin(&j, NULL, '{');
    if (p->scenario == NULL) {
        json_diagnostics(&j, "errors", &p->wrong);
    } else {
        const struct scenario *s = p->scenario;
        json_text(&j, "title", s->title);
        json_text(&j, "about", s->about);
        json_text(&j, "algorithm", s->algorithm->title);
        json_text(&j, "system", s->system);
        json_number(&j, "end_ns",
                    s->step_count > 0 || p->record.is_extended ? p->record.result.ended_at
                                                               : scenario_end(s));
        json_number(&j, "settle_ns", steps_failed(&p->record.result) == NULL ? s->settle : 0);
        json_number(&j, "complete_until_ns", p->scene.complete_until);
        json_unsigned(&j, "members", s->nodes);
        json_unsigned(&j, "spares", s->spares);
        json_bool(&j, "guarded", s->workload.guard != GUARD_NONE);
        json_bool(&j, "can_transfer", (s->algorithm->obeys & OBEYS_TRANSFER) != 0);
        json_bool(&j, "has_terms", own_words_have_terms(s));
        tell_overlaps(&p->record.result, &j);
        tell_variants(p->document, &j);
        tell_nodes(s, &j);
        tell_names(s->algorithm, &j);
        tell_words(s->algorithm, &s->wording, &j);
        happenings_write_json(&arena, &j, &p->record, &p->endings);
        tell_texts(&arena, p, &j);
        json_key(&j, "run");
        summary_print_json(&p->record, &p->endings, out);
    }
    json_end(&j, '}');
    arena_free(&arena);
}

void playground_compare(const struct playground *here, const struct playground *there, FILE *out)
{
    const struct run_result *a = &here->record.result, *b = &there->record.result;
    struct election_pair *pairs
        = memory_array((size_t) a->election_count + b->election_count + 1, sizeof *pairs);
    size_t count = elections_pair(a, b, pairs);
    struct json j = {.out = out};
    json_begin(&j, NULL, '[');
    for (size_t i = 0; i < count; i++) {
        json_begin(&j, NULL, '{');
        json_text(&j, "change", election_change_names[pairs[i].change]);
        json_unsigned(&j, "here", pairs[i].here == NULL ? 0 : pairs[i].here->number);
        json_unsigned(&j, "there", pairs[i].there == NULL ? 0 : pairs[i].there->number);
        json_end(&j, '}');
    }
    json_end(&j, ']');
    free(pairs);
}

void playground_names(FILE *out)
{
    struct json j = {.out = out};
    json_begin(&j, NULL, '{');
    json_begin(&j, "algorithm", '[');
    for (const struct algorithm *const *a = catalog(); *a != NULL; a++)
        json_text(&j, NULL, (*a)->name);
    json_end(&j, ']');
    json_begin(&j, "system", '[');
    for (size_t i = 0; shipped_systems[i] != NULL; i += 2) /* name, text, name, text … */
        json_text(&j, NULL, shipped_systems[i]);
    json_end(&j, ']');
    json_end(&j, '}');
}

/* ---- One election ---------------------------------------------------------------------------- */

static void tell_causes(const struct playground *p, const struct explanation *e,
                        const struct chain *chain, struct json *j)
{
    char about[WORDING_TEXT_MAX];
    json_begin(j, NULL, '{');
    json_text(j, "cause", root_cause_names[e->cause]);
    json_text(j, "about",
              wording_text(about, &p->scenario->wording, root_cause_about(p->scenario, e->cause)));
    chain_json(j, "backwards", chain);
    json_end(j, '}');
}

bool playground_explain(const struct playground *p, uint32_t number, FILE *out)
{
    const struct run_result *r = &p->record.result;
    if (number == 0 || number > r->election_count)
        return false;
    const struct election_row *row = &r->elections[number - 1];
    struct failure failure = {0};
    struct history h = {0};
    struct chain chain = {0};
    struct explanation e;
    bool good = explain_again(&p->record, row, &h, &e, &failure);
    if (good) {
        chain_add_election(&chain, &h, &p->record, &e);
        good = chain_add_refusals(&chain, &p->record, row, &failure);
    }
    struct json j = {.out = out};
    if (good)
        tell_causes(p, &e, &chain, &j);
    chain_clear(&chain);
    history_clear(&h);
    failure_clear(&failure);
    return good;
}

bool playground_draw(const struct playground *p, sim_ns from, sim_ns to, FILE *out)
{
    struct timeline t = {.scenario = p->scenario, .from = from, .to = to, .width = 640};
    if (p->scenario == NULL)
        return false;
    timeline_for_picture(&t, &p->record.result);
    struct observer observer = timeline_observer(&t);
    struct run_record again = {0};
    struct failure failure = {0};
    bool good
        = run_once(p->scenario, p->record.result.seed, p->events_max, &observer, &again, &failure)
          && timeline_gathered(&t, &failure);
    if (good)
        timeline_paint(out, &svg_painter, &t, &again);
    timeline_clear(&t);
    run_record_free(&again);
    failure_clear(&failure);
    return good;
}
