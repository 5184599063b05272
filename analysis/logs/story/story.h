/* The story of real elections: who led when, and why the leader changed. */
#ifndef CONCLAVE_LOGS_STORY_H
#define CONCLAVE_LOGS_STORY_H

#include "analysis/harm/harms.h"
#include "analysis/logs/story/diagnosis.h"
#include "scenarios/language/read/assumed.h"

/* X(IDENTIFIER, name, trigger in the database, sentence). @ stands for the previous leader. */
#define LOG_CAUSES(X)                                                                              \
    X(UNKNOWN, "unknown", NULL, "the logs do not tell why")                                        \
    X(STARTUP, "startup", "startup", "the winner had just started, and no earlier leader shows")   \
    X(TRANSFER, "transfer", "transfer", "@ handed over")                                           \
    X(TAKEOVER, "takeover", "takeover", "a better candidate took over from @")                     \
    X(STOP, "stop", "stop", "@ was shut down")                                                     \
    X(CRASH, "crash", "crash", "@ crashed or was killed")                                          \
    X(EXIT, "exit", NULL, "the process of @ ended (killed or stopped)")                            \
    X(REMOVED, "removed", NULL, "@ was removed from the cluster")                                  \
    X(UNHEALTHY, "unhealthy", NULL, "@ found itself unhealthy")                                    \
    X(LEASE, "lease", NULL, "@ could not renew its lease in the store")                            \
    X(QUORUM, "lost_quorum", NULL, "@ lost contact with the majority")                             \
    X(OUTBID, "higher_term", NULL, "a member with a higher term deposed @")                        \
    X(RESIGNED, "resigned", NULL, "@ stepped down for an unknown reason")                          \
    X(DISK, "disk_stall", NULL, "the followers stopped hearing @ while its disk stalled")          \
    X(SILENCE, "silence", NULL, "the followers stopped hearing @")

#define LOG_CAUSE_ID(id, name, trigger, sentence) LOG_CAUSE_##id,
enum log_cause { LOG_CAUSES(LOG_CAUSE_ID) LOG_CAUSE_COUNT };
#undef LOG_CAUSE_ID

struct log_cause_info {
    const char *name, *trigger, *sentence;
};
extern const struct log_cause_info log_causes[LOG_CAUSE_COUNT];

/* X(name, sentence). The first rule that applies gives the cause. */
#define CAUSE_RULES(X)                                                                             \
    X(own_words, "the old leader's line states why it gave up, before its successor began")        \
    X(expired_session, "the old leader learned later that the store had ended its session")        \
    X(request, "somebody asked for a transfer, or the winner saw itself as the better candidate")  \
    X(unprompted_candidacy, "the winner stood without a timeout, so the leader handed over")       \
    X(first_start, "the first leader had just started")                                            \
    X(leader_down, "the old leader's history says that it went down, and it did not hang before")  \
    X(refused_port, "the old leader's port refused connections, and no line of it contradicts")    \
    X(restart, "the old leader started again without a line about the end of its leadership")      \
    X(higher_term, "the old leader learned of a higher term that was not the winner's")            \
    X(step_down, "the old leader stepped down before anybody timed out")                           \
    X(silence, "the winner, or a majority, had a leader and timed out")
extern const struct log_rule cause_rules[]; /* ends with a NULL name */

#define EVIDENCE_MAX 6u

/* The time from the loss of a leader until the next one was usable. Each length is TIME_NONE if
 * the logs do not tell. The bounds rest on lines, and on timeouts that are known for that time. */
struct outage {
    sim_ns min, estimate, max;
    sim_ns end;     /* the outage began `estimate` before this instant */
    bool guessed;   /* the estimate rests on a timeout that is not known */
    bool ambiguous; /* a lone member timed out long before; the estimate leaves that time out */
};

/* Whether the estimate can stand without a condition. */
static inline bool outage_is_sound(const struct outage *outage)
{
    return !outage->guessed && !outage->ambiguous;
}

#define LINE_DELAY (250 * MILLISECOND) /* between an event and the line about it */
#define HANDOVER (2 * SECOND)          /* two leaders settle their conflict within this time */

