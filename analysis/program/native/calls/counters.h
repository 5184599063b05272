/* Files from which a program reads a count: eventfd and timerfd. */
#ifndef CONCLAVE_NATIVE_COUNTERS_H
#define CONCLAVE_NATIVE_COUNTERS_H

/* Counts the ticks that are due. Returns the time of the next one, or NEVER. */
long counters_fire(void);
/* Somebody has set the wall clock forward by so much. */
void counters_follow_wall(long step);

#endif
