/* Finds the fault behind an election or an outage, for their columns `fault`. */
#ifndef CONCLAVE_RECORD_FAULT_LINKS_H
#define CONCLAVE_RECORD_FAULT_LINKS_H

#include "analysis/record/run_record.h"

/* These return the index of a fault's row plus 1, or 0. A record with causes knows the answer. For
 * other records, a fault must have the right effect, and must have come at the right time. What
 * only lost or late messages explain then has no fault. */
uint32_t link_election_to_fault(const struct run_record *record, uint32_t election);
uint32_t link_outage_to_fault(const struct run_record *record, uint32_t outage);

/* The election's trigger in a text, which is more exact than the stored one: "watchdog" for a crash
 * that was its kill; for a `partition` that cut no link, the kind of its fault, such as "busy", or
 * else "unreachable". */
const char *link_trigger_name(const struct run_record *record, const struct election_row *e);

#endif
