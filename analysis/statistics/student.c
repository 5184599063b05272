#include "analysis/statistics/student.h"

#include <float.h>
#include <math.h>

#define RIGHT_ANGLE 1.57079632679489661923
#define EXACT_DEGREES_MAX 1000u /* beyond them, the first term of the expansion has five digits */

/* P(|T| < sqrt(degrees) tan(angle)), which is a finite series for whole degrees of freedom. */
static double coverage(size_t degrees, double angle)
{
    const bool is_odd = degrees % 2 == 1;
    const double cosine = cos(angle);
    double term = is_odd ? cosine : 1, sum = 0;
    for (size_t power = degrees % 2; power + 2 <= degrees; power += 2) {
        sum += term;
        term *= cosine * cosine * (double) (power + 1) / (double) (power + 2);
    }
    return is_odd ? (angle + sin(angle) * sum) / RIGHT_ANGLE : sin(angle) * sum;
}

static double quantile(size_t degrees, double z)
{
    if (degrees > EXACT_DEGREES_MAX)
        return z + (z * z * z + z) / (4 * (double) degrees);
    const double confidence = erf(z / sqrt(2));
    double low = 0, high = RIGHT_ANGLE;
    for (unsigned step = 0; step < DBL_MANT_DIG; step++) {
        const double angle = (low + high) / 2;
        if (coverage(degrees, angle) < confidence)
            low = angle;
        else
            high = angle;
    }
    return sqrt((double) degrees) * tan(high);
}

double student_margin(const struct observations *runs, double z)
{
    double values = 0, weights = 0, squares = 0;
    if (runs->count < 2)
        return (double) INFINITY;
    for (size_t i = 0; i < runs->count; i++) {
        const struct observation o = runs->at(runs->context, i);
        values += o.value;
        weights += o.weight;
    }
    for (size_t i = 0; i < runs->count; i++) {
        const struct observation o = runs->at(runs->context, i);
        const double residual = o.value - values / weights * o.weight;
        squares += residual * residual;
    }
    const double count = (double) runs->count;
    return quantile(runs->count - 1, z) * sqrt(squares * count / (count - 1)) / weights;
}
