/* The calls of sockets. They serve TCP and UDP over IPv4, and leave Unix sockets to unix.h. */
#ifndef CONCLAVE_NATIVE_SOCKETS_H
#define CONCLAVE_NATIVE_SOCKETS_H

#include "analysis/program/native/network/host.h"

/* The type, such as SOCK_STREAM, of a socket; or minus an error. */
long socket_type_of(int fd);
/* Returns minus the error that the socket has kept for the next call, once. */
long socket_take_error(struct socket *s);

/* These two are in options.c. */
void socket_set_defaults(struct socket *s);
long socket_control(struct file *f, unsigned command, void *argument); /* ioctl() */

#endif
