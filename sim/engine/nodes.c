#include "sim/engine/nodes.h"

static size_t rounded(size_t size)
{
    return (size + 15) / 16 * 16;
}

/* An algorithm that declares no workspace breaks a rule if it asks for one. It gets a block all the
 * same, because its callback goes on until it returns. */
#define UNDECLARED_WORKSPACE 4096u

/* All nodes have as much room as the one that needs most. */
static void measure_nodes(struct world *w)
{
    const struct algorithm *a = w->algorithm;
    const void *before = NULL;
    for (node_id id = 0; id < w->total; id++) {
        const void *config = w->scenario->configs[id];
        if (config == before && id > 0)
            continue;
        before = config;
        size_t state = rounded(a->state_size(config, w->node_count));
        size_t workspace
            = a->workspace_size == NULL ? 0 : rounded(a->workspace_size(config, w->node_count));
        w->state_size = state > w->state_size ? state : w->state_size;
        w->workspaces.size = workspace > w->workspaces.size ? workspace : w->workspaces.size;
    }
    sim_assert(w->state_size > 0);
    w->annexes.size = rounded(a->annex_size);
    if (w->workspaces.size == 0 && w->options.reports_broken_rules)
        w->workspaces.size = UNDECLARED_WORKSPACE;
    if (w->annexes.size == 0 && w->options.reports_broken_rules)
        w->annexes.size = UNDECLARED_WORKSPACE;
    w->lacks_blocks = true;
}

bool nodes_create(struct world *w)
{
    sim_assert(w->set_words * 64 >= w->total);
    const struct algorithm *a = w->algorithm;
    measure_nodes(w);
    w->timer_count = a->timer_count;
    while (w->total > UINT32_C(1) << w->node_bits)
        w->node_bits++;
    w->nodes = memory_zeroed(&w->memory, w->total * sizeof *w->nodes);
    w->awake = memory_zeroed(&w->memory, w->set_words * sizeof *w->awake);
    w->states = memory_zeroed(&w->memory, w->total * w->state_size);
    w->durables = memory_zeroed(&w->memory, (size_t) w->total * w->durable_size + 1);
    w->timers = memory_zeroed(&w->memory, w->timer_count * sizeof *w->timers + 1);
    w->traffic = memory_zeroed(&w->memory, a->message_count * sizeof *w->traffic + 1);
    return w->nodes != NULL && w->awake != NULL && w->states != NULL && w->durables != NULL
           && w->timers != NULL && w->traffic != NULL && node_parts_create(w);
}
