/* The lines that the nodes of a program (--program) print around an election or a violation. */
#ifndef CONCLAVE_EXPLAIN_HISTORY_PRINTED_H
#define CONCLAVE_EXPLAIN_HISTORY_PRINTED_H

#include <stdio.h>

#include "analysis/runner/run_one.h"

#define PRINTED_LINES_MAX 24u
#define PRINTED_ALL_NODES UINT64_MAX

struct printed {
    struct printed_line {
        sim_ns at;
        node_id node;
        char text[240];
        bool is_incidental; /* see struct program_note */
        uint64_t repeats;   /* later lines that are folded into this one */
    } lines[PRINTED_LINES_MAX];
    uint64_t count;
    sim_ns from, to;
    uint64_t nodes;
};

/* Repeats the run of a program, and keeps the last lines between two times, both included. Those
 * about a server's role are the last to make room. Other algorithms have none. False: *failure says
 * why. A node's incidental lines count only if `nodes` has the bit of its id modulo 64. */
bool printed_find(const struct run_record *record, struct sim_range times, uint64_t nodes,
                  struct printed *printed, struct failure *failure);
/* Writes the lines below an empty line and a heading, if there are any. */
void printed_print(FILE *out, const struct run_record *record, const struct printed *printed);

#endif
