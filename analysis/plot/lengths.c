#include "analysis/plot/lengths.h"

#include <math.h>
#include <stdlib.h>

#include "analysis/base/array.h"

bool lengths_add(struct lengths *l, const struct stored_period *period)
{
    const struct run_value value = {period->length, .run = period->run, .open = period->open};
    l->open += period->open;
    return ARRAY_APPEND(NULL, l->all, l->count, value);
}

bool lengths_rank(struct lengths *l)
{
    return l->count == 0 || ranking_make(&l->ranking, l->all, l->count);
}

void lengths_free(struct lengths *l)
{
    free(l->all);
    free(l->ranking.sorted);
    *l = (struct lengths){0};
}

struct quantile lengths_at(const struct lengths *l, double share)
{
    if (l->count == 0)
        return (struct quantile){.value = NAN};
    if (share <= 0)
        return (struct quantile){l->ranking.sorted[0].value, .at_least = l->ranking.sorted[0].open};
    if (share >= 1)
        return (struct quantile){l->ranking.sorted[l->count - 1].value, .at_least = l->open > 0};
    return estimate_quantile(&l->ranking, share);
}
