/* The runs from which the log of a program is learned, and the lines in them. */
#ifndef CONCLAVE_LEARN_PROBES_H
#define CONCLAVE_LEARN_PROBES_H

#include "analysis/base/distinct.h"
#include "analysis/base/progress.h"
#include "analysis/problems/server_notes.h"
#include "analysis/program/learn/shape.h"

#define STATEMENTS_MAX 512u
#define NO_STATEMENT STATEMENTS_MAX
#define ALL_NODES UINT32_MAX
#define SAME_WIN SECOND /* lines so close together tell of one event */

enum probe_kind {
    PROBE_CALM,
    PROBE_FAILOVER, /* the leader is isolated, and then healed */
    PROBE_KILL,     /* the leader is killed */
    PROBE_APART,    /* all nodes are isolated from the start */
    PROBE_ALONE,    /* all nodes but one are killed, so they refuse its connections */
    PROBE_COUNT
};

/* A set of statements. */
struct statements {
    uint64_t bits[STATEMENTS_MAX / 64];
};

static inline bool statements_have(const struct statements *s, unsigned number)
{
    return (s->bits[number / 64] >> number % 64 & 1) != 0;
}

static inline void statements_add(struct statements *s, unsigned number)
{
    s->bits[number / 64] |= UINT64_C(1) << number % 64;
}

static inline bool statements_overlap(const struct statements *a, const struct statements *b)
{
    uint64_t common = 0;
    for (size_t i = 0; i < sizeof a->bits / sizeof *a->bits; i++)
        common |= a->bits[i] & b->bits[i];
    return common != 0;
}

static inline bool statements_exist(const struct statements *s)
{
    return statements_overlap(s, s);
}

struct heard_line {
    struct heard_line *next;
    sim_ns at;
    node_id node;
    struct span text;     /* without colours */
    struct span coloured; /* as it was printed; empty if that is the same */
    struct role_words words;
    struct statements matches;
    unsigned tried; /* the number of statements that `matches` covers */
};

#define EACH_LINE(line, probe)                                                                     \
    for (const struct heard_line *line = (probe)->lines; (line) != NULL; (line) = (line)->next)

/* The probes in which the cluster loses its leader. */
#define EACH_LOSS(loss, p)                                                                         \
    for (const struct probe *loss = &(p)->of[PROBE_FAILOVER]; (loss) <= &(p)->of[PROBE_KILL];      \
         (loss)++)

/* A time of `length` or more means never. PROBE_CALM needs only the length. */
struct probe {
    sim_ns length;
    node_id isolated; /* the leader that is lost, or the node that is left alone */
    sim_ns isolated_at, healed_at;
    sim_ns restarted_at;

    struct heard_line *lines; /* in order */
    node_id hub;              /* all others talked only to it at the end; or NODE_NONE */
    sim_ns talks_from;        /* the first data between nodes; or SIM_FOREVER */
    struct server_notes notes;
};

/* What prints the lines of one shape, or all lines that have a plain text. */
struct statement {
    const char *text;                 /* NULL: it is a shape, whose words are about roles */
    const struct heard_line *example; /* NULL: no line has had the text */
    bool lacks_term;                  /* in any of its lines */
};

/* Which nodes win without their peers. */
enum quorum {
    QUORUM_NEEDED,        /* none */
    QUORUM_AFTER_FOUNDER, /* exactly one, and only at its start */
    QUORUM_UNCLEAR,       /* the same, but the log has never shown the win of another node */
    QUORUM_NOT_NEEDED
};

/* Set the first five members, and zero the others. */
struct probes {
    struct arena *arena;
    const struct commands *commands;
    const char *name; /* of the loaded program */
    struct progress *progress;
    uint64_t seed;
    struct probe of[PROBE_COUNT];
    struct distinct patterns; /* by the number of their statement */
    struct statement statements[STATEMENTS_MAX];
    struct statements given_leads, given_steps_down;
    enum quorum quorum;
};

/* Replaces a probe by a run with the times of `plan`. False: *failure says why. */
bool probes_run(struct probes *p, enum probe_kind kind, const struct probe *plan,
                struct failure *failure);
/* Returns the statement of a plain text. NO_STATEMENT: there are too many, or the arena has failed.
 */
unsigned probes_add_text(struct probes *p, struct span text);
void probes_free(struct probes *p);

/* Who has printed a statement in a part of a probe. */
struct printing {
    const struct heard_line *first, *last; /* NULL: nobody */
    uint32_t nodes;                        /* a bit for each */
    unsigned count;
};

static inline uint32_t node_bit(node_id node)
{
    return UINT32_C(1) << node;
}

struct printing printing_of(const struct probe *probe, unsigned statement, sim_ns from, sim_ns to,
                            uint32_t nodes);
/* Of all nodes: in the whole calm probe, or in another one until its heal. */
struct printing printing_in(const struct probes *p, enum probe_kind kind, unsigned statement);
/* Of the other nodes, while the leader was lost. */
struct printing printing_of_successors(const struct probe *loss, unsigned statement);
/* Whether another node has printed the line while the leader was lost. */
bool printing_follows_loss(const struct probe *loss, const struct heard_line *line);
/* Whether several nodes print it at the same time, as followers do: in the whole calm probe, or
 * while the leader was lost. */
bool printing_is_shared(const struct probes *p, const struct probe *probe, unsigned statement);
/* Whether it belongs to a loop, and not to a change of role. */
bool printing_repeats(struct printing printing);
/* Whether an isolated node prints the statement again and again, as a candidate does. */
bool printing_retries_alone(const struct probes *p, unsigned statement);

#endif
