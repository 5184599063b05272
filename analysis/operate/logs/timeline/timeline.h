/* The third step, the timeline: who led when, why the leader changed, and what else was wrong. It
 * is derived from the events and the histories, and changes neither. */
#ifndef CONCLAVE_LOGS_TIMELINE_H
#define CONCLAVE_LOGS_TIMELINE_H

#include "analysis/operate/logs/command.h"
#include "analysis/operate/logs/members/history.h"
#include "analysis/problems/problems.h"
#include "scenarios/language/read/assumed.h"

/* X(IDENTIFIER, name in JSON). Simulated elections have those up to CRASH, too. */
/* clang-format off */
#define LOG_CAUSES(X)                                                                              \
    X(UNKNOWN, "unknown") X(STARTUP, "startup") X(TRANSFER, "transfer") X(TAKEOVER, "takeover")    \
    X(STOP, "stop") X(CRASH, "crash") X(EXIT, "exit") X(REMOVED, "removed")                        \
    X(UNHEALTHY, "unhealthy") X(LEASE, "lease") X(QUORUM, "lost_quorum") X(OUTBID, "higher_term")  \
    X(RESIGNED, "resigned") X(DISK, "disk_stall") X(SILENCE, "silence")
/* clang-format on */
#define LOG_CAUSE_ID(id, name) LOG_CAUSE_##id,
enum log_cause { LOG_CAUSES(LOG_CAUSE_ID) LOG_CAUSE_COUNT };
extern const char *const log_causes[LOG_CAUSE_COUNT];

#define EVIDENCE_MAX 6u
#define QUOTES_MAX 5u

/* The events that a conclusion rests on, in the order of time, and the lines to quote. */
struct evidence {
    const struct log_event *list[EVIDENCE_MAX];
    unsigned count, quote_count;
    const struct log_remark *quotes[QUOTES_MAX];
};

/* The time from the loss of a leader until the next one was usable. Each length is TIME_NONE if
 * the logs do not tell. The bounds rest on lines, and on timeouts that are known for that time. */
struct outage {
    sim_ns min, estimate, max;
    sim_ns end;         /* the outage began `estimate` before this instant */
    bool guessed;       /* the estimate rests on a timeout that is not known */
    bool ambiguous;     /* the lines allow a much longer or a much shorter outage */
    name_id ran_on;     /* a former leader that can have served some clients meanwhile; or 0 */
    bool excludes_hang; /* `max` assumes that the leader served until it exited */
};

/* The unavailable voters that left the rest without a majority. */
struct quorum_loss {
    const struct member_span *absent[NAMED_MEMBERS_MAX]; /* the earliest first */
    uint32_t count;
};

/* The followers whose slow syncs cost a leader its quorum. */
struct stalled_disks {
    struct member_list members;
    const struct log_event *shortest; /* the line about the shortest of these syncs */
};

/* A leadership, and the change that led to it. Pointers can be NULL, and times TIME_NONE. */
struct leadership {
    const struct log_events *log;
    int64_t term;
    sim_ns at, ready;              /* when it won, and when it could serve */
    const struct log_event *shown; /* the line that shows this leader */
    const struct log_event *end;   /* the first line of the member after which it does not lead */
    name_id member;                /* 0 in the timeline's `ending` */
    bool exact;                    /* false: the member led at this time, and maybe before */

    name_id predecessor; /* 0: unknown, because logs are missing */
    const struct leadership *old;
    const struct log_event *loss, *timeout; /* the predecessor's `end`; the winner's last one */
    const struct log_event *closing;        /* of a connection, when the predecessor ended */
    const struct log_event *resumed;        /* the predecessor restarted as leader meanwhile */
    sim_ns onset;                           /* the first line of the incident */
    sim_ns noticed;                         /* the first line about the cause */
    sim_ns vacant;                          /* from here on, the cluster had no usable leader */
    sim_ns majority_lost;                   /* by then, most followers had timed out */
    sim_ns started;                         /* the first candidacy */
    bool vacant_late;                       /* the outage began before any line shows it */
    bool timed;       /* the lines show when the outage ended, and no leader came between */
    bool proven;      /* a majority, or the store, had no leader */
    bool most_stay;   /* at the end: by their own logs, most voters still lead or follow */
    bool was_standby; /* of the first leader: its own lines show that another one led before */
    bool is_seamless; /* the old leader never left, so there was no outage */
    struct outage outage;

    enum log_cause cause;
    enum log_rule rule;
    bool inferred; /* false: a line states the cause */
    struct evidence evidence;
    const struct log_event *decisive;  /* the most important line of the evidence */
    const struct log_event *challenge; /* the last candidacy before a higher term deposed it */
    const struct log_event *rejection; /* of the stale candidate, `peer`, that deposed it */
    const struct log_event *forced;    /* a request for a failover, after the leader was lost */
    const struct log_event *stall;     /* the old leader's line that measures its stall */
    /* From the old leader's history: it was down, or it was unreachable although it ran. */
    const struct member_span *down, *isolation;
    const struct quorum_loss *quorum_loss;
    struct stalled_disks stalled_disks;
    sim_ns failing_from, failing_to; /* of a lost lease: the unbroken series of failed requests */
    unsigned possible; /* if the lines show only lost contact: a bit for each enum possible_fault */
    enum possible_fault likeliest;
};

