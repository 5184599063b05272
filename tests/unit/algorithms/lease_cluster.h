/* Candidates for a lease and their store, for tests. */
#ifndef CONCLAVE_TESTS_LEASE_CLUSTER_H
#define CONCLAVE_TESTS_LEASE_CLUSTER_H

#include "algorithms/lease/lease.h"
#include "algorithms/lease/store.h"
#include "tests/unit/algorithms/rig.h"

/* Only the store is up. The node's number is its identity, which therefore survives restarts. */
struct rig *lease_cluster(unsigned members);
/* The lease on the store's disk. */
const struct lease_object *lease_stored(struct rig *b);
void lease_start(struct rig *b, node_id node);
/* Lets a candidate try the next time, or lets the holder renew its lease. */
void lease_retry(struct rig *b, node_id node);
bool lease_leads(struct rig *b, node_id node);
/* Repeats this until the node leads. */
void lease_acquire(struct rig *b, node_id node);

#endif
