#include "analysis/program/disk/unsynced.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/memory.h"
#include "analysis/program/disk/file_changes.h"
#include "sim/base/rng.h"

#define PAGE 4096
#define WRITEBACK (30 * SECOND) /* vm.dirty_expire_centisecs; Linux can take 5 s more */
#define LIST_COUNT 4096u
#define OFFSET_MAX (INT64_C(1) << 60)

struct unsynced_write {
    struct unsynced_write *earlier;
    int64_t number; /* among the writes of the node, from 1 */
    struct file_change change;
    char replaced[];
};

struct unsynced_file {
    struct unsynced_file *next;
    uint64_t inode;
    struct unsynced_write *last; /* NULL: the file is clean */
    sim_ns dirty_since;
    bool is_mapped;
    bool was_emptied; /* and not closed since */
};

/* ---- Which writes are unsynced --------------------------------------------------------------- */

static void keep_up_to(struct unsynced_file *f, int64_t number)
{
    struct unsynced_write **link = &f->last;
    for (; *link != NULL && (*link)->number > number; link = &(*link)->earlier)
        f->dirty_since = (*link)->change.at;
    for (struct unsynced_write *w; (w = *link) != NULL; free(w))
        *link = w->earlier;
}

static void keep_all(struct unsynced_file *f)
{
    keep_up_to(f, INT64_MAX);
}

static void write_back_if_due(struct unsynced_file *f, sim_ns now)
{
    if (now - f->dirty_since >= WRITEBACK)
        keep_all(f);
}

static void add_write(struct unsynced_file *f, int64_t number, const struct file_change *c,
                      const char *replaced)
{
    const size_t length = (size_t) file_change_replaced(c);
    write_back_if_due(f, c->at);
    if (f->is_mapped)
        return;
    struct unsynced_write *w = memory_resize(NULL, 1, sizeof *w + length);
    *w = (struct unsynced_write){f->last, number, *c};
    memcpy(w->replaced, replaced, length);
    if (f->last == NULL)
        f->dirty_since = c->at;
    f->last = w;
}

/* For all kinds but FILE_WRITTEN. */
static void follow(const struct unsynced *u, struct unsynced_file *f, const struct file_change *c)
{
    if (c->kind == FILE_SYNCED) {
        write_back_if_due(f, c->at);
        keep_up_to(f, u->writes - c->count);
    } else if (c->kind != FILE_CLOSED || f->was_emptied) {
        keep_all(f);
    }
    if (c->kind == FILE_CREATED || c->kind == FILE_MAPPED)
        f->is_mapped = c->kind == FILE_MAPPED;
    if (c->kind == FILE_CREATED || c->kind == FILE_CLOSED)
        f->was_emptied = false;
    if (c->kind == FILE_RESIZED && c->size == 0)
        f->was_emptied = true;
}

static struct unsynced_file *find_file(const struct unsynced *u, uint64_t inode)
{
    struct unsynced_file *f = u->lists != NULL ? u->lists[inode % LIST_COUNT] : NULL;
    while (f != NULL && f->inode != inode)
        f = f->next;
    return f;
}

static void take_change(struct unsynced *u, const struct file_change *c, const char *replaced)
{
    if (c->inode == EVERY_INODE) {
        for (unsigned i = 0; u->lists != NULL && i < LIST_COUNT; i++)
            for (struct unsynced_file *f = u->lists[i]; f != NULL; f = f->next)
                follow(u, f, c);
        return;
    }
    if (u->lists == NULL)
        u->lists = memory_array(LIST_COUNT, sizeof(struct unsynced_file *));
    struct unsynced_file *f = find_file(u, c->inode);
    if (f == NULL) {
        f = memory_array(1, sizeof *f);
        struct unsynced_file **list = &u->lists[c->inode % LIST_COUNT];
        *f = (struct unsynced_file){.next = *list, .inode = c->inode};
        *list = f;
    }
    if (c->kind == FILE_WRITTEN)
        add_write(f, ++u->writes, c, replaced);
    else
        follow(u, f, c);
}

static void forget_clean_in(struct unsynced_file **link, sim_ns now)
{
    while (*link != NULL) {
        struct unsynced_file *f = *link;
        write_back_if_due(f, now);
        if (f->last != NULL || f->is_mapped || f->was_emptied) {
            link = &f->next;
        } else {
            *link = f->next;
            free(f);
        }
    }
}

