/* Why an election was held: the chain of events before its first candidacy. The simulator records
 * every send, loss and timer, and the fault behind each of them. blame.h tests the result. */
#ifndef CONCLAVE_EXPLAIN_ELECTION_CAUSE_H
#define CONCLAVE_EXPLAIN_ELECTION_CAUSE_H

#include "analysis/explain/history/delivery.h"

/* X(NAME, name for users, explanation): all root causes. */
#define ROOT_CAUSES(X)                                                                             \
    X(STARTUP, "startup", "the cluster was still starting")                                        \
    X(CRASH, "crash", "the leader crashed, or nodes that it needs crashed")                        \
    X(STOP, "stop", "the leader was shut down, or nodes that it needs were shut down")             \
    X(PAUSE, "pause", "the leader, the candidate or nodes that the leader needs were paused")      \
    X(PARTITION, "partition",                                                                      \
      "a partition blocked heartbeats or other messages that prevent an election")                 \
    X(LOSS, "loss", "heartbeats or other messages that prevent an election were lost at random")   \
    X(DELAY, "delay", "heartbeats or other messages that prevent an election arrived too late")    \
    X(RESTART, "restart", "the candidate had just started and knew no leader yet")                 \
    X(CLOCK, "clock", "a clock jumped, had an offset, or ran at a wrong rate")                     \
    X(RESIGNED, "resigned", "the leader stepped down by itself")                                   \
    X(TRANSFER, "transfer", "an operator asked the leader to transfer its leadership")             \
    X(TAKEOVER, "takeover", "a better candidate took over from a healthy leader")                  \
    X(TIMEOUT, "timeout", "the timeout is shorter than the usual time between messages")           \
    X(DISK, "disk", "the leader, or a node that it needs, waited for a stalled disk")              \
    X(UNHEALTHY, "unhealthy", "a health check failed")                                             \
    X(FAULT, "fault", "a fault disturbed the cluster")                                             \
    X(MEMBERS, "members", "the membership changed")                                                \
    X(CAMPAIGN, "campaign", "the scenario told a node to campaign")                                \
    X(HANG, "hang", "the work of a leader hung")                                                   \
    X(WATCHDOG, "watchdog", "the watchdog killed a leader that made no progress")

#define ROOT_CAUSE_ENUM(name, text, about) ROOT_##name,
enum root_cause { ROOT_CAUSES(ROOT_CAUSE_ENUM) ROOT_CAUSE_COUNT };
#undef ROOT_CAUSE_ENUM
extern const char *const root_cause_names[ROOT_CAUSE_COUNT];
extern const char *const root_cause_abouts[ROOT_CAUSE_COUNT];
/* The same for one scenario: a leader that needs a store sends renewals, and no heartbeats. */
const char *root_cause_about(const struct scenario *scenario, enum root_cause cause);

/* What the first candidate of an election did. */
enum candidate_role {
    ROLE_FIRST,      /* the cluster had no leader before */
    ROLE_SUCCESSOR,  /* it replaced a leader that was lost or had given up */
    ROLE_CHALLENGER, /* it challenged a leader that still led */
    CANDIDATE_ROLE_COUNT
};
extern const char *const candidate_role_names[CANDIDATE_ROLE_COUNT];

#define BAD_MESSAGES_MAX 4u

/* What happened to the messages by which the leader prevents an election, such as heartbeats. Each
 * number is a count of messages. */
struct message_outcomes {
    uint32_t sent, arrived, lost_at_random, partitioned, not_running, closed, late;
    uint32_t repeated; /* of `late`: TCP had to repeat them, or a message before them */
    uint32_t recent;   /* of `sent`: under way at the timeout, for less than the longest latency */
    /* The first that left within a timeout after the last one that arrived; or NULLs. It would have
     * been in time with the latency of that one. */
    struct missed_message overdue;
    struct missed_message bad[BAD_MESSAGES_MAX]; /* the first that did not arrive in time */
    uint32_t bad_count;
};

