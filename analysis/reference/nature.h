/* For `describe`: what an algorithm or a system is like if a scenario changes nothing. */
#ifndef CONCLAVE_REFERENCE_NATURE_H
#define CONCLAVE_REFERENCE_NATURE_H

#include "analysis/base/json.h"

/* Prints what a leader needs, the natural guard, and the price of a change of leader. `key` is
 * "algorithm" or "system". Prints nothing if five nodes cannot run with the defaults. */
void nature_print(const char *key, const char *name);
/* Adds the members "natural_guard", "acknowledged_by" and "leader_change_cost" (seconds). */
void nature_put(struct json *j, const char *key, const char *name);

/* A scenario that has only `KEY: NAME` and defaults. `scenario` is NULL if there is none. */
struct defaults {
    struct document *document;
    struct scenario *scenario;
};
struct defaults defaults_open(const char *key, const char *name);
void defaults_close(struct defaults d);

#endif
