#include "analysis/plot/setup.h"

#include <ctype.h>
#include <string.h>

#include "analysis/runner/model/model.h"
#include "analysis/store/stored_scenario.h"

/* What the variants have in common. A text in which they differ is NULL. */
struct common {
    struct model_brief brief;
    unsigned variants;
    uint64_t fewest_runs, most_runs;
    bool has_loss;   /* some variant loses packets */
    bool is_drawn;   /* so one seed does not stand for the others */
    bool are_lone;   /* each variant has one of the faults */
    bool is_unknown; /* a scenario could not be rebuilt */
};

static void keep_if_same(const char **common, const char *own)
{
    if (*common != NULL && strcmp(*common, own) != 0)
        *common = NULL;
}

static void add_variant(struct common *c, const struct model_brief *own, uint64_t runs)
{
    if (c->variants++ == 0) {
        c->brief = *own;
        c->fewest_runs = runs;
    }
    keep_if_same(&c->brief.faults, own->faults);
    keep_if_same(&c->brief.untimed_faults, own->untimed_faults);
    keep_if_same(&c->brief.duration, own->duration);
    for (unsigned i = 0; i < FACT_COUNT; i++)
        keep_if_same(&c->brief.facts[i], own->facts[i]);
    c->has_loss |= *own->facts[FACT_LOSS] != '\0';
    c->fewest_runs = runs < c->fewest_runs ? runs : c->fewest_runs;
    c->most_runs = runs > c->most_runs ? runs : c->most_runs;
}

static bool read_common(struct database *database, const struct plot_runs *runs,
                        struct arena *arena, struct common *c, struct failure *failure)
{
    bool *is_read = arena_array(arena, (size_t) runs->groups->count + 1, sizeof *is_read);
    struct stored_scenario stored = {0};
    bool good = true;
    for (const struct plot_run *run = runs->runs; good && run < runs->runs + runs->count; run++) {
        const uint32_t at = run->group == GROUP_NONE ? runs->groups->count : run->group;
        if (is_read[at])
            continue;
        is_read[at] = true;
        good = stored_scenario_rebuild(database, run->id, (struct rebuilding){0}, &stored, failure);
        c->is_unknown |= stored.scenario == NULL;
        if (!good || c->is_unknown)
            break;
        const struct run_group *group = run->group == GROUP_NONE ? NULL : &runs->groups->groups[at];
        const struct model_brief own = model_brief(arena, stored.scenario);
        add_variant(c, &own, group != NULL ? group->runs : 1);
        c->is_drawn |= group != NULL && group->drawn && runs->count > 1;
    }
    stored_scenario_free(&stored);
    return good;
}

/* Ranges get a dash. */
static const char *sentence(struct arena *arena, const char *clause)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    for (const char *at = clause; *at != '\0'; at++) {
        if (strncmp(at, "..", 2) == 0) {
            fputs("–", out);
            at++;
        } else {
            fputc(*at, out);
        }
    }
    fputc('.', out);
    return builder_close(&b);
}

static const char *capitalised(struct arena *arena, const char *clause)
{
    const bool begins_with_node = isdigit((unsigned char) clause[1]);
    if (begins_with_node)
        return clause;
    return arena_format(arena, "%c%s", toupper((unsigned char) clause[0]), clause + 1);
}

static const char *faults_clause(const struct common *c)
{
    if (c->is_drawn)
        return "each seed draws its own settings";
    const char *shared = c->brief.faults != NULL ? c->brief.faults : c->brief.untimed_faults;
    if (shared != NULL && *shared != '\0')
        return shared;
    if (shared != NULL)
        return c->has_loss ? "packet loss is the only fault" : "no faults";
    return c->are_lone ? "each run has one failure" : "the faults differ between the variants";
}

/* "100 runs of 60 s per variant" */
static const char *runs_clause(struct arena *arena, const struct common *c)
{
    const char *text = arena_format(arena, "%s", phrase_counted(c->most_runs, "run").text);
    if (c->fewest_runs < c->most_runs)
        text = arena_format(arena, "%s..%s", phrase_count(c->fewest_runs).text, text);
    if (c->brief.duration != NULL && *c->brief.duration != '\0' && !c->is_drawn)
        text = arena_format(arena, "%s of %s", text, c->brief.duration);
    return c->variants > 1 ? arena_format(arena, "%s per variant", text) : text;
}

static const char *with_item(struct arena *arena, const char *list, const char *item)
{
    if (item == NULL || *item == '\0')
        return list;
    return arena_format(arena, "%s%s%s", list, *list != '\0' ? ", " : "", item);
}

static struct setup describe(struct arena *arena, const struct common *c, bool counts_runs)
{
    const char *list = "";
    for (unsigned i = 0; i < FACT_COUNT && !c->is_drawn; i++)
        list = with_item(arena, list, c->brief.facts[i]);
    if (counts_runs)
        list = with_item(arena, list, runs_clause(arena, c));
    const char *design = c->is_drawn ? NULL : c->brief.facts[FACT_DESIGN];
    const bool begins_with_name = design != NULL && *design != '\0'; /* such as "etcd" */
    if (*list != '\0' && !begins_with_name)
        list = capitalised(arena, list);
    return (struct setup){sentence(arena, capitalised(arena, faults_clause(c))),
                          *list != '\0' ? sentence(arena, list) : NULL};
}

bool setup_describe(struct database *database, const struct plot_runs *shown, bool counts_runs,
                    struct chart *chart, struct failure *failure)
{
    struct common c
        = {.are_lone = shown->contenders != NULL && shown->contenders->are_lone_failures};
    if (!read_common(database, shown, &chart->arena, &c, failure))
        return false;
    if (c.is_unknown)
        return true;
    const struct setup setup = describe(&chart->arena, &c, counts_runs);
    chart->faults = setup.faults;
    chart->setup = setup.facts;
    return true;
}

struct setup setup_of_scenario(struct arena *arena, const struct scenario *scenario)
{
    struct common c = {0};
    const struct model_brief brief = model_brief(arena, scenario);
    add_variant(&c, &brief, 1);
    return describe(arena, &c, false);
}
