/* Makes each system call that the simulated kernel supports, and prints the results that must be
 * the same with and without Conclave. It uses only its working folder, and the loopback. */
#define _GNU_SOURCE
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/shm.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

static long show(const char *call, long result, int is_exact)
{
    const int error = errno;
    if (result < 0)
        printf("= %s: %s\n", call, strerrorname_np(error));
    else
        printf("= %s: %ld\n", call, is_exact ? result : 0);
    return result;
}

/* The result of CALL counts, of WORKS only the success, and of SEE the value of an expression. */
#define CALL(name, ...) show(#name "(" #__VA_ARGS__ ")", syscall(SYS_##name, __VA_ARGS__), 1)
#define WORKS(name, ...) show(#name "(" #__VA_ARGS__ ")", syscall(SYS_##name, __VA_ARGS__), 0)
#define SEE(value) printf("= %s: %ld\n", #value, (long) (value))
#define TEXT(length) printf("= text: %.*s\n", (int) (length), text)
#define READY(fd) SEE(readiness(fd, 0))
#define MS(count) (&(struct timespec){0, (count) *1000000L})
#define HERE AT_FDCWD

static char text[1 << 17];
static long any[256]; /* for results that differ */
static struct stat facts;
static struct iovec two[] = {{text, 2}, {text + 2, 3}};
static volatile sig_atomic_t handled, handled_code;

static int readiness(int fd, int wanted)
{
    struct pollfd p = {fd, (short) wanted, 0};
    if (wanted != 0)
        (void) poll(&p, 1, 10000);
    p.events = POLLIN | POLLOUT | POLLRDHUP;
    return poll(&p, 1, 0) > 0 ? p.revents : 0;
}

static void paths(void)
{
    CALL(mkdir, "a", 0755), CALL(mkdir, "a/", 0755), CALL(mkdirat, HERE, "x/y", 0755);
    CALL(mkdir, "/usr", 0755), WORKS(umask, 022);
    const long a = CALL(open, "a", O_RDONLY | O_DIRECTORY), f = CALL(creat, "a/f", 0644);
    CALL(openat, a, "f", O_CREAT | O_EXCL, 0644), CALL(open, "a/f/", O_RDONLY);
    CALL(open, "a/f/..", O_RDONLY), CALL(open, "a/none/../f", O_RDONLY), CALL(open, "a", O_WRONLY);
    CALL(open, "", O_RDONLY), CALL(openat, f, "x", O_RDONLY), CALL(openat, 77, "x", O_RDONLY);
    CALL(symlink, "a/f", "l"), CALL(symlinkat, "loop", a, "loop"), CALL(stat, "a/loop", &facts);
    CALL(open, "l", O_RDONLY | O_NOFOLLOW), CALL(lstat, "l", &facts), SEE(facts.st_mode);
    TEXT(CALL(readlink, "l", text, 9)), CALL(readlinkat, a, "f", text, 9);
    CALL(link, "l", "h"), CALL(linkat, HERE, "l", a, "g", AT_SYMLINK_FOLLOW);
    CALL(chmod, "l", 0600), CALL(fchmodat, a, "g", 0640), CALL(fchmod, f, 0660);
    CALL(chown, "l", -1, -1), CALL(lchown, "l", -1, -1), CALL(fchown, f, -1, -1);
    CALL(fchownat, a, "none", -1, -1, 0), CALL(truncate, "l", 5000);
    CALL(utimensat, a, "g", (struct timespec[]){{5, 0}, {7, 8}}, 0);
    CALL(newfstatat, a, "../a/./g", &facts, 0), SEE(facts.st_mode), SEE(facts.st_nlink);
    SEE(facts.st_size), SEE(facts.st_mtime), SEE(facts.st_mtim.tv_nsec);
    CALL(access, "l", W_OK), CALL(faccessat, a, "f", X_OK), CALL(faccessat2, a, "none", F_OK, 0);
    CALL(rename, "h", "a/h"), CALL(renameat, a, "h", a, "i"), CALL(rename, "a", "a/b");
    CALL(renameat2, a, "i", a, "f", RENAME_NOREPLACE), CALL(rmdir, "a"), CALL(unlink, "a");
    CALL(getdents64, a, text, sizeof text), CALL(getdents64, a, text, sizeof text);
    CALL(lseek, a, 0, SEEK_SET), CALL(getdents64, a, text, 8), CALL(getdents64, f, text, 99);
    CALL(rename, "a", "b"), CALL(fchdir, a), CALL(unlinkat, HERE, "i", 0);
    WORKS(getcwd, text, 4096), SEE(strcmp(strrchr(text, '/'), "/b")), CALL(getcwd, text, 2);
    CALL(chdir, "f"), CALL(chdir, ".."), CALL(statfs, "b", any), CALL(statfs, "none", any);
    CALL(fstatfs, f, any), CALL(close_range, a, f, 0), CALL(close, a);
}

