#include "analysis/rate/bias.h"

#include <math.h>

static constexpr double LOSS_UNITS = 3;   /* about the mean length of a bias of loss */
static constexpr double RATIO_MAX = 1e40; /* products of several must not overflow */

/* The chance that each kind of BIAS_LOSS loses a packet. TCP stalls if either a retransmission or
 * its answer gets lost, so the last kind lets many of the former through. */
static const struct {
    double first, later[DRAW_SYNC];
} losses[BIAS_LATE] = {{1, {1, 1, 1}}, {0.5, {0.5, 0.5, 0.5}}, {1, {0.2, 0.55, 0.8}}};

static sim_ns slowed(const struct logged_draw *d, sim_ns length)
{
    return d->thousandths == 1000 ? length : sim_times(length, d->thousandths) / 1000;
}

static bool is_in_step(const struct logged_draw *d, unsigned step)
{
    return d->tail->steps[step].share >= 1 || d->length >= slowed(d, d->tail->steps[step].length);
}

/* ---- Loss ------------------------------------------------------------------------------------ */

/* A campaign or a step-down may already be the damage, and further loss would only keep the cluster
 * from electing. So each of them ends every second bias. */
static double chance_to_go_on(const struct logged_draw *previous, const struct logged_draw *d,
                              const struct time_scale *scale)
{
    const double units = (double) (d->at - previous->at) / (double) scale->unit;
    const double chance = 1 / (1 + units / LOSS_UNITS);
    const uint32_t steps = d->election_steps - previous->election_steps;
    return steps == 0 ? chance : ldexp(chance, steps < 64 ? -(int) steps : -64);
}

static bool loss_is_random(const struct logged_draw *d)
{
    return d->loss > 0 && d->loss < 1;
}

static void apply_loss(struct bias *b, struct logged_draw *d, const struct time_scale *scale,
                       struct rng *random)
{
    if (b->has_begun && random_share(random) >= chance_to_go_on(&b->previous, d, scale)) {
        b->is_on = false;
        return;
    }
    if (!loss_is_random(d))
        return;
    const double chance = b->has_begun ? losses[b->kind].later[d->purpose] : losses[b->kind].first;
    d->is_lost = random_share(random) < chance;
}

static double loss_ratio(const struct logged_draw *d, double chance)
{
    if (!loss_is_random(d))
        return 1;
    return d->is_lost ? chance / d->loss : (1 - chance) / (1 - d->loss);
}

static void ratios_of_loss(unsigned kind, const struct logged_draw *d, size_t count,
                           const struct time_scale *scale, double *ratios)
{
    double of_next = 1; /* from the next draw on, if the bias still applies to that */
    for (size_t i = count; i-- > 0;) {
        const double goes_on = i + 1 < count ? chance_to_go_on(&d[i], &d[i + 1], scale) : 0;
        const double of_later = 1 - goes_on + goes_on * of_next;
        ratios[i] = loss_ratio(&d[i], losses[kind].first) * of_later;
        of_next = fmin(loss_ratio(&d[i], losses[kind].later[d[i].purpose]) * of_later, RATIO_MAX);
    }
}

/* ---- Late datagrams -------------------------------------------------------------------------- */

static sim_ns late_until(unsigned kind, sim_ns begin, const struct time_scale *scale)
{
    return begin + scale->timeout * (4 + kind - BIAS_LATE) / 8;
}

static unsigned late_step(const struct logged_draw *d, sim_ns until)
{
    return tail_step_of(d->tail,
                        (until - d->at) * 1000 / (d->thousandths > 0 ? d->thousandths : 1));
}

static double chance_of_lost_or_late(const struct logged_draw *d, unsigned step)
{
    return d->loss + (1 - d->loss) * d->tail->steps[step].share;
}

static void apply_lateness(struct bias *b, struct logged_draw *d, const struct time_scale *scale,
                           struct rng *random)
{
    const sim_ns until = late_until(b->kind, b->onset, scale);
    if (d->at >= until) {
        b->is_on = false;
        return;
    }
    const unsigned step = late_step(d, until);
    d->is_lost = random_share(random) * chance_of_lost_or_late(d, step) < d->loss;
    if (!d->is_lost)
        d->length = slowed(d, tail_draw(d->tail, step, random));
}

static double ratio_of_lateness(unsigned kind, const struct logged_draw *first,
                                const struct logged_draw *end, const struct time_scale *scale)
{
    const sim_ns until = late_until(kind, first->at, scale);
    double ratio = 1;
    for (const struct logged_draw *d = first; d < end && d->at < until; d++) {
        const unsigned step = late_step(d, until);
        if (!d->is_lost && !is_in_step(d, step))
            return 0;
        ratio = fmin(ratio / chance_of_lost_or_late(d, step), RATIO_MAX);
    }
    return ratio;
}

/* ---- Any kind -------------------------------------------------------------------------------- */

void bias_apply(struct bias *b, struct logged_draw *d, const struct time_scale *scale,
                struct rng *random)
{
    sim_assert(b->is_on);
    sim_assert(d->at >= b->onset);
    if (!b->has_begun)
        b->onset = d->at;
    if (b->kind >= BIAS_TAIL) {
        d->length = slowed(d, tail_draw(d->tail, bias_tail_step(b->kind), random));
        b->is_on = false;
    } else if (b->kind >= BIAS_LATE) {
        apply_lateness(b, d, scale, random);
    } else {
        apply_loss(b, d, scale, random);
    }
    b->has_begun = true;
    b->previous = *d;
}

void bias_ratios(unsigned kind, const struct logged_draw *d, size_t count,
                 const struct time_scale *scale, double *ratios)
{
    if (kind < BIAS_LATE) {
        ratios_of_loss(kind, d, count, scale, ratios);
    } else if (kind < BIAS_TAIL) {
        for (size_t i = 0; i < count; i++)
            ratios[i] = ratio_of_lateness(kind, &d[i], d + count, scale);
    } else {
        const unsigned step = bias_tail_step(kind);
        for (size_t i = 0; i < count; i++)
            ratios[i] = is_in_step(&d[i], step) ? 1 / d[i].tail->steps[step].share : 0;
    }
}
