/* The groups of a partition, in words. */
#ifndef CONCLAVE_RUNNER_SCENARIO_TEXT_GROUPS_H
#define CONCLAVE_RUNNER_SCENARIO_TEXT_GROUPS_H

#include "analysis/runner/scenario_text/rows.h"

/* `length` is a text such as " for 5 s", or "". */
const char *groups_text(const struct model *m, const struct groups *g, const char *length);

#endif
