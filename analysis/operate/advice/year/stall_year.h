/* Estimates the yearly cost of stalls by stratified sampling: it simulates single stalls of each
 * length, and weights each result by that length's yearly rate. Times are in seconds. A function
 * with a `failure` returns false if *failure says why. */
#ifndef CONCLAVE_OPERATE_ADVICE_YEAR_STALL_YEAR_H
#define CONCLAVE_OPERATE_ADVICE_YEAR_STALL_YEAR_H

#include "analysis/operate/advice/year/stalls.h"
#include "analysis/problems/problems.h"

#define YEARS_MAX 16u
#define YEAR_REPAIR 3600.0 /* assumed outage if the cluster does not recover by itself */

struct stall_sample {
    double failures;  /* of the leader in a year; they move the leadership, too */
    unsigned years;   /* at most YEARS_MAX; year n has the same seeds for all settings */
    unsigned repeats; /* approximate runs for each year and class of stalls */
};

/* *year becomes the mean problems of the classes with STALL_WEIGHED. */
bool stalls_year(const struct stalls *stalls, struct testbed *testbed, struct stall_sample sample,
                 struct problem_sizes *year, struct failure *failure);

/* False if the algorithm broke a rule of its interface. */
bool year_accepts(const struct run_record *record, struct failure *failure);
/* Gives the run to the visitor. A run that ends in an outage is first repeated until the cluster
 * serves again, or stays down. */
bool year_follow(struct budget *budget, const struct run_record *record, run_visitor *visit,
                 void *context, struct failure *failure);

#endif
