/* What a run depends on besides its scenario and seed, as JSON for the table `origin`. */
#ifndef CONCLAVE_STORE_INPUTS_H
#define CONCLAVE_STORE_INPUTS_H

#include "scenarios/language/text/arena.h"
#include "sim/scenario.h"

/* The files of samples, and the plug-ins.
 * For example {"latencies":"3a7bd3e2360a3d29","plug-in lowest":"9c56cc51b374c3ba"}. A sample
 * file is named by its path in the scenario, and a plug-in by its algorithm, so that the folders on
 * a machine do not matter. A text of builder.h. */
const char *inputs_text(struct arena *arena, const struct scenario *scenario);

/* All options of the algorithm, defaults included, and the system's own words.
 * For example {"raft.pre_vote":"false","raft.election_timeout":"150ms..300ms"}. The values are as a
 * scenario would say them. A node with an option of its own adds an entry like
 * "n4.raft.election_timeout". If a system calls a leader a primary, "terms.leader" says so.
 * A text of builder.h. */
const char *settings_text(struct arena *arena, const struct scenario *scenario);

#endif
