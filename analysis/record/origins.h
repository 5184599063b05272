/* Where added algorithms come from: the files of plug-ins, and the commands of programs. */
#ifndef CONCLAVE_RECORD_ORIGINS_H
#define CONCLAVE_RECORD_ORIGINS_H

#include <stdio.h>

#include "scenarios/language/text/digest.h"
#include "sim/algorithm.h"
#include "sim/scenario.h"

struct program;
struct world;

/* A run that needs the processes of a program. */
struct hosted_run {
    struct world *world;
    FILE *trace;                 /* for what the program prints and stores; or NULL */
    void (*work)(void *context); /* handles all events */
    void *context;
    struct server_notes **notes; /* gets what struct run_record owns */
};

struct plugin_origin {
    struct algorithm algorithm;
    const char *file;        /* or the command; as the user wrote it */
    struct program *program; /* NULL: a plug-in */
    /* Of a program: calls run->work(). False: the machine failed, or interrupt_came(). */
    bool (*host)(struct program *program, const struct hosted_run *run);
    char digest[DIGEST_TEXT_SIZE];
    bool is_lab;        /* a program that declares nothing, and fails if applied entries differ */
    bool is_server;     /* a program with the sockets of a simulated kernel */
    bool logs_quorum;   /* a server whose file has a pattern for `lost_quorum` */
    bool starts_slowly; /* a server whose start costs as much as minutes of its run */
    bool hides_step_downs; /* a server whose file has no pattern for them */
    bool lists_members;    /* a server whose file has ${nodes} or ${peers} */
    uint32_t fixed_nodes;  /* the key `nodes` of a server file; or 0 */
    struct plugin_origin *next;
};

/* Call it only at the start of the program. *origin must live until its end. */
void plugin_origin_add(struct plugin_origin *origin);
/* Gives a program that was added its new declarations, under the same name. No scenario of it may
 * exist. */
void plugin_origin_replace(const struct plugin_origin *origin);

/* NULL: the algorithm is Conclave's own. */
const struct plugin_origin *plugin_origin_of_algorithm(const struct algorithm *algorithm);
/* The file that the algorithm comes from. NULL: it is Conclave's own. */
const char *plugin_file_of(const struct algorithm *algorithm);
/* The file that the scenario's algorithm comes from, or the algorithm inside it; as the user wrote
 * it. NULL: both are Conclave's own. */
const char *plugin_file_of_scenario(const struct scenario *scenario);

/* The whole origin of the same. */
const struct plugin_origin *plugin_origin_of(const struct scenario *scenario);
/* Whether that origin is --program, so that each run starts real processes. */
bool plugin_runs_program(const struct scenario *scenario);
/* Adds " --plugin FILE" or " --program COMMAND" to a command, if the scenario needs it. With
 * the scenario NULL, it adds all that were loaded. */
void plugin_put_options(FILE *out, const struct scenario *scenario);

/* A digest of the file that the algorithm with this name comes from. NULL: it is Conclave's own. */
const char *plugin_digest(const char *algorithm);
/* Whether the algorithm with this name comes from --program. */
bool plugin_is_program(const char *algorithm);

#endif
