#include "analysis/rate/strata.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/interrupt.h"
#include "analysis/runner/batch.h"

/* The runs of a stratum in one round. */
static constexpr uint64_t FIRST_RUNS = 12; /* the groups share those of a pilot round */
static constexpr uint64_t SHARED_RUNS_MIN = 4;
static constexpr uint64_t RUNS_MIN = 2;
static constexpr uint64_t RUNS_MAX = 64;
static constexpr uint64_t GROWTH_DIVISOR = 3;
static constexpr uint64_t ROUND_EVENTS = 2'000'000;
static constexpr uint32_t LARGE_CLUSTER = 32; /* members; its first round only measures the cost */

/* A stratum with a lower effective sample size may have missed its main cause. It keeps half of the
 * runs of the busiest one, up to so many. */
static constexpr double THIN_BELOW = 5;
static constexpr uint64_t THIN_RUNS_MAX = 128;

/* So many runs cover a recording, unless each would take more events. */
static constexpr sim_ns RUNS_PER_RECORDING = 24;
static constexpr double RECORDING_RUN_EVENTS = 500'000;
static constexpr sim_ns WINDOW_MAX = 365 * DAY;

/* ---- What the sums show ---------------------------------------------------------------------- */

/* The part of a stratum in the rate of its group, per day. */
static struct weighted_sum part_of(const struct stratum *s, const struct regime *regime)
{
    const double scale = s->sums.days > 0 ? regime->share / s->sums.days : 0;
    return (struct weighted_sum){s->sums.weight * scale, s->sums.squares * scale * scale,
                                 s->sums.largest * scale};
}

static struct weighted_sum sum_of_group(const struct strata *s, const struct rate_model *m,
                                        unsigned group)
{
    struct weighted_sum all = {};
    for (uint32_t i = 0; i < m->regime_count; i++) {
        const struct weighted_sum part
            = part_of(&s->all[group * m->regime_count + i], &m->regimes[i]);
        all = (struct weighted_sum){all.sum + part.sum, all.squares + part.squares,
                                    fmax(all.largest, part.largest)};
    }
    return all;
}

static unsigned worst_group(const struct strata *s, const struct rate_model *m)
{
    unsigned worst = 0;
    for (unsigned i = 1; i < s->leaders.count; i++)
        if (sum_of_group(s, m, i).sum > sum_of_group(s, m, worst).sum)
            worst = i;
    return worst;
}

/* If followers time out without any bias, a false failover needs that on several links at once, as
 * with pre-vote. Hardly any episode has so many biases of latency. */
static bool jitter_causes_campaigns(const struct strata *s, const struct rate_model *m)
{
    return m->has_wide_jitter && s->has_campaigns;
}

struct rate strata_rate(const struct strata *s, const struct rate_model *m)
{
    const unsigned worst = worst_group(s, m);
    const struct weighted_sum sum = sum_of_group(s, m, worst);
    struct rate rate
        = {estimate_weighted_sum(sum),
           effective_sample_size(sum),
           .rounds = s->rounds,
           .events = s->leaders.events,
           .days = (double) INFINITY,
           .recorded_days = (double) m->recorded / DAY,
           .cut_per_day = m->cut_per_day,
           .has_unbiased_delay = m->has_unbiased_delay || jitter_causes_campaigns(s, m),
           .example = typical_example(&s->causes[worst])};
    for (unsigned group = 0; group < s->leaders.count; group++) {
        const struct weighted_sum other = sum_of_group(s, m, group);
        const double high = estimate_weighted_sum(other).high;
        if (high < rate.per_day.low)
            memcpy(rate.worst_leader, s->leaders.groups[worst].name, sizeof rate.worst_leader);
        if (high > rate.per_day.high) { /* this group may be the worst one after all */
            rate.per_day.high = high;
            rate.effective_size = fmin(effective_sample_size(sum), effective_sample_size(other));
        }
        rate.days = fmin(rate.days, s->all[(size_t) group * m->regime_count].sums.days);
    }
    for (size_t i = 0; i < (size_t) s->leaders.count * m->regime_count; i++) {
        rate.runs += s->all[i].runs;
        rate.events += s->all[i].events;
        rate.episodes = s->all[i].episodes > rate.episodes ? s->all[i].episodes : rate.episodes;
    }
    return rate;
}

