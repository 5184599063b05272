#include "analysis/program/native/calls/facts.h"

#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "analysis/program/native/calls/clocks.h"
#include "analysis/program/native/calls/disk.h"
#include "analysis/program/native/calls/snapshots.h"
#include "analysis/program/native/calls/users.h"
#include "analysis/program/native/core/gaps.h"

#define TICK (10 * MILLISECOND) /* USER_HZ is 100 */
#define PAGE 4096L
#define PROCESS_PAGES 25000L /* the real size differs from run to run */
#define ANY_PROCESS "/proc/*"
#define ANY_THREAD ANY_PROCESS "/task/*"
#define MOUNTS                                                                                     \
    "/dev/vda / ext4 ro 0 0\nproc /proc proc ro 0 0\nsysfs /sys sysfs ro 0 0\n"                    \
    "/dev/vdb /conclave ext4 rw 0 0\n/dev/vdb /tmp ext4 rw 0 0\n"                                  \
    "tmpfs /run tmpfs rw 0 0\ntmpfs /dev/shm tmpfs rw 0 0\n"
#define MOUNT_INFO                                                                                 \
    "1 1 254:0 / / ro - ext4 /dev/vda ro\n2 1 0:2 / /proc ro - proc proc ro\n"                     \
    "3 1 0:3 / /sys ro - sysfs sysfs ro\n4 1 254:16 /conclave /conclave rw - ext4 /dev/vdb rw\n"   \
    "5 1 254:16 /tmp /tmp rw - ext4 /dev/vdb rw\n6 1 0:4 / /run rw - tmpfs tmpfs rw\n"             \
    "7 1 0:5 / /dev/shm rw - tmpfs tmpfs rw\n"

/* No function of this file waits. */
static struct {
    char at[4096];
    long length;
} text;

__attribute__((format(printf, 1, 2))) static void put(const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    const long length = vsnprintf(text.at, sizeof text.at, format, arguments);
    va_end(arguments);
    text.length = MIN(length, (long) sizeof text.at - 1);
}

/* ---- The machine ----------------------------------------------------------------------------- */

static void put_times(void)
{
    const long uptime = clocks_read(CLOCK_BOOTTIME);
    put("cpu  0 0 0 %1$ld 0 0 0 0 0 0\ncpu0 0 0 0 %1$ld 0 0 0 0 0 0\nintr 0\nctxt 0\nbtime %2$ld\n"
        "processes %3$d\nprocs_running 1\nprocs_blocked 0\n",
        uptime / TICK, (clocks_read(CLOCK_REALTIME) - uptime) / SECOND, machine->last_id);
}

static void put_uptime(void)
{
    const long ticks = clocks_read(CLOCK_BOOTTIME) / TICK;
    put("%1$ld.%2$02ld %1$ld.%2$02ld\n", ticks / 100, ticks % 100);
}

static void put_memory(void)
{
    put("MemTotal: %1$ld kB\nMemFree: %1$ld kB\nMemAvailable: %1$ld kB\nBuffers: 0 kB\n"
        "Cached: 0 kB\nActive: 0 kB\nInactive: 0 kB\nSwapTotal: 0 kB\nSwapFree: 0 kB\n"
        "Shmem: 0 kB\n",
        FACTS_MEMORY_BYTES / 1024);
}

static void put_host_name(void)
{
    put("%s\n", machine->host_name);
}

/* ---- A process ------------------------------------------------------------------------------- */

/* Whom a file describes: a process, or one of its threads. */
struct subject {
    const struct process *process;
    const struct thread *thread; /* or NULL */
};

static int id_of(struct subject s)
{
    return s.thread != NULL ? s.thread->id : s.process->id;
}

static const char *name_of(struct subject s)
{
    const bool has_own = s.thread != NULL && *s.thread->name != '\0';
    return has_own ? s.thread->name : strrchr(s.process->program, '/') + 1;
}

static char state_of(struct subject s)
{
    const bool runs = s.thread != NULL ? s.thread == self : s.process == self->process;
    if (s.process->has_ended)
        return 'Z';
    return runs ? 'R' : 'S';
}

static int parent_of(const struct process *p)
{
    return p->parent != NULL ? p->parent->id : 1;
}

static int threads_of(const struct process *p)
{
    int count = 0;
    FOR_EACH (t, machine->threads)
        count += t->process == p;
    return MAX(count, 1);
}

