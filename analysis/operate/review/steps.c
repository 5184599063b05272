#include "analysis/operate/review/steps.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "scenarios/language/systems/translation.h"

#define SETTINGS_MAX (3 * FIX_CHANGES_MAX)

struct planning {
    struct change_steps *steps;
    struct advice_search *search;
    const struct adjustment *const *adjustments;
    unsigned adjustment_count;
    const char *system;
    const struct yaml *change; /* of the system's file; or NULL */
    struct setting_change settings[SETTINGS_MAX];
    const struct yaml *ways[SETTINGS_MAX]; /* of each setting; NULL: the rollout has it */
    unsigned count;
};

static void add_step(struct planning *p, struct change_step step)
{
    const char *wait_for = yaml_text_of(p->change, "wait_for");
    if (wait_for != NULL && strstr(step.words.where, wait_for) != NULL)
        step.wait_for = wait_for;
    ARRAY_APPEND(p->steps->arena, p->steps->list, p->steps->count, step);
}

/* ---- The settings that change ---------------------------------------------------------------- */

/* NULL if the key is none of the system's. */
static const char *name_of(const struct planning *p, const char *key)
{
    const size_t length = strlen(p->system);
    return strncmp(key, p->system, length) == 0 && key[length] == '.' ? key + length + 1 : NULL;
}

static unsigned index_of(const struct planning *p, const char *name)
{
    unsigned i = 0;
    while (i < p->count && (name == NULL || strcmp(p->settings[i].name, name) != 0))
        i++;
    return i;
}

/* `value` NULL: members lose their own values, and get the one that the others have. */
static void add_setting(struct planning *p, const char *key, const char *value)
{
    const char *name = name_of(p, key);
    const unsigned i = index_of(p, name);
    struct tune_setting now;
    if (name == NULL)
        return;
    if (i < p->count) {
        p->settings[i].is_for_all |= value == NULL;
        return;
    }
    if (value == NULL && !tune_setting_read(&now, p->search->bench.scenario, name))
        return;
    p->settings[i] = (struct setting_change){
        name, value != NULL ? value : arena_format(p->steps->arena, "%s", now.written),
        .is_for_all = value == NULL};
    p->ways[i] = p->steps->cluster != NULL ? way_for(p->steps->cluster, name) : NULL;
    p->count++;
}

static void find_settings(struct planning *p, const struct fix_changes *changes)
{
    for (unsigned i = 0; i < changes->count; i++)
        add_setting(p, changes->list[i].key, changes->list[i].value);
    if (fix_changes_value(changes, "cluster.overrides") == NULL)
        return;
    for (unsigned k = 0; k < p->adjustment_count; k++)
        for (unsigned i = 0; i < p->adjustments[k]->fix.replaced.count; i++)
            add_setting(p, p->adjustments[k]->fix.replaced.list[i].key, NULL);
}

/* ---- Ways ------------------------------------------------------------------------------------ */

static const char *place_of(const struct planning *p, const struct yaml *way, const struct edits *e)
{
    const char *owner = yaml_text_of(way, "owner"), *where = yaml_text_of(way, "where");
    const char *file = input_short_name(&p->steps->cluster->input, e->file);
    struct arena *arena = p->steps->arena;
    if (owner != NULL)
        return arena_format(arena, "in %s, because the %s undoes other changes", file, owner);
    if (e->is_rendered)
        return arena_format(arena, "in the values of the chart that has written %s%s", file,
                            e->count > 0 ? ", so that its lines change like this" : "");
    const char *then = yaml_text_of(way, "then");
    if (then == NULL)
        then = rollout_restarts(p->search->bench.scenario, arena);
    if (e->count > 0)
        where = e->lacks_members ? "in the lines below, and likewise for the other members"
                                 : "in the lines below";
    return arena_format(arena, "%s%s%s", where != NULL ? where : "for every member",
                        *then != '\0' ? ", then " : "", then);
}

static void add_way(struct planning *p, const struct yaml *way)
{
    struct cluster *c = p->steps->cluster;
    struct setting_change own[SETTINGS_MAX];
    const char *names[SETTINGS_MAX];
    unsigned count = 0;
    for (unsigned i = 0; i < p->count; i++)
        if (p->ways[i] == way) {
            names[count] = p->settings[i].name;
            own[count++] = p->settings[i];
        }
    const struct edits e = way_edits(c, way, own, count);
    struct change_step step = {{.where = place_of(p, way, &e)}, e.list, .edit_count = e.count};
    struct builder b;
    FILE *out = builder_open(&b, p->steps->arena);
    for (uint32_t i = 0; i < e.count; i++)
        if (e.list[i].file == e.list[0].file)
            fprintf(out, "%s%s", i > 0 ? "\n" : "", e.list[i].text);
    for (unsigned i = 0; e.count == 0 && i < count; i++)
        fprintf(out, "%s `%s` to %s", i == 0 ? "set" : ", and", way_path(c, way, own[i].name),
                way_value(c, &own[i]));
    const char *text = builder_close(&b);
    if (e.count > 0)
        step.words.lines = text;
    else if (yaml_text_of(way, "say") != NULL)
        step.words.where = yaml_text_of(way, "say");
    else
        step.words.where = arena_format(p->steps->arena, "%s %s", text, step.words.where);
    if (yaml_find(way, "watched", NULL) == NULL && yaml_text_of(way, "say") == NULL)
        step.words.meanwhile = rollout_meanwhile(p->change, names, count);
    add_step(p, step);
}

