/* What the rules of a link and all active faults do to a message or packet that leaves now. This is
 * the same for datagrams and TCP. Any cut loses it. Otherwise it gets the longest latency, the
 * highest loss, and then waits for any hold. */
#ifndef CONCLAVE_SIM_FATE_H
#define CONCLAVE_SIM_FATE_H

#include "sim/network/holds.h"

#define LOSS_TOTAL (UINT64_C(1) << 32) /* the rate of 100 % */

struct fate {
    struct packet packet;
    struct hold hold;  /* none if the packet is lost */
    struct rng stream; /* for further draws about a message that is not lost */
};

static inline struct packet fate_lost_by_chance(const struct active_condition *loss)
{
    return (struct packet){.lost = true, .why = LOSS_CHANCE, .fault = conditions_fault(loss)};
}

/* For fate_draw(). Draws the next state of a link with burst loss, and returns its loss rate. */
uint64_t fate_burst_rate(struct world *w, node_id from, node_id to, struct rng *stream);

/* For fate_draw(). The same as distribution_draw(), but the usual kinds need no call. */
static inline sim_ns fate_own_latency(const struct link_conditions *link, struct rng *stream)
{
    if (link->latencies > 0)
        return link->latency.a + (sim_ns) rng_below(stream, link->latencies);
    if (link->latency.kind == DISTRIBUTION_CONSTANT)
        return link->latency.a;
    struct rng copy = *stream; /* so that `stream` can stay in registers */
    const sim_ns takes = distribution_draw(&link->latency, &copy);
    *stream = copy;
    return takes;
}

/* Draws the latency of any message or packet, and then its loss, so that a loss rate does not
 * change the latency. A fault's condition replaces the rule of `link`. Cuts and holds do not count.
 * Without inlining, an event would take up to 5 % more instructions. */
__attribute__((always_inline)) static inline struct packet
fate_draw(struct world *w, const struct link_conditions *link, node_id from, node_id to,
          struct rng *stream)
{
    const bool is_disturbed = !w->is_undisturbed;
    const sim_ns takes = is_disturbed ? conditions_draw_latency(w, from, to, stream)
                                      : fate_own_latency(link, stream);
    const struct active_condition *loss
        = is_disturbed ? conditions_on_link(w, CONDITION_LOSS, from, to) : NULL;
    bool is_lost;
    if (loss != NULL)
        is_lost = rng_chance(stream, loss->rate);
    else if (is_disturbed && link->has_burst)
        is_lost = rng_chance(stream, fate_burst_rate(w, from, to, stream));
    else
        is_lost = link->has_loss && rng_chance(stream, link->loss);
    return is_lost ? fate_lost_by_chance(loss) : (struct packet){.takes = takes};
}

/* Decides about a message that `n` sends to another node. With TCP, this is its first packet. For
 * other packets, see network_packet(). */
void fate_decide(struct world *w, struct node *n, node_id to, unsigned kind, struct fate *fate);
/* The same for an acknowledgement of TCP. The next one replaces a lost one, so only a cut or a
 * total loss drops it. It takes the least latency, and draws nothing. */
struct packet fate_of_acknowledgement(const struct world *w, node_id from, node_id to);
/* A lost packet if the loss in force on the link is total. Cuts do not count. */
struct packet fate_total_loss(const struct world *w, node_id from, node_id to);
/* Whether these rules lose every message. */
bool fate_loses_all(const struct link_conditions *link);

#endif
