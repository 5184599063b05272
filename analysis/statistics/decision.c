#include "analysis/statistics/decision.h"

#include <math.h>

#define RARE_SHARE 0.1 /* the tolerance treats a rarer event as if it hit this share of the runs */
#define ROUNDING 1e-12 /* of a value */

bool limit_holds(struct limit_of_values limit, double value)
{
    return value == limit.value ? limit.is_inclusive : (value < limit.value) == limit.is_upper;
}

enum ruling ruling_of_limit(struct limit_of_values limit, struct estimate e)
{
    const bool at_low = limit_holds(limit, e.low), at_high = limit_holds(limit, e.high);
    if (at_low != at_high)
        return RULING_UNDECIDED;
    return at_low ? RULING_PASS : RULING_FAIL;
}

/* ---- Changes --------------------------------------------------------------------------------- */

struct side {
    const struct observations *runs;
    double value, weight, base, largest;
};

static struct side side_of(const struct measurement *f)
{
    struct side s = {.runs = &f->runs};
    double sum = 0, affected = 0;
    for (size_t i = 0; i < f->runs.count; i++) {
        const struct observation o = f->runs.at(f->runs.context, i);
        sum += o.value;
        s.weight += o.weight;
        s.largest = fmax(s.largest, o.value);
        affected += o.value > 0 ? o.weight : 0;
    }
    s.base = s.value = f->is_percentile ? f->estimate.value : sum / s.weight;
    if (!f->is_percentile && sum > 0)
        s.base = fmax(s.value, RARE_SHARE * sum / affected);
    return s;
}

/* What the seeds add to the error of a difference. The additions sum to 0. */
struct errors {
    double seeds, pairs, squares, least, most;
    size_t rises, falls; /* pairs in which the first side is larger, and smaller */
    bool are_equal;      /* the runs of both sides */
};

/* A seed that only one side has adds the error of that side, so unequal seeds are unpaired. */
static struct errors errors_of(const struct side *a, const struct side *b)
{
    static const struct observation none = {UINT64_MAX, 0, 0};
    struct errors e = {.are_equal = true};
    for (size_t i = 0, k = 0; i < a->runs->count || k < b->runs->count;) {
        const bool has_a = i < a->runs->count, has_b = k < b->runs->count;
        struct observation x = has_a ? a->runs->at(a->runs->context, i) : none;
        struct observation y = has_b ? b->runs->at(b->runs->context, k) : none;
        const bool takes_a = has_a && x.seed <= y.seed, takes_b = has_b && y.seed <= x.seed;
        x = takes_a ? x : none;
        y = takes_b ? y : none;
        i += takes_a;
        k += takes_b;
        e.seeds++;
        e.pairs += takes_a && takes_b;
        const double error = (x.value - a->value * x.weight) / a->weight
                             - (y.value - b->value * y.weight) / b->weight;
        e.squares += error * error;
        e.least = fmin(e.least, error);
        e.most = fmax(e.most, error);
        e.rises += takes_a && takes_b && x.value * y.weight > y.value * x.weight;
        e.falls += takes_a && takes_b && x.value * y.weight < y.value * x.weight;
        e.are_equal &= x.value == y.value && x.weight == y.weight;
    }
    return e;
}

struct spread {
    double mean, deviation;
};

/* Of the mean difference of the seeds, with one more seed: the largest one, in this direction. */
static struct spread spread_of(const struct errors *e, double rise, double direction)
{
    const double n = e->seeds, largest = fmax(fabs(rise + n * e->least), fabs(rise + n * e->most));
    const double excess = direction * largest - rise;
    const double squares = n * n * e->squares + excess * excess * n / (n + 1);
    return (struct spread){rise + excess / (n + 1), sqrt(squares / n / (n + 1))};
}

static void bound_ratios(struct measurement_change *c, const struct errors *e, double z)
{
    const struct spread low = spread_of(e, c->rise, -1), high = spread_of(e, c->rise, 1);
    c->low = low.mean - z * low.deviation;
    c->high = high.mean + z * high.deviation;
    c->p_value = 1;
    if (low.mean > 0)
        c->p_value = erfc(low.mean / low.deviation / sqrt(2));
    if (high.mean < 0)
        c->p_value = erfc(-high.mean / high.deviation / sqrt(2));
}

