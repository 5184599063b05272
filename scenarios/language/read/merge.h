/* How a scenario combines with its bases. The trees share all unchanged parts, so each value keeps
 * its place in its own file. Each function returns NULL if there is no memory. */
#ifndef CONCLAVE_LANGUAGE_READ_MERGE_H
#define CONCLAVE_LANGUAGE_READ_MERGE_H

#include "scenarios/language/read/extends.h"

#define ADD_FAULTS_KEY "add_faults"

/* `own` over its bases, without `extends` and `configuration`. It can add diagnostics.
 * Beyond merge_maps():
 * - `expect` and `objectives` append, and `add_faults` appends to `faults`;
 * - another `system` or `algorithm` removes the earlier one, with its section;
 * - the titles and variants of a base stay out, and so do sections that only its variants use.
 * `chosen` is the section of the algorithm or system that the command line chooses, or NULL. */
const struct yaml *merge_bases(struct reader *r, struct bases bases, const struct yaml *own,
                               const char *chosen);

/* `map` without the key `add_faults`. Its entries follow those of `faults` in `map` or, if that
 * has no such key, in `lower`, which can be NULL. It can add a diagnostic. */
const struct yaml *merge_added_faults(struct reader *r, const struct yaml *lower,
                                      const struct yaml *map);

/* Mappings merge key by key. Any other value of `upper` replaces that of `lower`, and `null`
 * removes the key. `lower` can be NULL. */
const struct yaml *merge_maps(struct arena *arena, const struct yaml *lower,
                              const struct yaml *upper);
/* A copy of the mapping in which this entry replaces the one with its key, or else comes last. */
const struct yaml *merge_set(struct arena *arena, const struct yaml *map, struct yaml_entry entry);

#endif
