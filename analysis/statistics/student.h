/* The textbook interval of a mean, for papers. Unlike those of estimate.h, it allows for no run
 * that was not drawn, so it is too narrow if bad runs are rare. No verdict uses it. */
#ifndef CONCLAVE_STATISTICS_STUDENT_H
#define CONCLAVE_STATISTICS_STUDENT_H

#include "analysis/statistics/estimate.h"

/* Half the width of Student's interval for the sum of the values over that of the weights, at the
 * confidence of the normal quantile z. Unequal weights get the delta method. Infinite for fewer
 * than two runs. */
double student_margin(const struct observations *runs, double z);

#endif
