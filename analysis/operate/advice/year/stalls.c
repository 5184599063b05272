#include "analysis/operate/advice/year/stalls.h"

#include <math.h>

#define DRAWS_MIN 2e4
#define DRAWS_MAX 2e6
#define SAMPLED_YEARS 4
#define RARE_SYNCS 1000000        /* at ten writes a second, one in this many is about daily */
#define APART_MAX 7u              /* more machines without a member count as alike */
#define RATED_FROM (DAY - MINUTE) /* `probe --duration 1d` must be enough */

/* ---- Lengths --------------------------------------------------------------------------------- */

static void add_length(struct stall_class *c, sim_ns length, double count)
{
    if (length <= 0 || c->bins == NULL)
        return;
    struct stall_bin *bin = &c->bins[(unsigned) (log2((double) length) * STALL_BINS_PER_OCTAVE)];
    bin->count += count;
    bin->seconds += count * (double) length / 1e9;
}

/* Stalls that overlap are one stall. */
static void count_recorded(struct stall_class *c, const struct recording *r)
{
    for (uint32_t i = 0; i < r->count;) {
        const sim_ns begin = r->stalls[i].at;
        sim_ns end = begin;
        for (; i < r->count && r->stalls[i].at <= end; i++)
            if (r->stalls[i].at + r->stalls[i].length > end)
                end = r->stalls[i].at + r->stalls[i].length;
        add_length(c, end - begin, YEAR_SECONDS * 1e9 / (double) r->period);
        c->longest = fmax(c->longest, (double) (end - begin) / 1e9);
    }
}

static double mean_gap(const struct fault_spec *f, struct rng *stream)
{
    double sum = 0;
    if (f->gaps == NULL || f->gaps->kind == DISTRIBUTION_EXPONENTIAL)
        return ((double) f->at.min + (double) f->at.max) / 2;
    for (unsigned i = 0; i < (unsigned) DRAWS_MIN; i++)
        sum += (double) distribution_draw(f->gaps, stream);
    return sum / DRAWS_MIN + 1;
}

static void count_drawn(struct stall_class *c)
{
    const struct fault_spec *f = &c->fault;
    struct rng stream = rng_stream(1, RNG_FAULT, 0, 0);
    const double rate = YEAR_SECONDS * 1e9 / mean_gap(f, &stream);
    const double wanted = f->lengths != NULL ? SAMPLED_YEARS * rate : 0;
    const unsigned draws = (unsigned) fmin(fmax(wanted, DRAWS_MIN), DRAWS_MAX);
    for (unsigned i = 0; i < draws; i++)
        add_length(c,
                   f->lengths != NULL ? distribution_draw(f->lengths, &stream)
                                      : rng_between(&stream, f->lasting.min, f->lasting.max),
                   rate / draws);
    c->longest = (double) f->lasting.max / 1e9;
    double longer = 0;
    for (unsigned i = STALL_BINS; f->lengths != NULL && longer < 1 && i-- > 0;) {
        longer += c->bins[i].count;
        if (c->bins[i].count > 0)
            c->longest = c->bins[i].seconds / c->bins[i].count;
    }
}

static void count_lengths(struct stalls *all, struct stall_class *c)
{
    if (c->use == STALL_WEIGHED)
        c->bins = arena_array(&all->arena, STALL_BINS, sizeof *c->bins);
    if (c->sources != NULL && c->sources->recording != NULL)
        count_recorded(c, c->sources->recording);
    else
        count_drawn(c);
}

/* ---- Machines -------------------------------------------------------------------------------- */

/* The member comes first among the processes of a machine. */
static bool has_one_member(const struct scenario *s, const struct hiccup_source *h)
{
    const struct selector *target = &h->fault.arguments.target;
    for (uint32_t i = 0; i < target->count; i++)
        if (target->items[i].kind != SELECTOR_NODE
            || (target->items[i].index < s->nodes) != (i == 0))
            return false;
    return true;
}

static bool are_alike(const struct scenario *s, const struct hiccup_source *a,
                      const struct hiccup_source *b)
{
    const bool same_fault = b->entry == a->entry && b->fault.kind == a->fault.kind;
    return same_fault && b->fault.arguments.target.count == a->fault.arguments.target.count
           && has_one_member(s, b) == has_one_member(s, a);
}

