/* The recordings that `import` and `logs` write beside a scenario. They stay in memory until the
 * scenario is complete, so a command that fails leaves none of them behind. */
#ifndef CONCLAVE_IMPORT_SIDE_FILES_H
#define CONCLAVE_IMPORT_SIDE_FILES_H

#include "analysis/base/output.h"
#include "analysis/operate/import/cluster.h"
#include "scenarios/language/samples/samples.h"

struct side_file {
    const char *path;
    struct source content; /* its name is the one that the scenario uses */
    struct output out;
    struct side_file *next;
};

/* Adds a recording, which later drafts can read; its text must outlive the cluster. The scenario
 * `night.yaml` and the label `-leader` give `night-leader-stalls.csv`. If that is a file which the
 * old `night.yaml` does not name, the file stays, and the recording gets a free name. A note tells
 * of this, and of a file that will be replaced. */
const struct side_file *side_files_add(struct cluster *c, const char *label, struct slice text);

/* Writes the last draft to `out` and closes it, and writes the recordings. If one of the files
 * cannot be written, none is replaced. */
bool side_files_save(struct cluster *c, struct output *out, struct failure *failure);

#endif
