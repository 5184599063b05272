/* Forms that users try before they read the manual. Each is an error whose hint has the right form.
 * Reading continues with that form, so the errors inside it are reported in the same round, and
 * mere consequences are not. Nothing is corrected without an error: these are no aliases. */
#ifndef CONCLAVE_LANGUAGE_CORRECTIONS_H
#define CONCLAVE_LANGUAGE_CORRECTIONS_H

#include "scenarios/language/read/reader.h"

/* Corrects synonyms and misplaced keys in r->root and its sections. False: out of memory. */
bool correct_keys(struct reader *r);

/* The entry of `faults:` to read in place of this one; NULL if there is nothing left to read. */
const struct yaml *correct_fault(struct reader *r, const struct yaml *list, uint32_t index);

/* Whether this is a mapping with `region: leader`, which stands for `leader_region`. */
bool names_leader_region(const struct yaml *map);

/* The following functions report nothing, and return NULL if they have no answer. */

/* The selector for a word that is none: n3 for 3, `store` for `apiserver`. */
const char *selector_meant(struct reader *r, const struct yaml *value);
/* The name in Conclave for a fault of another tool. */
const char *fault_meant(const char *word);
/* The key with this name. */
const struct key *find_key(const struct key_map *keys, const char *name);

/* Whether the value, which can be NULL, is a single duration. */
bool as_duration(const struct yaml *value, sim_ns *into);

#endif