/* Returns whether a file is left. */
static bool forget_clean_files(struct unsynced *u, sim_ns now)
{
    bool has_files = false;
    for (unsigned i = 0; u->lists != NULL && i < LIST_COUNT; i++) {
        forget_clean_in(&u->lists[i], now);
        has_files |= u->lists[i] != NULL;
    }
    return has_files;
}

void unsynced_close_all(struct unsynced *u)
{
    (void) take_change(u, &(struct file_change){.kind = FILE_CLOSED, .inode = EVERY_INODE}, "");
}

void unsynced_free(struct unsynced *u)
{
    for (unsigned i = 0; u->lists != NULL && i < LIST_COUNT; i++)
        for (struct unsynced_file *f; (f = u->lists[i]) != NULL; free(f)) {
            keep_all(f);
            u->lists[i] = f->next;
        }
    free((void *) u->lists);
    *u = (struct unsynced){0};
}

/* ---- The records of the kernel --------------------------------------------------------------- */

static bool is_in_range(int64_t number)
{
    return number >= 0 && number < OFFSET_MAX;
}

static bool take_changes(struct unsynced *u, const struct bytes *all, struct failure *failure)
{
    struct file_change c;
    size_t done = 0;
    while (all->length - done >= sizeof c) {
        memcpy(&c, all->at + done, sizeof c);
        if (!is_in_range(c.size) || !is_in_range(c.offset) || !is_in_range(c.count))
            break;
        const size_t replaced = c.kind == FILE_WRITTEN ? (size_t) file_change_replaced(&c) : 0;
        if (replaced > all->length - done - sizeof c)
            break;
        take_change(u, &c, all->at + done + sizeof c);
        done += sizeof c + replaced;
    }
    return done == all->length || failure_set_user(failure, "has damaged the list of its writes");
}

/* Returns 0, or the number of the error. A missing file is empty. */
static int read_and_empty(const char *path, struct bytes *into)
{
    char piece[16 * 1024];
    const int fd = open(path, O_RDWR | O_CLOEXEC | O_NOFOLLOW);
    if (fd < 0)
        return errno == ENOENT ? 0 : errno;
    ssize_t got;
    while ((got = read(fd, piece, sizeof piece)) > 0)
        bytes_add(into, piece, (size_t) got);
    const bool has_failed = got < 0 || (into->length > 0 && ftruncate(fd, 0) != 0);
    const int error = has_failed ? errno : 0;
    (void) close(fd);
    return error;
}

bool unsynced_read(struct unsynced *u, const char *folder, sim_ns now, struct failure *failure)
{
    struct bytes path = {0}, all = {0};
    bytes_add_text(&path, folder);
    bytes_add_text(&path, FILE_CHANGES_ENDING);
    const int error = read_and_empty(path.at, &all);
    const bool good = error == 0 ? take_changes(u, &all, failure)
                                 : failure_set(failure, "cannot read the writes of %s: %s", folder,
                                               strerror(error));
    (void) forget_clean_files(u, now);
    u->read_at = now;
    bytes_free(&path);
    bytes_free(&all);
    return good;
}

/* ---- A crash --------------------------------------------------------------------------------- */

struct loss {
    int64_t unsynced, lost; /* writes */
    int64_t spared;         /* the first bytes of the oldest lost write */
    int64_t bytes;
};

/* On a real machine, most crashes come before any writeback. So half of them lose all. */
static struct loss draw_loss(const struct unsynced_file *f, uint64_t seed, const char *path)
{
    struct rng stream = rng_stream(seed, RNG_DISK, rng_key(path, strlen(path)), 0);
    struct loss loss = {0};
    for (const struct unsynced_write *w = f->last; w != NULL; w = w->earlier)
        loss.unsynced++;
    const bool loses_all = rng_below(&stream, 2) == 0;
    loss.lost = loses_all ? loss.unsynced : rng_between(&stream, 0, loss.unsynced);
    const struct unsynced_write *w = f->last;
    for (int64_t left = loss.lost; left > 0 && w != NULL; left--, w = w->earlier) {
        const int64_t first = w->change.offset, last = first + w->change.count - 1;
        if (left == 1 && !loses_all && last > first) {
            const int64_t page = rng_between(&stream, first / PAGE, last / PAGE);
            loss.spared = page * PAGE > first ? page * PAGE - first : 0;
        }
        loss.bytes += w->change.count;
    }
    loss.bytes -= loss.spared;
    return loss;
}

