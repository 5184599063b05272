#include "analysis/plot/board/ruler.h"

#include <math.h>

#include "analysis/rate/words.h"

#define SLACK 1e-9     /* for the rounding of a value that lies on a tick */
#define END_FACTOR 2.5 /* the ends of a logarithmic scale lie at most so far from the data */
#define END_ROOM 0.6   /* of a step, between the tick at an end and the next one */
static constexpr double RATE_ROOM = 3; /* the factor from an end of their scale to the rates */

static void add_cell(struct extent *e, const struct board *b, const struct board_panel *p,
                     unsigned at)
{
    const struct board_cell *cell = &p->cells[at];
    extent_add(e, cell->limit, NAN, NAN);
    if (p->kind != PANEL_RATE || cell->value >= rate_display_floor(cell->limit))
        extent_add(e, cell->value, NAN, cell->high);
    if (p->kind == PANEL_METRIC && p->is_logarithmic && cell->value > 0)
        extent_add(e, fmax(cell->low, cell->value / SCALE_BAR_SPAN), NAN, NAN);
    if (p->adds_split_brain && b->hazards[at].time > 0)
        extent_add(e, cell->value + b->hazards[at].time, NAN, NAN);
}

struct extent ruler_extent(const struct board *b, const struct board_panel *p, unsigned first,
                           unsigned count)
{
    struct extent e = {0};
    for (unsigned facet = first; facet < first + count && facet < b->facet_count; facet++)
        for (unsigned series = 0; series < b->series_count; series++)
            for (unsigned x = 0; x < b->x_count; x++)
                add_cell(&e, b, p, board_index(b, facet, series, x));
    for (unsigned i = 0; i < p->overlay_count; i++)
        extent_add(&e, b->has_curves ? p->overlay[i].y : p->overlay[i].x, NAN, NAN);
    for (unsigned x = 0; p->has_guides && x < b->x_count; x++)
        for (unsigned guide = 0; guide < BOARD_GUIDES; guide++)
            extent_add(&e, board_guide(guide, b->x.marks[x].at), NAN, NAN);
    return e;
}

/* `like` chooses the unit, so that the ticks of a linear scale share one. */
static void add_tick(struct ruler *r, enum metric_unit unit, double at, double like)
{
    const struct caption_unit u = caption_unit(unit, like);
    const char *space = unit == UNIT_SECONDS ? " " : "";
    if (r->count < RULER_TICKS_MAX)
        r->ticks[r->count++]
            = (struct tick){at, at == 0 ? phrase_format("0")
                                        : phrase_format("%.9g%s%s", at * u.factor, space, u.name)};
}

/* The step whose multiples enclose the values most tightly; of two such steps, the smaller one. */
static double linear_step(double low, double high, unsigned steps, bool is_share)
{
    const double digits[] = {1, 2, is_share ? 2.5 : 3, 5};
    const int power = (int) floor(log10((high - low) / steps));
    double best = high - low, least_span = INFINITY;
    for (int exponent = power; exponent <= power + 2; exponent++)
        for (size_t i = 0; i < sizeof digits / sizeof *digits; i++) {
            const double step = digits[i] * pow(10, exponent);
            const double count = ceil(high / step - SLACK) - floor(low / step + SLACK);
            const bool fits = count <= steps && (count >= 2 || low > 0);
            if (fits && count * step < least_span * (1 - SLACK)) {
                best = step;
                least_span = count * step;
            }
        }
    return best;
}

static struct ruler linear(enum metric_unit unit, double low, double high, unsigned steps)
{
    const double step = linear_step(low, high, steps, unit == UNIT_RATIO);
    const double first = floor(low / step + SLACK), last = ceil(high / step - SLACK);
    struct ruler r = {first * step, .to = last * step};
    for (unsigned i = 0; i <= (unsigned) (last - first); i++)
        add_tick(&r, unit, (first + i) * step, r.to);
    return r;
}

/* The ticks of a logarithmic scale, from the densest to the sparsest. */
static const struct pattern {
    double digits[3];
    int count;
} patterns[] = {{{1, 2, 5}, 3}, {{1, 3}, 2}, {{1}, 1}};
#define PATTERNS (sizeof patterns / sizeof *patterns)
#define LEAST_EXPONENT (-30)

static double tick_of(const struct pattern *p, int index)
{
    const int exponent = LEAST_EXPONENT + index / p->count;
    return p->digits[index % p->count] * pow(10, exponent);
}

/* Its ticks share a unit, too, unless some would need many zeros. */
static void add_power(struct ruler *r, enum metric_unit unit, double at, double low, double high)
{
    add_tick(r, unit, at, (low >= 0.02 ? fmax(high, at) : at) * (1 + SLACK));
}

/* The indices of the ticks that enclose the values. */
static void enclose(const struct pattern *p, double low, double high, int *first, int *last)
{
    for (*first = 0; tick_of(p, *first + 1) <= low * (1 + SLACK);)
        ++*first;
    for (*last = *first + 1; tick_of(p, *last) < high * (1 - SLACK);)
        ++*last;
}

static struct ruler logarithmic(enum metric_unit unit, double low, double high, unsigned steps)
{
    const struct pattern *p = patterns;
    int first, last;
    for (;; p++) {
        enclose(p, low, high, &first, &last);
        if (last - first <= (int) steps || p + 1 == patterns + PATTERNS)
            break;
    }
    const int stride = (last - first + (int) steps - 1) / (int) steps; /* skips decades */
    last += (stride - (last - first) % stride) % stride;
    struct ruler r = {tick_of(p, first), tick_of(p, last), .is_logarithmic = true};
    for (int i = first; i <= last; i += stride)
        add_power(&r, unit, tick_of(p, i), low, high);
    return r;
}

