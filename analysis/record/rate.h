/* The rate of false failovers of one variant: what the runs of its estimate have shown so far.
 * analysis/rate makes and judges it, and the store keeps it. */
#ifndef CONCLAVE_RECORD_RATE_H
#define CONCLAVE_RECORD_RATE_H

#include "analysis/statistics/estimate.h"
#include "sim/scenario.h"

#define DAY_SECONDS 86400.0
constexpr size_t RATE_LEADER_SIZE = 48;
constexpr size_t RATE_VERSION_SIZE = 24;
/* The first rounds of an estimate learn which biases matter. Their values are only provisional. */
constexpr uint32_t RATE_PILOT_ROUNDS = 2;

/* X(NAME, word in the database): how a user can see one of the false failovers. */
#define RATE_EXAMPLES(X)                                                                           \
    X(UNSOUGHT, "unsought")                                                                        \
    X(NONE, "none")             /* no short run shows one */                                       \
    X(STALL, "stall")           /* the stall takes the place of the scenario's `faults` */         \
    X(AS_WRITTEN, "as_written") /* only the duration changes */
#define EXAMPLE_ENUM(name, word) EXAMPLE_##name,
enum rate_example_kind { RATE_EXAMPLES(EXAMPLE_ENUM) EXAMPLE_KIND_COUNT };
#undef EXAMPLE_ENUM
extern const char *const rate_example_names[]; /* NULL at the end */

/* X(NAME, selector) */
#define STALL_TARGETS(X) X(LEADER, "leader") X(FOLLOWER, "follower") X(STORE, "store") X(ALL, "all")
#define TARGET_ENUM(name, word) STALL_OF_##name,
enum stall_target { STALL_TARGETS(TARGET_ENUM) };
#undef TARGET_ENUM
extern const char *const stall_target_names[]; /* NULL at the end */

struct rate_example {
    /* The typical stall or loss behind a false failover, if one line of YAML can say it. */
    sim_ns length;  /* 0: there is none */
    uint32_t fault; /* index into fault_kinds[] */
    enum stall_target target;

    enum rate_example_kind kind;
    sim_ns at, duration; /* of that stall, and of the run */
    uint64_t seed;
    uint32_t election;
};

/* All zero: there is no estimate. */
struct rate {
    /* False failovers a day, under the worst leader, with the 95 % interval. All 0 if none was
     * found; that gives no upper bound. */
    struct estimate per_day;
    double effective_size; /* the effective sample size */
    uint32_t rounds;
    uint64_t runs, events; /* in all */
    uint64_t episodes;     /* of the stratum that has the most */
    double days;           /* with a leader, in the nominal runs of the least covered leader */
    double recorded_days;  /* the longest recording of stalls; 0: there is none */
    double cut_per_day;    /* stalls that are too long for an episode, and were cut short */
    bool has_unbiased_delay;
    bool is_undisturbed;   /* nothing in the scenario can delay a heartbeat for long */
    uint32_t single_stall; /* everyday_single_stall() */
    char worst_leader[RATE_LEADER_SIZE]; /* "" unless another leader has a clearly lower rate */
    /* Not "": a database has it from this version, whose method gave only the rate and the days. */
    char earlier_version[RATE_VERSION_SIZE];
    struct rate_example example;
};

/* How a command makes its estimates. All zero: with all cores, and with progress on a terminal. */
struct rate_work {
    unsigned jobs;
    bool is_quiet;
    bool is_altered; /* the caller has changed the scenario since it was read */
};

static inline bool rate_is_known(const struct rate *rate)
{
    return rate->runs > 0;
}

/* Whether the estimate has found a false failover. */
static inline bool rate_has_hits(const struct rate *rate)
{
    return rate->per_day.value > 0;
}

/* False if no run had a leader, or if only a part of a recording has shown nothing. */
static inline bool rate_has_value(const struct rate *rate)
{
    return rate->days > 0 && (rate_has_hits(rate) || rate->days >= rate->recorded_days);
}

static inline bool rate_has_upper_end(const struct rate *rate)
{
    return rate->days > 0 && (rate->per_day.high > 0 || rate->is_undisturbed);
}

#endif
