/* A fault may name the store although the algorithm has none, if the scenario is compared with one
 * that has. It then ignores that target. document_scenario() allows this with IGNORE_STORE_KEY, if
 * a variant of the same document has a store, and for a stored run. */
#ifndef CONCLAVE_LANGUAGE_READ_ABSENT_STORE_H
#define CONCLAVE_LANGUAGE_READ_ABSENT_STORE_H

#include "scenarios/language/language.h"

/* A sweep sets it, so that a command can repeat one of its runs without the other variants. */
#define IGNORE_STORE_KEY "ignore_store"

/* Like document_scenario(), but `may_lack_store` takes the place of the last two reasons. It also
 * holds for the scenarios that are made from the result. */
struct scenario *document_make_scenario(const struct document *document, const char *variant_name,
                                        const struct override *overrides, unsigned override_count,
                                        const uint64_t *seed, bool may_lack_store,
                                        struct diagnostics *diagnostics);
/* Whether the scenario ignores a store without that key; and if so, whether no variant has one. */
bool scenario_ignores_store(const struct scenario *scenario);
bool scenario_needs_ignore_store(const struct scenario *scenario);

struct reader;
/* For a selector that names the store: whether the algorithm has none, and ignores it. */
bool take_absent_store(struct reader *r);
/* For the table of keys. */
void read_ignore_store(struct reader *r, const struct yaml *value, void *base);

#endif
