/* Mean and quantiles of a sample, and the confidence interval of the mean. */
#ifndef CONCLAVE_COMPARE_SAMPLE_H
#define CONCLAVE_COMPARE_SAMPLE_H

#include <stddef.h>

#define NORMAL_95                                                                                  \
    1.959963984540054 /* 95 % of a normal distribution lie within so many deviations */

/* The mean of `count` values; 0 for none. */
double sample_mean(const double *values, size_t count);
/* Half the width of the 95 % confidence interval of the mean, by Student's t. Infinite for fewer
 * than two values. */
double sample_mean_margin(const double *values, size_t count);
/* The quantile by nearest rank: the smallest value v so that at least `share` of the values are <=
 * v. `sorted` holds at least one value, in ascending order. */
double sample_quantile(const double *sorted, size_t count, double share);
/* Student's t for 95 % (two-sided) and `degrees` >= 1 degrees of freedom. */

double student_t_95(size_t degrees);

#endif
