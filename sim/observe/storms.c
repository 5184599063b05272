#include "sim/observe/storms.h"

#include "sim/cluster/needs.h"
#include "sim/cluster/times.h"

struct search {
    struct storms *storms;
    const struct sim_memory *memory;
    sim_ns timeout;
    struct storm_row series; /* the rounds since the last long gap; it may become a storm */
    sim_ns last_round;
};

static bool end_series(struct search *s)
{
    struct storms *storms = s->storms;
    const struct storm_row series = s->series;
    s->series = (struct storm_row){0};
    if (series.rounds < STORM_ROUNDS_MIN)
        return true;
    if (!memory_reserve(s->memory, &storms->rows, &storms->capacity, sizeof series,
                        storms->count + 1))
        return false;
    ((struct storm_row *) storms->rows)[storms->count++] = series;
    return true;
}

/* `decided` is TIME_NONE unless the round was won. */
static bool add_round(struct search *s, sim_ns started, sim_ns decided)
{
    const bool is_gap = started - s->last_round > sim_times(s->timeout, STORM_GAP_TIMEOUTS);
    if (is_gap && !end_series(s))
        return false;
    struct storm_row *series = &s->series;
    /* An election can begin with an old candidacy, which comes before rounds of earlier ones. */
    if (series->rounds++ == 0 || started < series->begin)
        series->begin = started;
    if (started > s->last_round)
        s->last_round = started;
    series->won += decided != TIME_NONE;
    series->end = decided > s->last_round ? decided : s->last_round;
    return true;
}

bool storms_find(struct storms *storms, const struct sim_memory *memory,
                 const struct scenario *scenario, const struct run_result *result)
{
    storms->count = 0;
    if (result->round_count < STORM_ROUNDS_MIN)
        return true;
    struct search s = {.storms = storms, .memory = memory, .timeout = times_timeout(scenario)};
    /* Without votes, each candidate takes a term of its own, and may lead for a moment. So one wave
     * of a large cluster has many rows, but it is one round. */
    const sim_ns wave = needs_of(scenario).what == NEEDS_NOBODY ? s.timeout / 2 : 0;
    const struct round_row *round = result->rounds;
    for (uint32_t i = 0; i < result->election_count; i++) {
        const struct election_row *e = &result->elections[i];
        for (uint32_t k = 1; k <= e->rounds; k++, round++) {
            const bool is_same_wave
                = wave > 0 && s.series.rounds > 0 && round->started - s.last_round < wave;
            if (round->disturbs && !round->is_failover && !is_same_wave
                && !add_round(&s, round->started, k == e->rounds ? e->decided : TIME_NONE))
                return false;
        }
    }
    sim_assert(round == result->rounds + result->round_count);
    return end_series(&s);
}

void storms_close(struct storms *storms, const struct sim_memory *memory)
{
    memory_release(memory, storms->rows, storms->capacity * sizeof(struct storm_row));
}