static void files(void)
{
    const long f = CALL(open, "data", O_CREAT | O_RDWR | O_CLOEXEC, 0644);
    CALL(write, f, "hello", 5), CALL(pwrite64, f, "J", 1, 0), CALL(lseek, f, -4, SEEK_CUR);
    TEXT(CALL(read, f, text, 9)), TEXT(CALL(pread64, f, text, 9, 0));
    CALL(writev, f, two, 2), CALL(pwritev, f, two, 2, 10), TEXT(CALL(preadv, f, two, 2, 7));
    TEXT(CALL(readv, f, two, 2)), CALL(ftruncate, f, 8), CALL(fallocate, f, 0, 0, 20);
    CALL(fstat, f, &facts), SEE(facts.st_size), CALL(fsync, f), CALL(fdatasync, f);
    CALL(sync_file_range, f, 0, 0, 0), CALL(fadvise64, f, 0, 0, 0), CALL(readahead, f, 0, 1);
    CALL(fcntl, f, F_GETFD), CALL(fcntl, f, F_SETFL, O_APPEND), CALL(fcntl, f, F_GETFL);
    CALL(dup, f), CALL(dup2, f, 20), CALL(dup3, f, f, 0), CALL(fcntl, f, F_DUPFD_CLOEXEC, 20);
    CALL(write, 21, "!", 1), CALL(lseek, f, 0, SEEK_CUR), CALL(write, 1021, "x", 1);
    const long g = CALL(open, "data", O_RDONLY);
    CALL(flock, f, LOCK_EX), CALL(flock, g, LOCK_SH | LOCK_NB), CALL(write, g, "x", 1);
    CALL(fcntl, f, F_OFD_SETLK, &(struct flock){.l_type = F_WRLCK});
    CALL(fcntl, g, F_SETLK, &(struct flock){.l_type = F_RDLCK}), CALL(ioctl, g, TCGETS, any);
    char *map = (char *) WORKS(mmap, NULL, 4096, PROT_READ | PROT_WRITE, MAP_SHARED, f, 0);
    WORKS(mmap, NULL, 4096, PROT_WRITE, MAP_SHARED, g, 0);
    *map = 'M';
    CALL(msync, map, 4096, MS_SYNC), TEXT(CALL(read, g, text, 3)), CALL(mlock, map, 1);
    CALL(munlock, map, 1), CALL(mprotect, map, 4096, PROT_READ), CALL(munlockall, 0);
    CALL(madvise, map, 4096, MADV_DONTNEED), WORKS(mremap, map, 4096, 4096, 0);
    CALL(munmap, map, 4096), WORKS(brk, 0), CALL(write, CALL(memfd_create, "m", 0), "abc", 3);
    CALL(read, CALL(open, "/dev/null", O_RDWR), text, 9);
    CALL(read, CALL(open, "/dev/zero", O_RDONLY), text, 9);
    CALL(read, CALL(open, "/dev/urandom", O_RDONLY), text, 9);
    TEXT(CALL(read, CALL(open, "/proc/self/fd/20", O_RDONLY), text, 2));
    CALL(close_range, 3, ~0u, 0);
}

