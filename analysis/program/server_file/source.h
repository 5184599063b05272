/* Finds and reads a server file, and the programs that it names. */
#ifndef CONCLAVE_PROGRAM_SOURCE_H
#define CONCLAVE_PROGRAM_SOURCE_H

#include "analysis/program/server_file/server.h"

#define SOURCE_FILE_MAX ((size_t) 1 << 20)

/* Returns 0, or the number of the error. It stops a little after `most` bytes. */
int source_read_whole(const char *path, size_t most, struct bytes *into);
/* As realpath(), but in the arena. */
const char *source_real_path(struct arena *arena, const char *path);
/* Sets `source`, `folder` and `install`; see server_read(). False: *failure says why. */
bool source_load(struct server *s, const char *path, const char *draft, struct failure *failure);

/* The absolute path of a program in the PATH; or NULL. */
const char *source_find_in_path(struct arena *arena, const char *name);
/* A name with a slash is relative to `beneath`, or else to the file. Any other one comes from the
 * PATH, unless the file has no `beneath`, and the program is beside it. NULL: there is none. */
const char *source_find_program(const struct server *s, struct arena *arena, const char *name);

#endif