/* The time in which the old leader ran, or may have run, beside its successor. Zero: none. */
struct overlap {
    sim_ns from, to;
    const struct log_event *first, *last; /* can be NULL */
    bool is_proven, has_end, was_interrupted;
    bool prevents_outage; /* the old leader never left */
};

/* A leadership, and the change that led to it. Pointers to events can be NULL. */
struct leadership {
    name_id member; /* 0 in the story's `ending` */
    int64_t term;
    sim_ns at;
    bool exact;                    /* false: the member led at this time, and maybe before */
    const struct log_event *shown; /* the line that shows this leader */
    const struct log_event *end;   /* the first line of the member after which it does not lead */

    name_id predecessor; /* 0: unknown, because logs are missing */
    enum log_cause cause;
    const char *rule;               /* that gave the cause; or NULL */
    const struct member_span *down; /* in the old leader's history, if that is the cause */
    bool inferred;                  /* false: a line states the cause */
    const struct log_event *evidence[EVIDENCE_MAX];
    const struct log_event *decisive; /* the most important line of the evidence */
    unsigned evidence_count;
    sim_ns noticed;   /* the first line about the cause; or TIME_NONE */
    sim_ns vacant;    /* from here on, the cluster had no usable leader; or TIME_NONE */
    bool vacant_late; /* the outage began before any line shows it */
    sim_ns started;   /* the first candidacy; or TIME_NONE */
    sim_ns trouble;   /* the first line of the incident, which can be a lone follower's */
    bool timed;       /* the lines show when the outage ended, and no leader came between */
    bool proven;      /* a majority, or the store, had no leader */
    const struct log_event *stall; /* the old leader's line that measures its stall */
    struct outage outage;
    struct overlap overlap;

    /* If the lines show only that members lost contact. */
    unsigned possible; /* a bit for each enum possible_fault */
    enum possible_fault likeliest;
    const struct member_span *cut; /* the old leader was unreachable although it ran; or NULL */
};

enum timing_origin {
    TIMING_KNOWN,   /* from the logs or the configuration */
    TIMING_DEFAULT, /* unknown; the default fits the logs */
    TIMING_FITTED   /* unknown; the logs rule out the default */
};

/* How long a member waits at some time. */
struct timeouts {
    sim_ns usual, interval, lease; /* for estimates; the formulas of struct log_system */
    bool guessed;                  /* these three rest on the `value` of struct timing */
    /* For bounds: from the loss of the leader until the member gives up. 0 and TIME_NONE if a
     * setting is not known. */
    sim_ns least, most;
};

/* The timeout of the whole story, for its scenario and for estimates. It enters no bound. */
struct timing {
    enum timing_origin origin;
    const char *setting; /* the one that decides the timeout; NULL if the system names none */
    bool is_time;        /* its values are nanoseconds; else they are plain numbers */
    /* The value that the estimates use, and the values that the logs allow. `most` is 0 if the logs
     * do not limit it. */
    int64_t value, least, most;
    sim_ns timeout;            /* the system's formula with `value` */
    bool fenced;               /* the settings stop the writes of an old leader */
    struct settings *settings; /* for timing_at() */
};

/* X(IDENTIFIER, name) */
#define PERIOD_STATES(X)                                                                           \
    X(LEADER, "leader")                                                                            \
    X(NO_LEADER, "no_leader") X(TWO_LEADERS, "two_leaders") X(UNKNOWN, "unknown")
#define PERIOD_STATE_ID(id, name) PERIOD_##id,
enum period_state { PERIOD_STATES(PERIOD_STATE_ID) PERIOD_STATE_COUNT };
#undef PERIOD_STATE_ID
extern const char *const period_states[PERIOD_STATE_COUNT];

/* Where a period comes from. */
enum period_kind {
    PERIOD_OF_LEADERSHIP, /* `leadership` leads */
    PERIOD_OF_CHANGE,     /* the time before `leadership`, which can be the story's ending */
    PERIOD_OF_LAPSE,      /* the followers gave up on `leadership`, and then returned to it */
    PERIOD_OF_OVERLAP, /* `other` led beside `leadership`; if the state is unknown, it may have */
    PERIOD_OF_OBSTACLE /* lines show a refusal, but not whether there was a leader */
};

