/* The text of the server file that --node writes. All texts are in the arena. */
#ifndef CONCLAVE_LEARN_FILE_H
#define CONCLAVE_LEARN_FILE_H

#include "analysis/program/learn/choice.h"

#define FILE_NO_LINE "(?!)" /* a pattern that matches nothing */

/* Such as my_server, for `python3 server.py`. No algorithm of Conclave has such a name. */
const char *file_name_algorithm(struct arena *arena, const struct commands *c);
/* The comments that begin the file. They tell whether a file is meant for these commands. */
const char *file_write_heading(struct arena *arena, const struct commands *c);
/* The keys that start the nodes in `folder`. NULL: *failure says why a command cannot run. */
const char *file_write_nodes(struct arena *arena, const struct commands *c, const char *folder,
                             struct failure *failure);
/* The keys that the probes have decided. */
const char *file_write_roles(const struct probes *p, const struct choice *c);
/* Writes the chosen statements for people: each with its event, its pattern and an example. */
void file_tell_roles(FILE *out, const struct probes *p, const struct choice *c);
/* Writes the beginning of a line of the program, and a newline. */
void file_write_example(FILE *out, struct span line, bool is_comment);

#endif
