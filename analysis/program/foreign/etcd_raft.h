/* `algorithm: etcd_raft`: etcd's Raft library, unmodified (Go; Debian's golang-etcd-server-dev). It
 * is in the shared library libconclave_etcd.so, which the program loads only for scenarios that
 * need it. */
#ifndef CONCLAVE_FOREIGN_ETCD_RAFT_H
#define CONCLAVE_FOREIGN_ETCD_RAFT_H

#include "sim/algorithm.h"

extern const struct algorithm etcd_raft_algorithm;

/* Calls `work` inside Go's runtime if that is loaded. Then calls to the library from `work` cost
 * less. */

void etcd_raft_inside(void (*work)(void *context), void *context);

#endif
