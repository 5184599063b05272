/* The tree of files that a node sees. /conclave, /tmp, /run and /dev/shm are its own. /proc, /sys,
 * /dev and some names in /etc are simulated, and the rest is the real tree, read-only.
 *
 * This file follows each `..` and each link itself, so the real kernel gets only paths that have
 * none, and no spelling leads out of the node's own folders. */
#ifndef CONCLAVE_NATIVE_PATHS_H
#define CONCLAVE_NATIVE_PATHS_H

#include "analysis/program/native/calls/devices.h"

#define PATH_HOME "/conclave"

enum place_kind {
    PLACE_OWN,     /* inside the node's own folders */
    PLACE_OWN_TOP, /* one of these folders; it cannot be removed */
    PLACE_READ_ONLY,
    PLACE_DEVICE,    /* `number` is the kind */
    PLACE_DESCRIPTOR /* such as /dev/stdout; `number` is the descriptor */
};

struct place {
    enum place_kind kind;
    int number;
    bool is_program;     /* the link /proc/self/exe */
    bool is_beneath;     /* read-only until beneath_copy() */
    char name[PATH_MAX]; /* as the node sees it */
    char real[PATH_MAX];
};

/* Finds the place of a path, which is relative to a descriptor or to AT_FDCWD. Its last part need
 * not exist. Of the flags, AT_SYMLINK_NOFOLLOW and AT_EMPTY_PATH count. Returns 0, or minus an
 * error. A place is too large for some stacks, so callers have it in static memory. */
long path_resolve(int folder, const char *path, int flags, struct place *p);
bool place_is_own(const struct place *p);
/* Whether the real file is in the node's root: an own place, or a simulated file. */
bool place_is_in_root(const struct place *p);
/* Whether a real path belongs to no run and to no process: see installed.h. */
bool path_is_installed(const char *real_path);
/* The name under which the node sees a descriptor of the disk, or its working folder. */
long path_of_descriptor(int fd, char name[PATH_MAX]);
/* The rest of a name in PATH_HOME, or in the real folder beneath it; else NULL. */
const char *path_in_home(const char *name);
/* Keeps a real folder visible although it is in /tmp or the like. */
void path_open_window(int which, const char *real_path);

#endif