/* ---- Planning a round ------------------------------------------------------------------------ */

static bool needs_runs(const struct strata *s, const struct rate_model *m, unsigned group,
                       uint32_t regime)
{
    const struct stratum *own = &s->all[group * m->regime_count + regime];
    const double highest = sum_of_group(s, m, worst_group(s, m)).sum;
    const bool lacks_recording = regime == 0 && own->sums.days < (double) m->recorded / DAY;
    if (s->rounds < RATE_PILOT_ROUNDS || highest == 0 || lacks_recording)
        return true;
    const struct weighted_sum whole = sum_of_group(s, m, group),
                              part = part_of(own, &m->regimes[regime]);
    const bool may_be_worst = estimate_weighted_sum(whole).high >= highest;
    if (may_be_worst && 2 * m->regime_count * part.squares >= whole.squares)
        return true;
    uint64_t most = 0;
    for (size_t i = 0; i < (size_t) s->leaders.count * m->regime_count; i++)
        most = s->all[i].runs > most ? s->all[i].runs : most;
    return effective_sample_size(part) < THIN_BELOW && 2 * own->runs <= most
           && own->runs < THIN_RUNS_MAX;
}

static uint64_t clamped(uint64_t value, uint64_t least, uint64_t most)
{
    if (value > most)
        value = most;
    return value > least ? value : least;
}

static uint64_t runs_for(const struct strata *s, const struct rate_model *m,
                         const struct stratum *own)
{
    if (own->runs == 0 && m->everyday.written->nodes > LARGE_CLUSTER)
        return RUNS_MIN;
    const uint64_t wanted
        = s->rounds < RATE_PILOT_ROUNDS
              ? clamped(FIRST_RUNS / s->leaders.count, SHARED_RUNS_MIN, FIRST_RUNS)
              : clamped(own->runs / GROWTH_DIVISOR, FIRST_RUNS, RUNS_MAX);
    return own->runs == 0 ? wanted
                          : clamped(wanted, RUNS_MIN, ROUND_EVENTS * own->runs / own->events);
}

/* No bias makes a recorded stall more frequent, so the windows must cover the whole recording. */
static sim_ns window_for_recording(const struct stratum *own, const struct rate_model *m)
{
    const double events_per_run = (double) own->events / (double) own->runs;
    /* Episodes and the warm-up take most of these events, so this is on the safe side. */
    const double affordable = (double) own->window * RECORDING_RUN_EVENTS / events_per_run;
    const sim_ns wanted = m->recorded / RUNS_PER_RECORDING + SECOND;
    const double window = fmin(fmin((double) wanted, (double) WINDOW_MAX), affordable);
    return (sim_ns) fmax(window, (double) own->window);
}

struct round {
    struct nominal_run *runs;
    size_t count;
};

static struct round plan_round(const struct strata *s, const struct rate_model *m)
{
    struct round round = {};
    const uint64_t key = rng_key("estimate", sizeof "estimate" - 1);
    for (unsigned group = 0; group < s->leaders.count; group++) {
        for (uint32_t regime = 0; regime < m->regime_count; regime++) {
            const size_t index = (size_t) group * m->regime_count + regime;
            const struct stratum *own = &s->all[index];
            const uint64_t runs = needs_runs(s, m, group, regime) ? runs_for(s, m, own) : 0;
            for (uint64_t i = 0; i < runs; i++)
                ARRAY_APPEND(NULL, round.runs, round.count,
                             (struct nominal_run){
                                 m, &s->leaders, &s->learnings[regime], group, regime,
                                 rng_stream(index, RNG_SWARM, key, own->runs + i), own->window,
                                 .phase = own->phase + (sim_ns) i * own->window});
        }
    }
    return round;
}

