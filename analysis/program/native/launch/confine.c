#include "analysis/program/native/launch/confine.h"

#include <asm/hwcap2.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/landlock.h>
#include <linux/seccomp.h>
#include <sys/auxv.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <unistd.h>

#include "analysis/program/native/core/machine.h"

#define STACK_BYTES (8L << 20) /* it decides where Linux puts the libraries */

static bool set_limit(int resource, rlim_t value)
{
    struct rlimit limit;
    return getrlimit(resource, &limit) == 0
           && setrlimit(resource, &(struct rlimit){value, limit.rlim_max}) == 0;
}

static bool forbid_sockets(void)
{
    struct sock_filter filter[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_socket, 2, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_io_uring_setup, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EACCES),
    };
    return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0
           && prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER,
                    &(struct sock_fprog){COUNT_OF(filter), filter})
                  == 0;
}

const char *confine_process(bool is_go)
{
    sigset_t none;
    int *address;
    (void) sigemptyset(&none);
    (void) sigprocmask(SIG_SETMASK, &none, NULL);
    (void) signal(SIGCHLD, SIG_DFL);
    if (prctl(PR_SET_SYSCALL_USER_DISPATCH, PR_SYS_DISPATCH_OFF, 0, 0, 0) != 0)
        return "syscall user dispatch is missing or forbidden; it came with Linux 5.11";
    if (prctl(PR_GET_TID_ADDRESS, &address) != 0)
        return "the kernel was built without CONFIG_CHECKPOINT_RESTORE";
    if ((getauxval(AT_HWCAP2) & HWCAP2_FSGSBASE) == 0)
        return "the processor or the kernel lacks the instructions FSGSBASE";
    if (personality(ADDR_NO_RANDOMIZE) < 0 && !is_go)
        return "personality(ADDR_NO_RANDOMIZE) is forbidden; a container's seccomp profile must "
               "allow it: start Docker with --security-opt seccomp=unconfined";
    if (!forbid_sockets())
        return "the kernel refuses a seccomp filter";
    if (!set_limit(RLIMIT_NOFILE, REAL_DESCRIPTORS_END) || !set_limit(RLIMIT_STACK, STACK_BYTES))
        return "the hard limits must allow 1024 open files, and a stack of 8 MiB";
    (void) set_limit(RLIMIT_CORE, 0);
    return access("/proc/self/fd", R_OK) == 0 ? NULL : "/proc is not mounted";
}

const char *confine_lifetime(void)
{
    const bool works = fcntl(REAL_LIFELINE, F_SETOWN, -getpid()) == 0
                       && fcntl(REAL_LIFELINE, F_SETSIG, SIGKILL) == 0
                       && fcntl(REAL_LIFELINE, F_SETFL, O_ASYNC) == 0;
    return works ? NULL : "the kernel refuses to signal a process group when a pipe closes";
}

static void allow(int rules, const char *folder, uint64_t rights)
{
    const struct landlock_path_beneath_attr rule = {rights, open(folder, O_PATH)};
    real(landlock_add_rule, rules, LANDLOCK_RULE_PATH_BENEATH, &rule, 0);
    real(close, rule.parent_fd);
}

void confine_writes(const char *folder)
{
    /* Version 1 forbids each move to another folder. The bits up to that right all change files. */
    const uint64_t moving = 1 << 13, reading = LANDLOCK_ACCESS_FS_EXECUTE
                                               | LANDLOCK_ACCESS_FS_READ_FILE
                                               | LANDLOCK_ACCESS_FS_READ_DIR;
    const uint64_t changing = (2 * moving - 1) & ~reading;
    const long rules = real(landlock_create_ruleset, &changing, sizeof changing, 0);
    if (rules < 0)
        return;
    allow(rules, folder, changing);
    allow(rules, "/proc", LANDLOCK_ACCESS_FS_WRITE_FILE); /* for processor_write_code() */
    real(landlock_restrict_self, rules, 0);
    real(close, rules);
}
