#include "analysis/operate/import/chosen.h"

#include <ctype.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/operate/import/election.h"

#define DIGITS "0123456789."

static uint32_t read_count_of(const struct cluster *c)
{
    return c->request.rules != NULL ? c->request.rules->read_count : 0;
}

const char *chosen_name_of(struct arena *arena, const struct item *item)
{
    if (item->kind == ITEM_FLAG)
        return arena_format(arena, "--%s", item->name);
    return item->kind == ITEM_FACT ? item->name : item->path;
}

static bool is_plain_number(const char *value)
{
    return isdigit((unsigned char) *value) && value[strspn(value, DIGITS)] == '\0';
}

bool chosen_accepts(const char *value)
{
    const bool is_duration
        = isdigit((unsigned char) *value) && value[strspn(value, DIGITS "numsh")] == '\0';
    return is_duration || is_one_of(value_spelt_like("true", value), "true false");
}

static bool has_name(const struct item *item, const char *name)
{
    const char *dot = strrchr(name, '.');
    if (*name == '-')
        return item->kind == ITEM_FLAG && strcmp(item->name, name + strspn(name, "-")) == 0;
    if (item->kind == ITEM_FACT)
        return strcmp(item->path, "@replicas") == 0
               && is_one_of(name, "replicas spec.replicas deploy.replicas");
    /* The readers take `env.LEASE` for the variable LEASE. */
    const bool is_variable = item->kind == ITEM_VARIABLE && dot != NULL && is_capitals(dot + 1);
    return strcmp(item->path, name) == 0 || (is_variable && strcmp(item->path, dot + 1) == 0);
}

static void complain_missing(struct cluster *c, const struct yaml *name)
{
    const char **names = NULL;
    size_t count = 0;
    for (const struct process *p = c->input.first; p != NULL; p = p->next)
        for (uint32_t i = 0; i < p->count; i++)
            if (chosen_accepts(p->items[i]->value) && *clean_name(p->items[i]->path) != '\0')
                ARRAY_APPEND(&c->arena, names, count, chosen_name_of(&c->arena, p->items[i]));
    const char *near = nearest_name(name->text, name->length, names, count);
    complain(&c->reader, name,
             near != NULL ? arena_format(&c->arena, "did you mean `%s`?", near)
                          : "write a flag as --name, a variable as NAME, and a key with its whole "
                            "dotted path",
             "the configuration has no `%.120s`", name->text);
}

/* NULL after a diagnostic. */
static const struct item *find(struct cluster *c, const struct yaml *name)
{
    const struct item *found = NULL;
    for (const struct process *p = c->input.first; p != NULL; p = p->next)
        for (uint32_t i = 0; i < p->count; i++) {
            struct item *item = p->items[i];
            if (!has_name(item, name->text))
                continue;
            item->is_chosen = true;
            if (found == NULL || item->file->argument > found->file->argument)
                found = item;
        }
    if (found == NULL)
        complain_missing(c, name);
    return found;
}

static bool complain_of_value(struct cluster *c, uint32_t index, const char *expected)
{
    const struct yaml *name = c->request.rules->reads[index].from;
    const struct item *item = c->chosen[index];
    complain(&c->reader, name,
             is_placeholder(item->value)
                 ? "it has a placeholder; read the name that fills it, or extend the rendered file"
                 : NULL,
             "`%.120s` in %s:%u is not %s", name->text, item->file->name, item->line, expected);
    return false;
}

static bool is_of_nodes(const struct configuration_read *read)
{
    return is_one_of(read->setting->text, "nodes cluster.nodes");
}

bool chosen_find(struct cluster *c)
{
    c->chosen = arena_array(&c->arena, read_count_of(c) + 1, sizeof *c->chosen);
    bool good = true;
    for (uint32_t i = 0; i < read_count_of(c); i++) {
        const struct configuration_read *read = &c->request.rules->reads[i];
        c->chosen[i] = find(c, read->from);
        if (c->chosen[i] == NULL)
            good = false;
        else if (is_of_nodes(read) && item_number(c->chosen[i]) == 0)
            good = complain_of_value(c, i, "a possible number of members");
        else if (!chosen_accepts(c->chosen[i]->value))
            good = complain_of_value(c, i, "a number, a duration, true or false");
    }
    return good;
}

