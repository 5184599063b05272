/* A replica set for tests. */
#ifndef CONCLAVE_TESTS_MONGODB_SET_H
#define CONCLAVE_TESTS_MONGODB_SET_H

#include "algorithms/mongodb/mongodb.h"
#include "tests/unit/algorithms/rig.h"

/* All members have started, and there is no primary yet. `option` can be NULL. */
struct rig *mongodb_set_up(unsigned members, const char *option, const char *text);
/* The first member is the primary in term 1, and all members follow it. */
struct rig *mongodb_with_primary(unsigned members, const char *option, const char *text);
const struct mongodb *mongodb_state(struct rig *b, node_id id);

#endif
