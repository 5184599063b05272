/* The guesses on which an answer depends: entries of `assumed:` that still count, and defaults of
 * Conclave that decide the answer. A complete scenario has none.
 *
 * scenarios/language/read/assumed.h tells whether one setting is a guess, and whether the faults
 * are invented. */
#ifndef CONCLAVE_RUNNER_ASSUMPTIONS_H
#define CONCLAVE_RUNNER_ASSUMPTIONS_H

#include "analysis/base/json.h"
#include "scenarios/language/read/assumed.h"

/* What an answer speaks about. Every answer depends on the number of members. */
enum coverage {
    COVERS_MACHINES = 1,  /* the loss of any machine, also one of the store */
    COVERS_REGIONS = 2,   /* the loss of a region */
    COVERS_WRITES = 4,    /* whether writes succeed, and whether they are lost */
    COVERS_TIMEOUTS = 8,  /* how long outages take, and which stalls are harmless */
    COVERS_FAULTS = 16,   /* the scenario's own faults and stalls */
    COVERS_WORKLOAD = 32, /* values that grow with the scenario's own rate of writes */
    COVERS_NO_MORE = 64   /* only what every answer depends on */
};

struct assumed {
    const char *key, *value; /* as for --set; `value` is YAML text */
    const char *claim;       /* "the cluster has 3 members" */
    const char *remedy;      /* a sentence that says how to replace the guess */
    bool is_setting;         /* of the system */
    bool is_left_out;        /* a setting of the real cluster that has no model */
    struct assumed *next;
};

/* All zero is an empty list. */
struct assumptions {
    struct assumed *first;
};

/* Adds those of a scenario, unless the list has them from another variant. Give the scenario as the
 * user wrote it, without the faults or the workload of a trial. `covers` has bits of enum coverage.
 * The arena owns the entries. */
void assumptions_add(struct assumptions *list, struct arena *arena, const struct scenario *scenario,
                     unsigned covers);

/* Writes the list "assumptions", whose entries have "key", "value" and "remedy". */
void assumptions_json(struct json *j, const struct assumptions *list);
/* Writes lines that begin with "Assumed: " or "Left out: "; nothing for an empty list. */
void assumptions_print(FILE *out, const struct assumptions *list);

/* Whether the store is one service in no machine and no region. Then no failure hits it. */
bool assumes_store_outside(const struct scenario *scenario);

#endif
