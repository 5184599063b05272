/* The role of a server's member: follows the lines that it prints. */
#ifndef CONCLAVE_PROGRAM_OUTPUT_H
#define CONCLAVE_PROGRAM_OUTPUT_H

#include "analysis/program/protocol/role.h"

struct span;

/* A line can name a member by its name, its address, or an id that the member calls itself.
 * NODE_NONE: the text names no member. */
node_id output_member_called(const struct hosting *h, const struct node *self, struct span text);
/* Announces the role after all lines of the present event. */
void output_show_role(struct hosting *h, struct announcer *a, struct node *self);

#endif
