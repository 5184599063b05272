/* The fate of a packet in a world with a sampler (sim/engine/sampler.h). */
#ifndef CONCLAVE_SIM_SAMPLED_PACKET_H
#define CONCLAVE_SIM_SAMPLED_PACKET_H

#include "sim/engine/world_state.h"

/* Draws as fate_draw() does, and lets the sampler replace the result. */
struct packet sampled_packet_draw(struct world *w, node_id from, node_id to,
                                  enum draw_purpose purpose, struct rng *stream);

#endif
