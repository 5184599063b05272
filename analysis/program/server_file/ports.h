/* Many programs are written to run all nodes on one machine, each on its own port of localhost. If
 * localhost is shared, a port that exactly one node has bound in this run leads to that node,
 * through the simulated network. */
#ifndef CONCLAVE_PROGRAM_PORTS_H
#define CONCLAVE_PROGRAM_PORTS_H

#include "analysis/base/distinct.h"
#include "analysis/base/json_span.h"
#include "sim/algorithm.h"

struct hosting;

enum localhost {
    /* The k-th port that only one member has is shared once another member has k such ports, too.
     * Until then, it may be one that all will bind, and a script that looks for its own server must
     * not reach an earlier node. */
    LOCALHOST_AUTO,
    LOCALHOST_SHARED,
    LOCALHOST_PRIVATE
};

/* Zeroed at the start of a run. */
struct ports {
    struct distinct owners; /* by the kernel's number for an address and a port */
    uint32_t version;
};

/* Takes the value of `bound`, if the present answer has one. False: h->failure says why. */
bool ports_note_bound(struct hosting *h, struct json_span bound);
/* Whether any node has bound this port of localhost. */
bool ports_have(const struct ports *p, uint32_t port);
/* The first port of localhost that several nodes have bound; or 0. */
uint32_t ports_bound_by_several(const struct ports *p);
/* Adds the key `ports` to h->event, unless the node's kernel knows them. */
void ports_tell(struct hosting *h, node_id node, bool is_start);

#endif
