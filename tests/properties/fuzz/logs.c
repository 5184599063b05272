/* libFuzzer reads random bytes as a log, and writes its timeline in all formats. */
#include <stdlib.h>
#include <unistd.h>

#include "analysis/operate/logs/output/output.h"

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size)
{
    static struct arena lasting;
    static struct patterns patterns;
    static FILE *file, *nowhere;
    if (file == NULL) {
        struct diagnostics wrong = {0};
        struct reader reader = {.arena = &lasting, .diagnostics = &wrong};
        file = tmpfile();
        nowhere = fopen("/dev/null", "w");
        if (file == NULL || nowhere == NULL || !patterns_open(&patterns, &reader, NULL))
            abort();
    }
    char path[32];
    (void) snprintf(path, sizeof path, "/dev/fd/%d", fileno(file));
    struct arena arena = {0};
    struct failure failure = {0};
    struct histories histories = {0};
    struct log_timeline timeline = {0};
    struct log_events *log = arena_take(&arena, sizeof *log);
    if (log == NULL || ftruncate(fileno(file), 0) != 0
        || pwrite(fileno(file), bytes, size, 0) != (ssize_t) size)
        abort();
    log->arena = &arena;
    log->patterns = &patterns;
    log->failure = &failure;
    const bool is_read
        = events_read(log, (const char *const[]){path}, 1, true) && log_prepare(log, NULL);
    if (is_read)
        histories_find(&histories, log);
    if (is_read && log_timeline_make(&timeline, log, &histories, &(struct logs_request){0}, NULL)) {
        log_timeline_print(nowhere, &timeline, AUDIENCE_TERMINAL, true, 80);
        log_timeline_json(&(struct json){.out = nowhere}, &timeline);
        log_report_write(nowhere, &timeline, &(struct fit){0}, size % 2 == 0);
    } else if (!failure.user) {
        abort(); /* memory does not end here, so this is a failure without a message */
    }
    log_timeline_close(&timeline);
    failure_clear(&failure);
    histories_close(&histories);
    events_close(log);
    arena_free(&arena);
    return 0;
}