/* One timeout for the whole timeline. The scenario and the estimates use it, but no bound does. */
struct timing {
    enum timing_origin {
        TIMING_KNOWN,   /* from the logs or the configuration */
        TIMING_DEFAULT, /* unknown; the default fits the logs */
        TIMING_FITTED   /* unknown; the logs rule out the default */
    } origin;
    const char *setting; /* the one that decides the timeout; NULL if the system names none */
    bool is_time;        /* its values are nanoseconds; else they are plain numbers */
    /* The value for estimates, and the range that the logs allow; `most` is 0 if unbounded. */
    int64_t value, least, most;
    sim_ns timeout;            /* the system's formula with `value` */
    bool fenced;               /* the settings stop the writes of an old leader */
    struct settings *settings; /* for timing_at() */
};

enum period_state { PERIOD_LEADER, PERIOD_NO_LEADER, PERIOD_TWO_LEADERS, PERIOD_UNKNOWN };

/* The periods of a timeline follow each other without gaps. Those without a leader have their
 * estimated length, so the first one can begin before the first line. */
struct period {
    enum period_state state;
    enum period_kind {
        PERIOD_OF_LEADERSHIP, /* `leadership` leads */
        PERIOD_OF_CHANGE,     /* the time before `leadership`, which can be the timeline's ending */
        PERIOD_OF_LAPSE,      /* the followers gave up on `leadership`, and then returned to it */
        PERIOD_OF_OVERLAP,    /* `other` led beside `leadership`, or may have */
        PERIOD_OF_GAP         /* logs are missing, or their clocks are wrong */
    } kind;
    sim_ns from, to;
    const struct leadership *leadership;
    bool open;                       /* the logs end in it */
    bool at_least;                   /* two leaders can have run for longer than the lines show */
    name_id other;                   /* the second leader; 0: none, or no line names it */
    uint32_t failures;               /* failovers or elections that lines call failed */
    const struct log_event *refusal; /* the line that says why a failover failed; or NULL */
    enum log_refusal reason;         /* of that line */
    struct outage outage;            /* of PERIOD_NO_LEADER */
    struct evidence evidence;
};

/* What a rule of MISCONFIGURATION_RULES or FINDING_RULES has found. Unused fields are zero. */
struct finding {
    enum log_rule rule;
    struct member_list who, whom;
    sim_ns from, to;
    uint32_t file, line; /* of the first one of `count` lines */
    uint64_t count;
    uint32_t missed; /* voters that were lost, and did not return */
    const struct log_remark *remark;
    const struct log_event *event;
    const struct member_span *span;
    sim_ns silence; /* the writer had logged nothing for so long before */
};

#define FINDINGS_MAX 20u

struct log_timeline {
    const struct log_events *log;
    const struct log_system *system;  /* of the log */
    const struct log_member *members; /* of the log */
    const struct histories *histories;
    struct cluster *config;          /* the files of --config; or NULL */
    struct diagnostics config_notes; /* nobody prints them */
    struct timing timing;

    /* `ending` is a sentinel entry after the last leadership. If `leaderless`, it describes how
     * that leadership was lost. */
    struct leadership *leaderships, *ending;
    bool leaderless;       /* the logs end without a known leader */
    bool ends_in_change;   /* they end so soon after the loss that it counts as a change */
    bool stays_leaderless; /* for longer than a failover, or without any change */
    name_id sole_reporter; /* not 0: only this member's log shows that there is no leader */
    bool partial;          /* the logs of some members are missing */
    bool ends_after_gap;   /* the only log ends with a new warning, after a long gap */
    bool clocks_differ;    /* by so much that the order of lines means nothing */
    const struct log_event *early, *late; /* `early` must come after `late`; or NULL */
    sim_ns leaderless_since; /* the begin of the last period, or the later loss of a follower */
    uint32_t changes, restarts, repeats; /* `repeats`: changes to the last known leader */
    uint32_t untimed; /* changes whose outage is unknown, and so is not in the total */

    struct period *periods; /* owned */
    uint32_t period_count;
    const struct period *last;           /* never NULL */
    const struct period *without_quorum; /* the last or longest quorum loss; or NULL */
    struct problems problems;            /* the sums of the periods, and the changes */
    struct outage total;                 /* of all periods without a leader */

