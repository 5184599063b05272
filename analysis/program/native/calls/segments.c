#include "analysis/program/native/calls/segments.h"

#include <fcntl.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/shm.h>

#include "analysis/program/native/calls/facts.h"
#include "analysis/program/native/calls/users.h"
#include "analysis/program/native/core/trap.h"

#define PERMISSIONS 0777

struct segment {
    struct segment *next;
    int id, key, mode, creator;
    long size, attachments;
    bool is_removed; /* it ends with its last attachment */
};

struct attachment {
    struct attachment *next;
    struct segment *segment;
    long address;
};

static const char *path_of(int id)
{
    static char path[PATH_MAX + 32];
    (void) snprintf(path, sizeof path, "%s/segment-%d", machine->root, id);
    return path;
}

static struct segment *numbered(int id)
{
    FOR_EACH (s, machine->segments)
        if (s->id == id)
            return s;
    return NULL;
}

static void free_if_unused(struct segment *s)
{
    if (!s->is_removed || s->attachments > 0)
        return;
    real(unlink, path_of(s->id));
    LIST_REMOVE(machine->segments, s);
    memory_give(s);
}

static void attach(struct process *p, struct segment *s, long address)
{
    struct attachment *a = memory_take(sizeof *a);
    *a = (struct attachment){p->attachments, s, address};
    p->attachments = a;
    s->attachments++;
}

static void detach(struct process *p, struct attachment *a)
{
    LIST_REMOVE(p->attachments, a);
    a->segment->attachments--;
    free_if_unused(a->segment);
    memory_give(a);
}

void segments_inherit(struct process *child, const struct process *parent)
{
    FOR_EACH (a, parent->attachments)
        attach(child, a->segment, a->address);
}

void segments_forget(struct process *p)
{
    while (p->attachments != NULL)
        detach(p, p->attachments);
}

static long add_segment(int key, size_t size, int mode)
{
    if (size == 0 || size > FACTS_MEMORY_BYTES)
        return size == 0 ? -EINVAL : -ENOMEM;
    const int id = ++machine->last_segment;
    real(unlink, path_of(id)); /* one from before a crash */
    const long fd = real(open, path_of(id), O_RDWR | O_CREAT | O_EXCL, 0600);
    const long result = fd < 0 ? fd : real(ftruncate, fd, size);
    real(close, fd);
    if (result < 0)
        return result;
    struct segment *s = memory_take(sizeof *s);
    *s = (struct segment){machine->segments, id, key, mode, self->process->id, size, 0, false};
    machine->segments = s;
    return id;
}

static long sys_shmget(int key, size_t size, int flags)
{
    if ((flags & SHM_HUGETLB) != 0)
        return -ENOMEM; /* as without reserved huge pages */
    FOR_EACH (s, machine->segments) {
        if (key == IPC_PRIVATE || s->key != key)
            continue;
        if ((~flags & (IPC_CREAT | IPC_EXCL)) == 0)
            return -EEXIST;
        return size <= (size_t) s->size ? s->id : -EINVAL;
    }
    const bool creates = key == IPC_PRIVATE || (flags & IPC_CREAT) != 0;
    return creates ? add_segment(key, size, flags & PERMISSIONS) : -ENOENT;
}

static long sys_shmat(int id, void *wanted, int flags)
{
    struct segment *s = numbered(id);
    if (s == NULL)
        return -EINVAL;
    if ((flags & ~SHM_RDONLY) != 0)
        return gap_refuse_argument(EINVAL, "the flags", flags);
    const bool writes = (flags & SHM_RDONLY) == 0;
    const long fd = real(open, path_of(id), writes ? O_RDWR : O_RDONLY);
    if (fd < 0)
        return fd;
    const long address = real(mmap, wanted, s->size, PROT_READ | (writes ? PROT_WRITE : 0),
                              MAP_SHARED | (wanted != NULL ? MAP_FIXED_NOREPLACE : 0), fd, 0);
    real(close, fd);
    if (address >= 0)
        attach(self->process, s, address);
    return address == -EEXIST ? -EINVAL : address;
}

static long sys_shmdt(long address)
{
    FOR_EACH (a, self->process->attachments)
        if (a->address == address) {
            real(munmap, address, a->segment->size);
            detach(self->process, a);
            return 0;
        }
    return -EINVAL;
}

static long sys_shmctl(int id, int command, struct shmid_ds *facts)
{
    struct segment *s = numbered(id);
    if (command != IPC_STAT && command != IPC_RMID)
        return gap_refuse_argument(EINVAL, "the command", command);
    if (s == NULL)
        return -EINVAL;
    if (command == IPC_RMID) {
        s->key = IPC_PRIVATE;
        s->is_removed = true;
        free_if_unused(s);
        return 0;
    }
    *facts = (struct shmid_ds){
        .shm_perm = {.__key = s->key, .mode = s->mode | (s->is_removed ? SHM_DEST : 0)},
        .shm_segsz = s->size,
        .shm_cpid = s->creator,
        .shm_nattch = s->attachments};
    facts->shm_perm.uid = facts->shm_perm.cuid = users_user();
    facts->shm_perm.gid = facts->shm_perm.cgid = users_group();
    return 0;
}

CALL_TABLE(segment, CALL(shmget), CALL(shmat), CALL(shmdt), CALL(shmctl));
