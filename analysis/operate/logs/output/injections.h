/* The faults and stalls to inject so that a simulation reproduces the timeline. They target the
 * current leader, not a named member, because elections are random. */
#ifndef CONCLAVE_LOGS_INJECTIONS_H
#define CONCLAVE_LOGS_INJECTIONS_H

#include "analysis/operate/logs/timeline/timeline.h"
#include "scenarios/language/samples/stalls.h"

enum injection_kind { INJECTION_LEADER, INJECTION_STORE, INJECTION_FAULT, INJECTION_LEFT_OUT };
#define INJECTION_RECORDINGS 2u /* the first kinds are stalls, and each has a recording */

struct injection {
    enum injection_kind kind;
    const char *fault;     /* "kill: leader" */
    enum stall_kind stall; /* of a stall */
    sim_ns at, length;     /* a length of 0: the fault has no end */
    bool estimated;        /* no line measures this stall */
    sim_ns least;          /* an estimated stall lasted at least so long; 0: the logs do not tell */
    const struct log_event *evidence;
    const char *guess; /* what the logs do not tell; or NULL */
};

extern const char *const injection_faults[LOG_CAUSE_COUNT]; /* NULL: a stall, or no fault */

struct injections {
    sim_ns timeout;                 /* the typical election timeout */
    sim_ns lease_timeout;           /* the typical time until a lease is lost */
    bool accepted[LOG_CAUSE_COUNT]; /* the algorithm accepts the fault of this cause */
    bool accepts_voters;            /* it has nodes s1 to s3, which vote but cannot lead */
    bool accepts_store;             /* its store can pause */

    struct injection *list; /* in the order of time */
    uint32_t count, room;
    unsigned possible, assumed;   /* a bit for each fault that some change allows, or has got */
    uint32_t stalls, open_stalls; /* behind leader changes; those whose end no line shows */
    bool has_one_way_partition;
};

/* Set the first five fields of zeroed memory before. */
void injections_find(struct injections *found, const struct log_timeline *t);

/* Whether a member raised its term again and again while the others kept their leader. With
 * pre-vote, it could not have done that. */
bool timeline_rules_out_pre_vote(const struct log_timeline *t);

#endif
