/* Why a lock or a leadership ended. Nodes note this for explanations, and never act on it. */
#ifndef CONCLAVE_ALGORITHMS_LOCK_INCIDENT_H
#define CONCLAVE_ALGORITHMS_LOCK_INCIDENT_H

#include "sim/algorithm.h"

enum lock_incident_kind {
    /* In the store, the lock of `holder` ended: */
    LOCK_ENDS_EXPIRED,
    LOCK_ENDS_DISCONNECTED, /* its connection closed */
    LOCK_ENDS_LOST,         /* in a restart or a failover of the store */
    LOCK_ENDS_RELEASED,
    LOCK_ENDS_DELETED, /* `by` released it without owning it */
    /* In the store, `by` renewed the lock of `holder` without owning it. */
    LOCK_RENEWED_BY_OTHER,
    /* The client `holder` stepped down: */
    LOCK_QUITS_AT_DEADLINE,
    LOCK_QUITS_REFUSED,             /* the store refused its renewal */
    LOCK_QUITS_NOTIFIED,            /* its watch showed that the lock had ended */
    LOCK_QUITS_DISCONNECTED,        /* the connection that held its lock had closed */
    LOCK_QUITS_AT_CONNECTION_ERROR, /* at the first error: a closed or refused connection */
    LOCK_QUITS_AT_STORE_ERROR,      /* at the first error: the store had lost its leader */
    /* The client `holder` could have noticed its loss, and leads on. */
    LOCK_LOSS_IGNORED,
    /* The client `holder` gave up an unanswered request, which the store may still grant. */
    LOCK_REQUEST_ABANDONED
};

struct lock_incident {
    uint64_t number; /* from 1, since the node's start; 0: there was none */
    enum lock_incident_kind kind;
    node_id holder;
    node_id by;     /* NODE_NONE unless the kind names it */
    uint64_t owner; /* links the incidents of the store and of the client about one lock */
};

/* What a node shows to explanations. A callback has at most one incident. */
struct lock_report {
    struct lock_incident last;
    /* Of the only node of a store, or one that believes that it leads the store: */
    bool decides;
    uint64_t store_term;
    node_id holder; /* NODE_NONE: nobody has the lock */
    uint64_t owner;
    bool is_delayed; /* nobody gets the lock during lock_delay */
};

/* `state` is that of a running node of lock_algorithm. */
struct lock_report lock_report_of(const void *state);

#endif
