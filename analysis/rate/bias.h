/* A bias makes one link, disk or source of stalls draw from another distribution, in which a false
 * failover is likely. This module applies a bias, and computes the likelihood ratio of any draws
 * under it. Both must describe the same distribution, or the estimate is wrong. */
#ifndef CONCLAVE_RATE_BIAS_H
#define CONCLAVE_RATE_BIAS_H

#include "analysis/rate/model.h"
#include "sim/engine/sampler.h"

/* The first kind of each family. */
enum bias_kind : uint8_t {
    BIAS_LOSS = 0, /* the link loses most packets, for a random time */
    BIAS_LATE = 3, /* and k more: no datagram of the link arrives for (4 + k) / 8 timeouts */
    BIAS_TAIL = 8, /* and k more: one length is among the longest 10^-k of its distribution */
    BIAS_KIND_COUNT = BIAS_TAIL + TAIL_DECADES + 1
};

/* Sets of kinds. */
constexpr uint32_t BIASES_OF_LOSS = (1u << BIAS_LATE) - 1;
constexpr uint32_t BIASES_OF_LOST_DATAGRAMS = BIASES_OF_LOSS >> 1;
constexpr uint32_t BIASES_OF_LATENESS = (1u << BIAS_TAIL) - (1u << BIAS_LATE);
constexpr uint32_t BIASES_OF_TAIL = (1u << BIAS_KIND_COUNT) - (1u << BIAS_TAIL);

/* A packet, a sync or a stall. */
struct logged_draw {
    sim_ns at, length;
    const struct tail_table *tail; /* of its length */
    double loss;                   /* the chance that it is lost without a bias */
    uint32_t thousandths;          /* as in struct sampled_draw */
    uint32_t election_steps;       /* the campaigns, wins and step-downs of the run before it */
    enum draw_purpose purpose;
    bool is_lost;
    bool is_early; /* a stall that follows another one too closely to be an extra stall */
};

struct bias {
    bool is_on, has_begun;
    enum bias_kind kind;
    sim_ns onset;                /* it applies from the first draw at this time or later */
    struct logged_draw previous; /* once it has begun */
};

/* The step of a tail from which this kind draws. */
static inline unsigned bias_tail_step(unsigned kind)
{
    return (kind - BIAS_TAIL) * TAIL_STEPS_PER_DECADE;
}

/* Changes a draw at or after the onset. The bias switches itself off at its end. */
void bias_apply(struct bias *bias, struct logged_draw *draw, const struct time_scale *scale,
                struct rng *random);
/* ratios[i] becomes the likelihood ratio of all draws under a bias that begins with draws[i]. */
void bias_ratios(unsigned kind, const struct logged_draw *draws, size_t count,
                 const struct time_scale *scale, double *ratios);

#endif
