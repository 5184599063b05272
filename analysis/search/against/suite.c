#include "analysis/search/against/suite.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/base/leftovers.h"
#include "analysis/base/shell.h"
#include "analysis/base/text.h"
#include "analysis/run/seeds.h"
#include "analysis/search/against/outcomes.h"
#include "analysis/search/against/pair.h"
#include "analysis/verdict/test_cases.h"
#include "scenarios/language/read/extends.h"
#include "scenarios/language/read/runs.h"
#include "scenarios/language/read/variants.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/text/yaml_path.h"

/* One test, while it is open. */
struct trial {
    struct suite_outcomes *suite;
    struct test_outcome outcome;
    struct pair pair;
    struct arena arena;
};

/* ---- The old version ------------------------------------------------------------------------- */

/* The copy of a revision is gone when the user reads this. */
static const char *first_error(const struct suite_outcomes *s, const struct diagnostics *wrong)
{
    if (wrong->count == 0)
        return "it cannot be read";
    const struct diagnostic *d = &wrong->items[0];
    const char *line = d->line > 0 ? arena_format(s->arena, ":%u", d->line) : "";
    char *text = arena_format(s->arena, "%s%s: %s", d->file, line, d->message);
    if (s->earlier.copy == NULL)
        return text;
    const char *top = arena_format(s->arena, "%s/", s->earlier.copy);
    for (char *at = text; (at = strstr(at, top)) != NULL;)
        memmove(at, at + strlen(top), strlen(at + strlen(top)) + 1);
    return text;
}

static bool has_variant(const struct document *document, const char *name)
{
    for (unsigned i = 0; i < document_variant_count(document); i++)
        if (strcmp(document_variant_name(document, i), name) == 0)
            return true;
    return false;
}

static void note_removed_variants(struct trial *t, const struct document *old)
{
    struct earlier_suite *earlier = &t->suite->earlier;
    for (unsigned i = 0; i < document_variant_count(old); i++) {
        const char *name = document_variant_name(old, i);
        if (!has_variant(t->pair.sides[SIDE_NEW].loaded.document, name))
            ARRAY_APPEND(t->suite->arena, earlier->removed, earlier->removed_count,
                         arena_format(t->suite->arena, "%s [%s]", t->outcome.versions.name, name));
    }
}

static bool differ(struct arena *arena, const struct scenario *old, const struct scenario *new)
{
    struct regression_variant v = {0};
    regression_list_changes(arena, old, new, &v);
    return v.change_count > 0 || strcmp(old->inputs, new->inputs) != 0;
}

/* Selects the base and those variants of the old file that the new one has, too. */
static enum old_version match_variants(struct trial *t, const struct loaded *loaded,
                                       struct diagnostics *wrong)
{
    struct plan_request *wanted = &t->pair.sides[SIDE_OLD].request.plan;
    const struct plan *new = &t->pair.sides[SIDE_NEW].plan;
    const char **names = arena_array(&t->arena, new->variant_count + 1, sizeof *names);
    enum old_version version = OLD_MISSING;
    wanted->variants = (struct text_list){.texts = names};
    for (unsigned v = 0; v < new->variant_count; v++) {
        const char *name = *new->names[v] != '\0' ? new->names[v] : NULL;
        enum exit_status status;
        if (name != NULL ? !has_variant(loaded->document, name)
                         : seeds_need_variant(&wanted->load, loaded))
            continue;
        struct scenario *old
            = load_scenario_into(&wanted->load, loaded, name, NULL, 0, wrong, &status);
        if (old == NULL)
            return OLD_INVALID;
        const bool is_changed = differ(&t->arena, old, new->scenarios[v]);
        scenario_free(old);
        if (is_changed)
            version = OLD_DIFFERS;
        else if (version == OLD_MISSING)
            version = OLD_UNCHANGED;
        names[wanted->variants.count++] = name;
    }
    const bool has_added = wanted->variants.count < new->variant_count;
    return version == OLD_UNCHANGED && has_added ? OLD_DIFFERS : version;
}

static void examine_old(struct trial *t)
{
    const char *path = t->outcome.versions.files[SIDE_OLD];
    struct diagnostics wrong = {0};
    struct loaded loaded = {0};
    if (path == NULL) {
        t->outcome.old = OLD_MISSING;
    } else if (load_document_into(path, &loaded, &wrong) != EXIT_WELL) {
        t->outcome.old = OLD_INVALID;
    } else {
        note_removed_variants(t, loaded.document);
        t->outcome.old = match_variants(t, &loaded, &wrong);
    }
    if (t->outcome.old == OLD_INVALID)
        t->outcome.old_error = first_error(t->suite, &wrong);
    diagnostics_clear(&wrong);
    load_free(&loaded);
}