/* hypot() would need glibc 2.35, and the packages must run with 2.34. */
static double root_of_squares(double a, double b)
{
    return sqrt(a * a + b * b);
}

/* Newcombe, Statistics in Medicine 17(8), 1998. */
static void bound_unpaired(struct measurement_change *c, struct estimate new, struct estimate old)
{
    c->low = c->rise - root_of_squares(new.value - new.low, old.high - old.value);
    c->high = c->rise + root_of_squares(new.high - new.value, old.value - old.low);
}

/* Among all seeds, the unseen run weighs too little for a side that has few of them. */
static void widen_unpaired(struct measurement_change *c, const struct side *new,
                           const struct side *old, double z)
{
    const struct unseen unseen = {.after_zeros = UNSEEN_FACTOR * fmax(new->largest, old->largest)};
    const struct measurement_change paired = *c;
    bound_unpaired(c, estimate_ratio(new->runs, unseen, z), estimate_ratio(old->runs, unseen, z));
    c->low = fmin(c->low, paired.low);
    c->high = fmax(c->high, paired.high);
}

static enum ruling ruling_of_change(const struct measurement_change *c, double tolerance,
                                    double base)
{
    const double margin = (tolerance + ROUNDING) * base;
    if (c->rise > margin && c->low > 0)
        return RULING_FAIL;
    return c->rise <= margin && c->high <= 2 * margin ? RULING_PASS : RULING_UNDECIDED;
}

struct measurement_change change_of(const struct measurement *new, const struct measurement *old,
                                    double tolerance, double z)
{
    const double endless = (double) INFINITY;
    struct measurement_change c
        = {.low = -endless, .high = endless, .p_value = (double) NAN, .ruling = RULING_UNDECIDED};
    if (new->runs.count == 0 || old->runs.count == 0)
        return c;
    const struct side now = side_of(new), before = side_of(old);
    const struct errors e = errors_of(&now, &before);
    c.base = before.base;
    c.rise = now.value - before.value;
    if (e.are_equal && c.rise == 0)
        return (struct measurement_change){.base = c.base,
                                           .p_value = new->is_percentile ? (double) NAN : 1,
                                           .ruling = RULING_PASS};
    const bool has_enough
        = new->runs.count >= CHANGE_RUNS_MIN && old->runs.count >= CHANGE_RUNS_MIN;
    if (has_enough && new->is_percentile)
        bound_unpaired(&c, new->estimate, old->estimate);
    else if (has_enough)
        bound_ratios(&c, &e, z);
    if (has_enough && !new->is_percentile && 2 * e.pairs < e.seeds)
        widen_unpaired(&c, &now, &before, z);
    c.low = old->is_cut_off ? -endless : c.low;
    c.high = new->is_cut_off ? endless : c.high;
    if (new->more_is_better)
        c = (struct measurement_change){-c.rise, -c.high, -c.low, c.base, .p_value = c.p_value};
    c.ruling = ruling_of_change(&c, tolerance, c.base);
    c.is_better = c.rise < -(tolerance + ROUNDING) * c.base && c.high < 0;
    c.is_rare = before.base > before.value;
    return c;
}

/* Of a run. The larger, the worse. */
static double badness_of(const struct measurement *f, size_t i)
{
    const struct observation o = f->runs.at(f->runs.context, i);
    return (f->more_is_better ? -o.value : o.value) / o.weight;
}

static uint64_t seed_of(const struct measurement *f, size_t i)
{
    return f->runs.at(f->runs.context, i).seed;
}

/* Whether each new run is worse than the old one of its seed, or else than all old ones. */
static bool is_worse_in_every_run(const struct measurement *new, const struct measurement *old,
                                  double tolerance)
{
    double worst = -(double) INFINITY;
    for (size_t k = 0; k < old->runs.count; k++)
        worst = fmax(worst, badness_of(old, k));
    for (size_t i = 0, k = 0; i < new->runs.count; i++) {
        while (k + 1 < old->runs.count && seed_of(old, k) < seed_of(new, i))
            k++;
        const double before = seed_of(old, k) == seed_of(new, i) ? badness_of(old, k) : worst;
        if (badness_of(new, i) - before <= (tolerance + ROUNDING) * fabs(before))
            return false;
    }
    return true;
}

