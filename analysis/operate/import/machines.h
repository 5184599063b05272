/* What was measured on the members' machines: --metrics and --stalls. */
#ifndef CONCLAVE_IMPORT_MACHINES_H
#define CONCLAVE_IMPORT_MACHINES_H

#include "analysis/operate/import/ping.h"
#include "sim/time.h"

#define NO_NODE UINT32_MAX

/* A file of an option, which can be written MEMBER=FILE. */
struct measured_file {
    const char *path;
    const struct import_file *file;
    uint32_t node; /* from 0; NO_NODE: neither the option nor the name of the file says */
};

struct measured_value {
    const char *text; /* a distribution; NULL: not measured */
    const char *comment;
};

struct recorded_file {
    struct measured_file source;
    const char *name;  /* in the scenario */
    bool is_rewritten; /* a spreadsheet has saved it, so the scenario needs a copy */
};

struct machines {
    struct measured_value sync, *syncs; /* of all members; NULL, or one for each member */
    struct measured_value latency;
    struct recorded_file *recordings;
    unsigned recording_count;
    sim_ns recorded; /* the length of the longest recording */
};

/* All functions return false after a diagnostic. */

/* machines.c */
bool measured_open(struct cluster *c, const char *argument, struct measured_file *into);
/* Gives each of `count` sources without a node one of the members that no other source has, in
 * their order. A single source keeps NO_NODE: it stands for all. `names` are for messages. */
bool measured_assign(struct cluster *c, const struct import_file *file, uint32_t *nodes,
                     const char *const *names, uint32_t count);

/* metrics.c: reads the histograms that the system's file names. */
bool metrics_read(struct cluster *c, const char *const *arguments, unsigned count,
                  struct machines *into);

/* recordings.c: reads the files of `conclave probe`. A scenario can read only files in its folder,
 * so the others become side files. */
bool recordings_read(struct cluster *c, const char *const *arguments, unsigned count,
                     struct machines *into);

#endif