/* ---- Seeds ----------------------------------------------------------------------------------- */

/* Variants share their seeds, so the one that wants most decides. */
static struct wanted_runs runs_of(const struct plan *plan)
{
    struct wanted_runs most = {0};
    for (unsigned v = 0; v < plan->variant_count; v++) {
        const struct wanted_runs own = scenario_runs(plan->scenarios[v]);
        if (!most.is_auto && (own.is_auto || own.count > most.count))
            most = own;
    }
    return most;
}

static bool has_expectations(const struct plan *plan)
{
    for (unsigned v = 0; v < plan->variant_count; v++)
        if (plan->scenarios[v]->expectation_count > 0)
            return true;
    return false;
}

/* A comparison may need more runs than the test asks for, but not to look for rare failures. A test
 * without `runs` begins with the seed of `run`. It gets that search only if it is new, or if a
 * change could break an expectation. */
static void take_runs(struct trial *t)
{
    const struct plan *new = &t->pair.sides[SIDE_NEW].plan;
    struct wanted_runs runs = runs_of(new);
    if (!runs_are_wanted(runs)) {
        const bool searches = t->outcome.old == OLD_DIFFERS ? has_expectations(new)
                                                            : t->outcome.old != OLD_UNCHANGED;
        runs = (struct wanted_runs){new->scenarios[0]->seed, searches ? 0 : 1, searches};
    }
    const bool is_fixed = !runs.is_auto && t->outcome.old != OLD_DIFFERS;
    t->pair.own_runs = runs.count;
    for (struct pair_side *s = t->pair.sides; s < t->pair.sides + SIDE_COUNT; s++) {
        s->request.is_sequential = !is_fixed;
        s->plan.seed_first = runs.first_seed;
        if (is_fixed || runs.count > s->plan.seed_count)
            s->plan.seed_count = runs.count;
    }
}

/* ---- The result ------------------------------------------------------------------------------ */

/* " (base.yaml:2)"; or "" if no file sets the key. */
static const char *place_of(struct trial *t, const struct scenario *scenario, const char *key)
{
    const struct yaml *value = yaml_at_path(scenario_written_tree(scenario), key);
    if (value == NULL || yaml_is_from_set(value) || value->line == 0)
        return "";
    return arena_format(&t->arena, " (%s:%u)", value->source->name, value->line);
}

static void add_change(struct suite_outcomes *s, const char *line)
{
    for (size_t i = 0; i < s->change_count; i++)
        if (strcmp(s->changes[i], line) == 0)
            return;
    ARRAY_APPEND(s->arena, s->changes, s->change_count, arena_format(s->arena, "%s", line));
}

static void note_changes(struct trial *t, const struct regression *r)
{
    const struct plan *plan = &t->pair.sides[SIDE_NEW].plan;
    for (uint32_t i = 0; i < r->variant_count; i++) {
        const char *variant = r->groups[SIDE_NEW].groups[i].texts[GROUP_VARIANT];
        unsigned v = 0;
        while (v + 1 < plan->variant_count && strcmp(plan->names[v], variant) != 0)
            v++;
        for (unsigned k = 0; k < r->variants[i].change_count; k++) {
            const struct regression_change *c = &r->variants[i].changes[k];
            const char *place = place_of(t, plan->scenarios[v], c->key);
            add_change(t->suite, regression_change_line(c, place, &t->arena));
        }
    }
}

static const char *repeat_all(const struct trial *t)
{
    const struct pair_side *new = &t->pair.sides[SIDE_NEW];
    struct builder command;
    FILE *words = builder_open(&command, t->suite->arena);
    fputs("conclave run", words);
    shell_put_path(words, t->outcome.versions.files[SIDE_NEW]);
    fprintf(words, " --seeds %" PRIu64 "..%" PRIu64, new->plan.seed_first,
            new->plan.seed_first + t->outcome.runs - 1);
    regression_put_options(&t->pair.request, words);
    return builder_close(&command);
}

static void conclude(struct trial *t, const struct run_groups *groups, const struct regression *r,
                     const struct junit *cases)
{
    struct test_outcome *o = &t->outcome;
    const struct junit_case *failed = test_cases_failure(cases);
    for (uint32_t i = 0; i < groups->count; i++)
        o->runs = groups->groups[i].runs > o->runs ? groups->groups[i].runs : o->runs;
    if (failed != NULL) {
        o->failure = arena_format(t->suite->arena, "%s: %s", failed->name, failed->failure);
        o->next = r != NULL ? regression_next(r, t->suite->arena) : NULL;
        o->next = o->next != NULL ? o->next : repeat_all(t);
    }
    outcomes_judge(t->suite, o, groups, r, cases);
}

