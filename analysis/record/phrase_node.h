/* Nodes and instants of a run in output. "n3" names a member, and "s1" a service. */
#ifndef CONCLAVE_RECORD_PHRASE_NODE_H
#define CONCLAVE_RECORD_PHRASE_NODE_H

#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "sim/scenario.h"

/* "-" for NODE_NONE. */
struct phrase phrase_node(const struct scenario *scenario, node_id id);
/* null for NODE_NONE. */
void json_node(struct json *j, const char *key, const struct scenario *scenario, node_id id);
/* In nanoseconds; null for TIME_NONE. */
void json_instant(struct json *j, const char *key, sim_ns time);
/* The name of a group_leader_row's group: "eu", or "region 2" if it has none. */
struct phrase phrase_group(const struct scenario *s, uint32_t group);

#endif
