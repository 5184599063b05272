/* The stalls of one run of the estimate. A plain run has them as written. Long stalls are too rare
 * for that, so a run with extra stalls gets the long ones of many days, a few timeouts apart. */
#ifndef CONCLAVE_RATE_SOURCES_H
#define CONCLAVE_RATE_SOURCES_H

#include "analysis/rate/everyday.h"

struct run_sources {
    struct hiccup_source *all;
    uint32_t *origins; /* of each: its index in everyday.sources */
    uint32_t count;
    sim_ns duration; /* of the run */
    /* The extra stalls are the long ones of so many days. */
    double extra_days;
    uint64_t draws; /* of stalls, long or not, for these days */
    bool ends_with_one_time_stall;
    bool has_all_written; /* then the run's own time counts, too */
};

/* Recordings that stay in step begin at `phase`, so that the runs together cover them evenly. The
 * results of both functions live in the arena. */
struct run_sources sources_plain(const struct everyday *e, sim_ns duration, sim_ns phase,
                                 struct arena *arena);
/* The run gets shorter than `duration` if `draws_max` stalls have too few long ones. It also ends
 * after a long one-time stall. Each run of the scenario meets that with a fresh cluster, but one
 * that meets it repeatedly can become immune: etcd keeps its drawn timeouts until an election. */
struct run_sources sources_extra(const struct everyday *e, sim_ns duration, uint64_t seed,
                                 uint64_t draws_max, struct arena *arena);

/* Whether extra stalls help: there are long stalls, and they are rarer than the extra ones. */
bool sources_want_extra(const struct everyday *e);

#endif