    /* A wrong cause is worse than none. So a misconfiguration is blamed only for a problem that
     * crashes, shutdowns, stalls and partitions do not explain. */
    bool is_misconfigured;
    const struct period *blamed_period; /* that problem, if it is a period */
    /* in the files of --config; blamed if `is_misconfigured` */
    struct misconfigurations configured;
    struct finding findings[FINDINGS_MAX];
    unsigned finding_count, blamed_count; /* the blamed ones come first */

    struct evidence other_lines; /* quotes that belong to no period or leader change */
    bool *is_quoted;             /* for each remark */
};

/* Builds the timeline in the log's arena. False: `wrong` has the errors of --config.
 * Call log_timeline_close() in any case; it also takes a zeroed timeline. */
bool log_timeline_make(struct log_timeline *t, const struct log_events *log,
                       const struct histories *histories, const struct logs_request *request,
                       struct diagnostics *wrong);
void log_timeline_close(struct log_timeline *t);

/* Takes the lines of a remark into a finding. */
void finding_add_remark(struct finding *f, const struct log_remark *m);
/* The last leadership that began at or before this time; or NULL. */
const struct leadership *timeline_leadership_at(const struct log_timeline *t, sim_ns at);
/* The longest period in a state; or NULL. */
const struct period *timeline_longest(const struct log_timeline *t, enum period_state state);
/* A setting's last logged value before the last leader change, or else its first; or NULL. */
const char *timeline_setting(const struct log_timeline *t, const char *name);

/* False for a first leader that replaced nobody, as far as the logs show. */
static inline bool is_leader_change(const struct leadership *c)
{
    const bool has_cause = c->cause != LOG_CAUSE_STARTUP && c->cause != LOG_CAUSE_UNKNOWN;
    return c->old != NULL || (c->exact && has_cause) || c->was_standby;
}
/* True for a master that restarted before anybody replaced it. It had no election. */
static inline bool is_leader_restart(const struct leadership *c)
{
    return c->old != NULL && event_is(c->shown, KIND(BEGINS));
}
/* Whether the old leader logged failed requests for a while before it lost its lease. A paused
 * member logs all of them when it resumes. */
static inline bool change_ran_while_failing(const struct leadership *c)
{
    return c->failing_from > 0 && c->loss->at - c->failing_from > 2 * SECOND;
}
/* The member that deposed the old leader with a higher term, although its log was older; or 0. */
static inline name_id change_stale_candidate(const struct leadership *c)
{
    return c->rejection != NULL ? c->rejection->peer : 0;
}
/* Whether only a minority timed out, and no successor is known. Then the leader can be healthy. */
static inline bool change_is_minority_timeout(const struct leadership *c)
{
    const bool is_silence = c->cause == LOG_CAUSE_SILENCE && c->stall == NULL;
    return is_silence && c->member == 0 && c->majority_lost == TIME_NONE;
}
static inline bool timeline_has_problem(const struct log_timeline *t)
{
    return problems_worst(&t->problems) != PROBLEM_COUNT || t->leaderless;
}
static inline bool finding_is_warning_sign(const struct finding *f)
{
    return f->rule >= RULE_store_errors && f->rule <= RULE_unknown_warning;
}
static inline bool timeline_has_warning_sign(const struct log_timeline *t)
{
    return t->finding_count > t->blamed_count && finding_is_warning_sign(t->findings);
}
/* Shorter logs do not show that a cluster is stable. */
#define STABLE_TIMEOUTS 30
static inline bool timeline_is_short(const struct log_timeline *t)
{
    return t->log->end - t->log->begin < STABLE_TIMEOUTS * t->timing.timeout;
}
/* Whether the period needs its own paragraph, because no leader change describes it. */
static inline bool period_is_remarkable(const struct period *p)
{
    const bool is_stuck = p->kind == PERIOD_OF_CHANGE && (p->open || p->leadership->quorum_loss);
    return is_stuck || p->kind == PERIOD_OF_LAPSE || p->kind == PERIOD_OF_OVERLAP || p->refusal;
}
/* Whether a line says why the period lasted, and its pattern has a hint. Too few votes get none,
 * because the cause can be a split vote. */
static inline bool period_has_hint(const struct log_timeline *t, const struct period *p)
{
    return p->refusal != NULL && p->reason != REFUSAL_VOTES
           && log_pattern(t->log, p->refusal)->hint;
}
/* An upper bound for a normal failover. */
static inline sim_ns failover_time_max(const struct log_timeline *t)
{
    return later(2 * t->timing.timeout, 10 * SECOND);
}

/* Whether to report the span: it is not brief, and its reporter was not isolated itself. */
bool absence_matters(const struct log_timeline *t, const struct member_span *span);
/* Whether the span ended a leadership, so that the next leader change reports it. */
bool absence_ends_leadership(const struct log_timeline *t, const struct member_span *span);

/* The candidacies of the last follower that campaigned before the leader saw a higher term. */
struct campaign {
    const struct log_event *first; /* its first timeout or candidacy; NULL: no line shows one */
    uint32_t candidacies;
};
struct campaign campaign_before(const struct leadership *c);

#endif
