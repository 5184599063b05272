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

/* What lines can mean if they only show that members lost contact: X(IDENTIFIER, words). */
#define READINGS(X)                                                                                \
    X(LIKELY, "the likeliest faults")                                                              \
    X(PAUSE, "a paused leader")                                                                    \
    X(CUT, "a leader that was cut off")                                                            \
    X(FOLLOWER, "a follower that was cut off")                                                     \
    X(STORE, "a store outage")
#define READING_ID(id, words) READING_##id,
enum reading { READINGS(READING_ID) READING_COUNT };
#undef READING_ID

#define STRETCH_MAX 2u

struct incidents {
    sim_ns timeout;       /* the usual time from a leader's last sign until followers give up */
    sim_ns lease_timeout; /* the usual time until a leader without its store gives up */
    bool possible[LOG_CAUSE_COUNT]; /* the algorithm accepts the fault of this cause */
    bool has_store;
    enum reading reading; /* counts for each change whose lines allow it */
    unsigned stretch; /* estimated stalls begin so many half timeouts earlier, within the bounds */

    struct incident *list; /* in the order of time */
    uint32_t count, room;
    uint32_t guesses[READING_COUNT]; /* the stalls and cuts that got each reading */
    bool allowed[READING_COUNT];     /* some change that got another reading allows this one */
};

/* Set the first six fields before. A further call replaces the result. False: memory is out. */
bool incidents_find(struct incidents *found, const struct story *s);

/* Whether a member raised its term again and again while the others kept their leader. With
 * pre-vote, it could not have done that. */
bool incidents_rule_out_pre_vote(const struct story *s);

#endif
