/* A server file: it tells how to start an unchanged program as each node, and which lines of its
 * output show its role. analysis/manual/program-servers.md describes it. */
#ifndef CONCLAVE_PROGRAM_SERVER_H
#define CONCLAVE_PROGRAM_SERVER_H

#include "analysis/program/protocol/hello.h"
#include "analysis/program/server_file/lines.h"
#include "analysis/program/server_file/ports.h"
#include "sim/scenario.h"

/* What each process of a server writes first. */
#define SERVER_FIRST_LINE "{\"protocol\":1,\"server\":true}"

/* For those who give --program something else than it takes. */
#define SERVER_NODE_HINT                                                                           \
    "for ordinary programs, give each node's command: conclave fuzz --node 'python3 server.py "    \
    "{1..3}'"

/* The members, the services, the client, the command `setup`, or one node of `overrides`. */
struct server_part {
    const char *path;      /* of the executable file; NULL: no such part */
    char *const *launcher; /* the words that start it, if it is native */
    const char *user;      /* the pretended one; NULL: the real one */
    const struct yaml *command, *environment, *files, *hostname,
        *first_files; /* only the first is never NULL */
    bool is_native;   /* it runs under the simulated kernel of native/; else gobuild has built it */
    sim_ns start_spread; /* each start waits for a random time below this */
    sim_ns start_at;     /* the program does not start before this time of the run */
};

struct server_override {
    bool is_service;
    uint32_t number; /* as in the node's name */
    struct server_part part;
};

struct server {
    struct arena arena;
    struct source source;
    const char *folder;  /* of the file, as an absolute path */
    const char *beneath; /* the key `folder`, as an absolute path; or NULL */
    uint32_t nodes;      /* the key `nodes`; or 0 */
    const char *nodes_text;
    struct server_part members, services, client, setup;
    const char *install; /* what the file needs: see shipped.h; or NULL */
    struct server_override *overrides;
    uint32_t override_count;
    struct line_patterns patterns, expected_exits;
    enum localhost localhost;
    const struct yaml *id;  /* what the logs call a member; or NULL */
    bool has_frozen_kernel; /* gobuild has built one of its programs */
};

#define SERVER_DRAFT "--node" /* what errors call a server file that is not written yet */

/* Reads the file into zeroed memory, and fills *hello as hello_read() does. With `draft`, it reads
 * that text as if it were a file in the working folder. */
bool server_read(struct server *s, const char *path, const char *draft, struct hello *hello,
                 struct failure *failure);
/* What runs on this node. */
const struct server_part *server_part_of(const struct server *s, const struct scenario *scenario,
                                         node_id node);

#endif
