/* The lines that only one node has printed, apart from their numbers. If no pattern `leads` has
 * matched, the right line is likely among them. */
#ifndef CONCLAVE_PROGRAM_OWN_LINES_H
#define CONCLAVE_PROGRAM_OWN_LINES_H

#include "analysis/base/distinct.h"
#include "sim/algorithm.h"

struct span;

/* Zeroed memory has no lines. */
struct own_lines {
    struct distinct shapes, examples; /* with the same numbers */
};

void own_lines_add(struct own_lines *o, node_id node, struct span line);
/* Writes examples, the likeliest line of a leader first, and returns their number. */
unsigned own_lines_choose(const struct own_lines *o, struct span *lines, unsigned most);
void own_lines_free(struct own_lines *o);

/* A hash that is the same for lines that differ only in their numbers. */
uint64_t own_lines_shape(struct span line);

#endif
