#include "analysis/program/disk/folder.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/interrupt.h"
#include "analysis/base/leftovers.h"
#include "analysis/base/memory.h"
#include "analysis/record/host_files.h"

bool run_folder_make(struct bytes *path, struct failure *failure)
{
    const char *parent = getenv("TMPDIR");
    if (parent == NULL || *parent != '/')
        parent = "/tmp";
    bytes_add_text(path, parent);
    bytes_add_text(path, "/" RUN_FOLDER_PREFIX "XXXXXX");
    interrupt_defer();
    const int error = leftovers_make_folder(path->at);
    if (error == 0)
        return true;
    (void) failure_set(failure, "cannot make a folder for the nodes in %s: %s", parent,
                       strerror(error));
    bytes_free(path);
    interrupt_allow();
    return false;
}

void run_folder_clear(const struct bytes *path)
{
    if (path->length > 0)
        leftovers_clear_folder(path->at);
}

void run_folder_remove(struct bytes *path)
{
    if (path->length > 0) {
        leftovers_remove_folder(path->at);
        interrupt_allow();
    }
    bytes_free(path);
}

void run_folder_note_host_files(const struct bytes *path, struct failure *failure)
{
    char name[PATH_MAX], *entry = NULL;
    size_t room = 0;
    if (path->length == 0)
        return;
    (void) snprintf(name, sizeof name, "%s/" RUN_FOLDER_HOST_FILES, path->at);
    FILE *list = fopen(name, "re");
    if (list == NULL) { /* the kernel of gobuild writes none */
        (void) memory_check_error(errno);
        return;
    }
    while (getdelim(&entry, &room, '\0', list) > 0)
        host_files_add(entry);
    if (!feof(list))
        (void) failure_set(failure, "cannot read %s: %s", name,
                           strerror(memory_check_error(errno)));
    free(entry);
    (void) fclose(list);
}