/* The 52 fields of proc_pid_stat(5). */
static void put_stat(struct subject s)
{
    const struct process *p = s.process;
    put("%d (%.15s) %c %d %d %d 0 -1 0 0 0 0 0 %ld 0 0 0 %d %d %d 0 %ld %ld %ld"
        " 0 0 0 0 0 0 0 0 0 0 0 0 0 17 0 0 0 0 0 0 0 0 0 0 0 0 0 0\n",
        id_of(s), name_of(s), state_of(s), parent_of(p), p->group, p->session, p->busy / TICK,
        20 + p->nice, p->nice, threads_of(p), p->began_at / TICK, PROCESS_PAGES * PAGE,
        PROCESS_PAGES);
}

static void put_sizes(struct subject)
{
    put("%1$ld %1$ld 0 0 0 0 0\n", PROCESS_PAGES);
}

static void put_status(struct subject s)
{
    const struct process *p = s.process;
    put("Name:\t%1$.15s\nState:\t%2$c\nTgid:\t%3$d\nPid:\t%9$d\nPPid:\t%4$d\nTracerPid:\t0\n"
        "Uid:\t%5$ld\t%5$ld\t%5$ld\t%5$ld\nGid:\t%6$ld\t%6$ld\t%6$ld\t%6$ld\n"
        "VmSize:\t%7$ld kB\nVmRSS:\t%7$ld kB\nThreads:\t%8$d\n",
        name_of(s), state_of(s), p->id, parent_of(p), users_user(), users_group(),
        PROCESS_PAGES * PAGE / 1024, threads_of(p), id_of(s));
}

static void put_name(struct subject s)
{
    put("%.15s\n", name_of(s));
}

/* The words are in the memory of the process, which can change them, as PostgreSQL does. */
static void put_words(struct subject s)
{
    const struct process *p = s.process;
    put("/proc/%d/cmdline", p->real_id);
    const long fd = p->has_ended ? -ESRCH : real(open, text.at, O_RDONLY);
    const long length = fd < 0 ? 0 : real(read, fd, text.at, sizeof text.at);
    text.length = MAX(length, 0);
    real(close, fd);
}

/* ---- The tree -------------------------------------------------------------------------------- */

/* The files of a folder are neighbours. Each has one of the other three members. */
static const struct fact {
    const char *name, *constant;
    void (*of_machine)(void);
    void (*of_process)(struct subject s);
} facts[] = {
    {ANY_PROCESS "/cmdline", .of_process = put_words},
    {ANY_PROCESS "/comm", .of_process = put_name},
    {ANY_PROCESS "/mountinfo", .constant = MOUNT_INFO},
    {ANY_PROCESS "/mounts", .constant = MOUNTS},
    {ANY_PROCESS "/stat", .of_process = put_stat},
    {ANY_PROCESS "/statm", .of_process = put_sizes},
    {ANY_PROCESS "/status", .of_process = put_status},
    {ANY_THREAD "/comm", .of_process = put_name},
    {ANY_THREAD "/stat", .of_process = put_stat},
    {ANY_THREAD "/status", .of_process = put_status},
    {"/proc/cpuinfo", .constant = "processor\t: 0\nphysical id\t: 0\ncore id\t\t: 0\n"
                                  "cpu cores\t: 1\n\n"},
    {"/proc/loadavg", .constant = "0.00 0.00 0.00 1/1 1\n"},
    {"/proc/meminfo", .of_machine = put_memory},
    {"/proc/mounts", .constant = MOUNTS},
    {"/proc/stat", .of_machine = put_times},
    {"/proc/sys/kernel/hostname", .of_machine = put_host_name},
    {"/proc/sys/kernel/osrelease", .constant = "6.1.0\n"},
    {"/proc/sys/kernel/pid_max", .constant = "4194304\n"},
    {"/proc/sys/net/core/somaxconn", .constant = "4096\n"},
    {"/proc/sys/vm/max_map_count", .constant = "262144\n"},
    {"/proc/sys/vm/overcommit_memory", .constant = "1\n"},
    {"/proc/uptime", .of_machine = put_uptime},
    {"/proc/version", .constant = "Linux version 6.1.0 #1\n"},
    {"/sys/devices/system/cpu/cpu0/online", .constant = "1\n"},
    {"/sys/devices/system/cpu/online", .constant = "0\n"},
    {"/sys/devices/system/cpu/possible", .constant = "0\n"},
    {"/sys/devices/system/cpu/present", .constant = "0\n"},
};

/* Returns the number that is the next part of the path, and moves behind it; or -1. */
static long take_id(const char **at)
{
    const char *end = strchrnul(*at, '/');
    long id = 0;
    if (end == *at || *at + strspn(*at, "0123456789") != end)
        return -1;
    for (; *at < end; (*at)++)
        id = MIN(id * 10 + **at - '0', INT_MAX);
    return id;
}

