#include "analysis/rate/regimes.h"

#include "analysis/rate/model.h"

/* The chances that so many degradations go on. No subtraction loses the small ones. */
struct counts {
    double none, one, several;
};

static constexpr uint32_t NO_SOURCE = UINT32_MAX;

/* Of the sources from `first` on. */
static struct counts counts_of(const struct rate_model *m, uint32_t first, uint32_t left_out)
{
    struct counts c = {.none = 1};
    for (uint32_t i = first; i < m->everyday.source_count; i++) {
        const double on = i == left_out ? 0 : m->recurrences[i].degraded;
        c = (struct counts){c.none * (1 - on), c.one * (1 - on) + c.none * on,
                            c.several + c.one * on};
    }
    return c;
}

void regimes_find(struct rate_model *m)
{
    struct everyday *e = &m->everyday;
    const struct counts all = counts_of(m, 0, NO_SOURCE);
    m->regimes = arena_array(&e->arena, (size_t) e->source_count + 2, sizeof *m->regimes);
    m->regimes[m->regime_count++] = (struct regime){.share = all.none};
    for (uint32_t first = 0, end = 0; first < e->source_count; first = end) {
        while (end < e->source_count && e->sources[end].entry == e->sources[first].entry)
            end++;
        const double each = m->recurrences[first].degraded * counts_of(m, 0, first).none;
        if (each > 0)
            m->regimes[m->regime_count++]
                = (struct regime){each * (end - first), first, end - first, .degradations = 1};
    }
    if (all.several > 0)
        m->regimes[m->regime_count++] = (struct regime){all.several, .degradations = 2};
}

static double chance_of_at_least(struct counts c, unsigned count)
{
    if (count == 0)
        return 1;
    return count == 1 ? c.one + c.several : c.several;
}

void regime_draw(const struct rate_model *m, const struct regime *regime, struct rng *random,
                 bool *goes_on)
{
    for (uint32_t i = 0; i < m->everyday.source_count; i++)
        goes_on[i] = false;
    if (regime->degradations == 1)
        goes_on[regime->first_source + rng_below(random, regime->source_count)] = true;
    if (regime->degradations < 2)
        return;
    /* Each source in turn, given that the remaining ones must make up the number. */
    unsigned missing = regime->degradations;
    for (uint32_t i = 0; i < m->everyday.source_count; i++) {
        const double on = m->recurrences[i].degraded;
        if (on == 0)
            continue;
        const struct counts later = counts_of(m, i + 1, NO_SOURCE);
        const unsigned then_missing = missing > 0 ? missing - 1 : 0;
        const double with = on * chance_of_at_least(later, then_missing),
                     without = (1 - on) * chance_of_at_least(later, missing);
        goes_on[i] = random_share(random) * (with + without) < with;
        missing = goes_on[i] ? then_missing : missing;
    }
}
