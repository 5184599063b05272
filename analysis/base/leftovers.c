#include "analysis/base/leftovers.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "analysis/base/interrupt.h"
#include "analysis/base/memory.h"
#include "analysis/base/status.h"
#include "analysis/base/text.h"

#define SHELL_WORDS 4 /* sh -c SCRIPT NAME */

/* leftovers_exit() takes it for good, so its holder must not call memory_is_out(). */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct leftover_child *children;
/* The command of exit_through_shell(): room for SHELL_WORDS, the folders, and room for NULL. */
static char **words;
static size_t word_count = SHELL_WORDS;

/* ---- Files ----------------------------------------------------------------------------------- */

int leftovers_create_file(const char *path, mode_t mode)
{
    (void) pthread_mutex_lock(&lock);
    interrupt_defer(); /* a signal must remove our file, but not that of another process */
    const int file = open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, mode);
    const int error = errno;
    if (file >= 0)
        interrupt_remove(path);
    interrupt_allow();
    (void) pthread_mutex_unlock(&lock);
    errno = error;
    return file;
}

void leftovers_forget_file(const char *path)
{
    (void) pthread_mutex_lock(&lock);
    interrupt_keep(path);
    (void) pthread_mutex_unlock(&lock);
}

/* ---- Folders --------------------------------------------------------------------------------- */

/* Takes over the path if it returns 0. */
static int add_folder(char *path)
{
    char **grown = realloc(words, (word_count + 2) * sizeof *grown);
    if (grown == NULL)
        return ENOMEM;
    words = grown;
    if (mkdtemp(path) == NULL)
        return errno;
    words[word_count++] = path;
    return 0;
}

int leftovers_make_folder(char *pattern)
{
    char *path = memory_text(pattern);
    (void) pthread_mutex_lock(&lock);
    const int error = add_folder(path);
    (void) pthread_mutex_unlock(&lock);
    if (error == 0)
        memcpy(pattern, path, strlen(path) + 1);
    else
        free(path);
    return memory_check_error(error);
}

static void remove_entry(int parent, const char *name);

static void remove_contents(int parent, const char *name)
{
    /* A node may have made it read-only. If this fails, the folder may still be writable. */
    [[maybe_unused]] const int changed = fchmodat(parent, name, S_IRWXU, 0);
    const int descriptor = openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (descriptor < 0)
        return;
    DIR *folder = memory_needed(fdopendir(descriptor));
    for (const struct dirent *entry; (entry = readdir(folder)) != NULL;)
        if (strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0)
            remove_entry(descriptor, entry->d_name);
    (void) closedir(folder);
}

static void remove_entry(int parent, const char *name)
{
    struct stat facts;
    const bool is_folder
        = fstatat(parent, name, &facts, AT_SYMLINK_NOFOLLOW) == 0 && S_ISDIR(facts.st_mode);
    if (is_folder)
        remove_contents(parent, name);
    (void) unlinkat(parent, name, is_folder ? AT_REMOVEDIR : 0);
}

void leftovers_clear_folder(const char *path)
{
    remove_contents(AT_FDCWD, path);
}

void leftovers_remove_folder(const char *path)
{
    remove_entry(AT_FDCWD, path);
    (void) pthread_mutex_lock(&lock);
    for (size_t i = SHELL_WORDS; i < word_count; i++)
        if (strcmp(words[i], path) == 0) {
            free(words[i]);
            words[i] = words[--word_count];
            break;
        }
    (void) pthread_mutex_unlock(&lock);
}

/* ---- Children -------------------------------------------------------------------------------- */

void leftovers_add_child(struct leftover_child *child)
{
    (void) pthread_mutex_lock(&lock);
    child->next = children;
    children = child;
    (void) pthread_mutex_unlock(&lock);
}

/* The child stays a zombie while it is in the list, so no other process can get its number. */
int leftovers_await_child(struct leftover_child *child, int *status)
{
    siginfo_t end;
    while (waitid(P_PID, (id_t) child->process, &end, WEXITED | WNOWAIT) != 0 && errno == EINTR)
        continue;
    (void) pthread_mutex_lock(&lock);
    struct leftover_child **link = &children;
    while (*link != child)
        link = &(*link)->next;
    *link = child->next;
    (void) pthread_mutex_unlock(&lock);
    return waitpid(child->process, status, 0) < 0 ? errno : 0;
}

/* ---- The exit -------------------------------------------------------------------------------- */

/* Reading a folder needs memory, and other threads would store false results if their nodes lost
 * files. So a shell replaces the process: that frees the memory, stops all threads at once, and
 * closes the lifelines of the nodes. Its second attempt is for a node that was still writing. */
static void exit_through_shell(void)
{
    static char shell[] = "sh", option[] = "-c";
    static char script[]
        = "remove() { command -p chmod -R -- u+rwx \"$@\"; command -p rm -rf -- \"$@\"; }\n"
          "{ remove \"$@\" || { command -p sleep 1; remove \"$@\"; }; } 2>/dev/null\n"
          "exit 3";
    char *const start[SHELL_WORDS] = {shell, option, script, shell}, *const environment[] = {NULL};
    memcpy(words, start, sizeof start);
    words[word_count] = NULL;
    (void) execve("/bin/sh", words, environment);
}

/* Another thread can hold the lock of stderr. */
static void say(const char *text)
{
    while (write(STDERR_FILENO, text, strlen(text)) < 0 && errno == EINTR)
        continue;
}

void leftovers_exit(const char *line)
{
    (void) pthread_mutex_lock(&lock);
    (void) signal(SIGPIPE, SIG_IGN);
    if (text_is_terminal(stderr))
        say("\r\033[K"); /* erases a line of progress */
    say(line);
    interrupt_remove_now();
    for (const struct leftover_child *c = children; c != NULL; c = c->next)
        if (kill(c->process, SIGKILL) == 0)
            (void) waitpid(c->process, NULL, 0);
    if (word_count > SHELL_WORDS)
        exit_through_shell();
    _Exit(EXIT_MACHINE);
}
