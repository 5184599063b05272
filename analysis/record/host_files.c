#include "analysis/record/host_files.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/distinct.h"
#include "analysis/base/memory.h"

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct distinct paths;

void host_files_add(const char *path)
{
    pthread_mutex_lock(&lock);
    (void) distinct_entry(&paths, path, strlen(path));
    pthread_mutex_unlock(&lock);
}

const char *host_files_at(uint32_t index)
{
    pthread_mutex_lock(&lock);
    const char *path = index < paths.count ? paths.texts[index].text : NULL;
    pthread_mutex_unlock(&lock);
    return path;
}

/* Java reads more than 100 MB, for which digest.h is too slow. */
static uint64_t mix(uint64_t sum, const char *bytes, size_t length)
{
    for (size_t at = 0; at < length; at += sizeof sum) {
        uint64_t word = 0;
        memcpy(&word, bytes + at, length - at < sizeof word ? length - at : sizeof word);
        sum = (sum ^ word) * UINT64_C(0x9e3779b97f4a7c15);
        sum ^= sum >> 32;
    }
    return sum + length;
}

static struct host_file read_folder(const char *path)
{
    uint64_t sum = 0;
    DIR *folder = opendir(path);
    if (folder == NULL) {
        (void) memory_check_error(errno);
        return (struct host_file){0};
    }
    for (const struct dirent *entry; (entry = readdir(folder)) != NULL;)
        sum += mix(1, entry->d_name, strlen(entry->d_name));
    (void) closedir(folder);
    return (struct host_file){HOST_FILE_FOLDER, (int64_t) (sum >> 1 | 1)};
}

struct host_file host_file_read(const char *path)
{
    char piece[64 * 1024];
    struct stat facts;
    uint64_t sum = 1;
    if (stat(path, &facts) != 0)
        return (struct host_file){0};
    if (S_ISDIR(facts.st_mode))
        return read_folder(path);
    const int file = S_ISREG(facts.st_mode) ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    if (file < 0)
        return (struct host_file){0};
    for (ssize_t got; (got = read(file, piece, sizeof piece)) > 0;)
        sum = mix(sum, piece, (size_t) got);
    (void) close(file);
    return (struct host_file){HOST_FILE_PLAIN, (int64_t) (sum >> 1 | 1)};
}
