/* Which row explains another one: the fault behind an election or an outage, and the election
 * behind a leadership. */
#ifndef CONCLAVE_STORE_LINKS_H
#define CONCLAVE_STORE_LINKS_H

#include "analysis/base/run_record.h"

/* These return the index of a fault's row plus 1, or 0. A record with causes knows the answer. For
 * other records, a fault must have the right effect, and must have come at the right time. Elections
 * and outages that only lost or late messages explain then have no fault. */
uint32_t link_election_to_fault(const struct run_record *record, uint32_t election);
uint32_t link_outage_to_fault(const struct run_record *record, uint32_t outage);

/* For each leadership, the number of the election that made its node the leader, or 0. A node that
 * goes on in a new term, or returns to its old one, keeps its election. Free the array. NULL: out of
 * memory. */
uint32_t *link_leaderships_to_elections(const struct run_record *record);

#endif
