/* How long a node waits for its leader, and whether it may become a candidate. An algorithm needs
 * this file only if it offers more than fixed or random timeouts. It keeps one `struct detector`
 * per node, reports events to it, and asks it for timeouts. All techniques are options, and off by
 * default:
 * - timeouts that adapt to the leader's heartbeats (phi_accrual.h, dynatune.h),
 * - a circuit breaker against election storms (circuit_breaker.h),
 * - shorter timeouts for nodes with a higher priority (priority_rank.h),
 * - longer timeouts for busy nodes (load.h).
 *
 * What an algorithm with terms calls on each event:
 *     heartbeat       detector_heard(&p, self, term, DETECTOR_HEARTBEAT);
 *                     node_set_timer(self, ELECTION, detector_draw(&p, self, range, role, leader));
 *     election timer  if (detector_held_back(&p, self) == 0) start_election(...);
 *     new term        detector_election(&p, self);      also for the node's own candidacy
 *     elected         detector_leader(&p, self); */
#ifndef CONCLAVE_ALGORITHMS_SHARED_DETECTOR_H
#define CONCLAVE_ALGORITHMS_SHARED_DETECTOR_H

#include "algorithms/shared/circuit_breaker.h"
#include "algorithms/shared/dynatune.h"
#include "algorithms/shared/load.h"
#include "algorithms/shared/phi_accrual.h"
#include "algorithms/shared/priority_rank.h"

/* ---- Options --------------------------------------------------------------------------------- */

enum detector_timeouts : uint32_t {
    DETECTOR_RANDOMIZED,
    DETECTOR_FIXED,
    DETECTOR_PHI,
    DETECTOR_DYNATUNE
};

struct detector_options {
    enum detector_timeouts timeouts;
    uint32_t estimated; /* 1: phi accrual. Algorithms with only two choices use this member */
    bool priority_timeouts;
    struct phi_options phi;
    struct dynatune_options dynatune;
    struct breaker_options breaker;
    struct load_options load;
};

/* Rows for an algorithm's table of options; `member_` is the struct detector_options in `type_`.
 * The option `timeouts` has one word for each kind of timeout that the algorithm offers, beginning
 * with the simple one. An algorithm may add DYNATUNE_OPTIONS, LOAD_OPTIONS and `priority_timeouts`.
 */
#define TIMEOUTS_OPTION(type_, index_, words_, default_, about_, source_)                          \
    {                                                                                              \
        .name = "timeouts", .type = FIELD_CHOICE, .offset = (uint32_t) offsetof(type_, index_),    \
        .default_text = default_, .about = about_, .source = source_, .choices = words_            \
    }
#define FIXED_OR_PHI_OPTION(type_, member_, about_)                                                \
    TIMEOUTS_OPTION(type_, member_.estimated, detector_fixed_or_phi, "fixed", about_,              \
                    "Hayashibara 2004")
#define RANDOMIZED_OR_PHI_OPTION(type_, member_, about_)                                           \
    TIMEOUTS_OPTION(type_, member_.estimated, detector_randomized_or_phi, "randomized", about_,    \
                    "Hayashibara 2004")
#define DETECTOR_OPTIONS(type_, member_)                                                           \
    PHI_OPTIONS(type_, member_.phi), BREAKER_OPTIONS(type_, member_.breaker)

extern const char *const detector_fixed_or_phi[], *const detector_randomized_or_phi[];
/* Words in the order of enum detector_timeouts, without Dynatune and with it. */
extern const char *const detector_timeouts[], *const detector_timeouts_and_dynatune[];

/* NULL if the options are valid; else what is wrong, with the option's name in *option. Algorithms
 * that offer Dynatune also call dynatune_check(). */
const char *detector_check(const struct detector_options *o, const char **option);

static inline bool detector_adapts(const struct detector_options *o)
{
    return o->estimated != 0 || o->timeouts >= DETECTOR_PHI;
}

/* How much these options can delay the next leader after the last fault, at most. `silence`: the
 * longest configured wait for a leader; an estimate may be ADAPTED_MAX times as long. `busy`: the
 * total time that busy nodes add to their waits. */
sim_ns detector_delay(const struct detector_options *o, sim_ns silence, sim_ns busy);

/* ---- State ----------------------------------------------------------------------------------- */

