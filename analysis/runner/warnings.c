#include "analysis/runner/warnings.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/status.h"
#include "analysis/base/text.h"
#include "analysis/problems/misconfiguration.h"
#include "analysis/runner/trial.h"
#include "scenarios/language/read/assumed.h"
#include "scenarios/language/read/objectives.h"
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/text/yaml.h"

#define SEEDS 200u /* for scenarios with `draw:`: so many seeds draw every choice */

bool warnings_vary_by_seed(const struct scenario *scenario)
{
    return yaml_find(scenario_tree(scenario), "draw", NULL) != NULL;
}

static void add_draws(struct warning_list *list, const struct scenario *scenario)
{
    for (uint64_t seed = 1; warnings_vary_by_seed(scenario) && seed <= SEEDS; seed++) {
        struct diagnostics ignored = {0};
        struct scenario *drawn = scenario_of_seed(scenario, seed, &ignored);
        if (drawn != NULL)
            warning_list_add(list, drawn, false);
        scenario_free(drawn);
        diagnostics_clear(&ignored);
    }
}

static void add_variants(struct warning_list *list, const struct load_request *request,
                         const struct loaded *loaded)
{
    for (unsigned i = 0; i < document_variant_count(loaded->document); i++) {
        struct scenario *s
            = load_if_right(request, loaded, document_variant_name(loaded->document, i));
        if (s == NULL)
            continue;
        warning_list_add(list, s, false);
        add_draws(list, s);
        scenario_free(s);
    }
}

/* Pre-vote stops only followers that return with a higher term. So if it helps, they are the cause.
 * A version without the setting gets no such advice. */
static void try_pre_vote(const struct scenario *scenario, uint64_t events, struct short_runs *trial)
{
    const struct translation *system = scenario_translation(scenario);
    char key[sizeof trial->pre_vote];
    struct diagnostics ignored = {0};
    struct short_runs fixed;
    if (trial->deposed == 0 || system == NULL)
        return;
    write_option_key(key, sizeof key, scenario, "pre_vote");
    const char *dot = strchr(key, '.');
    if (dot == NULL || setting_called(system, dot + 1) == NULL)
        return;
    struct scenario *with
        = scenario_changed(scenario, &(struct override){key, "true"}, 1, &ignored);
    if (with != NULL && trial_run(with, events, &fixed) && fixed.deposed == 0 && fixed.elected > 0)
        memcpy(trial->pre_vote, key, sizeof key);
    scenario_free(with);
    diagnostics_clear(&ignored);
}

static const struct misconfigurations *misconfigurations_of(const struct scenario *scenario)
{
    return &scenario_provenance(scenario)->observed.mistakes;
}

void warnings_print_misconfigurations(FILE *out, const struct scenario *scenario)
{
    const struct misconfigurations *misconfigurations = misconfigurations_of(scenario);
    for (uint32_t i = 0; i < misconfigurations->count; i++) {
        fputs("Your cluster is misconfigured: ", out);
        misconfiguration_write(out, &misconfigurations->list[i]);
        fputs(i + 1 < misconfigurations->count
                  ? "\n"
                  : " This answer holds only for the corrected cluster.\n\n",
              out);
    }
}

static void collect_misconfigurations(const struct scenario *scenario, struct diagnostics *warnings)
{
    const struct misconfigurations *misconfigurations = misconfigurations_of(scenario);
    struct arena arena = {0};
    for (uint32_t i = 0; i < misconfigurations->count; i++) {
        struct builder b;
        misconfiguration_write(builder_open(&b, &arena), &misconfigurations->list[i]);
        diagnostics_add(warnings, scenario->file, 0, 0, NULL, 0, NULL,
                        "your cluster is misconfigured: %s", builder_close(&b));
    }
    arena_free(&arena);
}

