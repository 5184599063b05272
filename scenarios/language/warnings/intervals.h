/* With version 2 of VRRP, a member discards the advertisements of one with another interval. Such a
 * cluster has two masters from the start. */
#ifndef CONCLAVE_LANGUAGE_WARNINGS_INTERVALS_H
#define CONCLAVE_LANGUAGE_WARNINGS_INTERVALS_H

#include "sim/scenario.h"

/* The first member that ignores n1 for this reason; or NODE_NONE. */
node_id member_with_other_interval(const struct scenario *s);

#endif
