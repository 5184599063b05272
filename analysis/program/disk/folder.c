#include "analysis/program/disk/folder.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/interrupt.h"
#include "analysis/record/host_files.h"

bool run_folder_make(struct bytes *path, struct failure *failure)
{
    const char *parent = getenv("TMPDIR");
    if (parent == NULL || *parent != '/')
        parent = "/tmp";
    bytes_add_text(path, parent);
    bytes_add_text(path, "/" RUN_FOLDER_PREFIX "XXXXXX");
    interrupt_defer();
    if (!path->out_of_memory && mkdtemp(path->at) != NULL)
        return true;
    (void) failure_set(failure, "cannot make a folder for the nodes in %s: %s", parent,
                       path->out_of_memory ? "out of memory" : strerror(errno));
    bytes_free(path);
    interrupt_allow();
    return false;
}

static void remove_entry(int parent, const char *name);

static void remove_contents(int parent, const char *name)
{
    (void) fchmodat(parent, name, S_IRWXU, 0); /* a node may have made it read-only */
    const int descriptor = openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    DIR *folder = descriptor >= 0 ? fdopendir(descriptor) : NULL;
    for (const struct dirent *entry; folder != NULL && (entry = readdir(folder)) != NULL;)
        if (strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0)
            remove_entry(descriptor, entry->d_name);
    if (folder != NULL)
        (void) closedir(folder);
    else if (descriptor >= 0)
        (void) close(descriptor);
}

/* It follows no links. */
static void remove_entry(int parent, const char *name)
{
    struct stat facts;
    const bool is_folder
        = fstatat(parent, name, &facts, AT_SYMLINK_NOFOLLOW) == 0 && S_ISDIR(facts.st_mode);
    if (is_folder)
        remove_contents(parent, name);
    (void) unlinkat(parent, name, is_folder ? AT_REMOVEDIR : 0);
}

void run_folder_clear(const struct bytes *path)
{
    if (path->length > 0)
        remove_contents(AT_FDCWD, path->at);
}

void run_folder_remove(struct bytes *path)
{
    if (path->length > 0) {
        remove_entry(AT_FDCWD, path->at);
        interrupt_allow();
    }
    bytes_free(path);
}

bool run_folder_note_host_files(const struct bytes *path)
{
    char name[PATH_MAX], *entry = NULL;
    size_t room = 0;
    if (path->length == 0)
        return true;
    (void) snprintf(name, sizeof name, "%s/" RUN_FOLDER_HOST_FILES, path->at);
    FILE *list = fopen(name, "re");
    if (list == NULL)
        return errno != ENOMEM; /* the kernel of gobuild writes none */
    while (getdelim(&entry, &room, '\0', list) > 0 && host_files_add(entry))
        continue;
    const bool is_complete = feof(list) != 0;
    free(entry);
    (void) fclose(list);
    return is_complete;
}