static uint32_t count_alike(const struct scenario *s, uint32_t first)
{
    const struct hiccup_source *a = &s->hiccups[first], *b = a + 1;
    while (b < s->hiccups + s->hiccup_count && are_alike(s, a, b))
        b++;
    const uint32_t count = (uint32_t) (b - a);
    return has_one_member(s, a) || count > APART_MAX ? count : 1;
}

static void give_roles(struct stalls *all, struct stall_class *c)
{
    const struct selector machine = c->fault.arguments.target;
    struct selector_item *items
        = arena_array(&all->arena, 2 * (size_t) machine.count, sizeof *items);
    for (uint32_t i = 1; i < machine.count; i++)
        items[i] = items[machine.count + i] = machine.items[i];
    items[0].kind = SELECTOR_LEADER;
    items[machine.count].kind = SELECTOR_FOLLOWER;
    c->fault.arguments.target = (struct selector){items, machine.count};
    c->of_follower = (struct selector){items + machine.count, machine.count};
}

/* ---- All classes ----------------------------------------------------------------------------- */

/* 0 if the distribution is no histogram. */
static sim_ns slow_sync(struct distribution d)
{
    if (d.kind != DISTRIBUTION_EMPIRICAL || d.a == 0)
        return 0;
    uint32_t i = d.table_count - 1;
    for (int64_t rare = d.a / RARE_SYNCS; d.table[d.table_count + i] <= rare; i--)
        rare -= d.table[d.table_count + i];
    return d.table[i];
}

/* A histogram counts syncs, not time, and short runs seldom meet its slowest ones. So it is treated
 * like a short recording if these come near the timeouts. */
static void add_slow_syncs(struct stalls *all, const struct scenario *s)
{
    static const struct selector_item leader = {SELECTOR_LEADER, 0};
    struct stall_class c
        = {.use = STALL_DEMANDED,
           .fault = {.recurring = true, .has_for = true, .arguments.target = {&leader, 1}},
           .count = 1};
    while (fault_kinds[c.fault.kind]->effects != FAULT_STALLS)
        c.fault.kind++;
    for (node_id id = 0; id < s->nodes; id++)
        c.longest = fmax(c.longest, (double) slow_sync(scenario_machine(s, id).disk_sync) / 1e9);
    if (c.longest > (double) times_timeout(s) / 4e9)
        all->classes[all->count++] = c;
}

void stalls_open(struct stalls *stalls, const struct scenario *scenario)
{
    *stalls = (struct stalls){0};
    stalls->classes
        = arena_array(&stalls->arena, (size_t) scenario->fault_count + scenario->hiccup_count + 1,
                      sizeof *stalls->classes);
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct fault_spec *f = &scenario->faults[i];
        if (!f->has_for || !f->recurring || f->when != NULL || f->lengths == NULL)
            continue;
        struct stall_class *c = &stalls->classes[stalls->count++];
        *c = (struct stall_class){.use = STALL_WEIGHED, .fault = *f, .count = 1};
        count_lengths(stalls, c);
    }
    for (uint32_t i = 0; i < scenario->hiccup_count;) {
        const struct hiccup_source *h = &scenario->hiccups[i];
        const bool rated = h->recording == NULL
                           || (h->recording->period >= RATED_FROM && !h->recording->lower_bounds);
        struct stall_class *c = &stalls->classes[stalls->count++];
        *c = (struct stall_class){.use = rated ? STALL_WEIGHED : STALL_DEMANDED,
                                  .fault = h->fault,
                                  .sources = h,
                                  .count = count_alike(scenario, i)};
        count_lengths(stalls, c);
        if (has_one_member(scenario, h))
            give_roles(stalls, c);
        i += c->count;
    }
    add_slow_syncs(stalls, scenario);
}

void stalls_close(struct stalls *stalls)
{
    arena_free(&stalls->arena);
}

const struct stall_class *stalls_demanded(const struct stalls *stalls)
{
    const struct stall_class *found = NULL;
    for (uint32_t i = 0; i < stalls->count; i++) {
        const struct stall_class *c = &stalls->classes[i];
        if (c->use == STALL_DEMANDED && (found == NULL || c->longest > found->longest))
            found = c;
    }
    return found;
}

bool stalls_have_rates(const struct stalls *stalls)
{
    for (uint32_t i = 0; i < stalls->count; i++)
        if (stalls->classes[i].use == STALL_WEIGHED)
            return true;
    return false;
}
