#include "algorithms/shared/dynatune.h"

#define CERTAIN (UINT64_C(1) << 32)

const char *dynatune_check(const struct dynatune_options *o, const char **option)
{
    *option = "dynatune_safety_factor";
    if (o->safety_factor < 1 || o->safety_factor > 100)
        return "must be from 1 to 100";
    *option = "dynatune_arrival";
    if (o->arrival == 0 || o->arrival >= CERTAIN)
        return "must be more than 0% and less than 100%";
    *option = NULL;
    return NULL;
}

static_assert(sizeof(uint64_t) == sizeof(sim_ns), "samples and arrival bits share their memory");
static uint32_t words(uint32_t bits)
{
    return (bits + 63) / 64;
}

uint32_t dynatune_room(uint32_t window)
{
    sim_assert(window > 0);
    return window + words(window);
}

void dynatune_begin(struct dynatune *d, const struct dynatune_options *options, uint32_t window,
                    sim_ns *room)
{
    sim_assert(window > 0);
    *d = (struct dynatune){
        .options = options, .arrived = (uint64_t *) (void *) (room + window), .span = window};
    sample_window_begin(&d->round_trips, room, window);
    dynatune_reset(d);
}

void dynatune_reset(struct dynatune *d)
{
    sample_window_begin(&d->round_trips, d->round_trips.samples, d->round_trips.capacity);
    for (uint32_t i = 0; i < words(d->span); i++)
        d->arrived[i] = 0;
    d->first = d->newest = d->arrived_count = 0;
    sim_assert(!dynatune_is_tuned(d));
}

static bool has(const struct dynatune *d, uint32_t number)
{
    sim_assert(d->span > 0);
    uint32_t bit = number % d->span;
    return (d->arrived[bit / 64] >> (bit % 64) & 1) != 0;
}

static void flip(struct dynatune *d, uint32_t number)
{
    sim_assert(d->span > 0);
    uint32_t bit = number % d->span;
    d->arrived[bit / 64] ^= UINT64_C(1) << (bit % 64);
}

/* Moves the window forward to `number`. Heartbeats that leave the window no longer count. */
static void advance(struct dynatune *d, uint32_t number)
{
    for (uint32_t i = 0; i < d->span && d->newest < number; i++) {
        d->newest++;
        d->arrived_count -= has(d, d->newest);
        if (has(d, d->newest))
            flip(d, d->newest);
    }
    if (d->newest < number) { /* every heartbeat has left the window */
        d->newest = number;
        for (uint32_t i = 0; i < words(d->span); i++)
            d->arrived[i] = 0;
        d->arrived_count = 0;
    }
    sim_assert(d->newest >= number);
    sim_assert(d->arrived_count <= d->span);
}

/* Duplicates count once. Late heartbeats count as long as they lie in the window. */
static void count_arrival(struct dynatune *d, uint32_t number)
{
    sim_assert(number > 0);
    if (d->first == 0) {
        d->first = number;
        d->newest = number - 1;
    }
    advance(d, number);
    if (number < d->first || d->newest - number >= d->span || has(d, number))
        return;
    flip(d, number);
    d->arrived_count++;
}

void dynatune_heard(struct dynatune *d, uint32_t number, sim_ns round_trip)
{
    sim_assert(number > 0);
    sim_assert(round_trip >= 0);
    count_arrival(d, number);
    if (round_trip > 0)
        sample_window_add(&d->round_trips, round_trip);
}

bool dynatune_is_tuned(const struct dynatune *d)
{
    uint32_t enough = d->round_trips.capacity < DYNATUNE_SAMPLES_MIN ? d->round_trips.capacity
                                                                     : DYNATUNE_SAMPLES_MIN;
    return d->round_trips.count >= enough;
}

static double loss(const struct dynatune *d)
{
    sim_assert(d->first > 0);
    uint32_t sent = d->newest - d->first + 1;
    if (sent > d->span)
        sent = d->span;
    sim_assert(d->arrived_count <= sent);
    return 1 - (double) d->arrived_count / sent;
}

/* K = ceil(log_p(1 - x)): the smallest K with p^K <= 1 - x, where p is the share of lost
 * heartbeats. The option is stored in parts of 2^32, so 1 - x is slightly inexact; the factor below
 * allows for that. */
uint32_t dynatune_heartbeats(double lost, uint64_t arrival)
{
    sim_assert(lost >= 0);
    sim_assert(lost <= 1);
    double may_miss = (double) (CERTAIN - arrival) / (double) CERTAIN * (1 + 1e-6);
    double all_lost = lost * lost;
    uint32_t count = 2;
    while (all_lost > may_miss && count < DYNATUNE_HEARTBEATS_MAX) {
        all_lost *= lost;
        count++;
    }
    return count;
}

static uint32_t heartbeats(const struct dynatune *d)
{
    return dynatune_heartbeats(loss(d), d->options->arrival);
}

sim_ns dynatune_timeout(const struct dynatune *d)
{
    sim_assert(d->round_trips.count > 0);
    sim_ns timeout
        = sim_add(sample_window_mean(&d->round_trips),
                  sim_times(sample_window_deviation(&d->round_trips), d->options->safety_factor));
    sim_ns least = sim_times(DYNATUNE_HEARTBEAT_MIN, heartbeats(d));
    return timeout > least ? timeout : least;
}

sim_ns dynatune_heartbeat(const struct dynatune *d)
{
    return dynatune_is_tuned(d) ? dynatune_timeout(d) / heartbeats(d) : 0;
}
