/* The start of the cluster. Its elections have the trigger `startup`, and are no failovers.
 *
 * The start ends when one member alone leads, and all running members that it reaches follow it; or
 * when a fault first takes a leader. Some clusters never agree. Their elections must still count.
 * So the start also ends with a candidate that times out more than the algorithm's election timeout
 * after the first win, and at the latest after ten times that timeout.
 *
 * When all members follow, messages of the start can still be on their way. A candidacy that such
 * a message causes, as in Bully, belongs to the start, too, but not after those ten timeouts. */
#ifndef CONCLAVE_SIM_START_H
#define CONCLAVE_SIM_START_H

#include "sim/observe/candidacies.h"
#include "sim/observer.h"
#include "sim/result.h"

struct start {
    bool is_over;
    sim_ns first_timeout_ends, deadline; /* SIM_FOREVER until the first win */
    node_id straggler;                   /* the member that was last seen not to follow */
    /* Wins less than a timeout apart form a series, which can have one cause. It ends unless
     * another win comes in time. Like the start, that cause explains no win after a deadline. */
    sim_ns series_ends, series_deadline;
    sim_ns late_message_time; /* for how long after a win or the agreement messages can arrive */
    sim_ns late_until;        /* 0 once an election has not belonged to the start */
};

void start_open(struct start *s, const struct scenario *scenario);
void start_reset(struct start *s);
/* An election is won. */
void start_note_win(struct start *s, const struct world *w, sim_ns at);
/* After this record, only `leader` leads. Ends the start if all members follow it. */
void start_look(struct start *s, const struct world *w, const struct record *r, node_id leader);
/* Whether an election that this candidacy opens belongs to the start. `trigger` is the one that it
 * has otherwise. If it does not belong, the start is over. */
bool start_takes(struct start *s, enum election_trigger trigger, const struct candidacy *opener);

#endif
