#include "analysis/program/native/calls/paths.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "analysis/program/disk/folder.h"
#include "analysis/program/native/calls/beneath.h"
#include "analysis/program/native/calls/facts.h"
#include "analysis/program/native/calls/installed.h"
#include "analysis/program/native/core/gaps.h"

#define LINKS_MAX 40
#define ENOT_SIMULATED 513 /* path_resolve() turns it into ENOENT and a note */

static const char *const own_folders[] = {PATH_HOME, "/tmp", "/dev/shm", "/run"};
/* The launcher writes these into the node's root. */
static const char *const own_settings[]
    = {"/etc/hosts", "/etc/hostname", "/etc/nsswitch.conf", "/etc/resolv.conf"};
static const char *const user_settings[] = {"/etc/passwd", "/etc/group"}; /* with `user` */
/* These would show the real machine, so only the exceptions in them are real. */
static const char *const simulated_folders[] = {"/proc", "/sys", "/dev"};
static const char *const exceptions[]
    = {"/proc/self/exe", "/proc/self/maps", "/proc/self/fd", "/dev", "/dev/fd"};

static const struct {
    const char *name;
    enum place_kind kind;
    int number;
} specials[] = {
    {"/dev/null", PLACE_DEVICE, DEVICE_NULL},     {"/dev/zero", PLACE_DEVICE, DEVICE_ZERO},
    {"/dev/random", PLACE_DEVICE, DEVICE_RANDOM}, {"/dev/urandom", PLACE_DEVICE, DEVICE_RANDOM},
    {"/dev/stdin", PLACE_DESCRIPTOR, 0},          {"/dev/stdout", PLACE_DESCRIPTOR, 1},
    {"/dev/stderr", PLACE_DESCRIPTOR, 2},
};

/* The rest of the name, if that is the folder or inside it; else NULL. */
static const char *inside(const char *name, const char *folder)
{
    const size_t length = strlen(folder);
    const bool matches = length > 0 && strncmp(name, folder, length) == 0;
    return matches && (name[length] == '\0' || name[length] == '/') ? name + length : NULL;
}

static const char *inside_any(const char *name, const char *const *folders, int count)
{
    for (int i = 0; i < count; i++)
        if (inside(name, folders[i]) != NULL)
            return inside(name, folders[i]);
    return NULL;
}

static bool is_any(const char *name, const char *const *names, int count)
{
    for (int i = 0; i < count; i++)
        if (strcmp(name, names[i]) == 0)
            return true;
    return false;
}

const char *path_in_home(const char *name)
{
    const char *rest = inside(name, machine->beneath);
    return rest != NULL ? rest : inside(name, PATH_HOME);
}

void path_open_window(int which, const char *real_path)
{
    const char *rest = inside_any(real_path, own_folders, COUNT_OF(own_folders));
    if (rest != NULL && *rest != '\0')
        (void) snprintf(machine->windows[which], sizeof *machine->windows, "%.*s",
                        (int) (strchrnul(rest + 1, '/') - real_path), real_path);
}

bool place_is_own(const struct place *p)
{
    return p->kind == PLACE_OWN || p->kind == PLACE_OWN_TOP;
}

bool place_is_in_root(const struct place *p)
{
    return inside(p->real, machine->root) != NULL;
}

bool path_is_installed(const char *real_path)
{
    return strstr(real_path, RUN_FOLDER_PREFIX) == NULL
           && inside_any(real_path, simulated_folders, COUNT_OF(simulated_folders)) == NULL;
}

static bool is_in_window(const char *name)
{
    for (int i = 0; i < COUNT_OF(machine->windows); i++)
        if (inside(name, machine->windows[i]) != NULL)
            return true;
    return false;
}

static bool is_own_setting(const char *name)
{
    return is_any(name, own_settings, COUNT_OF(own_settings))
           || (machine->pretends_user && is_any(name, user_settings, COUNT_OF(user_settings)));
}

static long write_fact(const struct place *p)
{
    static const long results[]
        = {[FACT_WRITTEN] = 0, [FACT_NO_PROCESS] = -ENOENT, [FACT_UNKNOWN] = -ENOT_SIMULATED};
    return results[facts_write(p->name, p->real)];
}

