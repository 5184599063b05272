/* A test that repeats one check many times takes a fixed sample. The test NAME_large takes the
 * large one; see tests/labels. */
#ifndef CONCLAVE_TESTS_CHECKS_SAMPLE_H
#define CONCLAVE_TESTS_CHECKS_SAMPLE_H

#include <stdlib.h>
#include <string.h>

static inline bool is_large_sample(void)
{
    const char *value = getenv("CONCLAVE_SAMPLE");
    return value != NULL && strcmp(value, "large") == 0;
}

/* How many of `all` seeds or repetitions to run. */
static inline unsigned sample_size(unsigned all)
{
    return is_large_sample() ? all : (all + 4) / 5;
}

/* The step of a loop that takes the same share of a list. */
static inline unsigned sample_step(void)
{
    return is_large_sample() ? 1 : 5;
}

#endif
