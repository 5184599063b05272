/* Changed copies of YAML values. A copy has the place of its original, so that diagnostics show
 * what the user wrote. If memory is out, the arena records that, and the original is returned. */
#ifndef CONCLAVE_LANGUAGE_YAML_EDIT_H
#define CONCLAVE_LANGUAGE_YAML_EDIT_H

#include "scenarios/language/text/yaml.h"

/* A scalar in the place of `original`. A NULL text counts as missing memory. */
const struct yaml *yaml_as_text(struct arena *arena, const struct yaml *original, const char *text);
/* A list or mapping without entries in the place of `original`. */
const struct yaml *yaml_as_empty(struct arena *arena, const struct yaml *original,
                                 enum yaml_kind kind);
/* Replaces the value of a key, or appends the entry. For a list, `key` is NULL. */
const struct yaml *yaml_with(struct arena *arena, const struct yaml *original,
                             const struct yaml *key, const struct yaml *value);
/* Removes a key from a mapping. */
const struct yaml *yaml_dropping(struct arena *arena, const struct yaml *original, const char *key);

/* The value in flow style, for a hint; "…" if it is too long for one, or if memory is out. */
const char *yaml_for_hint(struct arena *arena, const struct yaml *value);

#endif
