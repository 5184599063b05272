/* The keys of the store that a program can ask for, and the operations on them. A table of keys
 * never changes: an operation makes a new one. So disks and messages need only point to it. */
#ifndef CONCLAVE_PROGRAM_KEYS_H
#define CONCLAVE_PROGRAM_KEYS_H

#include "analysis/program/process/hosting.h"

/* All zero is an empty store. */
struct keys {
    uint64_t version;       /* the number of writes so far */
    struct json_span table; /* not JSON; it lives until the run ends */
};

enum key_operation {
    KEY_GET,
    KEY_SET,
    KEY_SET_IF_ABSENT,
    KEY_COMPARE_AND_SWAP,
    KEY_DELETE,
    KEY_DELETE_IF_EQUAL
};

/* An item of `requests`. */
struct key_request {
    uint64_t id;
    enum key_operation operation;
    struct json_span key, value;
    struct json_span expect; /* no value: `version` is the condition */
    uint64_t version;
    sim_ns ttl; /* or SIM_FOREVER */
};

bool keys_read_request(struct json_span object, struct key_request *r, struct failure *failure);

/* The functions below run on a node of the store, and use its clock. False: h->failure says why. */

/* Drops the keys that have expired. Each of them counts as a write. */
bool keys_expire(struct hosting *h, const struct node *self, struct keys *keys);
/* Drops the keys that have expired, and carries out the request of `client`. *reply is the body of
 * the answer. The request's texts must live until the run ends. */
bool keys_apply(struct hosting *h, const struct node *self, struct keys *keys, node_id client,
                const struct key_request *r, struct json_span *reply);
/* Gives each key its whole time again. A new leader of the store cannot know how much is left. */
bool keys_restart_times(struct hosting *h, const struct node *self, struct keys *keys);

#endif
