/* The part of the launcher that runs inside the simulation: it writes the node's files, and runs
 * the commands of the server file. Its helpers also work outside. */
#ifndef CONCLAVE_NATIVE_COMMAND_H
#define CONCLAVE_NATIVE_COMMAND_H

#include "analysis/base/json_span.h"

/* Ends the run unless the step has succeeded. errno has the reason. */
void need(bool succeeded, const char *what);
/* Decodes a string as bytes_add_string() writes it. The text stays. */
char *text_of(struct json_span value);
/* Writes a file that no crash loses, and its folders. */
void write_file(char *path, const char *text);

/* Takes the value of `server` of the event `start`. */
[[noreturn]] void command_run(struct json_span server);

#endif
