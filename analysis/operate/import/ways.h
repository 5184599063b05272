/* Fits a change of settings to the user's files. `change.ways` in the system's file says how the
 * system is configured in each kind of input. */
#ifndef CONCLAVE_IMPORT_WAYS_H
#define CONCLAVE_IMPORT_WAYS_H

#include "analysis/operate/import/cluster.h"
#include "analysis/operate/import/edit.h"

struct setting_change {
    const char *name;
    const char *value; /* as a scenario has it */
    bool is_for_all;   /* else members with a value of their own keep it */
};

/* The first way that fits the input and the setting; or NULL. */
const struct yaml *way_for(const struct cluster *c, const char *setting);
/* What people call the setting in this way: its name, or its path. */
const char *way_path(struct cluster *c, const struct yaml *way, const char *setting);
/* The value as the system reads it: `15s` for a flag of Kubernetes, and a size in bytes. */
const char *way_value(struct cluster *c, const struct setting_change *change);

struct edits {
    struct edit *list; /* none, unless each member of the input gets each setting */
    uint32_t count;
    bool lacks_members;             /* the input does not have the files of all */
    const struct import_file *file; /* that shows the way; or NULL */
    bool is_rendered;               /* Helm has written that file */
};

/* All changes must have this way. The cluster's arena owns the result. */
struct edits way_edits(struct cluster *c, const struct yaml *way,
                       const struct setting_change *changes, unsigned count);

/* The value of a placeholder of `change.fills`, if all voters have the same safe one; else NULL. */
const char *way_fill(const struct cluster *c, const char *placeholder);

#endif
