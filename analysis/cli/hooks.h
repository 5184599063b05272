/* What the optional parts add to the command line; see analysis/parts.h. */
#ifndef CONCLAVE_CLI_HOOKS_H
#define CONCLAVE_CLI_HOOKS_H

#include "analysis/cli/command.h"

#define WITHOUT_OPERATE "not built in: configure with -DCONCLAVE_OPERATE=ON"
#define WITHOUT_REAL_CODE "not built in: configure with -DCONCLAVE_REAL_CODE=ON"

/* registry.c must keep a place for a command of this name. */
void command_register(const struct command *command);

extern const struct cli_option option_node, option_server_file, option_leads,
    option_steps_down; /* of `fuzz` */

/* The code behind --program and --node. */
struct program_hooks {
    /* Adds the programs of the command line to the catalog. */
    enum exit_status (*load)(const struct cli *cli);
    /* The name of the algorithm, if exactly one program is loaded; else NULL. */
    const char *(*only_name)(void);
    /* Ends all processes. Returns the status of the command, or a worse one. */
    enum exit_status (*end)(enum exit_status status);
    /* The command has told of the runs that could not be simulated, and keeps its status. */
    void (*forget_unsupported)(void);
    bool (*print_go_module)(struct failure *failure);
};
extern const struct program_hooks *program_hooks; /* NULL: not built in */

#endif
