/* What failures of the leader cost in a year, and what a quiet time shows. All settings get the
 * same seeds. Times are in seconds. */
#ifndef CONCLAVE_OPERATE_ADVICE_YEAR_H
#define CONCLAVE_OPERATE_ADVICE_YEAR_H

#include "analysis/adviser/testbed/crash.h"
#include "analysis/statistics/estimate.h"

#define YEAR_SECONDS (365 * 24 * 3600.0)
#define YEARS_MAX 16u

struct year_request {
    double failures;           /* of the leader in a year; half are kills, and half crashes */
    unsigned crashes;          /* to simulate; there are half as many kills */
    unsigned shares;           /* of the quiet time, out of YEARS_MAX */
    sim_ns quiet;              /* all shares together; 0: a cheap default */
    const struct crash *crash; /* the sample of the same cluster */
};

struct lengths {
    double *seconds; /* owned; in ascending order */
    size_t count;
};

/* All zero: not measured. */
struct year {
    double time_down, changes; /* by the failures alone */
    struct lengths outages;    /* after the failures */
    double quiet_seconds, messages_per_second;
    uint64_t deposed; /* healthy leaders that lost leadership in the quiet time */
};

/* Replaces *year. False: *failure says why. */
bool year_measure(struct year *year, struct testbed *testbed, const struct year_request *request,
                  struct failure *failure);
void year_free(struct year *year);

/* All zero if there are no lengths. */
struct estimate lengths_quantile(const struct lengths *lengths, double share);
/* Healthy leaders that lose leadership in a month, at most, with 95 % confidence. */
double year_deposed_per_month(const struct year *year);

#endif
