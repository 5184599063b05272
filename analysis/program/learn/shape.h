/* Turns a log line into a pattern for all lines of the same statement. */
#ifndef CONCLAVE_LEARN_SHAPE_H
#define CONCLAVE_LEARN_SHAPE_H

#include "analysis/program/learn/commands.h"
#include "analysis/program/server_file/role_words.h"

/* The pattern begins at the line's time, or else at its start, and ends soon after the words about
 * the role. Numbers and the names of nodes can vary in it, and the term is {term}. */
void shape_write(FILE *out, struct span line, const struct role_words *words,
                 const struct commands *commands);

#endif
