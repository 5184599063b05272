/* What a run depends on besides its scenario and seed, as JSON for the table `origin`. */
#ifndef CONCLAVE_STORE_INPUTS_H
#define CONCLAVE_STORE_INPUTS_H

#include "scenarios/language/text/arena.h"
#include "sim/scenario.h"

#define INPUTS_PLUG_IN "plug-in "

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

/* The same inputs as lines "path=digest", for the functions below. */
const char *inputs_lines(struct arena *arena, const struct scenario *scenario);
/* SQL for such lines, from the text of inputs_text(). NULL if it has none. */
#define INPUTS_LINES_SQL(json)                                                                     \
    "(SELECT group_concat(key || '=' || value, char(10)) FROM (SELECT key,"                        \
    " substr(value, 1, 8) AS value FROM json_each(" json ") ORDER BY key, id))"

/* The one test for "same inputs", for every way to add runs to a database and to read them. Returns
 * the name of an input in `lines` that `known` has only with other digests; or NULL. An input that
 * one side lacks is no change, because variants and seeds can read different files. */
const char *inputs_changed(struct arena *arena, const char *known, const char *lines);
/* `known`, and the lines that it lacks. It is `known` itself if there are none. */
const char *inputs_join(struct arena *arena, const char *known, const char *lines);

#endif
