#include "analysis/plot/scale.h"

#include <math.h>

#define TINY 1e-6

void extent_add(struct extent *e, double value, double low, double high)
{
    if (isnan(value))
        return;
    value = e->keeps_zero && value < TINY ? 0 : value;
    if (e->count++ == 0)
        e->least = e->most = e->low = e->high = value;
    if (value > 0 && (e->positive++ == 0 || value < e->least_positive))
        e->least_positive = value;
    e->least = fmin(e->least, value);
    e->most = fmax(e->most, value);
    e->low = fmin(e->low, isfinite(low) ? fmin(low, value) : value);
    e->high = fmax(e->high, isfinite(high) ? fmax(high, value) : value);
}

bool scale_is_logarithmic(const struct extent *e, enum chart_log wish)
{
    if (wish != LOG_AUTOMATIC)
        return wish == LOG_YES && e->positive > 0;
    const double least = e->keeps_zero ? e->least_positive : e->least;
    return least > 0 && e->most > SCALE_LOG_SPAN * least;
}

void scale_keep_apart(const struct extent *e, double a, double b, enum chart_log *wish)
{
    if (*wish == LOG_AUTOMATIC && e->least > 0 && e->most > 10 * e->least
        && fabs(a - b) < SCALE_TOUCHING * e->most
        && fabs(log(a / b)) > 2 * SCALE_TOUCHING * log(e->most / e->least))
        *wish = LOG_YES;
}

/* The largest of 1, 2, 5, 10, 20 … that is at most `value`. */
static double round_down(double value)
{
    const double power = pow(10, floor(log10(value))), digit = value / power;
    return power * (digit >= 5 ? 5 : digit >= 2 ? 2 : 1);
}

struct scale scale_make(struct chart *chart, const struct extent *e, enum metric_unit unit,
                        const char *words, enum chart_log wish)
{
    struct scale s
        = {.unit = caption_unit(unit, e->most), .words = chart_words(chart, "%s", words)};
    struct chart_axis *axis = &s.axis;
    axis->label = caption_with_unit(&chart->arena, words, s.unit);
    axis->unit = unit;
    axis->factor = s.unit.factor;
    axis->logarithmic = scale_is_logarithmic(e, wish);
    /* The wide interval of a few runs must not squeeze the curves. */
    const double high = fmin(e->high, SCALE_BAR_SPAN * e->most);
    if (axis->logarithmic) {
        const bool has_zero = e->keeps_zero && e->positive < e->count;
        const double low = has_zero ? round_down(e->least_positive / 2)
                                    : fmax(e->low, e->least_positive / SCALE_BAR_SPAN);
        s.zero = has_zero ? low * s.unit.factor : 0;
        const double room = fmax(pow(high / low, 0.05), 1.05);
        axis->from = low / room;
        axis->to = high * room;
    } else if (unit == UNIT_RATIO) {
        const double lacking = fmin(1 - e->low, SCALE_BAR_SPAN * (1 - e->least));
        axis->from = fmax(1 - (lacking > 1e-9 ? 1.08 * lacking : 0.01), 0);
    } else {
        axis->to = high > 0 ? 1.06 * high : 1;
        axis->from = e->least < 0.04 * axis->to ? -0.04 * axis->to : 0; /* off the other axis */
        axis->kind = high > 0 ? MARKS_ROUND : MARKS_WHOLE;
    }
    if (unit == UNIT_RATIO)
        axis->to = 1;
    axis->from *= s.unit.factor;
    axis->to *= s.unit.factor;
    /* A range or an overlay can continue the scale, and then leaves no place for the label 0. */
    axis->zero = chart->axes_may_change ? 0 : s.zero;
    if (s.zero > axis->zero)
        chart_note(chart, "%s: 0 is drawn at %s.", words,
                   phrase_metric(unit, s.zero / s.unit.factor).text);
    if (axis->logarithmic && e->positive < e->count && !e->keeps_zero)
        chart_note(chart, "%s: the logarithmic axis leaves out %s of 0.", words,
                   phrase_counted(e->count - e->positive, "value").text);
    return s;
}

struct scale scale_of_metric(struct chart *chart, const struct extent *e,
                             const struct metric_info *metric, enum chart_log wish)
{
    char words[WORDING_TEXT_MAX];
    const char *remark = caption_remark(metric);
    if (remark != NULL)
        chart_note(chart, "%s", wording_text(words, &chart->wording, remark));
    return scale_make(chart, e, metric->unit,
                      wording_text(words, &chart->wording, caption_metric(metric).text), wish);
}

const char *scale_heading(const struct scale *scale, struct chart_axis *axis)
{
    axis->label = NULL;
    axis->unit_name = *scale->unit.name != '\0' ? scale->unit.name : NULL;
    return scale->words;
}

double scale_value(const struct scale *scale, double value)
{
    if (scale->zero > 0 && value < TINY)
        return scale->zero;
    return scale->axis.logarithmic && value <= 0 ? (double) NAN : value * scale->unit.factor;
}

double scale_end(const struct scale *scale, double value)
{
    if (!isfinite(value))
        return NAN;
    const double least = scale->axis.logarithmic ? fmax(scale->zero, 1e-15) : 0;
    const double possible = scale->axis.unit == UNIT_RATIO ? fmin(value, 1) : value;
    return fmax(possible * scale->unit.factor, least);
}
