/* Dotted paths such as `network.loss` or `faults.0.for`, as --set takes them. */
#ifndef CONCLAVE_LANGUAGE_TEXT_YAML_PATH_H
#define CONCLAVE_LANGUAGE_TEXT_YAML_PATH_H

#include "scenarios/language/text/yaml.h"

/* Whether `path` is `outer`, or lies below it. */
bool path_is_within(const char *path, const char *outer);
/* Whether it is `algorithm` or `system`, which replace each other. */
bool path_chooses_algorithm(const char *path);
/* What follows `cluster.overrides.NODE.`; any other path as it is. */
const char *path_without_node(const char *path);
/* The value at the path, or NULL. A key of the tree can contain dots. */
const struct yaml *yaml_at_path(const struct yaml *tree, const char *path);

#endif
