/* Selects the nodes of a list so that its random items avoid the nodes of the other items. An item
 * first draws as if it were alone, and only replaces the nodes that are taken. So it uses up the
 * same part of `stream` in any list. */
#ifndef CONCLAVE_SIM_SELECT_LIST_H
#define CONCLAVE_SIM_SELECT_LIST_H

#include "sim/cluster/select.h"

/* Whether the item draws its nodes. All others are fixed. */
bool select_is_random(const struct selector_item *item);

/* The node that `leader` names: select_leader(), or the one that the beginning fault shares with
 * others of the same `at`. NODE_NONE if there is none. */
node_id select_named_leader(const struct world *w);

/* Below, false means that an item lacks a node, as `leader` does without a leader. */

/* As select_nodes(). Random items also avoid the nodes that `set` has already. */
bool select_list(const struct world *w, const struct selector *list, struct rng *stream,
                 struct node_set *set);

/* For selecting item by item: the nodes that random items avoid. The caller owns the sets. */
struct taken_nodes {
    struct node_set for_roles;  /* for items such as `follower`, which choose first */
    struct node_set for_others; /* also has the nodes that later roles will choose */
};

/* Prepares `taken` for a list. All random items also avoid what `for_roles` has already. */
void select_reserve(const struct world *w, const struct selector *list, const struct rng *stream,
                    struct taken_nodes *taken);
/* Adds the nodes of the list's next item to `set`. Use the stream that select_reserve() saw. */
bool select_next(const struct world *w, const struct selector_item *item, struct rng *stream,
                 struct taken_nodes *taken, struct node_set *set);

#endif
