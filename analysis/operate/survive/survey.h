/* Tries every failure on one cluster, with the leader in every place, and keeps the worst outcome
 * of each. */
#ifndef CONCLAVE_SURVIVE_SURVEY_H
#define CONCLAVE_SURVIVE_SURVEY_H

#include "analysis/operate/advice/findings/findings.h"
#include "analysis/operate/advice/testbed/crash.h"
#include "analysis/operate/advice/testbed/tolerance.h"
#include "analysis/operate/survive/outcome.h"

struct survey {
    const char *name;         /* of the variant, or "" */
    struct findings findings; /* the caller opens them, and survey_close() closes them */
    struct testbed testbed;
    struct starts starts;
    struct failure_case *cases;
    struct outcome *outcomes; /* by case */
    size_t case_count;        /* of the kinds that the budget has sufficed for */
    bool is_unstable;  /* the cluster does not work even without failures, so there are no cases */
    bool is_undecided; /* the budget has ended before all cases had met --require */
    struct problems problems; /* of all trials; `runs` is their number */
    struct crash crash;
    struct tolerance tolerance;
    bool stops_writes[STALL_TYPE_COUNT]; /* only if the leader outlasts stalls of any length */
};

/* *survey is zero except for its findings, which say what to try, and get what the trials show. The
 * name must outlive the survey. False: *failure says why. Call survey_close() in any case. */
bool survey_make(struct survey *survey, const char *name, const struct requirements *required,
                 struct failure *failure);
/* findings.c: adds a finding for each line of the cases that has a problem. */
void survey_add_findings(struct survey *survey);
/* For `retry_cases` of struct findings. It tries each failure of the finding's kind, because a fix
 * may only move the single point of failure. It skips cases that belong to another finding. */
bool survey_retry_cases(const struct survey *survey, const struct finding *one,
                        const struct scenario *changed, struct problems *problems,
                        struct failure *failure);
void survey_close(struct survey *survey);

/* All cases of this kind together; it has no runs if the cluster has no such case. */
struct outcome survey_outcome(const struct survey *survey, enum case_kind kind);
/* The number of cases that break a requirement. */
size_t survey_unmet(const struct survey *survey);

#endif
