/* A test that repeats one check many times takes a sample, except in `./bootstrap thorough`. CI can
 * take a larger sample than `./bootstrap test`. */
#ifndef CONCLAVE_TESTS_CHECKS_THOROUGH_H
#define CONCLAVE_TESTS_CHECKS_THOROUGH_H

#include <stdbool.h>
#include <stdlib.h>

static inline bool is_thorough(void)
{
    const char *value = getenv("CONCLAVE_THOROUGH");
    return value != NULL && *value != '\0';
}

/* Also true in a thorough test. */
static inline bool is_in_ci(void)
{
    const char *value = getenv("CONCLAVE_IN_CI");
    return (value != NULL && *value != '\0') || is_thorough();
}

/* How many seeds or repetitions to run, if CI runs `in_ci`. */
static inline unsigned quick_size(unsigned in_ci)
{
    return is_in_ci() ? in_ci : (in_ci + 4) / 5;
}

/* The step of a loop over a list of which CI takes every item. */
static inline unsigned quick_step(void)
{
    return is_in_ci() ? 1 : 5;
}

/* How many of `all` seeds or repetitions to run. */
static inline unsigned sample_size(unsigned all)
{
    return is_thorough() ? all : (all + 4) / 5;
}

/* The step of a loop that takes the same share of a list. */
static inline unsigned sample_step(void)
{
    return is_thorough() ? 1 : 5;
}

#endif
