/* The installed files of the host. Programs read some that grow with unrelated packages, such as
 * /etc/passwd, or the list of Python's modules. That must change neither their clocks nor their
 * addresses. Conclave gets the paths, so that it can name a file that does change a run. */
#ifndef CONCLAVE_NATIVE_INSTALLED_H
#define CONCLAVE_NATIVE_INSTALLED_H

#include <sys/ucontext.h>

/* Adds the real path of a file or folder to RUN_FOLDER_HOST_FILES. */
void installed_note_read(const char *path);
/* The same for the libraries that the loader has mapped. */
void installed_note_libraries(void);
/* The fixed address for a mapping of this file, if it is an index of all packages; or NULL. */
void *installed_address_of(int fd);

/* Before and after a call. A call that concerns only these files, or the memory that a program
 * needs for them, takes no time. */
void installed_begin_call(int number, const greg_t *registers);
bool installed_call_was_free(void);
/* The present call has looked for such a file. */
void installed_note_lookup(void);

#endif
