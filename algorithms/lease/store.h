/* The stored lease: one object with optimistic concurrency, as the Kubernetes API server keeps it
 * in etcd. These functions only compute a response from a request; replica.c stores and replicates
 * the object. */
#ifndef CONCLAVE_ALGORITHMS_LEASE_STORE_H
#define CONCLAVE_ALGORITHMS_LEASE_STORE_H

#include "algorithms/lease/lease.h"

struct lease_object {
    uint64_t resource_version; /* 0: does not exist; rises with each write */
    struct lease_record record;
};

/* A request, in a form that can be logged. */
struct lease_operation {
    uint64_t request;
    uint64_t resource_version;
    struct lease_record record;
    uint32_t kind; /* GET_LEASE, CREATE_LEASE or UPDATE_LEASE */
    node_id client;
};

/* The operation that a message requests. `message->kind` is one of the three requests. */
struct lease_operation lease_operation_of(const struct message *message);

/* Carries out the operation. A repeated write fails harmlessly, because its version is outdated.
 */
struct lease_response lease_apply(struct lease_object *object, const struct lease_operation *op);

/* A record that has only the duration, rounded down, and the resolution of these options. */
struct lease_record lease_record_blank(const struct lease_config *config);

static inline sim_ns lease_record_duration(const struct lease_record *record)
{
    return record->duration_seconds * SECOND + record->duration_milliseconds * MILLISECOND;
}

/* A second or a millisecond: times within the same one look equal. */
static inline sim_ns lease_record_unit(const struct lease_record *record)
{
    return record->resolution == LEASE_IN_SECONDS ? SECOND : MILLISECOND;
}

/* The expiry time on the holder's wall clock: the stored renew time plus the duration. */
sim_ns lease_record_expiry(const struct lease_record *record);

/* Whether two records have the same JSON, which is what client-go compares. metav1.Time is written
 * as RFC 3339 in whole seconds. So observers do not notice a renewal within the same second as the
 * one before, and their time runs on. With LEASE_IN_MILLISECONDS, that holds for a millisecond. */
bool lease_record_looks_the_same(const struct lease_record *a, const struct lease_record *b);

#endif
