/* Reads the text of an option into an algorithm's config, so that tests need no scenario.
 * Understands only the spellings in default texts and tests. Any other text ends the test. */
#ifndef CONCLAVE_TESTS_ALGORITHMS_RIG_OPTION_H
#define CONCLAVE_TESTS_ALGORITHMS_RIG_OPTION_H

#include "sim/field.h"
#include "tests/unit/algorithms/rig.h"

/* The config must start as zeroes. Lists of FIELD_COUNTS and configs of FIELD_ALGORITHM use
 * malloc(). They live until the option is read again or released. */
void rig_read_option(const struct field *field, const char *text, void *config);
void rig_release_option(const struct field *field, void *config);

/* Builds the groups and tables again after an option has selected another inner algorithm, or none.
 * Both arrays have one element for each node: its region, and its config. */
void rig_take_guest(struct rig *b, const uint32_t *region_of, void *const *configs);
void rig_release_guest(struct rig *b);

#endif
