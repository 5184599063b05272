/* The patterns of each system, from its file NAME.logs.yaml. They map lines to common events. */
#ifndef CONCLAVE_PATTERNS_PATTERNS_H
#define CONCLAVE_PATTERNS_PATTERNS_H

#include "analysis/base/failure.h"
#include "scenarios/language/systems/system.h"

enum {
    TRAIT_TIMELESS = 1,    /* describes the cluster, so its line needs no time */
    TRAIT_ELECTION = 2,    /* one such line is enough for a timeline */
    TRAIT_REPEATS = 4,     /* of many equal lines in a row, the first and the last one are enough */
    TRAIT_ENDS = 8,        /* the writer does not lead after this line */
    TRAIT_LED = 16,        /* only a leader writes this line */
    TRAIT_CONTEXT = 32,    /* makes no event; only lines that matter are searched for it */
    TRAIT_NO_CONTACT = 64, /* its writer has lost contact with a leader or a peer */
    TRAIT_RESIGNS = TRAIT_ELECTION | TRAIT_ENDS | TRAIT_LED
};

/* X(IDENTIFIER, key, traits, what the line says about its writer). @ stands for the peer. */
#define LINE_KINDS(X)                                                                              \
    X(IGNORE, "ignore", TRAIT_TIMELESS, "quotes a client")                                         \
    X(FOREIGN, "foreign", TRAIT_TIMELESS, "belongs to a system without patterns")                  \
    X(NAMES, "names", TRAIT_TIMELESS, "names itself or its system")                                \
    X(SIGN, "sign", TRAIT_CONTEXT, "belongs to this system; it counts only for excerpts")          \
    X(ERROR, "error", 0, "logged an error; see `kind` and `says`")                                 \
    X(ABOUT_MEMBERS, "about_members", TRAIT_CONTEXT,                                               \
      "had this error with a member, @, or the store")                                             \
    X(ABOUT_CLIENTS, "about_clients", TRAIT_CONTEXT, "had this error with a client")               \
    X(ABOUT_CALLER, "about_caller", TRAIT_CONTEXT,                                                 \
      "had this error when @, a member or a client, connected")                                    \
    X(ID, "id", TRAIT_TIMELESS, "has the id {value}, which no other member may have")              \
    X(MEMBER, "member", TRAIT_TIMELESS, "lists members")                                           \
    X(SETTING, "setting", TRAIT_TIMELESS, "has a setting")                                         \
    X(STARTS, "starts", TRAIT_ENDS, "started")                                                     \
    X(STOPS, "stops", TRAIT_ENDS, "began to shut down")                                            \
    X(CRASHED, "crashed", TRAIT_ENDS, "found that it had not shut down cleanly")                   \
    X(RUNS, "runs", TRAIT_REPEATS, "was running")                                                  \
    X(TIMES_OUT, "times_out", TRAIT_ELECTION | TRAIT_NO_CONTACT, "did not hear from @")            \
    X(STANDS, "stands", TRAIT_ELECTION | TRAIT_ENDS | TRAIT_NO_CONTACT, "began an election")       \
    X(SEEKS, "seeks", TRAIT_ELECTION | TRAIT_REPEATS | TRAIT_NO_CONTACT, "was asking for votes")   \
    X(REJECTS, "rejects", TRAIT_REPEATS, "rejected the candidate @, whose log was older")          \
    X(TERM, "term", 0, "learned of a new term")                                                    \
    X(LEADS, "leads", TRAIT_ELECTION, "became leader")                                             \
    X(BEGINS, "begins", 0, "started as leader")                                                    \
    X(FAILS, "fails", TRAIT_ELECTION, "won, but found too few followers")                          \
    X(ABORTS, "aborts", TRAIT_ELECTION, "tried a failover, which failed")                          \
    X(BLOCKED, "blocked", TRAIT_ELECTION | TRAIT_REPEATS, "reported a problem")                    \
    X(VACANT, "vacant", TRAIT_ELECTION | TRAIT_REPEATS, "found that there was no leader")          \
    X(LACKS, "lacks", TRAIT_ELECTION | TRAIT_REPEATS | TRAIT_NO_CONTACT, "knew no leader")         \
    X(VOTER_DOWN, "voter_down", 0, "lost contact with a voter")                                    \
    X(VOTER_UP, "voter_up", 0, "reached a voter again")                                            \
    X(RIVAL, "rival", TRAIT_REPEATS, "heard from a second leader")                                 \
    X(REJOINS, "rejoins", 0, "was in sync with a leader again")                                    \
    X(SERVES, "serves", TRAIT_ELECTION | TRAIT_REPEATS, "acted as leader")                         \
    X(FOLLOWS, "follows", TRAIT_ELECTION | TRAIT_REPEATS, "followed @")                            \
    X(ANNOUNCES, "announces", TRAIT_ELECTION, "named @ as the new leader")                         \
    X(LEAVES, "leaves", TRAIT_ELECTION, "stopped following @")                                     \
    X(HEARS, "hears", TRAIT_ELECTION, "heard from its leader @ again")                             \
    X(DEPOSES, "deposes", TRAIT_ELECTION, "agreed with other voters to replace @")                 \
    X(PROMOTES, "promotes", TRAIT_ELECTION, "named @ to clients as the new leader")                \
    X(FEEDS, "feeds", TRAIT_REPEATS, "was asked for its data by a follower")                       \
    X(RETURNS, "returns", 0, "heard from @ again")                                                 \
    X(MISSES, "misses", 0, "did not hear from the follower @")                                     \
    X(FORGETS, "forgets", 0, "was told to stop watching @")                                        \
    X(RETRACTS, "retracts", 0, "saw @ as a follower")                                              \
    X(STEPS_DOWN, "steps_down", TRAIT_ENDS, "became a follower")                                   \
    X(OUTBID, "outbid", TRAIT_ENDS, "learned of a higher term")                                    \
    X(RESIGNS, "resigns", TRAIT_RESIGNS, "stepped down")                                           \
    X(LOST_QUORUM, "lost_quorum", TRAIT_RESIGNS, "lost quorum, and stepped down")                  \
    X(LOST_LEASE, "lost_lease", TRAIT_RESIGNS, "failed to renew its lease")                        \
    X(EXPIRED, "expired", TRAIT_ELECTION | TRAIT_ENDS, "lost its session in the store")            \
    X(HANDS_OVER, "hands_over", TRAIT_RESIGNS, "stepped down on request")                          \
    X(YIELDS, "yields", TRAIT_RESIGNS, "heard from a higher-priority member")                      \
    X(REMOVED, "removed", TRAIT_ENDS, "learned that it had been removed")                          \
    X(HAD_LED, "had_led", TRAIT_ELECTION | TRAIT_LED, "had stopped leading")                       \
    X(UNHEALTHY, "unhealthy", TRAIT_ELECTION | TRAIT_ENDS, "reported itself unhealthy")            \
    X(TRANSFER, "transfer", TRAIT_ELECTION, "got a leadership transfer request")                   \
    X(TAKEOVER, "takeover", TRAIT_ELECTION, "saw itself as the better candidate")                  \
    X(REFUSED, "refused", TRAIT_REPEATS | TRAIT_NO_CONTACT, "got \"connection refused\" from @")   \
    X(CLOSED, "closed", TRAIT_ELECTION | TRAIT_REPEATS | TRAIT_NO_CONTACT,                         \
      "lost its connection to @")                                                                  \
    X(DROPPED, "dropped", TRAIT_REPEATS, "saw @ close a connection")                               \
    X(DIALS, "dials", TRAIT_REPEATS, "tried to connect to its leader")                             \
    X(NO_ANSWER, "no_answer", TRAIT_REPEATS | TRAIT_NO_CONTACT, "got no answer from @")            \
    X(STORE_ERROR, "store_error", TRAIT_ELECTION, "logged a failed request to the store")          \
    X(SLOW_DISK, "slow_disk", 0, "waited for its disk")                                            \
    X(LATE, "late", 0, "ran late")                                                                 \
    X(ACTION, "action", TRAIT_CONTEXT, "logged an operator's action, which is quoted first")       \
    X(EXITS, "exits", TRAIT_CONTEXT, "exits with this error or warning")                           \
    X(NOTABLE, "notable", TRAIT_CONTEXT, "wrote about an election or its peers; worth a quote")    \
    X(WARNS, "warns", TRAIT_CONTEXT, "reported a problem, whatever its level; worth a quote")      \
    X(MESSAGE, "message", TRAIT_CONTEXT, "wrote the message {value}, which quotes never shorten")  \
    X(SECRET, "secret", TRAIT_CONTEXT, "wrote the secret {value}, which quotes mask")              \
    X(PREFIX, "prefix", TRAIT_CONTEXT, "wrote {value}, such as a timestamp, which quotes omit")

