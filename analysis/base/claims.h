/* The files that the present command reads and writes. No output may be an input or another output.
 * Files are compared by identity, so links and other spellings do not matter. Devices and pipes
 * never clash. Any thread may call these functions. */
#ifndef CONCLAVE_BASE_CLAIMS_H
#define CONCLAVE_BASE_CLAIMS_H

#include "analysis/base/failure.h"

enum claim_use {
    CLAIM_READ,    /* - is standard input; a file that does not exist is ignored */
    CLAIM_WRITE,   /* - is standard output */
    CLAIM_DATABASE /* gets runs; this also claims SQLite's files beside it */
};

/* `option` names the file in messages, and must stay valid; it can be NULL. False after *failure:
 * the file clashes with an earlier claim. */
[[nodiscard]] bool claims_add(enum claim_use use, const char *path, const char *option,
                              struct failure *failure);

/* Whether the command may replace this file now. output.h asks this for every file, also for one
 * whose name the command has derived. */
[[nodiscard]] bool claims_allow_output(const char *path, struct failure *failure);
/* Whether any claim names this file. */
[[nodiscard]] bool claims_include(const char *path);

/* Forgets all claims. */
void claims_end(void);

#endif
