/* The fields of a message as text, for traces and timelines. A message of an algorithm in C is a
 * struct. A message of a program (--program) is JSON. */
#ifndef CONCLAVE_RECORD_MESSAGE_FIELDS_H
#define CONCLAVE_RECORD_MESSAGE_FIELDS_H

#include "analysis/base/json_span.h"
#include "sim/scenario.h"

/* What the simulator carries in place of the JSON. The texts live until the run ends. */
struct json_message {
    uint64_t digest;         /* of `body`, for the trace hash */
    struct json_span body;   /* `at` NULL: a copy; both texts follow this struct */
    struct json_span stored; /* what the sender stored in the same event; or no value */
};
extern const struct field json_message_fields[1];

/* For observers that keep a message beyond the run: the size of a copy, and the copy. */
size_t message_copy_size(const struct message_kind *kind, const void *body);
void message_copy(void *into, const struct message_kind *kind, const void *body);

/* The value of a key of a server's packet, such as "bytes"; or no value. */
struct json_span message_packet_field(const void *body, const char *name);
/* Whether the body is a packet with data, and so no mere handshake or acknowledgement. */
bool message_has_data(const struct message_kind *kind, const void *body);

/* Set the first four members and zero the others. Remarks are left out. */
struct message_fields {
    const struct scenario *scenario;
    const struct message_kind *kind;
    const void *body; /* NULL: no fields */
    bool with_stored; /* adds the field "sender stored" */
    char name[64], value[1024];
    uint32_t index;
    struct json_span item;
};
/* Sets `name` and `value`, which are the user's text. False: there are no more fields. */
bool message_fields_next(struct message_fields *f);

#endif
