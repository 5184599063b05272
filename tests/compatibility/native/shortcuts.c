/* Makes calls so often that they take a shortcut, and then does all that a trap must survive. It
 * prints the same with and without Conclave, but for its first line. */
#define _GNU_SOURCE
#include <errno.h>
#include <execinfo.h>
#include <pthread.h>
#include <setjmp.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>
#include <xmmintrin.h>

#define ROUNDS 40
#define COMPARED_BYTES 16

static volatile int handled, unwound, cleaned;
static void *volatile caller;
static sigjmp_buf escape;

static void changes_code(void)
{
    char before[COMPARED_BYTES];
    const volatile char *code = (const char *) getppid;
    bool differs = false;
    for (int i = 0; i < COMPARED_BYTES; i++)
        before[i] = code[i];
    for (int i = 0; i < ROUNDS; i++)
        (void) getppid();
    for (int i = 0; i < COMPARED_BYTES; i++)
        differs |= before[i] != code[i];
    printf("getppid %s\n", differs ? "has a shortcut" : "traps");
}

/* Each thread has its own rounding mode, and waits now in a shortcut, now in a trap. */
static void *take_turns(void *mode)
{
    long wrong = 0;
    _MM_SET_ROUNDING_MODE((unsigned) (long) mode);
    for (int i = 0; i < ROUNDS; i++) {
        const long delay = 100 + (i * 7 + (long) mode) % 11 * 40;
        (void) usleep(delay);
        (void) syscall(SYS_nanosleep, &(struct timespec){0, 1000 * (600 - delay)}, NULL);
        (void) sched_yield();
        wrong += _MM_GET_ROUNDING_MODE() != (unsigned) (long) mode;
    }
    return (void *) wrong;
}

static void switches_threads(void)
{
    const long modes[] = {_MM_ROUND_UP, _MM_ROUND_DOWN, _MM_ROUND_TOWARD_ZERO};
    pthread_t threads[3];
    void *wrong;
    for (int i = 0; i < 3; i++)
        (void) pthread_create(&threads[i], NULL, take_turns, (void *) modes[i]);
    for (int i = 0; i < 3; i++)
        if (pthread_join(threads[i], &wrong) == 0)
            printf("= wrong modes %ld\n", (long) wrong);
}

static void handle(int signal)
{
    void *frames[32];
    if (signal == SIGUSR2)
        siglongjmp(escape, 1);
    handled += usleep(100) == 0 && getppid() > 0;
    for (int i = backtrace(frames, 32); i-- > 0;)
        unwound += frames[i] == caller;
}

__attribute__((noinline)) static void calls_handlers(void)
{
    pthread_t other;
    caller = __builtin_return_address(0);
    (void) backtrace(&(void *){NULL}, 1); /* loads the unwinder */
    (void) signal(SIGUSR1, handle);
    (void) pthread_create(&other, NULL, take_turns, NULL);
    for (int i = 0; i < ROUNDS; i++)
        (void) pthread_kill(pthread_self(), SIGUSR1);
    (void) pthread_join(other, NULL);
    for (int i = 0; i < ROUNDS; i++)
        (void) kill(getpid(), SIGUSR1);
    printf("= handled %d, unwound %d\n", handled, unwound);
}

static void clean(void *nothing)
{
    (void) nothing;
    cleaned++;
}

static void *sleep_long(void *nothing)
{
    pthread_cleanup_push(clean, NULL);
    (void) sleep(1000);
    pthread_cleanup_pop(0);
    return nothing;
}

static void cancels_threads(void)
{
    for (int i = 0; i < ROUNDS; i++) {
        pthread_t thread;
        (void) pthread_create(&thread, NULL, sleep_long, NULL);
        (void) usleep(200);
        (void) pthread_cancel(thread);
        (void) pthread_join(thread, NULL);
    }
    printf("= cleaned %d\n", cleaned);
}

static void forks(void)
{
    int sum = 0, refused = 0, status;
    for (int i = 0; i < ROUNDS / 2; i++) {
        if (fork() == 0)
            _exit(getppid() > 0 && usleep(100) == 0 ? i : 0);
        sum += wait(&status) > 0 ? WEXITSTATUS(status) : 0;
        refused += dup(-1) < 0 && errno == EBADF;
    }
    printf("= statuses %d, refused %d\n", sum, refused);
}

static void leaves_handlers(void)
{
    static volatile int left;
    (void) signal(SIGUSR2, handle);
    while (left < ROUNDS)
        if (sigsetjmp(escape, 1) == 0)
            (void) kill(getpid(), SIGUSR2);
        else
            left++;
    printf("= left %d\n", left);
}

int main(void)
{
    changes_code();
    switches_threads();
    calls_handlers();
    cancels_threads();
    forks();
    leaves_handlers();
    switches_threads();
    puts("= the end");
    return 0;
}
