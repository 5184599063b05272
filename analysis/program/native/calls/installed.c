#include "analysis/program/native/calls/installed.h"

#include <link.h>
#include <string.h>

#include "analysis/program/native/calls/disk.h"
#include "analysis/program/native/calls/paths.h"
#include "analysis/program/native/core/padding.h"

#define FREE_CALLS_MAX 100000 /* in a row; time must pass for a loop that waits for such a file */
#define INDEX_ROOM (1L << 32)

static const char *const indexes[] = {LOADER_CACHE, "/locale-archive", "/gconv-modules.cache"};

/* No free call waits, so one thread's flag never reaches another thread. */
static bool is_free;
static long free_calls;

void installed_note_read(const char *path)
{
    uint64_t hash = 0;
    for (const char *at = path; *at != '\0'; at++)
        hash = hash * 0x100000001b3 + *at;
    uint64_t *known = &machine->known_paths[hash % COUNT_OF(machine->known_paths)];
    if (*known != hash && strcmp(path, LOADER_CACHE) != 0)
        real(write, REAL_HOST_FILES, path, strlen(path) + 1);
    *known = hash;
}

void installed_note_libraries(void)
{
    for (const struct link_map *m = _r_debug.r_map; m != NULL; m = m->l_next)
        if (*m->l_name == '/' && path_is_installed(m->l_name))
            installed_note_read(m->l_name);
}

static bool is_installed(int fd)
{
    const struct disk_file *d = descriptor_of_kind(fd, FILE_DISK);
    return d != NULL && !d->is_in_root;
}

void *installed_address_of(int fd)
{
    static char name[PATH_MAX];
    if (!is_installed(fd) || path_of_descriptor(fd, name) != 0)
        return NULL;
    for (int i = 0; i < COUNT_OF(indexes); i++)
        if (strstr(name, indexes[i]) != NULL)
            return (char *) machine - (i + 1) * INDEX_ROOM;
    return NULL;
}

void installed_begin_call(int number, const greg_t *registers)
{
    switch (number) {
    case SYS_brk:
    case SYS_mmap:
    case SYS_mremap:
    case SYS_munmap:
        is_free = true;
        break;
    case SYS_lseek: /* Java jumps in its archives; its long start must not become one event */
        is_free = registers[REG_RSI] == 0 && is_installed(registers[REG_RDI]);
        break;
    case SYS_read:
    case SYS_getdents64:
    case SYS_fstat:
    case SYS_newfstatat:
    case SYS_ioctl:
    case SYS_close:
        is_free = is_installed(registers[REG_RDI]);
        break;
    default:
        is_free = false;
    }
}

void installed_note_lookup(void)
{
    is_free = true;
}

bool installed_call_was_free(void)
{
    free_calls = is_free ? free_calls + 1 : 0;
    is_free = false;
    return free_calls > 0 && free_calls <= FREE_CALLS_MAX;
}
