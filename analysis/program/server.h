/* A server file: it tells how to start an unchanged program as each node, and which lines of its
 * output show its role. analysis/manual/program-servers.md describes it. */
#ifndef CONCLAVE_PROGRAM_SERVER_H
#define CONCLAVE_PROGRAM_SERVER_H

#include "analysis/program/hello.h"
#include "analysis/program/lines.h"

/* What each process of a server writes first. */
#define SERVER_FIRST_LINE "{\"protocol\":1,\"server\":true}"

/* The members, or the services. */
struct server_part {
    const char *path;   /* of the executable file; NULL: no such part */
    const char *script; /* starts it in a shell */
    const struct yaml *command, *environment, *files; /* the last two can be NULL */
    bool is_native; /* it runs under the simulated kernel of native/; else gobuild has built it */
    sim_ns start_spread; /* each start waits for a random time below this */
};

struct server {
    struct arena arena;
    struct source source;
    const char *folder; /* of the file, as an absolute path */
    struct server_part members, services;
    struct line_patterns patterns;
};

/* Whether the value of --program names a server file. */
bool server_is_named_by(const char *command);
/* Reads the file into zeroed memory, and fills *hello as hello_read() does. */
bool server_read(struct server *s, const char *path, struct hello *hello, struct failure *failure);

#endif
