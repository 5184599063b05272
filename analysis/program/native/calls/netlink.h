/* NETLINK_ROUTE, as far as it lists the node's interfaces and addresses. Each other list is empty,
 * and each change is forbidden. Such a socket is a Unix socket that answers its own requests. */
#ifndef CONCLAVE_NATIVE_NETLINK_H
#define CONCLAVE_NATIVE_NETLINK_H

#include <sys/socket.h>

#include "analysis/program/native/calls/pipes.h"

/* For socket(). */
long netlink_open(int type, int protocol);
/* For a write. */
long netlink_answer(struct pipe_end *e, const char *request, long length);
/* Both ends have the port 0. `into` can be NULL. Returns 0. */
long netlink_write_name(void *into, socklen_t *size);

#endif
