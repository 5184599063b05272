/* Compares the trace hashes with golden.txt. If a hash changes, the behaviour has changed, and the
 * commit must say which event changed.
 *
 *     GOLDEN_REWRITE=1 build/test_scenarios --filter 'golden*'
 *
 * writes tests/unit/scenarios/golden.txt again. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/tools/checks/sample.h"
#include "tests/tools/hashes/hashes.h"

static const char golden_path[] = "tests/unit/scenarios/golden.txt";

static char *whole_file(const char *path)
{
    static const size_t size = 1 << 18;
    char *text = calloc(1, size);
    FILE *file = fopen(path, "r");
    if (file != NULL) {
        text[fread(text, 1, size - 1, file)] = '\0';
        fclose(file);
    }
    return text;
}

static char *hashes_with(void (*write)(FILE *, enum scheduler_structure),
                         enum scheduler_structure structure)
{
    char *text = NULL;
    size_t size = 0;
    FILE *out = open_memstream(&text, &size);
    write(out, structure);
    fclose(out);
    return text;
}

static size_t count_lines(const char *text)
{
    size_t count = 0;
    for (; *text != '\0'; text++)
        count += *text == '\n';
    return count;
}

/* Unless `now` is `whole`, it has only the last lines of the file. */
static void is_as_written(const char *now, bool whole)
{
    char *expected = whole_file(golden_path);
    const char *then_at = expected, *now_at = now;
    const size_t lines = count_lines(now);
    cr_assert_gt(lines, 0);
    for (size_t left = count_lines(expected); !whole && left > lines; left--)
        then_at = strchr(then_at, '\n') + 1;
    while (*now_at != '\0' || *then_at != '\0') {
        size_t now_length = strcspn(now_at, "\n"), then_length = strcspn(then_at, "\n");
        cr_assert(
            now_length == then_length && memcmp(now_at, then_at, now_length) == 0,
            "is %.*s, was %.*s\nA new algorithm, fault or scenario adds lines: write the file "
            "anew with GOLDEN_REWRITE=1, and see that none but those differ.",
            (int) now_length, now_at, (int) then_length, then_at);
        now_at += now_length + (now_at[now_length] == '\n');
        then_at += then_length + (then_at[then_length] == '\n');
    }
    free(expected);
}

Test(golden, trace_hashes_are_what_they_were)
{
    char *now = hashes_with(hashes_write, SCHEDULER_AUTO);
    if (getenv("GOLDEN_REWRITE") != NULL) {
        FILE *file = fopen(golden_path, "w");
        cr_assert_not_null(file);
        fputs(now, file);
        fclose(file);
    }
    is_as_written(now, true);
    free(now);
}

/* The sample is the swarm, which mixes all algorithms and faults. */
static void is_the_same_with(enum scheduler_structure structure)
{
    char *now = hashes_with(is_large_sample() ? hashes_write : hashes_write_swarm, structure);
    is_as_written(now, is_large_sample());
    free(now);
}

Test(golden, trace_hashes_are_the_same_with_a_sorted_array_for_the_events)
{
    is_the_same_with(SCHEDULER_SORTED_ARRAY);
}

Test(golden, trace_hashes_are_the_same_with_a_heap_for_the_events)
{
    is_the_same_with(SCHEDULER_HEAP);
}
