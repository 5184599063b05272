/* Who is a member, who votes, and how many votes are a majority. No other module of the engine
 * computes that. If the members cannot change, all of them vote. */
#ifndef CONCLAVE_SIM_MEMBERSHIP_H
#define CONCLAVE_SIM_MEMBERSHIP_H

#include "sim/members.h"

#ifdef __cplusplus
extern "C" {
#endif

struct world;

/* Sets of nodes have member_bit(), and are empty if the members cannot change. */
struct membership {
    uint32_t voter_count;
    uint32_t voteless;  /* learners, spares and removed nodes */
    uint32_t unborn;    /* spares that nobody has added: no fault starts them */
    uint32_t dismissed; /* an operator has removed them */
    uint32_t behind;    /* spares that do not have the cluster's data yet */
    struct member_set committed;
    uint64_t index, term; /* of the entry up to which `committed` is known */
    sim_ns changed_at;    /* of any set; or when a removed node last disturbed the others */
    struct member_knowledge {
        struct member_set set;
        sim_ns copied_at; /* when the process `incarnation` will have caught up */
        uint32_t incarnation;
    } nodes[CHANGING_NODES_MAX];
};

void membership_reset(struct world *w);
/* This set is the committed one from now on. */
void membership_take(struct world *w, struct member_set set);
/* The leader of this term steps down. If a node without a vote is ahead, the cluster is not
 * calm. */
void membership_note_deposed(struct world *w, uint64_t term);
/* Makes a record and a row of the event. Sets `at` and `set`. */
void membership_note(struct world *w, struct member_row row);

/* ---- The committed set */

bool membership_votes(const struct world *w, node_id id);
/* Whether the node is a voter or a learner. */
bool membership_has(const struct world *w, node_id id);
/* Whether an operator counts the node as one of the cluster's: it is no unused spare, and no
 * operator has removed it. True for services. */
bool membership_is_in_use(const struct world *w, node_id id);
uint32_t membership_voter_count(const struct world *w);
/* The smallest number of voters that is a majority. */
uint32_t membership_majority(const struct world *w);

typedef bool member_test(const struct world *w, node_id leader, node_id member);
/* Whether a majority of the voters passes the test. */
bool membership_most(const struct world *w, node_id leader, member_test *test);

/* ---- Only if the members can change */

struct member_set membership_committed(const struct world *w);
/* The set on which this node acts. */
struct member_set membership_known(const struct world *w, node_id id);
/* The nodes that pass the test, members or not. */
uint32_t membership_passing(const struct world *w, node_id leader, member_test *test);
/* Whether these nodes are a majority of the committed set, and of the set that `leader` knows. */
bool membership_are_enough(const struct world *w, node_id leader, uint32_t nodes);
/* The new members that do not have the cluster's data yet. */
uint32_t membership_behind(const struct world *w);
/* The time of the last change. SIM_FOREVER: the nodes that `settle` has healed are no majority of a
 * set on which a running voter acts, so nobody can guarantee a leader. See also
 * `needs_agreement`. */
sim_ns membership_calm_since(const struct world *w);

#ifdef __cplusplus
}
#endif

#endif
