/* Not in the paper: the quorum lease of `require_majority` (Gray and Cheriton 1989).
 *
 * The rule: a node that grants a request, for a vote or with a heartbeat, is bound to the sender
 * for bully_grant_duration(). While it is bound, it votes for no other node, not even for itself.
 * A node leads only while it holds the grants of a majority.
 *
 * Proof of `one_leader`, for any delays. It assumes durable storage, and that no clock runs faster
 * than another by more than BULLY_DRIFT. tests/properties/mutants/list breaks each step.
 *
 *  1. A node votes once in a term, so each term has at most one winner. Let A win some term, and
 *     let B be the first to win a later one.
 *  2. Majorities intersect: each one that A counts contains a voter V of B. If V is A, it left its
 *     term before that vote.
 *  3. After its vote, V grants nothing in A's term, because that term is outdated.
 *  4. V voted only when it was not bound to A. This also holds if V is B.
 *  5. A restart of V does not shorten a binding: it is durable before the grant leaves, and the
 *     disk holds the time that remains. So the binding was released, or it has expired.
 *  6. Only A releases it, by naming a term that A has left for good.
 *  7. If it has expired, A stopped counting it earlier: A counts from the time when it sent the
 *     request, and shortens the duration by the drift.
 *  8. So from B's win on, A never has a majority in its term. It steps down at the instant when it
 *     loses the last one, or as soon as it resumes from a pause.
 *
 * A heartbeat proves a win. So its grant need not wait for the end of an earlier binding. */
#ifndef CONCLAVE_ALGORITHMS_BULLY_LEASE_H
#define CONCLAVE_ALGORITHMS_BULLY_LEASE_H

#include "algorithms/bully/bully.h"

/* ---- The node that grants -------------------------------------------------------------------- */

bool bully_is_bound(const struct bully *b);
/* At the start of the process. After a wipe, the node is bound to an unknown holder. */
void bully_restore_grant(struct bully *b, struct node *self, bool is_wiped);
/* Binds this follower to the sender of a request of its present term, and answers. */
void bully_grant(struct bully *b, struct node *self, node_id to, const struct bully_request *m);
/* Whether this node is bound to another one. If so, the request of the highest candidate waits for
 * the end of that binding. */
bool bully_defers_vote(struct bully *b, struct node *self, node_id candidate,
                       const struct bully_request *m);
/* Ends the binding, if there is one, and drops the waiting request. */
void bully_unbind(struct bully *b, struct node *self);
void bully_on_grant_timer(struct bully *b, struct node *self);
void bully_on_release(struct bully *b, struct node *self, node_id from, uint64_t term);

/* ---- The node that holds the grants ---------------------------------------------------------- */

void bully_on_grant(struct bully *b, struct node *self, node_id from, const struct bully_grant *m);
/* Of the grants that last longer than `at_least`: 0 if they are no majority, or else the time until
 * the first of them ends. */
sim_ns bully_lease_left(const struct bully *b, const struct node *self, sim_ns at_least);
/* Gives its grants back, if it gathers or leads with a lease. */
void bully_release(struct bully *b, struct node *self);

#endif
