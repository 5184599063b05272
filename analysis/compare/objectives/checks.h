/* Which variants meet their objectives, expectations and invariants. */
#ifndef CONCLAVE_COMPARE_CHECKS_H
#define CONCLAVE_COMPARE_CHECKS_H

#include "analysis/compare/objectives/objectives.h"
#include "analysis/compare/variants/contenders.h"

#define OBJECTIVES_UNMET "not every variant meets its objectives"

/* From the best to the worst. */
enum check_result {
    CHECK_ABSENT, /* the variant does not have this check */
    CHECK_PASSED,
    CHECK_SKIPPED,   /* an expectation had nothing to measure */
    CHECK_UNDECIDED, /* the runs were too few or too short */
    CHECK_FAILED
};

struct expectation_runs { /* of one variant */
    uint64_t passed, failed, undecided;
    uint64_t unmeasured; /* of those that passed */
    uint64_t cut_off;    /* of the undecided ones: they ended during an outage */
    bool is_excused;     /* all undecided ones are such; see gaps_end_as_usual() */
    int64_t last_run;
    bool sometimes;
    enum check_result result;
};

struct checked_expectation {
    const char *text;
    struct expectation_runs *of; /* by group */
    enum check_result worst;
    bool sometimes; /* in every variant that has it */
};

struct checks {
    struct checked_expectation *expectations; /* in the order of their first runs */
    size_t expectation_count;
    const struct objective_verdicts *objectives; /* by group */
    enum check_result *results;                  /* by group: its worst one, or CHECK_PASSED */
    uint32_t variants_with[CHECK_FAILED + 1];
    bool has_objectives, has_violations;
};

/* `is_shard`: other runs may yet show a `sometimes`. The result lives in the arena. False with
 * *failure. */
bool checks_read(struct database *database, const struct run_groups *groups,
                 const struct contenders *contenders, bool is_shard, struct arena *arena,
                 struct checks *checks, struct failure *failure);

/* What `--runs auto` still needs for the checks of a variant with so many runs. */
enum sequence_need checks_need(const struct checks *checks, uint32_t group, uint64_t runs);
/* Whether the variant may be called the best one. */
bool checks_admit(const struct checks *checks, uint32_t group);
/* "1 of 3 variants meets all objectives" */
const char *checks_words(struct arena *arena, const struct checks *checks, uint32_t variants);
/* The first objective of one of `count` variants that gives the exit status 1, as a reason for
 * that; or NULL. */
const char *checks_objective_failure(struct arena *arena,
                                     const struct objective_verdicts *objectives, uint32_t count,
                                     bool strict);

#endif
