#include "analysis/adviser/testbed/cache.h"
#include "analysis/operate/advice/tolerance.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>

#define ENDLESS_TIMEOUTS 10
#define ENDLESS_PHASES 4u  /* the phase hardly matters for such a long stall */
#define SHORTEST_SHARE 500 /* of a timeout; less counts as 0 */
#define PHASE_EVENTS 60e3
#define TCP_LATER_PERCENT 10
#define CONDITIONS_MAX 4u

/* A limit must hold under each combination. Writes shift the last contact with the leader, and with
 * it TCP's retransmission times, which also vary between kernels. */
struct condition {
    struct testbed *testbed;
    const struct fault_spec *fault;
    bool is_busy, is_tcp_late;
    struct failure *failure;
};

struct kept_tolerance {
    struct tolerance tolerance;
    bool is_done;
};

static unsigned list_conditions(struct testbed *testbed, const struct fault_spec *fault,
                                struct failure *failure,
                                struct condition conditions[CONDITIONS_MAX])
{
    const uint32_t effects = fault_kinds[fault->kind]->effects;
    const bool repeats = testbed->source->transport == TRANSPORT_TCP
                         && (effects & (FAULT_CUTS | FAULT_LOSES)) != 0;
    unsigned count = 0;
    /* An idle cluster does not notice that a disk stalls. */
    for (unsigned busy = (effects & FAULT_STALLS) != 0; busy <= 1; busy++)
        for (unsigned late = 0; late <= repeats; late++)
            conditions[count++] = (struct condition){testbed, fault, busy, late, failure};
    return count;
}

/* The lengths with two digits, in ascending order: 10 ns, 11 ns, … 99 ns, 100 ns, 110 ns, … */
static sim_ns length_at(unsigned step)
{
    sim_ns length = 10 + step % 90;
    for (unsigned i = 0; i < step / 90; i++)
        length *= 10;
    return length;
}

static unsigned step_from(sim_ns length)
{
    unsigned step = 0;
    while (length_at(step) < length)
        step++;
    return step;
}

/* A run that has no leader yet when the fault begins is ignored. */
static bool keeps_leader(const struct run_result *r)
{
    if (r->fault_count == 0 || r->outages[0].end > r->faults[0].begin)
        return true;
    for (uint32_t i = 0; i < r->leadership_count; i++) {
        const struct leadership_row *l = &r->leaderships[i];
        const sim_ns change = l->end_reason == LEADERSHIP_RUN_ENDED ? l->begin : l->end;
        if (change >= r->faults[0].begin)
            return false;
    }
    return true;
}

static bool note_loss(void *context, const struct run_record *record)
{
    uint64_t *lost = context;
    if (!keeps_leader(&record->result))
        *lost = record->result.seed;
    return *lost == 0;
}

/* *lost becomes the first seed with which the leader changes, or 0. */
static bool find_loss(const struct condition *c, struct experiment experiment, struct seeds seeds,
                      uint64_t *lost)
{
    experiment.writes = c->is_busy;
    experiment.ignores_load = true;
    experiment.tcp_later_percent = c->is_tcp_late ? TCP_LATER_PERCENT : 0;
    *lost = 0;
    return testbed_run(c->testbed, &experiment, seeds, note_loss, lost, c->failure);
}

/* The same for a stall, but skips seeds whose leader also changes without it, as on a lossy
 * network. If that is true of most seeds, the tolerance is 0. */
static bool try_length(const struct condition *c, sim_ns length, struct seeds seeds, uint64_t *lost)
{
    struct fault_spec once = *c->fault, none = once;
    const struct experiment stall = testbed_stall(c->testbed, &once, length);
    struct experiment control = testbed_stall(c->testbed, &none, 0);
    control.duration += length;
    sim_assert(seeds.count > 0);
    const uint64_t end = seeds.first + seeds.count;
    for (uint64_t retries = seeds.count * 3 / 4; seeds.count > 0; retries--) {
        uint64_t anyway = 0;
        if (!find_loss(c, stall, seeds, lost)
            || (*lost != 0 && retries > 0
                && !find_loss(c, control, (struct seeds){*lost, 1}, &anyway)))
            return false;
        if (anyway == 0)
            return true;
        seeds = (struct seeds){*lost + 1, end - *lost - 1};
    }
    *lost = 0;
    return true;
}

static bool holds_for(struct testbed *testbed, const struct fault_spec *fault, sim_ns length,
                      unsigned phases, bool *holds, struct failure *failure)
{
    const struct seeds seeds = {1, phases};
    struct condition conditions[CONDITIONS_MAX];
    const unsigned count = length > 0 ? list_conditions(testbed, fault, failure, conditions) : 0;
    uint64_t lost = 0;
    bool good = true;
    for (unsigned i = 0; good && lost == 0 && i < count; i++)
        good = try_length(&conditions[i], length, seeds, &lost);
    *holds = lost == 0 && testbed->elects;
    return good;
}

