/* Selects the nodes of a list so that its random items avoid the nodes of the other items. An item
 * first draws as if it were alone, and only replaces the nodes that are taken. So it uses up the
 * same part of `stream` in any list. */
#ifndef CONCLAVE_SIM_SELECT_LIST_H
#define CONCLAVE_SIM_SELECT_LIST_H

#include "sim/cluster/select.h"

/* Whether the item draws its nodes. All others are fixed. */
bool select_is_random(const struct selector_item *item);

/* Each function below returns false if an item lacks a node, as `leader` does without a leader. */

/* As select_nodes(). Random items also avoid the nodes that `set` has already. */
bool select_list(const struct world *w, const struct selector *list, struct rng *stream,
                 struct node_set *set);
/* Adds the nodes of the fixed items. */
bool select_fixed(const struct world *w, const struct selector *list, struct node_set *set);
/* Adds the nodes of one item to `set`. A random item avoids `taken`, and adds its nodes there,
 * too. */
bool select_item(const struct world *w, const struct selector_item *item, struct rng *stream,
                 struct node_set *taken, struct node_set *set);

#endif
