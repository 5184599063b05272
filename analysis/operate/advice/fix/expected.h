/* Tells which problems of a run are expected, given its faults. */
#ifndef CONCLAVE_ADVICE_FIX_EXPECTED_H
#define CONCLAVE_ADVICE_FIX_EXPECTED_H

#include "analysis/record/run_record.h"

/* The number of leader changes that are normal in this run: one for each crash, stop or transfer of
 * the leader, and one for each other fault that is longer than `longest_timeout` and costs the
 * cluster its leader. A preferred member may also take over after the start, and after one or two
 * such faults. */
uint32_t expected_leader_changes(const struct run_record *record, sim_ns longest_timeout);

/* A restart began before another one was over, and the cluster was down until one of them ended. */
struct restart_overlap {
    node_id first, second;
    sim_ns at; /* 0: the run has no such overlap */
};
struct restart_overlap restart_overlap_of(const struct run_record *record);

#endif
