#include "sim/faults/schedule/overlap.h"

#include <string.h>

#include "sim/cluster/select_list.h"
#include "sim/faults/schedule/lengths.h"

static bool is_drawn_stall(const struct scenario *s, uint32_t spec, const struct fault_spec *fault)
{
    const struct hiccup_source *h = scenario_hiccup(s, spec);
    const bool is_measured = h != NULL && h->recording != NULL;
    const bool stalls
        = (fault_kinds[fault->kind]->effects & (FAULT_PAUSES | FAULT_STALLS | FAULT_CUTS)) != 0;
    const bool recurs = fault->recurring && fault->when == NULL;
    const bool has_nodes = fault->arguments.target.count > 0; /* `block` has only links */
    return stalls && has_nodes && recurs && fault->has_for && !is_measured;
}

/* An entry of `hiccups` has a specification for each machine. */
static bool share_entry(const struct scenario *s, uint32_t one, uint32_t other)
{
    const struct hiccup_source *a = scenario_hiccup(s, one), *b = scenario_hiccup(s, other);
    return one == other || (a != NULL && b != NULL && a->entry == b->entry);
}

static bool share_node(const struct node_set *one, const struct node_set *other)
{
    for (uint32_t i = 0; i < one->word_count; i++)
        if ((one->words[i] & other->words[i]) != 0)
            return true;
    return false;
}

bool overlap_skips(const struct world *w, uint32_t spec, const struct fault_spec *fault,
                   struct rng stream, uint32_t slot)
{
    if (!is_drawn_stall(w->scenario, spec, fault))
        return false;
    struct node_set target = schedule_set(w, slot, SET_TARGET);
    memset(target.words, 0, target.word_count * sizeof *target.words);
    (void) lengths_draw(w, spec, fault, &stream); /* the nodes are drawn after the length */
    (void) select_list(w, &fault->arguments.target, &stream, &target);
    for (uint32_t other = 0; other < w->faults.count; other++) {
        const struct active_fault *f = schedule_fault(w, other);
        if (other == slot || !f->active || f->ends_at <= w->now)
            continue;
        const struct node_set stalled = schedule_set(w, other, SET_TARGET);
        if (share_entry(w->scenario, spec, f->spec) && share_node(&target, &stalled))
            return true;
    }
    return false;
}
