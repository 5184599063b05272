#include "analysis/program/protocol/bytes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/memory.h"

void bytes_add(struct bytes *b, const void *more, size_t length)
{
    if (b->length + length >= b->room) {
        b->room = 2 * (b->length + length) + 256;
        b->at = memory_resize(b->at, b->room, 1);
    }
    memcpy(b->at + b->length, more, length);
    b->length += length;
    b->at[b->length] = '\0';
}

void bytes_add_text(struct bytes *b, const char *text)
{
    bytes_add(b, text, strlen(text));
}

/* Every event has several numbers, and snprintf() is slow. */
void bytes_add_number(struct bytes *b, const char *before, int64_t number)
{
    char digits[20];
    size_t first = sizeof digits;
    uint64_t rest = number < 0 ? -(uint64_t) number : (uint64_t) number;
    do {
        digits[--first] = (char) ('0' + rest % 10);
        rest /= 10;
    } while (rest > 0);
    if (number < 0)
        digits[--first] = '-';
    bytes_add_text(b, before);
    bytes_add(b, digits + first, sizeof digits - first);
}

void bytes_free(struct bytes *b)
{
    free(b->at);
    *b = (struct bytes){0};
}

void bytes_add_string(struct bytes *b, const char *text, size_t length)
{
    bytes_add_text(b, "\"");
    for (size_t i = 0; i < length; i++) {
        char escape[8];
        (void) snprintf(escape, sizeof escape, "\\u%04x", (unsigned char) text[i]);
        if ((unsigned char) text[i] < ' ' || text[i] == '"' || text[i] == '\\')
            bytes_add_text(b, escape);
        else
            bytes_add(b, text + i, 1);
    }
    bytes_add_text(b, "\"");
}
