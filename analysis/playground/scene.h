/* Records a run for a moving picture: messages, votes, writes, the servers' states, cut links. */
#ifndef CONCLAVE_PLAYGROUND_SCENE_H
#define CONCLAVE_PLAYGROUND_SCENE_H

#include "sim/observer.h"

/* The page reads these rows as bytes, so a change here needs one in page/scene.ts and
 * page/engine.ts. Times are in nanoseconds, and exact for the first 100 days. */
struct scene_flight { /* of a message to another node */
    double sent, end; /* INFINITY: the message never arrives */
    uint32_t from, to, kind, is_lost;
};
static_assert(sizeof(struct scene_flight) == 32, "the page knows this size");

struct scene_vote {
    double at;
    uint32_t voter, candidate, term, unused;
};
static_assert(sizeof(struct scene_vote) == 24, "the page knows this size");

struct scene_write { /* of the workload, when the guard has accepted or refused it */
    double at;
    uint32_t node;
    uint16_t is_accepted, is_stale; /* stale: accepted, although a newer leader exists */
};
static_assert(sizeof(struct scene_write) == 16, "the page knows this size");

/* Why a leader is not usable, by the rules of the metric `availability`. */
enum scene_obstacle {
    SCENE_USABLE,
    SCENE_NO_MAJORITY,
    SCENE_NO_QUORUM,
    SCENE_NO_STORE,
    SCENE_UNHEALTHY,
    SCENE_WARM_UP, /* see enum work_state */
    SCENE_HANG,
    SCENE_WIND_DOWN,
    SCENE_PARTITIONED /* from most members, although the algorithm needs no quorum */
};

#define SCENE_NO_TIMER 255u
/* In the committed set of members. FIXED: the members cannot change. */
enum scene_standing { SCENE_FIXED, SCENE_VOTER, SCENE_LEARNER, SCENE_SPARE, SCENE_REMOVED };

struct scene_state { /* of a node from `at` on */
    double at;
    double armed, due; /* of its next timer, in true time */
    uint32_t node, leader, term;
    uint8_t role, is_running, is_paused, timer; /* or SCENE_NO_TIMER */
    double lease_until;                         /* as the node sees it, in true time; 0: no lease */
    uint32_t obstacle;
    uint16_t serves, standing; /* serves: clients take the node for a leader */
};
static_assert(sizeof(struct scene_state) == 56, "the page knows this size");

struct scene_link { /* of the messages from one node to another, from `at` on */
    double at;
    uint32_t from, to, is_cut, is_held;
};
static_assert(sizeof(struct scene_link) == 24, "the page knows this size");

#define SCENE_TIMES_MAX 1000000u /* later records are not kept */
#define SCENE_NO_FLIGHT UINT32_MAX
#define SCENE_LINK_NODES_MAX 40u /* a larger cluster has no links in the picture */

struct scene {
    double *times;      /* of all records */
    uint32_t *sendings; /* for each record: the number of its flight, or SCENE_NO_FLIGHT */
    struct scene_flight *flights;
    struct scene_vote *votes;
    struct scene_write *writes;
    struct scene_state *states;
    struct scene_link *links;
    uint32_t time_count, sending_count, flight_count, vote_count, write_count;
    uint32_t state_count, link_count;
    uint32_t total;              /* members and services */
    struct scene_state *present; /* of each node */
    struct scene_link *joined;   /* of each pair of nodes; or NULL in a large cluster */
    sim_ns last_at, complete_until;
    node_id last_node;
    bool reach_changed; /* the last record may have changed what other nodes reach */
    bool links_changed, is_full;
};

/* Prepares *s, all zero before, for a cluster with `total` nodes. scene_clear() frees it. */
void scene_init(struct scene *s, uint32_t total);
void scene_clear(struct scene *s);
/* *s must outlive the observer. */
struct observer scene_observer(struct scene *s);

#endif
