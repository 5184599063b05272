/* The algorithm that stands in for a program: its callbacks become events, and the program's
 * answers become node_*() calls. */
#ifndef CONCLAVE_PROGRAM_ADAPTER_H
#define CONCLAVE_PROGRAM_ADAPTER_H

#include "analysis/program/protocol/hello.h"

/* Adds the callbacks of a run to h->algorithm, after hello_read(). They work only inside
 * hosting_run(). */
void adapter_complete(struct hello *h);

#endif
