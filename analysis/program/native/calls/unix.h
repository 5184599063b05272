/* The names of Unix sockets, and the descriptors that they carry. The results are those of the
 * calls with the same names. */
#ifndef CONCLAVE_NATIVE_UNIX_H
#define CONCLAVE_NATIVE_UNIX_H

#include <sys/socket.h>

#include "analysis/program/native/calls/pipes.h"

/* Open files that travel with the bytes from `begin` to `end` of a stream (SCM_RIGHTS). */
struct parcel {
    struct parcel *next;
    long begin, end;
    int count;
    struct file *files[];
};

long unix_bind(struct pipe_end *e, const void *address, socklen_t size);
long unix_connect(struct pipe_end *e, const void *address, socklen_t size);
long unix_accept(struct pipe_end *listener, void *address, socklen_t *size, int flags);
long unix_write_name(const struct unix_name *name, void *into, socklen_t *size);

/* Takes the files of the message's control data. Returns 0, or minus an error. */
long unix_pack(const struct msghdr *m, struct parcel **parcel);
/* Gives the files descriptors, and writes these as the control data. Frees the parcel. */
void unix_unpack(struct parcel *parcel, struct msghdr *m, int flags);
/* Frees a list of parcels, and closes their files. */
void unix_drop(struct parcel *list);

#endif
