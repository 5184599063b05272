/* Pipes, and the pairs of Unix sockets that socketpair() makes. */
#ifndef CONCLAVE_NATIVE_PIPES_H
#define CONCLAVE_NATIVE_PIPES_H

#include "analysis/program/native/calls/descriptors.h"

struct pipe_end {
    struct file file;
    struct pipe_end *peer; /* NULL: it is closed */
    int socket_type;       /* such as SOCK_STREAM; 0: a pipe */
    struct buffer in;      /* each datagram begins with its length */
    bool reads_no_more, writes_no_more;
};

void pipe_shut_down(struct pipe_end *e, bool reading, bool writing);

#endif