bool tolerance_holds(struct testbed *testbed, const struct fault_spec *fault, double seconds,
                     unsigned phases, bool *holds, struct failure *failure)
{
    const sim_ns endless = ENDLESS_TIMEOUTS * testbed->timeout;
    /* A few short runs spare most clusters the long ones. But they cannot replace them, because TCP
     * can take much longer to give up than any timeout. */
    if (seconds * 1e9 >= (double) endless) {
        const unsigned few = phases < ENDLESS_PHASES ? phases : ENDLESS_PHASES;
        if (!holds_for(testbed, fault, endless, few, holds, failure))
            return false;
        if (!*holds || isinf(seconds))
            return true;
    }
    return holds_for(testbed, fault, llround(seconds * 1e9), phases, holds, failure);
}

/* Lowers *step, at which this seed loses its leader, to one at which it does not, or to `low`. */
static bool bisect(const struct condition *c, uint64_t seed, unsigned low, unsigned *step)
{
    for (unsigned high = *step; high - low > 1;) {
        const unsigned middle = (low + high) / 2;
        uint64_t lost;
        if (!try_length(c, length_at(middle), (struct seeds){seed, 1}, &lost))
            return false;
        *(lost != 0 ? &high : &low) = middle;
    }
    *step = low;
    return true;
}

/* Lowers *step until no phase loses its leader, or to `lowest`. Only a phase that is worse than all
 * earlier ones needs a search. Most need a single run. */
static bool lower(const struct condition *c, unsigned phases, unsigned lowest, unsigned *step)
{
    for (uint64_t done = 0; *step > lowest && done < phases;) {
        const struct seeds rest = {done + 1, phases - done};
        uint64_t lost;
        if (!try_length(c, length_at(*step), rest, &lost)
            || (lost != 0 && !bisect(c, lost, lowest, step)))
            return false;
        done = lost != 0 ? lost : phases;
    }
    return true;
}

/* The longest tolerated length up to that of `step`. */
static bool longest_from(struct testbed *testbed, const struct fault_spec *fault, unsigned phases,
                         unsigned step, double *seconds, struct failure *failure)
{
    const unsigned lowest = step_from(testbed->timeout / SHORTEST_SHARE);
    struct condition conditions[CONDITIONS_MAX];
    const unsigned count
        = testbed->elects ? list_conditions(testbed, fault, failure, conditions) : 0;
    for (unsigned i = 0; i < count; i++)
        if (!lower(&conditions[i], phases, lowest, &step))
            return false;
    *seconds = testbed->elects && step > lowest ? (double) length_at(step) / 1e9 : 0;
    return true;
}

bool tolerance_longest(struct testbed *testbed, const struct fault_spec *fault, unsigned phases,
                       double *seconds, struct failure *failure)
{
    const unsigned step = step_from(ENDLESS_TIMEOUTS * testbed->timeout);
    bool endless;
    *seconds = INFINITY;
    return tolerance_holds(testbed, fault, INFINITY, phases, &endless, failure)
           && (endless || longest_from(testbed, fault, phases, step, seconds, failure));
}

bool tolerance_correct(struct testbed *testbed, double seconds, struct tolerance *tolerance,
                       struct failure *failure)
{
    const unsigned phases = tolerance_phases(testbed), step = step_from(llround(seconds * 1e9));
    for (unsigned i = 0; i < STALL_TYPE_COUNT && step > 0; i++) {
        const struct fault_spec *stall = testbed->stalls[i];
        bool holds;
        if (stall == NULL || tolerance->seconds[i] < seconds)
            continue;
        if (!tolerance_holds(testbed, stall, seconds, phases, &holds, failure))
            return false;
        if (!holds
            && !longest_from(testbed, stall, phases, step - 1, &tolerance->seconds[i], failure))
            return false;
    }
    return true;
}

bool tolerance_measure(struct testbed *testbed, unsigned phases, struct tolerance *tolerance,
                       struct failure *failure)
{
    char question[96];
    (void) snprintf(question, sizeof question, "ride_out: %u phases, %" PRId64 ", %" PRId64, phases,
                    testbed->settled, testbed->interval);
    struct kept_tolerance *kept
        = cache_entry(testbed->budget->cache, testbed->scenario, question, sizeof *kept);
    if (kept != NULL && kept->is_done) {
        *tolerance = kept->tolerance;
        return true;
    }
    tolerance->longest = (double) (ENDLESS_TIMEOUTS * testbed->timeout) / 1e9;
    for (unsigned i = 0; i < STALL_TYPE_COUNT; i++) {
        tolerance->seconds[i] = INFINITY;
        if (testbed->stalls[i] != NULL
            && !tolerance_longest(testbed, testbed->stalls[i], phases, &tolerance->seconds[i],
                                  failure))
            return false;
    }
    if (kept != NULL)
        *kept = (struct kept_tolerance){*tolerance, true};
    return true;
}

unsigned tolerance_phases(const struct testbed *testbed)
{
    return (unsigned) fmax(48, fmin(256, PHASE_EVENTS / (testbed->events_per_timeout + 1)));
}

enum stall_type tolerance_weakest(const struct tolerance *tolerance)
{
    unsigned weakest = 0;
    for (unsigned i = 1; i < STALL_TYPE_COUNT; i++)
        if (tolerance->seconds[i] < tolerance->seconds[weakest])
            weakest = i;
    return (enum stall_type) weakest;
}

double tolerance_shortest(const struct tolerance *tolerance)
{
    return tolerance->seconds[tolerance_weakest(tolerance)];
}
