/* Makes a table of links from the rules of `network:` and `links:`. Nodes that all rules treat
 * alike form a class. The table has one entry for each pair of classes, so it is small in large
 * clusters. */
#include <string.h>

#include "sim/network/fate.h"
#include "sim/network/link_classes.h"

#define LINK_CUTS_NODES_MAX 64u /* with more, counting by link takes longer than it saves */

static void apply(struct link_conditions *to, const struct link_conditions *from)
{
    if (from->has_latency)
        to->latency = from->latency;
    if (from->has_loss || from->has_burst) {
        to->has_burst = from->has_burst;
        to->loss = from->loss;
        to->burst = from->burst;
    }
    if (from->has_duplicate)
        to->duplicate = from->duplicate;
}

/* Applies each rule to the pairs of classes that it names. So the time grows with the length of the
 * rules and with the pairs that they name, not with their product. */
static bool apply_rules(struct world *w, struct link_classes *classes)
{
    const struct scenario *s = w->scenario;
    uint16_t *from = memory_zeroed(&w->memory, (size_t) 2 * CLASSES_MAX * sizeof *from);
    if (from == NULL)
        return false;
    uint16_t *to = from + CLASSES_MAX;
    for (uint32_t i = 0; i < s->link_count; i++) {
        uint32_t from_count = link_classes_of(classes, &s->links[i].from, from);
        uint32_t to_count = link_classes_of(classes, &s->links[i].to, to);
        for (uint32_t a = 0; a < from_count; a++)
            for (uint32_t b = 0; b < to_count; b++)
                apply(&w->links[(size_t) from[a] * w->class_count + to[b]],
                      &s->links[i].conditions);
    }
    memory_release(&w->memory, from, (size_t) 2 * CLASSES_MAX * sizeof *from);
    return true;
}

static bool fill(struct world *w, struct link_classes *classes)
{
    sim_assert(w->class_count > 0);
    const size_t count = (size_t) w->class_count * w->class_count;
    w->links = memory_zeroed(&w->memory, count * sizeof *w->links);
    if (w->links == NULL)
        return false;
    for (size_t i = 0; i < count; i++)
        w->links[i] = w->scenario->network;
    if (!apply_rules(w, classes))
        return false;
    for (size_t i = 0; i < count; i++) {
        struct link_conditions *link = &w->links[i];
        link->has_loss = link->loss > 0;
        link->needs_no_luck = link->latency.kind == DISTRIBUTION_CONSTANT && !link->has_loss;
        if (link->latency.kind != DISTRIBUTION_UNIFORM)
            continue;
        sim_assert(link->latency.a <= link->latency.b);
        link->latencies = (uint64_t) link->latency.b - (uint64_t) link->latency.a + 1;
    }
    return true;
}

static bool any_burst(const struct world *w)
{
    for (size_t i = 0; i < (size_t) w->class_count * w->class_count; i++)
        if (w->links[i].has_burst)
            return true;
    return false;
}

static size_t state_count(const struct world *w)
{
    const struct topology *t = w->scenario->topology;
    return t == NULL ? (size_t) w->total * w->total : topology_link_count(t) + 1;
}

static size_t link_cuts_size(const struct world *w)
{
    return 2 * (size_t) w->total * w->total * sizeof *w->link_cuts;
}

bool link_table_create(struct world *w)
{
    w->link_class = memory_zeroed(&w->memory, w->total * sizeof *w->link_class);
    if (w->link_class == NULL)
        return false;
    struct link_classes classes;
    bool filled = link_classes_find(&classes, w) && fill(w, &classes);
    link_classes_close(&classes);
    if (!filled)
        return false;
    silence_open(w);
    bool burst = any_burst(w);
    if ((burst || w->scenario->fifo) && w->total > LINK_STATE_NODES_MAX)
        return false;
    if (burst && (w->burst_bad = memory_zeroed(&w->memory, state_count(w))) == NULL)
        return false;
    if (w->scenario->fifo
        && (w->last_delivery = memory_zeroed(&w->memory, state_count(w) * sizeof(sim_ns))) == NULL)
        return false;
    if (w->total <= LINK_CUTS_NODES_MAX
        && (w->link_cuts = memory_zeroed(&w->memory, link_cuts_size(w))) == NULL)
        return false;
    return true;
}

/* A latency beyond distribution_upper() is too rare for the slower path. connections_carry() checks
 * such a packet. */
static bool may_lose_answers(const struct world *w, const struct link_conditions *link)
{
    return fate_loses_all(link) || distribution_upper(&link->latency) > w->scenario->keep_alive / 2;
}

static bool is_plain(const struct world *w, const struct link_conditions *link)
{
    const bool may_overflow
        = link->latency.kind == DISTRIBUTION_UNIFORM && link->latency.b > DISTRIBUTION_MAX;
    const bool drops_acknowledgements = w->connections != NULL && may_lose_answers(w, link);
    const bool has_more_rules = link->has_burst || link->duplicate > 0;
    return !has_more_rules && !may_overflow && !drops_acknowledgements;
}

static bool has_plain_links(const struct world *w)
{
    for (size_t i = 0; i < (size_t) w->class_count * w->class_count; i++)
        if (!is_plain(w, &w->links[i]))
            return false;
    sim_assert(w->burst_bad == NULL);
    return w->last_delivery == NULL && w->end <= DISTRIBUTION_MAX;
}

void link_table_reset(struct world *w)
{
    if (w->burst_bad != NULL)
        memset(w->burst_bad, 0, state_count(w));
    if (w->last_delivery != NULL)
        memset(w->last_delivery, 0, state_count(w) * sizeof(sim_ns));
    if (w->link_cuts != NULL)
        memset(w->link_cuts, 0, link_cuts_size(w));
    w->last_held_at = TIME_NONE;
    w->cuts.count = w->slows.count = w->filters.count = 0;
    w->cut_count = w->hold_count = w->ended_cut_count = w->ended_slow_count = 0;
    w->ended_condition_count = 0;
    for (unsigned which = 0; which < CONDITION_COUNT; which++)
        w->conditions[which].count = 0;
    w->has_plain_links = !w->samples_packets && has_plain_links(w);
    network_faults_changed(w);
    silence_reset(w);
}

void link_table_destroy(struct world *w)
{
    silence_close(w);
    memory_release(&w->memory, w->link_class, w->total * sizeof *w->link_class);
    memory_release(&w->memory, w->links,
                   (size_t) w->class_count * w->class_count * sizeof *w->links);
    memory_release(&w->memory, w->burst_bad, state_count(w));
    memory_release(&w->memory, w->last_delivery, state_count(w) * sizeof(sim_ns));
    memory_release(&w->memory, w->link_cuts, link_cuts_size(w));
    memory_release(&w->memory, w->filters.items, w->filters.capacity * sizeof(struct filter));
}
