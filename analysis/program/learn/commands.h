/* The values of --node: one command for each node, split into words as sh does. */
#ifndef CONCLAVE_LEARN_COMMANDS_H
#define CONCLAVE_LEARN_COMMANDS_H

#include "analysis/base/builder.h"

#define COMMANDS_MAX 32u

struct node_command {
    const char **words; /* first the variables, as NAME=value */
    unsigned variable_count, count;
};

struct commands {
    struct node_command of[COMMANDS_MAX];
    unsigned count;
};

/* Each range such as {1..3} or {a..c} makes several commands of a text; those of one text advance
 * together. False: *failure says why. */
bool commands_read(struct commands *c, struct arena *arena, const char *const *texts,
                   unsigned count, struct failure *failure);
/* Whether the commands differ in a word that has this one as a part, as in `--id=alice`. */
bool commands_differ_in(const struct commands *c, const char *word, size_t length);

#endif
