/* All commands, one line each, in the order of the help. */
#include "analysis/cli/command.h"

#define ONE_RUN "What happens, and why?"
#define OWN_CLUSTER "Is my own cluster set up well?"
#define VARIANTS "Which algorithm or setting is better?"
#define PROBLEMS "When does it go wrong?"
#define REFERENCE "What else is there?"

/* X(name, the question that it answers). Commands with the same question follow each other. */
#define COMMANDS(X)                                                                                \
    X(run, ONE_RUN)                                                                                \
    X(why, ONE_RUN)                                                                                \
    X(timeline, ONE_RUN)                                                                           \
    X(playground, ONE_RUN)                                                                         \
    X(review, OWN_CLUSTER)                                                                         \
    X(probe, OWN_CLUSTER)                                                                          \
    X(import, OWN_CLUSTER)                                                                         \
    X(logs, OWN_CLUSTER)                                                                           \
    X(check, OWN_CLUSTER)                                                                          \
    X(survive, OWN_CLUSTER)                                                                        \
    X(tune, OWN_CLUSTER)                                                                           \
    X(sweep, VARIANTS)                                                                             \
    X(compare, VARIANTS)                                                                           \
    X(plot, VARIANTS)                                                                              \
    X(report, VARIANTS)                                                                            \
    X(merge, VARIANTS)                                                                             \
    X(fuzz, PROBLEMS)                                                                              \
    X(hunt, PROBLEMS)                                                                              \
    X(threshold, PROBLEMS)                                                                         \
    X(shrink, PROBLEMS)                                                                            \
    X(replay, PROBLEMS)                                                                            \
    X(list, REFERENCE)                                                                             \
    X(describe, REFERENCE)                                                                         \
    X(completion, REFERENCE)                                                                       \
    X(help, REFERENCE)                                                                             \
    X(version, REFERENCE)

#define DECLARE(name, question) extern const struct command name##_command;
COMMANDS(DECLARE)
#define ENTRY(name, question) &name##_command,
const struct command *const commands[] = {COMMANDS(ENTRY) NULL};
#define QUESTION(name, question) question,
const char *const command_questions[] = {COMMANDS(QUESTION) NULL};
