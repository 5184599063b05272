/* A member: it waits for the lock, or holds it and leads. */
#ifndef CONCLAVE_ALGORITHMS_LOCK_CLIENT_H
#define CONCLAVE_ALGORITHMS_LOCK_CLIENT_H

#include "algorithms/lock/incident.h"
#include "algorithms/lock/lock.h"

struct lock_client {
    const struct lock_config *config;
    struct node_view view;
    struct lock_incident incident;
    uint64_t owner;
    sim_ns confirmed;  /* when it sent its last successful request */
    sim_ns asks_since; /* when it sent the first Acquire that is still open; or SIM_FOREVER */
    node_id server;
    node_id refused_for; /* the holder that the last refusal named */
    bool its_lock_expires;
    bool was_refused; /* the store has refused it the lock, and has been answering since */
    bool unanswered;
    bool redirected;   /* once for each attempt, so that servers cannot send it in circles */
    bool disconnected; /* the connection that held its lock has closed */
    bool is_asked;     /* by the fault `campaign` */
    bool exiting;
};

void lock_client_start(struct lock_client *c, struct node *self, const struct lock_config *config);
void lock_client_on_message(struct lock_client *c, struct node *self, const struct message *m);
void lock_client_on_timer(struct lock_client *c, struct node *self, enum lock_timer timer);
void lock_client_on_disconnect(struct lock_client *c, struct node *self, node_id peer);
void lock_client_campaign(struct lock_client *c, struct node *self);
/* A holder releases the lock before it exits. */
void lock_client_stop(struct lock_client *c, struct node *self);
/* As `obstacle` in sim/words.h. */
const char *lock_client_obstacle(const struct lock_client *c, const struct node *self);

#endif
