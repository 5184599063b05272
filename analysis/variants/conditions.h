/* Tells what a user chooses, the setup of a cluster, from what the cluster meets: its network,
 * disks, clocks, faults and stalls, and the time that its work takes to begin and to end. Nobody
 * chooses a packet loss, so setups are compared only under equal conditions. */
#ifndef CONCLAVE_VARIANTS_CONDITIONS_H
#define CONCLAVE_VARIANTS_CONDITIONS_H

#include "analysis/variants/evidence.h"

/* The order of the keys in the file does not matter, and neither do names and comments.
 * `variant` is the name of the run's variant, which shows the keys of --vary. */
struct fingerprint fingerprint_of(const struct scenario *scenario, const char *variant);
/* Adds a setting as `--set` writes it, for a scenario that cannot be read completely. */
void fingerprint_add(struct fingerprint *f, const char *variant, const char *key,
                     const char *value);

/* For other fingerprints: sums of such hashes do not depend on the order of the settings. */
uint64_t setting_hash(const char *key, const char *value);
/* Calls the visitor for each single value below a map of settings, with its key as for `--set`. */
struct yaml;
typedef void setting_visitor(void *context, const char *key, const char *value);
void settings_visit(const struct yaml *map, setting_visitor *visitor, void *context);
/* Whether the key is the pattern, or lies below it. In the pattern, `*` is any one key. */
bool key_lies_in(const char *path, const char *pattern);

/* Whether the setting, as `--vary` names it, is a condition. */
bool is_condition(const char *key);

#endif