/* ---- Adding its results ---------------------------------------------------------------------- */

/* The first rounds have a poor proposal, so their weights scatter. A later one replaces them,
 * unless it has found nothing. */
static void add_runs(struct strata *s, const struct rate_model *m, const struct nominal_run *first,
                     const struct nominal_run *end)
{
    struct stratum *own = &s->all[first->group * m->regime_count + first->regime];
    double weight = 0;
    for (const struct nominal_run *run = first; run < end; run++)
        weight += run->weight;
    if (s->rounds <= RATE_PILOT_ROUNDS && (weight > 0 || own->sums.weight == 0))
        own->sums = (struct stratum_sums){};
    for (const struct nominal_run *run = first; run < end; run++) {
        own->sums.weight += run->weight;
        own->sums.squares += run->weight * run->weight;
        own->sums.largest = fmax(own->sums.largest, run->weight);
        own->sums.days += (double) run->time / DAY;
        own->runs++;
        s->has_campaigns |= run->has_campaigns;
        own->episodes += run->episodes;
        own->events += run->events;
        own->phase = (own->phase + own->window) % (DISTRIBUTION_MAX / 2);
        for (size_t i = 0; i < run->hit_count; i++)
            typical_add(&s->causes[run->group], m, &run->hits[i],
                        m->regimes[run->regime].share / (double) run->time);
    }
    if (s->rounds < RATE_PILOT_ROUNDS && first->regime == 0 && m->recorded > 0)
        own->window = window_for_recording(own, m);
}

static void learn(struct bias_learning *learning, uint32_t regime, const struct round *round)
{
    const struct hit **hits = NULL;
    size_t count = 0;
    for (const struct nominal_run *run = round->runs; run < round->runs + round->count; run++)
        for (size_t i = 0; i < run->hit_count && run->regime == regime; i++)
            ARRAY_APPEND(NULL, hits, count, &run->hits[i]);
    learning_update(learning, hits, count);
    free(hits);
}

static void add_round(struct strata *s, const struct rate_model *m, const struct round *round)
{
    const struct nominal_run *last = round->runs + round->count;
    for (const struct nominal_run *first = round->runs, *end = first; first < last; first = end) {
        while (end < last && end->group == first->group && end->regime == first->regime)
            end++;
        add_runs(s, m, first, end);
    }
    for (uint32_t regime = 0; regime < m->regime_count; regime++)
        learn(&s->learnings[regime], regime, round);
    s->rounds++;
}

static bool simulate_run(void *context, size_t number, struct failure *failure)
{
    nominal_run_simulate((struct nominal_run *) context + number);
    return !interrupt_came() || run_failed(failure);
}

static bool begin_strata(struct strata *s, const struct rate_model *m, unsigned jobs,
                         struct failure *failure)
{
    if (!leaders_find(&s->leaders, m, jobs, &s->arena, failure))
        return false;
    const size_t count = (size_t) s->leaders.count * m->regime_count;
    s->all = arena_array(&s->arena, count, sizeof *s->all);
    s->learnings = arena_array(&s->arena, m->regime_count, sizeof *s->learnings);
    s->causes = arena_array(&s->arena, s->leaders.count, sizeof *s->causes);
    for (size_t i = 0; i < count; i++)
        s->all[i] = (struct stratum){.window = WINDOW_UNITS * m->scale.unit};
    return true;
}

bool strata_add_round(struct strata *s, const struct rate_model *m, unsigned jobs,
                      struct failure *failure)
{
    if (s->all == NULL && !begin_strata(s, m, jobs, failure))
        return false;
    const struct round round = plan_round(s, m);
    sim_assert(round.count > 0);
    const bool good = batch_run_tasks(
        &(struct batch_tasks){simulate_run, round.runs, round.count, .jobs = jobs}, failure);
    if (good)
        add_round(s, m, &round);
    for (size_t i = 0; i < round.count; i++)
        free(round.runs[i].hits);
    free(round.runs);
    return good;
}
