#include "analysis/compare/answer/telling.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/join.h"
#include "analysis/compare/answer/entrants.h"

#define NAMED_MAX 3u /* more variants are only counted */

void telling_add_detail(const struct telling *t, const char *sentence)
{
    struct answer *a = t->answer;
    sim_assert(a->detail_count < DETAILS_MAX);
    if (sentence != NULL)
        a->details[a->detail_count++] = sentence;
}

const char *telling_join(const struct telling *t, const char *a, const char *joint, const char *b)
{
    return TEXT("%s%s%s", a, *a != '\0' && *b != '\0' ? joint : "", b);
}

const char *telling_name(const struct telling *t, uint32_t group, bool with_timeout)
{
    const struct factors *f = &t->answer->factors;
    const struct factor *timeout = factors_find(f, t->answer->timeout_key);
    const bool names_timeout = with_timeout && t->standings[group].varies;
    const char *subject = "", *settings = "";
    if (t->naming != NULL && group == t->answer->outcome.choice)
        return t->naming->choice;
    for (const struct factor *one = f->all; one != NULL && one < f->all + f->count; one++) {
        const char *value = one->values[one->of_group[group]];
        if (!entrants_differ_by(one) || (one == timeout && !names_timeout))
            continue;
        if (one->is_setting && !factor_is_design(one))
            settings = telling_join(t, settings, " and ",
                                    naming_words(t->naming, TEXT("%s=%s", one->key, value)));
        else
            subject = telling_join(t, subject, ", ", naming_words(t->naming, value));
    }
    const char *name
        = telling_join(t, subject, strstr(subject, " with ") ? " and " : " with ", settings);
    if (*name != '\0')
        return name;
    const struct run_group *own = &t->groups->groups[group];
    const bool is_unnamed = timeout != NULL || *own->name == '\0';
    return naming_words(t->naming, is_unnamed ? own->texts[GROUP_ALGORITHM] : own->name);
}

void telling_add_name(const struct telling *t, struct name_list *names, const char *name)
{
    for (size_t i = 0; i < names->count; i++)
        if (strcmp(names->all[i], name) == 0)
            return;
    ARRAY_APPEND(t->arena, names->all, names->count, name);
}

const char *telling_names(const struct telling *t, struct name_list names)
{
    if (names.count > NAMED_MAX)
        return TEXT("%zu variants", names.count);
    const char *items[NAMED_MAX] = {};
    for (size_t i = 0; i < names.count; i++) { /* a name's "and" or comma is not the list's */
        const char *name = names.all[i];
        const bool is_compound = strstr(name, " and ") != NULL || strstr(name, ", ") != NULL;
        items[i] = is_compound && names.count > 1 ? TEXT("\"%s\"", name) : name;
    }
    return join_list(t->arena, items, names.count, " and ");
}

const char *telling_timeout(const struct telling *t, uint32_t group)
{
    return TEXT("%s", phrase_seconds(t->entrants[group].timeout).text);
}

const char *telling_label(const struct telling *t, uint32_t group)
{
    const struct factor *timeout = factors_find(&t->answer->factors, t->answer->timeout_key);
    if (timeout == NULL || !t->standings[group].varies)
        return telling_name(t, group, false);
    if (strcmp(timeout->key, "failure_timeout") == 0)
        return telling_timeout(t, group);
    return naming_words(t->naming,
                        TEXT("%s=%s", timeout->key, timeout->values[timeout->of_group[group]]));
}

const char *telling_runs(const struct telling *t, uint32_t group, uint64_t some)
{
    return TEXT("%s of %s", phrase_count(some).text,
                phrase_counted(t->groups->groups[group].runs, "run").text);
}

static int64_t worst_run_of(const struct contender *c)
{
    static const enum score worst_first[]
        = {SCORE_BROKEN,       SCORE_SPLIT_BRAIN,     SCORE_DOUBLE_GRANTS,
           SCORE_STALE_WRITES, SCORE_LOST_WRITES,     SCORE_STAYS_DOWN,
           SCORE_NO_LEADER,    SCORE_FALSE_FAILOVERS, SCORE_FLAPPING};
    const struct scores *end = c->runs + c->run_count;
    for (size_t k = 0; k < sizeof worst_first / sizeof *worst_first; k++)
        for (const struct scores *run = c->runs; run < end; run++)
            if (run->of[worst_first[k]] > 0)
                return run->run;
    for (const struct scores *run = c->runs; run < end && c->sums.storms.runs > 0; run++)
        if (run->seed == c->sums.storms.seed)
            return run->run;
    return c->runs[0].run;
}

const char *telling_ask_why(const struct telling *t, uint32_t group)
{
    if (t->answer->run_to_explain == 0)
        t->answer->run_to_explain = worst_run_of(&t->all->all[group]);
    return "Ask `conclave why`.";
}
