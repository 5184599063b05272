/* Algorithms in other processes: --program COMMAND. analysis/manual/program-protocol.md describes
 * the lines that Conclave and a program exchange. */
#ifndef CONCLAVE_PROGRAM_LOAD_H
#define CONCLAVE_PROGRAM_LOAD_H

#include "analysis/base/status.h"

#define PROGRAM_TIMEOUT_DEFAULT 10.0

/* Takes a value of --program, and adds its algorithm to the catalog. It builds the lab, reads the
 * server file, or starts the program that the value names. Only a value that is no file's name is a
 * shell command. An answer may take `timeout` seconds. `command` must stay valid. Call it only
 * before the first scenario is read. */
bool program_load(const char *command, double timeout, struct failure *failure);
/* The same for a server file, whatever its name looks like. `draft` is its text, if it is not
 * written yet; or NULL. */
bool program_load_server(const char *path, const char *draft, double timeout,
                         struct failure *failure);
/* Replaces that draft by its file, which must have the same `name`. No scenario may exist. */
bool program_reload(struct failure *failure);

/* Prints the folder of the Go module. False: *failure says where Conclave has looked. */
bool program_print_go_module(struct failure *failure);

/* The name of the algorithm, if exactly one program is loaded; else NULL. */
const char *program_only_name(void);

struct server;
/* The same for its server file. */
const struct server *program_only_server(void);

/* Ends all processes, after the last run. Takes the status of the command so far, and returns a
 * worse one if a program was not deterministic, or a run was unsupported. */
enum exit_status programs_end(enum exit_status status);
/* For a command that has told of its unsupported runs, and whose own status matters more. */
void programs_forget_unsupported(void);

struct arena;
/* The installed folder of the library for a language, or that of the `servers`; or NULL. */
const char *program_find_library(struct arena *arena, const char *language);

#endif
