#include "sim/faults/schedule/absent_store.h"

static bool is_only_store(const struct selector *selector)
{
    for (uint32_t i = 0; i < selector->count; i++)
        if (selector->items[i].kind != SELECTOR_STORE)
            return false;
    return selector->count > 0;
}

static bool lacks_target_or_end(const struct fault_arguments *a)
{
    return is_only_store(&a->target) || is_only_store(&a->from) || is_only_store(&a->to)
           || is_only_store(&a->between.ends[0]) || is_only_store(&a->between.ends[1]);
}

static uint32_t count_store_groups(const struct groups *groups)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < groups->count; i++)
        count += is_only_store(&groups->listed[i]);
    return count;
}

bool fault_lacks_store(const struct scenario *s, const struct fault_spec *fault)
{
    const struct fault_arguments *a = &fault->arguments;
    return s->services == 0
           && (lacks_target_or_end(a) || is_only_store(&a->groups.of)
               || count_store_groups(&a->groups) > 0);
}

static bool lists_all_members(const struct scenario *s, const struct selector *group)
{
    uint32_t count = 0;
    for (const struct selector_item *i = group->items; i < group->items + group->count; i++) {
        if (i->kind == SELECTOR_ALL)
            return true;
        count += i->kind == SELECTOR_REGION ? s->regions[i->index].count : i->kind == SELECTOR_NODE;
    }
    return count >= s->nodes;
}

/* The members that no group lists form one more group. */
static bool divides_members(const struct scenario *s, const struct groups *groups)
{
    for (uint32_t i = 0; i < groups->count; i++)
        if (!is_only_store(&groups->listed[i]) && !lists_all_members(s, &groups->listed[i]))
            return true;
    return false;
}

bool faults_are_for_absent_store(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->fault_count; i++) {
        const struct fault_spec *f = &s->faults[i];
        if (!fault_lacks_store(s, f) || divides_members(s, &f->arguments.groups))
            return false;
    }
    return s->fault_count > 0;
}
