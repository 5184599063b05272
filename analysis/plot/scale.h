/* Chooses the range of an axis for some values, whether it is logarithmic, and its ticks. */
#ifndef CONCLAVE_PLOT_SCALE_H
#define CONCLAVE_PLOT_SCALE_H

#include "analysis/base/phrase.h"
#include "analysis/plot/chart.h"
#include "analysis/variants/captions.h"

#define SCALE_LOG_SPAN 20 /* values that span more than this factor get a logarithmic axis */
#define SCALE_BAR_SPAN 3  /* an axis grows by at most this factor to hold the error bars */

/* All zero is an extent without values. */
struct extent {
    unsigned count, positive;
    double least, most, least_positive;
    double low, high;      /* with the intervals */
    double least_finished; /* the least positive value that is no lower bound; 0: none */
    bool keeps_zero;       /* a logarithmic axis gets a place for 0, and for values below 1e-6 */
    bool begins_at_data;   /* a linear axis needs no 0 */
};

/* Ignores a value that is NAN. The ends of the value's interval can be infinite or NAN. */
void extent_add(struct extent *e, double value, double low, double high);
/* The same for a lower bound. An axis holds it, but a small one does not make the axis logarithmic:
 * its value can be as large as the others. */
void extent_add_bound(struct extent *e, double value, double low, double high);
/* Whether the values span so much that they need a logarithmic axis. */
bool extent_is_wide(const struct extent *e);

/* Whether the axis of these values is logarithmic, in every kind of plot. That needs a positive
 * value, whatever the user wishes. A note that begins with `words` counts the values left out. */
bool scale_choose_logarithmic(struct chart *chart, const struct extent *e, const char *words,
                              enum chart_log wish);

struct scale {
    struct chart_axis axis; /* in `unit` */
    struct caption_unit unit;
    double zero; /* where a logarithmic axis draws 0; 0: nowhere */
};

/* For values in the base unit. The axis has the ends of ruler_around(). The label is `words` with
 * the unit. Notes in the chart if the axis has no place for some values. */
struct scale scale_make(struct chart *chart, const struct extent *e, enum metric_unit unit,
                        const char *words, enum chart_log wish);
struct scale scale_of_metric(struct chart *chart, const struct extent *e,
                             const struct metric_info *metric, enum chart_log wish);
/* For estimated false failovers a day; see ruler_rate_range(). */
struct scale scale_of_rates(struct chart *chart, const struct extent *e);

/* A value in the axis's unit; NAN if the axis has no place for it. */
double scale_value(const struct scale *scale, double value);
/* The same for an end of an interval, which stops at 0 and at 100 %. It can lie beyond the axis. */
double scale_end(const struct scale *scale, double value);

/* ---- The numbers along an axis, for the length that it has in a picture ---------------------- */

#define TICKS_MAX 200u

struct ticks {
    struct tick {
        double at;
        struct phrase label;
    } all[TICKS_MAX];
    unsigned count;
    double widest; /* label, in em */
};

/* For an axis of round numbers. `length` is in em. Two steps remain even if their labels touch. */
void ticks_choose(struct ticks *ticks, const struct chart_axis *axis, double length, bool upright);

/* Writes the list for gnuplot's `set xtics`, with its brackets. */
void ticks_write(FILE *out, const struct ticks *ticks);

/* The place of a value: 0 at `from`, and 1 at `to`. */
double ticks_place(const struct chart_axis *axis, double value);
double ticks_value(const struct chart_axis *axis, double place);

#endif
