/* The rows that say which file gave which setting, for a scenario with bases. */
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/runner/scenario_text/rows.h"
#include "scenarios/language/read/extends.h"
#include "scenarios/language/read/merge.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/text/yaml_edit.h"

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

/* By its place, because --set makes a copy of the entry that it changes. */
static bool has_entry(const struct yaml *list, const struct yaml *entry)
{
    for (uint32_t i = 0; list != NULL && i < list->count; i++) {
        const struct yaml *other = list->entries[i].value;
        if (other->source == entry->source && other->begin == entry->begin)
            return true;
    }
    return false;
}

/* Writes a line for each entry of a base's list that the scenario lacks. Returns their number. */
static unsigned add_replaced(struct model *m, const struct yaml *of_base)
{
    const struct yaml *faults = yaml_find(scenario_written_tree(m->s), "faults", NULL);
    unsigned count = 0;
    for (uint32_t i = 0; of_base != NULL && of_base->kind == YAML_LIST && i < of_base->count; i++) {
        const struct yaml *entry = of_base->entries[i].value;
        if (has_entry(faults, entry))
            continue;
        model_line(m, "%s of %s", yaml_for_hint(m->arena, entry), place_of(m, entry));
        count++;
    }
    return count;
}

static void add_replaced_faults(struct model *m, struct bases bases)
{
    unsigned count = 0;
    m->label = "replaced";
    for (const struct base *b = bases.all; b != NULL && b < bases.all + bases.count; b++) {
        count += add_replaced(m, yaml_find(b->root, "faults", NULL));
        count += add_replaced(m, yaml_find(b->root, ADD_FAULTS_KEY, NULL));
    }
    if (count > 0)
        model_line(m, "`faults` replaces the faults of a base; `" ADD_FAULTS_KEY "` keeps them");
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
    add_replaced_faults(m, bases);
    m->label = "notes";
    for (const char *line = bases.notes; line != NULL && *line != '\0';) {
        const int length = (int) strcspn(line, "\n");
        model_line(m, "%.*s", length, line);
        line += length + (line[length] == '\n');
    }
}
