/* Conditions that faults set on links for a while: loss, duplicates and latency. */
#include "sim/base/apart.h"
#include "sim/engine/world_state.h"
#include "sim/network/slowness.h"

static void add_condition(struct world *w, enum condition which, struct active_condition condition)
{
    sim_assert(which < CONDITION_COUNT);
    sim_assert(!conditions_have_ended(w, condition.occurrence));
    condition.selection = condition.repeats_from = condition.occurrence;
    struct active_condition *added = world_append(w, &w->conditions[which], sizeof *added);
    if (added != NULL)
        *added = condition;
    network_faults_changed(w);
}

void conditions_set_loss(struct world *w, uint32_t occurrence, uint64_t rate)
{
    sim_assert(schedule_has_effect(w, FAULT_LOSES));
    silence_note_loss(w, rate);
    add_condition(
        w, CONDITION_LOSS,
        (struct active_condition){.occurrence = occurrence, .rate = rate, .severity = rate});
}

void conditions_set_duplicate(struct world *w, uint32_t occurrence, uint64_t rate)
{
    add_condition(
        w, CONDITION_DUPLICATE,
        (struct active_condition){.occurrence = occurrence, .rate = rate, .severity = rate});
}

void conditions_set_latency(struct world *w, uint32_t occurrence,
                            const struct distribution *latency)
{
    sim_assert(latency != NULL);
    sim_assert(schedule_has_effect(w, FAULT_DELAYS));
    silence_note_latency(w, latency);
    const sim_ns middle = distribution_lower(latency) / 2 + distribution_upper(latency) / 2;
    add_condition(w, CONDITION_LATENCY,
                  (struct active_condition){
                      .occurrence = occurrence, .latency = latency, .severity = (uint64_t) middle});
}

static enum condition_links links_of(const struct fault_arguments *a)
{
    if (a->target.count > 0)
        return LINKS_OF;
    if (a->between.ends[0].count > 0)
        return LINKS_BETWEEN;
    return a->from.count > 0 ? LINKS_ONE_WAY : LINKS_ALL;
}

static bool applies(const struct world *w, const struct active_condition *c, node_id from,
                    node_id to)
{
    if (c->links == LINKS_ALL)
        return true;
    if (c->links == LINKS_OF) {
        const struct node_set of = schedule_set(w, c->slot, SET_TARGET);
        return node_set_has(&of, from) || node_set_has(&of, to);
    }
    const struct node_set one = schedule_set(w, c->slot, SET_FROM);
    sim_assert(c->links == LINKS_BETWEEN || c->links == LINKS_ONE_WAY);
    const struct node_set other = schedule_set(w, c->slot, SET_TO);
    return (node_set_has(&one, from) && node_set_has(&other, to))
           || (c->links == LINKS_BETWEEN && node_set_has(&one, to) && node_set_has(&other, from));
}

/* A bit for each set of the condition's fault that has the node. */
static unsigned sets_with(const struct world *w, const struct active_condition *c, node_id node)
{
    unsigned bits = 0;
    for (unsigned which = 0; c->links != LINKS_ALL && which < SET_COUNT; which++) {
        const struct node_set set = schedule_set(w, c->slot, which);
        bits |= (unsigned) node_set_has(&set, node) << which;
    }
    return bits;
}

/* Nodes that are in the same sets are interchangeable, so two of each class stand for all links. */
static bool select_same_links(const struct world *w, const struct active_condition *a,
                              const struct active_condition *b)
{
    enum { CLASS_COUNT = 1 << 2 * SET_COUNT };
    uint8_t sampled[CLASS_COUNT] = {0};
    node_id sample[2 * CLASS_COUNT];
    uint32_t count = 0;
    for (node_id id = 0; id < w->node_count + world_service_count(w); id++) {
        const unsigned sets = sets_with(w, a, id) << SET_COUNT | sets_with(w, b, id);
        if (sampled[sets] < 2) {
            sampled[sets]++;
            sample[count++] = id;
        }
    }
    for (uint32_t i = 0; i < count; i++)
        for (uint32_t j = 0; j < count; j++)
            if (i != j
                && applies(w, a, sample[i], sample[j]) != applies(w, b, sample[i], sample[j]))
                return false;
    return true;
}

