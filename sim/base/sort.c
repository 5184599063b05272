#include "sim/base/sort.h"

#include <string.h>

#include "sim/assert.h"

#define FEW 128u

static void insertion_sort(int64_t *a, uint32_t count)
{
    for (uint32_t i = 1; i < count; i++) {
        int64_t value = a[i];
        uint32_t at = i;
        for (; at > 0 && a[at - 1] > value; at--)
            a[at] = a[at - 1];
        a[at] = value;
    }
}

#define DIGIT_BITS 11u
#define DIGITS (1u << DIGIT_BITS)

/* One pass of a radix sort: copies the values in the order of one digit. */
static void sort_by_digit(const int64_t *from, int64_t *to, uint32_t count, unsigned shift)
{
    uint32_t places[DIGITS + 1] = {0};
    sim_assert(shift < 64);
    for (uint32_t i = 0; i < count; i++)
        places[((uint64_t) from[i] >> shift & (DIGITS - 1)) + 1]++;
    for (unsigned digit = 0; digit < DIGITS; digit++)
        places[digit + 1] += places[digit];
    for (uint32_t i = 0; i < count; i++)
        to[places[(uint64_t) from[i] >> shift & (DIGITS - 1)]++] = from[i];
}

void sort_ascending(int64_t *a, int64_t *scratch, uint32_t count)
{
    if (count < FEW) {
        insertion_sort(a, count);
        return;
    }
    uint64_t all = 0;
    for (uint32_t i = 0; i < count; i++)
        all |= (uint64_t) a[i];
    int64_t *from = a, *to = scratch;
    for (unsigned shift = 0; shift < 64 && all >> shift != 0; shift += DIGIT_BITS) {
        sort_by_digit(from, to, count, shift);
        int64_t *sorted = to;
        to = from;
        from = sorted;
    }
    if (from != a)
        memcpy(a, from, count * sizeof *a);
}
