/* A simulated cluster under its everyday conditions, with the log of its draws. */
#ifndef CONCLAVE_RATE_CLUSTER_H
#define CONCLAVE_RATE_CLUSTER_H

#include "analysis/rate/checkpoint.h"
#include "analysis/rate/draw_log.h"

struct sampled_cluster {
    const struct rate_model *model;
    struct rng *random; /* decides all that the world does not */
    struct scenario *scenario;
    struct checkpoint memory;
    struct sampler sampler;
    struct world *world; /* NULL: it needs too much memory */
    struct draw_log log;
    uint64_t episode_events; /* of the episodes that cluster_restore() has undone */
    uint64_t saved_events;
    uint64_t events_max;
    /* It has used up its events or its memory, a plug-in has broken a rule, or a signal came. All
     * functions that would let time pass then return at once. */
    bool has_ended;
};

/* Makes a fresh cluster without stalls. *c must stay where it is. It borrows the model and the
 * stream. */
void cluster_open(struct sampled_cluster *c, const struct rate_model *model, struct rng *random,
                  uint64_t events_max);
/* Returns the events that it has taken. */
uint64_t cluster_close(struct sampled_cluster *c);

sim_ns cluster_now(const struct sampled_cluster *c);
/* The member that acts as leader, or NODE_NONE. */
node_id cluster_leader(const struct sampled_cluster *c);

/* Runs until this time. */
void cluster_run(struct sampled_cluster *c, sim_ns until);
/* The same, but it stops less than a unit after a false failover. Returns whether there is one. */
bool cluster_run_to_failover(struct sampled_cluster *c, sim_ns until);
/* Runs until the cluster has a leader and is calm, or for a limited time. */
void cluster_settle(struct sampled_cluster *c);
/* Crashes the leader, lets it return after a failover, and settles. */
void cluster_crash_leader(struct sampled_cluster *c);

/* Around an episode. Only for a model that `can_copy`. */
void cluster_save(struct sampled_cluster *c);
void cluster_restore(struct sampled_cluster *c);

#endif
