/* What anchors, aliases and merge keys need: names, the size of a tree, and merged mappings. */
#ifndef CONCLAVE_LANGUAGE_YAML_ALIASES_H
#define CONCLAVE_LANGUAGE_YAML_ALIASES_H

#include "scenarios/language/text/yaml.h"

/* A trie of names, so that no choice of names makes a search slow. All zero is an empty one. */
struct yaml_anchor {
    struct yaml_anchor *longer, *other;
    const struct yaml *value;
    char letter;
};

/* Replaces an earlier anchor of this name. Returns false if there is no memory. */
bool yaml_anchor_set(struct arena *arena, struct yaml_anchor *anchors, const char *name,
                     size_t length, const struct yaml *value);
/* NULL if there is no such anchor. */
const struct yaml *yaml_anchor_get(const struct yaml_anchor *anchors, const char *name,
                                   size_t length);

struct yaml_extent {
    size_t size;    /* about the bytes of its text in flow style, without aliases */
    unsigned depth; /* 0 for a scalar */
};
/* Takes time in proportion to the size. */
struct yaml_extent yaml_extent(const struct yaml *value);

/* Replaces the key `<<` of a mapping, if it has one, with the entries of the mappings that it
 * names. They come first. Of equal keys, the mapping's own one counts, or else the earliest.
 * Returns false after a diagnostic, or if there is no memory. */
bool yaml_merge(struct arena *arena, struct yaml *map, struct diagnostics *diagnostics);

/* A top-level key that begins with `x-` or `.` only holds anchors, as in Compose and GitLab. */
#define YAML_ANCHOR_KEY_PATTERN "^(x-|[.])" /* the same rule for a JSON schema */
bool yaml_is_anchor_key(const char *key);
/* A copy of the mapping without such keys, except those for which `has_meaning` is true. That
 * function can be NULL. Returns NULL if there is no memory. */
const struct yaml *yaml_without_anchor_keys(struct arena *arena, const struct yaml *map,
                                            bool (*has_meaning)(const char *key, const void *),
                                            const void *context);

#endif