static bool undo_write(int fd, const struct unsynced_write *w, int64_t spared)
{
    const struct file_change *c = &w->change;
    const int64_t end = file_change_replaced(c);
    for (int64_t done = spared, more; done < end; done += more)
        if ((more = pwrite(fd, w->replaced + done, (size_t) (end - done), c->offset + done)) <= 0)
            return false;
    const bool has_grown = spared > 0 && c->offset + spared > c->size;
    return c->offset + c->count <= c->size
           || ftruncate(fd, has_grown ? c->offset + spared : c->size) == 0;
}

#ifdef __APPLE__
#define st_atim st_atimespec
#define st_mtim st_mtimespec
#endif

/* The file keeps its rights, and its simulated date. */
static bool undo_writes(const char *real_path, const struct stat *facts,
                        const struct unsynced_file *f, struct loss loss)
{
    (void) chmod(real_path, S_IRUSR | S_IWUSR);
    const int fd = open(real_path, O_WRONLY | O_CLOEXEC | O_NOFOLLOW);
    bool good = fd >= 0;
    for (const struct unsynced_write *w = f->last; good && loss.lost > 0; w = w->earlier)
        good = undo_write(fd, w, --loss.lost == 0 ? loss.spared : 0);
    good = good && fchmod(fd, facts->st_mode & 07777) == 0
           && futimens(fd, (const struct timespec[]){facts->st_atim, facts->st_mtim}) == 0;
    if (fd >= 0)
        (void) close(fd);
    return good;
}

struct walk {
    struct unsynced *unsynced;
    const struct unsynced_crash *crash;
    struct failure *failure;
    struct bytes real, seen; /* the present path, on this machine and for the node */
};

static bool crash_file(struct walk *k, const struct stat *facts)
{
    char words[512];
    struct unsynced_file *f = find_file(k->unsynced, facts->st_ino);
    if (f == NULL || f->last == NULL)
        return true;
    const struct loss loss = draw_loss(f, k->crash->seed, k->seen.at);
    if (loss.lost > 0 && !undo_writes(k->real.at, facts, f, loss))
        return failure_set(k->failure, "cannot undo the writes to %s: %s", k->real.at,
                           strerror(errno));
    keep_all(f); /* it may have another name */
    (void) snprintf(words, sizeof words,
                    "%" PRId64 " of %" PRId64 " unsynced write%s (%" PRId64 " byte%s) to %s",
                    loss.lost, loss.unsynced, loss.unsynced == 1 ? "" : "s", loss.bytes,
                    loss.bytes == 1 ? "" : "s", k->seen.at);
    if (loss.lost > 0)
        k->crash->tell(k->crash->context, k->seen.at, words);
    return true;
}

static int is_child(const struct dirent *entry)
{
    return strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0;
}

static int by_name(const struct dirent **a, const struct dirent **b)
{
    return strcmp((*a)->d_name, (*b)->d_name);
}

static void add_step(struct bytes *path, const char *name)
{
    bytes_add_text(path, "/");
    bytes_add_text(path, name);
}

/* It follows no links. What it cannot reach loses nothing. */
static bool crash_entry(struct walk *k, const char *real_name, const char *seen_name)
{
    const size_t real_length = k->real.length, seen_length = k->seen.length;
    struct dirent **entries = NULL;
    struct stat facts;
    add_step(&k->real, real_name);
    add_step(&k->seen, seen_name);
    const bool exists = lstat(k->real.at, &facts) == 0;
    bool good = !exists || !S_ISREG(facts.st_mode) || crash_file(k, &facts);
    const bool is_folder = exists && S_ISDIR(facts.st_mode);
    const int count = is_folder ? scandir(k->real.at, &entries, is_child, by_name) : 0;
    if (count < 0)
        (void) memory_check_error(errno);
    for (int i = 0; i < count; i++) {
        good = good && crash_entry(k, entries[i]->d_name, entries[i]->d_name);
        free(entries[i]);
    }
    free((void *) entries);
    k->real.length = real_length;
    k->seen.length = seen_length;
    return good;
}

bool unsynced_crash(struct unsynced *u, const char *folder, const struct unsynced_crash *crash,
                    struct failure *failure)
{
    struct walk k = {.unsynced = u, .crash = crash, .failure = failure};
    bool good = true;
    const bool has_files = forget_clean_files(u, crash->at);
    bytes_add_text(&k.real, folder);
    if (has_files && crash->has_root)
        good = crash_entry(&k, "conclave", "conclave") && crash_entry(&k, "tmp", "tmp");
    else if (has_files)
        good = crash_entry(&k, ".", "conclave");
    bytes_free(&k.real);
    bytes_free(&k.seen);
    unsynced_free(u);
    return good;
}
