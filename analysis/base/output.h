/* Output files that are either complete or missing. The program writes a temporary file beside the
 * target and renames it at the end. A device, a pipe or a descriptor (/dev/stdout, /dev/fd/N) is
 * written in place. A symbolic link stays a link: the program replaces the file that the link
 * names. A replaced file keeps its mode, and its owner and group as far as the system allows. */
#ifndef CONCLAVE_BASE_OUTPUT_H
#define CONCLAVE_BASE_OUTPUT_H

#include <stdio.h>

#include "analysis/base/failure.h"
#include "analysis/base/output_kinds.h"

struct output {
    FILE *file;      /* NULL: not open */
    char *path;      /* owned; symbolic links are resolved */
    char *temporary; /* owned; NULL: the target is written directly */
    bool is_new;     /* it must not replace a file */
    enum output_kind kind;
    bool is_complete; /* it has been flushed, and has its seal */
};

/* Opens /dev/null for each of the descriptors 0 to 2 that is closed. Otherwise a file would get
 * that number, and receive the messages. main() calls this first. */
[[nodiscard]] bool output_open_standard_descriptors(void);

/* Whether the file could be written now. This leaves no file, and does not open a pipe. */
[[nodiscard]] bool output_check(const char *path, struct failure *failure);
/* Whether an output of one of these kinds may take this path, by the rule of output_kinds.h. A
 * device, a pipe and a descriptor lose nothing. `option` is for the message, and can be NULL. */
[[nodiscard]] bool output_may_replace(const char *path, unsigned kinds, const char *option,
                                      struct failure *failure);
/* Whether anything has this name, even a broken link. */
[[nodiscard]] bool output_exists(const char *path);

/* Opens a file for writing. "-" means standard output. It refuses an input of the command,
 * another output, a file that output_may_replace() protects, and HTML under the ending of another
 * format. */
[[nodiscard]] bool output_open(struct output *o, const char *path, enum output_kind kind,
                               struct failure *failure);
/* Opens a file that replaces nothing: output_close() fails if the name exists by then. "-" is an
 * ordinary name. A library may write to `temporary` instead of `file`. */
[[nodiscard]] bool output_open_new(struct output *o, const char *path, enum output_kind kind,
                                   struct failure *failure);
/* The destination of a picture, page or trace: `path`, or standard output if `path` is NULL. NULL
 * after *failure if that is a terminal, which cannot show such output. */
const char *output_choose(const char *path, struct failure *failure);
/* Writes all buffered bytes and the seal, so that a full disk is noticed while the command can
 * still undo. Call it only after the last write. */
[[nodiscard]] bool output_flush(struct output *o, struct failure *failure);
/* Completes the file, and gives it its name. With `keep` false, it removes the file instead. */
[[nodiscard]] bool output_close(struct output *o, bool keep, struct failure *failure);
/* Writes the text to an open output, and closes it. */
[[nodiscard]] bool output_finish_with(struct output *o, const char *text, struct failure *failure);
/* After the file is complete: removes the temporary files that killed commands have left for this
 * path. Only the function can tell them from the user's files of such a name. */
void output_remove_temporaries(const char *path, bool (*is_unfinished)(const char *temporary));

/* Flushes standard output at the end of the program. False if some bytes could not be written. */
[[nodiscard]] bool output_flush_stdout(void);

/* After this call, a pipe whose reader has left is no failure: with `conclave … | head`, the reader
 * has what it wants. The command does the rest of its work, and keeps its exit status.
 * A write beyond `ulimit -f` raises no fatal signal either: it fails, as on a full disk. */
void output_allow_closed_pipes(void);
/* The opposite, for a command whose only result goes to a pipe: it ends when the reader leaves. */
void output_end_with_reader(void);

#endif
