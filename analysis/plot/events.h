/* Draws the events of a space-time diagram: messages, votes and timers. */
#ifndef CONCLAVE_PLOT_EVENTS_H
#define CONCLAVE_PLOT_EVENTS_H

#include "analysis/plot/drawing.h"

void events_draw(const struct drawing *d);

/* For the legend: the colour of a kind of message, and the symbols around their middles. */
const char *events_colour(uint32_t kind);
void events_put_cross(const struct drawing *d, int64_t x, int y, struct ink ink);
void events_put_vote(const struct drawing *d, int64_t x, int y);
void events_put_timer(const struct drawing *d, int64_t x, int y);

#endif
