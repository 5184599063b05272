/* Inverts the incomplete gamma function by bisection. Its series and its continued fraction
 * (Abramowitz and Stegun 1964, 6.5.29 and 6.5.31) span too many powers of ten for fixed point. So
 * they use doubles, but only with the operations that IEEE 754 defines exactly. */
#include "sim/base/gamma.h"

#include "sim/base/fixed.h"

static constexpr double LOG2_E = 1.4426950408889634;
static constexpr double PRECISION = 1e-9;
static constexpr int FRACTION_TERMS = 200;

static double real_of(int64_t fixed)
{
    return (double) fixed / (double) FIXED_ONE;
}

/* 2^exponent, for an exponent below 32. */
static double power_of_two(double exponent)
{
    if (exponent < -128)
        return 0;
    double scale = 0x1p-30;
    while (exponent < 0) {
        exponent += 16;
        scale *= 0x1p-16;
    }
    return scale * (double) fixed_scale(INT64_C(1) << 30, (int64_t) (exponent * FIXED_ONE));
}

/* The integral of t^(shape - 1) e^-t from 0 to x, divided by x^shape e^-x. */
static double integral_below(double shape, double x)
{
    double term = 1 / shape, sum = term;
    for (unsigned n = 1; term > sum * PRECISION; n++) {
        term *= x / (shape + n);
        sum += term;
    }
    return sum;
}

/* The same from x on, for x >= shape + 1. */
static double integral_above(double shape, double x)
{
    double rest = 0;
    for (int n = FRACTION_TERMS; n > 0; n--)
        rest = n * (n - shape) / (x + 2 * n + 1 - shape - rest);
    return 1 / (x + 1 - shape - rest);
}

int64_t gamma_log2_quantile(int64_t fixed_shape, uint64_t tail)
{
    const double shape = real_of(fixed_shape), share = (double) tail * 0x1p-64;
    /* Both integrals converge at shape + 1, where their sum normalises the density. */
    const double middle = shape + 1;
    const double log2_middle = real_of(fixed_log2((uint64_t) (fixed_shape + FIXED_ONE)));
    const double whole = integral_below(shape, middle) + integral_above(shape, middle);
    double low = -64, high = 12;
    while (high - low > 1e-6) {
        const double log2_x = (low + high) / 2, x = power_of_two(log2_x);
        const double density
            = power_of_two(shape * (log2_x - log2_middle) - (x - middle) * LOG2_E) / whole;
        const double above = x < middle ? 1 - density * integral_below(shape, x)
                                        : density * integral_above(shape, x);
        if (above > share)
            low = log2_x;
        else
            high = log2_x;
    }
    return (int64_t) (high * FIXED_ONE);
}
