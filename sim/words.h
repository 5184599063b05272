/* The words in which explanations speak of an algorithm. The simulation does not read them.
 *
 * In all texts, {node} stands for the node that acts. The name of an option in braces stands for
 * the setting and its value, as the scenario's system calls it: {ttl} becomes "ttl (30 s)". */
#ifndef CONCLAVE_SIM_WORDS_H
#define CONCLAVE_SIM_WORDS_H

#include <stdbool.h>

#include "sim/time.h"

struct message;
struct node;

/* What a message means to an election. Pre-votes and dry runs count as votes. */
enum vote_mark {
    VOTE_UNRELATED,
    VOTE_REQUEST,
    VOTE_GRANTED,
    /* The others are refusals. */
    VOTE_ALREADY_CAST,
    VOTE_OLDER_LOG,
    VOTE_OLDER_TERM,
    VOTE_HAS_LEADER,
    VOTE_REFUSED /* for another reason */
};

/* A timer that can lead to a candidacy. */
struct timer_words {
    const char *timer; /* its name in the algorithm's `timers`; NULL ends a list */
    /* Continues "n2 became a candidate because". NULL: users know the timer by its name. */
    const char *event;
    bool detects; /* it notices a silent leader: see `silence` */
    bool polls;   /* its own length is not the timeout: it only looks whether that has passed */
};

struct algorithm_words {
    const struct timer_words *timers;
    /* The sentence that names the deciding setting if a leader fell silent; or NULL. The product of
     * its options is the timeout. `why` omits the sentence if the wait was clearly shorter. */
    const char *silence;
    /* Why a leader steps down that has lost its quorum or its lease: "it could not …"; or NULL. */
    const char *gave_up;
    /* The plural for services of which a majority must agree on a new leader; or NULL. */
    const char *voting_services;
    /* The real protocol has neither terms nor votes: the model's terms only number the leaders. */
    bool without_terms;
    /* The real protocol relies on TCP to retransmit, so that is the default transport. */
    bool needs_tcp;
    /* A campaign begins with the answer to a read of the store. The election counts both. */
    bool reads_before_campaign;
    /* What hinders this running node now, as a short clause: "the priority is 0"; or NULL. A member
     * cannot become leader, a leader cannot finish writes, and a service cannot fail over.
     * Here {node} is the leader that it follows. Only Conclave's own algorithms are asked. */
    const char *(*obstacle)(const void *state, const struct node *self);
    /* Marks the requests for votes and their answers, so that `why` can say why rounds failed; or
     * NULL. Only Conclave's own algorithms are asked, here and below. */
    enum vote_mark (*vote_mark)(unsigned kind, const void *body);
    /* The refusal for which this node will not even answer a request; else VOTE_UNRELATED. NULL: it
     * answers all requests. */
    enum vote_mark (*ignores_request)(const void *state, const struct node *self,
                                      const struct message *request);
    /* For a member that learns only from the answer that its request was a candidacy: during
     * node_campaign(), how long ago it sent the request. The election counts from then. Or NULL. */
    sim_ns (*candidacy_age)(const void *state, const struct node *self);
};

#endif
