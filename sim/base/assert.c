/* What a broken invariant does in a program that brings no handler of its own. */
#include "sim/assert.h"

void sim_assert_failed(const char *, const char *, const char *, int)
{
    __builtin_trap();
}
