/* The books of a real client: a program that writes numbered values to the cluster, and reads them
 * back. It takes the place of the workload.
 *
 * The client is the node scenario_client(). No fault selects it or cuts its links. Halfway through
 * `settle` it gets ADMIN_STOP, which tells it to read. That is late on purpose: just after the
 * faults, an old leader still has writes that it is about to lose. */
#ifndef CONCLAVE_SIM_CLIENT_H
#define CONCLAVE_SIM_CLIENT_H

#include "sim/result.h"

struct world;

/* What the client tells, during one of its callbacks. */
enum client_news { CLIENT_TRIED, CLIENT_ACKNOWLEDGED, CLIENT_FOUND, CLIENT_DONE, CLIENT_ENDED };
struct client_word {
    enum client_news news;
    uint64_t number; /* of the write */
    node_id node;    /* that acknowledged it; NODE_NONE: the client does not say */
    bool has_term;
    uint64_t term;
};

/* Returns NULL, or the rule that the client has broken. */
const char *client_tell(struct world *w, const struct client_word *word);

/* Whether it has told CLIENT_DONE. */
bool client_is_done(const struct world *w);

/* A `found` line of the wrong form has this number. True: the client is reading, and the number is
 * that of an acknowledged write which it has not found so far. */
bool client_may_have_found(struct world *w, uint64_t number);
/* Whether it is done, and such a write is still missing. Then no write counts as lost. */
bool client_is_garbled(const struct world *w);

/* ---- For the world --------------------------------------------------------------------------- */

struct client_books;

/* All of these are fine without a client. client_create() is false when memory is out. */
bool client_create(struct world *w);
void client_reset(struct world *w);
void client_destroy(struct world *w);
void client_settle(struct world *w);
/* Adds the writes, the losses and the report to the result. */
void client_put_result(const struct world *w, struct run_result *r);

/* Whether a write was acknowledged, or was tried, within these times. They need a client. */
bool client_was_acknowledged(const struct world *w, sim_ns from, sim_ns until);
bool client_has_tried(const struct world *w, sim_ns from, sim_ns until);

/* The handler of EVENT_READ_BACK. */
void client_ask_to_read(struct world *w);

#endif
