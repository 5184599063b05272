#include "scenarios/language/read/inherit.h"

#include <string.h>

#include "scenarios/language/language.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/graft.h"

struct inheritance {
    struct reader *r;
    const char *section;
    const struct algorithm *old; /* NULL: `section` is that of a system */
    const struct algorithm *heir;
    struct changes changes;
    const struct yaml *first_left; /* the key of the first option that is not taken over */
    const char *left;              /* the names of all of them */
};

static bool is_switch(const struct field *f)
{
    return f->type == FIELD_BOOL || f->type == FIELD_CHOICE;
}

/* A switch such as `pre_vote` has more words than true and false in some algorithms. So of two
 * switches, the value decides. */
static bool fits(const struct inheritance *h, const struct field *own, const struct yaml *value)
{
    const struct field *old
        = h->old == NULL ? NULL : catalog_option(h->old, own->name, strlen(own->name));
    if (old == NULL || (old->type != own->type && !(is_switch(old) && is_switch(own))))
        return false;
    struct diagnostics wrong = {0};
    struct reader trial = *h->r;
    trial.diagnostics = &wrong;
    void *config = arena_take(h->r->arena, h->heir->config_size);
    const bool good = config != NULL && read_field(&trial, own, value, config);
    h->r->arena->failed |= wrong.out_of_memory;
    diagnostics_clear(&wrong);
    return good;
}

/* Appends the name to *list, unless it is there, or the list is too long for a message. */
static void list_name(struct arena *arena, const char **list, const char *name)
{
    const char *quoted = arena_format(arena, "`%.80s`", name);
    if (quoted == NULL)
        return;
    if (*list == NULL)
        *list = quoted;
    else if (strstr(*list, quoted) == NULL && strlen(*list) < 200)
        *list = arena_format(arena, "%s, %s", *list, quoted);
}

/* `map` is the whole scenario, or the overrides of one node. */
static bool sets(const struct inheritance *h, const struct yaml *map, const char *name)
{
    const char *dotted = arena_format(h->r->arena, "%s.%s", h->heir->name, name);
    return yaml_find(yaml_find(map, h->heir->name, NULL), name, NULL) != NULL
           || (dotted != NULL && yaml_find(map, dotted, NULL) != NULL);
}

/* `path` leads from the top of the scenario to `map`. */
static void take_option(struct inheritance *h, const struct yaml *map, const char *path,
                        const struct yaml_entry *entry, const char *name)
{
    struct reader *r = h->r;
    const struct field *own = catalog_option(h->heir, name, strlen(name));
    if (sets(h, r->root, name) || sets(h, map, name))
        return;
    if (own == NULL || !fits(h, own, entry->value)) {
        if (h->left == NULL)
            h->first_left = entry->key;
        list_name(r->arena, &h->left, name);
        return;
    }
    list_name(r->arena, &r->inherited, name);
    struct yaml *key = arena_take(r->arena, sizeof *key);
    const char *text = arena_format(r->arena, "%s%s.%s", path, h->heir->name, name);
    if (key == NULL || text == NULL)
        return;
    *key = *entry->key;
    key->text = text;
    key->length = strlen(text);
    (void) changes_add(r, &h->changes, key, entry->value);
}

static void take_map(struct inheritance *h, const struct yaml *map, const char *path)
{
    const struct yaml *options = yaml_find(map, h->section, NULL);
    const size_t length = strlen(h->section);
    for (uint32_t i = 0; options != NULL && options->kind == YAML_MAP && i < options->count; i++)
        take_option(h, map, path, &options->entries[i], options->entries[i].key->text);
    for (uint32_t i = 0; map->kind == YAML_MAP && i < map->count; i++) {
        const char *key = map->entries[i].key->text;
        if (strncmp(key, h->section, length) == 0 && key[length] == '.')
            take_option(h, map, path, &map->entries[i], key + length + 1);
    }
}

static void remark_on_others(const struct inheritance *h)
{
    struct reader *r = h->r;
    struct remark *remark = arena_take(r->arena, sizeof *remark);
    const char *text = arena_format(
        r->arena, "`%s` has no option of the same name and type, so it ignores %s of `%s`",
        h->heir->name, h->left, h->section);
    if (remark == NULL || text == NULL)
        return;
    *remark = (struct remark){h->first_left, text, .next = r->remarks};
    r->remarks = remark;
}

bool inherit_options(struct reader *r, const char *section)
{
    const struct yaml *name = yaml_find(r->root, "algorithm", NULL);
    const struct algorithm *heir
        = name != NULL && name->kind == YAML_SCALAR ? catalog_find(name->text) : NULL;
    if (heir == NULL || !heir->inherits_options || strcmp(heir->name, section) == 0)
        return true;
    struct inheritance h = {.r = r, .section = section, .old = catalog_find(section), .heir = heir};
    take_map(&h, r->root, "");
    const struct yaml *nodes = yaml_find(yaml_find(r->root, "cluster", NULL), "overrides", NULL);
    for (uint32_t i = 0; nodes != NULL && nodes->kind == YAML_MAP && i < nodes->count; i++) {
        const struct yaml_entry *node = &nodes->entries[i];
        const char *path = arena_format(r->arena, "cluster.overrides.%s.", node->key->text);
        if (path != NULL)
            take_map(&h, node->value, path);
    }
    if (h.left != NULL)
        remark_on_others(&h);
    return !r->arena->failed && changes_apply(r, &h.changes);
}
