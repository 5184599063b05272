/* `draw:` — each seed selects one value from each list. This happens before variants and overrides
 * apply. */
#ifndef CONCLAVE_LANGUAGE_DRAW_H
#define CONCLAVE_LANGUAGE_DRAW_H

#include "scenarios/language/language.h"
#include "scenarios/language/read/reader.h"

struct draw {
    const struct yaml *key;     /* a dotted key */
    const struct yaml *choices; /* at least one; a mapping gives the frequency of each value */
};

struct draws {
    const struct draw *items;
    uint32_t count;
};

/* Reads `draw:` of the document. Returns false after a diagnostic. */
bool read_draws(struct reader *r, struct draws *draws);
/* Whether the algorithm is one of the drawn settings. */
bool draws_algorithm(const struct draws *draws);
/* Whether this dotted key is drawn, or a key above it. */
bool draws_path(const struct draws *draws, const char *path);
/* The value that this seed selects. Each key has its own random stream, so one more draw does not
 * change the others. */
const struct yaml *draw_choice(const struct draw *draw, uint64_t seed);
/* The seed of a run if the user names none: `seed` of the overrides, else of the variant, else of
 * the document. */
uint64_t draw_seed(const struct yaml *root, const struct yaml *variant,
                   const struct override *overrides, unsigned override_count);

#endif
