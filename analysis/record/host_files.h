/* The files and folders of this machine that real servers have read, in all runs of this process.
 * Any thread may call these functions. */
#ifndef CONCLAVE_RECORD_HOST_FILES_H
#define CONCLAVE_RECORD_HOST_FILES_H

#include <stdint.h>

void host_files_add(const char *path);
/* The paths in the order of their arrival, and then NULL. They stay until the process ends. */
const char *host_files_at(uint32_t index);

enum host_file_kind { HOST_FILE_MISSING, HOST_FILE_PLAIN, HOST_FILE_FOLDER };
struct host_file {
    enum host_file_kind kind;
    int64_t checksum; /* of a file's bytes, or of a folder's names */
};
struct host_file host_file_read(const char *path);

#endif
