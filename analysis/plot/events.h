/* Draws the events of a space-time diagram: messages, votes and timers. */
#ifndef CONCLAVE_PLOT_EVENTS_H
#define CONCLAVE_PLOT_EVENTS_H

#include "analysis/plot/drawing.h"

/* Chooses at most one event for each pixel of the width: all, those of elections, or a part of
 * these. True: that part is small, and should be magnified. */
bool events_choose(struct drawing *d);
bool events_have_message(const struct drawing *d, uint32_t kind);
void events_draw(const struct drawing *d);

/* For the legend: the symbols around their middles. */
void events_put_message(const struct drawing *d, int64_t x, int y, uint32_t kind);
void events_put_cross(const struct drawing *d, int64_t x, int y, struct ink ink);
void events_put_vote(const struct drawing *d, int64_t x, int y);
void events_put_timer(const struct drawing *d, int64_t x, int y);

#endif
