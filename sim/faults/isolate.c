/* Isolate: the targets cannot exchange messages with any other node. */
#include <string.h>

#include "sim/faults/fault.h"
#include "sim/observer.h"
#include "sim/scenario.h"

static const char *const directions[] = {"both", "in", "out", NULL};
static_assert(sizeof directions / sizeof *directions == DIRECTION_OUT + 2, "and NULL");

static const struct field fields[] = {
    FAULT_TARGET("isolate", "the nodes that are isolated, also from each other; `partition: [eu]` "
                            "keeps a region together"),
    FIELD_WORDS(struct fault_arguments, direction, FIELD_CHOICE, "both", directions,
                "the messages that are lost: those to the nodes (in), from them (out), or both",
                NULL),
    FAULT_ONLY,
};

static const char *const aliases[] = {"disconnect", NULL};

static void cut(struct world *w, const struct fault_instance *fault, const struct node_set *inside)
{
    if (fault->arguments->direction != DIRECTION_IN)
        connectivity_begin_cut(w, fault->number, inside, &fault->to);
    if (fault->arguments->direction != DIRECTION_OUT)
        connectivity_begin_cut(w, fault->number, &fault->to, inside);
}

/* Targets on the same machine need no network to reach each other. */
static void cut_machine(struct world *w, struct fault_instance *fault, node_id first)
{
    const struct scenario *s = world_scenario(w);
    memset(fault->from.words, 0, fault->from.word_count * sizeof *fault->from.words);
    memset(fault->to.words, 0, fault->to.word_count * sizeof *fault->to.words);
    for (node_id id = 0; id < s->nodes + s->services; id++) {
        bool inside = node_set_has(&fault->target, id) && scenario_same_host(s, first, id);
        if (inside && id < first)
            return; /* this machine is cut off already */
        node_set_add(inside ? &fault->from : &fault->to, id);
    }
    cut(w, fault, &fault->from);
}

static void begin(struct world *w, struct fault_instance *fault)
{
    if (filters_begin(w, fault, FAULT_CUTS))
        return;
    if (world_scenario(w)->host_count > 0) {
        FOR_EACH_TARGET (id, fault)
            cut_machine(w, fault, id);
        return;
    }
    for (node_id id = 0; id < world_node_count(w) + world_service_count(w); id++)
        node_set_add(&fault->to, id);
    cut(w, fault, &fault->target);
}

static void end(struct world *w, struct fault_instance *fault)
{
    if (!filters_end(w, fault))
        connectivity_end_cut(w, fault->number);
}

const struct fault_kind isolate_fault = {
    .name = "isolate",
    .about = "drops all messages between each target and all other nodes, in one direction or both",
    .example = "{at: 12s, for: 3s, isolate: leader, direction: both}",
    .words = "{isolate} [is isolated|are isolated from all nodes and each other]{direction:"
             "| (incoming messages are dropped, outgoing ones arrive)"
             "| (outgoing messages are dropped, incoming ones arrive)}",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_LASTING,
    .aliases = aliases,
    .in_chaos = true,
    .begin = begin,
    .end = end,
    .effects = FAULT_CUTS,
    .noun = "isolation",
};
