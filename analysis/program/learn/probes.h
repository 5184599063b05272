/* The runs from which the log of a program is learned, and the lines about roles in them. */
#ifndef CONCLAVE_LEARN_PROBES_H
#define CONCLAVE_LEARN_PROBES_H

#include "analysis/base/distinct.h"
#include "analysis/base/progress.h"
#include "analysis/problems/server_notes.h"
#include "analysis/program/learn/shape.h"

#define STATEMENTS_MAX 256u

enum probe_kind {
    PROBE_CALM,
    PROBE_FAILOVER, /* the leader is isolated, and then healed */
    PROBE_APART,    /* all nodes are isolated from the start */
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

struct heard_line {
    struct heard_line *next;
    sim_ns at;
    node_id node;
    struct span text;
    struct role_words words;
    struct statements matches;
    unsigned tried; /* the number of statements that `matches` covers */
};

struct probe {
    sim_ns length;
    node_id isolated; /* these four are of PROBE_FAILOVER */
    sim_ns isolated_at, healed_at;
    sim_ns restarted_at;      /* of the isolated node; `length`: never */
    struct heard_line *lines; /* those that have words about roles, in order */
    node_id hub;              /* all others talked only to it at the end; or NODE_NONE */
    struct server_notes notes;
};

/* Set the first four members, and zero the others. */
struct probes {
    struct arena *arena;
    const struct commands *commands;
    const char *name; /* of the loaded program */
    struct progress *progress;
    struct probe of[PROBE_COUNT];
    /* A statement is what prints lines of one shape. */
    struct distinct patterns;
    const struct heard_line *examples[STATEMENTS_MAX];
};

/* Replaces a probe by a run with the times of `plan`. False: *failure says why. */
bool probes_run(struct probes *p, enum probe_kind kind, const struct probe *plan,
                struct failure *failure);
void probes_free(struct probes *p);

#endif
