/* Decides whether the members can change during a run, and whether the algorithm allows that. */
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/reader.h"

static bool changes_members(uint32_t kind)
{
    return (fault_kinds[kind]->effects & FAULT_CHANGES_MEMBERS) != 0;
}

/* The first word of the scenario that asks for a change, or NULL. */
static const struct yaml *first_change(const struct reader *r)
{
    const struct scenario *s = r->scenario;
    const struct yaml *key = NULL;
    for (uint32_t i = 0; i < s->fault_count; i++)
        if (changes_members(s->faults[i].kind)) {
            (void) yaml_find(fault_in_tree(r->root, s, i), fault_kinds[s->faults[i].kind]->name,
                             &key);
            return key;
        }
    for (uint32_t i = 0; i < s->chaos.kind_count; i++)
        if (changes_members(s->chaos.kinds[i]))
            return yaml_find(yaml_find(r->root, "chaos", NULL), "kinds", NULL)->entries[i].value;
    if (s->spares > 0)
        (void) yaml_find(yaml_find(r->root, "cluster", NULL), "spares", &key);
    return key;
}

static const char *who_can(struct reader *r)
{
    const char *text = "the members can change with these algorithms and their systems";
    char between = ':';
    for (const struct algorithm *const *a = catalog(); *a != NULL && text != NULL; a++)
        if ((*a)->members != NULL) {
            text = arena_format(r->arena, "%s%c %s", text, between, (*a)->name);
            between = ',';
        }
    return text;
}

static bool may_change(struct reader *r, const struct yaml *at)
{
    const struct scenario *s = r->scenario;
    const struct member_rules *rules = s->algorithm->members;
    if (rules == NULL) {
        complain(r, at, who_can(r),
                 "`%s` is not possible: the members of `%s` are fixed in Conclave", at->text,
                 *s->system != '\0' ? s->system : s->algorithm->name);
        return false;
    }
    for (node_id id = 0; rules->check != NULL && id < s->nodes; id++) {
        const char *wrong = rules->check(s->configs[id]);
        if (wrong != NULL) {
            complain(r, at, NULL, "`%s` is not possible: %s", at->text, wrong);
            return false;
        }
    }
    return keeps_limit(r, at, LIMIT_CHANGING_NODES, s->nodes);
}

bool finish_members(struct reader *r)
{
    struct scenario *s = r->scenario;
    const struct member_rules *rules = s->algorithm->members;
    const struct yaml *at = first_change(r);
    if (at != NULL)
        s->members_change = may_change(r, at);
    else if (rules != NULL && rules->changes_by_itself != NULL)
        s->members_change = s->nodes <= CHANGING_NODES_MAX && rules->changes_by_itself(s->config);
    if (!s->members_change || rules == NULL)
        return true;
    struct algorithm *copy = arena_take(r->arena, sizeof *copy);
    if (copy == NULL)
        return false;
    *copy = *s->algorithm;
    rules->adapt(copy);
    s->algorithm = copy;
    return true;
}
