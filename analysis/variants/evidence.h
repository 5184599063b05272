/* What a comparison knows about one of the settings that it compares: a few values of each run,
 * and a few facts of the scenario. */
#ifndef CONCLAVE_VARIANTS_EVIDENCE_H
#define CONCLAVE_VARIANTS_EVIDENCE_H

#include "analysis/problems/sums.h"
#include "analysis/problems/untested.h"
#include "analysis/runner/run_one.h"
#include "analysis/statistics/decision.h"

/* The values of a run. Less is better. Times are in seconds. Those that problems.h defines come
 * from there. */
enum score {
    SCORE_NO_LEADER,     /* 1 if no leader was ever usable */
    SCORE_MISSED_FAULTS, /* share of the faults, or of the run, before the first leader */
    SCORE_LONGEST,       /* the longest outage */
    SCORE_BROKEN,        /* 1 if an invariant was violated, even with an excuse */
    SCORE_STAYS_DOWN,    /* 1 if the cluster stays down */
    SCORE_FAILED,        /* number of expectations that failed */
    SCORE_SPLIT_BRAIN,   /* time with two leaders that can write, unless overlaps were brief */
    SCORE_LATE_WRITES,   /* `stale_writes`, if the run has PROBLEM_SPLIT_BRAIN */
    SCORE_STALE_WRITES,
    SCORE_LOST_WRITES,
    SCORE_OUTAGES, /* time without a leader or writes; with a resource, only without writes */
    SCORE_CHANGES, /* won elections after the start; each costs the price */
    SCORE_OVERLAP, /* SCORE_SPLIT_BRAIN with the brief overlaps */
    SCORE_DOUBLE_GRANTS,
    SCORE_FALSE_FAILOVERS, /* 1 if the summary marks one; only of stored runs */
    SCORE_FLAPPING,
    SCORE_MISSED_ENTRY, /* these three are 1 or 0, as in struct untested; only of stored runs */
    SCORE_OPEN,
    SCORE_ENDED_EARLY,
    SCORE_TURNS_UNSAFE, /* 1 if safety is lost in the tail; only of stored runs */
    SCORE_WHOLE_OUTAGE, /* the longest outage, with the open one simulated to its end */
    SCORE_COUNT
};

struct scores {
    uint64_t seed;
    double of[SCORE_COUNT];
    int64_t run; /* its id in the database; or 0 */
};

#define TOLERATES_UNKNOWN UINT32_MAX

/* What the scenario says without a run. Times are in seconds. */
struct traits {
    uint32_t nodes;
    uint32_t tolerates; /* so many members may fail, whichever they are; or TOLERATES_UNKNOWN */
    double duration;    /* of a run */
    double election_timeout; /* how long a node waits for a silent leader; 0: unknown */
    double failure_timeout;  /* if it sets the timeout of the algorithm; else 0 */
    double least_timeout;    /* see times_failure_timeout(); 0: unknown */
    double handover;    /* two leaders that overlap no longer than this are only handing over */
    double interval;    /* between two writes; 0: there are none */
    double change_cost; /* leader_change_cost */
    double store_away;  /* the longest fault that takes the whole store away, and then ends */
    double warm_up;     /* the longest that a new leader is expected to need */
    uint64_t model;     /* equal for the same system, or else the same algorithm; 0: unknown */
    enum operation_guard guard;
    bool knows_guard;    /* the scenario is known, and has this guard with every seed */
    bool writes;         /* there is a workload */
    bool writes_outside; /* see workload_writes_outside() */
    bool pauses;         /* a fault pauses processes */
    bool has_hiccups;
    bool is_spared;          /* all its faults are for a store, and it has none */
    bool is_calm;            /* see scenario_is_calm() */
    bool splits_unavoidably; /* see split_brain_is_unavoidable() */
    bool splits_everyday;    /* see split_brain_may_be_everyday() */
    bool has_single_store;   /* no node leads without the store, which is one server */
    bool loses_datagrams;    /* see scenario_loses_datagrams() */
    bool names_transport;    /* or has a system; otherwise, the algorithm's default applies */
    bool uses_tcp;
    bool draws_loss;   /* `loss` is among the kinds of its `chaos` */
    bool asynchronous; /* the leader alone acknowledges them */
    bool needs_nobody; /* a node can lead without any other */
    bool fenced;       /* its guard is fencing */
    bool unique_terms; /* with these options, the algorithm promises ELECTION_SAFETY */
    bool replicates;   /* the algorithm has a log, so that lost writes can be counted */
    /* The workload has no guard only because the scenario names none: the algorithm has one. */
    bool skips_quorum;     /* see problems_skip_quorum() */
    bool voids_invariants; /* a fault erases a disk, and the algorithm assumes durable storage */
    bool silences;        /* a fault cuts links in other words: by total loss, or by a huge delay */
    bool ends_with_steps; /* so each run has its own length */
    bool has_convergence; /* see convergence_applies() */
    bool suits_election;  /* see study_suits_election() */
};

