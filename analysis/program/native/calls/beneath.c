#include "analysis/program/native/calls/beneath.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "analysis/base/file_marks.h"
#include "analysis/program/native/calls/disk.h"
#include "analysis/program/native/calls/installed.h"
#include "analysis/program/native/core/gaps.h"

#define PIECE 32768
#define HEAD_SIZE 4096

/* One name, in the node's root and in the real folder. Nothing here waits. */
static char own[PATH_MAX], original[PATH_MAX];

static bool choose(const char *rest)
{
    return snprintf(own, PATH_MAX, "%s" PATH_HOME "%s", machine->root, rest) < PATH_MAX
           && snprintf(original, PATH_MAX, "%s%s", machine->beneath, rest) < PATH_MAX;
}

static bool choose_name(const char *name)
{
    const char *rest = *machine->beneath != '\0' ? path_in_home(name) : NULL;
    return rest != NULL && choose(rest);
}

static const char *removal_mark(void)
{
    static char mark[PATH_MAX + 32];
    uint64_t hash = 0xcbf29ce484222325;
    for (const char *at = original; *at != '\0'; at++)
        hash = (hash ^ (unsigned char) *at) * 0x100000001b3;
    (void) snprintf(mark, sizeof mark, "%s/" BENEATH_REMOVED "/%lx", machine->root, hash);
    return mark;
}

/* Pipes, sockets and devices would lead out of the run. */
static bool shows_through(struct stat *facts)
{
    if (real(lstat, own, facts) != -ENOENT || real(lstat, original, facts) != 0)
        return false;
    const bool is_plain
        = S_ISREG(facts->st_mode) || S_ISDIR(facts->st_mode) || S_ISLNK(facts->st_mode);
    return is_plain && real(access, removal_mark(), F_OK) != 0;
}

static long copy_file(int mode)
{
    const long from = real(open, original, O_RDONLY | O_NOFOLLOW);
    const long to = from < 0 ? from : real(open, own, O_WRONLY | O_CREAT | O_EXCL, mode);
    long result = to;
    while (result >= 0 && (result = real(sendfile, to, from, NULL, 1L << 30)) > 0)
        continue;
    real(close, from);
    real(close, to);
    installed_note_read(original);
    return result;
}

/* No crash loses the copy, because it is not in the list of the node's writes. */
static void make_own(const struct stat *of_original)
{
    static char target[PATH_MAX];
    const int mode = (of_original->st_mode & 0777) | S_IRUSR | S_IWUSR;
    struct stat facts;
    long result;
    if (S_ISLNK(of_original->st_mode)) {
        const long length = real(readlink, original, target, PATH_MAX - 1);
        target[MAX(length, 0)] = '\0';
        result = real(symlink, target, own);
    } else {
        result = S_ISDIR(of_original->st_mode) ? real(mkdir, own, mode | S_IXUSR) : copy_file(mode);
    }
    if (result == -ENOSPC || result == -EDQUOT)
        gap_full_disk();
    if (result < 0 || real(lstat, own, &facts) != 0)
        gap_end_run("the host refuses a copy of %s: error %ld", original, -result);
    disk_created(&facts);
}

void beneath_show(struct place *p)
{
    struct stat facts;
    if (!choose_name(p->name) || !shows_through(&facts))
        return;
    if (!S_ISREG(facts.st_mode)) {
        make_own(&facts);
        return;
    }
    p->kind = PLACE_READ_ONLY;
    p->is_beneath = true;
    strcpy(p->real, original);
}

void beneath_copy(struct place *p)
{
    struct stat facts;
    if (!p->is_beneath || !choose_name(p->name))
        return;
    if (shows_through(&facts))
        make_own(&facts);
    p->kind = PLACE_OWN;
    p->is_beneath = false;
    strcpy(p->real, own);
}

/* Calls `visit` for each entry of the chosen real folder, with that entry chosen. */
static void each_entry(void (*visit)(const struct dirent64 *e, struct buffer *into),
                       struct buffer *into)
{
    const size_t own_length = strlen(own), length = strlen(original);
    const long fd = real(open, original, O_RDONLY | O_DIRECTORY | O_NOFOLLOW);
    struct buffer all = {0};
    for (long got; fd >= 0 && (got = real(getdents64, fd, buffer_room(&all, PIECE), PIECE)) > 0;)
        all.length += got;
    real(close, fd);
    for (long at = 0; at < all.length; at += ((struct dirent64 *) (all.at + at))->d_reclen) {
        const struct dirent64 *e = (struct dirent64 *) (all.at + at);
        const bool is_child = strcmp(e->d_name, ".") != 0 && strcmp(e->d_name, "..") != 0;
        if (!is_child || MAX(own_length, length) + strlen(e->d_name) + 2 > PATH_MAX)
            continue;
        own[own_length] = original[length] = '/';
        strcpy(own + own_length + 1, e->d_name);
        strcpy(original + length + 1, e->d_name);
        visit(e, into);
    }
    own[own_length] = original[length] = '\0';
    buffer_free(&all);
}

static void release_chosen(const struct dirent64 *, struct buffer *unused)
{
    struct stat facts;
    if (real(lstat, original, &facts) != 0 || real(access, removal_mark(), F_OK) == 0)
        return;
    if (shows_through(&facts))
        make_own(&facts);
    if (real(lstat, own, &facts) == 0 && S_ISDIR(facts.st_mode))
        each_entry(release_chosen, unused);
    if (real(mknod, removal_mark(), S_IFREG | S_IRUSR, 0) != 0)
        gap_full_disk();
}

void beneath_release(const struct place *p)
{
    if (choose_name(p->name))
        release_chosen(NULL, NULL);
}

/* Such files appear between a run and its repetition, which a later command can make. So they are
 * known by their content. One that another shard is still writing has none yet. */
static bool is_written_by_fuzz(const char *name)
{
    static char head[HEAD_SIZE];
    const bool is_yaml = strstr(name, ".yaml") != NULL || strstr(name, ".yml") != NULL;
    if (!is_yaml && strstr(name, ".xml") == NULL)
        return false;
    if (strcmp(strrchr(name, '.'), ".part") == 0)
        return true;
    const long fd = real(open, original, O_RDONLY | O_NOFOLLOW);
    const long length = real(read, fd, head, sizeof head - 1);
    real(close, fd);
    head[MAX(length, 0)] = '\0';
    if (!is_yaml)
        return strstr(head, "<testsuite name=\"" MARK_OF_JUNIT "\"") != NULL;
    return strstr(head, MARK_OF_SERVER_FILE) != NULL || strstr(head, "\n# " MARK_OF_TEST) != NULL;
}

static void list_chosen(const struct dirent64 *e, struct buffer *entries)
{
    struct stat facts;
    if (shows_through(&facts) && !is_written_by_fuzz(e->d_name))
        buffer_add(entries, e, e->d_reclen);
}

void beneath_list(const char *name, struct buffer *entries)
{
    if (choose_name(name))
        each_entry(list_chosen, entries);
}
