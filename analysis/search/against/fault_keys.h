/* The keys that say what happens to the cluster, and for how long. `hiccups`, like the network,
 * describe its machines, so a change of them can be a regression. */
#ifndef CONCLAVE_SEARCH_AGAINST_FAULT_KEYS_H
#define CONCLAVE_SEARCH_AGAINST_FAULT_KEYS_H

struct fault_key {
    const char *name;
    bool injects; /* otherwise it only limits the faults, or the run */
};

/* The row of the key in which a setting such as `faults.0.at` lies; or NULL. */
const struct fault_key *fault_key_of(const char *setting);

#endif
