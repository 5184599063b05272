#include "analysis/plot/scale.h"

#include <float.h>
#include <math.h>
#include <string.h>

#include "analysis/plot/board/ruler.h"
#include "analysis/plot/rates.h"

#define TINY 1e-6
#define STEPS 6u  /* between the ticks of an axis; more would only crowd the picture */
#define ROOM 0.04 /* of an axis: keeps its lowest points off the other axis */

void extent_add_bound(struct extent *e, double value, double low, double high)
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

void extent_add(struct extent *e, double value, double low, double high)
{
    extent_add_bound(e, value, low, high);
    if (value >= (e->keeps_zero ? TINY : DBL_MIN)
        && (e->least_finished == 0 || value < e->least_finished))
        e->least_finished = value;
}

bool extent_is_wide(const struct extent *e)
{
    const bool has_place = e->keeps_zero || e->least > 0;
    return has_place && e->least_finished > 0 && e->most > SCALE_LOG_SPAN * e->least_finished;
}

bool scale_choose_logarithmic(struct chart *chart, const struct extent *e, const char *words,
                              enum chart_log wish)
{
    if (wish == LOG_AUTOMATIC)
        return extent_is_wide(e);
    if (wish == LOG_NO || e->positive == 0)
        return false;
    if (e->positive < e->count && !e->keeps_zero)
        chart_note(chart, "%s: the logarithmic axis leaves out %s of 0.", words,
                   phrase_counted(e->count - e->positive, "value").text);
    return true;
}

struct scale scale_make(struct chart *chart, const struct extent *e, enum metric_unit unit,
                        const char *words, enum chart_log wish)
{
    struct scale s = {.unit = caption_unit(unit, e->most)};
    struct chart_axis *axis = &s.axis;
    axis->label = caption_with_unit(&chart->arena, words, s.unit);
    axis->unit = unit;
    axis->factor = s.unit.factor;
    axis->logarithmic = scale_choose_logarithmic(chart, e, words, wish);
    /* The ticks also enclose the lower ends of the intervals, unless these lie far away. */
    struct extent whole = *e;
    whole.least_positive
        = fmax(e->low > 0 ? e->low : e->least_positive, e->least_positive / SCALE_BAR_SPAN);
    whole.least = fmax(fmax(e->low, 1 - SCALE_BAR_SPAN * (1 - e->least)), 0);
    whole.high = unit == UNIT_RATIO ? fmin(e->high, 1) : e->high;
    const struct ruler r = ruler_around(unit, axis->logarithmic, &whole, STEPS);
    axis->from = r.from * s.unit.factor;
    axis->to = r.to * s.unit.factor;
    if (axis->logarithmic && e->keeps_zero && e->positive < e->count) {
        s.zero = axis->from / 2;
        axis->from = s.zero / pow(axis->to / s.zero, ROOM);
    } else if (unit != UNIT_RATIO && !axis->logarithmic && e->least < ROOM * r.to) {
        axis->from = -ROOM * axis->to;
    }
    /* A range or an overlay can continue the scale, and then leaves no place for the label 0. */
    axis->zero = chart->axes_may_change ? 0 : s.zero;
    if (s.zero > axis->zero)
        chart_note(chart, "%s: 0 is drawn at %s.", words,
                   phrase_metric(unit, s.zero / s.unit.factor).text);
    return s;
}

struct scale scale_of_metric(struct chart *chart, const struct extent *e,
                             const struct metric_info *metric, enum chart_log wish)
{
    char words[WORDING_TEXT_MAX];
    const char *remark = caption_remark(metric);
    if (remark != NULL)
        chart_note(chart, "%s", wording_text(words, &chart->wording, remark));
    const struct phrase caption = caption_metric(metric);
    return scale_make(chart, e, metric->unit, wording_text(words, &chart->wording, caption.text),
                      wish);
}

struct scale scale_of_rates(struct chart *chart, const struct extent *e)
{
    const struct board_range range = ruler_rate_range(e);
    rates_note(chart);
    return (struct scale){{chart_words(chart, "False failovers (estimated)"), range.from, range.to,
                           .logarithmic = true, .unit = UNIT_COUNT, .factor = 1, .has_rates = true},
                          .unit = {1, ""}};
}

