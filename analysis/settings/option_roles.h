/* What the name of an option tells the advice, in any algorithm, plug-in or program. */
#ifndef CONCLAVE_SETTINGS_OPTION_ROLES_H
#define CONCLAVE_SETTINGS_OPTION_ROLES_H

/* Whether an option describes the machines, other software or the modelled implementation. Users
 * cannot change these. */
bool option_is_fact(const char *option);

/* What a cluster gives up without this option; NULL if it is no protection. */
const char *option_protects(const char *option);

/* Whether a protection gives up nothing if `instead` replaces its value. `instead` can be NULL. */
bool option_loses_nothing(const char *option, const char *value, const char *instead);

#endif
