/* The everyday life of a scenario: its network, its workload and its stalls, without its failures.
 * A stall or a degradation that happens once counts as daily. */
#ifndef CONCLAVE_RATE_EVERYDAY_H
#define CONCLAVE_RATE_EVERYDAY_H

#include "scenarios/language/text/arena.h"
#include "sim/scenario.h"

/* The sources of one entry, which draw their stalls alike. */
struct stall_group {
    uint32_t first, count; /* into everyday.sources */
    double per_second;     /* stalls of all these sources */
    uint64_t tail_words;   /* distribution_tail_words() of a long stall */
};

struct everyday {
    const struct scenario *written;
    /* Those of `hiccups`, and then the entries of `faults` that recur or count as daily. */
    struct hiccup_source *sources;
    uint32_t source_count;
    uint32_t first_fault_entry; /* the `entry` of a source that is faults.0 */
    struct fault_spec *lasting; /* degradations without an end */
    uint32_t lasting_count;
    uint64_t daily_entries; /* see struct rate */
    double recorded_days;   /* the same */

    sim_ns timeout;             /* times_failure_timeout() */
    sim_ns long_delay;          /* a longer stall or delay is likely to start an election */
    sim_ns long_stall;          /* extra stalls are longer than this; at most long_delay */
    struct stall_group *groups; /* that can draw a long stall */
    uint32_t group_count;
    double per_second; /* stalls of all groups, the short ones included */
    struct arena arena;
};

/* Whether the scenario has an everyday life that Conclave can simulate for days. It has none with
 * --program, `draw`, `steps` or manual campaigns. */
bool everyday_exists(const struct scenario *scenario);
/* Whether this entry of `faults` belongs to the everyday life. */
bool everyday_keeps_fault(const struct scenario *scenario, uint32_t index);

/* The scenario must outlive *e. */
void everyday_open(struct everyday *e, const struct scenario *scenario);
void everyday_close(struct everyday *e);

/* Whether nothing can delay a heartbeat for long: no stall, no loss and no long latency. */
bool everyday_is_calm(const struct everyday *e);
/* Whether something is likely to depose a leader that extra stalls do not make more frequent: much
 * loss, long latencies, a lasting degradation, a recording, or a recurring failure. */
bool everyday_has_other_causes(const struct everyday *e);
/* everyday_is_calm() for a scenario that everyday_open() has not seen. */
bool scenario_is_calm(const struct scenario *scenario);
/* Whether many messages get lost, and nothing repeats them. Then the number of heartbeats in a
 * timeout matters, and not its length. */
bool scenario_loses_datagrams(const struct scenario *scenario);

/* Whether it has `hiccups`, or a recurring fault of `leader` that can be as short as a stall. */
bool scenario_stalls_each_leader(const struct scenario *scenario);

struct stall_draws {
    struct rng stream;
    uint64_t count, count_max; /* of stalls, long or not */
};

/* Draws the stalls of the groups as the scenario does, until one is long, but no failure. So it
 * needs no formula for a tail, and gives the same stalls on every machine. Returns the length, and
 * sets *group. 0: the draws are used up. Without a group, count_max must be 0. */
sim_ns everyday_next_long_stall(const struct everyday *e, struct stall_draws *draws,
                                const struct stall_group **group);
/* Whether the source is a fault that happens once, and so counts as daily. */
bool everyday_is_one_time(const struct everyday *e, uint32_t source);
/* Whether the source belongs to one of the groups. */
bool everyday_boosts(const struct everyday *e, uint32_t source);

/* The scenario of one run, with these sources. The caller owns it; it borrows from *e and from
 * `sources`. */
struct scenario *everyday_scenario(const struct everyday *e, uint64_t seed, sim_ns duration,
                                   const struct hiccup_source *sources, uint32_t source_count);

#endif
