/* The typical cause of an estimate's false failovers, as one fault that a user could write. */
#ifndef CONCLAVE_RATE_TYPICAL_H
#define CONCLAVE_RATE_TYPICAL_H

#include "analysis/rate/proposal.h"
#include "analysis/record/rate.h"

/* All zero is valid, and has no hits. The weights are those of the hits. */
struct typical_cause {
    double weight;
    double stall_weight, weighted_stall_length;
    double loss_weight;
    double heaviest_stall_weight;
    struct rate_example heaviest_stall, loss;
};

/* `scale` makes the weights of all runs comparable. */
void typical_add(struct typical_cause *cause, const struct rate_model *m, const struct hit *hit,
                 double scale);
/* The fault behind at least half of the weight. Its `length` is 0 if there is no such one. */
struct rate_example typical_example(const struct typical_cause *cause);

#endif
