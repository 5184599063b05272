/* Says what went wrong in a run, or in many runs. Every command asks this module, so that all of
 * them see the same problems and values. words.h puts the result into sentences and JSON. */
#ifndef CONCLAVE_PROBLEMS_PROBLEMS_H
#define CONCLAVE_PROBLEMS_PROBLEMS_H

#include "analysis/record/run_record.h"
#include "sim/observe/split_brain.h"

/* X(NAME, key in JSON, meaning), the worst first. */
#define PROBLEM_KINDS(X)                                                                           \
    X(VIOLATION, "broken_promise", "the algorithm violated an invariant or a liveness property")   \
    X(STAYS_DOWN, "stays_down",                                                                    \
      "the cluster stays down, or its leader keeps changing, also in a longer run")                \
    X(SPLIT_BRAIN, "two_writers", "two leaders could write, and not only during a handover")       \
    X(LOST_WRITES, "lost_writes", "acknowledged writes are lost")                                  \
    X(OUTAGE, "outage", "after the start, there was no usable leader, or writes failed")           \
    X(LEADER_CHANGES, "leader_changes", "elections after the first one had a winner")

#define PROBLEM_ENUM(name, key, meaning) PROBLEM_##name,
enum problem_kind { PROBLEM_KINDS(PROBLEM_ENUM) PROBLEM_COUNT };
#undef PROBLEM_ENUM
#define PROBLEM_BIT(kind) (1u << (kind))
#define SAFETY_PROBLEMS                                                                            \
    (PROBLEM_BIT(PROBLEM_VIOLATION) | PROBLEM_BIT(PROBLEM_SPLIT_BRAIN)                             \
     | PROBLEM_BIT(PROBLEM_LOST_WRITES))
extern const char *const problem_kind_keys[PROBLEM_COUNT],
    *const problem_kind_meanings[PROBLEM_COUNT];

/* One kind of problem. It comes in incidents: violations, overlaps of leaders, new leaders that
 * lack writes, outages, or leader changes. Times are in seconds. Lost writes are measured as the
 * time in which the clients made them, which does not depend on their rate. */
struct problem {
    uint64_t runs;  /* that show this problem; 0: none, and all other fields are 0 */
    uint64_t count; /* of incidents, in all runs together */
    double seconds; /* of all incidents, up to the end of their runs */
    double longest; /* of the incidents that ended */
    /* An incident that lasts to the end of its run has no length. */
    uint64_t unfinished; /* so many did */
    double remaining;    /* the longest time from the begin of such an incident to the end */
    /* Of the worst incident: its begin, and its run. Of violations and changes, the first. */
    sim_ns at;
    uint64_t seed;
    bool by_design; /* the system accepts this problem; see words.c for the reasons */
    /* Of PROBLEM_SPLIT_BRAIN: in each overlap, the machine of a killed or paused leader went on
     * answering at its address. No quorum would have prevented that. */
    bool keeps_address;
    /* Of PROBLEM_SPLIT_BRAIN, in all runs together: the writes of split_brain_is_stale_write(). */
    uint64_t stale_writes;
    uint64_t stale_incidents; /* so many of `count` are such writes, and no overlap */
    uint64_t same_leader;     /* of PROBLEM_LEADER_CHANGES: so many elected the last winner */
    /* Of PROBLEM_OUTAGE: so many of `unfinished` are known to have a quorum, and to lack one. */
    uint64_t with_quorum, without_quorum;
    double whole; /* of PROBLEM_OUTAGE: the longest unfinished one, as a longer run measured it */
};

/* How a cluster stays down. DOWN_UNSTABLE: outages keep returning, but the cluster serves between
 * them, so no sentence may say that it stays down. DOWN_UNREADABLE: a real client could
 * not read from the healed cluster until the run ended; nobody has waited any longer. */
enum down_kind { DOWN_NO_LEADER, DOWN_NO_WRITES, DOWN_NEVER_LED, DOWN_UNSTABLE, DOWN_UNREADABLE };

/* All zero: no runs yet. The outage in which a cluster stays down is not a part of
 * PROBLEM_OUTAGE. */
struct problems {
    uint64_t runs;
    struct problem of[PROBLEM_COUNT];
    enum down_kind down;      /* of the worst incident of PROBLEM_STAYS_DOWN */
    uint64_t unstable_runs;   /* so many of its runs are DOWN_UNSTABLE */
    bool of_writes;           /* there were clients, so an outage is a time without writes */
    struct longer_run longer; /* only of a single run that was not read from a database */
};

/* What a run shows from the time `from` on; 0 is the whole run. Only a record with a prognosis can
 * stay down: see run_find_prognosis(). */
struct problems problems_of(const struct run_record *record, sim_ns from);
/* Adds the problems of more runs. */
void problems_add(struct problems *all, const struct problems *more);

/* The length of the worst incident, whether it ended or not. */
double problem_worst_length(const struct problem *h);

static inline bool problems_have(const struct problems *problems, enum problem_kind kind)
{
    return problems->of[kind].runs > 0;
}
/* Whether two leaders acted at the same time. Else PROBLEM_SPLIT_BRAIN has only stale writes. */
static inline bool problems_have_overlap(const struct problems *problems)
{
    return problems->of[PROBLEM_SPLIT_BRAIN].count
           > problems->of[PROBLEM_SPLIT_BRAIN].stale_incidents;
}
/* PROBLEM_COUNT if nothing went wrong. */
enum problem_kind problems_worst(const struct problems *problems);
/* The seconds without service in all runs together: outages, and staying down. */
double problems_time_down(const struct problems *problems);

/* Means over some runs. Violations and staying down are shares of the runs, leader changes are a
 * count, and the others are seconds. PROBLEM_OUTAGE includes staying down. */
struct problem_sizes {
    double of[PROBLEM_COUNT];
};
struct problem_sizes problem_sizes_of(const struct problems *runs);

/* Whether the runs have PROBLEM_STAYS_DOWN, but only as DOWN_UNSTABLE. */
static inline bool problems_are_unstable(const struct problems *problems)
{
    return problems->unstable_runs > 0
           && problems->unstable_runs == problems->of[PROBLEM_STAYS_DOWN].runs;
}
/* Whether the leader changed four times or more, in the mean of the runs with a change. */
bool problems_have_many_changes(const struct problems *problems);

/* The seconds of the longest outage that a fault of the leader began, with its write outage. */
double problems_longest_failover(const struct run_record *record);
/* Whether the run ends without a usable leader, or while writes fail. */
bool problems_end_in_outage(const struct run_record *record);
/* When that outage began; SIM_FOREVER if there is none. */
sim_ns problems_down_since(const struct run_record *record);
/* When the outage that was going on at `at` ended. TIME_NONE: there was none, or it did not end. */
sim_ns problems_recovery(const struct run_record *record, sim_ns at);

#endif
