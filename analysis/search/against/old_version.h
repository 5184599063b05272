/* Decides whether a test is compared with its old version, and prepares that side of the pair. */
#ifndef CONCLAVE_SEARCH_AGAINST_OLD_VERSION_H
#define CONCLAVE_SEARCH_AGAINST_OLD_VERSION_H

#include "analysis/search/against/outcomes.h"
#include "analysis/search/against/pair.h"

/* The new side must be loaded. Sets the outcome's `old`, `old_error`, `has_new_faults`,
 * `has_own_faults` and `renamed_variants`, and notes removed variants in the suite. With
 * OLD_DIFFERS, the old side is ready for pair_load(). Returns NULL; or, if the old version of the
 * test or of a variant is lost, an error that says how to get it back. It makes runs if the faults
 * differ, and sets *failure if that fails. */
const char *old_version_examine(struct suite_outcomes *suite, struct pair *pair,
                                struct test_outcome *outcome, struct failure *failure);

#endif
