/* Compares names without strcmp(), which the engine may not call; see the test `pure_line`. */
#ifndef CONCLAVE_SIM_BASE_NAMES_H
#define CONCLAVE_SIM_BASE_NAMES_H

#include <string.h>

static inline bool names_equal(const char *a, const char *b)
{
    const size_t length = strlen(a);
    return strlen(b) == length && memcmp(a, b, length) == 0;
}

#endif
