/* What Kustomize and Docker Compose would change before they deploy the input. Conclave does not
 * imitate them; it only knows what is harmless. */
#ifndef CONCLAVE_IMPORT_UNAPPLIED_H
#define CONCLAVE_IMPORT_UNAPPLIED_H

#include "analysis/operate/import/cluster.h"

/* The keys of a Compose service that change neither the settings nor the members. */
#define HARMLESS_SERVICE_KEYS "ports expose labels logging restart depends_on"

bool is_kustomization(const struct import_file *file);
/* Whether the file is a kustomization with a key that is neither harmless nor ignored. */
bool unapplied_has_patch(struct cluster *c, const struct import_file *file);
/* Adds the changes to c->unread, also those of files that only lie beside the input. */
void unapplied_find(struct cluster *c);

#endif
