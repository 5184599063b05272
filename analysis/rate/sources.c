#include "analysis/rate/sources.h"

#include "analysis/base/array.h"
#include "analysis/record/rate.h"
#include "sim/faults/schedule/severity.h"

#define START_TIMEOUTS 10 /* before the first extra stall */
#define END_TIMEOUTS 5
#define EXTRA_OWNER (UINT32_C(1) << 31) /* gives a source other draws than its origin has */
#define PROBE_DRAWS 100000u
#define PROBE_STALLS 4000u /* so many long ones show their share within 3 % */

static struct run_sources no_sources(const struct everyday *e, struct arena *arena)
{
    const size_t room = 2 * (size_t) e->source_count + 1;
    return (struct run_sources){.all = arena_array(arena, room, sizeof(struct hiccup_source)),
                                .origins = arena_array(arena, room, sizeof(uint32_t)),
                                .has_all_written = true};
}

static struct hiccup_source *add(struct run_sources *sources, const struct everyday *e,
                                 uint32_t origin)
{
    sources->origins[sources->count] = origin;
    sources->all[sources->count] = e->sources[origin];
    return &sources->all[sources->count++];
}

/* ---- Plain runs ------------------------------------------------------------------------------ */

static const struct recording *rotated(const struct recording *r, sim_ns phase, struct arena *arena)
{
    struct recording *copy = arena_array(arena, 1, sizeof *copy);
    struct recorded_stall *stalls = arena_array(arena, (size_t) r->count + 1, sizeof *stalls);
    const sim_ns shift = phase % r->period;
    uint32_t first = 0;
    while (first < r->count && r->stalls[first].at < shift)
        first++;
    for (uint32_t i = 0; i < r->count; i++) {
        stalls[i] = r->stalls[(first + i) % r->count];
        stalls[i].at = (stalls[i].at - shift + r->period) % r->period;
    }
    *copy = *r;
    copy->stalls = stalls;
    return copy;
}

struct run_sources sources_plain(const struct everyday *e, sim_ns duration, sim_ns phase,
                                 struct arena *arena)
{
    struct run_sources sources = no_sources(e, arena);
    sources.duration = duration;
    for (uint32_t i = 0; i < e->source_count; i++) {
        struct hiccup_source *h = add(&sources, e, i);
        if (h->recording != NULL && !h->shifted)
            h->recording = rotated(h->recording, phase, arena);
    }
    return sources;
}

/* ---- Runs with extra stalls ------------------------------------------------------------------ */

/* Returns the length of the next long stall, and sets *source. 0: the draws are used up. */
static sim_ns next_long_stall(const struct everyday *e, struct stall_draws *draws, uint32_t *source)
{
    const struct stall_group *group;
    const sim_ns length = everyday_next_long_stall(e, draws, &group);
    if (length > 0)
        *source = group->first + (uint32_t) rng_below(&draws->stream, group->count);
    return length;
}

static struct stall_draws draws_of(uint64_t seed, uint64_t count_max)
{
    return (struct stall_draws){
        rng_stream(seed, RNG_SWARM, rng_key("extra", sizeof "extra" - 1), 0),
        .count_max = count_max};
}

/* The gap in which the cluster recovers from an extra stall. A stall of less than half a timeout
 * hardly ever starts an election, so it needs no time for one. */
static struct sim_range gap_after(const struct everyday *e, sim_ns length)
{
    if (length < e->timeout / 2)
        return (struct sim_range){e->timeout, sim_times(e->timeout, 2)};
    return (struct sim_range){sim_times(e->timeout, 9) / 4, sim_times(e->timeout, 15) / 4};
}

bool sources_want_extra(const struct everyday *e)
{
    if (e->group_count == 0)
        return false;
    struct stall_draws draws = draws_of(0, PROBE_DRAWS);
    double seconds = 0; /* that a run needs for these stalls */
    const struct stall_group *group;
    sim_ns length;
    for (unsigned i = 0;
         i < PROBE_STALLS && (length = everyday_next_long_stall(e, &draws, &group)) > 0; i++)
        seconds += ((double) length + (double) gap_after(e, length).max) / SECOND;
    return seconds < (double) draws.count / e->per_second;
}

/* Stalls with regular gaps never come back to back, so an extra stall must not meet them. */
static bool has_no_memory(const struct hiccup_source *h)
{
    return h->recording == NULL && h->fault.gaps != NULL
           && h->fault.gaps->kind == DISTRIBUTION_EXPONENTIAL;
}

struct drawn_stalls {
    struct recorded_stall *all;
    size_t count;
};

static void add_drawn(struct run_sources *sources, const struct everyday *e, uint32_t origin,
                      struct drawn_stalls stalls, struct arena *arena)
{
    struct recording *recording = arena_array(arena, 1, sizeof *recording);
    *recording = (struct recording){stalls.all, (uint32_t) stalls.count,
                                    sim_add(sources->duration, 1), .is_drawn = true};
    struct hiccup_source *h = add(sources, e, origin);
    h->recording = recording;
    h->shifted = false;
    h->owner |= EXTRA_OWNER;
}

struct run_sources sources_extra(const struct everyday *e, sim_ns duration, uint64_t seed,
                                 uint64_t draws_max, struct arena *arena)
{
    struct drawn_stalls *drawn = arena_array(arena, e->source_count, sizeof *drawn);
    struct stall_draws draws = draws_of(seed, draws_max);
    struct run_sources sources = no_sources(e, arena);
    sim_ns at = sim_times(e->timeout, START_TIMEOUTS), length;
    uint32_t source;
    while (at < duration && !sources.ends_with_one_time_stall
           && (length = next_long_stall(e, &draws, &source)) > 0) {
        const struct recorded_stall stall = {at, length};
        ARRAY_APPEND(arena, drawn[source].all, drawn[source].count, stall);
        const struct sim_range gap = gap_after(e, length);
        at = sim_add(at, sim_add(length, rng_between(&draws.stream, gap.min, gap.max)));
        sources.ends_with_one_time_stall
            = length > e->long_delay && everyday_is_one_time(e, source);
    }
    /* A slow failover must not lose its election to the end of each of many short runs. */
    sources.duration
        = sources.ends_with_one_time_stall ? sim_add(at, sim_times(e->timeout, END_TIMEOUTS)) : at;
    sources.draws = draws.count;
    sources.extra_days = (double) draws.count / e->per_second / DAY_SECONDS;
    for (uint32_t i = 0; i < e->source_count; i++) {
        if (has_no_memory(&e->sources[i]))
            (void) add(&sources, e, i);
        else
            sources.has_all_written &= !everyday_boosts(e, i);
        if (drawn[i].count > 0)
            add_drawn(&sources, e, i, drawn[i], arena);
    }
    return sources;
}