static bool is_special(struct place *p)
{
    const char *digits = inside(p->name, "/proc/self/fd");
    if (digits != NULL && *digits != '\0') {
        p->kind = PLACE_DESCRIPTOR;
        p->number = 0;
        while (*++digits >= '0' && *digits <= '9' && p->number < DESCRIPTORS_MAX)
            p->number = p->number * 10 + *digits - '0';
        return *digits == '\0';
    }
    for (int i = 0; i < COUNT_OF(specials); i++)
        if (strcmp(p->name, specials[i].name) == 0) {
            p->kind = specials[i].kind;
            p->number = specials[i].number;
            return true;
        }
    return false;
}

/* Fills in all that follows from p->name. */
static long classify(struct place *p)
{
    const char *name = *p->name != '\0' ? p->name : "/", *root = "";
    const char *rest = inside_any(name, own_folders, COUNT_OF(own_folders));
    p->kind = PLACE_READ_ONLY;
    p->is_program = strcmp(name, "/proc/self/exe") == 0;
    p->is_beneath = false;
    bool is_fact = false;
    const char *home = "";
    if (inside(name, machine->beneath) != NULL) {
        name += strlen(machine->beneath);
        p->kind = *name == '\0' ? PLACE_OWN_TOP : PLACE_OWN;
        root = machine->root;
        home = PATH_HOME;
    } else if (is_in_window(name)) {
        root = "";
    } else if (rest != NULL) {
        p->kind = *rest == '\0' ? PLACE_OWN_TOP : PLACE_OWN;
        root = machine->root;
    } else if (is_own_setting(name)) {
        root = machine->root;
    } else if (inside_any(name, simulated_folders, COUNT_OF(simulated_folders)) != NULL) {
        is_fact = !is_special(p) && !is_any(name, exceptions, COUNT_OF(exceptions));
        root = is_fact ? machine->root : "";
    }
    if (strlen(root) + strlen(home) + strlen(name) + 2 > sizeof p->real)
        return -ENAMETOOLONG;
    strcpy(stpcpy(stpcpy(p->real, root), home), name);
    if (p->kind == PLACE_OWN)
        beneath_show(p);
    return is_fact ? write_fact(p) : 0;
}

long path_of_descriptor(int fd, char name[PATH_MAX])
{
    char link[32];
    long length;
    if (fd == AT_FDCWD) {
        length = real(getcwd, name, PATH_MAX) - 1;
    } else if (descriptor_of_kind(fd, FILE_DISK) == NULL) {
        return descriptor_file(fd) == NULL ? -EBADF : -ENOTDIR;
    } else {
        (void) snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
        length = real(readlink, link, name, PATH_MAX - 1);
    }
    if (length <= 0)
        return -ENOENT;
    name[length] = '\0';
    const char *rest = inside(name, machine->root);
    const char *in_home
        = rest != NULL && *machine->beneath != '\0' ? inside(rest, PATH_HOME) : NULL;
    const size_t before = in_home != NULL ? strlen(machine->beneath) : 0;
    rest = in_home != NULL ? in_home : rest;
    if (rest == NULL)
        return 0;
    if (before + strlen(rest) >= PATH_MAX)
        return -ENAMETOOLONG;
    memmove(name + before, rest, strlen(rest) + 1);
    memcpy(name, machine->beneath, before);
    return 0;
}

/* A node may find the real name of a run's folder, whose links do change. */
static bool is_fixed(const struct place *p)
{
    return p->kind == PLACE_READ_ONLY && strstr(p->name, RUN_FOLDER_PREFIX) == NULL;
}

/* Returns the length of the link's target, or 0 if the place is no link. The simulated files have
 * no links, and the parts that a fixed place shares with the last one need no second look. */
