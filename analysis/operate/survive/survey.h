/* Tries every failure on one cluster, with the leader in every place, and keeps the worst outcome
 * of each. */
#ifndef CONCLAVE_SURVIVE_SURVEY_H
#define CONCLAVE_SURVIVE_SURVEY_H

#include "analysis/operate/advice/adviser.h"
#include "analysis/operate/survive/outcome.h"

struct survey {
    const char *name;        /* of the variant, or "" */
    struct adviser *adviser; /* in the arena; its budget also pays for the survey */
    struct arena *arena;
    struct requirements required; /* must hold in every trial; borrows its expressions */
    struct testbed testbed;
    struct starts starts;
    struct failure_case *cases;
    struct outcome *outcomes; /* by case */
    size_t case_count;        /* of the kinds that the budget has sufficed for */
    bool is_unstable;  /* the cluster does not work even without failures, so there are no cases */
    bool is_undecided; /* the budget has ended before all cases had met `required` */
    struct problems problems; /* of all trials; `runs` is their number */
    struct crash crash;
    struct tolerance tolerance;
    bool stops_writes[STALL_TYPE_COUNT]; /* only if the leader outlasts the longest stall */
    struct test_verdict verdict;         /* on the present settings; it is the exit status */
};

/* A function with a `failure` returns false if *failure says why. */

/* Opens the adviser, and runs nothing. The name must outlive the survey, which must not move. Call
 * survey_close() afterwards. */
void survey_open(struct survey *survey, const char *name, const struct adviser_request *request,
                 struct arena *arena);
bool survey_make(struct survey *survey, struct failure *failure);
/* Adds up the problems of a changed cluster in the line that this case begins. It tries each
 * failure of that kind, because a fix may only move the single point of failure. But it skips the
 * cases of other lines that are as bad. */
bool survey_retry_line(const struct survey *survey, size_t index, const struct testbed *changed,
                       struct problems *problems, struct failure *failure);
void survey_close(struct survey *survey);

/* trials.c: gives each line that is fatal or loses writes a trial in the search, after
 * adviser_choose(). It adds a late one, unless a standard failure has shown the same. */
void survey_add_trials(struct survey *survey);
/* After adviser_add_adjustments(): tries the fix and the options in the survived failures that no
 * standard failure has covered. Their lines get trials, too. */
bool survey_retry_survived(struct survey *survey, struct failure *failure);
/* The search's finding about the line of this case; or NULL. */
const struct finding *survey_finding(const struct survey *survey, size_t index);

/* All cases of this kind together; it has no runs if the cluster has no such case. */
struct outcome survey_outcome(const struct survey *survey, enum case_kind kind);
/* The same for all kinds of partitions. */
struct outcome survey_partitions(const struct survey *survey);
/* The number of cases that break a requirement. */
size_t survey_unmet(const struct survey *survey);

#endif