#define LINE_KIND_ID(id, key, traits, says) LINE_##id,
enum line_kind { LINE_KINDS(LINE_KIND_ID) LINE_KIND_COUNT };

/* Sets of kinds: KIND(STARTS) | KIND(STOPS) */
#define KIND(id) (UINT64_C(1) << LINE_##id)
static_assert(LINE_ACTION <= 64, "a set has 64 bits; the kinds from ACTION on are in no set");

struct line_kind_info {
    const char *key;
    unsigned traits;
    const char *says;
};
extern const struct line_kind_info line_kinds[LINE_KIND_COUNT];

/* Why a failover failed or did not begin: X(IDENTIFIER, key, sentence). If the lines give several
 * reasons, the last one of this list counts. */
#define LOG_REFUSALS(X)                                                                            \
    X(NONE, NULL, "Conclave found no cause")                                                       \
    X(ERROR, "error", "the winner failed with an error")                                           \
    X(TILT, "tilt", "a stall or a jump of its clock suspended failovers")                          \
    X(VOTES, "votes", "there were too few votes")                                                  \
    X(MAJORITY, "no_majority", "no majority was reachable")                                        \
    X(PEERS, "no_peers", "it knew no other member")                                                \
    X(STORE, "store", "the store denied access to the lease")                                      \
    X(PROMOTION, "promotion", "the promotion took too long")                                       \
    X(SYNC, "sync", "the followers took too long to sync")                                         \
    X(INELIGIBLE, "ineligible", "a member was not fit or not allowed to lead")                     \
    X(NO_REPLICA, "no_replica", "no follower was eligible")                                        \
    X(LAG, "lag", "a follower had too much replication lag")                                       \
    X(DEMOTION, "demotion", "the old leader kept renewing its lease during its demotion")          \
    X(NAME, "name", "a name did not resolve")

