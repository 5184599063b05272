#include "scenarios/language/read/sections.h"

#include <string.h>

#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/corrections.h"
#include "scenarios/language/read/document.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/text/words.h"
#include "scenarios/language/text/yaml_path.h"

struct tolerated_section {
    const char *name;
    const struct tolerated_section *next;
};

/* The name ends at a version, or at the ending of a file. */
static const char *name_in(const struct yaml *choice, size_t *length)
{
    const char *slash = strrchr(choice->text, '/');
    const char *begin = slash != NULL ? slash + 1 : choice->text;
    *length = strcspn(begin, " .");
    return begin;
}

const char *section_of(struct arena *arena, const struct yaml *name)
{
    size_t length;
    const char *begin = name_in(name, &length);
    return arena_text(arena, begin, length);
}

/* `choice` is the value of `algorithm` or `system`, or NULL. */
static bool section_is_chosen(const struct yaml *choice, const char *name)
{
    if (choice == NULL || choice->kind != YAML_SCALAR)
        return false;
    size_t length;
    const char *begin = name_in(choice, &length);
    return length == strlen(name) && strncmp(begin, name, length) == 0;
}

bool section_is_known(const char *name)
{
    return catalog_find(name) != NULL || catalog_find_absent(name) != NULL
           || system_exists(name, strlen(name));
}

static bool has_only_keys_of(const struct yaml *map, const struct key_map *keys)
{
    if (map == NULL || map->kind != YAML_MAP)
        return false;
    for (uint32_t i = 0; i < map->count; i++)
        if (find_key(keys, map->entries[i].key->text) == NULL)
            return false;
    return map->count > 0;
}

/* Short names are similar by chance, as `paxos` and `chaos` are. Then the contents decide. */
static bool is_near_miss(const struct key *key, const char *name, const struct yaml *value)
{
    if (nearly_same(name, key->field.name) || is_same_word(name, key->field.name))
        return true;
    if (key->inside == NULL)
        return false;
    const bool is_misplaced = find_key(key->inside, name) != NULL;
    const bool is_similar = nearest_name(name, strlen(name), &key->field.name, 1) != NULL;
    return is_misplaced || (is_similar && has_only_keys_of(value, key->inside));
}

static bool is_tolerated(const struct document *document, const char *key)
{
    for (const struct tolerated_section *s = document->tolerated; s != NULL; s = s->next)
        if (path_is_within(key, s->name))
            return true;
    return false;
}

bool document_tolerate_section(struct document *document, const char *key)
{
    if (is_tolerated(document, key))
        return true;
    struct tolerated_section *added = arena_take(&document->arena, sizeof *added);
    const char *name = arena_text(&document->arena, key, strcspn(key, "."));
    if (added == NULL || name == NULL)
        return false;
    *added = (struct tolerated_section){name, document->tolerated};
    document->tolerated = added;
    return true;
}

bool may_stand(const struct reader *r, const char *name)
{
    for (uint32_t i = 0; i < r->other_section_count; i++)
        if (strcmp(r->other_sections[i], name) == 0)
            return true;
    if (!r->all_sections)
        return false;
    if (section_is_known(name) || section_is_chosen(algorithm_or_system(r->written), name))
        return true;
    if (is_tolerated(((const struct scenario_owner *) r->scenario)->document, name))
        return true;
    const struct yaml *value = yaml_find(r->root, name, NULL);
    for (uint32_t i = 0; i < scenario_keys.count; i++)
        if (is_near_miss(&scenario_keys.keys[i], name, value))
            return false;
    return true; /* perhaps that of a plug-in; look_at_unknown_sections() warns of it */
}