/* The exact sign test: the chance of at least so many rises, if falls were as likely. */
static double chance_of_rises(size_t rises, size_t falls)
{
    const size_t pairs = rises + falls;
    double chance = 0, log_term = (double) pairs * log(0.5);
    for (size_t k = 0; k <= falls; k++) {
        chance += exp(log_term);
        if (k < falls)
            log_term += log((double) (pairs - k) / (double) (k + 1));
    }
    return fmin(chance, 1);
}

/* Judges an event that few old runs have, or none, by the old value itself. Returns whether
 * each new run has an old one of its seed, and is no worse. */
static bool judge_rare_event(struct measurement_change *c, const struct side *new,
                             const struct side *old, double tolerance, double z)
{
    const struct errors e = errors_of(new, old);
    const double chance = chance_of_rises(e.rises, e.falls);
    const bool is_beyond = c->rise > (tolerance + ROUNDING) * old->value;
    const bool is_never_worse = e.pairs == e.seeds && e.rises == 0 && c->rise <= 0;
    enum ruling own = ruling_of_change(c, tolerance, old->value);
    if (is_beyond && chance <= erfc(z / sqrt(2)) / 2) {
        own = RULING_FAIL;
        c->p_value = fmin(c->p_value, 2 * chance);
    }
    if (own != RULING_UNDECIDED) {
        c->ruling = own;
        c->base = old->value;
    }
    const bool are_equal = is_never_worse && e.falls == 0 && c->high <= 0;
    c->is_rare = own == RULING_UNDECIDED && !are_equal;
    return is_never_worse;
}

struct measurement_change regression_of(const struct measurement *new,
                                        const struct measurement *old, double tolerance, double z,
                                        bool are_all)
{
    struct measurement_change c = change_of(new, old, tolerance, z);
    const size_t runs = new->runs.count < old->runs.count ? new->runs.count : old->runs.count;
    const bool counts_events = !new->is_percentile && !new->more_is_better && !old->is_cut_off;
    bool is_never_worse = false;
    if (runs > 0 && counts_events && (c.is_rare || c.base == 0)) {
        const struct side now = side_of(new), before = side_of(old);
        is_never_worse = judge_rare_event(&c, &now, &before, tolerance, z);
    }
    c.is_rare &= c.ruling == RULING_PASS;
    if (c.is_rare && runs < SEQUENCE_RARE_RUNS && !are_all && !is_never_worse) {
        c.ruling = RULING_UNDECIDED;
        c.is_rare = false;
    }
    const bool is_suspected = c.ruling == RULING_UNDECIDED && c.rise > tolerance * c.base;
    const bool can_be_shown = runs >= CHANGE_RUNS_MIN && !old->is_cut_off;
    if (is_suspected && can_be_shown && is_worse_in_every_run(new, old, tolerance)) {
        c.ruling = RULING_FAIL;
        c.p_value = new->is_percentile ? c.p_value : fmin(c.p_value, ldexp(1, -(int) runs));
    }
    return c;
}

double share_ruled_out(uint64_t runs)
{
    return runs == 0 ? 1 : 1 - exp(log(0.05) / (double) runs);
}

enum sequence_need sequence_need_of(struct sequence_state state)
{
    if (state.has_failed)
        return SEQUENCE_NEEDS_NOTHING;
    if (state.is_undecided)
        return SEQUENCE_NEEDS_DECISION;
    const bool may_miss_rare = state.has_expectations && state.runs < SEQUENCE_RARE_RUNS;
    return may_miss_rare ? SEQUENCE_NEEDS_RARE_RUNS : SEQUENCE_NEEDS_NOTHING;
}

enum sequence_limit sequence_limit_of(uint64_t runs, uint64_t events, uint64_t events_max)
{
    if (runs >= SEQUENCE_RUNS_MAX)
        return SEQUENCE_OUT_OF_RUNS;
    return events > events_max ? SEQUENCE_OUT_OF_EVENTS : SEQUENCE_GOES_ON;
}