/* ---- The rollout, for the rest --------------------------------------------------------------- */

static void drop_those_with_ways(const struct planning *p, struct fix_changes *changes)
{
    unsigned kept = 0;
    for (unsigned i = 0; i < changes->count; i++) {
        const unsigned index = index_of(p, name_of(p, changes->list[i].key));
        if (index == p->count || p->ways[index] == NULL)
            changes->list[kept++] = changes->list[i];
    }
    changes->count = kept;
}

/* Puts the user's names in the place of those placeholders that the input answers. */
static const char *filled(const struct planning *p, const char *lines)
{
    struct builder b;
    FILE *out = builder_open(&b, p->steps->arena);
    while (*lines != '\0') {
        const size_t length = *lines == '<' ? strcspn(lines + 1, ">") : 0;
        const char *value
            = length > 0 && lines[length + 1] == '>'
                  ? way_fill(p->steps->cluster, text_copy(p->steps->arena, lines + 1, length))
                  : NULL;
        if (value != NULL)
            fputs(value, out);
        else
            fputc(*lines, out);
        lines += value != NULL ? length + 2 : 1;
    }
    return builder_close(&b);
}

static void add_rollout(struct planning *p)
{
    struct adjustment adjustments[ADJUSTMENTS_MAX];
    struct candidate rest = {.adjustment_count = 0};
    for (unsigned i = 0; i < p->adjustment_count; i++) {
        adjustments[i] = *p->adjustments[i];
        drop_those_with_ways(p, &adjustments[i].fix.changes);
        if (adjustments[i].fix.changes.count > 0)
            rest.adjustments[rest.adjustment_count++] = &adjustments[i];
    }
    const struct rollout rollout = rollout_of(p->search, &rest, 0);
    const char *begin = yaml_text_of(p->change, "begin");
    for (unsigned i = 0; i < rollout.count; i++) {
        struct change_step step = {.words = rollout.steps[i]};
        const char *lines = step.words.lines;
        if (lines != NULL && begin != NULL && strncmp(lines, begin, strlen(begin)) == 0)
            step.run_in = yaml_text_of(p->change, "run_in");
        if (step.run_in != NULL && p->steps->cluster != NULL)
            step.words.lines = filled(p, lines);
        add_step(p, step);
    }
}

/* The rollout has no words for the values that single members lose. */
static void add_equal_values(struct planning *p, const struct fix_changes *changes)
{
    struct builder b;
    FILE *out = builder_open(&b, p->steps->arena);
    for (unsigned i = 0, count = 0; i < p->count; i++) {
        const struct setting_change *s = &p->settings[i];
        const char *key = arena_format(p->steps->arena, "%s.%s", p->system, s->name);
        if (p->ways[i] == NULL && fix_changes_value(changes, key) == NULL)
            fprintf(out, "%s `%s` to %s", count++ == 0 ? "set" : ", and", s->name, s->value);
    }
    const char *text = builder_close(&b);
    if (*text != '\0')
        add_step(p, (struct change_step){
                        .words.where = arena_format(p->steps->arena, "%s for every member", text)});
}

struct change_steps change_steps_of(struct advice_search *search, const struct candidate *candidate,
                                    const struct fix_changes *changes, struct cluster *cluster)
{
    const struct translation *system = scenario_translation(search->bench.scenario);
    struct change_steps steps = {.cluster = cluster, .arena = &search->arena};
    if (system == NULL)
        return steps;
    steps.placeholders = yaml_find(system->system->file, "placeholders", NULL);
    struct planning p = {&steps,
                         search,
                         candidate->adjustments,
                         candidate->adjustment_count,
                         system->system->name,
                         .change = yaml_find(system->system->file, "change", NULL)};
    find_settings(&p, changes);
    add_rollout(&p);
    add_equal_values(&p, changes);
    for (unsigned i = 0; i < p.count; i++) {
        unsigned same = 0;
        while (p.ways[same] != p.ways[i])
            same++;
        if (same == i && p.ways[i] != NULL)
            add_way(&p, p.ways[i]);
    }
    return steps;
}
