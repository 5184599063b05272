/* Everything that looks at a run is an observer: trace hash, invariants, elections and metrics,
 * text log, Perfetto, ShiViz and SVG timelines, progress. Observers get const data and return
 * nothing, so that looking cannot change what happens. */
#ifndef CONCLAVE_SIM_OBSERVER_H
#define CONCLAVE_SIM_OBSERVER_H

#include "sim/algorithm.h"
#include "sim/result.h"

#ifdef __cplusplus
extern "C" {
#endif

/* X(NAME, text, what `detail` is): the one list from which names, hash, filters and docs follow.
 * The trace hash uses NAME, and the names of messages, timers and faults, so that their lists may
 * grow anywhere. The reasons, outcomes and commands in `detail` and `flags` count as numbers: add
 * new ones at the end of their enums. */
#define RECORD_KINDS(X)                                                                            \
    X(SENT, "sent", "message kind")             /* node sends to peer */                           \
    X(DELIVERED, "delivered", "message kind")   /* node receives from peer */                      \
    X(LOST, "lost", "message kind")             /* node's message to peer; see flags */            \
    X(DUPLICATED, "duplicated", "message kind") /* node's message to peer comes twice */           \
    X(HELD, "held", "message kind")             /* node's message to peer waits */                 \
    X(TIMER_FIRED, "timer fired", "timer")                                                         \
    X(SYNCED, "synced", "") /* a write is durable, or the disk lied */                             \
    X(PRE_CAMPAIGNED, "pre-campaigned", "")                                                        \
    X(CAMPAIGNED, "campaigned", "campaign reason")                                                 \
    X(VOTED, "voted", "") /* for peer */                                                           \
    X(LED, "leads", "")                                                                            \
    X(FOLLOWED, "follows", "") /* peer */                                                          \
    X(STEPPED_DOWN, "stepped down", "step-down reason")                                            \
    X(STARTED, "started", "")                                                                      \
    X(CRASHED, "crashed", "crash reason")                                                          \
    X(PAUSED, "paused", "")                                                                        \
    X(RESUMED, "resumed", "")                                                                      \
    X(CLOCK_JUMPED, "clock jumped", "")  /* value: by how much */                                  \
    X(CLOCK_DRIFTED, "clock drifts", "") /* value: new rate, parts of 10^9 */                      \
    X(ADMIN, "admin", "admin command")   /* peer: target */                                        \
    X(LOADED, "load", "thousandths")                                                               \
    X(FAULT_BEGAN, "fault began", "fault occurrence")                                              \
    X(FAULT_ENDED, "fault ended", "fault occurrence")                                              \
    X(CONNECTIVITY, "connectivity changed", "")    /* a cut came or went */                        \
    X(OPERATION, "operation", "operation outcome") /* value: when it was begun; term: token */     \
    X(SETTLED, "settle", "")                       /* all faults are healed from here on */        \
    X(LOCK, "lock", "lock happening")              /* value: client; term, flags: its token */     \
    X(RETRANSMITTED, "must send again", "message kind")   /* node's message to peer; see flags */  \
    X(DISCONNECTED, "lost its connection to", "reason")   /* node's, to peer */                    \
    X(MEMBER, "membership", "member event")               /* see member_row_of() */                \
    X(WORKS, "works", "work state before")                /* its warm-up or its hang is over */    \
    X(STOPS_WORKING, "stops working", "work state after") /* it hangs, or has wound down */        \
    X(WATCHDOG, "killed by the watchdog", "work state")   /* causes the CRASHED that follows */

#define RECORD_ENUM(name, text, detail) RECORD_##name,
enum record_kind { RECORD_KINDS(RECORD_ENUM) RECORD_KIND_COUNT };
#undef RECORD_ENUM

extern const char *const record_texts[RECORD_KIND_COUNT];

enum crash_reason {
    CRASH_FAULT, /* the whole machine */
    CRASH_WIPE,
    CRASH_STOP,
    CRASH_KILL /* the process alone */
};

enum loss_reason {
    LOSS_CHANCE = 1,
    LOSS_CUT,
    LOSS_NOT_RUNNING,
    LOSS_CLOSED, /* the connection closed before the message had arrived */
    LOSS_LATE    /* with TCP: the packet or its answer takes longer than the keep-alive */
};

/* The `value` of a record HELD whose message has arrived, and waits at a busy receiver. */
#define HELD_AT_RECEIVER 1

/* Why a connection closed, or did not open. */
enum disconnect_reason {
    DISCONNECT_ENDED,   /* the peer's process ended, and its machine closed the connection */
    DISCONNECT_REFUSED, /* no process listens on the peer's machine */
    DISCONNECT_RESET,   /* the peer has restarted, and does not know the connection */
    DISCONNECT_SILENT   /* the peer did not answer for too long */
};

enum operation_outcome {
    OPERATION_ACCEPTED, /* the guard let it pass */
    OPERATION_REJECTED, /* by the guard */
    OPERATION_FAILED,   /* leader crashed, or never committed, or was cut from the resource */
    OPERATION_NO_LEADER /* no node acted as leader when it was due */
};

enum operation_flag {
    OPERATION_IS_STALE = 1,     /* it was accepted, and the node was not the newest leader */
    OPERATION_HAS_NO_CLIENT = 2 /* the stale write that a pause has delayed; nobody waits for it */
};

enum lock_happening { /* `node` is the leader that granted or was asked */
                      LOCK_GRANTED,
                      LOCK_HELD,      /* refused: another client has it */
                      LOCK_UNKNOWN,   /* refused: a new leader waits, because it does not know
                                       * earlier grants */
                      LOCK_NO_LEADER, /* nobody to ask */
                      LOCK_FAILED,    /* the grant was not made, or came too late to be of use */
                      LOCK_EXPIRED,   /* the client's lease ran out before it had done its work: it
                                         stops */
                      LOCK_WRITTEN,   /* the guarded resource took its write */
                      LOCK_WRITE_STALE, /* the same, although it had taken one with a newer token */
                      LOCK_WRITE_FENCED, /* refused by the guard: it has taken one with a newer
                                            token */
                      LOCK_RELEASED      /* returned; node: the leader that got it back, or
                                          * NODE_NONE */
};

struct log_position { /* of an entry; index 0: of none */
    uint64_t index, term;
};

struct record {
    sim_ns at;
    uint64_t number; /* 0, 1, 2 … within the run */
    uint64_t cause;  /* number of the record that caused this one; its own number: none */
    enum record_kind kind;
    node_id node;    /* where it happened, or NODE_NONE */
    node_id peer;    /* other end, candidate, leader; or NODE_NONE */
    uint32_t detail; /* as RECORD_KINDS says */
    uint32_t flags;  /* LOST, RETRANSMITTED, and HELD behind a message that is sent again: enum
                       loss_reason; SYNCED: 1 it lied; OPERATION: enum operation_flag;
                       LOCK: number of the grant in its term;
                       FAULT_BEGAN, FAULT_ENDED: 1 a stall */
    uint32_t fault;  /* number of the fault that did this, from 1; 0: none. See below */
    uint64_t term;
    int64_t value;
    const void *body; /* SENT, DELIVERED, LOST …: described by the message kind; or NULL */
    const struct log_position *entry; /* OPERATION: the entry of the log that holds it, if the
                                         algorithm has said so; or NULL */
};

/* `fault` names the fault that
 * - SENT: makes this message slower than the network does by itself;
 * - LOST, HELD, DUPLICATED: does this to the message. LOST because the receiver does not run: the
 *   fault that ended the receiver's process;
 * - RETRANSMITTED: lost the packet. DISCONNECTED: ended the peer's process, or cut the link;
 * - SYNCED: keeps this disk busy for longer than the disk does by itself;
 * - CRASHED: ended the process, or had asked the process to end. 0: the process ended by itself,
 *   or, with CRASH_KILL, the watchdog killed it;
 * - WORKS, STOPS_WORKING: did this when the fault began or ended, or is the hang that outlasts a
 *   warm-up. WATCHDOG: makes the work hang;
 * - STARTED: had ended the process before this start;
 * - PAUSED, RESUMED, ADMIN, CLOCK_JUMPED, CLOCK_DRIFTED, LOADED, CONNECTIVITY, FAULT_BEGAN,
 *   FAULT_ENDED: did this when the fault began or ended.
 * 0 stands for chance, the usual conditions of the network, and what the algorithm did. Where
 * several faults cut or hold a link, `fault` names the one that began first: without the later ones
 * the same would have happened. Where several faults slow a message, `fault` names the last one:
 * each adds its delay to the others'. */

struct world;

/* ---- What observers may ask of a world ---------------------------------------------------------
 *
 * All answers are about the present instant. They take constant time unless a comment says
 * otherwise. A node is a member or a service. */

/* The algorithm's own view of the node, even if the process does not run. */
struct node_view world_view(const struct world *w, node_id node);
/* Whether the process runs. A paused process runs, too. */
bool world_is_running(const struct world *w, node_id node);
bool world_is_paused(const struct world *w, node_id node);
/* Whether the process was asked to end, and still runs. */
bool world_is_stopping(const struct world *w, node_id node);
/* Whether the node leads, runs, and is not paused. */
bool world_acts(const struct world *w, node_id node);
/* Whether clients take the node for a leader: it acts, or its machine has kept the leadership, and
 * it neither warms up nor hangs. A node that winds down serves, too, unless it is paused. */
bool world_serves(const struct world *w, node_id node);
/* How the node's work relates to its role. The answer can change with the records LED,
 * STEPPED_DOWN, CRASHED and STARTED. Any other change has a record WORKS or STOPS_WORKING. */
enum work_state world_work(const struct world *w, node_id node);
/* The member that last began to lead, unless it returned to an old term; or NODE_NONE. */
node_id world_newest_leader(const struct world *w);
/* Whether the member led in this term before, and another one has led in a newer term since. So it
 * is an old leader, even if it has just begun to act again. */
bool world_returns_to_term(const struct world *w, node_id node, uint64_t term);

/* The true time at which the node's timer fires; SIM_FOREVER: it is not set. */
sim_ns world_timer_due(const struct world *w, node_id node, uint32_t timer);

/* All messages that have been sent until now. */
uint64_t world_message_count(const struct world *w);
/* The election messages from or to members: until now, and before the present or latest
 * callback. Heartbeats do not count; see struct message_kind. */
uint64_t world_election_messages(const struct world *w);
uint64_t world_election_messages_before(const struct world *w);

/* Whether the disk has a durable state of the node. */
bool world_has_durable(const struct world *w, node_id node);
/* When everything is durable that the node has written so far. While a fault stalls the disk, no
 * write becomes durable, whatever this time says. */
sim_ns world_disk_done(const struct world *w, node_id node);
bool world_disk_is_stalled(const struct world *w, node_id node);
/* Whether each write has been durable at once so far, on all nodes. */
bool world_disks_are_instant(const struct world *w);

/* Whether no fault cuts messages from one node to the other. Processes may be down. In a large
 * cluster the time grows with the number of cuts. */
bool world_connected(const struct world *w, node_id from, node_id to);
/* Whether a fault makes messages from one node to the other wait. */
bool world_holds(const struct world *w, node_id from, node_id to);
/* Whether a fault with `only` loses or holds some kinds of message now. */
bool world_filters_messages(const struct world *w);
/* Whether messages get from one node to the other, however the scenario describes the link: it is
 * not cut, not held, does not lose everything, and is not too late for the receiver's longest
 * timeout. Partial loss does not matter. All questions below about reaching a node use this. */
bool world_passes(const struct world *w, node_id from, node_id to);
/* The same in both directions. */
bool world_passes_both_ways(const struct world *w, node_id a, node_id b);
/* The number of members that run, are not paused, and can exchange messages with `node` in both
 * directions; `node` itself counts. The time grows with the number of members while some link
 * passes nothing. */
uint32_t world_reach(const struct world *w, node_id node);
/* Whether these members are a majority of the voters. */
bool world_reaches_majority(const struct world *w, node_id node);
/* Whether the member reaches what a leader of its algorithm needs; see struct leader_needs. Whether
 * it leads does not matter. The time may grow with the number of members. */
bool world_can_lead(const struct world *w, node_id node);
/* Whether clients could use this member as their leader. It differs from world_can_lead() only for
 * an algorithm that declares `serves_without_store` or health_rule(), for a member that warms up,
 * hangs or winds down, and for one that needs nobody but is cut off from a majority. */
bool world_is_usable(const struct world *w, node_id node);
/* See node_is_healthy(). */
bool world_is_healthy(const struct world *w, node_id node);
/* The same for a candidate: whether its messages arrive where it needs votes. It may be deaf. Where
 * leaders need nobody, the question is whether a majority of the members gets the messages. */
bool world_could_win(const struct world *w, node_id node);
/* Whether as many members follow the leader as it needs. True if it needs no members. */
bool world_is_followed(const struct world *w, node_id leader);
/* Whether the guard `quorum` would accept an operation of this node with this token, if the
 * algorithm does not commit operations itself. */
bool world_majority_accepts(const struct world *w, node_id node, uint64_t token);
/* Whether a fault makes the node slow or busy, or stalls the node's disk. */
bool world_is_slow(const struct world *w, node_id node);
/* The number of messages that were sent while a fault delayed them. */
uint64_t world_delayed_messages(const struct world *w);

/* Whether `settle` leaves this node healthy. Ask only after the record SETTLED. */
bool world_in_core(const struct world *w, node_id node);
/* When the last message or write is done that was under way when `settle` began. */
sim_ns world_pending_until(const struct world *w);

const struct scenario *world_scenario(const struct world *w);
uint64_t world_seed(const struct world *w);
sim_ns world_now(const struct world *w);
/* The node whose callback runs now, or NODE_NONE. */
node_id world_current_node(const struct world *w);
/* The true time at which the node's monotonic clock shows `local`. */
sim_ns world_true_time(const struct world *w, node_id node, sim_ns local);

/* A set of record kinds, as in `INTEREST(SENT) | INTEREST(LED)`. */
#define INTEREST(name) (UINT64_C(1) << RECORD_##name)
#define INTEREST_ALL ((UINT64_C(1) << RECORD_KIND_COUNT) - 1)
/* Of the records SENT, only messages of a node to itself. There are few of them, while an observer
 * of all records SENT makes a run slower. */
#define INTEREST_SENT_TO_SELF (UINT64_C(1) << RECORD_KIND_COUNT)
/* Records CONNECTIVITY with the flags CONNECTIVITY_OF_SILENCE: world_passes() may have changed
 * without a cut. They are no part of the trace, and repeat the number of the record before. */
#define INTEREST_SILENCE (UINT64_C(2) << RECORD_KIND_COUNT)
#define CONNECTIVITY_OF_SILENCE 1u

/* Functions that the world calls during a run. They must not change the world. */
struct observer {
    void *context;     /* the first argument of both functions; borrowed */
    uint64_t interest; /* the kinds of records that on_record() gets */
    /* After each such record, in order. The record and its body are valid only during the call. */
    void (*on_record)(void *context, const struct world *w, const struct record *r);
    /* Once, when the run ends; or NULL. */
    void (*on_end)(void *context, const struct world *w, sim_ns at);
};

#ifdef __cplusplus
}
#endif

#endif
