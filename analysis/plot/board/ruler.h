/* The ticks of every kind of plot. The ends of a ruler are round, and enclose the data. */
#ifndef CONCLAVE_PLOT_BOARD_RULER_H
#define CONCLAVE_PLOT_BOARD_RULER_H

#include "analysis/plot/board/board.h"
#include "analysis/plot/scale.h"

#define RULER_TICKS_MAX 12u

struct ruler {
    double from, to;
    bool is_logarithmic;
    struct tick ticks[RULER_TICKS_MAX];
    unsigned count;
};

/* All that a panel draws in `count` facets from `first` on. */
struct extent ruler_extent(const struct board *b, const struct board_panel *p, unsigned first,
                           unsigned count);
/* Has at most `steps` >= 2 steps. A linear one begins at 0, unless it shows a share, or the extent
 * begins at its data. */
struct ruler ruler_around(enum metric_unit unit, bool is_logarithmic, const struct extent *e,
                          unsigned steps);
/* For given ends, which need not be round. */
struct ruler ruler_within(enum metric_unit unit, bool is_logarithmic, struct board_range range,
                          unsigned steps);
/* For false failovers a day. The extent has their limit, and no rate that the tables give only as a
 * bound; such a rate can lie below the range. */
struct board_range ruler_rate_range(const struct extent *e);
struct ruler ruler_of_rates(struct board_range range);
/* ruler_around(), or ruler_within() if the panel has its own range. */
struct ruler ruler_make(const struct board_panel *p, const struct extent *e, unsigned steps);

/* 0 at `from`, and 1 at `to`. */
double ruler_place(const struct ruler *r, double value);
double ruler_value(const struct ruler *r, double place);
bool ruler_holds(const struct ruler *r, double value);
/* The nearest value that it holds. */
double ruler_clip(const struct ruler *r, double value);

#endif
