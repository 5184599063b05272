/* Chooses the statements that show a node's role. Words propose a statement, and it is chosen only
 * if the probes confirm it. What the user has given needs no confirmation. */
#ifndef CONCLAVE_LEARN_CHOICE_H
#define CONCLAVE_LEARN_CHOICE_H

#include "analysis/program/learn/probes.h"

struct choice {
    struct statements leads, steps_down, stands;
    struct statements ignored; /* they have the words of a win, but followers print them */
    bool has_no_winner;        /* then `leads` has only what is given */
    bool has_terms;            /* each statement of `leads` has one, and it grew at the failover */
    bool ignores_terms;        /* only `needs_nobody` speaks against `has_terms` */
    bool needs_nobody;         /* see enum quorum */
    bool has_successor;        /* of the isolated or killed leader */
};

/* Why the probes speak against the texts of --leads. */
struct objection {
    const char *reason; /* a clause about the line; NULL: nothing does */
    const struct heard_line *line;
};

/* After the calm probe: its lines of the given statements of a leader, or of the likeliest one. */
struct printing choice_guess(const struct probes *p);
/* Whether another node has claimed to lead while the leader was lost. */
bool choice_sees_failover(const struct probes *p);
/* After all probes. `leads` is empty if they have confirmed no statement. */
struct choice choice_make(const struct probes *p);
/* A bit for each node that has claimed the lead in a probe, between its fault and its heal. */
uint32_t choice_winners(const struct choice *c, const struct probes *p, enum probe_kind kind);
struct objection choice_object(const struct probes *p);
/* Whether a further statement would end a leadership, and still leave the cluster a leader. */
bool choice_may_step_down(const struct choice *c, const struct probes *p, unsigned statement);

/* After a calm probe without a leader. `stands` has the candidacies that go on until its end. */
struct choice choice_without_winner(const struct probes *p);
/* A clear claim that nodes print only after the loss of another, and not at once; or NULL. */
const struct heard_line *choice_only_successor(const struct probes *p);

#endif