static const char *comparison_of(struct trial *t, const struct regression *r)
{
    const struct against_outputs *to = t->suite->to;
    struct builder text;
    FILE *out = builder_open(&text, t->suite->arena);
    if (to->json)
        regression_write_json(r, t->outcome.result == TEST_PASSED, &t->arena, out);
    else
        regression_write_text(r, to->markdown, &t->arena, out);
    return builder_close(&text);
}

static bool judge_both(struct trial *t, struct failure *failure)
{
    struct regression r;
    struct junit cases = {.arena = &t->arena};
    const bool good
        = regression_read(&r, &t->pair.request, failure) && against_judge(&r, &cases, failure);
    if (good) {
        note_changes(t, &r);
        conclude(t, &r.groups[SIDE_NEW], &r, &cases);
        t->outcome.comparison = comparison_of(t, &r);
    }
    regression_close(&r);
    return good;
}

static bool judge_new(struct trial *t, struct failure *failure)
{
    const struct check_rules rules = {.is_warned = t->pair.request.is_warned};
    struct run_groups groups = {0};
    struct junit cases = {.arena = &t->arena};
    struct database *d = database_open(t->pair.request.paths[SIDE_NEW], failure);
    const bool good = d != NULL && groups_read(d, NULL, &groups, failure)
                      && test_cases_read(d, &groups, rules, &cases, failure);
    if (good)
        conclude(t, &groups, NULL, &cases);
    groups_free(&groups);
    database_close(d);
    return good;
}

/* ---- All tests ------------------------------------------------------------------------------- */

/* A status other than EXIT_WELL ends the suite. */
static enum exit_status try_test(struct trial *t)
{
    struct failure failure = {0};
    enum exit_status status = pair_load(&t->pair, SIDE_NEW);
    if (status == EXIT_USAGE) {
        outcomes_refuse(t->suite, &t->outcome);
        return EXIT_WELL;
    }
    if (status == EXIT_WELL)
        examine_old(t);
    const bool is_compared = t->outcome.old == OLD_DIFFERS;
    if (status == EXIT_WELL && is_compared)
        status = pair_load(&t->pair, SIDE_OLD);
    if (status != EXIT_WELL)
        return status;
    if (t->pair.sides[SIDE_NEW].request.leaves_seeds_open)
        take_runs(t);
    status = pair_run(&t->pair);
    if (status != EXIT_WELL)
        return status;
    const bool good = is_compared ? judge_both(t, &failure) : judge_new(t, &failure);
    return good ? EXIT_WELL : cli_fail_with(&failure);
}

static enum exit_status try_all(struct suite_outcomes *s, const struct sweep_request *sweep,
                                struct regression_request request, const char *folder)
{
    enum exit_status status = EXIT_WELL;
    for (size_t i = 0; status == EXIT_WELL && i < s->earlier.count; i++) {
        struct trial t = {s, .outcome.versions = s->earlier.tests[i]};
        text_distrust(t.outcome.versions.name);
        memcpy(request.files, t.outcome.versions.files, sizeof request.files);
        pair_open(&t.pair, sweep, &request, folder);
        t.pair.tests_base = true;
        status = try_test(&t);
        ARRAY_APPEND(s->arena, s->tests, s->count, t.outcome);
        pair_close(&t.pair);
        arena_free(&t.arena);
        leftovers_clear_folder(folder);
    }
    return status;
}

enum exit_status against_suite(const struct sweep_request *sweep, struct regression_request request,
                               const struct against_outputs *to)
{
    struct arena arena = {0};
    struct failure failure = {0};
    struct suite_outcomes s
        = {&arena, to, request.metric_count > 0 ? request.metrics[0] : REGRESSION_FAILOVER,
           .reasons.arena = &arena};
    const char *copies = pair_make_folder(&arena, &failure);
    const char *runs = copies != NULL ? pair_make_folder(&arena, &failure) : NULL;
    const bool is_found = runs != NULL
                          && earlier_find(&arena, &sweep->plan.load, request.files[SIDE_OLD],
                                          copies, &s.earlier, &failure);
    enum exit_status status
        = is_found ? try_all(&s, sweep, request, runs) : cli_fail_with(&failure);
    if (runs != NULL)
        leftovers_remove_folder(runs);
    if (copies != NULL)
        leftovers_remove_folder(copies);
    if (status == EXIT_WELL)
        status = outcomes_write(&s);
    arena_free(&arena);
    return status;
}
