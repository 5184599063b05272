#include "analysis/operate/logs/read/copies.h"

#include <errno.h>
#include <stdint.h>
#include <string.h>
#include <sys/stat.h>
#include <zlib.h>

#include "analysis/base/memory.h"

/* The logs of two members can begin with a few equal lines, but not with so many bytes. */
#define BLOCK_SIZE 4096u

/* NULL: the file is unreadable, or reading would use it up. zlib's functions accept NULL. */
static gzFile open_file(const char *path)
{
    struct stat status;
    if (strcmp(path, "-") == 0 || stat(path, &status) != 0 || !S_ISREG(status.st_mode))
        return NULL;
    errno = 0;
    gzFile file = gzopen(path, "rbe");
    if (file == NULL && (errno == 0 || errno == ENOMEM))
        memory_is_out();
    return file;
}

/* A damaged file ends at the damage. */
static size_t read_block(gzFile file, unsigned char block[BLOCK_SIZE])
{
    const int count = gzread(file, block, BLOCK_SIZE);
    int error = Z_OK;
    (void) gzerror(file, &error);
    if (error == Z_MEM_ERROR)
        memory_is_out();
    return count > 0 ? (size_t) count : 0;
}

/* The length and the checksum of the first block; 0 if there is none. */
static uint64_t fingerprint(const char *path)
{
    unsigned char block[BLOCK_SIZE];
    gzFile file = open_file(path);
    const size_t length = read_block(file, block);
    (void) gzclose(file);
    return (uint64_t) length << 32 | crc32(0, block, (unsigned) length);
}

/* Whether `copy` is a prefix or a duplicate of `original`. */
static bool replaces(const char *original, const char *copy, bool wins_tie)
{
    unsigned char a[BLOCK_SIZE], b[BLOCK_SIZE];
    gzFile left = open_file(original), right = open_file(copy);
    size_t a_length = 0, b_length = 0;
    bool begins_with = left != NULL && right != NULL;
    do {
        a_length = read_block(left, a);
        b_length = read_block(right, b);
        begins_with = begins_with && a_length >= b_length && memcmp(a, b, b_length) == 0;
    } while (begins_with && b_length == BLOCK_SIZE);
    (void) gzclose(left);
    (void) gzclose(right);
    return begins_with && (a_length > b_length || wins_tie);
}

const bool *copies_find(const char *const *paths, unsigned count, struct arena *arena)
{
    bool *is_copy = arena_array(arena, count, sizeof *is_copy);
    uint64_t *prints = arena_array(arena, count, sizeof *prints);
    for (unsigned i = 0; i < count && count > 1; i++)
        prints[i] = fingerprint(paths[i]);
    /* Only a file that is still read can replace another one, even if files grow meanwhile. */
    for (unsigned i = count; i-- > 0;)
        for (unsigned k = 0; k < count && prints[i] != 0 && !is_copy[i]; k++)
            if (k != i && prints[k] == prints[i] && !is_copy[k])
                is_copy[i] = replaces(paths[k], paths[i], strlen(paths[k]) <= strlen(paths[i]));
    return is_copy;
}
