#define _XOPEN_SOURCE 700 /* realpath() */
#include "analysis/base/program_path.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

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

char *program_on_path(const char *name)
{
    const char *folders = getenv("PATH");
    if (name == NULL || *name == '\0')
        return NULL;
    if (strchr(name, '/') != NULL)
        return realpath(name, NULL);
    while (folders != NULL) {
        int length = (int) strcspn(folders, ":");
        size_t size = (size_t) length + strlen(name) + 3;
        char *path = malloc(size);
        if (path == NULL)
            return NULL;
        (void) snprintf(path, size, "%.*s/%s", length == 0 ? 1 : length,
                        length == 0 ? "." : folders, name);
        char *found = is_program(path) ? realpath(path, NULL) : NULL;
        free(path);
        if (found != NULL)
            return found;
        folders = folders[length] == ':' ? folders + length + 1 : NULL;
    }
    return NULL;
}

char *program_folder(void)
{
    char *path = realpath("/proc/self/exe", NULL); /* only Linux has this link */
    if (path == NULL)
        path = program_on_path(called);
    char *slash = path == NULL ? NULL : strrchr(path, '/');
    if (slash != NULL)
        slash[slash == path] = '\0';
    return path;
}
