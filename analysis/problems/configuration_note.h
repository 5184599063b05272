/* Says why runs may not match the configuration that their scenario extends: a part of it was not
 * read, it is misconfigured, or it has an open question. Or why the scenario's faults cannot test
 * its cluster. With a note, the goals count as not tested. */
#ifndef CONCLAVE_PROBLEMS_CONFIGURATION_NOTE_H
#define CONCLAVE_PROBLEMS_CONFIGURATION_NOTE_H

#include "sim/scenario.h"

struct configuration_note {
    char text[2048]; /* sentences: the first such reason, and what to do; "" if there is none */
};

/* The scenario of a stored run has the note of that run's configuration, whatever --set changes. */
struct configuration_note configuration_note_of(const struct scenario *scenario);
/* Only the note about the faults. */
struct configuration_note configuration_note_of_faults(const struct scenario *scenario);
/* From a database. A text that is too long is cut between two characters. */
struct configuration_note configuration_note_from(const char *text);
bool configuration_note_exists(const struct configuration_note *note);

#endif
