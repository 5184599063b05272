/* What `zookeeper_recipe` and `kafka_controller` share: options, and the messages between clients
 * and servers. session.h is a client's session, server.h a server, and tree.h what the servers
 * replicate.
 *
 * Differs from ZooKeeper, because a message has at most 256 bytes here, and the network may lose
 * messages:
 *  - The leader serves all clients. The other servers only tell who leads.
 *  - A client repeats what is unanswered, and a server repeats its answer instead of carrying out
 *    a request twice. A server that stops leading tells its clients, which stands for the end of
 *    their connections. Only with `transport: tcp`, a client notices at once that a server's
 *    process died.
 *  - A ping repeats what the client watches, so that the server can repeat a lost notification.
 *  - The answer to getChildren holds only what the recipe reads from the list, not the list.
 *  - The answer to a ping tells who leads. In ZooKeeper a client that is not notified would have to
 *    read that.
 *  - The servers elect their leader by Raft, not by ZAB. A zxid is the index of a log entry. */
#ifndef CONCLAVE_ALGORITHMS_SHARED_ZOOKEEPER_ZOOKEEPER_H
#define CONCLAVE_ALGORITHMS_SHARED_ZOOKEEPER_ZOOKEEPER_H

#include "algorithms/shared/load.h"
#include "sim/algorithm.h"

/* Most cluster members: every server keeps records of the sessions of each member. */
#define ZOOKEEPER_MEMBERS_MAX 128u

enum zookeeper_store_kind { ZOOKEEPER_SINGLE, ZOOKEEPER_REPLICATED };
enum zookeeper_on_disconnect { ON_DISCONNECT_STOP, ON_DISCONNECT_ACT };
enum zookeeper_recipe_watch { WATCH_PREDECESSOR, WATCH_HERD };

struct zookeeper_config {
    sim_ns session_timeout, tick_time, retransmission;
    uint32_t on_disconnect, store, store_nodes;
    bool client_expiry; /* a client ends its session by itself */
    struct sim_range store_election_timeout;
    sim_ns store_heartbeat_interval;
    uint32_t watch;           /* zookeeper_recipe */
    sim_ns metadata_interval; /* kafka_controller */
    struct load_options load;
};

enum zookeeper_message {
    ZOOKEEPER_CONNECT,
    ZOOKEEPER_CONNECT_RESPONSE,
    ZOOKEEPER_PING,
    ZOOKEEPER_PING_RESPONSE,
    ZOOKEEPER_CLOSE_SESSION,
    ZOOKEEPER_RESPONSE,
    ZOOKEEPER_WATCH_EVENT,
    ZOOKEEPER_REQUEST_VOTE, /* among the servers */
    ZOOKEEPER_REQUEST_VOTE_RESPONSE,
    ZOOKEEPER_APPEND,
    ZOOKEEPER_APPEND_RESPONSE,
    ZOOKEEPER_MESSAGE_COUNT /* the algorithm's own kinds of request begin here */
};

enum zookeeper_timer {
    TIMER_ZOOKEEPER_PING, /* of a client, like the next three */
    TIMER_ZOOKEEPER_READ,
    TIMER_ZOOKEEPER_RETRANSMIT,
    TIMER_ZOOKEEPER_RECONNECT,
    TIMER_ZOOKEEPER_ELECTION, /* of a server, like the next two */
    TIMER_ZOOKEEPER_HEARTBEAT,
    TIMER_ZOOKEEPER_SESSIONS,
    ZOOKEEPER_TIMER_COUNT
};

enum zookeeper_operation {
    ZOOKEEPER_CREATE_SESSION,
    ZOOKEEPER_CLOSE,
    ZOOKEEPER_CREATE,         /* a child of ELECTION, SEQUENCE and EPHEMERAL */
    ZOOKEEPER_CHILDREN,       /* getChildren(ELECTION) */
    ZOOKEEPER_EXISTS,         /* of the child with sequence `argument`; sets a watch */
    ZOOKEEPER_GET_CONTROLLER, /* getData(/controller); sets a watch on it, there or not */
    ZOOKEEPER_GET_EPOCH,      /* getData(/controller_epoch) */
    ZOOKEEPER_REGISTER        /* multi: create /controller, setData(/controller_epoch, argument) */
};

enum zookeeper_status {
    ZOOKEEPER_OK,
    ZOOKEEPER_NO_NODE,
    ZOOKEEPER_NODE_EXISTS,
    ZOOKEEPER_BAD_VERSION,
    ZOOKEEPER_SESSION_EXPIRED,
    ZOOKEEPER_CONNECTION_LOSS /* this server does not lead; `redirect` names the leader if known */
};

/* A watch fires once: when the watched node is no longer as the client has seen it. */
enum zookeeper_watched { WATCHES_NOTHING, WATCHES_NODE, WATCHES_CONTROLLER };
struct zookeeper_watch {
    uint64_t seen; /* WATCHES_NODE: sequence; WATCHES_CONTROLLER: czxid of /controller, 0: absent */
    uint32_t kind;
    uint32_t reserved;
};

struct zookeeper_request {
    uint64_t session; /* 0: the client asks for a new session */
    /* rises with each request of the session; a repeated request has the same number */
    uint64_t request;
    uint64_t guid; /* random, drawn by the client for each session and its node */
    uint64_t argument;
    /* that the client has set; SetWatches tells it when the client reconnects */
    struct zookeeper_watch watch;
    uint32_t operation;
    uint32_t version; /* expected version of /controller_epoch */
};

