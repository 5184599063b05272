/* Advice for algorithms that hold only one election, and have no timeouts. */
#include "algorithms/shared/facts.h"
#include "scenarios/language/warnings/look.h"
#include "sim/faults/fault.h"

/* Up to this size, all members of a complete graph can initiate, and a run takes seconds. */
#define INITIATORS_MAX UINT64_C(200)

static void tell_of_crash(struct look *l, const struct yaml *at, const char *name)
{
    tell(l, at, "`%s` tolerates no crash: it detects no failure, and holds only one election",
         name);
}

static void tell_of_loss(struct look *l, const struct yaml *at, const char *name)
{
    tell(l, at,
         "`%s` sends no message again, so a lost one can stop its election for ever; with "
         "`network.transport: tcp`, the network retransmits",
         name);
}

static void look_at_failures_of(struct look *l, const char *name)
{
    const struct scenario *s = l->scenario;
    const bool has_datagrams = s->transport == TRANSPORT_DATAGRAM;
    if (has_datagrams && has_lossy_links(s))
        tell_of_loss(l, key_of(l->root, "network"), name);
    for (uint32_t i = 0; i < s->fault_count; i++) {
        const uint32_t effects = fault_kinds[s->faults[i].kind]->effects;
        if ((effects & (FAULT_CRASHES | FAULT_SHUTS_DOWN)) != 0)
            tell_of_crash(l, entry_of(l, i), name);
        else if (has_datagrams && (effects & (FAULT_CUTS | FAULT_LOSES)) != 0)
            tell_of_loss(l, entry_of(l, i), name);
    }
    uint32_t random_effects = 0;
    for (uint32_t i = 0; s->chaos.faults > 0 && i < s->chaos.kind_count; i++)
        random_effects |= fault_kinds[s->chaos.kinds[i]]->effects;
    if ((random_effects & (FAULT_CRASHES | FAULT_SHUTS_DOWN)) != 0)
        tell_of_crash(l, key_of(l->root, "chaos"), name);
    else if (has_datagrams && (random_effects & (FAULT_CUTS | FAULT_LOSES)) != 0)
        tell_of_loss(l, key_of(l->root, "chaos"), name);
}

void look_at_one_election(struct look *l)
{
    for (const struct part *p = l->parts; p < l->parts + l->part_count; p++)
        if (facts_of(p->algorithm)->holds_one_election)
            look_at_failures_of(l, p->algorithm->name);
}

static uint64_t initiator_count(const struct scenario *s)
{
    if (s->campaigns != CAMPAIGNS_MANUAL)
        return s->nodes;
    uint64_t count = 0;
    for (const struct fault_spec *f = s->faults; f < s->faults + s->fault_count; f++)
        if ((fault_kinds[f->kind]->needs & OBEYS_CAMPAIGN) != 0)
            count += selector_size(s, &f->arguments.target);
    return count < s->nodes ? count : s->nodes;
}

/* On a sparse graph, most waves die out after a few hops. */
void look_at_initiators(struct look *l)
{
    const struct scenario *s = l->scenario;
    if (!facts_of(s->algorithm)->floods_for_each_initiator || s->topology != NULL)
        return;
    const uint64_t initiators = initiator_count(s), of_one = (uint64_t) s->nodes * (s->nodes - 1);
    if (initiators * of_one > INITIATORS_MAX * INITIATORS_MAX * (INITIATORS_MAX - 1))
        tell(l, yaml_find(yaml_find(l->root, "cluster", NULL), "nodes", NULL),
             "on a complete graph, each initiator of `%s` causes up to %llu messages, and there "
             "%s %llu; a run fails above 16 million messages at a time. Set `network.topology`, "
             "or choose fewer initiators with `campaigns: manual`",
             s->algorithm->name, (unsigned long long) of_one, initiators == 1 ? "is" : "are",
             (unsigned long long) initiators);
}
