/* All commands, one line each, in the order of the help. */
#include "analysis/cli/command.h"

#define COMMON "Common commands:"
#define INSPECT "Inspect a scenario or a run:"
#define SEARCH "Search for failures:"
#define RESULTS "Share and merge results:"
#define REAL "Model a real cluster:"
#define REFERENCE "Reference:"

/* X(name, the heading of its group). The commands of a group follow each other. */
#define COMMANDS(X)                                                                                \
    X(init, COMMON)                                                                                \
    X(run, COMMON)                                                                                 \
    X(why, COMMON)                                                                                 \
    X(sweep, COMMON)                                                                               \
    X(compare, COMMON)                                                                             \
    X(plot, COMMON)                                                                                \
    X(fuzz, COMMON)                                                                                \
    X(review, COMMON)                                                                              \
    X(check, INSPECT)                                                                              \
    X(timeline, INSPECT)                                                                           \
    X(playground, INSPECT)                                                                         \
    X(replay, INSPECT)                                                                             \
    X(hunt, SEARCH)                                                                                \
    X(threshold, SEARCH)                                                                           \
    X(shrink, SEARCH)                                                                              \
    X(report, RESULTS)                                                                             \
    X(merge, RESULTS)                                                                              \
    X(import, REAL)                                                                                \
    X(logs, REAL)                                                                                  \
    X(probe, REAL)                                                                                 \
    X(survive, REAL)                                                                               \
    X(tune, REAL)                                                                                  \
    X(list, REFERENCE)                                                                             \
    X(describe, REFERENCE)                                                                         \
    X(completion, REFERENCE)                                                                       \
    X(help, REFERENCE)                                                                             \
    X(version, REFERENCE)

#define DECLARE(name, group) extern const struct command name##_command;
COMMANDS(DECLARE)
#define ENTRY(name, group) &name##_command,
const struct command *const commands[] = {COMMANDS(ENTRY) NULL};
#define GROUP(name, group) group,
const char *const command_groups[] = {COMMANDS(GROUP) NULL};
