/* What an explanation is about, and which elections and outages of a run belong to that. */
#ifndef CONCLAVE_EXPLAIN_WHY_SUBJECT_H
#define CONCLAVE_EXPLAIN_WHY_SUBJECT_H

#include "analysis/adviser/goals.h"
#include "analysis/explain/outage/explain.h"
#include "analysis/problems/problem_table.h"

enum subject {
    OF_NOTHING, /* in particular */
    OF_SPLIT_BRAIN,
    OF_LOST_WRITES,
    OF_START,
    OF_FAILOVER,
    OF_WRITE_OUTAGE,
    OF_ANY_OUTAGE, /* the start included */
    OF_OUTAGE,
    OF_STORM, /* the largest one, which the summary names */
    OF_FALSE_FAILOVER,
    OF_MARKED_FALSE_FAILOVER, /* not after a one-time stall */
    OF_SPURIOUS_ELECTION,     /* only for a goal on that metric */
    OF_FLAPPING,              /* elections that replaced a running leader, takeovers included */
    OF_LEADER_CHANGE,
    OF_SPLIT_VOTE,
    OF_ELECTION
};

enum subject subject_of_metric(const struct metric_info *metric);
/* If the goal reads several metrics, safety comes before outages, and these before elections. */
enum subject subject_of_goal(const struct user_goals *goals, const struct user_goal *goal);
/* The reason for which the run's summary has marked this topic. TOPIC_COUNT gives OF_NOTHING. */
enum subject subject_of_topic(const struct run_record *record, enum problem_topic topic);

/* PROBLEM_COUNT unless the subject is split brain or lost writes. */
enum problem_kind subject_safety_problem(enum subject subject);
bool subject_is_outages(enum subject subject);
bool subject_is_elections(enum subject subject);
/* Also for the metrics that count nearly the same. */
bool subject_is_false_failovers(enum subject subject);

/* A subject in one run, which must outlive it. */
struct scope {
    enum subject subject;
    const struct run_record *record;
    const struct storm_row *storm; /* the largest one, or NULL */
};

struct scope scope_of(const struct run_record *record, enum subject subject);
/* A subject that is not about elections has them all. */
bool scope_has_election(const struct scope *scope, const struct election_row *row);
/* A subject that is about neither outages nor elections has them all. */
bool scope_has_outage(const struct scope *scope, const struct outage *outage);

#endif
