/* One thread only sleeps, so that no disk can make it late. The other one syncs, and writes the
 * stalls of both to the file. */
#include "analysis/operate/probe/probe.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>
#ifdef __linux__
#include <linux/magic.h>
#include <sys/vfs.h>
#endif

#include "analysis/base/interrupt.h"
#include "analysis/base/memory.h"
#include "analysis/base/output.h"
#include "analysis/base/phrase.h"
#include "analysis/base/shell.h"
#include "analysis/base/text.h"
#include "scenarios/language/samples/stalls.h"

#define WAKE_GAP (20 * MILLISECOND)
#define SYNC_GAP (200 * MILLISECOND)
#define STALL_MIN (20 * MILLISECOND)
#define BLOCK_SIZE 4096
#define WAITING_MAX 4096u /* late wake-ups while one sync hangs */

struct probe {
    sim_ns begin, unix_begin; /* the same instant on both clocks */
    FILE *file;
    struct {
        uint64_t count;
        sim_ns longest;
    } seen[STALL_KIND_COUNT];
    uint64_t syncs;

    /* From the sleeping thread: a ring, and counts of what it has put in and what is taken out. */
    struct recorded_stall waiting[WAITING_MAX];
    atomic_uint put, taken, wake_ups;
    atomic_bool is_over;
};

static sim_ns read_clock(clockid_t clock)
{
    struct timespec now;
    (void) clock_gettime(clock, &now);
    return (sim_ns) now.tv_sec * SECOND + now.tv_nsec;
}

/* A signal may end the sleep early. */
static void sleep_for(sim_ns time)
{
    (void) nanosleep(&(struct timespec){.tv_nsec = (long) time}, NULL);
}

/* ---- Wake-ups -------------------------------------------------------------------------------- */

/* Each reading of the clock is compared with the one before, so no freeze falls between two. */
static void *watch_wake_ups(void *context)
{
    struct probe *p = context;
    for (sim_ns now = p->begin; !p->is_over; p->wake_ups++) {
        const sim_ns due = now + WAKE_GAP;
        sleep_for(WAKE_GAP);
        now = read_clock(CLOCK_MONOTONIC);
        if (now - due >= STALL_MIN && p->put - p->taken < WAITING_MAX) {
            p->waiting[p->put % WAITING_MAX] = (struct recorded_stall){due, now - due};
            p->put++;
        }
    }
    return NULL;
}

/* ---- The file -------------------------------------------------------------------------------- */

/* Times follow the monotonic clock, so a step of the wall clock does not move them. */
static void write_line(const struct probe *p, const char *word, struct recorded_stall stall)
{
    const sim_ns at = p->unix_begin + (stall.at - p->begin), tenth = MILLISECOND / 10;
    fprintf(p->file, "%s,%" PRId64 ".%04" PRId64 ",%" PRId64 ".%" PRId64 "\n", word, at / SECOND,
            at % SECOND / tenth, stall.length / MILLISECOND, stall.length % MILLISECOND / tenth);
}

static void write_stall(struct probe *p, enum stall_kind kind, struct recorded_stall stall)
{
    write_line(p, stall_words[kind], stall);
    p->seen[kind].count++;
    if (stall.length > p->seen[kind].longest)
        p->seen[kind].longest = stall.length;
}

static void write_wake_ups(struct probe *p)
{
    for (; p->taken != p->put; p->taken++)
        write_stall(p, STALL_WAKE, p->waiting[p->taken % WAITING_MAX]);
}

/* ---- Syncs ----------------------------------------------------------------------------------- */

/* The file loses its name at once, so nothing stays behind even after SIGKILL. -1 after
 * *failure. */
static int open_scratch(const char *folder, struct failure *failure)
{
    char path[PATH_MAX];
    const int length = snprintf(path, sizeof path, "%s/.conclave-probe-XXXXXX", folder);
    errno = *folder == '\0' ? ENOENT : ENAMETOOLONG;
    const int file = *folder != '\0' && length < (int) sizeof path ? mkstemp(path) : -1;
    if (file >= 0)
        (void) unlink(path);
    else if (errno == ENOSPC || errno == EIO)
        failure_set(failure, "%s: %s", folder, strerror(errno));
    else
        failure_set_user(
            failure,
            "cannot create a file in `%s`: %s; give --dir a folder on the disk of your data",
            folder, strerror(errno));
    return file;
}

static bool is_in_memory(int file)
{
#ifdef __linux__
    struct statfs about;
    return fstatfs(file, &about) == 0 && about.f_type == TMPFS_MAGIC;
#else
    (void) file;
    return false;
#endif
}

/* Writes the same block again and again. Unlike fdatasync(), fsync() then still commits the file
 * system's journal, as a growing log does. Returns errno, or 0. */
