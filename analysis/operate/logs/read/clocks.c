#include "analysis/operate/logs/read/clocks.h"

#include <stdlib.h>

#define NEIGHBOURS (30 * SECOND)

/* The difference in minutes, if zones can differ by it; or 0. */
static int zone_minutes(sim_ns difference)
{
    if (llabs(difference) > 15 * HOUR)
        return 0;
    const sim_ns rounded = (difference + 16 * HOUR + QUARTER / 2) / QUARTER * QUARTER - 16 * HOUR;
    return llabs(difference - rounded) <= NEIGHBOURS ? (int) (rounded / MINUTE) : 0;
}

struct clock_reading clock_read(struct log_clock *clock, const struct calendar *c, sim_ns at,
                                uint8_t lacks)
{
    const bool lacks_zone = (lacks & STAMP_NO_ZONE) != 0, known = clock->last != 0;
    struct clock_reading r = {.at = at, .is_near_change = lacks_zone && c->is_near_change};
    const sim_ns step_back = known ? clock->last - JUMP_BACK - at : 0;
    if (lacks_zone && step_back > 0 && step_back <= c->repeats_after) {
        r.at += c->named_zone ? c->repeats_after : 0;
        r.steps_back = !c->named_zone && clock->lacked_zone;
    }
    r.is_repeated = lacks_zone && c->repeats_after != 0 && c->named_zone;

    /* If the time jumps at a line with a zone, and jumps back by the same amount, the zones differ.
     * A gap in the log would not jump back. */
    if (known && lacks_zone != clock->lacked_zone) {
        const int minutes = zone_minutes(lacks_zone ? r.at - clock->last : clock->last - r.at);
        r.minutes_ahead = minutes == clock->minutes_ahead ? minutes : 0;
        clock->minutes_ahead = (int16_t) minutes;
    }
    clock->last = r.at;
    clock->lacked_zone = lacks_zone;
    return r;
}
