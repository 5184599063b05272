/* Names groups by what tells them apart. First counts what they have in common, so that the time
 * grows only with the number of groups. */
#include <string.h>

#include "analysis/variants/groups.h"
#include "analysis/variants/short_names.h"
#include "sim/assert.h"

/* Groups with the same scenario and variant are kin. What else differs between them is part of
 * their names. */
struct naming {
    struct run_groups *groups;
    bool omits_scenario;
    struct distinct scenarios; /* a title and a text; `value` is the number of the text */
    struct distinct kins;      /* `value` is the number of groups */
    struct distinct lines;     /* a kin, a kind and a line; `value` is the number of groups */
    struct distinct words;     /* the lines */
};

/* What can differ between kin. */
static const enum group_text differing[]
    = {GROUP_ALGORITHM, GROUP_SETTINGS, GROUP_INPUTS, GROUP_VERSION};
#define DIFFERING (sizeof differing / sizeof *differing)

/* ---- Counting -------------------------------------------------------------------------------- */

/* Numbers the texts of each title. */
static void number_text(struct naming *n, struct run_group *group)
{
    const char *title = group->texts[GROUP_SCENARIO];
    const char *const key[] = {title, group->texts[GROUP_SCENARIO_TEXT]};
    struct distinct_text *of_title = distinct_entry(&n->groups->titles, title, strlen(title));
    struct distinct_text *scenario = distinct_entry(&n->scenarios, key, sizeof key);
    if (scenario->value == 0)
        scenario->value = ++of_title->value;
    group->text_number = scenario->value;
}

static struct distinct_text *kin_of(struct naming *n, const struct run_group *group)
{
    const char *const key[] = {group->texts[GROUP_SCENARIO], group->texts[GROUP_SCENARIO_TEXT],
                               group->texts[GROUP_VARIANT]};
    return distinct_entry(&n->kins, key, sizeof key);
}

static struct distinct_text *line_of(struct naming *n, uint32_t kin, enum group_text kind,
                                     const char *line, size_t length)
{
    const struct distinct_text *word = distinct_entry(&n->words, line, length);
    const uint32_t key[] = {kin, kind, word->number};
    return distinct_entry(&n->lines, key, sizeof key);
}

static void count_lines(struct naming *n, const struct run_group *group, uint32_t kin)
{
    for (size_t i = 0; i < DIFFERING; i++)
        for (const char *at = group->texts[differing[i]]; *at != '\0'; at += *at == '\n') {
            size_t length = strcspn(at, "\n");
            line_of(n, kin, differing[i], at, length)->value++;
            at += length;
        }
}

static void count(struct naming *n)
{
    struct run_groups *g = n->groups;
    for (uint32_t i = 0; i < g->count; i++) {
        kin_of(n, &g->groups[i])->value++;
        number_text(n, &g->groups[i]);
    }
    for (uint32_t i = 0; i < g->count; i++) {
        const char *title = g->groups[i].texts[GROUP_SCENARIO];
        const struct distinct_text *of_title = distinct_entry(&g->titles, title, strlen(title));
        const struct distinct_text *kin = kin_of(n, &g->groups[i]);
        if (of_title->value == 1 || n->omits_scenario)
            g->groups[i].text_number = 0;
        if (kin->value > 1)
            count_lines(n, &g->groups[i], kin->number);
    }
}

/* ---- Writing --------------------------------------------------------------------------------- */

size_t groups_title_length(const struct run_groups *g, const char *title)
{
    size_t length = strcspn(title, ",:");
    for (uint32_t i = 0; i < g->titles.count; i++)
        if (strcmp(g->titles.texts[i].text, title) != 0
            && strncmp(g->titles.texts[i].text, title, length) == 0)
            return strlen(title);
    return length;
}

static void put_part(FILE *out, const char *text, size_t length)
{
    fprintf(out, "%s%.*s", ftell(out) > 0 && length > 0 ? ", " : "", (int) length, text);
}

/* Writes the lines that some kin of the group do not have. */
static void put_lines(FILE *out, struct naming *n, const struct run_group *own,
                      enum group_text kind)
{
    const struct distinct_text *kin = kin_of(n, own);
    for (const char *at = own->texts[kind]; *at != '\0' && kin->value > 1; at += *at == '\n') {
        size_t length = strcspn(at, "\n");
        const struct distinct_text *line = line_of(n, kin->number, kind, at, length);
        if (line->value < kin->value && strncmp(at, "algorithm=", 10) != 0)
            put_part(out, at, length);
        at += length;
    }
}

static void put_scenario(FILE *out, const struct run_groups *g, const struct run_group *own)
{
    const char *title = own->texts[GROUP_SCENARIO];
    if (g->titles.count > 1)
        put_part(out, title, groups_title_length(g, title));
    if (own->text_number > 0)
        fprintf(out, "%stext %u", ftell(out) > 0 ? ", " : "", own->text_number);
}

static void name_group(struct naming *n, struct run_group *own, struct arena *arena)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    put_lines(out, n, own, GROUP_INPUTS);
    put_lines(out, n, own, GROUP_VERSION);
    own->origin = builder_close(&b);
    out = builder_open(&b, arena);
    if (!n->omits_scenario)
        put_scenario(out, n->groups, own);
    put_part(out, own->texts[GROUP_VARIANT], strlen(own->texts[GROUP_VARIANT]));
    put_lines(out, n, own, GROUP_ALGORITHM);
    put_lines(out, n, own, GROUP_SETTINGS);
    put_part(out, own->origin, strlen(own->origin));
    if (ftell(out) == 0 && n->groups->count > 1)
        fputs("(defaults)", out);
    own->name = builder_close(&b);
}

void groups_name(struct run_groups *g, bool are_of_one_sweep)
{
    struct naming n = {.groups = g, .omits_scenario = are_of_one_sweep};
    count(&n);
    for (uint32_t i = 0; i < g->count; i++)
        name_group(&n, &g->groups[i], &g->arena);
    distinct_free(&n.scenarios);
    distinct_free(&n.kins);
    distinct_free(&n.lines);
    distinct_free(&n.words);
}

void groups_shorten(struct run_groups *g)
{
    const char **names = (const char **) arena_array(&g->arena, g->count + 1, sizeof *names);
    for (uint32_t i = 0; i < g->count; i++)
        names[i] = g->groups[i].name;
    g->shared = names_shorten(&g->arena, names, g->count);
    bool speak = true;
    for (uint32_t i = 0; i < g->count; i++)
        speak = speak && name_stands_alone(names[i]);
    for (uint32_t i = 0; i < g->count; i++) {
        g->groups[i].short_name = names[i];
        g->groups[i].spoken_name = speak ? names[i] : g->groups[i].name;
    }
}
