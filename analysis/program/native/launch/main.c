/* The program that Conclave starts when a node boots. It makes the simulated kernel and the node's
 * folders, and stays until the machine crashes. For each event `start` it forks the first process,
 * which runs inside the simulation: see command.h. The launcher
 * is the real parent of all processes, and serves the network while there are none.
 *
 * Its arguments are the path of the library, and `go` if the command is written in Go. */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "analysis/program/disk/file_changes.h"
#include "analysis/program/disk/folder.h"
#include "analysis/program/native/calls/beneath.h"
#include "analysis/program/native/calls/clocks.h"
#include "analysis/program/native/calls/paths.h"
#include "analysis/program/native/calls/processes.h"
#include "analysis/program/native/calls/users.h"
#include "analysis/program/native/core/events.h"
#include "analysis/program/native/core/padding.h"
#include "analysis/program/native/core/trap.h"
#include "analysis/program/native/launch/command.h"
#include "analysis/program/native/launch/confine.h"
#include "analysis/program/native/network/localhost.h"

#define FIRST_LINE "{\"protocol\":1,\"server\":true}\n"

/* ---- Outside the simulation ------------------------------------------------------------------ */

/* Returns what is missing, or NULL. */
static const char *arrange_descriptors(const char *library)
{
    if (dup2(0, REAL_EVENTS) < 0 || dup2(1, REAL_OUTPUT) < 0 || dup2(3, REAL_ANSWERS) < 0
        || dup2(4, REAL_LIFELINE) < 0)
        return "only `conclave --program SERVER_FILE` can start this program";
    const int memory = memfd_create("conclave", 0);
    if (memory < 0 || ftruncate(memory, MACHINE_BYTES) != 0 || dup2(memory, REAL_MEMORY) < 0)
        return "memfd_create is forbidden";
    if (dup2(open(library, O_RDONLY), REAL_LIBRARY) < 0)
        return "the library conclave-native.so cannot be read";
    if (dup2(open("/proc/self/exe", O_RDONLY), REAL_LAUNCHER) < 0)
        return "the launcher cannot be read";
    real(close_range, 3, REAL_LIFELINE - 1, 0);
    real(close_range, REAL_DESCRIPTORS_END, ~0u, 0);
    return NULL;
}

/* The name of the server file's `hostname`, or else the node's own. */
static const char *host_name_of(struct json_span start, const char *node)
{
    const struct json_span all = events_field(events_field(start, "server"), "hostnames");
    const struct json_span name = events_field(all, node);
    return name.at != NULL ? text_of(name) : node;
}

static void describe_node(struct json_span start)
{
    const struct json_span lists[]
        = {events_field(start, "nodes"), events_field(start, "services")};
    struct buffer hosts = {0};
    for (int i = 0; i < COUNT_OF(lists); i++)
        for (struct json_span name = {0};
             lists[i].at != NULL && json_span_next(lists[i], NULL, &name);) {
            const uint32_t address = address_of(name.at + 1);
            buffer_add(&hosts, &address, sizeof address);
        }
    machine->hosts = (uint32_t *) hosts.at;
    machine->host_count = hosts.length / sizeof(uint32_t);
    machine->address = address_of(events_field(start, "node").at + 1);
    (void) address_name(machine->address, machine->name);
    (void) snprintf(machine->host_name, sizeof machine->host_name, "%s",
                    host_name_of(start, machine->name));
    localhost_read_ports(events_field(start, "ports"));
    /* Programs take their random numbers from the time and their process number. If all nodes had
     * the same ones, they would run in step. */
    uint64_t boot = ~events_number(events_field(start, "seed"));
    machine->last_id = 1000 + generator_draw(&boot) % 30000;
    machine->uptime = 1000 * SECOND + generator_draw(&boot) % (1000 * SECOND);
    clocks_set(events_number(events_field(start, "now")),
               events_number(events_field(start, "wall_offset")));
}

/* The end of the run removes all, so it is enough to move a folder out of sight. */
static void empty_folder(const char *name, mode_t mode)
{
    char aside[] = "old-XXXXXX";
    if (access(name, F_OK) == 0)
        need(chmod(name, 0700) == 0 && mkdtemp(aside) != NULL && rename(name, aside) == 0, name);
    need(mkdir(name, mode) == 0, name);
}

