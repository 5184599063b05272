/* Named pipes. The name is a real file in the node's folders, but Linux never opens it. Unlike the
 * pipes of pipes.h, one of these can have any number of ends, which come and go. */
#ifndef CONCLAVE_NATIVE_FIFOS_H
#define CONCLAVE_NATIVE_FIFOS_H

/* Opens the pipe with this number of disk_inode(), which can wait for the other side. Returns a
 * descriptor, or minus an error. */
long fifo_open(long inode, int flags);

#endif