static void pipes_and_counters(void)
{
    int p[2];
    uint64_t count = 2;
    CALL(pipe2, p, O_NONBLOCK), READY(p[0]), READY(p[1]), CALL(read, p[0], text, 9);
    CALL(write, p[1], text, sizeof text), READY(p[1]), CALL(write, p[1], text, 1);
    CALL(ioctl, p[0], FIONREAD, &count), SEE(count), CALL(lseek, p[0], 0, 0), CALL(fsync, p[0]);
    CALL(close, p[1]), READY(p[0]), CALL(read, p[0], text, sizeof text), READY(p[0]);
    CALL(read, p[0], text, 1), CALL(pipe, p), CALL(sendfile, p[1], open("data", O_RDONLY), 0, 4);
    TEXT(read(p[0], text, 9)), CALL(close, p[0]), READY(p[1]), CALL(write, p[1], "x", 1);
    CALL(listen, p[1], 1), CALL(socketpair, AF_UNIX, SOCK_SEQPACKET, 0, p);
    CALL(write, p[0], "one", 3), CALL(write, p[0], "two", 3), TEXT(CALL(read, p[1], text, 2));
    TEXT(CALL(read, p[1], text, 9)), CALL(socketpair, AF_UNIX, SOCK_STREAM, 0, p);
    CALL(shutdown, p[0], SHUT_WR), READY(p[1]), CALL(read, p[1], text, 9);
    const long e = CALL(eventfd2, 1, EFD_SEMAPHORE | EFD_NONBLOCK);
    CALL(write, e, &(uint64_t){1}, 8), CALL(read, e, &count, 8), SEE(count), READY(e);
    CALL(read, e, &count, 4), CALL(read, e, &count, 8), CALL(read, e, &count, 8);
    const long t = CALL(timerfd_create, CLOCK_MONOTONIC, 0);
    CALL(timerfd_settime, t, 0, &(struct itimerspec){.it_value = *MS(2)}, NULL);
    CALL(read, t, &count, 8), SEE(count), CALL(timerfd_gettime, t, any), SEE(any[3]);
    CALL(close_range, 3, ~0u, 0);
}

static void polling(void)
{
    int p[2];
    fd_set set;
    struct epoll_event got[2], edge = {EPOLLIN | EPOLLET, {.u32 = 7}};
    CALL(pipe, p), CALL(epoll_create, 0);
    const long e = CALL(epoll_create1, 0), file = open("data", O_RDONLY);
    CALL(epoll_ctl, e, EPOLL_CTL_ADD, p[0], &edge), CALL(epoll_ctl, e, EPOLL_CTL_ADD, p[0], &edge);
    CALL(epoll_ctl, e, EPOLL_CTL_MOD, p[1], &edge), CALL(epoll_ctl, e, EPOLL_CTL_ADD, file, &edge);
    CALL(epoll_wait, e, got, 2, 1), CALL(poll, &(struct pollfd){p[0], POLLIN, 0}, 1, 1);
    CALL(write, p[1], "x", 1), READY((int) e), CALL(epoll_pwait, e, got, 2, -1, NULL, 8);
    SEE(got[0].events), SEE(got[0].data.u32), CALL(epoll_pwait2, e, got, 2, MS(1), NULL, 8);
    CALL(epoll_ctl, e, EPOLL_CTL_MOD, p[0], &(struct epoll_event){EPOLLIN | EPOLLONESHOT, {0}});
    CALL(epoll_wait, e, got, 2, 0), CALL(epoll_wait, e, got, 2, 0), READY(99);
    CALL(ppoll, &(struct pollfd){p[0], POLLIN, 0}, 1, NULL, NULL, 8);
    FD_ZERO(&set);
    FD_SET(p[0], &set);
    FD_SET(p[1], &set);
    CALL(select, 9, &set, NULL, NULL, NULL), SEE(FD_ISSET(p[1], &set));
    CALL(pselect6, 9, NULL, &set, NULL, MS(1), NULL), SEE(FD_ISSET(p[0], &set));
    CALL(close_range, 3, ~0u, 0);
}

