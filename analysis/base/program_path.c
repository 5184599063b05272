#define _XOPEN_SOURCE 700 /* realpath() */
#include "analysis/base/program_path.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/memory.h"

static const char *called;

void program_called(const char *name)
{
    called = name;
}

static bool is_program(const char *path)
{
    struct stat status;
    return stat(path, &status) == 0 && S_ISREG(status.st_mode) && access(path, X_OK) == 0;
}

static char *without_links(const char *path)
{
    char *real = realpath(path, NULL);
    if (real == NULL)
        (void) memory_check_error(errno);
    return real;
}

char *program_on_path(const char *name)
{
    const char *folders = getenv("PATH");
    if (name == NULL || *name == '\0')
        return NULL;
    if (strchr(name, '/') != NULL)
        return without_links(name);
    while (folders != NULL) {
        int length = (int) strcspn(folders, ":");
        size_t size = (size_t) length + strlen(name) + 3;
        char *path = memory_array(size, 1);
        (void) snprintf(path, size, "%.*s/%s", length == 0 ? 1 : length,
                        length == 0 ? "." : folders, name);
        char *found = is_program(path) ? without_links(path) : NULL;
        free(path);
        if (found != NULL)
            return found;
        folders = folders[length] == ':' ? folders + length + 1 : NULL;
    }
    return NULL;
}

char *program_folder(void)
{
    char *path = without_links("/proc/self/exe"); /* only Linux has this link */
    if (path == NULL)
        path = program_on_path(called);
    char *slash = path == NULL ? NULL : strrchr(path, '/');
    if (slash != NULL)
        slash[slash == path] = '\0';
    return path;
}
