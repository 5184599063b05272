/* What `fuzz --node` says if it cannot learn a line: the reason, and a command to paste. */
#ifndef CONCLAVE_LEARN_REFUSAL_H
#define CONCLAVE_LEARN_REFUSAL_H

#include "analysis/program/learn/learning.h"

/* No line shows the leader, or the nodes cannot work together. It may run further probes. */
enum exit_status refusal_tell(struct learning *l);
/* The server file is written, but no line shows a step-down. */
void refusal_tell_step_down(FILE *out, struct learning *l, const struct choice *c);

#endif
