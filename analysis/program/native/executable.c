#include "analysis/program/native/executable.h"

#include <stdbool.h>
#include <string.h>

/* The linker puts the name of the loader and the notes directly behind the headers. */
static bool contains(const char *head, size_t length, const char *bytes, size_t count)
{
    for (size_t at = 0; at + count <= length; at++)
        if (head[at] == *bytes && memcmp(head + at, bytes, count) == 0)
            return true;
    return false;
}

#define CONTAINS(bytes) contains(head, length, bytes, sizeof bytes - 1)

enum executable_kind executable_kind_of(const char *head, size_t length)
{
    length = length < EXECUTABLE_HEAD ? length : EXECUTABLE_HEAD;
    if (length >= 2 && memcmp(head, "#!", 2) == 0)
        return EXECUTABLE_SCRIPT;
    if (length < 4 || memcmp(head, "\177ELF", 4) != 0)
        return EXECUTABLE_UNKNOWN;
    if (CONTAINS("\4\0\0\0Go\0\0")) /* the note with the build ID */
        return EXECUTABLE_GO;
    if (CONTAINS("/ld-linux-x86-64.so.2\0"))
        return EXECUTABLE_DYNAMIC;
    return CONTAINS("/ld-") ? EXECUTABLE_FOREIGN : EXECUTABLE_STATIC;
}

const char *executable_obstacle(enum executable_kind kind)
{
    static const char *const obstacles[] = {
        [EXECUTABLE_UNKNOWN] = "is neither a program for Linux nor a script that begins with #!",
        [EXECUTABLE_STATIC] = "is linked statically, so Conclave cannot simulate its system calls",
        [EXECUTABLE_FOREIGN] = "is not built for x86-64 and the GNU C library",
        [EXECUTABLE_GO] = "is written in Go, but is not built as a server"};
    return obstacles[kind];
}