static int bound(int type, struct sockaddr_in *address)
{
    const int s = (int) CALL(socket, AF_INET, type, 0);
    *address = (struct sockaddr_in){AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {0}};
    CALL(bind, s, address, 16), CALL(getsockname, s, address, &(socklen_t){16});
    return s;
}

static void option(int s, int level, int name)
{
    int value = 0;
    CALL(getsockopt, s, level, name, &value, &(socklen_t){sizeof value}), SEE(value);
}

static void tcp(void)
{
    struct sockaddr_in at, closed, peer;
    const int listener = bound(SOCK_STREAM, &at), idle = bound(SOCK_STREAM, &closed);
    int c = socket(AF_INET, SOCK_STREAM, 0);
    CALL(bind, c, &at, 16), CALL(read, c, text, 1), CALL(write, c, "x", 1), READY(c);
    CALL(connect, c, &closed, 16), CALL(accept, idle, NULL, NULL), CALL(listen, listener, 9);
    CALL(setsockopt, listener, IPPROTO_TCP, TCP_NODELAY, &(int){5}, 4), CALL(connect, c, &at, 16);
    CALL(connect, c, &at, 16), SEE(readiness(listener, POLLIN));
    int s = (int) CALL(accept4, listener, NULL, NULL, SOCK_NONBLOCK);
    option(s, IPPROTO_TCP, TCP_NODELAY), option(s, SOL_SOCKET, SO_TYPE);
    option(listener, SOL_SOCKET, SO_ACCEPTCONN), CALL(getpeername, c, &peer, &(socklen_t){16});
    SEE(peer.sin_port == at.sin_port), CALL(read, s, text, 1), CALL(write, c, "\"%\\\n\1é", 7);
    SEE(readiness(s, POLLIN)), CALL(recvfrom, s, text, 2, MSG_PEEK, NULL, NULL);
    CALL(read, s, text, 9), SEE(memcmp(text, "\"%\\\n\1é", 7));
    CALL(setsockopt, c, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){0, 2000}, 16);
    CALL(read, c, text, 1), CALL(setsockopt, c, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){0}, 16);
    CALL(write, s, text, 30000), CALL(recvfrom, c, text, 30000, MSG_WAITALL, NULL, NULL);
    CALL(shutdown, s, SHUT_WR), CALL(read, c, text, 1), READY(c), CALL(write, s, "x", 1);
    CALL(close, s), CALL(write, c, "x", 1), SEE(readiness(c, POLLERR)), CALL(write, c, "x", 1);
    c = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
    CALL(connect, c, &at, 16), SEE(readiness(c, POLLOUT)), CALL(connect, c, &at, 16);
    s = (int) CALL(accept, listener, NULL, NULL);
    CALL(write, c, "unread", 6), SEE(readiness(s, POLLIN)), CALL(close, s);
    SEE(readiness(c, POLLERR)), CALL(read, c, text, 1), CALL(read, c, text, 1);
    c = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
    CALL(connect, c, &closed, 16), SEE(readiness(c, POLLOUT)), option(c, SOL_SOCKET, SO_ERROR);
    CALL(shutdown, listener, SHUT_RDWR), CALL(accept, listener, NULL, NULL);
    CALL(close_range, 3, ~0u, 0);
}

static void udp(void)
{
    struct sockaddr_in a, b, from;
    const int one = bound(SOCK_DGRAM, &a), other = bound(SOCK_DGRAM, &b);
    struct msghdr m = {&from, sizeof from, two, 2, NULL, 0, 0};
    CALL(write, one, "x", 1), CALL(sendto, one, text, 66000, 0, &b, 16), CALL(listen, one, 1);
    CALL(sendto, one, "datagram", 8, 0, &b, 16), TEXT(CALL(recvmsg, other, &m, 0));
    SEE(m.msg_flags), SEE(from.sin_port == a.sin_port), CALL(sendmsg, other, &m, 0);
    CALL(sendmmsg, other, &(struct mmsghdr){m, 0}, 1, 0);
    CALL(recvfrom, one, text, 1, MSG_TRUNC, NULL, NULL), CALL(read, one, text, 9);
    CALL(recvfrom, one, text, 1, MSG_DONTWAIT, NULL, NULL), CALL(connect, one, &b, 16);
    CALL(write, one, "", 0), CALL(read, other, text, 9), CALL(close_range, 3, ~0u, 0);
}

