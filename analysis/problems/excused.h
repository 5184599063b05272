/* Safety invariants that runs did not enforce, because their faults broke an assumption of the
 * algorithm. That fails no run, so every result must say it. */
#ifndef CONCLAVE_PROBLEMS_EXCUSED_H
#define CONCLAVE_PROBLEMS_EXCUSED_H

#include "analysis/base/json.h"
#include "scenarios/language/text/arena.h"
#include "sim/result.h"

/* All zero: no runs. */
struct excused {
    uint64_t known_runs;           /* all but those from logs, and those stored before 0.12.0 */
    uint64_t runs;                 /* of these: with an excused invariant */
    uint64_t violated_runs;        /* of these: they violated it */
    uint64_t seed;                 /* the lowest of these */
    uint32_t invariants, violated; /* sets of enum property */
    uint32_t assumptions;          /* set of enum assumption */
};

struct excused excused_of(struct invariant_outcomes outcomes, uint64_t seed);
void excused_add(struct excused *all, const struct excused *more);

/* One line without its newline; NULL if nothing was excused. */
const char *excused_words(struct arena *arena, const struct excused *e);
/* Writes the key "excused". */
void excused_write_json(struct json *j, const struct excused *e);

#endif
