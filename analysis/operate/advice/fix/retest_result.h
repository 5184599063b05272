/* The results of retests (retest.h), and what follows from them. These functions only compare
 * numbers. */
#ifndef CONCLAVE_ADVICE_FIX_RETEST_RESULT_H
#define CONCLAVE_ADVICE_FIX_RETEST_RESULT_H

#include "analysis/operate/advice/fix/evaluation.h"

enum retest_kind {
    RETEST_PLANNED, /* as in the search: see struct fix_plan */
    RETEST_WRITTEN, /* with the scenario's own load, and its faults at their own rates */
    RETEST_STALLS,  /* the same, but only with the faults that a year has */
    RETEST_KIND_COUNT
};

/* One scenario with some changes, and new seeds. */
struct retest {
    bool has_run;
    bool is_tried;   /* false: the budget has ended, and there are no results */
    sim_ns duration; /* of a run */
    bool has_faults;
    struct problems problems;
    struct impact impact, before;
    bool has_problem; /* without the changes, such runs have the problem that the search is about */
    bool helps, is_whole;
    uint32_t adds; /* PROBLEM_BIT() of each severe problem that is new, or clearly worse */
};

enum retest_result {
    RETEST_NOT_ASKED,
    RETEST_ADDS_PROBLEM,
    RETEST_NO_HELP,
    RETEST_UNTRIED,
    RETEST_MITIGATES,
    RETEST_HOLDS
};

/* All retests of some changes. Each pointer is NULL if such runs are not needed. */
struct retests {
    enum retest_result result;
    enum problem_kind problem; /* that the changes are meant to fix; PROBLEM_COUNT: none */
    bool is_normal;            /* that problem is */
    bool must_remove;          /* the change is too costly for a mere mitigation */
    const struct retest *own;  /* with the faults that cause it */
    /* The user's scenario. The two can be the same, and the first can be `own`. */
    const struct retest *planned, *written;
    /* Each failure of the same kind, with each leader; the present settings had `cases_before`. */
    struct problems cases;
    const struct problems *cases_before;
    bool is_incomplete; /* the budget has left out the cases, or the user's scenario */
};

/* The first rule that applies decides, in the order of the enum. */
enum retest_result retests_result(const struct retests *all);
static inline bool retest_is_tried(enum retest_result result)
{
    return result != RETEST_NOT_ASKED && result != RETEST_UNTRIED;
}
static inline bool retests_refute(const struct retests *all)
{
    return all->result == RETEST_ADDS_PROBLEM || all->result == RETEST_NO_HELP;
}
/* PROBLEM_BIT() of each of these problems. */
uint32_t problem_bits(const struct problems *problems);
/* PROBLEM_BIT() of each problem that any of the runs has. */
uint32_t retests_remains(const struct retests *all);

/* Whether further changes bring back outages that earlier ones had removed. Both can be NULL. */
bool retest_undoes(const struct retest *earlier, const struct retest *further);
/* The same for a severe problem, however small a part of it returns. */
bool retest_brings_back(const struct retest *earlier, const struct retest *further);
bool retest_helps(const struct evaluation *evaluation);
uint32_t retest_added_problems(const struct impact *before, const struct impact *after,
                               const struct problems *problems);

/* A yearly estimate comes from single stalls. These functions return it, unless the problem recurs
 * in runs that cover `years`, at a rate that contradicts it. Then they return that rate. Runs
 * seldom include the longest stalls of a distribution, so with `has_rare_lengths` they can only
 * raise the outages. */
double retest_changes_a_year(double estimate, const struct problems *runs, double years);
double retest_outages_a_year(double estimate, const struct problems *runs, double years,
                             bool has_rare_lengths);

#endif
