/* libFuzzer reads random bytes as the configuration of a system. A line `%%` ends it, and begins
 * measurements: for --metrics if they have buckets, for --stalls if they begin with `kind`, and
 * otherwise for --ping. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "analysis/operate/import/import.h"
#include "scenarios/language/samples/samples.h"

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

/* Each import frees megabytes. ASan would keep 256 MB of them, too much for the fuzzer. */
const char *__asan_default_options(void); /* NOLINT */
const char *__asan_default_options(void)  /* NOLINT */
{
    return "quarantine_size_mb=64";
}

/* A file without a name, and the path under which this process can open it. */
static const char *path_of(FILE *file, char path[32], const uint8_t *bytes, size_t size)
{
    if (file == NULL || ftruncate(fileno(file), 0) != 0
        || pwrite(fileno(file), bytes, size, 0) != (ssize_t) size)
        abort();
    (void) snprintf(path, 32, "/dev/fd/%d", fileno(file));
    return path;
}

/* As `empirical(FILE)` does. */
static void read_as_samples(struct slice text)
{
    static const struct source source = {"scenario", "latency", 7};
    const struct yaml at = {.kind = YAML_SCALAR, .source = &source, .text = "latency", .length = 7};
    struct arena arena = {0};
    struct diagnostics wrong = {0};
    struct reader r = {.arena = &arena, .diagnostics = &wrong};
    struct measured_times times = {0};
    if (!read_samples(&r, &at, "file", text, &(struct sample_words){0}, &times)
        && !diagnostics_any(&wrong))
        abort();
    diagnostics_clear(&wrong);
    arena_free(&arena);
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size)
{
    static FILE *files[2];
    char paths[2][32];
    for (int i = 0; i < 2; i++)
        files[i] = files[i] == NULL ? tmpfile() : files[i];
    size_t length = 0;
    while (length < size && (size - length < 4 || memcmp(bytes + length, "\n%%\n", 4) != 0))
        length++;
    const char *path = path_of(files[0], paths[0], bytes, length);
    struct import_request request
        = {.files = &path, .file_count = 1, .nodes = size % 2 == 0 ? 0 : 3};
    const char *measured = NULL;
    if (length < size) {
        const struct slice rest = {(const char *) bytes + length + 4, size - length - 4};
        measured = path_of(files[1], paths[1], bytes + length + 4, rest.length);
        read_as_samples(rest);
        request.metrics = request.stalls = &measured;
        request.metrics_count = has_buckets(rest);
        request.stalls_count = rest.length >= 4 && memcmp(rest.text, "kind", 4) == 0;
        request.ping = request.metrics_count + request.stalls_count == 0 ? measured : NULL;
    }
    struct import_result result;
    if (!import_make(&request, &result) && !diagnostics_any(&result.wrong))
        abort(); /* a refused text needs a message */
    import_free(&result);
    return 0;
}
