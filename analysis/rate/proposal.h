/* The proposal distribution of a run's episodes: the chance that each source gets each bias, and
 * when that begins. It is a mixture of a first guess and of what earlier rounds have learned. The
 * guess stays in it, so that learning cannot hide a cause (a defensive mixture, Hesterberg
 * 1995). */
#ifndef CONCLAVE_RATE_PROPOSAL_H
#define CONCLAVE_RATE_PROPOSAL_H

#include "analysis/rate/draw_log.h"

/* Sources share what is learned by the roles of their nodes: leader, other member, or service. */
constexpr unsigned SOURCE_ROLE_COUNT = 3;
constexpr unsigned FIRST_STALL_CLASS = SOURCE_ROLE_COUNT * SOURCE_ROLE_COUNT;
constexpr unsigned STALL_ENTRY_CLASSES = 8; /* further entries share these */
constexpr unsigned SOURCE_CLASS_COUNT = FIRST_STALL_CLASS + STALL_ENTRY_CLASSES * SOURCE_ROLE_COUNT;

/* A bias begins in the episode's first cell with this chance. Otherwise it waits for one more cell
 * with the second chance, again and again. */
constexpr double ONSET_AT_ONCE = 0.4;
constexpr double ONSET_WAITS = 5.0 / 6;

enum component : uint8_t { COMPONENT_GUESSED, COMPONENT_LEARNED, COMPONENT_COUNT };

/* The expected number of biases of each class and kind behind a false failover. */
struct bias_blame {
    float of[SOURCE_CLASS_COUNT][BIAS_KIND_COUNT];
};

/* The first false failover of an episode, or of a quiet time of the nominal run. */
struct hit {
    double weight; /* of it, and of those that follow before the cluster is calm */
    struct election_suspect suspect;
    struct bias_blame blame;
};

/* All zero: nothing is learned yet. */
struct bias_learning {
    bool has_hits;
    struct bias_blame blame;
};

struct proposed_source {
    struct draw_source *source;
    unsigned class;
    uint32_t kinds;       /* that it can get */
    uint32_t short_kinds; /* those of them whose stalls hardly ever matter */
    double chance[COMPONENT_COUNT][BIAS_KIND_COUNT];
    double unbiased[COMPONENT_COUNT]; /* the chance of no bias */
};

struct proposal {
    struct proposed_source *sources;
    size_t count; /* 0: nothing can have a bias */
    double share[COMPONENT_COUNT];
    double all_unbiased[COMPONENT_COUNT];
};

/* For the sources that are in use now, under this leader. It lives in the log's arena. */
struct proposal proposal_of(struct draw_log *log, node_id leader,
                            const struct bias_learning *learning);
/* Gives at least one source a bias for an episode that begins now. */
void proposal_draw(const struct proposal *p, struct draw_log *log, sim_ns now);

/* Moves the chances towards the biases behind a round's hits, as the cross-entropy method does. */
void learning_update(struct bias_learning *learning, const struct hit *const *hits, size_t count);

#endif