/* So many voters were away that the rest was no majority. */
struct shortage_of_voters {
    const struct member_span *absent[NAMED_MEMBERS_MAX]; /* the earliest first */
    uint32_t count, voters;
    bool is_guess; /* no line lists the voters */
};

/* The periods of a story follow each other without gaps. Those without a leader have their
 * estimated length, so the first one can begin before the first line. */
struct period {
    enum period_state state;
    enum period_kind kind;
    sim_ns from, to;
    bool open;     /* the logs end in it */
    bool at_least; /* two leaders can have run for longer than the lines show */
    const struct leadership *leadership; /* NULL only if the logs name no leader */
    name_id other;                       /* the second leader; 0: none, or no line names it */
    struct outage outage;                /* of PERIOD_NO_LEADER */

    const struct shortage_of_voters *shortage; /* or NULL */
    const struct log_event *refusal; /* its pattern has the reason why a failover failed; or NULL */
    uint32_t failures;               /* failovers or elections that lines call failed */
    uint32_t voters_down;            /* that the writer of `refusal` did not reach */

    const struct log_event *evidence[EVIDENCE_MAX]; /* in the order of time */
    unsigned evidence_count;
};

/* Whether the period tells something that no change does. */
static inline bool story_period_is_remarkable(const struct period *p)
{
    return p->kind == PERIOD_OF_LAPSE || p->kind == PERIOD_OF_OVERLAP || p->refusal != NULL
           || p->shortage != NULL;
}

struct story {
    struct log_events *log;
    const struct log_system *system;  /* of the log */
    const struct log_member *members; /* of the log */
    struct cluster *config;           /* the files of --config; or NULL */
    struct diagnostics config_notes;  /* nobody prints them */

    struct histories histories;

    struct leadership *leaderships;
    uint32_t leadership_count;
    struct leadership ending; /* how the last leader was lost, if `leaderless` */
    bool leaderless;          /* the logs end without a leader */
    bool ends_in_change;      /* they end so soon after the loss that it counts as a change */
    bool partial;             /* the logs of some members are missing */
    bool clocks_differ;       /* by so much that the order of lines means nothing */

    struct diagnosis diagnosis;

    struct timing timing;
    struct period *rivals; /* members that began to lead beside a leader, and did not replace it */
    uint32_t rival_count;
    struct period *periods;
    uint32_t period_count;
    const struct period **short_periods; /* those with a shortage of voters */
    uint32_t short_count;
    struct harms harms;  /* the sums of the periods, and the changes */
    struct outage total; /* of all periods without a leader */
    uint32_t untimed;    /* changes whose outage is unknown, and so is not in the total */
};

/* What the user says about the cluster. All fields can be zero. */
struct story_request {
    const char *group, *system; /* the values of --name and --system */
    const char *const *configs; /* paths */
    unsigned config_count;
    struct diagnostics *wrong; /* gets the mistakes in these files */
};

/* Makes the story in the arena of the log, and reorders the log's events. False: request->wrong or
 * log->failure says why. Call story_close() in any case; it also takes a zeroed story. */
bool story_make(struct story *s, struct log_events *log, const struct story_request *request);
void story_close(struct story *s);

/* The steps of story_make(). Those that return false lack memory, or have set a failure. */
bool leaderships_find(struct story *s);
void changes_explain(struct story *s);
bool timing_find(struct story *s);
void outages_estimate(struct story *s);
struct overlap overlap_find(const struct story *s, const struct leadership *c);
bool periods_find(struct story *s);
void possible_faults_find(const struct story *s, struct leadership *c);

/* For a period without a known leader. NULL: enough voters ran, or the histories do not tell. */
const struct shortage_of_voters *absences_find_shortage(const struct story *s,
                                                        const struct period *p);
/* Whether the span is worth a sentence: not a moment, and not the effect of a witness's fault. */
bool absence_matters(const struct story *s, const struct member_span *span);
/* Whether its member led, so that the next change tells about it. */
bool absence_ends_leadership(const struct story *s, const struct member_span *span);

