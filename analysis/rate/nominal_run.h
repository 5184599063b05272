/* One run of the estimate. A nominal run has the scenario's own distributions. At random instants
 * of its window, a copy of it continues with biases for a few timeouts: an episode.
 *
 * The nominal run and its episodes can both produce any false failover. So each one gets the weight
 * 1 / (1 + episodes per time * likelihood_time()), which is the balance heuristic of multiple
 * importance sampling (Veach and Guibas 1995). The sum of the weights, divided by the window, is an
 * unbiased estimate of the rate. */
#ifndef CONCLAVE_RATE_NOMINAL_RUN_H
#define CONCLAVE_RATE_NOMINAL_RUN_H

#include "analysis/rate/leaders.h"
#include "analysis/rate/proposal.h"

constexpr sim_ns WINDOW_UNITS = 32; /* the usual window */

struct nominal_run {
    const struct rate_model *model;
    const struct leaders *leaders;
    const struct bias_learning *learning;
    unsigned group, regime;
    struct rng random;
    sim_ns window;
    sim_ns phase; /* the place in the recordings at which the window begins */

    /* Results; all zero at first. */
    struct hit *hits; /* the caller frees them */
    size_t hit_count;
    double weight; /* of all hits */
    sim_ns time;   /* that counts; 0 if the cluster never had a leader */
    uint64_t episodes, events;
    bool has_campaigns; /* in its window, without any bias */
};

/* The results are incomplete if interrupt_came(). */
void nominal_run_simulate(struct nominal_run *run);

#endif
