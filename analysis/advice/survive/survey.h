/* Tries every failure on one cluster, with the leader in every place, and keeps the worst outcome
 * of each. */
#ifndef CONCLAVE_ADVICE_SURVIVE_SURVEY_H
#define CONCLAVE_ADVICE_SURVIVE_SURVEY_H

#include "analysis/advice/survive/outcome.h"
#include "analysis/advice/testbed/crash.h"
#include "analysis/advice/testbed/ride_out.h"

struct survey {
    const char *name; /* of the variant, or "" */
    struct testbed testbed;
    struct starts starts;
    struct failure_case *cases;
    struct outcome *outcomes; /* by case */
    size_t case_count;        /* 0: the cluster does not work even without failures */
    struct harms harms;       /* of all trials; `runs` is their number */
    struct crash crash;
    struct ride_out ride_out;
    bool stops_writes[HICCUP_COUNT]; /* only of a hiccup that the leader outlasts at any length */
};

struct survey_options {
    struct requirements required;
    unsigned jobs;
    struct progress *progress; /* or NULL */
    struct arena *arena;       /* for the survey */
};

/* The scenario and the name must outlive the survey. False: *failure says why. Call survey_close()
 * in any case. */
bool survey_make(struct survey *survey, const struct scenario *scenario, const char *name,
                 const struct survey_options *options, struct failure *failure);
void survey_close(struct survey *survey);

/* All cases of this kind together; it has no runs if the cluster has no such case. */
struct outcome survey_outcome(const struct survey *survey, enum case_kind kind);
/* The number of cases that break a requirement. */
size_t survey_breaches(const struct survey *survey);

#endif
