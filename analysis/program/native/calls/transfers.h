/* Reading and writing, for all kinds of files. Here a call waits until the file is ready. */
#ifndef CONCLAVE_NATIVE_TRANSFERS_H
#define CONCLAVE_NATIVE_TRANSFERS_H

#include <sys/uio.h>

#include "analysis/program/native/calls/descriptors.h"

enum direction { READING, WRITING };

/* Like readv() or writev() on t->fd. */
long transfer(enum direction direction, const struct iovec *parts, long count, struct transfer *t);

/* When a call that begins now gives up. */
long transfer_deadline(const struct file *f, enum direction direction);
/* Waits for a change of the file, to which the caller holds a reference. Returns 0, or the result
 * for the call. */
long transfer_wait(struct file *f, int flags, long deadline);

#endif