static void write_settings(struct json_span start)
{
    struct buffer hosts = {0};
    char name[8], line[2 * HOST_NAME_MAX];
    buffer_add_text(&hosts, "127.0.0.1 localhost\n");
    for (int i = 0; i < machine->host_count; i++) {
        const uint32_t a = machine->hosts[i];
        const char *given = host_name_of(start, address_name(a, name));
        const bool has_two = given != name && strcmp(given, "localhost") != 0;
        (void) snprintf(line, sizeof line, "10.%u.%u.%u %s%s%s\n", a >> 16 & 255, a >> 8 & 255,
                        a & 255, has_two ? given : "", has_two ? " " : "", name);
        buffer_add_text(&hosts, line);
    }
    buffer_add(&hosts, "", 1);
    (void) snprintf(line, sizeof line, "%s\n", machine->host_name);
    write_file((char[]){"etc/hosts"}, hosts.at);
    write_file((char[]){"etc/hostname"}, line);
    /* Nodes without names of their own may well look others up in vain. No server answers a query,
     * but it shows the name, even if the program has its own resolver, as those in Go do. */
    write_file((char[]){"etc/nsswitch.conf"},
               strcmp(machine->host_name, "localhost") == 0
                   ? "hosts: files dns\npasswd: files\ngroup: files\n"
                   : "hosts: files\npasswd: files\ngroup: files\n");
    write_file((char[]){"etc/resolv.conf"}, "");
}

/* The real machine need not know the user. */
static void pretend_user(const char *name)
{
    char users[256] = "root:x:0:0::/root:/bin/sh\n", groups[128] = "root:x:0:\n";
    machine->pretends_user = true;
    machine->user = strcmp(name, "root") == 0 ? 0 : USERS_ORDINARY_ID;
    if (machine->user != 0) {
        (void) sprintf(users + strlen(users), "%.32s:x:%d:%d::/conclave:/bin/sh\n", name,
                       machine->user, machine->user);
        (void) sprintf(groups + strlen(groups), "%.32s:x:%d:\n", name, machine->user);
    }
    write_file((char[]){"etc/passwd"}, users);
    write_file((char[]){"etc/group"}, groups);
}

static void open_lists(void)
{
    char name[sizeof machine->name + sizeof FILE_CHANGES_ENDING];
    (void) snprintf(name, sizeof name, "%s" FILE_CHANGES_ENDING, machine->name);
    const int fd = open(name, O_WRONLY | O_CREAT | O_APPEND, 0600);
    need(dup2(fd, REAL_CHANGES) >= 0 && close(fd) == 0, "the list of the node's writes");
    const int list = open(RUN_FOLDER_HOST_FILES, O_WRONLY | O_CREAT | O_APPEND, 0600);
    need(dup2(list, REAL_HOST_FILES) >= 0 && close(list) == 0, "the list of the host's files");
}

static void make_folders(struct json_span start)
{
    (void) umask(022);
    need(chdir(text_of(events_field(start, "folder"))) == 0, "the folder of the run");
    open_lists();
    machine->is_first_life = mkdir(machine->name, 0700) == 0;
    need(chdir(machine->name) == 0 && getcwd(machine->root, sizeof machine->root) != NULL,
         "the node's folder");
    /* After a crash, the processes may still be dying, and hold locks on files. */
    const int lock = open(".", O_RDONLY);
    need(dup2(lock, REAL_LOCK) >= 0 && close(lock) == 0 && flock(REAL_LOCK, LOCK_EX) == 0,
         "the node's lock");
    if (machine->is_first_life) {
        write_settings(start);
        (void) mkdir("dev", 0755);
    }
    const struct json_span user = events_field(events_field(start, "server"), "user");
    if (user.at != NULL)
        pretend_user(text_of(user));
    if (json_span_is_null(events_field(start, "stored"))) {
        empty_folder("conclave", 0755);
        empty_folder("tmp", 0777);
        if (events_field(events_field(start, "server"), "beneath").at != NULL)
            empty_folder(BENEATH_REMOVED, 0700);
        machine->wants_sync = true;
    }
    empty_folder("dev/shm", 0777);
    empty_folder("run", 0755);
    confine_writes(machine->root);
    need(chdir("conclave") == 0, "the node's folder");
}

