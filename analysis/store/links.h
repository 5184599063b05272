/* Finds the fault behind an election or an outage, for their columns `fault`. */
#ifndef CONCLAVE_STORE_LINKS_H
#define CONCLAVE_STORE_LINKS_H

#include "analysis/record/run_record.h"

/* These return the index of a fault's row plus 1, or 0. A record with causes knows the answer. For
 * other records, a fault must have the right effect, and must have come at the right time. What
 * only lost or late messages explain then has no fault. */
uint32_t link_election_to_fault(const struct run_record *record, uint32_t election);
uint32_t link_outage_to_fault(const struct run_record *record, uint32_t outage);

#endif
