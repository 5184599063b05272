/* Turns a log line into a pattern for all lines of the same statement. */
#ifndef CONCLAVE_LEARN_SHAPE_H
#define CONCLAVE_LEARN_SHAPE_H

#include "analysis/program/learn/commands.h"
#include "analysis/program/server_file/role_words.h"

/* The pattern begins at the line's time, or else at its start, and ends soon after the words about
 * the role. Numbers and the names of nodes can vary in it, and the term is {term}. */
void shape_write(FILE *out, struct span line, const struct role_words *words,
                 const struct commands *commands);
/* A pattern for all lines that have the text. */
void shape_write_plain(FILE *out, struct span text);
/* The same, but it takes the term from where the example has it. */
void shape_write_with_term(FILE *out, const char *text, struct span example,
                           const struct role_words *words);
/* Whether one of these two has written the pattern for the text whose plain pattern is `plain`. */
bool shape_is_of_text(const char *pattern, const char *plain);
/* The next part of the line, from *at on, that has no number and no name of a node. It begins and
 * ends with a word, and is empty at the end of the line. */
struct span shape_next_part(struct span line, size_t *at, const struct commands *commands);

#endif
