/* The observer that writes the tables of elections and leaderships. */
#ifndef CONCLAVE_SIM_ELECTIONS_H
#define CONCLAVE_SIM_ELECTIONS_H

#include "sim/memory.h"
#include "sim/observer.h"
#include "sim/result.h"
#include "sim/scenario.h"

struct elections;

/* Returns NULL when memory is out. The scenario is borrowed. */
struct elections *elections_create(const struct sim_memory *memory,
                                   const struct scenario *scenario);
void elections_reset(struct elections *e);
void elections_destroy(struct elections *e); /* NULL is fine */
struct observer elections_observer(struct elections *e);
/* Whether the start of the cluster is not over, and several members lead. */
bool elections_start_is_contested(const struct elections *e);
/* Whether a row is missing because memory was out. */
bool elections_out_of_memory(const struct elections *e);
/* The rows, after on_end(). The observer owns them until the next reset. */
const struct election_row *elections_rows(const struct elections *e, uint32_t *count);
const struct leadership_row *elections_leaderships(const struct elections *e, uint32_t *count);
/* Sets the elections, rounds, storms and comebacks of the result. */
void elections_put_result(struct elections *e, struct run_result *r);
/* Whether a leader needs neither votes nor a store, as in Bully and VRRP. */
bool elections_are_without_votes(const struct elections *e);
/* When the newest leader was lost, if there has been no candidate since; or TIME_NONE. A
 * healthy leader that gave up does not count, because the election after that is spurious. */
sim_ns elections_vacant_since(const struct elections *e);
/* The reason why this record cost the cluster its usable leader. The observer must have got the
 * record before. */
enum outage_cause elections_outage_cause(const struct elections *e, const struct record *r);

#endif
