/* Waiting for several files: poll, select and epoll. */
#ifndef CONCLAVE_NATIVE_POLLING_H
#define CONCLAVE_NATIVE_POLLING_H

#include "analysis/program/native/calls/descriptors.h"

/* Lets each thread that waits for several files look at them again. */
void polling_wake(void);
/* Removes a file that is closed from all sets of epoll. */
void polling_forget(const struct file *f);

#endif
