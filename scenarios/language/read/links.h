/* What the rules of `network.links` and `cluster.overrides` say about two nodes. */
#ifndef CONCLAVE_LANGUAGE_LINKS_H
#define CONCLAVE_LANGUAGE_LINKS_H

#include "sim/scenario.h"

/* Whether the selector can select the node. A word such as `all` or `leader` can select any. */
bool names_node(const struct scenario *s, const struct selector *selector, node_id id);
/* Whether the item selects the same nodes at all times. */
bool is_fixed_item(const struct selector_item *item);
/* How many nodes it selects among the first members and the services, if its items do not overlap.
 * A role, such as `leader` or `crashed`, counts as one. */
uint32_t selector_size(const struct scenario *s, const struct selector *selector);
/* Whether the selector has items, and each is `follower`. */
bool selects_only_followers(const struct selector *selector);

/* The latency of messages in this direction. It is &s->network.latency if no rule sets one. */
const struct distribution *latency_between(const struct scenario *s, node_id from, node_id to);

#endif
