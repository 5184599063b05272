#include "sim/network/fate.h"

#include "sim/network/sampled_packet.h"

static struct packet lost_in_cut(const struct world *w, node_id from, node_id to)
{
    const bool needs_fault = w->connections != NULL || world_is_observed(w, RECORD_LOST)
                             || w->now == w->newest_fault_at;
    return (struct packet){
        .lost = true, .why = LOSS_CUT, .fault = needs_fault ? connectivity_fault(w, from, to) : 0};
}

uint64_t fate_burst_rate(struct world *w, node_id from, node_id to, struct rng *stream)
{
    sim_assert(w->burst_bad != NULL);
    const struct burst_loss *burst = &link_table_at(w, from, to)->burst;
    uint8_t *is_bad = &w->burst_bad[link_table_state_of(w, from, to)];
    *is_bad ^= rng_chance(stream, *is_bad ? burst->bad_to_good : burst->good_to_bad);
    return *is_bad ? burst->loss_bad : burst->loss_good;
}

struct packet network_packet(struct world *w, struct node *n, node_id to, enum draw_purpose purpose,
                             struct rng *stream)
{
    if (!world_connected(w, n->id, to))
        return lost_in_cut(w, n->id, to);
    if (w->samples_packets)
        return sampled_packet_draw(w, n->id, to, purpose, stream);
    return fate_draw(w, link_table_at(w, n->id, to), n->id, to, stream);
}

void fate_decide(struct world *w, struct node *n, node_id to, unsigned kind, struct fate *fate)
{
    sim_assert(to != n->id);
    fate->hold = NO_HOLD;
    if (!world_connected(w, n->id, to)) {
        fate->packet = lost_in_cut(w, n->id, to);
        return;
    }
    if (w->filters.count > 0 && filters_lose(w, n->id, to, kind, &fate->packet))
        return;
    const struct hold hold = holds_on_message(w, n->id, to, kind);
    fate->stream = hold.queue == NULL ? network_luck(w, n, to) : network_luck_of_held(w, n, to);
    if (w->samples_packets)
        fate->packet = sampled_packet_draw(w, n->id, to, DRAW_MESSAGE, &fate->stream);
    else
        fate->packet = fate_draw(w, link_table_at(w, n->id, to), n->id, to, &fate->stream);
    if (!fate->packet.lost)
        fate->hold = hold;
}

bool fate_loses_all(const struct link_conditions *link)
{
    if (!link->has_burst)
        return link->loss >= LOSS_TOTAL;
    const struct burst_loss *b = &link->burst;
    const bool when_good = b->loss_good >= LOSS_TOTAL, when_bad = b->loss_bad >= LOSS_TOTAL;
    const bool stays_good = b->good_to_bad == 0;
    const bool stays_bad = b->good_to_bad >= LOSS_TOTAL && b->bad_to_good == 0;
    return (when_good || stays_bad) && (when_bad || stays_good);
}

struct packet fate_total_loss(const struct world *w, node_id from, node_id to)
{
    const struct active_condition *loss = conditions_on_link(w, CONDITION_LOSS, from, to);
    const bool is_total
        = loss != NULL ? loss->rate >= LOSS_TOTAL : fate_loses_all(link_table_at(w, from, to));
    return is_total ? fate_lost_by_chance(loss) : (struct packet){0};
}

struct packet fate_of_acknowledgement(const struct world *w, node_id from, node_id to)
{
    if (!world_connected(w, from, to))
        return lost_in_cut(w, from, to);
    struct packet p = fate_total_loss(w, from, to);
    if (!p.lost)
        p.takes = conditions_least_latency(w, from, to);
    return p;
}