/* The candidacies of the last follower that stood before the leader learned of a higher term. */
struct campaign {
    const struct log_event *first; /* its first timeout or candidacy; NULL: no line shows one */
    uint32_t candidacies;
};
struct campaign campaign_before(const struct story *s, const struct leadership *c);

/* Both are about the time from the leadership before `c`, which must exist, until `c`. The
 * first one:
 * no line shows the election of some term between them. The second one: all logs cover that
 * time. */
bool leaderships_skip_term(const struct story *s, const struct leadership *c);
bool leaderships_have_all_logs(const struct story *s, const struct leadership *c);

/* The timeouts of a member while it followed `leader`, which can be 0. A setting is known if the
 * member has logged it by then, and the leader has logged no other value. The configuration counts
 * for members that never log the setting. */
struct timeouts timing_at(const struct story *s, name_id member, name_id leader, sim_ns at);

/* The followers that have given up on their leader. Begin with zeros. */
struct timed_out {
    const struct log_event *timeouts[16]; /* the first one of each */
    uint32_t count;
    uint32_t stopped; /* voters that do not run */
    bool agreed;      /* an observer says that enough of them agree */
};
/* Takes the next event into account. True: now the leader has no majority. */
bool timed_out_add(struct timed_out *d, const struct story *s, name_id leader,
                   const struct log_event *e);

/* The line that shows how a member gave up on the old leader of this change; or NULL. */
const struct log_event *outage_timeout(const struct story *s, const struct leadership *c);
/* Whether the writer of that line has waited for a whole timeout. It has not if the old leader gave
 * its office back. */
bool outage_has_waited(const struct story *s, const struct leadership *c);
/* The line that shows the moment at which the old leader's process ended; or NULL. */
const struct log_event *outage_closing(const struct story *s, const struct leadership *c);
/* The last instant before `until` at which a line shows the leader at work; or TIME_NONE. */
sim_ns outage_last_sign(const struct story *s, const struct leadership *c, sim_ns until);
/* An outage in which followers timed out, from the line `first` to `last`, and returned at `end`.
 */
struct outage outage_of_lapse(const struct story *s, const struct leadership *c,
                              const struct log_event *first, const struct log_event *last,
                              sim_ns end);

/* The logged value of a setting: from the last line before the last change, or else from the first
 * line; or NULL. */
const char *story_setting(const struct story *s, const char *name);
/* Adds a line to a list of evidence, unless it is NULL or the list has it or is full. */
void story_cite(const struct log_event *evidence[EVIDENCE_MAX], unsigned *count,
                const struct log_event *e);
/* The leadership before this one, which can be the ending; or NULL. */
const struct leadership *story_before(const struct story *s, const struct leadership *c);
/* The last leadership that began at or before this time; or NULL. */
const struct leadership *story_leadership_at(const struct story *s, sim_ns at);
/* Of the period before this leadership; or NULL. */
const struct shortage_of_voters *story_shortage_before(const struct story *s,
                                                       const struct leadership *c);
/* Whether an unreachable member was neither paused nor down. */
bool story_was_running(const struct story *s, const struct member_span *span);
/* Whether the old leader stepped down because it missed its majority or its store. */
static inline bool story_gave_up(const struct leadership *c)
{
    return c->cause == LOG_CAUSE_QUORUM || c->cause == LOG_CAUSE_LEASE;
}
/* The leadership after this one, or else the ending. */
const struct leadership *story_after(const struct story *s, const struct leadership *c);
/* When the leader stopped leading, was lost, or was replaced: the first of these. */
sim_ns story_end_of(const struct story *s, const struct leadership *c);
/* False for a first leader that replaced nobody, as far as the logs show. */
bool story_is_change(const struct story *s, const struct leadership *c);
/* True for a master that restarted before anybody replaced it. It had no election. */
bool story_is_restart(const struct story *s, const struct leadership *c);
/* Without the restarts, but with a change in which the logs end. */
uint32_t story_changes(const struct story *s);

/* A failover takes less. */
static inline sim_ns story_long_time(const struct story *s)
{
    return later(2 * s->timing.timeout, 10 * SECOND);
}

#endif
