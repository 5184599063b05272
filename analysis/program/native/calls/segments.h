/* The shared memory of System V. A segment is a real file in the node's root, which no path of the
 * node reaches. It stays until it is removed, or the machine crashes. */
#ifndef CONCLAVE_NATIVE_SEGMENTS_H
#define CONCLAVE_NATIVE_SEGMENTS_H

#include "analysis/program/native/core/machine.h"

/* After a fork, the child has the attachments of its parent. */
void segments_inherit(struct process *child, const struct process *parent);
/* Drops the attachments of a process whose real memory is gone. */
void segments_forget(struct process *p);

#endif
