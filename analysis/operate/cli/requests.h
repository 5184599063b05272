/* Reads the options that only the operators' commands share. All results borrow from *cli. */
#ifndef CONCLAVE_OPERATE_CLI_REQUESTS_H
#define CONCLAVE_OPERATE_CLI_REQUESTS_H

#include "analysis/cli/requests.h"
#include "analysis/operate/import/import.h"

/* Without --set and -o, whose meaning depends on the command. */
struct import_request cli_import_request(const struct cli *cli);
/* Returns false after a message if --ride-out is invalid; *seconds is 0 without the option. */
bool cli_read_tolerance(const struct cli *cli, double *seconds);
/* The same for --budget. */
bool cli_read_budget(const struct cli *cli, sim_ns *budget);

#endif