static bool take_part(const char **at, const char *part)
{
    const size_t length = strlen(part);
    const bool is_whole = strncmp(*at, part, length) == 0
                          && (part[length - 1] == '/' || strchr("/", (*at)[length]) != NULL);
    *at += is_whole ? length : 0;
    return is_whole;
}

/* Returns the name as the table has it, and fills in whom it names. NULL: that one is gone. */
static const char *generalize(const char *name, struct subject *s)
{
    static char general[PATH_MAX + 1];
    const char *rest = name;
    if (!take_part(&rest, "/proc/"))
        return name;
    const long id = take_part(&rest, "self") ? self->process->id : take_id(&rest);
    if (id < 0)
        return name;
    FOR_EACH (p, machine->processes)
        if (p->id == id)
            s->process = p;
    const char *in_thread = rest;
    const long thread_id = take_part(&in_thread, "/task/") ? take_id(&in_thread) : -1;
    if (thread_id < 0) {
        strcpy(stpcpy(general, ANY_PROCESS), rest);
        return s->process != NULL ? general : NULL;
    }
    FOR_EACH (t, machine->threads)
        if (t->id == thread_id && t->process == s->process)
            s->thread = t;
    strcpy(stpcpy(general, ANY_THREAD), in_thread);
    return s->thread != NULL ? general : NULL;
}

/* What follows the folder and its slash in the name of the fact; or NULL. */
static const char *below(const struct fact *f, const char *folder)
{
    const size_t length = strlen(folder);
    const bool is_inside = strncmp(f->name, folder, length) == 0 && f->name[length] == '/';
    return is_inside ? f->name + length + 1 : NULL;
}

static long check_room(long result)
{
    if (result == -ENOSPC || result == -EDQUOT)
        gap_full_disk();
    return result;
}

static void tell_disk(const char *real_path)
{
    struct stat real_facts;
    if (real(lstat, real_path, &real_facts) == 0)
        disk_created(&real_facts);
}

/* It is a new file, so that those who have opened the old one read one consistent text. */
static void write_file(const struct fact *f, struct subject s, const char *real_path)
{
    if (f->of_process != NULL)
        f->of_process(s);
    else if (f->of_machine != NULL)
        f->of_machine();
    else
        put("%s", f->constant);
    if (snapshot_has_text(real_path, text.at, text.length))
        return;
    real(unlink, real_path);
    const long fd = check_room(real(open, real_path, O_WRONLY | O_CREAT | O_EXCL, 0644));
    (void) check_room(real(write, fd, text.at, text.length));
    real(close, fd);
    tell_disk(real_path);
    snapshot_take(real_path, text.at, text.length);
}

enum fact_state facts_write(const char *name, const char *real_path)
{
    struct subject s = {0};
    if ((name = generalize(name, &s)) == NULL)
        return FACT_NO_PROCESS;
    for (const struct fact *f = facts; f < facts + COUNT_OF(facts); f++) {
        if (strcmp(f->name, name) == 0)
            write_file(f, s, real_path);
        else if (below(f, name) == NULL)
            continue;
        else if (!snapshot_is_below(real_path) && check_room(real(mkdir, real_path, 0755)) == 0)
            tell_disk(real_path);
        return FACT_WRITTEN;
    }
    return FACT_UNKNOWN;
}

static void list_id(struct buffer *names, int id)
{
    buffer_add_number(names, "", id);
    buffer_add(names, "", 1);
}

static void list_processes(struct buffer *names)
{
    buffer_add(names, "self", sizeof "self");
    FOR_EACH (p, machine->processes)
        list_id(names, p->id);
}

static void list_threads(const struct process *p, struct buffer *names)
{
    FOR_EACH (t, machine->threads)
        if (t->process == p)
            list_id(names, t->id);
}

void facts_list(const char *folder, struct buffer *names)
{
    struct subject s = {0};
    const char *last = "";
    folder = generalize(folder, &s);
    for (const struct fact *f = facts; folder != NULL && f < facts + COUNT_OF(facts); f++) {
        const char *rest = below(f, folder);
        const size_t length = rest != NULL ? strcspn(rest, "/") : 0;
        if (rest == NULL || strncmp(rest, last, length + 1) == 0)
            continue;
        last = rest;
        if (*rest == '*' && s.process != NULL) {
            list_threads(s.process, names);
        } else if (*rest == '*') {
            list_processes(names);
        } else {
            buffer_add(names, rest, length);
            buffer_add(names, "", 1);
        }
    }
}
