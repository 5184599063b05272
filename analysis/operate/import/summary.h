/* What `import` has understood: the system, the members and each setting, with their origins. */
#ifndef CONCLAVE_IMPORT_SUMMARY_H
#define CONCLAVE_IMPORT_SUMMARY_H

#include "analysis/operate/import/cluster.h"

/* The text only counts other keys, because even their names can be parts of secrets. */
const char *summarise(struct cluster *cluster);
/* "infra0, infra1, infra2"; "" if the members have no names. */
const char *member_names(struct arena *arena, const struct cluster *cluster);

#endif