static void unix_sockets(void)
{
    const struct sockaddr_un name = {AF_UNIX, "socket"}, none = {AF_UNIX, "none"};
    struct sockaddr_un told = {0};
    socklen_t size = sizeof told;
    const long listener = CALL(socket, AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);
    const long c = CALL(socket, AF_UNIX, SOCK_STREAM, 0), late = socket(AF_UNIX, SOCK_STREAM, 0);
    READY(c), CALL(write, c, "x", 1), CALL(read, c, text, 1), CALL(listen, listener, 9);
    CALL(fchmod, listener, 0770), CALL(fchown, listener, -1, -1), CALL(fstat, listener, &facts);
    SEE(facts.st_mode), CALL(utimensat, listener, NULL, NULL, 0);
    CALL(bind, listener, &name, size), CALL(bind, c, &name, size), CALL(connect, c, &none, size);
    CALL(connect, c, &name, size), CALL(stat, "socket", &facts), SEE(facts.st_mode);
    CALL(listen, listener, 9), READY(listener), CALL(accept, listener, NULL, NULL);
    CALL(connect, c, &name, size), CALL(connect, c, &name, size), READY(listener);
    CALL(write, c, "early", 5), CALL(getpeername, c, &told, &size), SEE(size);
    SEE(strcmp(told.sun_path, "socket")), option(listener, SOL_SOCKET, SO_ACCEPTCONN);
    const long s = CALL(accept, listener, &told, &size);
    int p[2];
    struct {
        struct cmsghdr head;
        int fds[2];
    } rights = {{CMSG_LEN(sizeof(int)), SOL_SOCKET, SCM_RIGHTS}, {99}};
    struct msghdr m = {NULL, 0, &(struct iovec){text, 2}, 1, &rights, sizeof rights, 0};
    SEE(size), CALL(sendmsg, c, &m, 0), CALL(pipe, p), *rights.fds = p[1], CALL(sendmsg, c, &m, 0);
    CALL(sendmsg, c, &m, 0), CALL(write, c, "after", 5), CALL(close, p[1]), m.msg_iov->iov_len = 99;
    CALL(recvmsg, s, &m, 0), SEE(m.msg_controllen), SEE(m.msg_flags), SEE(*rights.fds);
    CALL(fstat, p[0], &facts), SEE(facts.st_mode), CALL(fchmod, p[0], 0640);
    CALL(write, *rights.fds, "x", 1), CALL(close, *rights.fds), READY(p[0]);
    CALL(read, s, text, 99), READY(p[0]), TEXT(CALL(read, s, text, 99));
    CALL(close, listener), CALL(connect, late, &name, sizeof name), CALL(close_range, 3, ~0u, 0);
}

static void handle(int signal, siginfo_t *info, void *context)
{
    (void) context;
    handled = signal;
    handled_code = info->si_code;
}