struct detector {
    const struct detector_options *options;
    struct phi_accrual *phi;         /* these three lie behind the algorithm's state; */
    struct dynatune *dynatune;       /* NULL: the option is off */
    struct circuit_breaker *breaker; /* NULL: the option is off */
    uint64_t whose;                  /* the leader whose heartbeats were measured */
    sim_ns least; /* the shortest estimate that is allowed: a leader's lease depends on it; or 0 */
    struct priority_rank rank; /* only for priority_timeouts */
};

/* How many bytes the algorithm must reserve behind its state. 0: no option needs any. */
size_t detector_size(const struct detector_options *o);
/* `rhythm`: the configured time between two heartbeats. `room`: detector_size() bytes, aligned for
 * sim_ns. The caller owns them. */
void detector_begin(struct detector *p, const struct detector_options *o, sim_ns rhythm,
                    void *room);
/* For `priority_timeouts`: node `id` waits for the same leader as this node. The node with the
 * higher priority waits for a shorter time. Call it once for each such node, and for this node. */
void detector_compete(struct detector *p, const struct node *self, node_id id);

/* ---- Events ---------------------------------------------------------------------------------- */

/* A sign that the leader is alive. */
enum detector_sign {
    DETECTOR_HEARTBEAT, /* a regular heartbeat: the time since the last one is a sample */
    DETECTOR_WORD,      /* another message, which does not change the times of the heartbeats */
    DETECTOR_RESTART    /* another message; the next heartbeat is due one interval after it */
};

/* An election has begun: this node is a candidate, or another node began a new term. */
static inline void detector_election(struct detector *p, const struct node *self)
{
    sim_assert(p->options != NULL);
    if (p->breaker != NULL)
        breaker_election(p->breaker, node_monotonic(self));
}

/* There is a leader: this node, or another. */
static inline void detector_leader(struct detector *p, const struct node *self)
{
    if (p->breaker != NULL)
        breaker_leader(p->breaker, node_monotonic(self));
}

/* A sign that the leader is alive, for the estimate only. `whose` is a number for the leader, such
 * as its term. If it changes, all earlier measurements are forgotten. */
void detector_measure(struct detector *p, const struct node *self, uint64_t whose,
                      enum detector_sign sign);

/* detector_leader() and detector_measure() together. */
static inline void detector_heard(struct detector *p, const struct node *self, uint64_t whose,
                                  enum detector_sign sign)
{
    detector_leader(p, self);
    if (p->phi != NULL || p->dynatune != NULL)
        detector_measure(p, self, whose, sign);
}

/* Dynatune's heartbeat `number` arrived, with the leader's latest round trip, or 0. Returns the
 * time between two heartbeats that this node wants from now on; 0: the configured one. */
sim_ns detector_tune(struct detector *p, uint32_t number, sim_ns round_trip);
/* Forgets all measurements: the leader is the same, but the connection is new. */
void detector_forget(struct detector *p);
/* From now on, the time between two heartbeats is `rhythm`. */
void detector_expect(struct detector *p, sim_ns rhythm);

/* ---- Timeouts -------------------------------------------------------------------------------- */

/* How long the leader may be silent before this node assumes that the leader has failed. That is
 * the estimate, but at most `longest`; or `configured` if there is no estimate. */
sim_ns detector_within(const struct detector *p, sim_ns configured, sim_ns longest);

static inline sim_ns detector_silence(const struct detector *p, sim_ns configured)
{
    sim_assert(configured > 0);
    if (p->phi == NULL && p->dynatune == NULL)
        return configured;
    return detector_within(p, configured, sim_times(configured, ADAPTED_MAX));
}

/* The same for timeouts from a range: while the leader's silence is shorter than this, no follower
 * assumes that the leader has failed. */
static inline sim_ns detector_least(const struct detector *p, struct sim_range range)
{
    sim_assert(range.min <= range.max);
    if (p->phi == NULL && p->dynatune == NULL)
        return range.min;
    return detector_within(p, range.min, sim_times(range.max, ADAPTED_MAX));
}

/* Draws an election timeout from the range; with `timeouts: fixed`, takes its minimum. For a
 * follower, the range first adapts to the options; estimates need a known leader. Candidates always
 * use the whole configured range, so that two of them soon have different timeouts. */
sim_ns detector_draw(const struct detector *p, struct node *self, struct sim_range range,
                     enum role role, node_id leader);

/* Call it before each candidacy. 0: the node may become a candidate; else: how long the circuit
 * breaker still holds it back. */
sim_ns detector_held_back(struct detector *p, const struct node *self);

#endif
