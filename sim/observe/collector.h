/* The observer that gathers what metrics need: times with a leader, outages, split brains, recovery
 * and operations. */
#ifndef CONCLAVE_SIM_COLLECTOR_H
#define CONCLAVE_SIM_COLLECTOR_H

#include "sim/memory.h"
#include "sim/observe/elections.h"
#include "sim/observer.h"
#include "sim/result.h"
#include "sim/scenario.h"

struct collector;

/* NULL: out of memory. The scenario is borrowed. */
struct collector *collector_create(const struct sim_memory *memory,
                                   const struct scenario *scenario);
/* Must be called once, before the first reset. The observer of elections gets each record before
 * the collector, and says why an outage began. It is borrowed. */
void collector_ask(struct collector *c, const struct elections *elections);
void collector_reset(struct collector *c);
void collector_destroy(struct collector *c); /* NULL is fine */
struct observer collector_observer(struct collector *c);
/* A fault is about to begin or to end. This call costs less than a record. */
void collector_before_fault(struct collector *c, const struct world *w, sim_ns now);
/* A disk stall has just begun or ended. No record follows that. */
void collector_after_disk_stall(struct collector *c, const struct world *w);
/* Whether two leaders could commit at this moment. */
bool collector_has_overlap(const struct collector *c);
/* Whether a leader is usable at this moment, so that no outage is open. */
bool collector_has_usable_leader(const struct collector *c);
bool collector_out_of_memory(const struct collector *c);
/* Call this after on_end(), when `result` has all its rows. Returns every metric, in the order of
 * metric_infos. The collector owns them until the next reset. */
const struct metric_value *collector_metrics(struct collector *c, const struct run_result *result);
/* The table of outages, after on_end(). The collector owns it until the next reset. */
const struct outage_row *collector_outages(const struct collector *c, uint32_t *count);
/* The same for the periods with two effective leaders. */
const struct overlap_row *collector_overlaps(const struct collector *c, uint32_t *count);
/* The same for the stale writes. */
const struct stale_write_row *collector_stale_writes(const struct collector *c, uint32_t *count);

#endif
