/* Faults with `only`. A filter acts when a message is sent, as a cut or a hold does. */
#include "sim/base/names.h"
#include "sim/network/holds.h"

bool message_is_named(const struct algorithm *a, uint32_t kind, const char *name)
{
    sim_assert(kind < a->message_count);
    const struct message_kind *m = &a->messages[kind];
    for (const struct message_alias *other = a->aliases; other != NULL && other->alias != NULL;
         other++)
        if (names_equal(other->alias, name) && names_equal(other->name, m->name))
            return true;
    return names_equal(name, m->name)
           || names_equal(name, m->for_election ? "election" : "heartbeats");
}

bool filters_begin(struct world *w, const struct fault_instance *fault, enum fault_effect effect)
{
    const struct message_names *only = &fault->arguments->only;
    if (only->count == 0)
        return false;
    sim_assert(schedule_has_effect(w, effect));
    sim_assert(w->connections == NULL); /* the language refuses `only` with TCP */
    struct filter *f = world_append(w, &w->filters, sizeof *f);
    if (f == NULL)
        return true;
    *f = (struct filter){.arguments = fault->arguments,
                         .occurrence = fault->number,
                         .slot = fault->slot,
                         .effect = effect,
                         .luck = *fault->stream,
                         .held = EMPTY_QUEUE};
    sim_assert(w->algorithm->message_count <= sizeof f->kinds);
    for (uint32_t kind = 0; kind < w->algorithm->message_count; kind++)
        for (uint32_t i = 0; i < only->count; i++)
            f->kinds[kind] |= message_is_named(w->algorithm, kind, only->names[i]);
    network_faults_changed(w);
    return true;
}

bool filters_end(struct world *w, const struct fault_instance *fault)
{
    struct filter *filters = w->filters.items;
    struct queue held = EMPTY_QUEUE;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < w->filters.count; i++)
        if (filters[i].occurrence == fault->number)
            held = filters[i].held;
        else
            filters[kept++] = filters[i];
    w->filters.count = kept;
    holds_release(w, &held);
    network_faults_changed(w);
    return fault->arguments->only.count > 0;
}

bool world_filters_messages(const struct world *w)
{
    return w->filters.count > 0;
}

static bool has(const struct world *w, const struct filter *f, enum fault_set which, node_id node)
{
    const struct node_set set = schedule_set(w, f->slot, which);
    return node_set_has(&set, node);
}

/* Isolated nodes on the same machine need no network to reach each other. */
static bool covers_link_of_target(const struct world *w, const struct filter *f, node_id from,
                                  node_id to)
{
    const bool leaves = has(w, f, SET_TARGET, from), enters = has(w, f, SET_TARGET, to);
    if (f->effect == FAULT_CUTS && leaves && enters && scenario_same_host(w->scenario, from, to))
        return false;
    return (leaves && f->arguments->direction != DIRECTION_IN)
           || (enters && f->arguments->direction != DIRECTION_OUT);
}

static bool covers(const struct world *w, const struct filter *f, node_id from, node_id to)
{
    const struct fault_arguments *a = f->arguments;
    const bool forward = has(w, f, SET_FROM, from) && has(w, f, SET_TO, to);
    if (a->target.count > 0)
        return covers_link_of_target(w, f, from, to);
    if (a->between.ends[0].count > 0)
        return forward || (has(w, f, SET_FROM, to) && has(w, f, SET_TO, from));
    return forward || a->from.count == 0;
}

bool filters_lose(struct world *w, node_id from, node_id to, unsigned kind, struct packet *lost)
{
    for (uint32_t i = 0; i < w->filters.count; i++) {
        struct filter *f = (struct filter *) w->filters.items + i;
        if (f->effect == FAULT_HOLDS || !f->kinds[kind] || !covers(w, f, from, to))
            continue;
        const bool cuts = f->effect == FAULT_CUTS;
        if (cuts || rng_chance(&f->luck, f->arguments->rate)) {
            *lost = (struct packet){
                .lost = true, .why = cuts ? LOSS_CUT : LOSS_CHANCE, .fault = f->occurrence + 1};
            return true;
        }
    }
    return false;
}

struct filter *filters_hold(const struct world *w, node_id from, node_id to, unsigned kind)
{
    for (uint32_t i = 0; i < w->filters.count; i++) {
        struct filter *f = (struct filter *) w->filters.items + i;
        if (f->effect == FAULT_HOLDS && f->kinds[kind] && covers(w, f, from, to))
            return f;
    }
    return NULL;
}
