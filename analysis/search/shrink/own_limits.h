/* The user's own `expect` and `objectives`, as far as a regression test takes them over. */
#ifndef CONCLAVE_SEARCH_SHRINK_OWN_LIMITS_H
#define CONCLAVE_SEARCH_SHRINK_OWN_LIMITS_H

#include "analysis/checks/checks.h"

enum own_limit_kind { OWN_ALWAYS, OWN_SOMETIMES, OWN_OBJECTIVE };

struct own_limit {
    const char *text;
    enum own_limit_kind kind;
    bool is_per_time;   /* a rate, a share of the run or an error budget */
    bool needs_problem; /* a perfect run fails it, as with `elections >= 10` */
};

/* Everything lives in the arena, and borrows from the scenario. */
struct own_limits {
    struct arena *arena;
    struct own_limit *all;
    uint32_t count;
};

/* What some runs say about one limit, from the best to the worst. */
enum own_result { OWN_MET, OWN_UNDECIDED, OWN_MISSED };

/* `except` is the text of an expectation to leave out, or NULL. */
struct own_limits own_limits_of(struct arena *arena, const struct scenario *scenario,
                                const char *except);
/* Those that are not among `others`. */
struct own_limits own_limits_without(const struct own_limits *limits,
                                     const struct own_limits *others);
/* Those that are met. `results` has an entry for each limit; with NULL, all limits count as met
 * that need no problem. */
struct own_limits own_limits_met(const struct own_limits *limits, const enum own_result *results);

/* The scenario `text`, which ends with an item of `expect:`, with these limits. */
const char *own_limits_after(const struct own_limits *limits, const char *text);
/* An entry for each limit, from the checks of one variant. */
const enum own_result *own_limits_judge(const struct own_limits *limits,
                                        const struct checks *checks);
/* The first limit whose result is worse in `now` than in `was`; or NULL. Both can be NULL. */
const struct own_limit *own_limits_broken(const struct own_limits *limits,
                                          const enum own_result *now, const enum own_result *was);

#endif
