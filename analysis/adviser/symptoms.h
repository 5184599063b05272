/* What a result counts: the symptoms that every search knows, the user's goals, and the
 * warnings. */
#ifndef CONCLAVE_ADVISER_SYMPTOMS_H
#define CONCLAVE_ADVISER_SYMPTOMS_H

#include "analysis/adviser/goals.h"
#include "analysis/problems/problems.h"
#include "scenarios/language/warnings/warnings.h"

#define SYMPTOM_WARNINGS_MAX 16u /* further kinds of warnings share the last symptom */

/* The worst first. */
enum rank {
    RANK_SAFETY,
    RANK_DOWN,
    RANK_GOAL,
    RANK_SERVICE,
    RANK_ELECTIONS,
    RANK_WARNING,
    RANK_COUNT
};

/* X(NAME, rank, problem, words). result.c and trials.c define them. */
#define SYMPTOMS(X)                                                                                \
    X(VIOLATION, SAFETY, VIOLATION, "invariant violation")                                         \
    X(SPLIT_BRAIN, SAFETY, SPLIT_BRAIN, "split brain")                                             \
    X(LOST_WRITES, SAFETY, LOST_WRITES, "lost writes")                                             \
    X(STAYS_DOWN, DOWN, STAYS_DOWN, "no recovery")                                                 \
    X(TOO_BUSY, DOWN, COUNT, "too many messages to simulate")                                      \
    X(STALL, GOAL, LEADER_CHANGES, "leader change")                                                \
    X(LIMITS, GOAL, COUNT, "the settings are outside the limits of --vary")                        \
    X(STORM, SERVICE, OUTAGE, "election storm")                                                    \
    X(NO_SUCCESSOR, SERVICE, OUTAGE, "no new leader")                                              \
    X(LONG_OUTAGE, SERVICE, OUTAGE, "long outages")                                                \
    X(SLOW, SERVICE, OUTAGE, "slow failover")                                                      \
    X(FALSE_FAILOVERS, ELECTIONS, LEADER_CHANGES, "false failovers")                               \
    X(SINGLE_STALL, ELECTIONS, LEADER_CHANGES, "false failovers after a single stall")             \
    X(CHANGES, ELECTIONS, LEADER_CHANGES, "repeated leader changes")                               \
    X(STORE, ELECTIONS, LEADER_CHANGES, "election after the store's outage")                       \
    X(HEARTBEAT, WARNING, LEADER_CHANGES, "a single missed heartbeat can exceed the timeout")      \
    X(RANGE, WARNING, OUTAGE, "the timeout is outside the usual range")

#define SYMPTOM_ENUM(name, ...) SYMPTOM_##name,
enum { SYMPTOMS(SYMPTOM_ENUM) SYMPTOM_FIRST_GOAL }; /* the warnings follow the goals */
#undef SYMPTOM_ENUM

struct symptom {
    enum rank rank;
    enum problem_kind problem; /* PROBLEM_COUNT: none */
    const char *words;         /* in the usual words of wording.h; of a goal, its text */
    const struct user_goal *goal;
    bool is_of_failover; /* of a goal: it also holds for a crash of the leader */
    unsigned subjects;   /* of a goal: those of its metrics; see enum metric_subject */
    /* Of a warning: */
    const struct warning_kind *kind;
    enum warning_basis basis;
    const char *setting; /* or "" */
    bool is_remark;      /* it needs no change, as if it says that a setting has no effect */
};

struct symptoms {
    struct symptom *all;
    unsigned count, capacity;
    struct user_goals goals;
};

/* The arena owns the list. */
struct symptoms symptoms_of(const struct scenario *scenario, const struct goal_options *options,
                            struct arena *arena);

/* The symptom of a warning, which is added if it is new. */
unsigned symptoms_of_warning(struct symptoms *symptoms, const struct warning *warning);

/* Those after a stall that happens once have their own symptom, because a user may write such a
 * stall in order to see a failover. */
static inline bool symptom_is_false_failover(unsigned symptom)
{
    return symptom == SYMPTOM_FALSE_FAILOVERS || symptom == SYMPTOM_SINGLE_STALL;
}

/* Whether a single run with it is a problem. */
static inline bool symptom_is_strict(const struct symptom *symptom)
{
    const bool is_too_busy = symptom->rank == RANK_DOWN && symptom->problem == PROBLEM_COUNT;
    return symptom->rank == RANK_SAFETY || symptom->rank == RANK_GOAL || is_too_busy;
}

/* Whether the goal replaces the adviser's own limit for this symptom of outages or elections. */
bool symptom_replaces_limit(const struct symptom *goal, unsigned symptom);

/* Whether a goal or an option of the user rules it out. */
static inline bool symptom_is_demand(const struct symptom *symptom)
{
    return symptom->goal != NULL || symptom->rank == RANK_GOAL;
}

#endif
