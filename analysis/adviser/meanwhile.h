/* A setting can hide a problem by keeping the leader, while no election could succeed. So a fix
 * must also hold if the leader crashes during a fault that degrades the network or the disks. */
#ifndef CONCLAVE_ADVISER_MEANWHILE_H
#define CONCLAVE_ADVISER_MEANWHILE_H

#include "scenarios/language/text/arena.h"
#include "sim/scenario.h"

/* The times assume that the fault begins at its earliest time, and has its greatest length. */
struct meanwhile_crash {
    sim_ns at, length; /* the leader is down until the fault ends */
    uint32_t fault;    /* the longest such entry of `faults` */
    sim_ns fault_at;
};

/* False if the scenario has no such fault that lasts long, or if too few members would be left
 * that can still communicate in both directions. */
bool meanwhile_crash_of(const struct scenario *scenario, struct meanwhile_crash *crash);

/* The scenario with the crash, up to the end of the fault. Of the other faults, it keeps only those
 * that leave all members working. The caller owns it, and it borrows from `source` and the arena.
 * For NULL, see change_apply(). */
struct scenario *meanwhile_scenario(const struct scenario *source,
                                    const struct meanwhile_crash *crash, struct arena *arena);

#endif
