/* `conclave fuzz --node`: makes a server file from the commands of a program's nodes. */
#ifndef CONCLAVE_LEARN_LEARN_H
#define CONCLAVE_LEARN_LEARN_H

#include "analysis/base/status.h"

struct learn_texts {
    const char *const *texts;
    unsigned count;
};

struct learn_request {
    const char *const *commands;
    unsigned command_count;
    struct learn_texts leads,
        steps_down;                  /* plain parts of lines; those of a role are not learned */
    const char *file, *timeout_text; /* or NULL */
    double timeout;                  /* as for program_load() */
    bool json, quiet;
};

/* Runs the commands in probes, learns which lines show the roles, writes the server file, and loads
 * it as program_load() does. A file that was written for the same commands is only loaded, and no
 * file is replaced. Any other status than EXIT_WELL comes with a message. */
enum exit_status learn_server(const struct learn_request *request);

#endif
