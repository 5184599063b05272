#include "analysis/plot/ticks.h"

#include <math.h>
#include <string.h>

#include "analysis/plot/sheet.h"

#define LABELS_MAX 8u /* of round numbers; more would only crowd the picture */

struct choice {
    struct ticks *ticks;
    const struct chart_axis *axis;
    double length;
    bool upright;
};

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

static void add(const struct choice *c, double at, struct phrase label)
{
    const double place = ticks_place(c->axis, at);
    const double from = c->axis->band < 0 ? CHART_BAND : 0,
                 to = c->axis->band > 0 ? 1 - CHART_BAND : 1;
    if (c->axis->unit_name != NULL && *label.text != '\0' && at != c->axis->zero) {
        const double seconds = at / c->axis->factor;
        const bool is_brief = c->axis->logarithmic && c->axis->unit == UNIT_SECONDS && seconds < 1;
        label = is_brief ? phrase_seconds(seconds)
                         : phrase_format("%s %s", label.text, c->axis->unit_name);
    }
    if (place > from - 1e-9 && place < to + 1e-9 && c->ticks->count < TICKS_MAX)
        c->ticks->all[c->ticks->count++] = (struct tick){at, label};
}

/* The number with the decimals that multiples of `step` need. */
static struct phrase number(double value, double step)
{
    if (fabs(value) >= 1e7)
        return phrase_format("%.7g", value);
    return phrase_format("%.*f", (int) fmax(-floor(log10(step) + 1e-9), 0), value + 0.0);
}

static bool are_apart(const struct choice *c, const struct tick *a, const struct tick *b,
                      double gap)
{
    const double apart = fabs(ticks_place(c->axis, a->at) - ticks_place(c->axis, b->at));
    return apart * c->length >= gap + (c->upright ? 1 : (width_of(a) + width_of(b)) / 2);
}

/* The number of labels; more than LABELS_MAX if two are too close. */
static unsigned count_labels(const struct choice *c)
{
    const struct tick *last = NULL;
    unsigned count = 0;
    for (const struct tick *t = c->ticks->all; t < c->ticks->all + c->ticks->count; t++) {
        if (t->label.text[0] == '\0')
            continue;
        if (last != NULL && !are_apart(c, last, t, c->upright ? 0.6 : 0.8))
            return LABELS_MAX + 1;
        last = t;
        count++;
    }
    return count;
}

static void choose_linear(const struct choice *c)
{
    static const double factors[] = {1, 2, 5};
    const double span = c->axis->to - c->axis->from;
    const double decade = pow(10, floor(log10(span)) - 1);
    for (unsigned i = 0; i < 9; i++) {
        const unsigned power = i / 3;
        double step = decade * factors[i % 3] * pow(10, power);
        if (c->axis->kind == MARKS_WHOLE)
            step = fmax(step, 1);
        const double first = ceil(c->axis->from / step - 1e-9);
        c->ticks->count = 0;
        for (unsigned k = 0; k <= 2 * LABELS_MAX; k++)
            add(c, (first + k) * step, number((first + k) * step, step));
        if (count_labels(c) <= LABELS_MAX)
            return;
    }
}

/* Labels every `every`th power of ten; with 0, also 2 and 5 times each power. */
static void try_logarithmic(const struct choice *c, int every)
{
    const int last = (int) floor(log10(c->axis->to) + 1e-9);
    c->ticks->count = 0;
    for (int power = (int) floor(log10(c->axis->from)); power <= last; power++)
        for (int k = 1; k < (every > 1 ? 2 : 10); k++) {
            const double decade = pow(10, power);
            const bool labelled
                = every == 0 ? k == 1 || k == 2 || k == 5 : k == 1 && (last - power) % every == 0;
            add(c, k * decade, labelled ? number(k * decade, decade) : (struct phrase){""});
        }
}

static void choose_logarithmic(const struct choice *c)
{
    for (int every = 0; every < 100; every++) {
        try_logarithmic(c, every);
        if (count_labels(c) <= LABELS_MAX)
            break;
    }
    if (count_labels(c) < 2)
        choose_linear(c);
}

/* The first and the last value keep their labels. */
static void choose_values(const struct choice *c)
{
    struct ticks *t = c->ticks;
    for (unsigned i = 0; i < c->axis->mark_count; i++)
        add(c, c->axis->marks[i].at, phrase_format("%s", c->axis->marks[i].text));
    for (unsigned i = 1, last = 0; i + 1 < t->count; i++)
        if (are_apart(c, &t->all[last], &t->all[i], 0.3)
            && are_apart(c, &t->all[i], &t->all[t->count - 1], 0.3))
            last = i;
        else
            t->all[i].label.text[0] = '\0';
}

/* The gap after the label 0 shows that it is no part of the scale. */
static void add_zero(const struct choice *c)
{
    struct ticks *t = c->ticks;
    const struct tick zero = {c->axis->zero, phrase_format("0")};
    unsigned kept = 0;
    for (unsigned i = 0; i < t->count; i++)
        if (t->all[i].at > 1.99 * zero.at && are_apart(c, &zero, &t->all[i], 0.3))
            t->all[kept++] = t->all[i];
    t->count = kept;
    add(c, zero.at, zero.label);
}

void ticks_choose(struct ticks *ticks, const struct chart_axis *axis, double length, bool upright)
{
    const struct choice c = {ticks, axis, length, upright};
    ticks->count = 0;
    ticks->widest = 0;
    if (axis->kind == MARKS_VALUES)
        choose_values(&c);
    else if (axis->logarithmic)
        choose_logarithmic(&c);
    else
        choose_linear(&c);
    if (axis->zero > 0)
        add_zero(&c);
    for (unsigned i = 0; i < ticks->count; i++)
        ticks->widest = fmax(ticks->widest, width_of(&ticks->all[i]));
}

void ticks_write(FILE *out, const struct ticks *ticks)
{
    fputc('(', out);
    for (unsigned i = 0; i < ticks->count; i++) /* a label is a format, and can end in %  */
        fprintf(out, "%s\"%s%s\" %.12g %d", i == 0 ? "" : ", ", ticks->all[i].label.text,
                strchr(ticks->all[i].label.text, '%') != NULL ? "%" : "", ticks->all[i].at,
                ticks->all[i].label.text[0] == '\0');
    fputc(')', out);
}
