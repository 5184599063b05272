/* The colours of verdicts and problems in a terminal. */
#ifndef CONCLAVE_BASE_PALETTE_H
#define CONCLAVE_BASE_PALETTE_H

#include <stdio.h>

/* Escape codes, or empty texts. `plain` ends each of the others. */
struct palette {
    const char *good, *bad, *doubt, *plain;
};

struct palette palette(bool has_colours);
/* Has colours only if `out` is text_out(), and that shows colours. */
struct palette palette_for(const FILE *out);

/* Prints a verdict, padded to `width`: PASS in green, FAIL and ERROR in red, others in yellow. */
void palette_put_verdict(FILE *out, struct palette p, const char *verdict, int width);

#endif
