/* Runs whole scenarios from YAML text, in the same way as the program. */
#ifndef CONCLAVE_TESTS_RUNNING_H
#define CONCLAVE_TESTS_RUNNING_H

#include "analysis/runner/run_one.h"
#include "scenarios/language/language.h"

struct running {
    struct document *document;
    struct scenario *scenario;
    struct worker *worker;
    struct run_record record; /* the last run */
    struct source source;
    char *text; /* the text of the file */
};

/* Open a scenario from YAML text, or from a shipped file, with `count` overrides. The test fails if
 * the scenario has errors. */
void running_open(struct running *r, const char *yaml, const struct override *overrides,
                  unsigned count);
void running_open_file(struct running *r, const char *path, const char *variant,
                       const struct override *overrides, unsigned count);
/* Runs one seed. The result stays valid until the next run. */
const struct run_result *running_run(struct running *r, uint64_t seed);
void running_close(struct running *r);

/* A metric of the last run. The test fails if the metric is not defined. */
double running_metric(const struct running *r, const char *name);
/* Fails the test if an invariant is violated, and names the first violation and the seed. */
void running_assert_safe(const struct running *r);

#endif
