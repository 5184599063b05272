/* Reads the lines in which a client tells of its writes: see analysis/manual/program-servers.md. */
#ifndef CONCLAVE_PROGRAM_CLIENT_LINES_H
#define CONCLAVE_PROGRAM_CLIENT_LINES_H

#include "analysis/program/process/hosting.h"

/* Passes on what the client has printed in the present event, and whether it has ended then.
 * False: h->failure says why. */
bool client_lines_read(struct hosting *h, const struct node *self, bool has_ended);

#endif
