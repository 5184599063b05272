/* Collects what can explain a server that does not start or never leads: the refusals of the
 * simulated kernel, and lines of the server that have a well-known cause. */
#ifndef CONCLAVE_PROGRAM_CAUSES_H
#define CONCLAVE_PROGRAM_CAUSES_H

#include "analysis/program/protocol/bytes.h"

struct hosting;
struct span;

/* Whether the line is a refusal or a sign of the kernel, or for `setup`. Patterns skip these. */
bool causes_is_remark(struct span line);
/* Adds the line to `refusals` if it is a new one. */
void causes_watch_line(struct bytes *refusals, struct span line);
/* Writes whole lines about the run so far, as many as fit; or an empty text. Returns whether
 * they name a likely cause. */
bool causes_write(const struct hosting *h, char *text, size_t size);

#endif