/* `goalless` is the name of a test that lacks a goal, or NULL. */
static void print_all(FILE *out, const struct warning_list *list, const struct scenario *first,
                      bool is_brief, const char *goalless)
{
    warnings_print_misconfigurations(out, first);
    (is_brief ? warning_list_print_briefly : warning_list_print)(list, out);
    if (goalless != NULL)
        fprintf(out, "%s: warning: this test has no goal; add `expect` or `objectives`\n",
                goalless);
}

unsigned warnings_report(const struct load_request *request, const struct loaded *loaded,
                         struct scenario *const *scenarios, unsigned count,
                         struct warnings_options options)
{
    struct warning_list list = {.sums_seeds = !options.is_single_run};
    const bool is_strict = request->strict_warnings != NULL;
    if (options.quiet && !is_strict && options.found == NULL)
        return 0;
    list.skipped
        = shipped_is_ours(scenario_tree(scenarios[0])->source->name) ? WARNING_FOR_AUTHOR : 0;
    if (options.omits_notes)
        list.skipped |= WARNING_ON_SPELLING;
    for (unsigned i = 0; i < count; i++) {
        struct short_runs trial;
        const bool tried = options.tries && trial_is_needed(scenarios[i])
                           && trial_run(scenarios[i], TRIAL_EVENTS / count, &trial);
        if (tried)
            try_pre_vote(scenarios[i], TRIAL_EVENTS / count, &trial);
        list.trial = tried ? &trial : NULL;
        warning_list_add(&list, scenarios[i], true);
        list.trial = NULL;
    }
    for (unsigned i = 0; i < count && warning_list_may_be_used(&list); i++)
        add_draws(&list, scenarios[i]);
    if (warning_list_may_be_used(&list))
        add_variants(&list, request, loaded);
    for (unsigned i = 0; i < options.vary.count; i++)
        warning_list_name_option(&list, "--vary", options.vary.texts[i]);
    bool lacks_goals = options.is_test;
    for (unsigned i = 0; lacks_goals && i < count; i++)
        lacks_goals = !scenario_has_goals(scenarios[i]);
    /* `import` of version 0.2.0 wrote such stalls, and its scenarios must still pass --strict. */
    const unsigned warnings = warning_list_count_without(&list, "idle_stalls")
                              + misconfigurations_of(scenarios[0])->count + lacks_goals;
    if (is_strict)
        *request->strict_warnings += warnings;
    const char *goalless = lacks_goals ? loaded->source.name : NULL;
    if (!options.quiet || (is_strict && warnings > 0 && options.found == NULL))
        print_all(text_err(), &list, scenarios[0], options.is_brief, goalless);
    if (is_strict && warnings > 0 && options.copy != NULL)
        print_all(options.copy, &list, scenarios[0], true, goalless);
    if (options.found != NULL) {
        collect_misconfigurations(scenarios[0], &options.found->warnings);
        warning_list_collect_apart(&list, &options.found->warnings, &options.found->notes);
    }
    warning_list_clear(&list);
    return warnings;
}

bool warnings_report_if_strict(const struct load_request *request, const struct loaded *loaded,
                               struct scenario *const *scenarios, unsigned count)
{
    const struct warnings_options options = {.quiet = true, .tries = true};
    return warnings_report(request, loaded, scenarios, count, options) > 0;
}

void warnings_report_on_answer(struct scenario *const *scenarios, unsigned count, bool uses_faults)
{
    struct warning_list list = {.skipped = WARNING_ON_FILE | (uses_faults ? 0 : WARNING_ON_FAULTS)};
    for (unsigned i = 0; i < count; i++)
        warning_list_add(&list, scenarios[i], true);
    for (unsigned i = 0; i < count && warning_list_may_be_used(&list); i++)
        add_draws(&list, scenarios[i]);
    warning_list_print(&list, text_err());
    warning_list_clear(&list);
    if (count > 0 && scenario_has_client(scenarios[0]))
        (void) cli_say("these trials are too short for the client to read back, so they find no "
                       "lost writes; `sweep` and `hunt` do");
}
