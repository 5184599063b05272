/* The store of a program: its nodes, which replicate the keys as those of `lease` replicate their
 * record, and the way in which a member reaches them. Failures go to the present hosting. */
#ifndef CONCLAVE_PROGRAM_STORE_H
#define CONCLAVE_PROGRAM_STORE_H

#include "algorithms/shared/object_store.h"
#include "analysis/program/store/keys.h"

enum store_message {
    STORE_REQUEST,
    STORE_REPLY,
    STORE_VOTE_REQUEST,
    STORE_VOTE,
    STORE_APPEND,
    STORE_APPEND_RESPONSE,
    STORE_MESSAGE_COUNT
};
extern const struct message_kind store_messages[STORE_MESSAGE_COUNT];

/* The timers of a member come first. */
enum program_timer { TIMER_WAKE_UP, TIMER_ROLE_END, TIMER_STORE_ELECTION, TIMER_STORE_HEARTBEAT };

struct store_durable {
    struct keys keys;
    struct replica_ballot ballot;
};

struct store_node {
    struct object_store shared; /* comes first */
    struct store_durable durable;
};

void store_start(struct store_node *s, struct node *self, const struct program_config *config,
                 const void *durable);
void store_on_message(struct store_node *s, struct node *self, const struct message *message);
void store_on_timer(struct store_node *s, struct node *self, unsigned timer);

/* A member stays with a node of the store as long as that node answers. */
struct store_client {
    uint32_t life;   /* tells the replies to this life from those to earlier ones */
    uint32_t server; /* the number of the node to ask, from 0 */
    bool waits;      /* for a reply, since `asked_at` */
    sim_ns asked_at;
};

/* Sends an item of `requests`. False: h->failure says why. */
bool store_ask(struct hosting *h, struct store_client *c, struct node *self,
               struct json_span request);
/* Takes a STORE_REPLY. False: it is for an earlier life. */
bool store_take_reply(struct store_client *c, const struct node *self, const struct message *reply);
/* The connection to a node of the store has closed. False: the member does not use that node. */
bool store_lose_connection(struct store_client *c, const struct node *self, node_id peer);

#endif
