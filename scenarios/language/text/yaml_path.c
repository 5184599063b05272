#include "scenarios/language/text/yaml_path.h"

#include <stdio.h>
#include <string.h>

#include "scenarios/language/text/ascii.h"

bool path_is_within(const char *path, const char *outer)
{
    const size_t length = strlen(outer);
    return starts_with(path, outer) && (path[length] == '\0' || path[length] == '.');
}

bool path_chooses_algorithm(const char *path)
{
    return strcmp(path, "algorithm") == 0 || strcmp(path, "system") == 0;
}

const char *path_without_node(const char *path)
{
    static const char nodes[] = "cluster.overrides.";
    const char *dot = starts_with(path, nodes) ? strchr(path + strlen(nodes), '.') : NULL;
    return dot != NULL ? dot + 1 : path;
}

const struct yaml *yaml_at_path(const struct yaml *tree, const char *path)
{
    for (uint32_t i = 0; i < tree->count; i++) {
        const struct yaml_entry *entry = &tree->entries[i];
        char index[sizeof "4294967295"];
        (void) snprintf(index, sizeof index, "%u", i);
        const char *name = tree->kind == YAML_MAP ? entry->key->text : index;
        if (!path_is_within(path, name))
            continue;
        const char *rest = path + strlen(name);
        const struct yaml *value
            = *rest == '\0' ? entry->value : yaml_at_path(entry->value, rest + 1);
        if (value != NULL)
            return value;
    }
    return NULL;
}
