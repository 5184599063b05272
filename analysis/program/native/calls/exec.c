#include "analysis/program/native/calls/exec.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "analysis/program/native/calls/installed.h"
#include "analysis/program/native/calls/paths.h"
#include "analysis/program/native/calls/processes.h"
#include "analysis/program/native/core/padding.h"
#include "analysis/program/native/core/processor.h"
#include "analysis/program/native/core/trap.h"
#include "analysis/program/native/executable.h"

#define WORDS_MAX 4096
#define SCRIPTS_MAX 4 /* an interpreter can be a script, too */
#define SCRIPT_LINE 256

/* A path with a constant length keeps the addresses of the stack the same in each installation. */
#define PRELOAD "LD_PRELOAD=" PADDING_PRELOAD ":/proc/self/fd/1019"
static_assert(REAL_LIBRARY == 1019, "PRELOAD names this descriptor");
#define LAUNCHER "/proc/self/fd/1016"
static_assert(REAL_LAUNCHER == 1016, "LAUNCHER names this descriptor");
/* With restartable sequences, the real kernel would tell the number of the core. */
#define TUNABLES "GLIBC_TUNABLES=glibc.pthread.rseq=0"

static struct place place;

struct program_file exec_map(const char *path)
{
    struct stat facts;
    long result = path_resolve(AT_FDCWD, path, 0, &place);
    if (result < 0 || (result = real(lstat, place.real, &facts)) < 0)
        return (struct program_file){NULL, result};
    if (!S_ISREG(facts.st_mode) || real(access, place.real, X_OK) != 0)
        return (struct program_file){NULL, -EACCES};
    if (facts.st_size == 0)
        return (struct program_file){NULL, -ENOEXEC};
    if (path_is_installed(place.real))
        installed_note_read(place.real);
    const long fd = real(open, place.real, O_RDONLY);
    result = fd < 0 ? fd : real(mmap, NULL, facts.st_size, PROT_READ, MAP_PRIVATE, fd);
    real(close, fd);
    return (struct program_file){(const char *) result, result < 0 ? result : facts.st_size};
}

void exec_unmap(struct program_file file)
{
    real(munmap, file.bytes, file.length);
}

/* Puts the interpreter of a script and its option before the words, and returns the first of them.
 * Linux would do that, too, but it would tell the real path of the script. */
static const char **add_interpreter(const char **words, const char *script, char *line)
{
    line[strcspn(line, "\n")] = '\0';
    for (char *end = line + strlen(line); end > line && (end[-1] == ' ' || end[-1] == '\t');)
        *--end = '\0';
    char *interpreter = line + strspn(line, " \t"),
         *option = interpreter + strcspn(interpreter, " \t");
    *words = script;
    if (*option != '\0') {
        *option++ = '\0';
        *--words = option + strspn(option, " \t");
    }
    *--words = interpreter;
    return words;
}

/* Leaves the file that must run in `place`. */
static long find_program(const char *path, const char ***words, struct executable *found)
{
    static char lines[SCRIPTS_MAX][SCRIPT_LINE];
    for (int depth = 0; depth < SCRIPTS_MAX; depth++) {
        const struct program_file file = exec_map(path);
        if (file.length < 0)
            return file.length;
        *found = executable_read(file.bytes, file.length);
        if (found->kind == EXECUTABLE_SCRIPT)
            (void) snprintf(lines[depth], SCRIPT_LINE, "%.*s",
                            (int) MIN(file.length - 2, SCRIPT_LINE), file.bytes + 2);
        exec_unmap(file);
        if (found->kind == EXECUTABLE_FOREIGN)
            gap_end_run("%s %s", place.name, executable_obstacle(found->kind));
        if (found->kind != EXECUTABLE_SCRIPT)
            return found->kind == EXECUTABLE_UNKNOWN ? -ENOEXEC : 0;
        *words = add_interpreter(*words, path, lines[depth]);
        path = **words;
    }
    return -ELOOP;
}

/* Writes our setting, and behind it the program's own value. Returns whether the entry has one. */
static bool merge(char *setting, const char *ours, const char *entry)
{
    const size_t name = strcspn(ours, "=") + 1;
    if (strncmp(entry, ours, name) != 0)
        return false;
    if (strncmp(entry, ours, strlen(ours)) == 0)
        (void) snprintf(setting, PATH_MAX, "%s", entry);
    else
        (void) snprintf(setting, PATH_MAX, "%s:%s", ours, entry + name);
    return true;
}

static long complete_environment(const char *const *given, const char **all)
{
    static char preload[PATH_MAX], tunables[PATH_MAX];
    const char **end = all;
    strcpy(preload, PRELOAD);
    strcpy(tunables, TUNABLES);
    for (; given != NULL && *given != NULL; given++) {
        if (end == all + WORDS_MAX)
            return -E2BIG;
        if (!merge(preload, PRELOAD, *given) && !merge(tunables, TUNABLES, *given))
            *end++ = *given;
    }
    *end++ = preload;
    *end++ = tunables;
    *end = NULL;
    return 0;
}

static long sys_execve(const char *path, const char *const *given, const char *const *environment)
{
    static const char *room[2 * SCRIPTS_MAX + WORDS_MAX + 2],
        *variables[WORDS_MAX + EXEC_ADDED_VARIABLES + 1];
    static char before[PATH_MAX];
    const char **words = room + 2 * SCRIPTS_MAX;
    int count = 0;
    words[0] = "";
    for (; given != NULL && given[count] != NULL; count++) {
        if (count == WORDS_MAX)
            return -E2BIG;
        words[count] = given[count];
    }
    words[MAX(count, 1)] = NULL;
    struct executable found;
    long result = find_program(path, &words, &found);
    if (result < 0 || (result = complete_environment(environment, variables)) < 0)
        return result;
    struct process *p = self->process;
    const bool was_go = p->is_go, needed_loader = p->needs_loader;
    strcpy(before, p->program);
    strcpy(p->program, place.name);
    p->is_go = found.is_go;
    p->needs_loader = found.kind == EXECUTABLE_STATIC;
    processor_set_faults(false);
    result = real(execve, p->needs_loader ? LAUNCHER : place.real, words, variables);
    processor_set_faults(true);
    strcpy(p->program, before);
    p->is_go = was_go;
    p->needs_loader = needed_loader;
    return result;
}

void exec_finish(void)
{
    struct process *p = self->process;
    process_leave_program();
    for (int fd = 0; fd < DESCRIPTORS_MAX; fd++)
        if (p->descriptors[fd].closes_on_exec)
            descriptor_close(p, fd);
    for (int signal = 1; signal <= SIGNAL_COUNT; signal++)
        if ((void *) p->actions[signal].handler != SIG_IGN)
            p->actions[signal] = (struct action){0};
    self->id = p->id;
    self->is_monitor = false;
    self->number = p->threads_made = 1;
    self->signal_stack = (stack_t){.ss_flags = SS_DISABLE};
    const char *name = strrchr(p->program, '/') + 1;
    memcpy(memset(self->name, 0, sizeof self->name), name,
           MIN(strlen(name), sizeof self->name - 1));
    /* The loader has told these addresses to the real kernel, and has kept the real number. */
    real(get_robust_list, 0, &self->robust_locks, &(size_t){0});
    real(prctl, PR_GET_TID_ADDRESS, &self->clears_at_exit);
    if (self->clears_at_exit != NULL)
        *self->clears_at_exit = self->id;
}

CALL_TABLE(exec, CALL(execve));
