/* What must not outlive the program: unfinished files, temporary folders and child processes. Any
 * thread can call these functions. */
#ifndef CONCLAVE_BASE_LEFTOVERS_H
#define CONCLAVE_BASE_LEFTOVERS_H

#include <sys/types.h>

/* Prints the line on standard error, removes all leftovers, and exits with status 3. It allocates
 * nothing, and only the first of several threads acts. SQLite undoes an open transaction when the
 * database is next used. */
[[noreturn]] void leftovers_exit(const char *line);

/* Opens a new file to write and read; a signal that ends the program removes it, too. The path must
 * stay valid until leftovers_forget_file(). Returns the descriptor, or -1 and errno. */
[[nodiscard]] int leftovers_create_file(const char *path, mode_t mode);
void leftovers_forget_file(const char *path);

/* Like mkdtemp(), but returns 0 or an errno. */
[[nodiscard]] int leftovers_make_folder(char *pattern);
/* Removes only the contents. It follows no links. */
void leftovers_clear_folder(const char *path);
void leftovers_remove_folder(const char *path);

/* It must not move between the two calls below. */
struct leftover_child {
    pid_t process;
    struct leftover_child *next;
};

void leftovers_add_child(struct leftover_child *child);
/* Waits for its end. *status is that of waitpid(). Returns 0 or an errno. */
[[nodiscard]] int leftovers_await_child(struct leftover_child *child, int *status);

#endif
