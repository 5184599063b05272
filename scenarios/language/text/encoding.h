/* Turns the bytes of a file into text. All text is UTF-8; other encodings are refused. */
#ifndef CONCLAVE_LANGUAGE_ENCODING_H
#define CONCLAVE_LANGUAGE_ENCODING_H

#include <stdint.h>

#include "scenarios/language/language.h"
#include "scenarios/language/text/arena.h"

#define ENCODING_ERROR "this is not UTF-8 text; save the file as UTF-8"

#define BAD_BYTE_MARK "\uFFFD"

/* A bad byte is a NUL, or no part of a UTF-8 character. */
enum bad_bytes {
    BAD_BYTES_NONE,
    BAD_BYTES_FEW, /* they become what encoding_repair() makes of them */
    /* Any number, but no NUL. Each becomes BAD_BYTE_MARK, which the caller must refuse in the
     * values and names that it uses: a lost µ would turn microseconds into seconds. */
    BAD_BYTES_MARKED,
};

/* Replaces file->text by a copy in the arena, with a NUL after it. The copy has no byte-order mark,
 * and LF for each CR that ends a line alone. Nothing else changes, not even CR LF, because stored
 * runs are compared by this text. Returns false after a diagnostic, or if there is no memory; *file
 * then stays as it is. `wrong` can be NULL. */
bool encoding_read(struct arena *arena, struct source *file, enum bad_bytes allowed,
                   struct diagnostics *wrong);

/* ---- For files that are read in blocks ------------------------------------------------------- */

/* What the blocks of a file have shown so far. Begin with all zero. */
struct encoding_damage {
    uint64_t good_bytes, control_bytes;
    uint64_t places, nul_places; /* adjacent bad bytes are one place */
    uint64_t line, column;       /* of the first place; both count from 0 */
    bool is_in_place;
};

/* Drops the NULs, and replaces each other bad byte by `?`. Returns the new length. A block must not
 * end inside a character. */
size_t encoding_repair(char *bytes, size_t length, struct encoding_damage *damage);

/* Whether the bytes are text with more than a few bad ones. Binary data is no text. */
bool encoding_is_other(const struct encoding_damage *damage);

/* The length of the byte-order mark at the start of the text; or 0. */
size_t encoding_mark_length(const char *text, size_t length);

#endif
