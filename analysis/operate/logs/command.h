/* `conclave logs`: builds the timeline of a real cluster's elections from its members' logs. */
#ifndef CONCLAVE_LOGS_COMMAND_H
#define CONCLAVE_LOGS_COMMAND_H

#include "analysis/base/status.h"

/* All texts except for the files can be NULL. */
struct logs_request {
    const char *const *files; /* or folders; "-" is standard input */
    unsigned file_count;
    const char *const *configs;
    unsigned config_count;
    const char *system, *name, *zone;
    int year;       /* 0: from the dates of the files */
    uint32_t nodes; /* 0: from the logs or the configuration */
    const char *database, *output;
    bool json, all, quiet;
};

enum exit_status logs_run(const struct logs_request *request);

#endif
