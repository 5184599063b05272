/* The data that the nodes of a server have sent each other, without handshakes, acknowledgements
 * and headers. */
#ifndef CONCLAVE_EXPLAIN_HISTORY_PACKETS_H
#define CONCLAVE_EXPLAIN_HISTORY_PACKETS_H

#include "analysis/runner/run_one.h"

#define PACKET_TEXT_SIZE 200u

/* Zeroed memory has none. */
struct packets {
    struct packet_data {
        uint64_t record;     /* the number of its arrival */
        uint64_t connection; /* with the two nodes, it tells which packets belong together */
        node_id from, to;
        bool lacks_body;             /* it has only the head of an HTTP message */
        char text[PACKET_TEXT_SIZE]; /* such as `POST /vote {"term": 3}`; printable */
    } * list;
    size_t count;
    sim_ns until;
};

/* Repeats the run, and keeps the latest packets up to a time. False: *failure says why. */
bool packets_find(struct packets *p, const struct run_record *record, sim_ns until,
                  struct failure *failure);
/* The data of the message that this record has brought, or a part of which; or NULL. */
const char *packets_text(const struct packets *p, const struct record *arrival);
void packets_free(struct packets *p);

#endif
