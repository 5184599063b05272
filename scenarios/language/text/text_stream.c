/* glibc and musl have fopencookie(); macOS and the BSDs have funopen(). Both make a stream from
 * functions. */
#define _GNU_SOURCE
#include "scenarios/language/text/text_stream.h"

#include <stdlib.h>
#include <string.h>

#include "scenarios/language/text/arena_failure.h"

struct written {
    char **text;
    size_t *size;
    char *bytes;
    size_t used, capacity;
    bool torn;
    void (*receive)(void *context, const char *line); /* NULL: the stream collects a text */
    void *context;
};

static void pass_line(struct written *w)
{
    w->bytes[w->used] = '\0';
    w->receive(w->context, w->bytes);
    w->used = 0;
}

static void take_lines(struct written *w, const char *bytes, size_t size)
{
    for (size_t i = 0; i < size; i++) {
        w->bytes[w->used++] = bytes[i];
        if (bytes[i] == '\n' || w->used + 1 == w->capacity)
            pass_line(w);
    }
}

static bool take(struct written *w, const char *bytes, size_t size)
{
    if (w->receive != NULL) {
        take_lines(w, bytes, size);
        return true;
    }
    if (!w->torn && w->capacity - w->used <= size) {
        size_t capacity = w->capacity * 2 + size;
        char *grown = arena_noted(realloc(w->bytes, capacity));
        w->torn = grown == NULL;
        if (grown != NULL) {
            w->bytes = grown;
            w->capacity = capacity;
        }
    }
    if (!w->torn) {
        memcpy(w->bytes + w->used, bytes, size);
        w->used += size;
    }
    return !w->torn;
}

static int hand_over(void *context)
{
    struct written *w = context;
    if (w->receive != NULL) {
        pass_line(w);
        free(w->bytes);
        free(w);
        return 0;
    }
    bool whole = !w->torn;
    if (whole)
        w->bytes[w->used] = '\0';
    else
        free(w->bytes);
    *w->text = whole ? w->bytes : NULL;
    *w->size = whole ? w->used : 0;
    free(w);
    return whole ? 0 : EOF;
}

/* The functions that tell the position are only for ftell(). */
#if defined(__APPLE__) || defined(__FreeBSD__) || defined(__NetBSD__) || defined(__OpenBSD__)
static int write_some(void *context, const char *bytes, int size)
{
    return take(context, bytes, (size_t) size) ? size : -1;
}

static fpos_t tell(void *context, fpos_t offset, int whence)
{
    const struct written *w = context;
    return whence == SEEK_CUR && offset == 0 ? (fpos_t) w->used : -1;
}

static FILE *open_stream(struct written *w)
{
    return funopen(w, NULL, write_some, tell, hand_over);
}
#else
static ssize_t write_some(void *context, const char *bytes, size_t size)
{
    return take(context, bytes, size) ? (ssize_t) size : 0;
}

static int tell(void *context, off64_t *offset, int whence)
{
    const struct written *w = context;
    if (whence != SEEK_CUR || *offset != 0)
        return -1;
    *offset = (off64_t) w->used;
    return 0;
}

static FILE *open_stream(struct written *w)
{
    const cookie_io_functions_t functions = {.write = write_some, .seek = tell, .close = hand_over};
    return fopencookie(w, "w", functions);
}
#endif

static FILE *create(struct written start)
{
    struct written *w = arena_noted(malloc(sizeof *w));
    start.bytes = arena_noted(malloc(start.capacity));
    FILE *out = w == NULL || start.bytes == NULL ? NULL : arena_noted(open_stream(w));
    if (out == NULL) {
        free(start.bytes);
        free(w);
        return NULL;
    }
    *w = start;
    return out;
}

FILE *text_stream(char **text, size_t *size)
{
    *text = NULL;
    return create((struct written){.text = text, .size = size, .capacity = 256});
}

FILE *text_stream_of_lines(void (*receive)(void *context, const char *line), void *context)
{
    FILE *out = create((struct written){.receive = receive, .context = context, .capacity = 16384});
    if (out != NULL)
        (void) setvbuf(out, NULL, _IONBF, 0);
    return out;
}
