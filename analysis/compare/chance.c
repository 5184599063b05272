#include "analysis/compare/chance.h"

#include <math.h>
#include <stdbool.h>

#include "analysis/compare/sample.h"

#define HALF_PI 1.5707963267948966
#define DEGREES_MAX 2000.0 /* from here on, Student's distribution no longer changes noticeably */

/* Mean and variance in one pass (Welford 1962). */
struct moments {
    double count, mean, squares;
    double above, below; /* so many values are above 0, and below it */
    bool fractions; /* not all values are whole numbers */
};

static void add(struct moments *m, double value)
{
    const double step = value - m->mean;
    m->count++;
    m->above += value > 0;
    m->below += value < 0;
    m->mean += step / m->count;
    m->squares += step * (value - m->mean);
    m->fractions = m->fractions || value != floor(value);
}

static double variance_of_mean(const struct moments *m)
{
    return m->squares / (m->count - 1) / m->count;
}

static struct moments moments_of(const struct observations *o)
{
    struct moments m = {0};
    for (size_t i = 0; i < o->count; i++)
        add(&m, o->at(o->context, i).value);
    return m;
}

static struct moments moments_of_pairs(const struct observations *a, const struct observations *b)
{
    struct moments m = {0};
    for (size_t i = 0, k = 0; i < a->count && k < b->count;) {
        const struct observation x = a->at(a->context, i), y = b->at(b->context, k);
        if (x.seed == y.seed)
            add(&m, x.value - y.value);
        i += x.seed <= y.seed;
        k += y.seed <= x.seed;
    }
    return m;
}

/* Both tails of Student's distribution (Abramowitz and Stegun 26.7.3 and 26.7.4). */
static double student_tails(double difference, double variance, double degrees)
{
    const unsigned n = (unsigned) fmax(1, fmin(degrees, DEGREES_MAX));
    const double angle = atan2(fabs(difference), sqrt(variance * n)), c = cos(angle);
    double sum = 0, term = n % 2 == 0 ? 1 : c;
    for (unsigned power = n % 2; power + 2 <= n; power += 2) {
        sum += term;
        term *= c * c * (power + 1) / (power + 2);
    }
    return fmax(0, 1 - (n % 2 == 0 ? sin(angle) * sum : (angle + sin(angle) * sum) / HALF_PI));
}

static double welch(const struct moments *a, const struct moments *b)
{
    const double x = variance_of_mean(a), y = variance_of_mean(b);
    const double spread = x * x / (a->count - 1) + y * y / (b->count - 1);
    return student_tails(a->mean - b->mean, x + y, spread > 0 ? (x + y) * (x + y) / spread : 1);
}

static bool are_paired(const struct moments *a, const struct moments *b,
                       const struct moments *pairs)
{
    return 2 * pairs->count > fmax(a->count, b->count);
}

double chance_of_difference(const struct observations *a, const struct observations *b)
{
    if (a->count < 2 || b->count < 2)
        return 1;
    const struct moments x = moments_of(a), y = moments_of(b), pairs = moments_of_pairs(a, b);
    const double chance = are_paired(&x, &y, &pairs)
                              ? student_tails(pairs.mean, variance_of_mean(&pairs), pairs.count - 1)
                              : welch(&x, &y);
    if (x.fractions || y.fractions)
        return chance;
    /* A few counts can be equal by luck, and then seem to have no variance. At worst they are
     * coins that all showed heads on one side, and tails on the other. */
    const double all = x.count + y.count;
    return fmax(chance, 2 * pow(x.count / all, x.count) * pow(y.count / all, y.count));
}

double margin_of_difference(const struct observations *a, const struct observations *b,
                            double *difference)
{
    const struct moments x = moments_of(a), y = moments_of(b), pairs = moments_of_pairs(a, b);
    const bool paired = are_paired(&x, &y, &pairs);
    const double fewest = paired ? pairs.count : fmin(x.count, y.count);
    *difference = paired ? pairs.mean : x.mean - y.mean;
    if (fewest < 2)
        return (double) INFINITY;
    return student_t_95((size_t) fewest - 1)
           * sqrt(paired ? variance_of_mean(&pairs) : variance_of_mean(&x) + variance_of_mean(&y));
}

/* The logarithm of the number of ways to choose k of n. */
static double log_ways(double n, double k)
{
    return lgamma(n + 1) - lgamma(k + 1) - lgamma(n - k + 1);
}

static double sign_tail(double fewer, double all)
{
    double sum = 0;
    for (uint64_t k = 0; k <= (uint64_t) fewer; k++)
        sum += exp(log_ways(all, (double) k) - all * log(2));
    return sum;
}

/* That `less` has so few of all hits, or fewer. */
static double fisher_tail(const struct moments *less, const struct moments *more)
{
    const double hits = less->above + more->above, ways = log_ways(less->count + more->count, hits);
    double sum = 0;
    for (uint64_t k = (uint64_t) fmax(hits - more->count, 0); k <= (uint64_t) less->above; k++)
        sum += exp(log_ways(less->count, (double) k) + log_ways(more->count, hits - (double) k)
                   - ways);
    return sum;
}

double chance_of_shares(const struct observations *a, const struct observations *b)
{
    const struct moments x = moments_of(a), y = moments_of(b), pairs = moments_of_pairs(a, b);
    if (are_paired(&x, &y, &pairs))
        return fmin(2 * sign_tail(fmin(pairs.above, pairs.below), pairs.above + pairs.below), 1);
    const bool first_has_less = x.above * y.count < y.above * x.count;
    return fmin(2 * (first_has_less ? fisher_tail(&x, &y) : fisher_tail(&y, &x)), 1);
}

double chance_of_sums(double a, double a_events, double b, double b_events)
{
    /* A Poisson number n of equal parts, whose sum is s, has the variance s^2 / n. */
    const double variance = a * a / fmax(a_events, 1) + b * b / fmax(b_events, 1);
    return student_tails(a - b, variance, DEGREES_MAX);
}
