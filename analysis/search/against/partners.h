/* Decides which old file is the earlier version of which test. It is the file with the same
 * content or path; otherwise one with the same faults or file name. renames.h finds the rest. The
 * variants of two such files are matched by their names, and otherwise by their settings. */
#ifndef CONCLAVE_SEARCH_AGAINST_PARTNERS_H
#define CONCLAVE_SEARCH_AGAINST_PARTNERS_H

#include "scenarios/language/language.h"
#include "scenarios/language/text/arena.h"

struct partner_file {
    const char *path;
    const char *name; /* its path from the suite's folder; NULL for an old file from elsewhere */
    bool is_outsider; /* it was no test of the old suite, so only its content or file name counts */
    bool is_scenario; /* this and the next members are the result */
    uint64_t subject; /* a hash of its `algorithm` and `system` */
    struct partner_file *partner; /* or NULL */
};

struct partner_files {
    struct partner_file *all;
    size_t count;
};

/* Gives each new file at most one partner. Among equally good ones, the one with the most
 * similar path and settings wins. Errors in the files are not reported. */
void partners_match(struct partner_files old, struct partner_files new);

struct partner_variant {
    const char *name;                /* NULL: the file's own settings */
    struct partner_variant *partner; /* or NULL */
};

struct partner_variants {
    const struct document *document; /* with its bases, if they can be read */
    struct partner_variant *all;
    size_t count;
};

/* Gives each variant at most one partner. If both sides keep variants without one, it is ambiguous
 * whether these were renamed. */
void partners_match_variants(struct partner_variants old, struct partner_variants new);

/* Whether the path names a regular file. A pipe would block its reader. */
bool partners_can_read(const char *path);

#endif