static void signals(void)
{
    const uint64_t none = 0, user = 1 << (SIGUSR1 - 1);
    uint64_t set;
    struct sigaction action = {.sa_sigaction = handle, .sa_flags = SA_SIGINFO};
    SEE(sigaction(SIGUSR1, &action, NULL) + sigaction(SIGALRM, &action, NULL));
    CALL(rt_sigaction, SIGKILL, any, NULL, 8), CALL(kill, getpid(), SIGUSR1), SEE(handled);
    CALL(tgkill, getpid(), gettid(), SIGUSR1), SEE(handled_code), CALL(kill, getpid(), 99);
    CALL(rt_sigprocmask, SIG_BLOCK, &user, NULL, 8), CALL(tkill, gettid(), SIGUSR1);
    CALL(rt_sigpending, &set, 8), SEE(set), CALL(rt_sigsuspend, &none, 8);
    CALL(rt_sigprocmask, SIG_BLOCK, NULL, &set, 8), SEE(set), SEE(raise(SIGUSR1));
    CALL(rt_sigtimedwait, &user, NULL, NULL, 8), CALL(rt_sigtimedwait, &user, NULL, MS(1), 8);
    SEE(raise(SIGUSR1)), CALL(read, CALL(signalfd4, -1, &user, 8, 0), any, 128), SEE((int) *any);
    CALL(sigaltstack, NULL, any), SEE((int) any[1]), CALL(alarm, 100), CALL(alarm, 0);
    CALL(setitimer, ITIMER_REAL, &(struct itimerval){{0, 2000}, {0, 2000}}, NULL), CALL(pause, 0);
    CALL(nanosleep, &(struct timespec){100, 0}, any), SEE(*any > 0), SEE(handled);
    CALL(read, eventfd(0, 0), any, 8), CALL(getitimer, ITIMER_REAL, any), SEE(any[1]);
    CALL(setitimer, ITIMER_REAL, &(struct itimerval){0}, NULL), CALL(close_range, 3, ~0u, 0);
}

static void post(union sigval semaphore)
{
    (void) sem_post(semaphore.sival_ptr);
}

static void timers(void)
{
    const uint64_t user = 1 << (SIGUSR1 - 1); /* it is still blocked */
    const struct itimerspec often = {*MS(1), *MS(1)};
    struct sigevent event = {.sigev_signo = SIGUSR1, .sigev_value.sival_int = 42};
    siginfo_t info;
    int id;
    CALL(timer_create, CLOCK_MONOTONIC, &event, &id), CALL(timer_settime, id, 0, &often, NULL);
    CALL(nanosleep, MS(4), NULL), CALL(rt_sigtimedwait, &user, &info, NULL, 8), SEE(info.si_code);
    SEE(info.si_int), SEE(info.si_overrun >= 2), SEE(WORKS(timer_getoverrun, id) >= 2);
    CALL(timer_gettime, id, any), SEE(any[1]), CALL(timer_delete, id), CALL(timer_delete, id);
    CALL(timer_create, CLOCK_REALTIME, NULL, &id), handled = 0;
    CALL(timer_settime, id, TIMER_ABSTIME, &(struct itimerspec){.it_value = *MS(1)}, NULL);
    while (handled == 0)
        (void) usleep(1000);
    SEE(handled), SEE(handled_code);
    static sem_t fired;
    timer_t timer;
    event = (struct sigevent){.sigev_notify = SIGEV_THREAD, .sigev_value.sival_ptr = &fired};
    event.sigev_notify_function = post;
    SEE(sem_init(&fired, 0, 0)), SEE(timer_create(CLOCK_MONOTONIC, &event, &timer));
    SEE(timer_settime(timer, 0, &often, NULL)), SEE(sem_wait(&fired)), SEE(sem_wait(&fired));
    SEE(timer_delete(timer));
}

static int word;
static _Thread_local int own = 1;

static void *wake_main(void *unused)
{
    own = 2;
    __atomic_store_n(&word, 1, __ATOMIC_SEQ_CST);
    (void) syscall(SYS_futex, &word, FUTEX_WAKE_PRIVATE, 1);
    (void) pause();
    return unused;
}

static void note_receiver(int signal)
{
    (void) signal;
    handled = own;
}

/* This thread could take the signal while the C library blocks signals in pthread_create(), or
 * changes its mask at its end. So it waits before and after. */
static void *signal_process(void *created)
{
    own = 2;
    (void) sem_wait(created);
    (void) kill(getpid(), SIGUSR2);
    while (handled == 0)
        (void) usleep(1000);
    return NULL;
}

/* Python runs its handlers only in the main thread, and relies on that thread's interruption. */
static void main_thread_takes_signals(void)
{
    pthread_t thread;
    static sem_t created;
    (void) signal(SIGUSR2, note_receiver);
    handled = 0;
    SEE(sem_init(&created, 0, 0)), SEE(pthread_create(&thread, NULL, signal_process, &created));
    SEE(sem_post(&created)), SEE(pthread_join(thread, NULL)), SEE(handled);
}

