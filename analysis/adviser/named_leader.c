#include "analysis/adviser/named_leader.h"

#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/problems/untested.h"
#include "analysis/record/phrase_node.h"
#include "scenarios/language/systems/translation.h"

#define SEPARATORS " ,:[]{}\"'"

const char *named_leader_exchange(const struct scenario *scenario, node_id a, node_id b,
                                  struct arena *arena)
{
    const struct phrase names[] = {phrase_node(scenario, a), phrase_node(scenario, b)};
    struct builder text;
    yaml_write(builder_open(&text, arena), yaml_find(scenario_tree(scenario), "faults", NULL));
    const char *rest = builder_close(&text);
    FILE *out = builder_open(&text, arena);
    while (*rest != '\0') {
        const size_t word = strcspn(rest, SEPARATORS), length = word > 0 ? word : 1;
        const char *other = NULL;
        for (unsigned i = 0; i < 2; i++)
            if (strlen(names[i].text) == length && strncmp(rest, names[i].text, length) == 0)
                other = names[1 - i].text;
        if (other != NULL)
            fputs(other, out);
        else
            fprintf(out, "%.*s", (int) length, rest);
        rest += length;
    }
    return builder_close(&text);
}

static bool names_node(const struct yaml *value, const char *name)
{
    if (value->kind == YAML_SCALAR)
        return strcmp(value->text, name) == 0;
    for (uint32_t i = 0; i < value->count; i++)
        if (names_node(value->entries[i].value, name))
            return true;
    return false;
}

node_id named_leader_before(const struct run_result *r, sim_ns at)
{
    const struct leadership_row *last = NULL;
    for (uint32_t i = 0; i < r->leadership_count && r->leaderships[i].begin < at; i++)
        if (last == NULL || last->end < at || r->leaderships[i].end >= at)
            last = &r->leaderships[i];
    return last != NULL ? last->node : NODE_NONE;
}

struct named_leader named_leader_of(const struct run_record *record)
{
    const struct run_result *r = &record->result;
    const struct yaml *faults = yaml_find(scenario_tree(record->scenario), "faults", NULL);
    for (uint32_t i = 0; faults != NULL && i < r->fault_count; i++) {
        const struct fault_row *f = &r->faults[i];
        const struct fault_entry entry = fault_entry_of(record->scenario, f->spec);
        if (entry.list != ENTRY_FAULTS || entry.index >= faults->count || f->miss != MISS_NONE)
            continue;
        const node_id leader = named_leader_before(r, f->begin);
        if (leader != NODE_NONE
            && names_node(faults->entries[entry.index].value,
                          phrase_node(record->scenario, leader).text))
            return (struct named_leader){leader, f->begin};
    }
    return (struct named_leader){NODE_NONE, 0};
}
