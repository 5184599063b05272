/* Finds what affects the elections of the real cluster, but has no model. */
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/operate/import/election.h"

void cluster_leave_out(struct cluster *c, const struct item *item, const char *name,
                       const char *effect)
{
    item_use(item);
    for (uint32_t i = 0; i < c->left_out_count; i++)
        if (strcmp(c->left_out[i].name, name) == 0)
            return;
    ARRAY_APPEND(&c->arena, c->left_out, c->left_out_count, (struct left_out){name, effect, item});
}

/* Without `if`, the name can stand in any section. */
static const struct item *find_in(struct cluster *c, const struct profile *profile,
                                  const char *name, const struct yaml *rule,
                                  const struct process *p)
{
    const struct yaml *condition = yaml_find(rule, "if", NULL);
    if (condition != NULL)
        return process_meets(profile, condition, p);
    const struct yaml *usual = yaml_find(rule, "default", NULL);
    const char *usual_text = usual != NULL ? or_empty(usual->text) : NULL;
    const char *inner = arena_format(&c->arena, "*.%s", name);
    for (uint32_t i = 0; i < p->count; i++) {
        const struct item *item = p->items[i];
        if (!item_is(profile, name, item) && !item_is(profile, inner, item))
            continue;
        if (usual == NULL || strcmp(value_spelt_like(usual_text, item->value), usual_text) != 0)
            return item;
        item_use(item);
    }
    return NULL;
}

/* True without a condition. */
static bool any_member_meets(const struct election *election, const struct profile *profile,
                             const struct yaml *condition)
{
    if (condition == NULL)
        return true;
    FOR_EACH_PARTICIPANT (participant, election)
        if (process_meets(profile, condition, &participant->process) != NULL)
            return true;
    return false;
}

const struct item *election_finds(struct cluster *c, const struct election *election,
                                  const struct profile *profile, const char *name,
                                  const struct yaml *rule)
{
    const struct item *first = NULL;
    const struct yaml *excluded = yaml_find(rule, "not_counting", NULL);
    unsigned long without = 0;
    if (!any_member_meets(election, profile, yaml_find(rule, "if_any_member", NULL)))
        return NULL;
    FOR_EACH_PARTICIPANT (participant, election) {
        if (participant->role == PARTICIPANT_MERGED || participant->role == PARTICIPANT_OFF)
            continue;
        const struct item *item = find_in(c, profile, name, rule, &participant->process);
        item_use(item);
        first = first != NULL ? first : item;
        const bool is_excluded
            = excluded != NULL && process_meets(profile, excluded, &participant->process) != NULL;
        without += item == NULL && !is_excluded && participant->role <= PARTICIPANT_UNSTATED;
    }
    const struct yaml *enough = yaml_find(rule, "unless_without", NULL);
    const bool is_harmless = enough != NULL && without >= strtoul(or_empty(enough->text), NULL, 10);
    return is_harmless ? NULL : first;
}

static void find_left_out(struct cluster *c, const char *key, const struct election *election,
                          const struct profile *profile)
{
    const struct yaml *rules = profile_key(&c->profile, key);
    for (uint32_t i = 0; i < rules->count; i++) {
        const struct yaml_entry *rule = &rules->entries[i];
        const struct yaml *does = yaml_find(rule->value, "does", NULL);
        const struct item *item
            = election_finds(c, election, profile, rule->key->text, rule->value);
        if (item != NULL)
            cluster_leave_out(c, item, rule->key->text,
                              or_empty((does != NULL ? does : rule->value)->text));
    }
}

void cluster_find_left_out(struct cluster *c)
{
    find_left_out(c, "left_out", c->election, &c->profile);
    if (c->store != NULL)
        find_left_out(c, "left_out_of_store", c->store, c->store->profile);
}
