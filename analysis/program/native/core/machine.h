/* The simulated kernel of a node, from its boot to its crash. Its state is in memory that the
 * launcher and the node's processes share. Only one thread runs at a time, so nothing needs a lock.
 * That memory holds no pointers to code, because each process has the code at another address.
 *
 * A time is a number of nanoseconds on the clock `now` of the protocol. */
#ifndef CONCLAVE_NATIVE_MACHINE_H
#define CONCLAVE_NATIVE_MACHINE_H

#include <errno.h>
#include <limits.h>
#include <signal.h>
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
    int real_id;
    int baton; /* a real futex: 1 lets this process run */
    int threads_made, timers_made;
    bool has_ended;
    bool is_go, needs_loader; /* see executable.h */
    int status;               /* as wait() gives it */
    struct vfork *vfork;      /* on which its parent waits; or NULL */
    long busy;                /* its processor time: see scheduler_charge() */
    int orphan_signal;        /* comes when the parent ends */
    int nice;
    long began_at;                  /* on CLOCK_BOOTTIME */
    struct attachment *attachments; /* see segments.h */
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
    char *kernel_stack; /* its lowest address: see stacks.h */
    void *stack;        /* while another thread of its process runs */
    long storage;       /* the program's register FS */

    bool waits;
    long ticket; /* a futex wakes the lowest one first */
    const void *cause;
    long deadline;
    bool deadline_is_date; /* it moves if somebody sets the wall clock */
    long slack;            /* the deadline alone wakes the node only so much later */
    long outcome;          /* of the wait */
    struct file *held;     /* see file_hold() */

    int *futex, *clears_at_exit;
    uint32_t futex_bits;
    bool futex_is_shared;
    struct robust_list_head *robust_locks;

    /* Since the thread last waited: see scheduler_charge(). */
    long charged_at, polls, added_time;
    int idle_call; /* the last one; clock_gettime if there was none */

    bool is_monitor; /* Go's sysmon: see go/monitor.h */
    long rested_at;

    uint64_t mask, pending;
    uint64_t usual_mask; /* while a call such as ppoll() has another one */
    bool has_usual_mask;
    stack_t signal_stack;
};

/* See network/waits.h. */
struct silence {
    long length; /* 0: none */
    uint32_t peer;
    bool connects;
};

struct machine {
    _Alignas(16) struct heap heap;
    uint64_t random, order; /* generators: for the programs, and for the scheduler */
    long now, wall_offset;
    long clock;  /* what the programs see: `now`, or a little more after their calls */
    long uptime; /* at the time 0 */

    char name[8]; /* such as n2 or s1 */
    char host_name[HOST_NAME_MAX + 1];
    uint32_t address;
    uint32_t *hosts; /* the addresses of all nodes and services */
    int host_count;
    bool pretends_user;
    int user;                       /* the pretended one, and its group */
    char root[PATH_MAX];            /* the real folder in which the node's own folders are */
    char windows[4][NAME_MAX + 16]; /* real folders that these would hide: see paths.c */
    char beneath[PATH_MAX];         /* see beneath.h; or "" */

    /* A life lasts from an event `start` until its first process ends, or is killed. */
    bool is_alive;
    long began_at; /* the start of the program */
    bool is_first_life, is_stopping, is_paused;
    bool has_exited;  /* the next answer says so */
    bool is_starting; /* `event` is a `start` that the launcher has yet to handle */
    bool is_late;     /* Conclave's time limit is over, so the present thread must not wait */
    bool awaits_event;
    long added_time;  /* the most that a thread has got for polling, since the last answer */
    int polling_call; /* of that thread */
    bool wants_sync;
    long syncs_asked, syncs_done;
    struct buffer event, sends, output;
    struct buffer notes;      /* those that the output already has */
    struct buffer setup_line; /* the incomplete line of the command `setup` */

    struct process *processes, *first;
    struct thread *threads, *running;
    int baton_holder; /* a real process number */
    long tickets;
    bool has_woken; /* the present call has made another thread ready */
    int last_id;

    struct socket *sockets;
    struct stream *streams;
    struct packet *loopback;
    struct buffer bound, owners, senders; /* see localhost.c */
    struct silence ended_wait;            /* the longest one since the last answer */
    struct epoll *epolls;
    struct pipe_end *unix_sockets; /* those that are bound */
    struct timer *timers;
    struct fifo *fifos;
    struct segment *segments;
    int last_segment;
    struct snapshot *snapshot;
    struct inode *inodes[4096];
    long last_inode;
    long loader_cache_size;     /* see padding.h */
    uint64_t known_paths[4096]; /* see installed.c */
    long writes;                /* those that changes.c has recorded */
    bool installs; /* the launcher writes the files of the server file, which no crash loses */
};

/* Linux puts nothing near this address, even with address space randomization. */
static struct machine *const machine = (struct machine *) 0x500000000000;
/* The thread whose stack this real process is on. NULL in the launcher. */
extern struct thread *self;

/* Maps the memory behind REAL_MEMORY. */
void machine_map(void);
uint64_t generator_draw(uint64_t *state);
/* The next random number of this life. */
uint64_t machine_draw(void);
void machine_draw_bytes(void *into, long size);

/* Answers with the reason under this key, and exits. It touches no shared state. */
[[noreturn]] void machine_end_run(const char *key, char *reason);
/* Ends the run for a fault of the program. gaps.h has the faults of Conclave. */
[[noreturn]] __attribute__((format(printf, 1, 2))) void fail(const char *format, ...);
/* Adds a line to the node's output, unless this life has already written it, or very many. */
void note(const char *format, ...) __attribute__((format(printf, 1, 2)));

#endif
