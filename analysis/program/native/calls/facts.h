/* The small /proc and /sys of a node. Each lookup of such a name writes the folder or the file into
 * the node's real root, so all other calls treat it as any read-only file. */
#ifndef CONCLAVE_NATIVE_FACTS_H
#define CONCLAVE_NATIVE_FACTS_H

#include "analysis/program/native/core/machine.h"

#define FACTS_MEMORY_BYTES (16L << 30)

enum fact_state {
    FACT_WRITTEN,
    FACT_NO_PROCESS, /* Linux would lack the name, too */
    FACT_UNKNOWN
};

/* `name` is an absolute path without links, whose folder has been written before. */
enum fact_state facts_write(const char *name, const char *real_path);
/* Adds the names in a folder, each with a null byte. */
void facts_list(const char *folder, struct buffer *names);

#endif