/* A file such as the values of a chart, which nothing shows to be the file of one member. */
static bool has_only_values(const struct cluster *c, const struct process *p)
{
    return p->kind == PROCESS_FILE && evidence_for(&c->profile, p) <= EVIDENCE_HINTS;
}

static bool check_winner(struct cluster *c, const struct yaml *name, const struct item *winner)
{
    if (winner->is_replaced) {
        complain(&c->reader, name, "repeat it there, or take it out of `read`",
                 "a later base replaces the list that has `%.120s` in %s:%u", name->text,
                 winner->file->name, winner->line);
        return false;
    }
    for (const struct process *p = c->input.first; p != NULL; p = p->next)
        for (uint32_t i = 0; i < p->count; i++) {
            const struct item *item = p->items[i];
            const bool differs
                = has_name(item, name->text) && strcmp(item->value, winner->value) != 0;
            if (!differs || item->is_replaced)
                continue;
            const bool is_earlier = item->file->argument < winner->file->argument;
            if (is_earlier && (process_item(p, item->path) == winner || has_only_values(c, p)))
                continue;
            complain(&c->reader, name,
                     "make them equal; if one file overrides the other, name it later in `extends`",
                     "`%.120s` has different values in %s:%u and %s:%u", name->text,
                     winner->file->name, winner->line, item->file->name, item->line);
            return false;
        }
    return true;
}

bool chosen_check(struct cluster *c)
{
    bool good = true;
    for (uint32_t i = 0; i < read_count_of(c); i++)
        good &= check_winner(c, c->request.rules->reads[i].from, c->chosen[i]);
    return good;
}

const struct item *chosen_nodes(const struct cluster *c)
{
    for (uint32_t i = 0; i < read_count_of(c); i++)
        if (is_of_nodes(&c->request.rules->reads[i]))
            return c->chosen[i];
    return NULL;
}

static bool complain_of_setting(struct cluster *c, const struct yaml *name)
{
    const char **names = arena_array(&c->arena, c->setting_count + 1, sizeof *names);
    for (uint32_t i = 0; i < c->setting_count; i++)
        names[i] = c->profile.settings->entries[i].key->text;
    names[c->setting_count] = "nodes";
    const char *system = c->profile.system.name;
    const char *near = nearest_name(name->text, name->length, names, c->setting_count + 1);
    complain(&c->reader, name,
             near != NULL
                 ? arena_format(&c->arena, "did you mean `%s`?", near)
                 : arena_format(&c->arena, "`conclave describe %s` shows all settings", system),
             "%s has no setting `%.60s`", system, name->text);
    return false;
}

static bool apply(struct cluster *c, uint32_t index, struct given *settings)
{
    const struct configuration_read *read = &c->request.rules->reads[index];
    const struct item *item = c->chosen[index];
    if (yaml_find(profile_key(&c->profile, "counts"), read->setting->text, NULL) != NULL) {
        c->watchers = (struct counted){item_number(item), item, NULL};
        return c->watchers.count > 0 || complain_of_value(c, index, "a possible number of members");
    }
    const struct yaml_entry *setting = setting_named(&c->profile, read->setting->text);
    if (setting == NULL)
        return complain_of_setting(c, read->setting);
    const char *value = value_spelt_like(setting_default(&c->profile, setting), item->value);
    if (read->unit != NULL && is_plain_number(value))
        value = arena_format(&c->arena, "%s%s", value, read->unit->text);
    settings[setting - c->profile.settings->entries] = (struct given){setting, value, item, NULL};
    return true;
}

bool chosen_apply(struct cluster *c, struct given *settings)
{
    bool good = true;
    for (uint32_t i = 0; i < read_count_of(c); i++)
        if (!is_of_nodes(&c->request.rules->reads[i]))
            good &= apply(c, i, settings);
    return good;
}
