#include "analysis/base/progress.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <time.h>

#include "analysis/base/phrase.h"
#include "analysis/base/text.h"

#define FIRST_DELAY 1.0 /* seconds until the first message */
#define PAUSE 0.2       /* seconds between two messages */
#define LOG_PAUSE 10.0  /* the same for both, if standard error is no terminal */

static _Thread_local struct progress *current;

double seconds_now(void)
{
    struct timespec now;
    (void) clock_gettime(CLOCK_MONOTONIC, &now);
    return (double) now.tv_sec + (double) now.tv_nsec * 1e-9;
}

struct progress progress_begin(bool quiet)
{
    return (struct progress){seconds_now(), .hidden = quiet || !text_is_terminal(stderr)};
}

bool progress_is_due(const struct progress *p)
{
    if (p == NULL || p->hidden)
        return false;
    const double now = seconds_now();
    if (now - p->begun < FIRST_DELAY || now - p->shown < PAUSE)
        return false;
    return (now - p->begun >= LOG_PAUSE && now - p->shown >= LOG_PAUSE) || text_is_terminal(stderr);
}

void progress_say(struct progress *p, const char *format, ...)
{
    if (!progress_is_due(p))
        return;
    p->shown = seconds_now();
    va_list arguments;
    va_start(arguments, format);
    const bool is_terminal = text_is_terminal(stderr);
    fputs(is_terminal ? "\r\033[K" : "conclave: ", stderr);
    vfprintf(stderr, format, arguments);
    fputs(is_terminal ? "" : "\n", stderr);
    va_end(arguments);
}

void progress_count_runs(struct progress *p, uint64_t done, uint64_t wanted, uint64_t failed)
{
    if (done == 0 || !progress_is_due(p))
        return;
    const double rate = (double) done / (seconds_now() - p->begun);
    if (wanted < done)
        progress_say(p, "%" PRIu64 " runs, %.1f runs/s, %" PRIu64 " failed", done, rate, failed);
    else
        progress_say(p, "%" PRIu64 "/%" PRIu64 " runs, %.1f runs/s, %s left, %" PRIu64 " failed",
                     done, wanted, rate, phrase_seconds((double) (wanted - done) / rate).text,
                     failed);
}

void progress_show(void *progress, const struct world *world)
{
    struct progress *p = progress;
    if (!progress_is_due(p))
        return;
    const double took = seconds_now() - p->begun;
    const double share = (double) world_now(world) / (double) scenario_end(world_scenario(world));
    if (share >= 1)
        progress_say(p, "100 %% simulated, finishing");
    else if (share > 0)
        progress_say(p, "%.4g %% simulated, %s left", 100 * share,
                     phrase_seconds(took / share - took).text);
    else
        progress_say(p, "0 %% simulated, end unknown");
}

void progress_set_current(struct progress *p)
{
    current = p;
}

struct progress *progress_current(void)
{
    return current;
}

void progress_end(const struct progress *p)
{
    if (p->shown > 0 && text_is_terminal(stderr))
        fputs("\r\033[K", stderr);
}
