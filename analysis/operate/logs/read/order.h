/* Passes the lines of a file to events.h, oldest first. A sample of the first lines shows their
 * order, and any common prefix. A file in another order is buffered until its end. */
#ifndef CONCLAVE_LOGS_ORDER_H
#define CONCLAVE_LOGS_ORDER_H

#include "analysis/operate/logs/read/events.h"

/* Set `events` in zeroed memory. */
struct order {
    struct log_events *events;
    enum { ORDER_UNKNOWN, ORDER_FORWARD, ORDER_OTHER } state;
    unsigned prefix_words;
    struct held_line *held;
    size_t count, bytes;
    struct arena texts;
    struct calendar calendar;
    sim_ns first, last;
    uint64_t steps_forward, steps_back;
};

/* Check events->failure afterwards. */
void order_add(struct order *o, struct log_line *line);
/* Flushes the buffered lines, and prepares for the next file. */
void order_end(struct order *o);
void order_close(struct order *o);

#endif
