/* Which outages, storms and elections of a run are near the faults of an entry. Omitting a fault
 * also changes who leads later, so what is not near may be an indirect effect. */
#ifndef CONCLAVE_EXPLAIN_RANKING_NEARNESS_H
#define CONCLAVE_EXPLAIN_RANKING_NEARNESS_H

#include "analysis/explain/ranking/ranking.h"

/* From the begin of the fault until time_scale_reach() after its end. */
struct sim_range influence_of(const struct run_record *record, uint32_t fault);

/* The outages of one kind that have not ended yet, in the order of time. */
struct outage_cursor {
    const struct run_record *record;
    uint32_t next, end;
};

/* Successive periods must not begin earlier. */
sim_ns downtime_within(struct outage_cursor *cursor, struct sim_range period);

/* Whether it is an entry of `hiccups`, and the run has stalls that left no row. */
bool entry_has_harmless_stalls(const struct run_record *record, uint32_t spec);
/* The member `near` of an entry of this ranking. */
struct cost nearness_of(const struct run_record *record, const struct ranked_entry *entry,
                        const struct ranking *ranking);

#endif
