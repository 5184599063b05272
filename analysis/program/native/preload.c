/* The loader runs this before any other code of a program, after each execve of a node. */
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/in.h>

#include "analysis/program/native/calls/exec.h"
#include "analysis/program/native/core/processor.h"
#include "analysis/program/native/core/trap.h"
#include "analysis/program/native/network/packet.h"

/* std::random_device of C++ prefers the processor's generator, which no kernel sees. */
__attribute__((visibility("default"))) unsigned
draw_for_random_device(void) __asm__("_ZNSt13random_device9_M_getvalEv");

unsigned draw_for_random_device(void)
{
    return machine_draw();
}

/* The C library would ask netlink, which is not simulated. */
__attribute__((visibility("default"))) int getifaddrs(struct ifaddrs **ifap)
{
    enum { LOOPBACK, OWN, BROADCAST, MASK, COUNT };
    const uint32_t numbers[COUNT]
        = {ADDRESS_LOOPBACK, machine->address, ADDRESS_BROADCAST, ADDRESS_MASK};
    static union {
        struct sockaddr any;
        struct sockaddr_in ip;
    } at[COUNT];
    static struct ifaddrs interfaces[] = {{&interfaces[1],
                                           (char *) "lo",
                                           IFF_UP | IFF_RUNNING | IFF_LOOPBACK,
                                           &at[LOOPBACK].any,
                                           &at[MASK].any,
                                           {&at[LOOPBACK].any},
                                           NULL},
                                          {NULL,
                                           (char *) "eth0",
                                           IFF_UP | IFF_RUNNING | IFF_BROADCAST | IFF_MULTICAST,
                                           &at[OWN].any,
                                           &at[MASK].any,
                                           {&at[BROADCAST].any},
                                           NULL}};
    for (int i = 0; i < COUNT; i++)
        at[i].ip = (struct sockaddr_in){AF_INET, 0, {htonl(numbers[i])}, {0}};
    *ifap = interfaces;
    return 0;
}

__attribute__((visibility("default"))) void freeifaddrs(struct ifaddrs *ifa)
{
    (void) ifa;
}

__attribute__((constructor)) static void join_machine(int count, char **words, char **environment)
{
    (void) count;
    (void) words;
    machine_map();
    self = machine->running;
    exec_finish();
    while (*environment++ != NULL)
        continue;
    for (const Elf64_auxv_t *fact = (void *) environment; fact->a_type != AT_NULL; fact++)
        if (fact->a_type == AT_SYSINFO_EHDR)
            processor_patch_vdso((const Elf64_Ehdr *) fact->a_un.a_val);
        else if (fact->a_type == AT_RANDOM)
            machine_draw_bytes((void *) fact->a_un.a_val, 16);
    trap_begin();
    processor_set_faults(true);
}