/* Only a step or the end of a leadership can end a fault without `for` before `settle`. */
static bool is_final_stage(const struct world *w, const struct active_condition *c)
{
    const struct active_fault *f = schedule_fault(w, c->slot);
    const bool has_end_step
        = f->spec < w->scenario->fault_count && w->scenario->faults[f->spec].has_end_step;
    return c->is_stage && !has_end_step && f->owner == NODE_NONE;
}

/* Unlike select_same_links(), this also holds for the links of the client's host. */
static bool are_equal(const struct world *w, const struct active_condition *a,
                      const struct active_condition *b)
{
    const bool has_same_value = a->rate == b->rate && a->latency == b->latency;
    if (!has_same_value || a->links != b->links)
        return false;
    for (node_id id = 0; id < w->total; id++)
        if (sets_with(w, a, id) != sets_with(w, b, id))
            return false;
    return true;
}

/* Gives the newest condition the selection of the earlier ones with the same links. */
static void join_selection(const struct world *w, struct array *list)
{
    struct active_condition *items = list->items, *newest = &items[list->count - 1];
    for (uint32_t i = list->count - 1; i-- > 0;) {
        if (conditions_have_ended(w, items[i].occurrence)
            || !select_same_links(w, &items[i], newest))
            continue;
        newest->selection = items[i].selection;
        if (&items[i + 1] == newest && are_equal(w, &items[i], newest))
            newest->repeats_from = items[i].repeats_from;
        return;
    }
}

/* The stages that yield to a final one can never be in force again. They leave the list, where
 * recurring stages would pile up. */
static void end_replaced_stages(struct world *w, struct array *list)
{
    struct active_condition *items = list->items;
    const struct active_condition newest = items[list->count - 1];
    uint32_t kept = 0;
    for (uint32_t i = 0; i + 1 < list->count; i++) {
        const bool is_replaced = items[i].is_stage && items[i].selection == newest.selection;
        if (is_replaced && !conditions_have_ended(w, items[i].occurrence))
            schedule_fault(w, items[i].slot)->replaced_at = w->now;
        else
            items[kept++] = items[i];
    }
    items[kept] = newest;
    list->count = kept + 1;
}

void conditions_limit(struct world *w, const struct fault_instance *fault)
{
    enum condition_links links = links_of(fault->arguments);
    const struct fault_row *row = schedule_row(w, fault->number);
    if (links == LINKS_OF && row->target_count == 0)
        schedule_name_target(w, NODE_NONE); /* no target at all means the whole network */
    for (unsigned which = 0; which < CONDITION_COUNT; which++) {
        struct array *list = &w->conditions[which];
        struct active_condition *items = list->items;
        if (list->count == 0 || items[list->count - 1].occurrence != fault->number)
            continue;
        struct active_condition *newest = &items[list->count - 1];
        newest->links = links;
        newest->slot = fault->slot;
        newest->is_stage = schedule_fault(w, fault->slot)->ends_at == SIM_FOREVER;
        join_selection(w, list);
        if (is_final_stage(w, newest))
            end_replaced_stages(w, list);
    }
}

/* ---- The conditions in force on one link ----------------------------------------------------- */

static bool yields(const struct world *w, const struct array *list, uint32_t index)
{
    const struct active_condition *items = list->items;
    for (uint32_t i = index + 1; items[index].is_stage && i < list->count; i++)
        if (items[i].selection == items[index].selection
            && !conditions_have_ended(w, items[i].occurrence))
            return true;
    return false;
}

/* The index of the oldest condition that this one repeats, or its own. */
static uint32_t first_repeat(const struct active_condition *items, uint32_t index)
{
    const uint32_t occurrence = items[index].repeats_from;
    uint32_t first = occurrence == items[index].occurrence ? index : 0;
    while (first < index) {
        const uint32_t middle = first + (index - first) / 2;
        if (items[middle].occurrence < occurrence)
            first = middle + 1;
        else
            index = middle;
    }
    return first;
}

/* The next older condition in force than `newer`, or the newest if that is NULL; or NULL. It skips
 * repeats, which change nothing, so a recurring fault that overlaps itself costs little. */
