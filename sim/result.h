/* What a finished run leaves: the rows of the database and the metrics, as plain data. The world
 * owns it; it stays valid until the world is reset or destroyed. */
#ifndef CONCLAVE_SIM_RESULT_H
#define CONCLAVE_SIM_RESULT_H

#include "sim/algorithm.h"
#include "sim/members.h"

#ifdef __cplusplus
extern "C" {
#endif

#define TIME_NONE INT64_MIN /* a time that did not come: NULL in the database */

enum election_trigger {
    TRIGGER_STARTUP,
    TRIGGER_CRASH,
    TRIGGER_STOP,
    TRIGGER_PAUSE,
    TRIGGER_PARTITION,
    TRIGGER_TIMEOUT,
    TRIGGER_TRANSFER,
    TRIGGER_TAKEOVER
};
extern const char *const election_trigger_names[];

/* Whether the old leader's process still exists, and has not given its role away. */
static inline bool trigger_is_without_crash(enum election_trigger trigger)
{
    return trigger == TRIGGER_TIMEOUT || trigger == TRIGGER_PAUSE || trigger == TRIGGER_PARTITION;
}

enum election_outcome { ELECTION_WON, ELECTION_FAILED, ELECTION_OPEN };
extern const char *const election_outcome_names[];

/* Whether an election counts in the metric false_failovers. */
enum false_failover {
    FALSE_FAILOVER_NONE,
    FALSE_FAILOVER_ASKED,  /* a one-time stall took the leader away, as the scenario asks */
    FALSE_FAILOVER_UNASKED /* the leader was healthy, or its stall is a recurring one */
};

struct election_row {
    uint32_t number; /* from 1 */
    enum election_trigger trigger;
    enum election_outcome outcome;
    node_id previous_leader, winner; /* or NODE_NONE */
    uint64_t term;
    /* When the previous leader crashed, was paused or partitioned, or gave up; or TIME_NONE. It is
     * no column. `vacant` differs from it as sim/observe/failovers.h says. */
    sim_ns lost;
    sim_ns vacant, started, decided, recognized; /* or TIME_NONE */
    sim_ns agreed; /* when all nodes that the winner reached followed the winner, or TIME_NONE;
                      a metric, but no column */
    uint32_t rounds, candidates;
    uint64_t messages;
    uint64_t started_record, decided_record; /* numbers in the trace, for `why` */
    bool deposed;                            /* this election deposed the previous leader */
    uint32_t in_vain; /* candidacies against a healthy leader that deposed nobody */
    enum false_failover false_failover;
    /* The stall or degradation behind a false failover. Its row may be gone. */
    struct election_suspect {
        sim_ns length; /* as drawn; 0: there is none */
        uint32_t spec;
        bool hits_leader;
    } suspect;
};

/* One term, ballot or view with a candidate. Each election has `rounds` of them. */
struct round_row {
    sim_ns started;
    /* The cluster had a quorum, but no healthy leader; or the round was won, or deposed one. */
    bool disturbs;
    /* The first such round after the scenario crashed, stopped or transferred the leader; or a
     * takeover by a node that the scenario has restarted. */
    bool is_failover;
};

enum candidacy_outcome {
    CANDIDACY_OPEN, /* the run ended first */
    CANDIDACY_WON,
    CANDIDACY_LOST,    /* the node followed a leader, or learned of a higher term */
    CANDIDACY_RETRIED, /* it began another candidacy, or a pre-vote */
    CANDIDACY_CRASHED, /* its process ended */
    CANDIDACY_RENEWED  /* it continued a leadership that it had, which is no election */
};
extern const char *const candidacy_outcome_names[];

/* One attempt of one member to become leader. A pre-vote is none. */
struct candidacy_row {
    sim_ns begin, end;
    uint64_t term; /* of a winner: the term in which it leads */
    node_id node;
    uint32_t election; /* its number; 0: the candidate could not win, while others could */
    enum candidacy_outcome outcome;
};

/* See the metric `storms`. */
struct storm_row {
    sim_ns begin, end; /* the start of the first round; the start or the win of the last one */
    uint32_t rounds, won;
};

enum leadership_end {
    LEADERSHIP_HIGHER_TERM, /* the first five as enum step_down_reason */
    LEADERSHIP_LOST_QUORUM,
    LEADERSHIP_LEASE_EXPIRED,
    LEADERSHIP_TRANSFER,
    LEADERSHIP_STOP,
    LEADERSHIP_CRASH,
    LEADERSHIP_RUN_ENDED
};
extern const char *const leadership_end_names[];
extern const char *const leadership_end_abouts[]; /* explanations for users */

struct leadership_row {
    node_id node;
    uint64_t term;
    sim_ns begin, end;
    enum leadership_end end_reason;
    /* The number of the election that the node won. A leader that goes on under a new term, or
     * returns to its old one, keeps its election. */
    uint32_t election;
};

/* A period in which a node led its group, such as a region of `hierarchical`. */
struct group_leader_row {
    node_id node;
    uint32_t group; /* as algorithm.groups() numbers them */
    sim_ns begin, end;
};

/* Why the cluster had no usable leader. The first words are those of enum election_trigger. */
enum outage_cause {
    OUTAGE_STARTUP,   /* the cluster starts: outage 0 */
    OUTAGE_CRASH,     /* the leader, or nodes that the leader needs, crashed */
    OUTAGE_STOP,      /* a process was asked to end */
    OUTAGE_PAUSE,     /* a process was paused */
    OUTAGE_PARTITION, /* the leader was cut off from what it needs */
    OUTAGE_TIMEOUT,   /* a healthy leader gave up, or a candidate deposed it */
    OUTAGE_TRANSFER,  /* the leader handed its leadership over */
    OUTAGE_TAKEOVER,  /* a node with a better claim deposed the leader */
    OUTAGE_STORE,     /* the shared store did not run */
    OUTAGE_LEASE,     /* a healthy leader did not renew its lease in time */
    OUTAGE_UNHEALTHY, /* the leader's health check failed */
    OUTAGE_MEMBERS,   /* the members changed */
    OUTAGE_HANG,      /* the leader kept its role, but its work hung */
    /* The leader yielded to one that was still warming up, or the watchdog killed the first leader
     * during its warm-up. A warm-up after a failover only prolongs the outage of that failover. */
    OUTAGE_WARM_UP,
    OUTAGE_DISK_STALL /* stalled disks blocked the first election */
};
#define OUTAGE_CAUSE_COUNT (OUTAGE_DISK_STALL + 1)
extern const char *const outage_cause_names[];
extern const char *const outage_cause_abouts[]; /* explanations for users */

/* A period without a usable leader: one that acts as leader, and reaches what it needs to lead. */
struct outage_row {
    uint32_t number; /* 0: the start, which always has a row, even if a leader acts at once */
    enum outage_cause cause;
    sim_ns begin, end;
    bool open; /* the run ended first: `end` is the run's end */
};

/* How the work of a node relates to its role. A pause does not change it. */
enum work_state {
    WORK_NONE,     /* no role, and no work */
    WORK_ACTIVE,   /* the role, and its work */
    WORK_WARM_UP,  /* the role without work: `workload.warm_up` */
    WORK_HANG,     /* the role without work: the fault `hang`, once the warm-up is over */
    WORK_WIND_DOWN /* work without the role: `workload.wind_down` */
};
extern const char *const work_state_names[]; /* NULL at the end */

/* What ended the period of a work_row. */
enum work_end {
    WORK_END_ON_TIME,   /* its time was over, or the fault ended */
    WORK_END_STEP_DOWN, /* the node stepped down */
    WORK_END_PROCESS,   /* the process ended or started again, or the `grace` of a stop was over */
    WORK_END_WATCHDOG,  /* the watchdog killed the process */
    WORK_END_HANG,      /* a hang began */
    WORK_END_WIN,       /* the node won again during its wind-down */
    WORK_END_OF_RUN     /* `end` is the run's end */
};

/* A period in which a member had the role without work, or worked without the role. It is never
 * empty, and the periods of one member do not overlap. */
struct work_row {
    sim_ns begin, end;
    uint64_t term; /* in which the member led at `begin`, or had led last */
    node_id node;
    enum work_state state; /* WORK_WARM_UP, WORK_HANG or WORK_WIND_DOWN */
    enum work_end end_reason;
    uint32_t fault; /* of WORK_HANG: the oldest hang at `begin`, for result_fault(); else 0 */
};

/* A leader that `workload.watchdog` killed. */
struct watchdog_row {
    sim_ns at;
    node_id node;
    enum work_state state; /* WORK_WARM_UP, WORK_HANG, or WORK_ACTIVE if only its writes failed */
    uint32_t fault;        /* of WORK_HANG: the oldest hang, for result_fault(); else 0 */
};

/* X(NAME, word in the database): why a fault missed. */
#define FAULT_MISSES(X)                                                                            \
    X(NONE, "")                       /* it hit */                                                 \
    X(NO_LEADER_YET, "no_leader_yet") /* it needs a leader, and no node had led so far */          \
    X(NO_LEADER, "no_leader")         /* it needs a leader, and came between two leaders */        \
    X(NOBODY, "nobody")               /* another selector matched no node */                       \
    X(DOWN, "down")                   /* it needs a process, and all its nodes were down */        \
    X(NO_LINK, "no_link")             /* it had the same nodes on both sides */                    \
    X(LEADS, "leads")                 /* it needs a follower, and selected the leader */           \
    X(IGNORED, "ignored")             /* the algorithm did not react to it */                      \
    X(STARTING, "starting")           /* only in a miss_row: it hit one of the start's leaders */  \
    X(TOO_LATE, "too_late")           /* it never began, so it has no fault_row */                 \
    /* These four are only in a miss_row: the fault had a target, but no effect. */                \
    X(NO_TIME, "no_time")       /* it ended in its first instant, and met no message */            \
    X(UNSENT, "unsent")         /* no node ever sent a message that its `only` names */            \
    X(UNFINISHED, "unfinished") /* the run ended before a step's series reached all nodes */       \
    X(NO_WRITE, "no_write")     /* no fault of the run met a write of the real client */           \
    /* These three are only in a miss_row: a fault with `when` never began. */                     \
    X(NO_ACTION, "no_action")         /* its action never happened */                              \
    X(CHANCE_UNUSED, "chance_unused") /* the same, for a fault with `chance` */                    \
    X(CHANCE_MISSED, "chance_missed") /* its `chance` selected none of the actions */              \
    /* A fault with `when` and `while_leading` did not begin, because `it` did not lead. */        \
    X(NOT_LEADING, "not_leading")                                                                  \
    X(TCP, "tcp") /* it duplicates messages, and TCP delivers each one once */                     \
    /* Only in a miss_row: a fault waited for a leader, and never began. */                        \
    X(NO_USABLE_LEADER, "no_usable_leader")
#define MISS_ENUM(name, word) MISS_##name,
enum fault_miss { FAULT_MISSES(MISS_ENUM) };
#undef MISS_ENUM
extern const char *const fault_miss_names[]; /* NULL at the end */

/* Whether a fault that missed for this reason did begin, and had a target. */
static inline bool miss_had_target(enum fault_miss reason)
{
    return reason >= MISS_NO_TIME && reason <= MISS_NO_WRITE;
}

/* The place in the scenario that a fault comes from. */
enum entry_list { ENTRY_FAULTS, ENTRY_CHAOS, ENTRY_HICCUPS, ENTRY_STEPS };
extern const char *const entry_list_names[]; /* their keys; NULL at the end */
struct fault_entry {
    enum entry_list list;
    uint32_t index; /* in the list, from 0 */
};
struct scenario;
/* The entry of a fault_row with this `spec`. */
struct fault_entry fault_entry_of(const struct scenario *s, uint32_t spec);

#define FAULT_KIND_ANY UINT32_MAX /* of `chaos` as a whole */

/* An entry that missed at least once, or that never began. */
struct miss_row {
    struct fault_entry entry;
    uint32_t kind;          /* index into fault_kinds[], or FAULT_KIND_ANY */
    bool timed;             /* the fault has `at` */
    enum fault_miss reason; /* of its first miss */
    sim_ns at;              /* of its first miss; TIME_NONE if it never began and has no set time */
    uint32_t missed, hit;   /* occurrences; a timed fault that never began has missed once */
};

struct fault_row {
    uint32_t kind;                       /* index into fault_kinds[] */
    uint32_t spec;                       /* index into scenario faults; fault_count + i for chaos */
    sim_ns begin, end;                   /* end == begin for an instant */
    sim_ns length;                       /* as drawn; SIM_FOREVER without `for` */
    uint32_t target_begin, target_count; /* into run_result.fault_targets */
    /* Counts all faults and stalls of the run, from 0; records name it. Harmless stalls lose
     * their rows, so it can exceed the row's index: see result_fault(). */
    uint32_t occurrence;
    bool harmless; /* during the run: a stall that has caused nothing so far */
    enum fault_miss miss;
    bool lasts;         /* it is undone at `end`; else it has no end of its own */
    bool counts_as_hit; /* in the miss_row of its entry */
    bool was_felt;      /* in its first instant, it met a message, or its node started again */
    bool is_failure;    /* see severity_is_failure(); false if it missed, or was omitted */
};

struct traffic_row { /* one for each message kind of the algorithm, in its order */
    uint64_t sent, delivered, lost, duplicated;
    uint64_t retransmitted; /* messages that TCP had to send again */
};

struct violation_row {
    uint32_t property; /* one bit of enum property */
    sim_ns at;
    node_id node, other_node;
    uint64_t term;
    const char *detail; /* constant text */
    bool promised;      /* by the algorithm under assumptions that hold: a violation. Otherwise it
                           is measured only, and not stored */
};

/* A metric as an interval: lo == hi where it is known; hi infinite (undecided above) where open
 * elections could still make it larger. */
struct metric_value {
    /* False: the run gave nothing to measure, as the election time of no election. If the cluster
     * had an outage all the same, the value could have been anything from 0 to `hi`. */
    bool defined;
    bool unbounded; /* hi is infinite */
    double lo, hi;  /* base units: seconds, 1, per hour */
};

/* Whether the value is only a lower bound, because the run ended first. */
static inline bool metric_is_open(const struct metric_value *value)
{
    return value->defined && (value->unbounded || value->lo < value->hi);
}

enum world_status {
    WORLD_RUNNING,
    WORLD_ENDED,
    WORLD_EVENT_LIMIT,
    WORLD_OUT_OF_MEMORY,
    WORLD_BROKEN_RULE,     /* from here on, the algorithm is not called again */
    WORLD_PROGRAM_TIMEOUT, /* its code did not return within a limit of real time */
    WORLD_UNSUPPORTED,     /* a real server needed what Conclave or its host cannot provide */
    WORLD_NOT_STARTED      /* a program of a server file failed at its start */
};
extern const char *const world_status_names[]; /* run.outcome: "completed", "event_limit" … */

/* A time without a successful write: from the start of the first failed one to the next success. */
struct write_outage {
    sim_ns begin, end;
};

/* What the clients of the workload saw. */
struct client_view {
    uint64_t operations, accepted;      /* accepted: the answer came before the client gave up */
    const struct write_outage *outages; /* in order */
    uint32_t outage_count;
    bool outage_is_open; /* the last one had not ended with the run: its end is the run's end */
};

/* A period with two or more leaders whose operations the guard would accept. */
struct overlap_row {
    sim_ns begin, end;
    node_id older, newer; /* of the leaders at its begin, those with the lowest and highest term */
    bool open;            /* the run ended first: `end` is the run's end */
    bool separated;       /* a partition or a lost message kept the leaders apart */
    bool is_split_brain;  /* else it is only a handover */
    /* The time in which fencing did not order the leaders' writes: in this period, and in the
     * earlier ones of the same two leaderships. */
    sim_ns unfenced_time;
};

/* The stale writes that one old leader made after one new leader had begun. */
struct stale_write_row {
    sim_ns begin, end; /* when the new leader began, and when the last of these writes arrived */
    node_id older, newer;
    uint64_t count;
    bool is_late; /* one of them came later than a handover and its own duration explain */
};

/* Acknowledged writes that the log of one new leader lacks. With a real client: acknowledged writes
 * in a row that it did not find. Then `at` is when the first was acknowledged, and there is no
 * leader. */
struct write_loss_row {
    sim_ns at; /* when the first of them was seen to be lost */
    node_id leader;
    uint64_t term, count;
    /* Only with a real client: */
    uint32_t first_write; /* index into run_result.client_writes */
    sim_ns span;          /* the time in which it made these writes */
};

/* A write of a real client. */
struct client_write {
    uint64_t number;
    sim_ns tried, acknowledged; /* the second can be TIME_NONE */
    uint64_t term;
    node_id node;  /* that acknowledged it, if the client said so; else NODE_NONE */
    bool has_term; /* the client said in which term */
    bool found;
    bool may_be_found; /* a `found` line of the wrong form has its number */
};

/* Such a write is lost only if the client has read all writes back. */
static inline bool client_write_is_missing(const struct client_write *write)
{
    return write->acknowledged != TIME_NONE && !write->found;
}

/* Whether a real client has read its writes back, or why not. */
enum read_back {
    READ_BACK_NO_CLIENT,
    READ_BACK_COMPLETE,
    READ_BACK_CLIENT_ENDED,    /* its process ended first */
    READ_BACK_NOTHING_WRITTEN, /* no write was acknowledged */
    READ_BACK_NOT_DUE,         /* there is no `settle`, or the run ended early */
    READ_BACK_IGNORED,         /* it went on writing */
    READ_BACK_TOO_SLOW,        /* it was still finding values when the run ended */
    READ_BACK_UNREADABLE,      /* it got no further until the run ended */
    READ_BACK_GARBLED          /* it is done, but a missing write has `may_be_found` */
};

struct client_report {
    enum read_back read_back;
    uint64_t acknowledged, found; /* `found` counts only acknowledged writes */
    sim_ns asked_at;              /* to read; or TIME_NONE */
    sim_ns ended_at;              /* its reading, or else its process; or TIME_NONE */
};

/* Stalls that the cluster tolerated. They and their short outages have no rows. */
struct harmless_hiccups {
    uint64_t count;
    sim_ns time;        /* that their outages or write outages cover */
    sim_ns outage_time; /* that their outages cover */
    sim_ns outage_max, write_outage_max;
    uint64_t outages; /* the number of their outages */
};

/* Invariants of the algorithm that do not hold in a run, because the run broke their
 * assumptions. */
struct voided_promises {
    uint32_t promises;    /* set of enum property */
    uint32_t assumptions; /* set of enum assumption */
};

/* X(NAME, word in the database): whether liveness was checked at the end of a run, or why not. */
#define LIVENESS_STATES(X)                                                                         \
    X(UNDECLARED, "undeclared") /* the algorithm declares no liveness property */                  \
    X(CHECKED, "checked")                                                                          \
    X(NO_SETTLE, "no_settle")                                                                      \
    X(ENDED_EARLY, "ended_early")     /* the run did not reach `settle`, or enough of it */        \
    X(MANUAL, "manual")               /* `campaigns: manual` */                                    \
    X(FILTERED, "filtered")           /* a fault with `only` lasts to the end */                   \
    X(LOSSY, "lossy")                 /* the network loses too many messages */                    \
    X(SLOW, "slow")                   /* `time`: the longest that a message and a sync can take */ \
    X(TOO_SHORT, "too_short")         /* `time`: the `settle` that this run would have needed */   \
    X(EXCUSED, "excused")             /* the run broke an assumption of each liveness property */  \
    X(PARTIAL_GRAPH, "partial_graph") /* `heal: core` with a topology */
#define LIVENESS_ENUM(name, word) LIVENESS_##name,
enum liveness_state { LIVENESS_STATES(LIVENESS_ENUM) LIVENESS_STATE_COUNT };
#undef LIVENESS_ENUM
extern const char *const liveness_state_names[]; /* NULL at the end */

/* What the invariants of the algorithm covered in a run. */
struct invariant_coverage {
    bool has_safety; /* the algorithm declares a safety invariant */
    enum liveness_state liveness;
    sim_ns time; /* see LIVENESS_STATES; else 0 */
};

/* What became of the properties that the algorithm declares, as sets of enum property. One that the
 * run gave nothing to check, such as fencing_monotonic without fencing, is in no set. */
struct invariant_outcomes {
    uint32_t in_force;    /* checked, and never excused; liveness properties included */
    uint32_t excused;     /* safety invariants with a broken assumption */
    uint32_t violated;    /* those of `excused` with a violation that did not count */
    uint32_t assumptions; /* set of enum assumption: what excused them */
};

struct step_row; /* sim/steps/step.h */
struct step_node;

struct run_result {
    uint64_t seed;
    enum world_status status;
    sim_ns ended_at;
    uint64_t events, messages, records;
    uint64_t messages_between_regions;
    uint64_t trace_hash; /* 0 with `lacks_hash` */

    const struct election_row *elections;
    uint32_t election_count;
    sim_ns vacant_since; /* the last leader is lost and nobody has stood yet; or TIME_NONE */
    const struct leadership_row *leaderships;
    uint32_t leadership_count;
    const struct fault_row *faults;
    uint32_t fault_count;
    const node_id *fault_targets;
    const struct traffic_row *traffic;
    uint32_t traffic_count;
    const struct violation_row *violations; /* promised ones first come, first listed */
    uint32_t violation_count;
    uint32_t liveness_checks; /* liveness properties that were asked for at the end */
    const struct client_view *clients;
    uint64_t lost_writes;               /* see sim/observe/writes.h */
    bool knows_the_log;                 /* the algorithm says which entries hold the operations */
    const struct metric_value *metrics; /* metric_count() of them, in the table's order */
    const struct outage_row *outages;   /* in the order of time; the first is the start */
    uint32_t outage_count;
    const struct write_outage *write_outages; /* those of `clients` */
    uint32_t write_outage_count;
    struct harmless_hiccups harmless;
    const struct member_row *member_events; /* in the order of time */
    uint32_t member_event_count;
    const struct overlap_row *overlaps; /* in the order of time */
    uint32_t overlap_count;
    const struct write_loss_row *write_losses; /* in the order of time */
    uint32_t write_loss_count;
    const struct stale_write_row *stale_writes; /* in the order of their first writes */
    uint32_t stale_write_count;
    bool lacks_hash;               /* the world has the option `without_hash` */
    const struct miss_row *misses; /* in the order of the entries */
    uint32_t miss_count;
    struct voided_promises voided;
    /* When, after the start, the leadership went back to an older leader that had never stopped
     * leading. That needs no election. In the order of time. */
    const sim_ns *comebacks;
    uint32_t comeback_count;
    const struct group_leader_row *group_leaders; /* in the order of their begins */
    uint32_t group_leader_count;
    const struct step_row *steps; /* one for each step of the scenario */
    uint32_t step_count;
    const struct step_node *step_nodes; /* if a step has failed: all nodes at that moment */
    uint32_t step_node_count;
    struct client_report client;
    const struct client_write *client_writes; /* in the order of their first tries */
    uint32_t client_write_count;
    const struct round_row *rounds; /* those of the first election, then of the second, and so on */
    uint32_t round_count;
    const struct storm_row *storms; /* in the order of time */
    uint32_t storm_count;
    struct invariant_coverage coverage;
    /* In the order of their begins; none unless the world has the option `with_candidacies`. */
    const struct candidacy_row *candidacies;
    uint32_t candidacy_count;
    const struct work_row *work_periods; /* in the order of their begins */
    uint32_t work_period_count;
    const struct watchdog_row *watchdog_kills; /* in the order of time */
    uint32_t watchdog_kill_count;
    struct invariant_outcomes invariants;
};

/* The row of the fault that record.fault names. NULL for 0, and for a stall without a row. */
const struct fault_row *result_fault(const struct run_result *r, uint32_t fault);

/* The value of the metric missed_faults. */
uint64_t result_missed_faults(const struct run_result *r);
/* Whether a fault with `at` had no target, or never began. */
bool result_missed_timed_fault(const struct run_result *r);

/* Whether the cluster never had a usable leader. */
static inline bool result_never_led(const struct run_result *r)
{
    return r->outage_count > 0 && r->outages[0].open;
}

#ifdef __cplusplus
}
#endif

#endif