#define LOG_REFUSAL_ID(id, key, sentence) REFUSAL_##id,
enum log_refusal { LOG_REFUSALS(LOG_REFUSAL_ID) REFUSAL_COUNT };

struct log_refusal_info {
    const char *key, *sentence;
};
extern const struct log_refusal_info log_refusals[REFUSAL_COUNT];
static inline bool refusal_is_about_votes(enum log_refusal refusal)
{
    return refusal == REFUSAL_VOTES || refusal == REFUSAL_MAJORITY;
}

/* What a pattern can take from a line. Those before PART_TERM are names. */
enum line_part {
    PART_ME,
    PART_MY_NAME,
    PART_PEER,
    PART_ALIAS,
    PART_PEER_NAME,
    PART_GROUP,
    PART_VALUE,
    PART_TERM,
    PART_HEX_TERM,
    PART_LENGTH,
    PART_PORT,
    PART_COUNT
};

struct line_part_info {
    const char *name, *expression, *about;
};
extern const struct line_part_info line_parts[PART_COUNT];

/* A key of a file of patterns that is no event. */
struct log_key {
    const char *name;
    enum { LOG_KEY_OF_PATTERN, LOG_KEY_TEXT, LOG_KEY_FLAG, LOG_KEY_SECONDS } kind;
    size_t offset; /* in struct log_system, unless the key belongs to one pattern */
    const char *about;
};
extern const struct log_key log_keys[]; /* ends with a NULL name */

struct span {
    const char *text;
    size_t length; /* 0: absent */
};

