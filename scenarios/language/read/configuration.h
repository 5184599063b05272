/* The key `configuration:`, which says how to read the real configuration that a scenario extends.
 */
#ifndef CONCLAVE_LANGUAGE_READ_CONFIGURATION_H
#define CONCLAVE_LANGUAGE_READ_CONFIGURATION_H

#include "scenarios/language/read/reader.h"

#define CONFIGURATION_ENTRIES_MAX 256u /* of `read`, and of `ignore` */

/* An entry of `read`. All three are scalars; `unit` can be NULL. */
struct configuration_read {
    const struct yaml *setting, *from, *unit;
};

/* Of a scenario and its bases together. */
struct configuration_rules {
    const struct yaml *key; /* the last `configuration`; NULL: there is none */
    struct configuration_read reads[CONFIGURATION_ENTRIES_MAX];
    const char *ignored[CONFIGURATION_ENTRIES_MAX];
    uint32_t read_count, ignored_count;
};

read_function read_configuration;

/* Adds the rules of one file, whose `read` wins over earlier ones. False after a diagnostic. */
bool configuration_add(struct reader *r, const struct yaml *root,
                       struct configuration_rules *rules);
/* Writes `configuration: {…}` without a line break. */
void configuration_write(FILE *out, const struct configuration_rules *rules);

#endif