static long read_link(const struct place *p, char target[PATH_MAX])
{
    static char without_links[PATH_MAX];
    if (p->is_program)
        return stpcpy(target, self->process->program) - target;
    if (p->kind == PLACE_DEVICE || p->kind == PLACE_DESCRIPTOR)
        return 0;
    if (is_fixed(p) && (place_is_in_root(p) || inside(without_links, p->real) != NULL))
        return 0;
    const long length = real(readlink, p->real, target, PATH_MAX - 1);
    if (is_fixed(p) && length == -EINVAL)
        strcpy(without_links, p->real);
    return length == -EINVAL ? 0 : length;
}

static void drop_last_part(char *name)
{
    char *slash = strrchr(name, '/');
    if (slash != NULL)
        *slash = '\0';
}

/* Adds the first part of `rest` to the name. Returns 0, or minus an error. */
static long add_part(struct place *p, const char *part, size_t length)
{
    struct stat facts;
    const size_t before = strlen(p->name);
    if (length <= 2 && strncmp(part, "..", length) == 0) {
        if (real(stat, p->real, &facts) == 0 && !S_ISDIR(facts.st_mode))
            return -ENOTDIR;
        if (length == 2)
            drop_last_part(p->name);
    } else if (length > NAME_MAX || before + length + 2 > sizeof p->name) {
        return -ENAMETOOLONG;
    } else {
        p->name[before] = '/';
        *(char *) mempcpy(p->name + before + 1, part, length) = '\0';
    }
    return classify(p);
}

static long walk(struct place *p, char rest[PATH_MAX], bool follows_last)
{
    static char target[2 * PATH_MAX];
    long result = classify(p);
    for (int links = 0; result == 0 && rest[strspn(rest, "/")] != '\0';) {
        const char *part = rest + strspn(rest, "/"), *after = strchrnul(part, '/');
        const bool is_last = after[strspn(after, "/")] == '\0';
        if (p->kind == PLACE_DEVICE || p->kind == PLACE_DESCRIPTOR)
            return -ENOTDIR;
        result = add_part(p, part, after - part);
        memmove(rest, after, strlen(after) + 1);
        const long length = result < 0 || (is_last && !follows_last) ? 0 : read_link(p, target);
        if (length < 0 && !is_last)
            return length;
        if (length <= 0)
            continue;
        if (++links > LINKS_MAX || length + strlen(rest) >= PATH_MAX)
            return links > LINKS_MAX ? -ELOOP : -ENAMETOOLONG;
        strcpy(target + length, rest);
        strcpy(rest, target);
        drop_last_part(p->name);
        if (*rest == '/')
            *p->name = '\0';
        result = classify(p);
    }
    return result;
}

long path_resolve(int folder, const char *path, int flags, struct place *p)
{
    static char rest[PATH_MAX];
    struct stat facts;
    if (path == NULL)
        return -EFAULT;
    const size_t length = strlen(path);
    if (length >= sizeof rest || (length == 0 && (flags & AT_EMPTY_PATH) == 0))
        return length == 0 ? -ENOENT : -ENAMETOOLONG;
    if (length == 0 && folder != AT_FDCWD) {
        p->kind = PLACE_DESCRIPTOR;
        p->number = folder;
        p->is_program = p->is_beneath = false;
        return descriptor_file(folder) != NULL ? 0 : -EBADF;
    }
    *p->name = '\0';
    long result = *path == '/' ? 0 : path_of_descriptor(folder, p->name);
    if (strcmp(p->name, "/") == 0)
        *p->name = '\0';
    const bool names_folder = length > 0 && path[length - 1] == '/';
    if (result == 0)
        result = walk(p, strcpy(rest, path), names_folder || (flags & AT_SYMLINK_NOFOLLOW) == 0);
    const bool has_place = result == 0 || result == -ENOENT;
    if (has_place && p->kind == PLACE_READ_ONLY && path_is_installed(p->real))
        installed_note_lookup();
    if (result == -ENOT_SIMULATED)
        return gap_refuse(ENOENT, "the path %s%s", p->name, rest);
    if (result == 0 && names_folder && real(lstat, p->real, &facts) == 0 && !S_ISDIR(facts.st_mode))
        return -ENOTDIR;
    return result == 0 && p->kind == PLACE_DESCRIPTOR && descriptor_file(p->number) == NULL
               ? -ENOENT
               : result;
}