static inline const struct active_condition *next_in_force(const struct world *w,
                                                           enum condition which, node_id from,
                                                           node_id to,
                                                           const struct active_condition *newer)
{
    const struct array *list = &w->conditions[which];
    const struct active_condition *items = list->items;
    const bool is_exempt = newer != NULL && newer->latency == NULL && newer->rate == 0;
    if (is_exempt)
        return NULL;
    uint32_t i = newer == NULL ? list->count : first_repeat(items, (uint32_t) (newer - items));
    while (i-- > 0) {
        if (conditions_have_ended(w, items[i].occurrence))
            continue;
        if (!applies(w, &items[i], from, to))
            i = first_repeat(items, i);
        else if (!yields(w, list, i))
            return &items[i];
    }
    return NULL;
}

const struct active_condition *conditions_find(const struct world *w, enum condition which,
                                               node_id from, node_id to)
{
    const struct active_condition *worst = NULL, *c = NULL;
    sim_assert(from < w->total);
    sim_assert(to < w->total);
    while ((c = next_in_force(w, which, from, to, c)) != NULL)
        if (worst == NULL || c->severity > worst->severity)
            worst = c;
    return worst;
}

static APART sim_ns draw_longest(struct world *w, node_id from, node_id to, struct rng *stream)
{
    const struct active_condition *c = next_in_force(w, CONDITION_LATENCY, from, to, NULL);
    w->delayed += c != NULL || slowness_delays(w, from, to);
    if (c == NULL)
        return slowness_apply(w, from, to,
                              distribution_draw(&link_table_at(w, from, to)->latency, stream));
    const struct rng unused = *stream;
    sim_ns longest = distribution_draw(c->latency, stream);
    while ((c = next_in_force(w, CONDITION_LATENCY, from, to, c)) != NULL) {
        struct rng alone = unused;
        const sim_ns takes = distribution_draw(c->latency, &alone);
        if (takes > longest) {
            longest = takes;
            *stream = alone;
        }
    }
    return slowness_apply(w, from, to, longest);
}

/* Most runs have no slow node, and at most one latency fault, which applies to all links. */
sim_ns conditions_draw_latency(struct world *w, node_id from, node_id to, struct rng *stream)
{
    const struct active_condition *only = conditions_newest(w, CONDITION_LATENCY);
    const bool may_combine = w->slows.count > 0 || w->conditions[CONDITION_LATENCY].count > 1;
    if (may_combine || (only != NULL && only->links != LINKS_ALL))
        return draw_longest(w, from, to, stream);
    w->delayed += only != NULL;
    return distribution_draw(only != NULL ? only->latency : &link_table_at(w, from, to)->latency,
                             stream);
}

sim_ns conditions_least_latency(const struct world *w, node_id from, node_id to)
{
    const struct active_condition *c = next_in_force(w, CONDITION_LATENCY, from, to, NULL);
    sim_ns least = c == NULL ? distribution_lower(&link_table_at(w, from, to)->latency) : 0;
    for (; c != NULL; c = next_in_force(w, CONDITION_LATENCY, from, to, c)) {
        const sim_ns lower = distribution_lower(c->latency);
        least = lower > least ? lower : least;
    }
    return slowness_apply(w, from, to, least);
}

/* ---- The end of a condition ------------------------------------------------------------------ */

static void drop_ended_conditions(struct world *w)
{
    for (unsigned which = 0; which < CONDITION_COUNT; which++) {
        struct active_condition *items = w->conditions[which].items;
        uint32_t kept = 0;
        for (uint32_t i = 0; i < w->conditions[which].count; i++)
            if (!conditions_have_ended(w, items[i].occurrence))
                items[kept++] = items[i];
        w->conditions[which].count = kept;
    }
    w->ended_condition_count = 0;
}

/* The last condition of a list never has ended: conditions_newest() returns it. Other conditions
 * that have ended stay until they may be half of all. So each one costs little among many. */
void conditions_clear(struct world *w, uint32_t occurrence)
{
    uint32_t total = 0;
    sim_assert(conditions_have_ended(w, occurrence));
    for (unsigned which = 0; which < CONDITION_COUNT; which++) {
        const struct active_condition *items = w->conditions[which].items;
        uint32_t *count = &w->conditions[which].count;
        while (*count > 0 && conditions_have_ended(w, items[*count - 1].occurrence))
            --*count;
        total += *count;
    }
    if (++w->ended_condition_count > total / 2)
        drop_ended_conditions(w);
    silence_note_change(w);
    network_faults_changed(w);
}
