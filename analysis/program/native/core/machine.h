/* The simulated kernel of one life of a node. Its state is in memory that the node's processes
 * share. Only one thread runs at a time, so nothing needs a lock. That memory holds no pointers to
 * code, because each process has the code at another address.
 *
 * A time is a number of nanoseconds on the clock `now` of the protocol. */
#ifndef CONCLAVE_NATIVE_MACHINE_H
#define CONCLAVE_NATIVE_MACHINE_H

#include <errno.h>
#include <limits.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>

#include "analysis/program/native/core/memory.h"
#include "analysis/program/native/core/real.h"

#define MICROSECOND 1000L
#define MILLISECOND 1000000L
#define SECOND 1000000000L
#define NEVER (LONG_MAX / 4)

#define MACHINE_BYTES (1L << 30)
#define SIGNAL_COUNT 64
#define SIGNAL_BIT(signal) (1UL << ((signal) -1))
#define LIMIT_COUNT 16 /* of setrlimit() */

/* The argument of rt_sigaction. */
struct action {
    void (*handler)(int, siginfo_t *, void *);
    unsigned long flags;
    void (*restorer)(void);
    uint64_t mask;
};

/* What a handler learns about a signal. */
struct origin {
    int code;
    int sender; /* a process or a timer */
    long value; /* the status of a child, or the value of a timer */
    int overruns;
};

struct descriptor {
    struct file *file; /* NULL: not open */
    bool closes_on_exec;
};

struct limit {
    unsigned long soft, hard;
};

struct process {
    struct process *next;
    struct process *parent; /* NULL: the first process, or an orphan */
    int id, group, session;
    int baton; /* a real futex: 1 lets this process run */
    int threads_made, timers_made;
    bool has_ended;
    int status;          /* as wait() gives it */
    struct vfork *vfork; /* on which its parent waits; or NULL */
    long busy;           /* its processor time: see scheduler_count_call() */
    int orphan_signal;   /* comes when the parent ends */
    int nice;
    uint64_t pending;
    struct origin origins[SIGNAL_COUNT + 1];
    struct action actions[SIGNAL_COUNT + 1];
    struct limit limits[LIMIT_COUNT];
    struct descriptor descriptors[DESCRIPTORS_MAX];
    char program[PATH_MAX];
};

struct thread {
    struct thread *next;
    struct process *process;
    int id;
    int number; /* in its process, from 1 */
    char name[16];
    void *stack;  /* while another thread of its process runs */
    long storage; /* the register FS */

    bool waits;
    long ticket; /* the lowest one runs first, or is woken first */
    const void *cause;
    long deadline;
    bool deadline_is_date; /* it moves if somebody sets the wall clock */
    long outcome;          /* of the wait */

    int *futex, *clears_at_exit;
    uint32_t futex_bits;
    bool futex_is_shared;
    struct robust_list_head *robust_locks;

    long counted_at, calls, naps; /* see scheduler_count_call() */

    uint64_t mask, pending;
    uint64_t usual_mask; /* while a call such as ppoll() has another one */
    bool has_usual_mask;
    stack_t signal_stack;
};

struct machine {
    _Alignas(16) struct heap heap;
    uint64_t random;
    long now, wall_offset;
    long uptime; /* at the time 0 */

    char name[8]; /* such as n2 or s1 */
    uint32_t address;
    uint32_t *hosts; /* the addresses of all nodes and services */
    int host_count;
    char root[PATH_MAX];            /* the real folder in which the node's own folders are */
    char windows[2][NAME_MAX + 16]; /* real folders that these would hide: see paths.c */

    long began_at; /* the start of the program */
    bool is_first_life, is_stopping;
    bool awaits_event;
    bool wants_sync;
    long syncs_asked, syncs_done;
    struct buffer event, sends, output;
    struct buffer notes; /* those that the output already has */

    struct process *processes, *first;
    struct thread *threads, *running;
    long tickets;
    int last_id;

    struct socket *sockets;
    struct stream *streams;
    struct packet *loopback;
    struct epoll *epolls;
    struct pipe_end *unix_sockets; /* those that are bound */
    struct timer *timers;
    struct inode *inodes[256];
    long last_inode;
    long writes;   /* those that changes.c has recorded */
    bool installs; /* the launcher writes the files of the server file, which no crash loses */
};

static struct machine *const machine = (struct machine *) 0x600000000000;
/* The thread whose stack this real process is on. */
extern struct thread *self;

/* Maps the memory behind REAL_MEMORY. */
void machine_map(void);
/* The next random number of this life. */
uint64_t machine_draw(void);
void machine_draw_bytes(void *into, long size);

/* Ends the run with this reason. */
__attribute__((noreturn, format(printf, 1, 2))) void fail(const char *format, ...);
/* Adds a line to the node's output, unless this life has already written it. */
void note(const char *format, ...) __attribute__((format(printf, 1, 2)));

#endif
