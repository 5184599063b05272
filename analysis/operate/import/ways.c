#include "analysis/operate/import/ways.h"

#include <ctype.h>
#include <inttypes.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/operate/import/election.h"
#include "scenarios/language/text/units.h"

#define PROCESSES_MAX 32u /* each edit reads its file again */

static const struct yaml *change_key(const struct cluster *c, const char *key)
{
    return yaml_find(yaml_find(c->profile.system.file, "change", NULL), key, NULL);
}

/* The item that meets the way's condition; without one, any item. NULL: the way does not fit. */
static const struct item *sign_of(const struct cluster *c, const struct yaml *way)
{
    const struct yaml *condition = yaml_find(way, "if", NULL);
    FOR_EACH_PARTICIPANT (participant, c->election) {
        const struct process *p = &participant->process;
        if (participant->role > PARTICIPANT_UNSTATED || p->count == 0)
            continue;
        const struct item *item
            = condition != NULL ? process_meets(&c->profile, condition, p) : p->items[0];
        if (item != NULL)
            return item;
    }
    return NULL;
}

const struct yaml *way_for(const struct cluster *c, const char *setting)
{
    const struct yaml *ways = change_key(c, "ways");
    if (yaml_find(c->profile.settings, setting, NULL) == NULL)
        return NULL;
    for (uint32_t i = 0; ways != NULL && i < ways->count; i++) {
        const struct yaml *way = ways->entries[i].value, *only = yaml_find(way, "settings", NULL);
        if ((only == NULL || any_path_matches(only, setting)) && sign_of(c, way) != NULL)
            return way;
    }
    return NULL;
}

/* ---- Names and values ------------------------------------------------------------------------ */

static const char *name_in(const struct yaml *way, const char *setting)
{
    const struct yaml *other = yaml_find(yaml_find(way, "names", NULL), setting, NULL);
    return other != NULL ? or_empty(other->text) : setting;
}

const char *way_path(struct cluster *c, const struct yaml *way, const char *setting)
{
    const struct yaml *section = yaml_find(way, "section", NULL);
    return path_join(&c->arena, section != NULL ? section->text : "", name_in(way, setting));
}

static const char *value_for(struct cluster *c, const struct setting_change *change,
                             const struct item *item)
{
    const struct yaml_entry setting = {NULL, yaml_find(c->profile.settings, change->name, NULL)};
    int64_t bytes;
    const char *why, *value = change->value;
    if (setting_is_size(setting.value))
        return read_size(value, strlen(value), &bytes, &why)
                   ? arena_format(&c->arena, "%" PRId64, bytes)
                   : value;
    const bool needs_unit = strcmp(profile_text(&c->profile, "numbers"), "with unit") == 0
                            && (item == NULL || !profile_lists(&c->profile, "without_unit", item));
    return needs_unit && value[strspn(value, "0123456789.")] == '\0'
               ? arena_format(&c->arena, "%s%s", value, setting_unit(&setting))
               : value;
}

const char *way_value(struct cluster *c, const struct setting_change *change)
{
    return value_for(c, change, NULL);
}

/* With the prefix of its neighbour: `syncLimit` beside ZOO_SERVERS is ZOO_SYNC_LIMIT. */
static const char *variable_for(struct cluster *c, const struct item *neighbour, const char *name)
{
    struct builder b;
    FILE *out = builder_open(&b, &c->arena);
    for (uint32_t i = 0; i < c->profile.variables->count; i++) {
        const struct yaml *prefix = c->profile.variables->entries[i].value;
        if (strncmp(neighbour->path, prefix->text, prefix->length) == 0) {
            fputs(prefix->text, out);
            break;
        }
    }
    for (const char *at = name; *at != '\0'; at++) {
        if (at > name && isupper((unsigned char) *at) && islower((unsigned char) at[-1]))
            fputc('_', out);
        fputc(isalnum((unsigned char) *at) ? toupper((unsigned char) *at) : '_', out);
    }
    return builder_close(&b);
}

/* ---- One member ------------------------------------------------------------------------------ */

struct editing {
    struct cluster *c;
    const struct yaml *way;
    struct edits edits;
};

static bool counts_in(const struct cluster *c, const struct process *p, const struct item *item)
{
    return item->kind <= ITEM_QUOTED
           || (item->kind != ITEM_FACT && profile_finds(&c->profile, "only_file", p, NULL) == NULL);
}

/* The item that counts in the files, whatever --set says. */
static const struct item *item_of(const struct editing *e, const struct process *p,
                                  const char *name)
{
    const char *section = or_empty(yaml_find(e->way, "owner", NULL) != NULL
                                           && yaml_find(e->way, "section", NULL) != NULL
                                       ? way_path(e->c, e->way, name)
                                       : NULL);
    const struct item *found = NULL;
    if (*section != '\0')
        return process_item(p, section);
    for (uint32_t i = 0; i < p->count; i++) {
        const struct item *item = p->items[i];
        const struct yaml_entry *setting = setting_for(&e->c->profile, item);
        const bool takes_precedence
            = found == NULL || found->kind <= ITEM_QUOTED || found->kind <= item->kind;
        if (setting != NULL && strcmp(setting->key->text, name) == 0 && counts_in(e->c, p, item)
            && takes_precedence)
            found = item;
    }
    return found;
}

