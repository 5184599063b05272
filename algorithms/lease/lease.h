/* What candidates (elector.h) and store (store.h, replica.h) share: options, the record, and their
 * messages. */
#ifndef CONCLAVE_ALGORITHMS_LEASE_LEASE_H
#define CONCLAVE_ALGORITHMS_LEASE_LEASE_H

#include "algorithms/shared/load.h"
#include "algorithms/shared/object_store.h"
#include "sim/algorithm.h"

enum lease_on_loss { LOSS_RETRY, LOSS_EXIT };
enum lease_identity { IDENTITY_PROCESS, IDENTITY_NODE };
enum lease_expiry { EXPIRY_OBSERVED, EXPIRY_WALL_CLOCK };
enum lease_resolution : uint32_t { LEASE_IN_SECONDS, LEASE_IN_MILLISECONDS };

struct lease_config {
    sim_ns lease_duration, renew_deadline, retry_period;
    sim_ns request_timeout, skew_bound;
    int64_t drift_bound;    /* parts per 10^9 */
    uint32_t jitter_factor; /* thousandths */
    uint32_t on_loss, identity, expiry, store, store_nodes;
    struct sim_range store_election_timeout;
    sim_ns store_heartbeat_interval;
    bool release_on_cancel;
    struct load_options load;
    bool round_robin, redial, enforce_deadline, validate, whole_seconds;
};

/* The spec of a coordination.k8s.io/v1 Lease, as LeaderElectionRecord in client-go. */
struct lease_record {
    uint64_t incarnation; /* together with `holder`, the holderIdentity: hostname_uuid */
    /* on the writer's wall clock; only EXPIRY_WALL_CLOCK compares them with another clock */
    sim_ns acquire_time, renew_time;
    uint64_t transitions;
    node_id holder; /* NODE_NONE: released */
    uint32_t duration_seconds;
    /* Not in Kubernetes. Both follow from the holder's options, so traces leave them out. */
    uint32_t duration_milliseconds; /* in addition to the seconds */
    enum lease_resolution resolution; /* of all its times */
};

enum lease_message {
    GET_LEASE,
    CREATE_LEASE,
    UPDATE_LEASE,
    LEASE_RESPONSE,
    STORE_REQUEST_VOTE, /* between the nodes of a replicated store */
    STORE_REQUEST_VOTE_RESPONSE,
    STORE_APPEND_ENTRIES,
    STORE_APPEND_ENTRIES_RESPONSE,
    LEASE_MESSAGE_COUNT
};

enum lease_status : uint32_t {
    LEASE_OK,
    LEASE_NOT_FOUND,
    LEASE_ALREADY_EXISTS,
    LEASE_CONFLICT, /* the resourceVersion differs from the stored one */
    /* this store node cannot answer; `redirect` names the node that can, if known */
    LEASE_UNAVAILABLE
};

struct lease_get {
    uint64_t request; /* unique in a run, so that a late answer is not mistaken for another one */
};
struct lease_create {
    uint64_t request;
    struct lease_record record;
};
struct lease_update {
    uint64_t request;
    uint64_t resource_version; /* the write succeeds only if this is the stored version */
    struct lease_record record;
};
struct lease_response {
    uint64_t request;
    uint64_t resource_version;
    struct lease_record record; /* with LEASE_OK */
    enum lease_status status;
    node_id redirect;           /* a store node, or NODE_NONE */
};

extern const struct algorithm lease_algorithm;

/* How long a holder that reaches no store acts after its last renewal, if the store had answered
 * that renewal at once. */
sim_ns lease_holder_gives_up_after(const struct lease_config *c);

/* Whether a holder that stops after `held` on its own clock stops before a lease of `lease` expires
 * on another clock, if both clock rates are within 1 ± drift_ppb/10^9 of real time. The exact
 * condition is held <= lease (1-e)/(1+e): a holder counts from the moment when it sent the request,
 * and the other node from a later one. */
bool lease_outlasts(sim_ns lease, sim_ns held, int64_t drift_ppb);

enum lease_timer {
    TIMER_RETRY, /* of a candidate, like the next two */
    TIMER_REQUEST,
    TIMER_DEADLINE,
    TIMER_STORE_ELECTION, /* of a store node, like the next one */
    TIMER_STORE_HEARTBEAT,
    LEASE_TIMER_COUNT
};

extern const struct algorithm_facts lease_facts; /* facts.c */

#endif
