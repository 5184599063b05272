#include "sim/faults/schedule/stall_times.h"

/* The streams of stalls have the numbers from 2^34 on. */
struct rng stall_stream(const struct world *w, const struct hiccup_source *h, uint64_t draw)
{
    return rng_stream(w->seed, RNG_FAULT, (((uint64_t) h->entry + 1) << 34) + h->owner, draw);
}

/* The part of this time that had passed for the source before the run began. */
static sim_ns stall_phase(const struct world *w, const struct hiccup_source *h, sim_ns time)
{
    struct rng stream = stall_stream(w, h, UINT64_MAX);
    return time > 0 ? rng_between(&stream, 0, time - 1) : 0;
}

sim_ns stall_recorded_at(const struct world *w, const struct hiccup_source *h, uint32_t n)
{
    const struct recording *r = h->recording;
    if (r->count == 0)
        return SIM_FOREVER;
    return sim_add(sim_times(r->period, n / r->count),
                   r->stalls[n % r->count].at - (h->shifted ? stall_phase(w, h, r->period) : 0));
}

/* The start of a run falls into one of so many gaps of a source of stalls. */
#define PAST_GAPS 128

/* The gap that a random instant falls into: the chance of each is proportional to its length. */
static sim_ns draw_gap_around_start(const struct world *w, const struct hiccup_source *h)
{
    struct rng stream = stall_stream(w, h, UINT64_MAX - 1);
    sim_ns total = 0, chosen = 0;
    for (unsigned i = 0; i < PAST_GAPS && total <= DISTRIBUTION_MAX; i++) {
        const sim_ns gap = distribution_draw(h->fault.gaps, &stream);
        total += gap;
        if (gap > 0 && rng_between(&stream, 0, total - 1) < gap)
            chosen = gap;
    }
    return chosen;
}

/* A run begins somewhere inside of a gap, or `every: 1h` would hit all machines at once.
 * Exponential gaps have no memory. Constant and uniform ones keep the times of released seeds. */
sim_ns stall_first_at(const struct world *w, const struct hiccup_source *h, sim_ns gap)
{
    const uint32_t kind = h->fault.gaps == NULL ? DISTRIBUTION_UNIFORM : h->fault.gaps->kind;
    if (kind == DISTRIBUTION_EXPONENTIAL)
        return gap > 0 ? gap : 1;
    if (kind != DISTRIBUTION_CONSTANT && kind != DISTRIBUTION_UNIFORM)
        gap = draw_gap_around_start(w, h);
    return gap - stall_phase(w, h, gap);
}
