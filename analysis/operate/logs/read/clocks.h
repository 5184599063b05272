/* Detects when timestamps without a zone are ambiguous: an hour repeats as daylight saving time
 * ends, or two programs write into one log in different zones. */
#ifndef CONCLAVE_LOGS_CLOCKS_H
#define CONCLAVE_LOGS_CLOCKS_H

#include <stdint.h>

#include "analysis/operate/logs/read/stamp.h"

#define JUMP_BACK (3 * SECOND) /* threads write their lines a little out of order */

/* The clock of one writer in one file. Begin with zeros. */
struct log_clock {
    sim_ns last;
    uint32_t file;
    int16_t minutes_ahead; /* of the lines without a zone, when a line with a zone followed */
    bool lacked_zone;
};

struct clock_reading {
    sim_ns at;
    bool is_near_change; /* clocks go back soon, so parse every timestamp */
    bool is_repeated;    /* the local time occurs twice; `at` follows from the order of lines */
    bool steps_back;     /* no zone is given, and the time goes back as in autumn */
    int minutes_ahead;   /* not 0: lines without a zone are so far from their neighbours */
};

/* `at` and `lacks` are the last results of calendar_instant(). */
struct clock_reading clock_read(struct log_clock *clock, const struct calendar *c, sim_ns at,
                                uint8_t lacks);

#endif