/* Equal numbers mean equal parts of two scenarios; see conditions.h. */
struct fingerprint {
    uint64_t setup, conditions;
    uint64_t design; /* the setup without its timeouts and intervals; 0: unknown */
};

/* FNV-1a, for such numbers. */
#define EVIDENCE_HASH_START UINT64_C(0xcbf29ce484222325)
uint64_t evidence_mix(uint64_t hash, const char *text);

struct contender {
    const char *name;
    const char *short_name; /* for a text that has used a whole name; NULL: the same */
    /* The system or algorithm, if `failure_timeout` cannot set its timeout; else NULL. */
    const char *has_own_times;
    struct traits traits;
    struct scores *runs; /* at least one, by ascending seed */
    size_t run_count;
    bool shares_terms; /* two leaders of one term overlapped, and not only in a handover */
    bool was_isolated, was_paused; /* its leader was, and an election followed */
    struct problems problems;      /* of all runs */
    struct problem_sums sums;      /* the same */
    struct fingerprint fingerprint;
    struct untested untested;
};

/* X(NAME, metric): the metrics from which scores are made. */
#define READINGS(X)                                                                                \
    X(AVAILABILITY, "availability")                                                                \
    X(CLIENTS, "client_availability")                                                              \
    X(STARTUP, "startup_time")                                                                     \
    X(LONGEST, "downtime.max")                                                                     \
    X(LONGEST_WRITES, "write_outage.max")                                                          \
    X(WRITE_OUTAGES, "write_outage.total")                                                         \
    X(VIOLATIONS, "safety_violations")                                                             \
    X(OVERLAPS, "leader_overlaps")                                                                 \
    X(SPLIT_BRAIN, "effective_split_brain_time")                                                   \
    X(STALE_WRITES, "stale_writes")                                                                \
    X(STALE_LOCK_WRITES, "stale_lock_writes")                                                      \
    X(LOST_WRITES, "lost_writes")                                                                  \
    X(FLAPPING, "flapping")                                                                        \
    X(DOUBLE_GRANTS, "double_grants")                                                              \
    X(LOST_TIME, "lost_time") X(ELECTIONS, "elections")
#define READING_ENUM(name, metric) READING_##name,
enum reading_id { READINGS(READING_ENUM) READING_COUNT };
#undef READING_ENUM
extern const char *const reading_metrics[READING_COUNT];

/* What a result or a database says about a run. */
struct readings {
    uint64_t seed;
    double duration;
    double of[READING_COUNT]; /* NAN: the run has no value */
    uint64_t faults, missed_faults, failed_expectations;
};
/* The value, or 0 if the run has none. */
double reading(const struct readings *readings, enum reading_id id);
/* Counts a fault that began at this time. An unknown `kind` is NULL. READING_STARTUP must have its
 * value. */
void readings_add_fault(struct readings *readings, const struct fault_kind *kind, sim_ns begin);
struct scores scores_from(const struct readings *readings, const struct problems *problems,
                          const struct traits *traits);

struct traits traits_of(const struct scenario *scenario);
/* The scores of a finished run of a scenario with these traits. */
struct scores scores_of(const struct run_record *record, const struct traits *traits);

/* The mean over the runs. */
double contender_mean(const struct contender *c, enum score score);
/* The number of runs in which the score is above 0. */
size_t contender_runs_with(const struct contender *c, enum score score);

#define EVIDENCE_TIE 0.10 /* values that differ by a smaller share are equally good */
/* Whether the value `a` is less than `b` by more than a tie. */
bool is_noticeably_less(double a, double b);

#endif
