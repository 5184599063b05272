/* The files that the present command reads and writes. No output may be an input, another output,
 * or the configuration of a real system. Files are compared by identity, so links and other
 * spellings do not matter. Devices and pipes never clash. Any thread may call these functions. */
#ifndef CONCLAVE_BASE_CLAIMS_H
#define CONCLAVE_BASE_CLAIMS_H

#include "analysis/base/failure.h"

enum claim_use {
    CLAIM_READ,    /* - is standard input; a file that does not exist is ignored */
    CLAIM_WRITE,   /* - is standard output */
    CLAIM_DATABASE /* gets runs; this also claims SQLite's files beside it */
};

/* Returns the system whose configuration the file is, or NULL. Sets *failure if it cannot tell. */
typedef const char *claims_recogniser(const char *path, struct failure *failure);
/* Call this before the first claim. Without it, no file counts as a configuration. */
void claims_protect_configurations(claims_recogniser *recogniser);
/* For a program without a recogniser. Returns false after *failure if the file must stay. Databases
 * need no guard: SQLite refuses other files. */
typedef bool claims_guard(const char *path, struct failure *failure);
void claims_guard_outputs(claims_guard *guard);

/* `option` names the file in messages, and must stay valid; it can be NULL. False after *failure:
 * the file clashes with an earlier claim, or an output is a configuration. */
bool claims_add(enum claim_use use, const char *path, const char *option, struct failure *failure);

/* Whether the command may replace this file now. output.h asks this for every file, also for one
 * whose name the command has derived. */
bool claims_allow_output(const char *path, struct failure *failure);
/* Whether any claim names this file. */
bool claims_include(const char *path);

/* Forgets all claims. */
void claims_end(void);

#endif
