/* Files that a user gives as a scenario by accident. They can hold secrets, so no message quotes
 * them. */
#ifndef CONCLAVE_RUNNER_NOT_SCENARIO_H
#define CONCLAVE_RUNNER_NOT_SCENARIO_H

#include "scenarios/language/language.h"

/* Returns the system whose configuration the text is, or NULL. */
typedef const char *configuration_recogniser(const char *text, size_t length);
/* Without this call, no file counts as a configuration. */
void not_scenario_recognise_with(configuration_recogniser *recogniser);

/* Whether this is the configuration of a real system. If so, a diagnostic says how to import it. */
bool not_scenario_is_configuration(const struct source *file, struct diagnostics *wrong);

/* Whether the keys of the file are those of a scenario, perhaps one with errors. */
bool not_scenario_seems_scenario(const struct source *file);

/* The same for a base, which may have only a few keys of a scenario. */
bool not_scenario_seems_base(const struct source *file);

/* If the file has errors, and its keys show that it is no scenario, this replaces all diagnostics
 * by one that quotes nothing. */
void not_scenario_hide(const struct source *file, struct diagnostics *wrong);
/* Unless the keys of this base show a scenario, its diagnostics keep only their places, and those
 * messages that quote nothing. */
void not_scenario_hide_base(const struct source *file, struct diagnostics *wrong);

#endif