struct log_system {
    struct system system;
    const char *bring;    /* which log tells about elections */
    const char *library;  /* systems with the same library share its patterns; or NULL */
    const char *observer; /* what the writers of patterns with `by` are called; or NULL */
    sim_ns max_gap;       /* lines that are further apart belong to different incidents */
    /* Formulas of the settings. The first three are the time from the leader's last message until a
     * follower times out. The logs can bound the first setting in `timeout`. */
    const char *timeout, *timeout_min, *timeout_max;
    const char *interval;      /* between two messages of the leader */
    const char *lease_timeout; /* until a leader without store or quorum steps down */
    const char *fence;   /* a setting that, above 0, stops the writes of an old leader; or NULL */
    bool writes_alone;   /* a replaced leader can write: it needs no quorum */
    bool quiet_timeout;  /* the winner does not log its election timeout */
    bool quiet_stop;     /* a process can shut down without a line about it */
    bool quiet_start;    /* a process can start without a line about it */
    bool slow_stop;      /* a stopping leader serves while it tries a transfer */
    bool quick_stop;     /* a stopping leader triggers an election at once */
    bool quiet_transfer; /* a candidacy without a timeout implies a transfer */
    bool names_lost;     /* a member that times out names its leader, if it had one */
    bool any_program;    /* the logs are those of users' programs, and have their errors, too */
    const char *store;   /* what users call the store; or NULL */
    const char *after_start; /* why a member that has started may not take part; or NULL */
};

struct pattern {
    enum line_kind kind;
    const char *expression; /* for PCRE2, with groups in place of the placeholders */
    uint32_t systems;    /* a bit for each system that writes such lines */
    const char *setting; /* the name of PART_VALUE; of LINE_FOREIGN, that of the system */
    const char *value;   /* PART_VALUE, if the line only implies it; or NULL */
    bool by_observer;    /* the writer is no candidate: a sentinel */
    enum log_refusal refusal;
    enum misconfiguration_kind misconfiguration; /* of LINE_ERROR */
    const char *says; /* of LINE_ERROR: what happened to the writer, in the past tense */
    const char *hint; /* a sentence about the fix; or NULL */
    bool in_rollouts; /* of LINE_ERROR: healthy clusters have it for a moment */
    bool succession;  /* of LINE_LEADS, LINE_LEAVES: another member has led before */
    bool two_lines;   /* counts only if patterns_continue() accepts the next line */
};

/* Adds a value to a sorted set, unless it has `most` values already. Returns the new count. */
unsigned sorted_insert(uint16_t *set, unsigned count, unsigned most, uint16_t value);
/* The character that stands for this one in a name. Names from logs have only harmless ones. */
char log_name_character(char c);

#define LOG_SYSTEMS_MAX 32u
#define PATTERNS_MAX 1024u
#define PATTERNS_PER_LINE_MAX 32u

struct patterns {
    /* The entry after the last system has no name, and serves for logs of an unknown system. */
    struct log_system systems[LOG_SYSTEMS_MAX];
    struct pattern list[PATTERNS_MAX];
    unsigned system_count, count;
    uint32_t wanted; /* a bit for each system that the user may mean */
    struct matcher *matcher;
};

/* Reads the patterns into zeroed memory. `system` is the value of --system, or NULL. False: the
 * reader has a diagnostic. Call patterns_close() in any case. */
bool patterns_open(struct patterns *p, struct reader *r, const char *system);
void patterns_close(struct patterns *p);

/* Writes the numbers of the patterns that can match, in ascending order, and returns how many there
 * are. This is all the work that most lines need. */
unsigned patterns_select(const struct patterns *p, struct span line,
                         uint16_t found[PATTERNS_PER_LINE_MAX]);
/* Searches from *offset on, and moves *offset behind the match. */
bool patterns_match(struct patterns *p, unsigned number, struct span line, size_t *offset,
                    struct span parts[PART_COUNT]);
bool patterns_continue(struct patterns *p, unsigned number, struct span next_line);

/* The value of --system as a scalar, so that a diagnostic can point at it. */
const struct yaml *system_option(struct arena *arena, const char *text);

#endif