static void threads(void)
{
    pthread_t thread;
    void *result;
    CALL(futex, &word, FUTEX_WAIT, 1, NULL), CALL(futex, &word, FUTEX_WAIT, 0, MS(1));
    CALL(futex, &word, FUTEX_WAKE, 1), SEE(pthread_create(&thread, NULL, wake_main, NULL));
    while (__atomic_load_n(&word, __ATOMIC_SEQ_CST) == 0)
        (void) syscall(SYS_futex, &word, FUTEX_WAIT_PRIVATE, 0, NULL);
    SEE(own), SEE(pthread_cancel(thread)), SEE(pthread_join(thread, &result));
    SEE(result == PTHREAD_CANCELED), CALL(sched_yield, 0), CALL(prctl, PR_SET_NAME, "name");
    CALL(prctl, PR_GET_NAME, text), TEXT(4), SEE(WORKS(gettid, 0) == WORKS(getpid, 0));
}

static void processes(void)
{
    int status, p[2];
    siginfo_t info;
    pid_t child;
    char *words[] = {(char[]){"sh"}, (char[]){"-c"}, (char[]){"echo $0 >&4; exit 3"}, NULL};
    CALL(wait4, -1, NULL, 0, NULL), CALL(pipe, p), CALL(execve, "data", words, NULL);
    SEE(posix_spawn(&child, "none", NULL, NULL, words, NULL));
    SEE(posix_spawn(&child, "/bin/sh", NULL, NULL, words, NULL)), TEXT(read(p[0], text, 2));
    WORKS(waitid, P_PID, child, &info, WEXITED | WNOWAIT, NULL), SEE(info.si_status);
    WORKS(wait4, child, &status, 0, NULL), SEE(status);
    if ((child = (pid_t) syscall(SYS_fork)) == 0) {
        WORKS(getppid, 0), WORKS(setsid, 0), CALL(setsid, 0), WORKS(getpgrp, 0);
        SEE(WORKS(getsid, 0) == WORKS(getpgid, 0)), CALL(exit_group, 7);
    }
    SEE(waitpid(child, &status, 0) == child), SEE(status);
    if ((child = fork()) == 0)
        _exit(pause());
    CALL(wait4, child, NULL, WNOHANG, NULL), CALL(setpgid, child, 0), CALL(kill, -child, SIGTERM);
    SEE(waitpid(-child, &status, 0) == child), SEE(status);
    if ((child = fork()) == 0)
        *(volatile int *) mmap(NULL, 1, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0) = 1;
    SEE(waitpid(child, &status, 0) == child), SEE(WTERMSIG(status));
    if ((child = fork()) == 0)
        CALL(exit, 5);
    SEE(waitpid(child, &status, 0) == child), SEE(status);
}

static void named_pipes(void)
{
    CALL(mknod, "fifo", S_IFIFO | 0600, 0), CALL(mknodat, HERE, "fifo", S_IFIFO | 0600, 0);
    CALL(open, "fifo", O_WRONLY | O_NONBLOCK), CALL(open, "fifo", O_CREAT | O_EXCL, 0600);
    const int in = open("fifo", O_RDONLY | O_NONBLOCK);
    READY(in), CALL(read, in, text, 9), CALL(lseek, in, 0, SEEK_SET);
    const int out = open("fifo", O_WRONLY), both = open("fifo", O_RDWR | O_NONBLOCK);
    CALL(read, in, text, 9), CALL(write, out, "ab", 2), CALL(write, both, "cd", 2);
    READY(both), TEXT(read(in, text, 3)), TEXT(read(both, text, 3));
    CALL(write, both, text, sizeof text), READY(out), CALL(fstat, in, &facts);
    SEE(S_ISFIFO(facts.st_mode)), close(both), close(in), CALL(write, out, "e", 1), READY(out);
    close(out);
    const pid_t child = fork();
    if (child == 0)
        _exit(write(open("fifo", O_WRONLY), "new", 3) != 3);
    const int waited = open("fifo", O_RDONLY);
    SEE(waitpid(child, NULL, 0) == child), TEXT(read(waited, text, 9)), READY(waited);
    CALL(read, waited, text, 9), close(waited), CALL(unlink, "fifo");
}

