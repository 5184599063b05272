/* The faults and stalls that repeat a story. They hit whoever leads in the simulation, because
 * chance decides which member wins there. */
#ifndef CONCLAVE_LOGS_INCIDENTS_H
#define CONCLAVE_LOGS_INCIDENTS_H

#include "analysis/logs/story/story.h"
#include "scenarios/language/samples/stalls.h"

enum incident_kind { INCIDENT_LEADER, INCIDENT_STORE, INCIDENT_FAULT, INCIDENT_LEFT_OUT };
#define INCIDENT_RECORDINGS 2u /* the first kinds are stalls, and each has a recording */

struct incident {
    enum incident_kind kind;
    const char *fault;     /* "kill: leader" */
    enum stall_kind stall; /* of a stall */
    sim_ns at, length;     /* a length of 0: the fault has no end */
    bool estimated;        /* no line measures this stall */
    sim_ns least;          /* an estimated stall lasted at least so long; 0: the logs do not tell */
    const struct log_event *evidence;
    const char *guess; /* what the logs do not tell; or NULL */
};

extern const char *const incident_faults[LOG_CAUSE_COUNT]; /* NULL: a stall, or no fault */

struct incidents {
    sim_ns timeout;       /* the usual time from a leader's last sign until followers give up */
    sim_ns lease_timeout; /* the usual time until a leader without its store gives up */
    bool accepted[LOG_CAUSE_COUNT]; /* the algorithm accepts the fault of this cause */
    bool accepts_voters;            /* it has nodes s1 to s3, which vote but cannot lead */
    bool accepts_store;             /* its store can pause */

    struct incident *list; /* in the order of time */
    uint32_t count, room;
    unsigned possible, assumed;   /* a bit for each fault that some change allows, or has got */
    uint32_t stalls, open_stalls; /* behind leader changes; those whose end no line shows */
    bool has_one_way_cut;
};

/* Set the first five fields of zeroed memory before. False: memory is out. */
bool incidents_find(struct incidents *found, const struct story *s);

/* Whether a member raised its term again and again while the others kept their leader. With
 * pre-vote, it could not have done that. */
bool incidents_rule_out_pre_vote(const struct story *s);

#endif
