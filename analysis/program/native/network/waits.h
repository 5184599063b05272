/* Tells Conclave how long the program waits for a peer that does not answer. A program can wait in
 * poll() or epoll_wait() as well, so a wait belongs to its connection, and not to a thread. */
#ifndef CONCLAVE_NATIVE_WAITS_H
#define CONCLAVE_NATIVE_WAITS_H

#include "analysis/program/native/network/stream.h"

/* The program or TCP is about to give the connection up. */
void waits_note_end(const struct stream *s);
/* Adds the keys `waited` and `waits` to an answer, if there are such waits. */
void waits_write(struct buffer *answer);

#endif
