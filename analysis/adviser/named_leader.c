#include "analysis/adviser/named_leader.h"

#include <string.h>

#include "analysis/adviser/candidates.h"
#include "analysis/adviser/listed_nodes.h"
#include "analysis/base/builder.h"
#include "analysis/record/phrase_node.h"
#include "scenarios/language/systems/translation.h"

#define SEPARATORS " ,:[]{}\"'"

/* The text with the two words exchanged. */
static const char *exchanged(const char *rest, const char *a, const char *b, struct arena *arena)
{
    struct builder text;
    FILE *out = builder_open(&text, arena);
    while (*rest != '\0') {
        const size_t word = strcspn(rest, SEPARATORS), length = word > 0 ? word : 1;
        if (strlen(a) == length && strncmp(rest, a, length) == 0)
            fputs(b, out);
        else if (strlen(b) == length && strncmp(rest, b, length) == 0)
            fputs(a, out);
        else
            fprintf(out, "%.*s", (int) length, rest);
        rest += length;
    }
    return builder_close(&text);
}

static bool has_name(const struct yaml *value, const char *name)
{
    if (value->kind == YAML_SCALAR)
        return strcmp(value->text, name) == 0;
    for (uint32_t i = 0; i < value->count; i++)
        if (has_name(value->entries[i].value, name))
            return true;
    return false;
}

/* The name of the node, or of its region; "" if there is none. */
static const char *name_of(const struct scenario *s, node_id id, bool is_of_region,
                           struct arena *arena)
{
    if (s == NULL || id == NODE_NONE || (is_of_region && s->region_of[id] >= s->region_count))
        return "";
    return arena_format(arena, "%s",
                        is_of_region ? s->regions[s->region_of[id]].name : phrase_node(s, id).text);
}

/* An entry of `faults` that names the leader of the present settings. */
struct named_fault {
    unsigned entry;
    const char *name;
    bool is_of_region;
};

static bool is_among(const struct named_fault *list, unsigned count, const char *name)
{
    for (unsigned i = 0; i < count; i++)
        if (strcmp(list[i].name, name) == 0)
            return true;
    return false;
}

/* A name stands for the role that it has at its first fault. Later, the same machine fails again,
 * and it is a fix to keep the leader away from it. */
static unsigned list_named(struct advice_search *search, const struct yaml *faults,
                           struct named_fault list[FAULT_BITS])
{
    const struct scenario *s = search->bench.scenario;
    unsigned count = 0;
    for (unsigned i = 0; faults != NULL && i < faults->count && i < FAULT_BITS; i++) {
        const struct yaml *entry = faults->entries[i].value;
        const node_id leader
            = result_leader_at(candidate_result(search->present, TRIAL_WRITTEN), i);
        const bool is_of_region = !has_name(entry, name_of(s, leader, false, &search->arena));
        const char *name = name_of(s, leader, is_of_region, &search->arena);
        if (*name != '\0' && has_name(entry, name) && !is_among(list, count, name))
            list[count++] = (struct named_fault){i, name, is_of_region};
    }
    return count;
}

/* Each exchange can change who leads at the next fault, so the control runs after each one. */
static bool find_control(struct advice_search *search, struct candidate *candidate,
                         struct failure *failure)
{
    const struct yaml *written = yaml_find(scenario_tree(search->bench.scenario), "faults", NULL);
    struct named_fault list[FAULT_BITS];
    const unsigned count = list_named(search, written, list);
    if (count == 0)
        return true;
    struct builder text;
    yaml_write(builder_open(&text, &search->arena), written);
    const char *faults = builder_close(&text);
    struct candidate *control = candidate;
    for (unsigned i = 0; i < count; i++) {
        const node_id leader
            = result_leader_at(candidate_result(control, TRIAL_WRITTEN), list[i].entry);
        struct scenario *s = change_apply(search->bench.scenario, &candidate->changes);
        const char *named = list[i].name,
                   *own = name_of(s, leader, list[i].is_of_region, &search->arena);
        scenario_free(s);
        if (*own == '\0' || is_among(list, i + 1, own))
            continue;
        faults = exchanged(faults, named, own, &search->arena);
        for (unsigned k = i; k < count; k++)
            list[k].name = exchanged(list[k].name, named, own, &search->arena);
        control
            = candidate_altered(search, candidate, &(struct fix_changes){{{"faults", faults}}, 1});
        candidate->controls[CONTROL_LEADER] = control;
        if (!search_fill(search, control, TRIAL_WRITTEN, DEPTH_GLANCE, failure))
            return false;
    }
    return true;
}

bool named_leader_fill(struct advice_search *search, struct candidate *candidate, unsigned trial,
                       enum depth depth, struct failure *failure)
{
    struct candidate *const *control = &candidate->controls[CONTROL_LEADER];
    if (!trial_varies_scenario(&search->trials[trial]))
        return true;
    if (*control == NULL && !find_control(search, candidate, failure))
        return false;
    struct candidate *tested = *control != NULL ? *control : candidate;
    return search_fill(search, tested, trial, depth, failure)
           && listed_nodes_fill(search, tested, trial, depth, failure);
}
