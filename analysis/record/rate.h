/* The rate of false failovers of one variant: what the runs of its estimate have shown so far.
 * analysis/rate makes and judges it, and the store keeps it. */
#ifndef CONCLAVE_RECORD_RATE_H
#define CONCLAVE_RECORD_RATE_H

#include "analysis/statistics/estimate.h"
#include "sim/scenario.h"

#define DAY_SECONDS 86400.0
#define RATE_DAILY_ENTRIES_MAX 63u

/* All runs of one kind. */
struct rate_runs {
    uint64_t runs, events;
    uint64_t count; /* of false failovers */
    double simulated_days;
    double days; /* with a leader, and with as many long stalls as the scenario has in that time */
};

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
    /* The longest stall behind a false failover, if one line of YAML can say it. */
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
    struct rate_runs plain; /* with the stalls as written */
    struct rate_runs extra; /* with many more long stalls */
    /* Of plain.count: those that no long stall explains, such as those of packet loss. The extra
     * stalls say nothing about them. */
    uint64_t other_count;
    bool has_other_causes; /* they are likely enough that only plain days can rule them out */
    bool is_undisturbed;   /* nothing in the scenario can delay a heartbeat for long */
    double recorded_days;  /* the longest recording of stalls; 0: there is none */
    /* A bit for each of the first entries of `faults` that happens once, and counts as daily. */
    uint64_t daily_entries;
    uint64_t daily_count; /* the false failovers after them */
    uint32_t daily_entry; /* behind the last of these */
    struct rate_example example;
};

/* How a command makes its estimates. All zero: with all cores, and with progress on a terminal. */
struct rate_work {
    unsigned jobs;
    bool is_quiet;
};

static inline bool rate_is_known(const struct rate *rate)
{
    return rate->plain.runs > 0;
}

/* Of both kinds of runs. */
uint64_t rate_count(const struct rate *rate);
uint64_t rate_events(const struct rate *rate);
double rate_days(const struct rate *rate);
/* The days that have tested every likely cause. */
double rate_covered_days(const struct rate *rate);

/* False failovers a day, with the 95 % interval of a Poisson count. The upper end is infinite
 * without any days, and 0 if the scenario is undisturbed. */
struct estimate rate_per_day(const struct rate *rate);
/* The number of false failovers that would give a value as precise as this one. It is below
 * rate_count() if a few from the short plain runs make most of the value. */
double rate_effective_count(const struct rate *rate);
/* rate_per_day() from the plain runs alone. */
struct estimate rate_of_plain_runs(const struct rate *rate);

#endif
