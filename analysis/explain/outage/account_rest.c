/* Sorts the parts of an account, and gathers the small ones. */
#include <stdlib.h>

#include "analysis/explain/election/cause.h"
#include "analysis/explain/outage/account.h"

#define SMALL_SHARE 50 /* a part below 1/50 of the outage belongs to "the rest" */

static int by_begin(const void *first, const void *second)
{
    const struct outage_part *a = first, *b = second;
    if ((a->kind == PART_UNEXAMINED) != (b->kind == PART_UNEXAMINED))
        return a->kind == PART_UNEXAMINED ? 1 : -1;
    return (a->begin > b->begin) - (a->begin < b->begin);
}

void account_gather_rest(struct account *account, sim_ns length)
{
    size_t kept = 0;
    sim_ns rest = 0, sum = 0;
    for (size_t i = 0; i < account->count; i++) {
        const struct outage_part part = account->parts[i];
        sum += part.duration;
        if (part.kind == PART_REST || part.duration < length / SMALL_SHARE)
            rest += part.duration;
        else
            account->parts[kept++] = part;
    }
    sim_assert(sum == length);
    if (kept > 1)
        qsort(account->parts, kept, sizeof *account->parts, by_begin);
    account->count = kept;
    if (rest > 0)
        account->parts[account->count++]
            = (struct outage_part){.kind = PART_REST, .duration = rest, .fault = NO_FAULT};
}
