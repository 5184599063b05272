#include "analysis/plot/answer.h"

#include <string.h>

#include "analysis/compare/answer/verdict.h"
#include "analysis/plot/legend.h"
#include "analysis/plot/setup.h"
#include "analysis/variants/captions.h"
#include "analysis/variants/short_names.h"
#include "scenarios/language/text/ascii.h"

static constexpr size_t SETTINGS_BYTES = 50; /* of the choice */

struct names {
    struct chart *chart;
    const struct plot_runs *runs;
};

static const char *words_of_name(const void *context, const char *name)
{
    const struct names *n = context;
    return names_own_or_given(n->chart, n->runs, caption_variant(&n->chart->arena, name));
}

static const char *words_of_key(const void *context, const char *key)
{
    const struct names *n = context;
    return names_of_factor(n->chart, n->runs, key);
}

/* "Raft with failure timeout 2 s". A name such as "after" says nothing, so its settings follow. */
static const char *name_choice(const struct names *n, uint32_t choice)
{
    struct arena *arena = &n->chart->arena;
    const struct plot_runs *runs = n->runs;
    const struct plot_run *run = runs_find(runs, groups_first_run(runs->groups, choice));
    const char *variant = runs->groups->groups[choice].name, *name = words_of_name(n, variant);
    const char *comma = strstr(name, ", "), *settings = "";
    if (comma != NULL && starts_with(variant, "algorithm="))
        return arena_format(arena, "%.*s with %s", (int) (comma - name), name, comma + 2);
    const struct factors *f = &runs->verdict->factors;
    const bool names_design = factors_find(f, "algorithm") || factors_find(f, "system");
    if (names_are_settings(variant) && !names_design && !names_has_label(n->chart, variant)) {
        const char *design = *run->system != '\0' ? run->system : run->algorithm;
        return arena_format(arena, "%s with %s", caption_algorithm(arena, design), name);
    }
    if (strchr(variant, '=') != NULL || strcmp(variant, run->algorithm) == 0)
        return name;
    for (const struct plot_key *k = runs->keys; k < runs->keys + runs->key_count; k++)
        if (k->differs && runs_parameter(run, k->key) != NULL)
            settings = arena_format(arena, "%s%s%s=%s", settings, *settings != '\0' ? ", " : "",
                                    k->key, runs_parameter(run, k->key));
    const char *words = words_of_name(n, settings);
    if (*words == '\0' || strlen(words) > SETTINGS_BYTES)
        return arena_format(arena, "“%s”", name);
    return arena_format(arena, "“%s”: %s", name, setup_with_dashes(arena, words));
}

bool answer_applies(const struct plot_runs *runs, const struct plot_request *request)
{
    const bool has_own_roles = request->x != NULL || request->y != NULL || request->series != NULL;
    return !has_own_roles && runs->whole == NULL && request->metric_count == 0 && !request->one_run;
}

bool answer_give_title(struct database *database, struct plot_runs *runs, struct chart *chart,
                       struct failure *failure)
{
    if (runs->groups->count < 2)
        return true;
    const struct verdict *v = runs_verdict(database, runs, failure);
    if (v == NULL)
        return false;
    const struct names names = {chart, runs};
    struct naming naming = {&names, words_of_name, words_of_key, NULL};
    if (v->outcome.choice != GROUP_NONE)
        naming.choice = name_choice(&names, v->outcome.choice);
    struct verdict_title title = {};
    const bool good = verdict_title(database, runs->groups, runs->contenders, v, &naming,
                                    &chart->arena, &title, failure);
    chart->title = title.text;
    chart->hidden_rates = title.rate_detail;
    return good;
}

void answer_quote(struct chart *chart, const struct verdict *v)
{
    if (v == NULL || v->is_advice || v->count < 2)
        return;
    bool prefers_any = false;
    for (uint32_t i = 0; i < v->count; i++)
        prefers_any
            |= v->outcome.standings[i].has_star || v->outcome.standings[i].out == OUT_DESIGN;
    if (!prefers_any && v->outcome.no_choice != NO_CHOICE_UNTESTED)
        return;
    chart->answer = arena_format(&chart->arena, "%s", v->sentence);
    for (unsigned i = 0; i < v->detail_count; i++)
        chart->answer = arena_format(&chart->arena, "%s %s", chart->answer, v->details[i]);
}
