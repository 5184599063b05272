/* What explanations, advice and lists know about one of Conclave's own algorithms. The simulation
 * reads none of it. Each algorithm keeps its facts beside its code, and its table points to them.
 * So a plug-in or a program has none, whatever its name is. */
#ifndef CONCLAVE_ALGORITHMS_SHARED_FACTS_H
#define CONCLAVE_ALGORITHMS_SHARED_FACTS_H

#include "algorithms/shared/waits.h"
#include "algorithms/techniques.h"

/* An option that the advice varies. The texts are those of `timing` in a system's file; each but
 * the name can be NULL. A sensible range spans what the real systems ship. */
struct timing_fact {
    const char *name, *sensible, *share, *usual, *cost;
    bool can_be_off; /* of the main timeout: 0 means never, and there is then nothing to vary */
};

/* A value that is worth trying, and that neither a technique nor `tunable` names. */
struct algorithm_fix {
    const char *option, *value, *cost;
};

/* A value that models a bug in the user's program, and what corrects it. */
struct algorithm_bug {
    const char *option, *wrong, *right;
    const char *how; /* the correction, as an instruction */
};

/* Each pointer can be NULL. A list ends with an entry of zeros. */
struct algorithm_facts {
    const struct technique_note *techniques; /* those that no option turns on */

    const struct wait_rule *waits;
    const struct owned_option *owners; /* the options that are not the waiter's own */
    const struct giving_up *giving_up;
    const char *transport_message; /* a kind of message that the real algorithm never sees */

    const struct timing_fact *timing; /* the main timeout comes first */
    const struct algorithm_fix *fixes;
    const struct algorithm_bug *bugs;
    const char *const *tcp_options; /* they have an effect only with `transport: tcp` */

    /* Above 0: members with equal priorities take over at the same instant, and the highest id
     * then wins. A member without a priority has this one. */
    int32_t tying_priority;

    /* A leader keeps its role until it hears from its successor, so each false failover can cause
     * split brain, with any options. */
    bool splits_in_false_failovers;

    /* A limit of many timeouts decides whether it still fails over after a long fault. So a longer
     * timeout can shorten an outage by merely outlasting that fault. */
    bool has_long_limit;

    /* How the messages of an election grow in the worst order of the nodes, if the default order
     * needs fewer: "n^2". */
    const char *worst_messages;

    /* It has no timeouts: it detects no failure, and sends nothing again. So it has no failover to
     * measure, and it tolerates neither a crash nor a loss. */
    bool holds_one_election;
    bool floods_for_each_initiator; /* each one can cause a message on every link */

    /* Users' code may have had its name first. A plug-in or a program of that name replaces it. */
    bool yields_name;
};

/* Never NULL. */
static inline const struct algorithm_facts *facts_of(const struct algorithm *algorithm)
{
    static const struct algorithm_facts none = {0};
    return algorithm->facts != NULL ? algorithm->facts : &none;
}

#endif
