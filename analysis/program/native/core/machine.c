#include "analysis/program/native/core/machine.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>

#include "analysis/program/native/core/events.h"
#include "analysis/program/native/core/gaps.h"
#include "analysis/program/native/kernel_lines.h"

#define NOTES_MAX (16L << 10) /* bytes in a life; a program can try any number of paths */

struct thread *self;

/* The build puts this section last, at a fixed address. So the kernel always takes the same room,
 * and a change of its code does not move the program's libraries, whose addresses can decide a
 * run. */
__asm__(".pushsection .last_byte, \"aw\", @nobits; .zero 1; .popsection");

void machine_end_run(const char *key, char *reason)
{
    char line[600];
    for (char *at = reason; *at != '\0'; at++)
        if (*at < ' ' || *at == '"' || *at == '\\')
            *at = '?';
    real(write, REAL_ANSWERS, line, snprintf(line, sizeof line, "{\"%s\":\"%s\"}\n", key, reason));
    for (;;)
        real(exit_group, REAL_EXIT_STATUS);
}

void machine_map(void)
{
    if (real(mmap, machine, MACHINE_BYTES, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_FIXED_NOREPLACE,
             REAL_MEMORY, 0)
        != (long) machine)
        machine_end_run(GAP_KEY, (char[]){"the memory of the simulated kernel cannot be mapped"});
}

/* SplitMix64 */
uint64_t generator_draw(uint64_t *state)
{
    uint64_t z = *state += 0x9e3779b97f4a7c15;
    z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
    z = (z ^ z >> 27) * 0x94d049bb133111eb;
    return z ^ z >> 31;
}

uint64_t machine_draw(void)
{
    return generator_draw(&machine->random);
}

void machine_draw_bytes(void *into, long size)
{
    for (long done = 0; done < size; done += 8) {
        const uint64_t word = machine_draw();
        memcpy((char *) into + done, &word, MIN(8, size - done));
    }
}

void fail(const char *format, ...)
{
    char reason[512];
    va_list arguments;
    va_start(arguments, format);
    (void) vsnprintf(reason, sizeof reason, format, arguments);
    va_end(arguments);
    events_flush_output(true);
    machine_end_run("error", reason);
}

void note(const char *format, ...)
{
    char line[256];
    va_list arguments;
    va_start(arguments, format);
    (void) vsnprintf(line, sizeof line, format, arguments);
    va_end(arguments);
    const long length = strlen(line);
    struct buffer *notes = &machine->notes;
    if (notes->length >= NOTES_MAX)
        return;
    if (notes->length > 0 && memmem(notes->at, notes->length, line, length + 1) != NULL)
        return;
    buffer_add(notes, line, length + 1);
    events_print_apart(KERNEL_LINE, line, length);
}
