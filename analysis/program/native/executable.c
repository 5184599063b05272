#include "analysis/program/native/executable.h"

#include <string.h>

/* Offsets and values of ELF64. Not every system on which Conclave builds has <elf.h>. */
enum { CLASS = 4, MACHINE = 18, SEGMENTS = 32, SECTIONS = 40, SEGMENT_COUNT = 56 };
enum { SECTION_COUNT = 60, NAMES_SECTION = 62 };
enum { SEGMENT_OFFSET = 8, SEGMENT_BYTES = 56 };
enum { SECTION_ADDRESS = 16, SECTION_OFFSET = 24, SECTION_SIZE = 32, SECTION_BYTES = 64 };
enum { CLASS_64 = 2, MACHINE_X86_64 = 62, SEGMENT_INTERPRETER = 3 };
#define GO_VERSION_TEXT 33 /* its offset in the build information, from Go 1.18 on */

const char executable_unknown_go[]
    = "has a Go runtime that Conclave does not know, so the seed does not vary the order of its "
      "goroutines, and a busy loop around a channel hangs";

struct image {
    const char *bytes;
    size_t length;
};

/* Bytes outside the file count as zeros. */
static uint64_t number_at(struct image f, uint64_t offset, unsigned size)
{
    uint64_t number = 0;
    while (size-- > 0)
        number = number << 8 | (offset + size < f.length ? (uint8_t) f.bytes[offset + size] : 0);
    return number;
}

static bool has_at(struct image f, uint64_t offset, const char *text)
{
    return offset <= f.length && strlen(text) <= f.length - offset
           && memcmp(f.bytes + offset, text, strlen(text)) == 0;
}

static bool name_ends_with(struct image f, uint64_t offset, const char *ending)
{
    uint64_t end = offset;
    while (number_at(f, end, 1) != 0)
        end++;
    return end - offset >= strlen(ending) && has_at(f, end - strlen(ending), ending);
}

struct executable_section executable_section(const char *file, size_t length, const char *ending)
{
    const struct image f = {file, length};
    const uint64_t first = number_at(f, SECTIONS, 8);
    const uint64_t names
        = number_at(f, first + number_at(f, NAMES_SECTION, 2) * SECTION_BYTES + SECTION_OFFSET, 8);
    for (uint64_t i = 0; i < number_at(f, SECTION_COUNT, 2); i++) {
        const uint64_t at = first + i * SECTION_BYTES;
        if (name_ends_with(f, names + number_at(f, at, 4), ending))
            return (struct executable_section){number_at(f, at + SECTION_ADDRESS, 8),
                                               number_at(f, at + SECTION_OFFSET, 8),
                                               number_at(f, at + SECTION_SIZE, 8)};
    }
    return (struct executable_section){0};
}

static bool has_gnu_loader(struct image f)
{
    for (uint64_t i = 0; i < number_at(f, SEGMENT_COUNT, 2); i++) {
        const uint64_t at = number_at(f, SEGMENTS, 8) + i * SEGMENT_BYTES;
        if (number_at(f, at, 4) == SEGMENT_INTERPRETER)
            return name_ends_with(f, number_at(f, at + SEGMENT_OFFSET, 8), "/ld-linux-x86-64.so.2");
    }
    return false;
}

static bool is_known_release(struct image f, uint64_t version)
{
    const uint64_t digits = version + strlen("go1.");
    const uint64_t release
        = (number_at(f, digits, 1) - '0') * 10 + number_at(f, digits + 1, 1) - '0';
    return has_at(f, version, "go1.") && release >= GO_RELEASE_FIRST && release <= GO_RELEASE_LAST;
}

struct executable executable_read(const char *file, size_t length)
{
    const struct image f = {file, length};
    if (!has_at(f, 0, "\177ELF"))
        return (struct executable){.kind
                                   = has_at(f, 0, "#!") ? EXECUTABLE_SCRIPT : EXECUTABLE_UNKNOWN};
    if (number_at(f, CLASS, 1) != CLASS_64 || number_at(f, MACHINE, 2) != MACHINE_X86_64)
        return (struct executable){.kind = EXECUTABLE_FOREIGN};
    const struct executable_section build = executable_section(file, length, ".go.buildinfo");
    const bool is_go = build.address != 0;
    return (struct executable){has_gnu_loader(f) ? EXECUTABLE_DYNAMIC : EXECUTABLE_STATIC, is_go,
                               is_go && is_known_release(f, build.offset + GO_VERSION_TEXT)};
}

const char *executable_obstacle(enum executable_kind kind)
{
    static const char *const obstacles[]
        = {[EXECUTABLE_UNKNOWN] = "is neither a program for Linux nor a script that begins with #!",
           [EXECUTABLE_FOREIGN] = "is not built for x86-64"};
    return obstacles[kind];
}
