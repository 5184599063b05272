/* Changes of a scenario's tree: what `draw:`, a variant and --set give. */
#ifndef CONCLAVE_LANGUAGE_GRAFT_H
#define CONCLAVE_LANGUAGE_GRAFT_H

#include "scenarios/language/read/parameters.h"

/* All zero is an empty list. The reader's arena owns the changes. */
struct changes {
    struct change *items;
    uint32_t count, capacity;
};

/* Adds a change of a dotted key. A mapping for a whole section (`raft: {pre_vote: true}`) becomes
 * one change for each of its keys, so the other keys of the section stay. An empty mapping resets
 * the section. Returns false if there is no memory. */
bool changes_add(struct reader *r, struct changes *changes, const struct yaml *key,
                 const struct yaml *value);
/* Adds each entry of a variant's `set`, which can be NULL. Returns false if there is no memory. */
bool changes_add_set(struct reader *r, struct changes *changes, const struct yaml *set);
/* Adds `--set KEY=VALUE`. Returns false after a diagnostic. */
bool changes_add_override(struct reader *r, struct changes *changes, const struct override *o);
/* Makes r->root the tree with all changes, later ones over earlier ones. A change of `add_faults`
 * becomes one of `faults`. Returns false after a diagnostic. */
bool changes_apply(struct reader *r, struct changes *changes);

/* The value of one top-level key of r->root after the overrides that concern it. This needs none of
 * the scenario's files and plug-ins. NULL if there is no such key, or after a diagnostic. */
const struct yaml *overridden_value(struct reader *r, const char *key,
                                    const struct override *overrides, unsigned override_count);

#endif
