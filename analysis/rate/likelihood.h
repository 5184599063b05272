/* The likelihood ratio of a false failover under all episodes that could have produced it. */
#ifndef CONCLAVE_RATE_LIKELIHOOD_H
#define CONCLAVE_RATE_LIKELIHOOD_H

#include "analysis/rate/proposal.h"

/* Integrates the likelihood ratio of the log's draws over the time at which an episode begins. The
 * result is in nanoseconds: one episode produces this false failover as often as so much nominal
 * time does. The log must have a false failover.
 *
 * The integral is a sum over begins that are whole cells away from `lattice`. For the hit of an
 * episode, that must be its own begin. *blame receives the posterior of the biases. */
double likelihood_time(const struct draw_log *log, const struct proposal *proposal, sim_ns lattice,
                       struct bias_blame *blame);

#endif
