/* The loader runs this before any other code of a program, after each execve of a node. */
#include <dlfcn.h>
#include <netdb.h>
#include <pthread.h>

#include "analysis/program/native/calls/exec.h"
#include "analysis/program/native/calls/installed.h"
#include "analysis/program/native/core/loader.h"
#include "analysis/program/native/core/padding.h"
#include "analysis/program/native/core/processor.h"
#include "analysis/program/native/core/trap.h"
#include "analysis/program/native/go/goroutines.h"
#include "analysis/program/native/network/host.h"

/* std::random_device of C++ prefers the processor's generator, which no kernel sees. */
__attribute__((visibility("default"))) unsigned
draw_for_random_device(void) __asm__("_ZNSt13random_device9_M_getvalEv");

unsigned draw_for_random_device(void)
{
    return machine_draw();
}

/* A loop can poll a flag under a free mutex, which needs no system call. MongoDB 8 waits so for
 * another thread after an election. The C library's own function has a second, older name. */
int unlock_of_library(pthread_mutex_t *mutex);
__asm__(".symver unlock_of_library, __pthread_mutex_unlock@GLIBC_2.2.5");

__attribute__((visibility("default"))) int pthread_mutex_unlock(pthread_mutex_t *mutex)
{
    const int result = unlock_of_library(mutex);
    if (++trap_turns >= 50000)
        trap_sleep(MILLISECOND);
    return result;
}

/* The C library looks names up in /etc/hosts, so no system call has them. The parameters have its
 * names. */
typedef int address_finder(const char *, const char *, const struct addrinfo *, struct addrinfo **);
typedef struct hostent *host_finder(const char *);

__attribute__((visibility("default"))) int getaddrinfo(const char *name, const char *service,
                                                       const struct addrinfo *req,
                                                       struct addrinfo **pai)
{
    address_finder *of_library = (address_finder *) dlsym(RTLD_NEXT, "getaddrinfo");
    const int error = of_library(name, service, req, pai);
    const bool takes_no_name
        = req != NULL && ((req->ai_flags & AI_NUMERICHOST) != 0 || req->ai_family == AF_INET6);
    if (error == EAI_NONAME && !takes_no_name)
        host_note_unknown_name(name);
    return error;
}

__attribute__((visibility("default"))) struct hostent *gethostbyname(const char *name)
{
    host_finder *of_library = (host_finder *) dlsym(RTLD_NEXT, "gethostbyname");
    struct hostent *found = of_library(name);
    if (found == NULL)
        host_note_unknown_name(name);
    return found;
}

__attribute__((constructor)) static void join_machine(int, char **words, char **environment)
{
    long entry = 0;
    machine_map();
    padding_fill_gap();
    installed_note_libraries();
    self = machine->running;
    exec_finish();
    while (*environment++ != NULL)
        continue;
    for (const Elf64_auxv_t *fact = (void *) environment; fact->a_type != AT_NULL; fact++)
        if (fact->a_type == AT_SYSINFO_EHDR)
            processor_patch_vdso((const Elf64_Ehdr *) fact->a_un.a_val);
        else if (fact->a_type == AT_ENTRY)
            entry = fact->a_un.a_val;
        else if (fact->a_type == AT_RANDOM)
            machine_draw_bytes((void *) fact->a_un.a_val, 16);
    trap_begin();
    processor_set_faults(true);
    if (self->process->needs_loader)
        loader_run((long *) words - 1, (Elf64_auxv_t *) environment);
    goroutines_prepare(entry);
}
