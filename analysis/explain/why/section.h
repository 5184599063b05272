/* A part of the answer of `why`: a label, and lines that all begin in the column after it. */
#ifndef CONCLAVE_EXPLAIN_WHY_SECTION_H
#define CONCLAVE_EXPLAIN_WHY_SECTION_H

#include "analysis/base/builder.h"

/* Closes the builder, and prints its lines, except the empty ones. A label that fills its column
 * gets a line of its own. Prints nothing if there are no lines. */
void section_print(const char *label, struct builder *lines);

#endif
