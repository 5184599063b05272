/* Watches how the members of one run reach each other: which names, ports and peers they do not
 * find, and how long they wait for a silent peer. The simulated kernel reports all that. */
#ifndef CONCLAVE_PROGRAM_PEERS_H
#define CONCLAVE_PROGRAM_PEERS_H

#include "analysis/base/json_span.h"
#include "analysis/program/protocol/bytes.h"
#include "analysis/program/server_file/conduct.h"

#define PEERS_PORTS_MAX 64u

struct span;

/* Zeroed at the start of a run. */
struct peers {
    struct peer_wait ended_wait, open_waits[CONDUCT_NODES_MAX];
    struct missed_port {
        uint32_t port;
        node_id node;
    } missed_ports[PEERS_PORTS_MAX];
    uint32_t missed_port_count;
    char unknown_name[SERVER_NAME_SIZE];    /* the likeliest one of a member; or "" */
    char unknown_address[SERVER_NAME_SIZE]; /* or "" */
    char log_files[CONDUCT_NODES_MAX][SERVER_NAME_SIZE];
    char second_file[SERVER_NAME_SIZE];
    node_id asker, reader; /* of that name, and of the terminal */
    bool reads_terminal;
};

/* Takes a line of the present node. */
void peers_watch_line(struct hosting *h, struct span line);
/* Takes the values of `waited` and `waits`, which can be absent. False: h->failure says why. */
bool peers_note_waits(struct hosting *h, struct json_span waited, struct json_span waits);
enum server_obstacle peers_obstacle(const struct hosting *h);
/* Writes what the kernel has seen, and what helps, as sentences. */
void peers_explain(const struct hosting *h, enum server_obstacle obstacle, struct bytes *out);
/* At the end of the run: fills the members of the notes that are about peers. */
void peers_judge(const struct hosting *h, struct server_notes *notes);

#endif
