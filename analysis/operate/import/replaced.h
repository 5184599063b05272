/* Compose and Kubernetes do not merge the lists that start a container: a later `command`, `args`
 * or `entrypoint` replaces the earlier one as a whole. */
#ifndef CONCLAVE_IMPORT_REPLACED_H
#define CONCLAVE_IMPORT_REPLACED_H

#include "analysis/operate/import/items.h"

struct cluster;

/* Takes the items out of `p` that come from these lists (bits of enum start_list) of the container
 * that `later` describes again. */
void replaced_drop(struct input *input, struct process *p, const struct process *later,
                   unsigned lists);
/* The same for the members of the chosen election, whose later bases in `extends` have lists. */
void replaced_drop_of_bases(struct cluster *c);

/* Removes the variables of `p` that its override sets again. */
void replaced_drop_variables(struct input *input, struct process *p, const struct process *later);

#endif
