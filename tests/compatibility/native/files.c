/* Follows the steps of crashes.sh, as tests/compatibility/go/files does. Its first life
 * reads them from the file life1, and so on. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

static int fd = -1;
static char path[64], bytes[1 << 16];

static void *sync_file(void *result)
{
    return fsync(fd) == 0 ? result : NULL;
}

static int flags_of(const char *letters)
{
    static const int flags_by_letter[128]
        = {['w'] = O_RDWR | O_WRONLY, ['a'] = O_APPEND, ['s'] = O_DSYNC, ['t'] = O_TRUNC};
    int flags = O_CREAT | O_RDWR;
    for (; *letters != '\0'; letters++)
        flags ^= flags_by_letter[*letters & 127];
    return flags;
}

/* "aab" is a2b1, and a zero is z. */
static int show(void)
{
    const int file = open(path, O_RDONLY);
    const long length = read(file, bytes, sizeof bytes);
    printf("has %s -", path);
    for (long first = 0, end = 1; end <= length; end++)
        if (end == length || bytes[end] != bytes[first]) {
            printf("%c%ld", bytes[first] != 0 ? bytes[first] : 'z', end - first);
            first = end;
        }
    printf("\n");
    return close(file);
}

static long follow(const char *verb, const char *word)
{
    const long number = strtol(word, NULL, 10);
    char other[128];
    pthread_t thread;
    (void) snprintf(other, sizeof other, "%s%s", path, word);
    if (verb[1] == '\0')
        return write(fd, memset(bytes, *verb, (size_t) number), (size_t) number);
#define STEP(name, result)                                                                         \
    if (strcmp(verb, name) == 0)                                                                   \
    return result
    STEP("file", snprintf(path, sizeof path, "%s", word));
    STEP("open", fd = open(path, flags_of(word), 0600));
    STEP("close", close(fd));
    STEP("close_copy", close(dup(fd)));
    STEP("child", system("true"));
    STEP("msync", msync(mmap(NULL, 1, PROT_READ, MAP_SHARED, fd, 0), 1, MS_SYNC));
    STEP("seek", lseek(fd, number, SEEK_SET));
    STEP("fsync", fsync(fd));
    STEP("fdatasync", fdatasync(fd));
    STEP("begin_fsync", -pthread_create(&thread, NULL, sync_file, NULL));
    STEP("sync_folder", fsync(open(".", O_RDONLY)));
    STEP("syncfs", syncfs(fd));
    STEP("sync_file_range", sync_file_range(fd, 0, 0, SYNC_FILE_RANGE_WRITE));
    STEP("truncate", ftruncate(fd, number));
    STEP("fallocate", fallocate(fd, 0, 0, number));
    STEP("chmod", fchmod(fd, 0400));
    STEP("rename", rename(path, other));
    STEP("rename_from", rename(other, path));
    STEP("link", link(path, other));
    STEP("unlink", unlink(path));
    STEP("map",
         (long) mmap(NULL, 1, PROT_READ | (*word == 'w' ? PROT_WRITE : 0), MAP_SHARED, fd, 0));
    STEP("sleep", usleep((useconds_t) number * 1000));
    STEP("show", show());
    return -1;
}

int main(void)
{
    char name[] = "life1", mark[] = "began1", verb[32], word[32];
    while (mkdir(mark, 0700) != 0)
        name[4] = ++mark[5];
    FILE *steps = fopen(name, "r");
    while (steps != NULL && fscanf(steps, " %31[^=]=%31s", verb, word) == 2)
        if (follow(verb, word) < 0)
            printf("failed: %s %s\n", verb, path);
    printf("I lead\n");
    return pause();
}
