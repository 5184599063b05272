/* Decides which old file is the earlier version of which test. A test is its faults: under any
 * name, the same faults are the same test. Otherwise its path decides, and then its file's name. */
#ifndef CONCLAVE_SEARCH_AGAINST_PARTNERS_H
#define CONCLAVE_SEARCH_AGAINST_PARTNERS_H

#include "scenarios/language/text/arena.h"

struct partner_file {
    const char *path;
    const char *name; /* its path from the suite's folder; NULL for an old file from elsewhere */
    struct partner_file *partner; /* the result; or NULL */
};

struct partner_files {
    struct partner_file *all;
    size_t count;
};

/* Gives each file at most one partner. Among several with the same faults, the one with the most
 * similar path and settings wins. Errors in the files are not reported. */
void partners_match(struct partner_files old, struct partner_files new);

/* Whether the path names a regular file. A pipe would block its reader. */
bool partners_can_read(const char *path);

#endif
