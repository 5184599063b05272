/* Finds the folder of the program, because scenarios and libraries are beside it. */
#ifndef CONCLAVE_BASE_PROGRAM_PATH_H
#define CONCLAVE_BASE_PROGRAM_PATH_H

/* Remembers by which name a shell called the program: argv[0]. The text must stay valid. */
void program_called(const char *name);

/* The folder of the program, without links. The caller owns the text. NULL: unknown. */
char *program_folder(void);

/* Looks for the name as a shell does: in the folders of PATH, unless it has a slash. The caller
 * owns the text. NULL: not found. */
char *program_on_path(const char *name);

#endif