static void open_windows(struct json_span server)
{
    const struct json_span setup = events_field(server, "setup");
    path_open_window(0, text_of(events_field(server, "here")));
    path_open_window(1, text_of(events_field(server, "program")));
    if (setup.at != NULL)
        path_open_window(2, text_of(events_field(setup, "program")));
    const struct json_span beneath = events_field(server, "beneath");
    if (beneath.at != NULL)
        (void) snprintf(machine->beneath, sizeof machine->beneath, "%s", text_of(beneath));
    path_open_window(3, machine->beneath);
}

static void make_first_process(void)
{
    self = machine->running = process_add();
    struct process *p = machine->first = self->process;
    strcpy(p->program, "/launcher");
    p->real_id = getpid();
    __atomic_store_n(&machine->baton_holder, p->real_id, __ATOMIC_SEQ_CST);
    for (int i = 0; i < LIMIT_COUNT; i++)
        p->limits[i] = (struct limit){RLIM_INFINITY, RLIM_INFINITY};
    p->limits[RLIMIT_NOFILE]
        = (struct limit){DESCRIPTORS_MAX, 65536}; /* servers insist on so many */
    p->limits[RLIMIT_STACK].soft = 8 << 20;
    p->limits[RLIMIT_CORE].soft = 0;
    (void) device_open(DEVICE_KEYBOARD, O_RDONLY);
    (void) device_open(DEVICE_OUTPUT, O_WRONLY);
    (void) descriptor_duplicate(1, 0, 0);
}

/* ---- Lives ----------------------------------------------------------------------------------- */

static void begin_life(struct json_span start)
{
    machine->random = events_number(events_field(start, "seed"));
    machine->order = machine_draw();
    machine->is_alive = true;
    machine->is_stopping = false;
    machine->syncs_asked = machine->syncs_done = 0;
    buffer_free(&machine->notes);
    buffer_free(&machine->setup_line);
    buffer_free(&machine->output);
    const pid_t id = fork();
    need(id >= 0, "the first process");
    if (id > 0)
        return;
    make_first_process();
    /* The next event takes the place of this one. */
    start.at = memcpy(memory_take(start.length + 1), start.at, start.length);
    trap_begin();
    command_run(events_field(start, "server"));
}

/* Only the holder of the baton leaves the shared state to us. If another process has died, the
 * holder still runs. */
[[noreturn]] static void report_accident(pid_t id, int status)
{
    if (id != __atomic_load_n(&machine->baton_holder, __ATOMIC_SEQ_CST))
        machine_end_run(GAP_KEY, (char[]){"the host has killed a process of the node"});
    const char *program = machine->running->process->program;
    if (WIFSIGNALED(status))
        gap_end_run("the host has ended a process of %s with signal %d", program, WTERMSIG(status));
    fail("cannot load %s: status %d", program, WEXITSTATUS(status));
}

static void await_end_of_life(void)
{
    int status;
    for (pid_t id; (id = wait(&status)) > 0;) {
        const bool is_regular = WIFEXITED(status) && WEXITSTATUS(status) == REAL_EXIT_STATUS;
        if (!is_regular && __atomic_load_n(&machine->is_alive, __ATOMIC_SEQ_CST))
            report_accident(id, status);
    }
    if (machine->is_alive) /* the run has ended */
        _exit(REAL_EXIT_STATUS);
    process_forget_all();
    machine->is_first_life = false;
}

int main(int count, char **words)
{
    const char *missing = confine_process(count == 3 && strcmp(words[2], "go") == 0);
    if (missing == NULL)
        missing = arrange_descriptors(count >= 2 ? words[1] : "");
    if (missing == NULL)
        missing = confine_lifetime();
    if (missing != NULL) {
        fputs(missing, stderr);
        return 1;
    }
    machine_map();
    real(write, REAL_ANSWERS, FIRST_LINE, strlen(FIRST_LINE));
    struct json_span start = events_read();
    describe_node(start);
    need(padding_make(), "a file in memory");
    make_folders(start);
    open_windows(events_field(start, "server"));
    for (;; start = events_await_start()) {
        begin_life(start);
        await_end_of_life();
    }
}