static bool keeps_its_value(const struct cluster *c, const struct process *p,
                            const struct setting_change *change)
{
    const struct given *own = c->given;
    uint32_t k = 0;
    for (uint32_t i = 0; i < c->config_count; i++)
        if (c->configs[i].process == p)
            own = c->configs[i].given;
    while (strcmp(own[k].setting->key->text, change->name) != 0)
        k++;
    const char *value = given_value(c, &own[k]);
    if (change->is_for_all)
        return c->config_count > 0 && strcmp(value, change->value) == 0;
    return strcmp(value, given_value(c, &c->given[k])) != 0;
}

static void keep_edit(struct editing *e, struct edit edit)
{
    /* Several processes can read one file. */
    for (const struct edit *known = e->edits.list;
         known != NULL && known < e->edits.list + e->edits.count; known++)
        if (known->file == edit.file && known->line == edit.line
            && strcmp(known->text, edit.text) == 0)
            return;
    ARRAY_APPEND(&e->c->arena, e->edits.list, e->edits.count, edit);
}

static bool can_add_as(const struct yaml *way, enum item_kind kind)
{
    const struct yaml *forms = yaml_find(way, "as", NULL);
    if (forms == NULL)
        return kind <= ITEM_QUOTED;
    const char *form = kind == ITEM_FLAG ? "flag" : kind == ITEM_VARIABLE ? "variable" : "key";
    return any_path_matches(forms, form);
}

/* An item that shows where the system reads such settings. */
static const struct item *neighbour_of(const struct editing *e, const struct process *p)
{
    const struct yaml *paths = yaml_find(e->way, "beside", NULL);
    for (uint32_t k = 0; paths != NULL && k < paths->count; k++)
        for (uint32_t i = 0; i < p->count; i++)
            if (item_is(&e->c->profile, paths->entries[k].value->text, p->items[i])
                && counts_in(e->c, p, p->items[i]) && can_add_as(e->way, p->items[i]->kind))
                return p->items[i];
    return NULL;
}

static bool add_missing(struct editing *e, const struct process *p, struct new_setting *missing,
                        unsigned count, struct edit *edit)
{
    const struct yaml *section = yaml_find(e->way, "section", NULL);
    const struct item *neighbour = neighbour_of(e, p);
    if (neighbour == NULL)
        return false;
    for (unsigned i = 0; i < count; i++)
        missing[i].name = neighbour->kind == ITEM_VARIABLE
                              ? variable_for(e->c, neighbour, missing[i].name)
                              : name_in(e->way, missing[i].name);
    if (section != NULL && neighbour->kind <= ITEM_QUOTED)
        return edit_add_below(&e->c->input, p, neighbour->file, section->text, missing, count,
                              edit);
    return edit_add_beside(&e->c->input, neighbour, missing, count, edit);
}

static bool edit_process(struct editing *e, const struct process *p,
                         const struct setting_change *changes, unsigned count)
{
    struct new_setting *missing = arena_array(&e->c->arena, count, sizeof *missing);
    unsigned missing_count = 0;
    struct edit edit;
    for (const struct setting_change *s = changes; s < changes + count; s++) {
        const struct item *item = item_of(e, p, s->name);
        const char *value = value_for(e->c, s, item);
        if (keeps_its_value(e->c, p, s) || (item != NULL && strcmp(item->value, value) == 0))
            continue;
        if (item == NULL)
            missing[missing_count++] = (struct new_setting){s->name, value};
        else if (edit_replace(&e->c->input, item, value, &edit))
            keep_edit(e, edit);
        else
            return false;
    }
    if (missing_count == 0)
        return true;
    if (!add_missing(e, p, missing, missing_count, &edit))
        return false;
    keep_edit(e, edit);
    return true;
}

/* ---- All members ----------------------------------------------------------------------------- */

struct edits way_edits(struct cluster *c, const struct yaml *way,
                       const struct setting_change *changes, unsigned count)
{
    const bool is_watched = yaml_find(way, "watched", NULL) != NULL;
    const enum participant_role role = is_watched ? PARTICIPANT_UNSTATED : PARTICIPANT_VOTER;
    struct editing e = {c, way, {.file = sign_of(c, way)->file}};
    uint32_t members = 0, processes = 0;
    bool good = true;
    for (const struct participant *participant = c->election->participants;
         good && participant != NULL; participant = participant->next) {
        const struct process *p = &participant->process;
        if (participant->role != role)
            continue;
        members += p->replicas > 0 ? p->replicas : MEMBERS_MAX;
        good = ++processes <= PROCESSES_MAX && edit_process(&e, p, changes, count);
    }
    if (!good)
        e.edits.count = 0;
    e.edits.lacks_members
        = members < (is_watched || c->watchers.count == 0 ? c->nodes : c->watchers).count;
    const char *text = e.edits.file->text;
    e.edits.is_rendered
        = strstr(text, "managed-by: Helm") != NULL
          || (strstr(text, "# Source: ") != NULL && strstr(text, "/templates/") != NULL);
    return e.edits;
}

const char *way_fill(const struct cluster *c, const char *placeholder)
{
    const struct yaml *path = yaml_find(change_key(c, "fills"), placeholder, NULL);
    const char *value = NULL;
    if (path == NULL || path->text == NULL)
        return NULL;
    FOR_EACH_PARTICIPANT (participant, c->election) {
        if (participant->role != PARTICIPANT_VOTER)
            continue;
        const struct item *item = process_has(&c->profile, path->text, &participant->process);
        const char *own = strcmp(path->text, "@election") == 0       ? c->election->key
                          : item != NULL && item_doubt(item) == NULL ? item->value
                                                                     : "";
        if (!isalnum((unsigned char) *clean_name(own))
            || (value != NULL && strcmp(own, value) != 0))
            return NULL;
        value = own;
    }
    return value;
}