/* With those of its ticks that remain. */
static struct ruler cut(const struct ruler *whole, double from, double to, bool is_logarithmic)
{
    struct ruler r = {from, to, .is_logarithmic = is_logarithmic};
    for (unsigned i = 0; i < whole->count; i++)
        if (ruler_holds(&r, whole->ticks[i].at))
            r.ticks[r.count++] = whole->ticks[i];
    return r;
}

/* Sparse ticks could add a decade at each end. So the densest ones give the ends, which have ticks
 * of their own; between them stand the densest ones that have room. */
static struct ruler tight_logarithmic(enum metric_unit unit, double low, double high,
                                      unsigned steps)
{
    int first, last;
    enclose(patterns, low, high, &first, &last);
    const double margin = END_ROOM / steps;
    for (unsigned most = steps + 1;; most--) {
        const struct ruler whole = logarithmic(unit, low, high, most);
        struct ruler r
            = {tick_of(patterns, first), tick_of(patterns, last), .is_logarithmic = true};
        add_power(&r, unit, r.from, low, high);
        for (const struct tick *t = whole.ticks; t < whole.ticks + whole.count; t++)
            if (fabs(ruler_place(&r, t->at) - 0.5) < 0.5 - margin)
                r.ticks[r.count++] = *t;
        add_power(&r, unit, r.to, low, high);
        if (r.count <= steps + 1)
            return r;
    }
}

struct ruler ruler_within(enum metric_unit unit, bool is_logarithmic, struct board_range range,
                          unsigned steps)
{
    const bool has_decades = is_logarithmic && range.to >= 5 * range.from * (1 - SLACK);
    const struct ruler around = has_decades ? tight_logarithmic(unit, range.from, range.to, steps)
                                            : linear(unit, range.from, range.to, steps);
    return cut(&around, range.from, range.to, is_logarithmic);
}

static constexpr double LEAST_SPAN = 0.01; /* of the values; less would magnify mere noise */

/* The wide interval of a few runs must not squeeze the curves. */
static double highest(const struct extent *e)
{
    return fmin(e->high, SCALE_BAR_SPAN * e->most);
}

struct ruler ruler_around(enum metric_unit unit, bool is_logarithmic, const struct extent *e,
                          unsigned steps)
{
    const double high = highest(e);
    if (is_logarithmic && e->positive > 0)
        return tight_logarithmic(unit, e->least_positive, high, steps);
    if (unit == UNIT_RATIO)
        return linear(unit, e->least < 1 - 1e-7 ? e->least : 0.99, 1, steps);
    if (e->begins_at_data && high > 0 && high > (1 + LEAST_SPAN) * e->low)
        return linear(unit, fmax(e->low, 0), high, steps);
    return linear(unit, 0, high > 0 ? high : 1, steps);
}

struct board_range ruler_rate_range(const struct extent *e)
{
    return (struct board_range){fmin(e->least_positive, 1 / RATE_YEAR_DAYS) / RATE_ROOM,
                                RATE_ROOM * fmax(e->most, 1)};
}

struct ruler ruler_of_rates(struct board_range range)
{
    static const double periods[] = {RATE_YEAR_DAYS, RATE_MONTH_DAYS, 1, 1.0 / 24, 1.0 / 1440};
    struct ruler r = {range.from, range.to, .is_logarithmic = true};
    for (size_t i = 0; i < sizeof periods / sizeof *periods; i++) {
        const struct rate_limit one = {1 / periods[i], .period_days = periods[i]};
        if (ruler_holds(&r, one.per_day))
            r.ticks[r.count++] = (struct tick){one.per_day, rate_limit_cell(one)};
    }
    if (r.count >= 2)
        return r;
    r = ruler_within(UNIT_COUNT, true, range, 3); /* the user's range is narrow */
    for (struct tick *t = r.ticks; t < r.ticks + r.count; t++)
        t->label = rate_limit_cell((struct rate_limit){t->at, .period_days = 1});
    return r;
}

struct ruler ruler_make(const struct board_panel *p, const struct extent *e, unsigned steps)
{
    if (p->kind == PANEL_SHARE)
        return linear(UNIT_RATIO, 0, 1, 2);
    if (p->kind == PANEL_RATE)
        return ruler_of_rates(p->range.to > 0 ? p->range : ruler_rate_range(e));
    const enum metric_unit unit = p->metric->unit;
    steps = steps < 2 ? 2 : steps;
    if (p->range.to > 0)
        return ruler_within(unit, p->is_logarithmic, p->range, steps + 1);
    const struct ruler tight = ruler_around(unit, p->is_logarithmic, e, steps);
    if (!tight.is_logarithmic)
        return tight;
    /* Even steps read better, if they leave little of the axis empty. */
    const struct ruler even = logarithmic(unit, e->least_positive, highest(e), steps);
    const bool is_near
        = even.from * END_FACTOR >= e->least_positive && even.to <= END_FACTOR * highest(e);
    return is_near ? even : tight;
}

double ruler_place(const struct ruler *r, double value)
{
    if (r->is_logarithmic)
        return log(value / r->from) / log(r->to / r->from);
    return (value - r->from) / (r->to - r->from);
}

bool ruler_holds(const struct ruler *r, double value)
{
    const double place = ruler_place(r, value);
    return place > -1e-6 && place < 1 + 1e-6;
}

double ruler_value(const struct ruler *r, double place)
{
    if (r->is_logarithmic)
        return r->from * pow(r->to / r->from, place);
    return r->from + place * (r->to - r->from);
}

double ruler_clip(const struct ruler *r, double value)
{
    return fmin(fmax(value, r->from), r->to);
}
