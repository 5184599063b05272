#include "analysis/plot/axis.h"

#include <math.h>
#include <string.h>

#include "analysis/plot/scale.h"

static void collect(struct axis *axis, const struct plot_runs *runs)
{
    for (unsigned i = 0; i < runs->count; i++) {
        const char *text = runs_parameter(&runs->runs[i], axis->key);
        if (text == NULL || axis_find(axis, &runs->runs[i]) < axis->count)
            continue;
        if (axis->count == AXIS_VALUES_MAX)
            axis->overflow = true;
        else
            axis->texts[axis->count++] = text;
    }
}

void axis_read(struct axis *axis, const struct plot_runs *runs, const char *key)
{
    *axis = (struct axis){.key = key};
    collect(axis, runs);
    axis->kind = setting_values_sort(axis->texts, axis->at, axis->count);
}

unsigned axis_find(const struct axis *axis, const struct plot_run *run)
{
    const char *text = runs_parameter(run, axis->key);
    unsigned i = 0;
    if (text == NULL)
        return axis->count;
    while (i < axis->count && strcmp(axis->texts[i], text) != 0)
        i++;
    return i;
}

static enum metric_unit unit_of(const struct axis *axis)
{
    if (axis->kind == VALUES_DURATIONS)
        return UNIT_SECONDS;
    return axis->kind == VALUES_RATES ? UNIT_RATIO : UNIT_COUNT;
}

/* Numbers share one unit, which stands in the label. */
static void add_marks(const struct axis *axis, struct chart *chart, struct chart_axis *into)
{
    const struct caption_unit unit = caption_unit(unit_of(axis), axis->at[axis->count - 1]);
    into->unit = unit_of(axis);
    into->factor = unit.factor;
    into->label = caption_with_unit(&chart->arena, caption_key(&chart->arena, axis->key), unit);
    for (unsigned i = 0; i < axis->count; i++) {
        /* A rate is a multiple of 2^-32, so its later digits are not the user's. */
        const struct phrase number
            = phrase_format("%.*g", axis->kind == VALUES_RATES ? 4 : 9, axis->at[i] * unit.factor);
        chart_mark(chart, into, into->kind == MARKS_NAMES ? i + 1 : axis->at[i] * unit.factor,
                   axis->kind >= VALUES_RANGES ? axis->texts[i] : number.text);
    }
}

struct chart_axis axis_evenly(const struct axis *axis, struct chart *chart, bool downwards)
{
    struct chart_axis made = chart_names(axis->count, downwards);
    add_marks(axis, chart, &made);
    return made;
}

struct chart_axis axis_to_scale(const struct axis *axis, struct chart *chart, enum chart_log wish)
{
    if (axis->kind >= VALUES_RANGES)
        return axis_evenly(axis, chart, false);
    struct extent e = {0};
    for (unsigned i = 0; i < axis->count; i++)
        extent_add(&e, axis->at[i], NAN, NAN);
    struct chart_axis made = {.logarithmic = scale_is_logarithmic(&e, wish), .kind = MARKS_VALUES};
    if (made.logarithmic) {
        const double room = fmax(pow(e.most / e.least_positive, 0.04), 1.01);
        made.from = e.least_positive / room;
        made.to = e.most * room;
    } else {
        const double room = e.most > e.least ? 0.04 * (e.most - e.least) : 1;
        made.from = e.least - room;
        made.to = e.most + room;
    }
    add_marks(axis, chart, &made);
    made.from *= made.factor;
    made.to *= made.factor;
    if (made.logarithmic && e.positive < e.count)
        chart_note(chart, "%s: the logarithmic axis leaves out 0.",
                   caption_key(&chart->arena, axis->key));
    return made;
}
