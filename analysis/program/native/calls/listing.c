/* Reads folders. Real file systems have different orders, so the names are sorted. */
#include <dirent.h>
#include <stddef.h>
#include <string.h>

#include "analysis/program/native/calls/beneath.h"
#include "analysis/program/native/calls/disk.h"
#include "analysis/program/native/calls/facts.h"
#include "analysis/program/native/calls/paths.h"
#include "analysis/program/native/core/trap.h"

#define PIECE 32768

struct entry {
    const struct dirent64 *real;
};

/* qsort() would call the program's malloc. This is Shell's sort. */
static void sort(struct entry *entries, long count)
{
    for (long gap = count / 2; gap > 0; gap = gap == 2 ? 1 : gap * 5 / 11)
        for (long i = gap; i < count; i++) {
            const struct entry moved = entries[i];
            long k = i;
            for (; k >= gap && strcmp(entries[k - gap].real->d_name, moved.real->d_name) > 0;
                 k -= gap)
                entries[k] = entries[k - gap];
            entries[k] = moved;
        }
}

static void add_entry(struct disk_file *d, const char *name, long inode, int type)
{
    const long size = (offsetof(struct dirent64, d_name) + strlen(name) + 8) / 8 * 8;
    struct dirent64 *e = memset(buffer_room(&d->listing, size), 0, size);
    d->listing.length += size;
    e->d_ino = inode;
    e->d_off = d->listing.length;
    e->d_reclen = size;
    e->d_type = type;
    strcpy(e->d_name, name);
}

static long list_real(int fd, struct disk_file *d, const char *name)
{
    struct buffer all = {0}, entries = {0};
    long got = real(lseek, fd, 0, SEEK_SET);
    while (got >= 0 && (got = real(getdents64, fd, buffer_room(&all, PIECE), PIECE)) > 0)
        all.length += got;
    beneath_list(name, &all);
    for (long at = 0; at < all.length; at += ((struct dirent64 *) (all.at + at))->d_reclen)
        buffer_add(&entries, &(struct entry){(struct dirent64 *) (all.at + at)},
                   sizeof(struct entry));
    struct entry *sorted = (struct entry *) entries.at;
    const long count = entries.length / sizeof *sorted;
    sort(sorted, count);
    for (long i = 0; i < count; i++) {
        const struct dirent64 *e = sorted[i].real;
        add_entry(d, e->d_name, d->is_own ? disk_inode(e->d_ino) : (long) e->d_ino, e->d_type);
    }
    buffer_free(&all);
    buffer_free(&entries);
    return got;
}

/* Programs read /proc/self/fd to close their descriptors. */
static void list_descriptors(struct disk_file *d)
{
    struct buffer name = {0};
    add_entry(d, ".", 1, DT_DIR);
    add_entry(d, "..", 1, DT_DIR);
    for (int fd = 0; fd < DESCRIPTORS_MAX; fd++)
        if (descriptor_file(fd) != NULL) {
            buffer_drop(&name, name.length);
            buffer_add_number(&name, "", fd);
            name.at[name.length] = '\0';
            add_entry(d, name.at, fd + 1, DT_LNK);
        }
    buffer_free(&name);
}

static void list_facts(struct disk_file *d, const char *folder)
{
    struct buffer names = {0};
    add_entry(d, ".", 1, DT_DIR);
    add_entry(d, "..", 1, DT_DIR);
    facts_list(folder, &names);
    for (long at = 0; at < names.length; at += strlen(names.at + at) + 1)
        add_entry(d, names.at + at, at + 2, DT_UNKNOWN);
    buffer_free(&names);
}

static long list(int fd, struct disk_file *d)
{
    static char name[PATH_MAX];
    const long result = path_of_descriptor(fd, name);
    const bool is_in_proc = strncmp(name, "/proc/", 6) == 0;
    buffer_drop(&d->listing, d->listing.length);
    d->listed = 0;
    if (result == 0 && is_in_proc && strcmp(strrchr(name, '/'), "/fd") == 0)
        list_descriptors(d);
    else if (result == 0 && d->is_in_root && !d->is_own)
        list_facts(d, name);
    else if (result == 0 && strcmp(name, "/dev") != 0)
        return list_real(fd, d, name);
    return result;
}

static long sys_getdents64(int fd, char *into, unsigned size)
{
    struct disk_file *d = descriptor_of_kind(fd, FILE_DISK);
    if (d == NULL)
        return descriptor_file(fd) == NULL ? -EBADF : -ENOTDIR;
    long result = d->is_listed ? 0 : list(fd, d);
    d->is_listed = result == 0;
    if (result < 0)
        return result;
    while (d->listed < d->listing.length) {
        const struct dirent64 *e = (const struct dirent64 *) (d->listing.at + d->listed);
        if (result + e->d_reclen > size)
            return result > 0 ? result : -EINVAL;
        memcpy(into + result, e, e->d_reclen);
        result += e->d_reclen;
        d->listed += e->d_reclen;
    }
    return result;
}

CALL_TABLE(listing, CALL(getdents64));