/* Wall clocks that moved the expiry of the previous leader's lease. */
struct clock_skew {
    /* How far the candidate's clock was ahead of the time stamp of the last renewal, beyond the
     * true age of that stamp. Negative: behind. 0: the clocks did not matter. */
    sim_ns ahead;
    node_id candidate, holder;
    const struct record *change; /* the jump or new rate that moved them most; NULL: none */
};

/* Records point into the history. Fields from `timer` on describe `first_candidacy`. */
struct explanation {
    const struct election_row *election;
    enum root_cause cause;
    enum candidate_role role;
    uint32_t fault;  /* the fault behind the cause: its row in the result, or NO_FAULT */
    bool incomplete; /* the history begins too late to hold the whole cause */

    const struct record *candidacy; /* the first candidacy of the election */
    const struct record *deposed;   /* the leader's step-down for a higher term; or NULL */
    const struct record *deposal;   /* the same after `first_candidacy`, if the election was won */
    const struct record *first_candidacy; /* the candidacy that raised that term; or the candidate's
                                             earliest failed attempt; or `candidacy` */
    uint32_t earlier;                     /* how many candidacies of the candidate had failed */
    node_id candidate;

    const struct record *timer; /* the timer that fired, or NULL */
    const struct record *armed; /* the event that set the timer, or NULL */
    const struct record *asked; /* an operator's command that led to the candidacy, or NULL */

    node_id leader; /* the leader that the candidate knew while the timer ran, or NODE_NONE */
    const struct leadership_row *leadership; /* that leader's leadership, or NULL */
    const struct leadership_row *unnoticed;  /* a newer one, unknown to the candidate; or NULL */
    const struct record *lost;               /* the event that ended the leadership, or NULL */
    const struct record *gave_up;     /* the old leader stepped down for lack of answers; or NULL */
    struct message_outcomes outcomes; /* messages from `armed` to `timer` */
    struct missed_message decisive;   /* a message of other nodes that explains it; or NULLs */
    /* While the timer ran, or earlier if the effect lasted until then; or NULL: */
    const struct record *candidate_event; /* the candidate's pause, start or clock change */
    const struct record *leader_event;    /* the leader's pause or the end of its leadership */
    struct clock_skew skew;
};

/* Explains one election of a finished run. The result borrows from all arguments. It is incomplete
 * if the history does not reach back far enough. */
struct explanation explain_election(const struct history *h, const struct scenario *s,
                                    const struct run_result *result,
                                    const struct election_row *row);

/* The loss of the leader, or else the first candidacy. */
sim_ns election_begin(const struct election_row *row);
/* When the history holds all that explain_election() needs. The cause precedes the first candidacy,
 * so this can be long before the end of an election with many rounds. */
sim_ns election_horizon(const struct run_result *result, const struct election_row *row);

/* The hang, pause or disk stall of a leader that the watchdog killed; or NO_FAULT. */
uint32_t fault_behind_kill(const struct run_result *result, const struct watchdog_row *kill);
/* The wipe that completed the loss of a majority of the store's disks, within one timeout before
 * this election and after the previous leader had won; or NO_FAULT. */
uint32_t fault_that_wiped_store(const struct scenario *s, const struct run_result *result,
                                const struct election_row *row);
/* The last wipe of the node in this time, or NO_FAULT. */
uint32_t fault_that_wiped(const struct run_result *result, node_id node, struct sim_range time);
/* The root cause that describes what a fault does. */
enum root_cause cause_of_fault(const struct run_result *result, uint32_t fault);
/* The same for a fault that has isolated the leader, perhaps by loss or delay. */
enum root_cause cause_of_isolation(const struct run_result *result, uint32_t fault);

/* How many elections belong to the start. They come first. */
uint32_t elections_of_start(const struct run_result *result);

/* Whether the metric `elections` counts this election: it has a winner, after the start. With
 * `failed`: whether it came after the start, and has no winner. */
bool election_counts(const struct run_result *result, uint32_t index, bool failed);
/* How many elections count in this way. */
uint32_t elections_counted(const struct run_result *result, bool failed);

/* The event that has removed this node, if it is no member at this time; else NULL. */
const struct member_row *removal_of(const struct run_result *result, node_id node, sim_ns at);

#endif
