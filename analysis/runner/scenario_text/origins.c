/* The rows that say which file gave which setting, for a scenario with bases. */
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/runner/scenario_text/rows.h"
#include "scenarios/language/read/extends.h"
#include "scenarios/language/systems/system.h"

struct origins {
    struct model_pair *pairs;
    unsigned count;
};

static const char *place_of(const struct model *m, const struct yaml *value)
{
    const bool has_lines = value->line > 0 && !yaml_is_from_set(value);
    return has_lines ? TEXT(m, "%s:%u", value->source->name, value->line) : value->source->name;
}

/* Whether all of the value stands in one line of one file. */
static bool has_one_place(const struct yaml *value, const struct yaml *first)
{
    for (uint32_t i = 0; i < value->count; i++)
        if (!has_one_place(value->entries[i].value, first))
            return false;
    return value->source == first->source && value->line == first->line;
}

/* Settings in one line of a scenario share a row. A list is one setting, unless several files have
 * added to it. */
static void add_origins(const struct model *m, struct origins *o, const char *path,
                        const struct yaml *value)
{
    const bool is_of_configuration = value->column == 0;
    bool is_split
        = value->kind == YAML_MAP && (is_of_configuration || !has_one_place(value, value));
    for (uint32_t i = 0; i < value->count; i++)
        is_split |= value->entries[i].value->source != value->source;
    if (!is_split) {
        const struct model_pair pair = {path, place_of(m, value)};
        ARRAY_APPEND(m->arena, o->pairs, o->count, pair);
    }
    for (uint32_t i = 0; is_split && i < value->count; i++) {
        const struct yaml_entry *e = &value->entries[i];
        const char *name = e->key != NULL ? e->key->text : TEXT(m, "%u", i);
        add_origins(m, o, model_join(m, path, ".", name), e->value);
    }
}

void model_origins(struct model *m)
{
    const struct bases bases = scenario_bases(m->s);
    const struct yaml *root = scenario_written_tree(m->s);
    struct origins o = {0};
    for (uint32_t i = 0; bases.count > 0 && i < root->count; i++)
        if (strcmp(root->entries[i].key->text, "observed") != 0)
            add_origins(m, &o, root->entries[i].key->text, root->entries[i].value);
    m->label = "origins";
    model_pairs(m, o.pairs, o.count);
    m->label = "notes";
    for (const char *line = bases.notes; line != NULL && *line != '\0';) {
        const int length = (int) strcspn(line, "\n");
        model_line(m, "%.*s", length, line);
        line += length + (line[length] == '\n');
    }
}
