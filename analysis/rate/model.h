/* What all runs of an estimate know about the scenario: its time scale, the tails of its
 * distributions, and how its stalls recur. The runs only read it. */
#ifndef CONCLAVE_RATE_MODEL_H
#define CONCLAVE_RATE_MODEL_H

#include "analysis/rate/everyday.h"
#include "analysis/rate/regimes.h"
#include "analysis/rate/tail.h"

constexpr sim_ns CELLS_PER_UNIT = 8;
/* A run has its stalls for so long before it counts anything. It is also the start of a
 * degradation; the rest belongs to its regime. */
constexpr sim_ns LEAD_IN_UNITS = 4;

struct time_scale {
    sim_ns timeout; /* times_failure_timeout() */
    sim_ns unit;    /* of all lengths of runs: the timeout, or half of the longest random one */
    sim_ns cell;    /* a unit has CELLS_PER_UNIT */
    sim_ns calm;    /* so long after an alarm, it has no further effects */
    sim_ns stall_max, episode_max;
};

/* How a source of struct everyday recurs. */
struct recurrence {
    const struct tail_table *lengths; /* NULL: it replays a recording */
    struct distribution gaps;
    double per_second;
    double degraded;   /* the share of the time that degradations have beyond length_max */
    sim_ns length_max; /* a longer occurrence is cut short */
    /* Otherwise an extra stall must not follow another one closely, and restarts the gaps. */
    bool is_poisson;
    /* Otherwise the stalls are so frequent that a bias only lengthens the next one. */
    bool takes_extra_stalls;
    /* In ns, from the first time at which a stall may be extra to the next stall. */
    double mean_wait;
};

struct rate_model {
    struct everyday everyday;
    struct time_scale scale;
    struct tail_table **tails;
    size_t tail_count;
    struct recurrence *recurrences; /* by source */
    struct regime *regimes;
    uint32_t regime_count;

    sim_ns recorded;         /* the longest recording of stalls; 0: there is none */
    double cut_per_day;      /* the stalls beyond stall_max */
    bool has_unbiased_delay; /* a random delay can be long, but no bias lengthens it */
    bool has_wide_jitter;    /* p1 and p99 of a latency lie over half a timeout apart */
    bool samples_packets;    /* a link can have a bias */
    bool can_copy;           /* the algorithm has no memory outside of the world */
};

/* The scenario must outlive *m. */
void model_open(struct rate_model *m, const struct scenario *scenario);
void model_close(struct rate_model *m);

/* The tail of a latency, a sync or a stall's length of the scenario. */
const struct tail_table *model_tail(const struct rate_model *m, const struct distribution *d);
/* The longest of the faults' factors for slow nodes, in thousandths; at least 1000. */
uint32_t model_slowness(const struct rate_model *m);
/* Whether a recurring or lasting fault has one of these effects. */
bool model_has_effect(const struct rate_model *m, uint32_t effects);

/* Whether a latency or a sync of this length is worth a bias. */
static inline bool model_is_long(const struct rate_model *m, sim_ns length)
{
    return length >= m->scale.timeout / 8;
}

#endif