struct zookeeper_response {
    uint64_t session, request;
    uint64_t czxid; /* of the client's own child of ELECTION, or of /controller; 0: none */
    uint64_t term;  /* czxid of the smallest child, or the data of /controller_epoch */
    /* of the client's own child, 0: none; for Kafka, 1 if /controller is the client's own */
    uint32_t sequence;
    uint32_t before;  /* the next smaller sequence, 0: none */
    uint32_t first;   /* the smallest sequence, 0: none */
    uint32_t version; /* of /controller_epoch */
    uint32_t status;
    node_id leader; /* owner of the smallest child, or of /controller; or NODE_NONE */
    node_id redirect;
    uint32_t operation;
};

/* Tables that both algorithms use. */
#define ZOOKEEPER_REQUEST_FIELDS 8
#define ZOOKEEPER_RESPONSE_FIELDS 12
extern const struct field zookeeper_request_fields[ZOOKEEPER_REQUEST_FIELDS];
extern const struct field zookeeper_response_fields[ZOOKEEPER_RESPONSE_FIELDS];
extern const char *const zookeeper_store_words[];
extern const char *const zookeeper_on_disconnect_words[];

#define ZOOKEEPER_OPTIONS(session_timeout_, tick_time_, on_disconnect_, client_expiry_)            \
    FIELD(struct zookeeper_config, session_timeout, FIELD_DURATION, session_timeout_,              \
          "silence after which a server ends a session; it may take up to one tick_time longer",   \
          "ZooKeeper Programmer's Guide, ZooKeeper Sessions"),                                     \
        FIELD(struct zookeeper_config, tick_time, FIELD_DURATION, tick_time_,                      \
              "servers end sessions only at ticks that are so far apart; session_timeout "         \
              "must be 2 to 20 times as long",                                                     \
              "ZooKeeper Administrator's Guide: tickTime; ExpiryQueue.java"),                      \
        FIELD_WORDS(struct zookeeper_config, on_disconnect, FIELD_CHOICE, on_disconnect_,          \
                    zookeeper_on_disconnect_words,                                                 \
                    "stop: a leader that has heard from no server for 2/3 of "                     \
                    "session_timeout stops at once; act: it goes on until its session has "        \
                    "expired (see client_expiry)",                                                 \
                    "ClientCnxn.java: readTimeout; Curator's TN10"),                               \
        FIELD(struct zookeeper_config, client_expiry, FIELD_BOOL, client_expiry_,                  \
              "a client that has heard from no server for 4/3 of session_timeout ends its "        \
              "session itself, as soon as its present attempt to connect has failed; false: only " \
              "a server can tell it, as before ZooKeeper 3.9.3",                                   \
              "ClientCnxn.java: expirationTimeout"),                                               \
        FIELD(struct zookeeper_config, retransmission, FIELD_DURATION, "200ms",                    \
              "wait before a client repeats an unanswered message; the wait doubles "              \
              "each time",                                                                         \
              "Linux: TCP_RTO_MIN"),                                                               \
        FIELD_WORDS(struct zookeeper_config, store, FIELD_CHOICE, "single", zookeeper_store_words, \
                    "single: one ZooKeeper server; replicated: several servers that "              \
                    "replicate by Raft",                                                           \
                    NULL),                                                                         \
        FIELD(struct zookeeper_config, store_nodes, FIELD_COUNT, "0",                              \
              "number of ZooKeeper servers: 1 for a single store, up to 32 for a "                 \
              "replicated one; 0: 1 or 3",                                                         \
              NULL),                                                                               \
        FIELD(struct zookeeper_config, store_election_timeout, FIELD_RANGE, "1000ms..1999ms",      \
              "a server starts an election when it has heard from no leader for this "             \
              "long (random within the range); a leader stops when it has heard from "             \
              "no quorum for the shortest of these times",                                         \
              "Ongaro 2014, sections 3.4 and 6.2"),                                                \
        FIELD(struct zookeeper_config, store_heartbeat_interval, FIELD_DURATION, "100ms",          \
              "time between two heartbeats of the servers' leader", "Ongaro 2014, section 3.4")

#define ZOOKEEPER_TIMERS                                                                           \
    [TIMER_ZOOKEEPER_PING] = "ping", [TIMER_ZOOKEEPER_READ] = "read timeout",                      \
    [TIMER_ZOOKEEPER_RETRANSMIT] = "retransmit", [TIMER_ZOOKEEPER_RECONNECT] = "reconnect",        \
    [TIMER_ZOOKEEPER_ELECTION] = "store election",                                                 \
    [TIMER_ZOOKEEPER_HEARTBEAT] = "store heartbeat", [TIMER_ZOOKEEPER_SESSIONS] = "session expiry"

unsigned zookeeper_services(const void *config);
const char *zookeeper_check(const void *config, unsigned nodes, const char **option);
int64_t zookeeper_drift_bound(const void *config);
sim_ns zookeeper_election_timeout(const void *config, unsigned nodes);
sim_ns zookeeper_liveness_bound(const void *config, unsigned nodes);
size_t zookeeper_durable_size(const void *config, unsigned nodes);
size_t zookeeper_workspace_size(const void *config, unsigned nodes);

/* ClientCnxn.java: a client may end its session after this time without an answer. */
sim_ns zookeeper_expiration_timeout(const struct zookeeper_config *c);
/* ClientCnxn.java: a client pings after half of this time without sending, and is disconnected
 * after the whole time without an answer. */
sim_ns zookeeper_read_timeout(const struct zookeeper_config *c);
sim_ns zookeeper_connect_timeout(const struct zookeeper_config *c);

extern const struct timing_advice zookeeper_timing[];

#endif