static void shared_memory(void)
{
    struct shmid_ds segment;
    CALL(shmget, IPC_PRIVATE, 0, 0600);
    const int id = shmget(IPC_PRIVATE, 5000, 0600);
    char *bytes = shmat(id, NULL, 0);
    CALL(mincore, bytes, 1, text), CALL(shmat, -1, NULL, 0);
    const pid_t child = fork();
    if (child == 0)
        _exit(shmctl(id, IPC_STAT, &segment) + (bytes[4999] = (char) segment.shm_nattch));
    SEE(waitpid(child, NULL, 0) == child), SEE(bytes[4999]), CALL(shmctl, id, IPC_RMID, NULL);
    CALL(shmctl, id, IPC_STAT, &segment), SEE(segment.shm_nattch), SEE(segment.shm_segsz);
    CALL(shmdt, bytes), CALL(shmdt, bytes), CALL(shmctl, id, IPC_STAT, &segment);
    CALL(mincore, bytes, 1, text);
}

static void machine(void)
{
    struct timespec before, after;
    CALL(clock_gettime, CLOCK_MONOTONIC, &before), CALL(clock_gettime, 99, any);
    CALL(clock_nanosleep, CLOCK_REALTIME, 0, MS(2), NULL), CALL(nanosleep, MS(1000), NULL);
    SEE(clock_gettime(CLOCK_MONOTONIC, &after));
    SEE((after.tv_sec - before.tv_sec) * 1000000000 + after.tv_nsec - before.tv_nsec >= 2000000);
    CALL(clock_getres, CLOCK_MONOTONIC, any), CALL(gettimeofday, any, NULL), WORKS(time, NULL);
    WORKS(times, any), CALL(getrusage, RUSAGE_SELF, any), CALL(getcpu, any, NULL, NULL);
    CALL(uname, text), TEXT(5), CALL(sysinfo, any), CALL(getrandom, text, 20, 0);
    WORKS(sched_getaffinity, 0, 1024, any), CALL(sched_setaffinity, 0, 1024, any);
    CALL(sched_getparam, 0, any), CALL(sched_setscheduler, 0, 0, &(int){0});
    CALL(sched_getscheduler, 0), CALL(sched_get_priority_min, 1), CALL(sched_get_priority_max, 1);
    CALL(setrlimit, RLIMIT_CORE, &(struct rlimit){0, 0}), CALL(getrlimit, RLIMIT_CORE, any);
    SEE(any[1]), CALL(prlimit64, 0, RLIMIT_CORE, &(struct rlimit){2, 1}, NULL);
    CALL(setuid, CALL(getuid, 0)), CALL(setgid, CALL(getgid, 0)), CALL(geteuid, 0);
    CALL(getegid, 0), CALL(setresuid, -1, -1, -1), CALL(setresgid, -1, -1, -1);
    CALL(getresuid, any, any, any), CALL(getresgid, any, any, any), CALL(getgroups, 0, NULL);
    CALL(setreuid, -1, -1), CALL(setregid, -1, -1);
}

int main(void)
{
    (void) setvbuf(stdout, NULL, _IOLBF, 0);
    (void) signal(SIGPIPE, SIG_IGN);
    (void) syscall(SYS_close_range, 3, ~0u, 0);
    machine(), paths(), files(), pipes_and_counters(), polling(), tcp(), udp(), unix_sockets();
    signals(), main_thread_takes_signals();
    threads(), processes(), timers(), named_pipes(), shared_memory();
    CALL(setpriority, PRIO_PROCESS, 0, 19), CALL(getpriority, PRIO_PROCESS, 0);
    puts("= the end");
    return 0;
}
