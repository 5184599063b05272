#include "analysis/plot/answer.h"

#include <string.h>

#include "analysis/base/join.h"
#include "analysis/compare/answer/answer.h"
#include "analysis/plot/legend.h"
#include "analysis/plot/setup.h"
#include "analysis/variants/captions.h"
#include "analysis/variants/short_names.h"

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

/* The words for the group's values of all factors but this one. */
static const char *words_of_others(const struct names *n, const struct factor *but, uint32_t group)
{
    struct arena *arena = &n->chart->arena;
    const struct factors *f = &n->runs->answer->factors;
    const char *name = "";
    for (const struct factor *one = f->all; one < f->all + f->count; one++) {
        const char *value = one->values[one->of_group[group]];
        if (one != but)
            name = arena_format(arena, "%s%s%s", name, *name != '\0' ? ", " : "",
                                one->is_setting ? arena_format(arena, "%s=%s", one->key, value)
                                                : value);
    }
    return words_of_name(n, name);
}

/* "Raft with failure timeout 2 s". A name such as "after" says nothing, so its settings follow. */
static const char *name_choice(const struct names *n, uint32_t choice)
{
    struct arena *arena = &n->chart->arena;
    const struct plot_runs *runs = n->runs;
    const struct plot_run *run = runs_find(runs, groups_first_run(runs->groups, choice));
    const char *variant = runs->groups->groups[choice].name, *name = words_of_name(n, variant);
    const char *settings = "";
    const struct factors *f = &runs->answer->factors;
    const struct factor *design = factors_find(f, "system");
    design = design != NULL ? design : factors_find(f, "algorithm");
    const bool has_label = names_has_label(n->chart, variant);
    if (design != NULL && f->count > 1 && !has_label)
        return arena_format(arena, "%s with %s",
                            words_of_name(n, design->values[design->of_group[choice]]),
                            words_of_others(n, design, choice));
    if (names_are_settings(variant) && design == NULL && !has_label) {
        const char *only = *run->system != '\0' ? run->system : run->algorithm;
        return arena_format(arena, "%s with %s", caption_algorithm(arena, only), name);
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

bool answer_tell(struct database *database, struct plot_runs *runs,
                 const struct plot_request *request, struct chart *chart, struct failure *failure)
{
    if (runs->groups->count < 2 || runs->whole != NULL || request->one_run)
        return true;
    const struct answer *a = runs_answer(database, runs, failure);
    if (a == NULL)
        return false;
    const struct names names = {chart, runs};
    struct naming naming = {&names, words_of_name, words_of_key, NULL};
    if (a->outcome.choice != GROUP_NONE)
        naming.choice = name_choice(&names, a->outcome.choice);
    struct answer_title title = {};
    const bool good = answer_title(database, runs->groups, runs->contenders, a, &naming,
                                   &chart->arena, &title, failure);
    chart->hidden_rates = title.rate_detail;
    if (title.is_warning)
        chart->title_warning = join_lines(&chart->arena, title.text);
    if (answer_applies(runs, request) && request->title == NULL)
        chart->title = title.text;
    else if (!answer_applies(runs, request) && title.objection != NULL)
        chart->objection = join_lines(&chart->arena, title.objection);
    return good;
}

void answer_quote(struct chart *chart, const struct answer *a)
{
    if (a == NULL || a->is_advice || a->count < 2)
        return;
    bool prefers_any = false;
    for (uint32_t i = 0; i < a->count; i++)
        prefers_any
            |= a->outcome.standings[i].has_star || a->outcome.standings[i].out == OUT_DESIGN;
    if (!prefers_any && a->outcome.no_choice != NO_CHOICE_UNTESTED)
        return;
    chart->answer = arena_format(&chart->arena, "%s", a->sentence);
    for (unsigned i = 0; i < a->detail_count; i++)
        chart->answer = arena_format(&chart->arena, "%s %s", chart->answer, a->details[i]);
}
