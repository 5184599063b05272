#include "analysis/program/native/calls/devices.h"

#include <fcntl.h>
#include <poll.h>
#include <string.h>
#include <sys/sysmacros.h>

#include "analysis/program/native/core/events.h"
#include "analysis/program/native/kernel_lines.h"

#define MEMORY_MAJOR 1
#define TERMINAL_MAJOR 136

static enum device_kind kind_of(const struct file *f)
{
    return ((const struct device *) f)->kind;
}

/* Nobody ever types, so a program that ends with its input goes on. */
static long read_device(struct file *f, char *into, long size, struct transfer *)
{
    if (kind_of(f) == DEVICE_KEYBOARD)
        note(KERNEL_SIGN_TERMINAL);
    if (kind_of(f) == DEVICE_ZERO)
        memset(into, 0, size);
    else if (kind_of(f) == DEVICE_RANDOM)
        machine_draw_bytes(into, size);
    else
        return kind_of(f) == DEVICE_NULL ? 0 : -EAGAIN;
    return size;
}

static void print_for_setup(const char *bytes, long length)
{
    struct buffer *b = &machine->setup_line;
    buffer_add(b, bytes, length);
    for (const char *end; b->length > 0 && (end = memchr(b->at, '\n', b->length)) != NULL;) {
        events_print_apart(KERNEL_LINE_SETUP_PRINTS, b->at, end - b->at);
        buffer_drop(b, end + 1 - b->at);
    }
}

static long write_device(struct file *f, const char *bytes, long length, struct transfer *)
{
    if (kind_of(f) == DEVICE_OUTPUT)
        events_print(bytes, length);
    else if (kind_of(f) == DEVICE_SETUP_OUTPUT)
        print_for_setup(bytes, length);
    return length;
}

static int readiness(struct file *f)
{
    return kind_of(f) == DEVICE_KEYBOARD ? 0
           : kind_of(f) >= DEVICE_OUTPUT ? POLLOUT
                                         : POLLIN | POLLOUT;
}

/* The output has the number of a terminal, so the C library writes each line at once. But isatty()
 * is false, so programs add no colours. */
static void describe(const struct file *f, struct stat *facts)
{
    static const int minors[] = {[DEVICE_NULL] = 3, [DEVICE_ZERO] = 5, [DEVICE_RANDOM] = 9};
    facts->st_mode = S_IFCHR | 0666;
    facts->st_rdev = kind_of(f) >= DEVICE_KEYBOARD ? makedev(TERMINAL_MAJOR, 0)
                                                   : makedev(MEMORY_MAJOR, minors[kind_of(f)]);
}

const struct file_type device_type = {read_device, write_device, readiness, NULL, describe, NULL};

long device_open(enum device_kind kind, int flags)
{
    struct device *d = file_make(FILE_DEVICE, sizeof *d, flags & (O_ACCMODE | O_APPEND));
    d->kind = kind;
    return descriptor_add(&d->file, flags);
}
