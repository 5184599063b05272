/* Fills ${node} and the like into the command, the environment and the files of a server. */
#ifndef CONCLAVE_PROGRAM_PLACEHOLDERS_H
#define CONCLAVE_PROGRAM_PLACEHOLDERS_H

#include "analysis/program/protocol/hello.h"
#include "scenarios/language/read/reader.h"

struct hosting;
struct server_part;

/* The node for which a text is filled in. */
struct placeholders {
    const struct hello *hello;
    const struct program_config *config;
    const char *here;              /* the folder of the server file */
    const struct hosting *hosting; /* NULL: only for placeholders_check() */
    node_id self;
    unsigned members, services;
    bool splits;         /* white space of the text becomes NUL; only placeholders.c sets this */
    const char *program; /* the absolute path of the part's program; likewise */
};

/* Adds a diagnostic if the scalar has a wrong placeholder. */
void placeholders_check(const struct placeholders *p, struct reader *r, const struct yaml *text);
/* Adds a checked text as it is for `node`. */
void placeholders_fill(const struct placeholders *p, node_id node, const struct yaml *text,
                       struct bytes *out);
/* Adds the key `server` of the event `start`. The texts must have passed the check. */
void placeholders_write(const struct placeholders *p, const struct server_part *part,
                        struct bytes *out);

#endif
