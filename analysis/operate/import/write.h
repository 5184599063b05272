/* Writes a cluster as a scenario, with the origin of each value in a comment. */
#ifndef CONCLAVE_IMPORT_WRITE_H
#define CONCLAVE_IMPORT_WRITE_H

#include "analysis/base/phrase.h"
#include "analysis/operate/import/cluster.h"
#include "analysis/operate/import/machines.h"
#include "sim/time.h"

struct draft;

/* What a caller adds or replaces. All zero gives the scenario of a plain `import`. */
struct scenario_parts {
    const char *title;        /* NULL: the system and the first file */
    const char *nodes_origin; /* NULL: the files or the request give the number */
    bool nodes_guessed;
    bool needs_datagrams;            /* TCP would turn a cut of one direction into one of both */
    const struct ping *ping;         /* NULL: a guess */
    const struct machines *machines; /* NULL: nothing was measured */
    /* Writes the caller's own faults, stalls and `observed` at the end. NULL: the usual faults,
     * and the misconfigurations. */
    void (*events)(struct draft *draft, const void *context);
    const void *context;
    sim_ns duration; /* of a run with `events` */
};

/* Writes the scenario into cluster->text, and reads it into cluster->scenario. Files that it names
 * must exist beside the request's `output`. An error is reported at the origin of its line.
 * Returns false after a diagnostic. */
bool cluster_write(struct cluster *cluster, const struct scenario_parts *parts);

/* A scenario's keys for only what the configuration states: its system, settings and members. */
struct stated {
    const char *text;
    const struct item **origins; /* for each line, from 1; NULL: no single item gives it */
    unsigned line_count;
};
/* Call it after cluster_write(), which checks the values. The cluster's arena owns the result. */
struct stated cluster_write_stated(struct cluster *cluster);

/* Writes one line. `origin` (only its file and line count) and `comment` can be NULL. A line end at
 * the start of the format adds an empty line. */
void draft_line(struct draft *draft, const struct item *origin, const char *comment,
                const char *format, ...) __attribute__((format(printf, 4, 5)));
/* Writes `key: value`, with quotes where YAML would read something else. */
void draft_value(struct draft *draft, const struct item *origin, const char *comment,
                 const char *indent, const char *key, const char *value);
/* Lists a guess under `assumed:`. `key` is as for --set, and `value` is YAML text. */
void draft_assume(struct draft *draft, const char *key, const char *value);

#endif