double scale_value(const struct scale *scale, double value)
{
    value = scale->axis.shows_rest ? 1 - value : value;
    if (scale->zero > 0 && value < TINY)
        return scale->zero;
    return scale->axis.logarithmic && value <= 0 ? (double) NAN : value * scale->unit.factor;
}

double scale_end(const struct scale *scale, double value)
{
    if (!isfinite(value))
        return NAN;
    const double least = scale->axis.logarithmic ? fmax(scale->zero, 1e-15) : 0;
    value = scale->axis.shows_rest ? 1 - value : value;
    const double possible = scale->axis.unit == UNIT_RATIO ? fmin(value, 1) : value;
    return fmax(possible * scale->unit.factor, least);
}

/* ---- Ticks ----------------------------------------------------------------------------------- */

double ticks_place(const struct chart_axis *axis, double value)
{
    if (axis->logarithmic)
        return log(value / axis->from) / log(axis->to / axis->from);
    return (value - axis->from) / (axis->to - axis->from);
}

double ticks_value(const struct chart_axis *axis, double place)
{
    if (axis->logarithmic)
        return axis->from * pow(axis->to / axis->from, place);
    return axis->from + place * (axis->to - axis->from);
}

static double width_of(const struct tick *tick)
{
    return letters_width(tick->label.text, strlen(tick->label.text), false);
}

struct choice {
    const struct chart_axis *axis;
    double length;
    bool upright;
};

static bool are_apart(const struct choice *c, const struct tick *a, const struct tick *b)
{
    const double apart = fabs(ticks_place(c->axis, a->at) - ticks_place(c->axis, b->at));
    return apart * c->length >= (c->upright ? 1.6 : 0.8 + (width_of(a) + width_of(b)) / 2);
}

/* False: two labels are too close. The gap after the label 0 shows that it is no part of the
 * scale. */
static bool try_ticks(const struct choice *c, unsigned steps, struct ticks *ticks)
{
    const struct chart_axis *axis = c->axis;
    const double factor = axis->has_units ? axis->factor : 1;
    const struct board_range range = {fmax(fmin(axis->from, axis->to), 2 * axis->zero) / factor,
                                      fmax(axis->from, axis->to) / factor};
    const enum metric_unit unit = axis->has_units ? axis->unit : UNIT_COUNT;
    const struct ruler r = axis->has_rates ? ruler_of_rates(range)
                                           : ruler_within(unit, axis->logarithmic, range, steps);
    const struct tick zero = {axis->zero, phrase_format("%d", axis->shows_rest ? 100 : 0)};
    bool have_room = true;
    ticks->count = 0;
    for (const struct tick *t = r.ticks; t < r.ticks + r.count; t++) {
        const struct tick tick
            = {t->at * factor, axis->shows_rest ? phrase_format("%.9g", 100 - t->at) : t->label};
        if (zero.at > 0 && !are_apart(c, &zero, &tick))
            continue;
        const bool is_apart
            = ticks->count == 0 || are_apart(c, &ticks->all[ticks->count - 1], &tick);
        if (!is_apart && axis->has_rates) /* fewer steps would give the same periods */
            continue;
        have_room &= is_apart;
        ticks->all[ticks->count++] = tick;
    }
    if (zero.at > 0)
        ticks->all[ticks->count++] = zero;
    return have_room;
}

void ticks_choose(struct ticks *ticks, const struct chart_axis *axis, double length, bool upright)
{
    const struct choice c = {axis, length, upright};
    for (unsigned steps = STEPS + 1; !try_ticks(&c, steps, ticks) && steps > 2;)
        steps--;
    ticks->widest = 0;
    for (unsigned i = 0; i < ticks->count; i++)
        ticks->widest = fmax(ticks->widest, width_of(&ticks->all[i]));
}

void ticks_write(FILE *out, const struct ticks *ticks)
{
    fputc('(', out);
    for (unsigned i = 0; i < ticks->count; i++) /* a label is a format, and can end in %  */
        fprintf(out, "%s\"%s%s\" %.12g", i == 0 ? "" : ", ", ticks->all[i].label.text,
                strchr(ticks->all[i].label.text, '%') != NULL ? "%" : "", ticks->all[i].at);
    fputc(')', out);
}
