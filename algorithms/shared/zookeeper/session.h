/* A client's session, as in ClientCnxn.java. The client connects to one server after the other. It
 * pings when it has sent nothing for a third of the timeout, and counts as disconnected when it has
 * heard nothing for two thirds of it. A server tells the client that its session has expired. Since
 * ZooKeeper 3.9.3, a client that cannot connect also ends its session itself, after 4/3 of the
 * timeout. */
#ifndef CONCLAVE_ALGORITHMS_SHARED_ZOOKEEPER_SESSION_H
#define CONCLAVE_ALGORITHMS_SHARED_ZOOKEEPER_SESSION_H

#include "algorithms/shared/zookeeper/zookeeper.h"

enum zookeeper_session_phase {
    SESSION_CLOSED,
    SESSION_CONNECTING,
    SESSION_RESTING, /* waits before it tries the next server */
    SESSION_CONNECTED,
    SESSION_CLOSING
};

/* What a message or a timer means for the user of the session. */
enum zookeeper_session_event {
    SESSION_NOTHING,
    SESSION_SYNC_CONNECTED, /* for the first time, or again in the same session */
    SESSION_DISCONNECTED,
    SESSION_EXPIRED,
    SESSION_ANSWERED, /* the server has answered the request; the message is the answer */
    SESSION_PONG,     /* the message tells who leads */
    SESSION_NOTIFIED, /* the watch has fired */
    SESSION_ENDED     /* closed, as requested */
};

struct zookeeper_session {
    const struct zookeeper_config *config;
    enum zookeeper_session_phase phase;
    enum zookeeper_operation ping_reads; /* the read that each ping carries out */
    /* number of the server, from 0; servers tried since the last connection */
    uint32_t server, tried;
    uint64_t id; /* 0: not yet created */
    uint64_t guid;
    sim_ns disconnects_at; /* on its own monotonic clock, while connected */
    sim_ns heard_at;       /* last message from a server of this session */
    sim_ns retransmit_after;
    struct zookeeper_watch watch;     /* that it has set, or is setting */
    struct zookeeper_request request; /* the last; waits for an answer while `busy` */
    unsigned request_kind;
    bool busy, pinged;
    bool has_phase; /* this process has sent its first ping */
};

void session_init(struct zookeeper_session *z, struct node *self,
                  const struct zookeeper_config *config, enum zookeeper_operation ping_reads);
/* Opens a new session, and forgets the last one. */
void session_open(struct zookeeper_session *z, struct node *self);
/* Sends a request. An earlier request that is still unanswered gets no answer any more. */
void session_ask(struct zookeeper_session *z, struct node *self, unsigned kind,
                 enum zookeeper_operation operation, uint64_t argument, uint32_t version);
/* Ends the session, so that its nodes disappear at once. False: no server is connected. */
bool session_close(struct zookeeper_session *z, struct node *self);

enum zookeeper_session_event session_on_message(struct zookeeper_session *z, struct node *self,
                                                const struct message *message);
/* With `transport: tcp`: the connection to `peer` has closed. */
enum zookeeper_session_event session_on_disconnect(struct zookeeper_session *z, struct node *self,
                                                   node_id peer);
enum zookeeper_session_event session_on_timer(struct zookeeper_session *z, struct node *self,
                                              enum zookeeper_timer timer);

#endif
