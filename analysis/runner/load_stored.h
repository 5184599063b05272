/* Loads a run of a database, so that it can run again. stored_repeat.h repeats it. */
#ifndef CONCLAVE_RUNNER_LOAD_STORED_H
#define CONCLAVE_RUNNER_LOAD_STORED_H

#include "analysis/runner/load.h"
#include "analysis/store/stored_scenario.h"
#include "scenarios/language/language.h"

/* How a repetition relates to the stored run. The texts are in the arena of that run. */
struct stored_comparison {
    bool is_known;       /* false: nothing was compared, and the other members are zero */
    bool differs;        /* the rows disagree, or the same build gives another trace hash */
    bool rows_agree;     /* leaders, elections, faults, violations and metrics */
    const char *reason;  /* if it differs: what has changed since, as a clause */
    const char *details; /* indented lines: the first different event, metrics and files */
};

/* It must not move between its loading and load_stored_free(). */
struct loaded_run {
    const char *path; /* of the database; borrowed */
    int64_t id;
    struct stored_scenario original;
    struct scenario *scenario; /* that of `original`, or a copy with the changes of --set */
    uint64_t seed;             /* that of the run, or of --seed */
    bool is_changed;           /* --set or another seed make it a new run */
    struct stored_comparison comparison;
    struct loaded_run *next; /* for load_stored_of() */
};

/* Returns EXIT_WELL, EXIT_USAGE (no such database or run), EXIT_FAILED (this version cannot read
 * the scenario) or EXIT_MACHINE. Errors go to standard error. Call load_stored_free() in any case.
 */
enum exit_status load_stored(const char *path, int64_t id, struct loaded_run *loaded);
/* The same for request->run of the database request->path, with --set and --seed. The run brings
 * its variant, so --variant is an error. */
enum exit_status load_stored_asked(const struct load_request *request, struct loaded_run *loaded);
/* The scenario of the same run with the changes of --twin. The caller owns the scenario; it borrows
 * from *loaded. Returns NULL after messages to standard error. */
struct scenario *load_stored_changed(const struct loaded_run *loaded,
                                     const struct override *changes, unsigned count);
/* The loaded run from which the scenario stems, also with changes or for another seed. NULL: it
 * stems from a file. Its first overrides are those of the run. */
const struct loaded_run *load_stored_of(const struct scenario *scenario);
/* Whether the run needs a plug-in or a program that is not loaded. */
bool load_stored_lacks_algorithm(const struct stored_run *run);
/* The event limit for a repetition. A run that ended at its limit must end there again. */
uint64_t load_stored_event_limit(const struct stored_run *run);
/* The stored scenario file. It borrows from *loaded, so do not free it. */
struct loaded load_stored_file(const struct loaded_run *loaded);
/* load_stored_event_limit(), unless the run `is_changed`. */
uint64_t load_stored_events_max(const struct loaded_run *loaded);
void load_stored_free(struct loaded_run *loaded);

#endif
