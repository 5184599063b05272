/* execve. It is real, and the loader then brings the simulated kernel into the new program. */
#ifndef CONCLAVE_NATIVE_EXEC_H
#define CONCLAVE_NATIVE_EXEC_H

/* execve adds so many variables, at the end of the environment. */
#define EXEC_ADDED_VARIABLES 2

/* The bytes of a program's file. */
struct program_file {
    const char *bytes;
    long length; /* negative: an error */
};
/* Finds the file as the node sees it, and maps it. */
struct program_file exec_map(const char *path);
void exec_unmap(struct program_file file);

/* Does the rest of the call, in the new program. */
void exec_finish(void);

#endif
