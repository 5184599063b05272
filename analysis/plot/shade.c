#include "analysis/plot/shade.h"

#include <math.h>

#include "analysis/store/read/events.h"

#define HAIR (1.0 / 400) /* the smallest width of a shaded time, as a share of the run */

struct time_scale time_scale(double duration)
{
    if (duration >= 2 * 3600)
        return (struct time_scale){3600, "h"};
    return duration >= 5 * 60 ? (struct time_scale){60, "min"} : (struct time_scale){1, "s"};
}

struct chart_axis time_axis(struct chart *chart, double duration, struct time_scale scale)
{
    return (struct chart_axis){chart_words(chart, "Simulated time (%s)", scale.unit),
                               .to = duration > 0 ? duration / scale.seconds : 1};
}

void shade_write_period(struct chart *chart, double begin, double end, struct time_scale scale)
{
    chart_cell(chart, begin / scale.seconds);
    chart_cell(chart, end / scale.seconds);
    chart_row_end(chart);
}

bool shade_write(struct database *database, int64_t run, double duration, struct time_scale scale,
                 struct chart *chart, struct failure *failure)
{
    struct stored_fault fault;
    struct selection faults = select_faults(database, run, &fault, failure);
    double begin = NAN, end = NAN;
    while (selection_next(&faults)) {
        double from = fault.begin;
        double to = fmax(fault.end, from + duration * HAIR);
        if (from <= end) { /* false for the first fault, because `end` is NAN */
            end = fmax(end, to);
            continue;
        }
        if (!isnan(begin))
            shade_write_period(chart, begin, end, scale);
        begin = from;
        end = to;
    }
    /* gnuplot reports an empty block as an error, so write a row left of the picture */
    if (isnan(begin))
        begin = end = -1;
    shade_write_period(chart, begin, end, scale);
    return selection_close(&faults);
}
