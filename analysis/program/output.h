/* The role of a server's member: follows the lines that it prints. */
#ifndef CONCLAVE_PROGRAM_OUTPUT_H
#define CONCLAVE_PROGRAM_OUTPUT_H

#include "analysis/program/role.h"

/* Announces the role after all lines of the present event. False: h->failure says why. */
bool output_show_role(struct hosting *h, struct announcer *a, struct node *self);

#endif
