/* In a program with threads, overdue timers race with waiting messages when a pause ends. */
#ifndef CONCLAVE_SIM_RESUME_RACE_H
#define CONCLAVE_SIM_RESUME_RACE_H

struct node;
struct world;

/* Moves the node's parked timers before or behind its other parked events, as the algorithm's
 * timers_first_rate() decides. Both groups keep their order. Without that callback, nothing moves.
 */
void resume_race(struct world *w, struct node *n);

#endif
