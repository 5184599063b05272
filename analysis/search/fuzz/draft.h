/* A scenario while a strategy draws it. All times of this module are in thousandths of the
 * target's election timeout, unless they have the type sim_ns. */
#ifndef CONCLAVE_SEARCH_FUZZ_DRAFT_H
#define CONCLAVE_SEARCH_FUZZ_DRAFT_H

#include "analysis/base/phrase.h"
#include "analysis/search/fuzz/target.h"

#define TIMEOUTS 1000                      /* as in `30 * TIMEOUTS` */
#define DRAFT_EVENTS_MAX UINT64_C(5000000) /* of one run */
/* A storm of messages that grows without bound fills this long before it reaches the limit of
 * events. Other runs need a small part of it. */
#define DRAFT_MEMORY_MAX (UINT64_C(16) << 20)

struct span {
    uint32_t min, max;
};

/* A line of a table of faults, without its times. */
struct move {
    const char *text; /* "crash: leader" */
    uint32_t weight;
    uint32_t needs; /* set of enum ability */
    enum move_kind {
        MOVE_LASTS,
        MOVE_IS_INSTANT,
        MOVE_RESTARTS_ONE, /* it lasts, and a process starts at its end */
        MOVE_RESTARTS_MANY,
        MOVE_RESTARTS_SERVICE
    } kind;
};

struct draft {
    const struct target *target;
    struct rng rng;
    FILE *faults; /* takes the entries of `faults` */

    /* draft_scenario() draws these, and a strategy may change them. */
    uint32_t nodes, spares;
    uint32_t length; /* the time with faults, after the start */
    struct phrase latency, sync;
    bool duplicates;
    uint32_t write_interval; /* 0: no writes */

    sim_ns settle;
    bool heals_core;
    bool skews_clocks;
    bool expects_leader; /* all faults that remain are among those that the code survives */
};

struct strategy;
/* Draws the scenario of this number: the same for the same target, seed and number. */
const char *draft_scenario(struct arena *arena, const struct target *target,
                           const struct strategy *strategy, uint64_t seed, uint64_t number);

/* The longest time of a message or a write, without hardships. */
sim_ns draft_usual_delay(const struct target *t);
/* Writes `clock` for a program, so that its nodes start at different times of day. Otherwise a
 * generator that is seeded from the time would give all nodes the same timeouts. */
void draft_write_stagger(FILE *out, const struct target *t);

/* ---- For strategies -------------------------------------------------------------------------- */

uint32_t draft_below(struct draft *d, uint32_t bound);
bool draft_one_in(struct draft *d, uint32_t count);
#define DRAFT_PICK(d, array) ((array)[draft_below(d, sizeof(array) / sizeof *(array))])
/* One of the moves that the target allows, by weight. There must be one. */
const struct move *draft_move(struct draft *d, const struct move *table, size_t count);
#define DRAFT_MOVE(d, moves) draft_move(d, moves, sizeof(moves) / sizeof *(moves))
/* Any fault that the target obeys and claims to survive. */
const struct move *draft_any_move(struct draft *d);
/* From a restart that no peer notices to several timeouts. */
struct span draft_any_length(struct draft *d);
#define SPAN_INSTANT ((struct span){5, 30})

/* As a scenario writes them: "150ms", "90ms..300ms". */
struct phrase draft_duration(sim_ns time);
struct phrase draft_scaled(const struct draft *d, uint32_t time);
struct phrase draft_span(const struct draft *d, struct span span);

/* Adds an entry to `faults`. The text has no braces. */
void draft_fault(struct draft *d, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Adds the move with `time`, such as "at: 1s", and with `for` unless it is instant. */
void draft_add(struct draft *d, const char *time, const struct move *move, struct span length);
/* Adds a recurring fault. Restarts become rarer if they cost much; a short run then has one. */
void draft_repeat(struct draft *d, const struct move *move, struct span gap, struct span length);
/* Adds so many recurring faults of any kind, each with its own rhythm. */
void draft_rhythms(struct draft *d, uint32_t count);
/* In some runs, makes disks slow, and messages late or lost. */
void draft_hardships(struct draft *d);

#endif
