/* A bundle is the output of `tail -n +1 FILE…`: several files, each below a heading
 * "==> PATH <==". */
#ifndef CONCLAVE_IMPORT_BUNDLE_H
#define CONCLAVE_IMPORT_BUNDLE_H

#include <stddef.h>

/* If the line is a heading, returns its path, which has *length bytes; otherwise NULL. The line
 * ends with a newline or a NUL. Blanks, tabs and carriage returns can surround the heading. */
const char *bundle_heading(const char *line, size_t *length);

#endif
