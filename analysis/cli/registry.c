/* All commands, one line each, in the order of the help. */
#include <string.h>

#include "analysis/cli/command.h"
#include "analysis/cli/hooks.h"
#include "sim/assert.h"

#define COMMON "Common commands:"
#define INSPECT "Inspect a scenario or a run:"
#define SEARCH "Search for failures:"
#define RESULTS "Share and merge results:"
#define REAL "Model a real cluster:"
#define REFERENCE "Reference:"

/* X(name, the heading of its group). The commands of a group follow each other.
 * OPERATE keeps the place of a command that analysis/operate registers. */
#define COMMANDS(X, OPERATE)                                                                       \
    X(init, COMMON)                                                                                \
    X(run, COMMON)                                                                                 \
    X(why, COMMON)                                                                                 \
    X(sweep, COMMON)                                                                               \
    X(compare, COMMON)                                                                             \
    X(plot, COMMON)                                                                                \
    X(fuzz, COMMON)                                                                                \
    OPERATE(review, COMMON)                                                                        \
    X(check, INSPECT)                                                                              \
    X(timeline, INSPECT)                                                                           \
    X(playground, INSPECT)                                                                         \
    X(replay, INSPECT)                                                                             \
    X(hunt, SEARCH)                                                                                \
    X(threshold, SEARCH)                                                                           \
    X(shrink, SEARCH)                                                                              \
    X(report, RESULTS)                                                                             \
    X(merge, RESULTS)                                                                              \
    OPERATE(import, REAL)                                                                          \
    OPERATE(logs, REAL)                                                                            \
    OPERATE(probe, REAL)                                                                           \
    OPERATE(survive, REAL)                                                                         \
    OPERATE(tune, REAL)                                                                            \
    X(list, REFERENCE)                                                                             \
    X(describe, REFERENCE)                                                                         \
    X(completion, REFERENCE)                                                                       \
    X(help, REFERENCE)                                                                             \
    X(version, REFERENCE)

#define DECLARE(id, group) extern const struct command id##_command;
#define DEFINE_ABSENT(id, group)                                                                   \
    static const struct command id##_command                                                       \
        = {.name = #id, .arguments = "", .about = WITHOUT_OPERATE, .options = NO_OPTIONS};
COMMANDS(DECLARE, DEFINE_ABSENT)
#define ENTRY(id, group) &id##_command,
const struct command *commands[] = {COMMANDS(ENTRY, ENTRY) NULL};
#define GROUP(id, group) group,
const char *const command_groups[] = {COMMANDS(GROUP, GROUP) NULL};

void command_register(const struct command *command)
{
    const struct command **place = commands;
    while (*place != NULL && strcmp((*place)->name, command->name) != 0)
        place++;
    sim_assert(*place != NULL);
    *place = command;
}

const struct program_hooks *program_hooks;
