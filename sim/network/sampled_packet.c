#include "sim/network/sampled_packet.h"

#include "sim/base/fixed.h"
#include "sim/network/connection_steps.h"
#include "sim/network/fate.h"
#include "sim/network/slowness.h"

/* The chances, in parts of 2^32, that a link with burst loss is in its bad state after a packet,
 * and that it loses the packet in each state. */
struct burst_step {
    int64_t bad, bad_and_lost, good_and_lost;
};

static struct burst_step burst_step_of(const struct burst_loss *b, bool is_bad)
{
    const int64_t bad = is_bad ? FIXED_ONE - (int64_t) b->bad_to_good : (int64_t) b->good_to_bad;
    return (struct burst_step){bad, fixed_multiply(bad, (int64_t) b->loss_bad),
                               fixed_multiply(FIXED_ONE - bad, (int64_t) b->loss_good)};
}

/* The sampler decides about the loss, so the link's state follows from that by Bayes' rule. */
static bool draw_bad_state(struct burst_step step, bool is_lost, struct rng *stream)
{
    const int64_t lost = step.bad_and_lost + step.good_and_lost;
    if (is_lost)
        return rng_between(stream, 1, lost) <= step.bad_and_lost;
    return rng_between(stream, 1, FIXED_ONE - lost) <= step.bad - step.bad_and_lost;
}

/* The connection ignores the draw of such a message. A bias on it would only add variance. */
static bool must_wait(struct world *w, node_id from, node_id to)
{
    const uint32_t end = w->connections != NULL ? connection_table_end(w, from, to) : NO_SLOT;
    if (end == NO_SLOT)
        return false;
    const struct connection_end *e = end_at(w, end);
    return e->state != END_OPEN || e->unsent != NO_SLOT
           || !retransmission_has_room(&e->again, w->now);
}

struct packet sampled_packet_draw(struct world *w, node_id from, node_id to,
                                  enum draw_purpose purpose, struct rng *stream)
{
    const struct link_conditions *link = link_table_at(w, from, to);
    const struct active_condition *loss = conditions_on_link(w, CONDITION_LOSS, from, to);
    const bool has_burst = loss == NULL && link->has_burst;
    if (purpose == DRAW_MESSAGE && !has_burst && must_wait(w, from, to))
        return fate_draw(w, link, from, to, stream);

    const struct active_condition *delay = conditions_on_link(w, CONDITION_LATENCY, from, to);
    const sim_ns factor = slowness_apply(w, from, to, 1000);
    struct sampled_draw draw = {purpose,
                                from,
                                to,
                                delay != NULL ? delay->latency : &link->latency,
                                factor < UINT32_MAX ? (uint32_t) factor : UINT32_MAX,
                                loss != NULL ? loss->rate : link->loss,
                                .length = conditions_draw_latency(w, from, to, stream)};
    uint8_t *is_bad = has_burst ? &w->burst_bad[link_table_state_of(w, from, to)] : NULL;
    struct burst_step step = {};
    if (has_burst) {
        step = burst_step_of(&link->burst, *is_bad);
        draw.loss = (uint64_t) (step.bad_and_lost + step.good_and_lost);
    }
    draw.is_lost = rng_chance(stream, draw.loss);
    w->sampler->on_draw(w->sampler->context, &draw);
    if (has_burst)
        *is_bad = draw_bad_state(step, draw.is_lost, stream);
    return draw.is_lost ? fate_lost_by_chance(loss) : (struct packet){.takes = draw.length};
}
