/* The review of one cluster. It joins the choice of `tune`, the survey of `survive` and the
 * checklist in one search, which decides the verdict. answer.h puts the result into words. */
#ifndef CONCLAVE_REVIEW_REVIEW_H
#define CONCLAVE_REVIEW_REVIEW_H

#include "analysis/operate/review/alert_rules.h"
#include "analysis/operate/review/changes.h"
#include "analysis/operate/review/checklist.h"

/* X(NAME, key in JSON) */
#define REVIEW_VERDICTS(X)                                                                         \
    X(NOTHING, "nothing_to_change")                                                                \
    X(CHANGE, "change")                                                                            \
    X(NO_FIX, "no_cure")                                                                           \
    X(CANNOT_TELL, "cannot_tell")

#define REVIEW_VERDICT_ENUM(name, key) REVIEW_##name,
enum review_verdict { REVIEW_VERDICTS(REVIEW_VERDICT_ENUM) REVIEW_VERDICT_COUNT };
#undef REVIEW_VERDICT_ENUM
extern const char *const review_verdict_keys[REVIEW_VERDICT_COUNT];

struct review {
    const struct scenario *scenario;
    struct survey *survey;        /* borrowed; `survive` prints a list of them */
    struct adviser *adviser;      /* the survey's */
    struct advice_search *search; /* the adviser's */
    bool is_unrecognised;
    const char *question;    /* `observed.question`; or NULL */
    struct cluster *cluster; /* as in the options */
    struct checklist checklist;
    struct changes changes;
    struct alert_rules alerts;
    enum review_verdict verdict;
    struct arena *arena;
};

struct review_options {
    struct adviser_request adviser; /* but for the scenario */
    struct arena *arena;
    bool only_alerts;        /* without goals, the survey and the alerts are enough */
    bool is_misconfigured;   /* the answer then needs no trials, either */
    bool is_unrecognised;    /* the user's files show nothing of the system */
    struct cluster *cluster; /* what `import` has read; NULL: the user gave a scenario */
};

/* *review is zero except for `survey`, and must not move. The scenario and the name must outlive
 * it. False: *failure says why. Call review_close() in any case. */
bool review_make(struct review *review, const struct scenario *scenario, const char *name,
                 const struct review_options *options, struct failure *failure);
void review_close(struct review *review);

/* The values of the present settings; NULL if the budget has ended before them. */
const struct candidate_values *review_values(const struct review *review);

#endif
