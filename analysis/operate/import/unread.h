/* The parts of a configuration that may affect the election, but that no run simulates. A scenario
 * that extends the configuration has not tested them, until its `configuration:` settles each. For
 * other requests, these functions do nothing. */
#ifndef CONCLAVE_IMPORT_UNREAD_H
#define CONCLAVE_IMPORT_UNREAD_H

#include "analysis/operate/import/cluster.h"

struct unread {
    const struct item *item;
    const char *name; /* for `read` or `ignore` */
    const char *text; /* a note without its place; it quotes no value that may be a secret */
    const struct given *setting; /* that the item seems to give, and no other one does; or NULL */
    bool yields_to_observed;     /* `observed: {question: ""}` settles it, too */
};

bool unread_is_ignored(const struct cluster *c, const char *name);
/* Adds it to c->unread, unless its name is ignored or there already. */
void unread_add(struct cluster *c, struct unread unread);
/* Adds those that the other steps of cluster_read() do not come across. */
void unread_find(struct cluster *c);

/* For an error in files that Kustomize patches or Helm renders, the suggestion; otherwise NULL. */
const char *unread_render_suggestion(struct cluster *c);
/* Sentences that say how to settle all of c->unread, and end with a line to paste. */
const char *unread_suggestion(struct cluster *c);

#endif