static int watch_syncs(struct probe *p, int scratch, sim_ns duration)
{
    char block[BLOCK_SIZE];
    for (sim_ns now = p->begin; now - p->begin < duration && !interrupt_came() && !ferror(p->file);
         now = read_clock(CLOCK_MONOTONIC)) {
        memset(block, (int) (++p->syncs % 255 + 1), sizeof block);
        if (pwrite(scratch, block, sizeof block, 0) < 0 || fsync(scratch) != 0)
            return errno;
        const sim_ns took = read_clock(CLOCK_MONOTONIC) - now;
        write_wake_ups(p);
        if (took >= STALL_MIN)
            write_stall(p, STALL_FSYNC, (struct recorded_stall){now, took});
        (void) fflush(p->file);
        sleep_for(SYNC_GAP);
    }
    return 0;
}

/* ---- The command ----------------------------------------------------------------------------- */

static void print_kind(const struct probe *p, enum stall_kind kind, uint64_t tries,
                       const char *what, FILE *out)
{
    fprintf(out, "  %" PRIu64 " of %" PRIu64 " %s", p->seen[kind].count, tries, what);
    if (p->seen[kind].count > 0)
        fprintf(out, "; the longest stall lasted %s", phrase_time(p->seen[kind].longest).text);
    fputc('\n', out);
}

static void print_summary(const struct probe *p, const char *path, sim_ns duration, bool is_saved)
{
    const bool piped = strcmp(path, "-") == 0;
    const uint64_t count = p->seen[STALL_WAKE].count + p->seen[STALL_FSYNC].count;
    FILE *out = piped ? text_err() : text_out();
    fprintf(out, "In %s, this machine had %" PRIu64 " %s of %d ms or more.\n",
            phrase_time(duration).text, count, plural(count, "stall", "stalls"),
            (int) (STALL_MIN / MILLISECOND));
    print_kind(p, STALL_WAKE, p->wake_ups, "wake-ups were late", out);
    print_kind(p, STALL_FSYNC, p->syncs, "syncs were slow", out);
    fprintf(
        out,
        "\nStalls that are rarer than once in %s remain unseen, and so do those inside your "
        "server, such as garbage collection. A disk stall can be %d ms longer than recorded.%s\n",
        phrase_time(duration).text, (int) (SYNC_GAP / MILLISECOND),
        duration < DAY ? " For yearly estimates, record a day or more." : "");
    if (!is_saved)
        return;
    fputs("\nNext: conclave import CONFIGURATION --stalls", out);
    shell_put_word(out, piped ? "FILE" : path);
    fputs(" -o mine.yaml\n", out);
}

/* What was measured before a disk failed is still a recording. */
static void measure(struct probe *p, const struct probe_request *request, int scratch,
                    struct output *output, struct failure *failure)
{
    pthread_t sleeper;
    p->file = output->file;
    p->unix_begin = read_clock(CLOCK_REALTIME);
    p->begin = read_clock(CLOCK_MONOTONIC);
    int error = pthread_create(&sleeper, NULL, watch_wake_ups, p);
    if (error != 0) {
        failure_set(failure, "cannot start a thread: %s", strerror(error));
        (void) output_close(output, false, failure);
        return;
    }
    fputs(STALLS_HEADING "\n", p->file);
    write_line(p, "begin", (struct recorded_stall){p->begin, 0});
    error = watch_syncs(p, scratch, request->duration);
    p->is_over = true;
    (void) pthread_join(sleeper, NULL);
    const sim_ns end = read_clock(CLOCK_MONOTONIC);
    const bool usable = error == 0 || p->syncs > 1;
    write_wake_ups(p);
    write_line(p, "end", (struct recorded_stall){end, 0});
    const bool is_saved = output_close(output, usable, failure);
    if (usable && !request->quiet)
        print_summary(p, request->output, end - p->begin, is_saved);
    if (error != 0)
        failure_set(failure, "%s: a write failed, so the recording ended early: %s",
                    request->folder, strerror(error));
}

enum exit_status probe_machine(const struct probe_request *request)
{
    struct failure failure = {0};
    struct output output;
    struct probe *p = memory_array(1, sizeof *p);
    interrupt_catch();
    const int scratch = open_scratch(request->folder, &failure);
    if (scratch >= 0 && output_open(&output, request->output, OUTPUT_PROBE, &failure)) {
        if (is_in_memory(scratch))
            cli_say("warning: `%s` is in memory, so this measures no disk; give --dir a folder on "
                    "the disk of your data",
                    request->folder);
        if (!request->quiet && isatty(STDERR_FILENO))
            cli_say("measuring for %s; Ctrl-C ends earlier and keeps the result",
                    phrase_time(request->duration).text);
        measure(p, request, scratch, &output, &failure);
    }
    if (scratch >= 0)
        (void) close(scratch);
    free(p);
    return failure.set ? cli_fail_with(&failure) : EXIT_WELL;
}
