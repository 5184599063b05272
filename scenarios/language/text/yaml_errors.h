/* Diagnostics for a text that has not become a tree. */
#ifndef CONCLAVE_LANGUAGE_YAML_ERRORS_H
#define CONCLAVE_LANGUAGE_YAML_ERRORS_H

#include "scenarios/language/text/yaml.h"

/* Adds a diagnostic at a byte of the source, with its line. */
void yaml_complain(struct diagnostics *diagnostics, const struct source *source, size_t offset,
                   const char *suggestion, const char *format, ...)
    __attribute__((format(printf, 5, 6)));

/* Adds a diagnostic for an error of libfyaml at this byte, and says what to do about it. */
void yaml_complain_invalid(struct diagnostics *diagnostics, const struct source *source,
                           size_t offset, const char *message);

/* libfyaml counts a tab as indentation in the later lines of a plain scalar, and so would append a
 * list's next entry to this one. Returns false after a diagnostic. `parent` contains the scalar. */
bool yaml_lines_are_indented(struct diagnostics *diagnostics, const struct yaml *scalar,
                             const struct yaml *parent);

#endif
