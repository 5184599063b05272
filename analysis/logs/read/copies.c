#include "analysis/logs/read/copies.h"

#include <errno.h>
#include <stdint.h>
#include <string.h>
#include <sys/stat.h>
#include <zlib.h>

/* The logs of two members can begin with a few equal lines, but not with so many bytes. */
#define BLOCK_SIZE 4096u

struct finder {
    const char *const *paths;
    bool out_of_memory;
};

struct block {
    size_t length;
    unsigned char bytes[BLOCK_SIZE];
};

/* NULL: the file is unreadable, or reading would use it up. */
static gzFile open_file(struct finder *f, const char *path)
{
    struct stat status;
    if (strcmp(path, "-") == 0 || stat(path, &status) != 0 || !S_ISREG(status.st_mode))
        return NULL;
    errno = 0;
    gzFile file = gzopen(path, "rbe");
    f->out_of_memory |= file == NULL && (errno == 0 || errno == ENOMEM);
    return file;
}

/* A damaged file ends at the damage. */
static void read_block(struct finder *f, gzFile file, struct block *into)
{
    const int count = gzread(file, into->bytes, BLOCK_SIZE);
    int error;
    (void) gzerror(file, &error);
    f->out_of_memory |= error == Z_MEM_ERROR;
    into->length = count > 0 ? (size_t) count : 0;
}

/* The length and the checksum of the first block; 0 if there is none. */
static uint64_t fingerprint(struct finder *f, const char *path)
{
    gzFile file = open_file(f, path);
    if (file == NULL)
        return 0;
    struct block block;
    read_block(f, file, &block);
    (void) gzclose(file);
    return (uint64_t) block.length << 32 | crc32(0, block.bytes, (unsigned) block.length);
}

enum relation { DIFFERENT, EQUAL, LEFT_IS_LONGER, RIGHT_IS_LONGER };

static enum relation compare_streams(struct finder *f, gzFile left, gzFile right)
{
    struct block a, b;
    do {
        read_block(f, left, &a);
        read_block(f, right, &b);
        if (memcmp(a.bytes, b.bytes, a.length < b.length ? a.length : b.length) != 0)
            return DIFFERENT;
        if (a.length != b.length)
            return a.length > b.length ? LEFT_IS_LONGER : RIGHT_IS_LONGER;
    } while (a.length > 0);
    return EQUAL;
}

/* Whether the file `original` makes the file `copy` needless. No two files replace each other. */
static bool replaces(struct finder *f, unsigned original, unsigned copy)
{
    gzFile left = open_file(f, f->paths[original]), right = open_file(f, f->paths[copy]);
    enum relation relation = DIFFERENT;
    if (left != NULL && right != NULL)
        relation = compare_streams(f, left, right);
    (void) gzclose(left); /* accepts NULL */
    (void) gzclose(right);
    if (relation != EQUAL)
        return relation == LEFT_IS_LONGER;
    const size_t a = strlen(f->paths[original]), b = strlen(f->paths[copy]);
    return a != b ? a < b : original < copy;
}

const unsigned *copies_find(const char *const *paths, unsigned count, struct arena *arena)
{
    struct finder f = {.paths = paths};
    unsigned *originals = arena_array(arena, count, sizeof *originals);
    uint64_t *prints = arena_array(arena, count, sizeof *prints);
    if (originals == NULL || prints == NULL)
        return NULL;
    for (unsigned i = 0; i < count; i++) {
        originals[i] = i;
        prints[i] = count > 1 ? fingerprint(&f, paths[i]) : 0;
    }
    /* Only a file that is still read can replace another one, even if files grow meanwhile. */
    for (unsigned i = 0; i < count; i++)
        for (unsigned k = 0; k < count && prints[i] != 0 && originals[i] == i; k++)
            if (k != i && prints[k] == prints[i] && originals[k] == k && replaces(&f, k, i))
                originals[i] = k;
    for (unsigned i = 0; i < count; i++)
        while (originals[originals[i]] != originals[i])
            originals[i] = originals[originals[i]];
    return f.out_of_memory ? NULL : originals;
}
