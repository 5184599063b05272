/* spins LOOP: a thread runs that loop without system calls, until the main thread ends it. */
#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#define TURNS 1000000000L /* longer than the time between two probes */

static atomic_int is_locked = 1;
static long sum;

__attribute__((noinline)) static bool must_wait(void)
{
    return atomic_load(&is_locked) != 0;
}

static void loads(void)
{
    while (atomic_load(&is_locked) != 0)
        __builtin_ia32_pause();
}

static void calls(void)
{
    for (bool waits = true; waits;)
        waits = must_wait() && must_wait();
}

static void swaps(void)
{
    while (atomic_exchange(&is_locked, 1) != 0)
        continue;
}

/* The registers and the flags repeat, but the memory does not. */
static void counts(void)
{
    __asm__ volatile("1: addq $256, %0; cmpq %1, %0; jne 1b" : "+m"(sum) : "r"(256 * TURNS) : "cc");
}

static void *run(void *name)
{
    static const struct {
        const char *name;
        void (*function)(void);
    } loops[] = {{"loads", loads}, {"calls", calls}, {"swaps", swaps}, {"counts", counts}};
    for (size_t i = 0; i < sizeof loops / sizeof *loops; i++)
        if (strcmp(name, loops[i].name) == 0)
            loops[i].function();
    puts("= the loop has ended");
    return NULL;
}

int main(int count, char **words)
{
    pthread_t thread;
    (void) setvbuf(stdout, NULL, _IOLBF, 0);
    if (count != 2 || pthread_create(&thread, NULL, run, words[1]) != 0)
        return 1;
    (void) nanosleep(&(struct timespec){.tv_nsec = 10500000}, NULL);
    atomic_store(&is_locked, 0);
    (void) pthread_join(thread, NULL);
    puts("I lead");
    return nanosleep(&(struct timespec){.tv_sec = 100}, NULL);
}
