#include "analysis/program/native/core/spins.h"

#include <stddef.h>
#include <stdint.h>

#include "analysis/program/native/core/instructions.h"

#define PERIOD_MAX 256 /* instructions of one iteration */
#define TRAP_FLAG 0x100
#define STATUS_FLAGS 0x8d5

struct state {
    long instruction;
    uint64_t hash; /* of the registers */
};

static struct {
    volatile bool is_on;
    int steps;
    struct state states[2 * PERIOD_MAX + 1];
    const struct state *stop; /* NULL: no cycle is known yet */
} probe;

static uint64_t mix(uint64_t hash, uint64_t value)
{
    hash = (hash ^ value) * 0x9e3779b97f4a7c15;
    return hash ^ (hash >> 32);
}

/* The general registers come before REG_RIP. */
static struct state state_of(const greg_t *registers)
{
    uint64_t hash = 0;
    for (int i = 0; i <= REG_RIP; i++)
        hash = mix(hash, registers[i]);
    return (struct state){registers[REG_RIP], mix(hash, registers[REG_EFL] & STATUS_FLAGS)};
}

static bool has_period(int period)
{
    for (int i = 0; i <= period; i++)
        if (probe.states[i].hash != probe.states[i + period].hash)
            return false;
    return true;
}

/* The hash only breaks ties, because a Go program can have random addresses in its registers. */
static bool precedes(const struct state *a, const struct state *b)
{
    return a->instruction != b->instruction ? a->instruction < b->instruction : a->hash < b->hash;
}

/* A state that occurs twice in an iteration can stand for two contents of the memory. */
static const struct state *least_unique_state(int period)
{
    const struct state *least = NULL, *end = probe.states + period;
    for (const struct state *state = probe.states; state < end; state++) {
        int count = 0;
        for (const struct state *other = probe.states; other < end; other++)
            count += other->hash == state->hash;
        if (count == 1 && (least == NULL || precedes(state, least)))
            least = state;
    }
    return least;
}

/* False: there is no room for further states. */
static bool look_for_cycle(struct state state)
{
    const int period = probe.steps / 2;
    probe.states[probe.steps++] = state;
    if (probe.steps % 2 == 1 && period > 0 && has_period(period))
        probe.stop = least_unique_state(period);
    return probe.stop != NULL || period < PERIOD_MAX;
}

bool spins_step(greg_t *registers)
{
    const struct state state = state_of(registers);
    const bool may_be_cycle = probe.stop != NULL || look_for_cycle(state);
    const bool is_at_stop = probe.stop != NULL && probe.stop->hash == state.hash;
    if (is_at_stop || !may_be_cycle || !instruction_is_repeatable(registers[REG_RIP]))
        spins_end_probe(registers);
    return is_at_stop;
}

void spins_begin_probe(greg_t *registers)
{
    if ((registers[REG_EFL] & TRAP_FLAG) != 0) /* the program traces itself */
        return;
    probe.is_on = true;
    probe.steps = 0;
    probe.stop = NULL;
    registers[REG_EFL] |= TRAP_FLAG;
    (void) spins_step(registers);
}

void spins_end_probe(greg_t *registers)
{
    if (probe.is_on)
        registers[REG_EFL] &= ~TRAP_FLAG;
    probe.is_on = false;
}

bool spins_is_probing(void)
{
    return probe.is_on;
}
