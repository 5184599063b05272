/* Resolves the listed groups of a partition, so that no node is in two of them.
 *
 * A role such as `leader` can select a node that another group names. The node then goes to the
 * role's group, and the lowest node that no group names takes its place, so the groups keep their
 * sizes. Without such a node, the place stays empty. Likewise, a name wins over `random`,
 * `majority`, `minority` and `all`; among equals, the earlier group wins. A node that one group
 * selects twice is replaced only if the groups have exactly one place for each member.
 * `leader_region` yields to the other roles, and never takes a node of another region instead. */
#ifndef CONCLAVE_SIM_GROUPS_H
#define CONCLAVE_SIM_GROUPS_H

#include "sim/cluster/select_list.h"
#include "sim/scenario.h"

/* Strongest first. */
enum group_claim { CLAIM_ROLE, CLAIM_LEADER_REGION, CLAIM_NAME, CLAIM_ANY, CLAIM_COUNT };

enum group_claim group_claim_of(const struct selector_item *item);

/* The first member on the machine of a service, or NODE_NONE. Where a partition places the services
 * itself, the service stays on this member's side. */
node_id group_member_beside(const struct scenario *s, node_id service);

struct grouping {
    struct world *world;
    uint64_t *words; /* of all sets below; NULL: the groups have only names, so they are disjoint */
    struct node_set claimed[CLAIM_COUNT]; /* by any group */
    struct node_set own[CLAIM_COUNT];     /* by the current group */
    struct node_set placed;
    struct node_set with_role;  /* what the roles of earlier groups have selected */
    struct taken_nodes avoided; /* by random items: these, and the other nodes of their group */
    bool has_place_for_all;
};

/* Does not advance `stream`. If memory is out, the world knows it. Call grouping_close(). */
struct grouping grouping_open(struct world *w, const struct groups *groups,
                              const struct rng *stream);
/* Adds the nodes of the next group to the empty `set`. Call it once for each group, in order, with
 * the stream that grouping_open() saw. */
void grouping_select(struct grouping *g, const struct selector *group, struct rng *stream,
                     struct node_set *set);
void grouping_close(struct grouping *g);

#endif
