#include "analysis/rate/everyday.h"

#include "analysis/record/origins.h"
#include "scenarios/language/read/shuffle.h"
#include "sim/base/fixed.h"
#include "sim/base/quantile.h"
#include "sim/cluster/times.h"
#include "sim/faults/schedule/severity.h"

/* A delay is long above this share of the timeout. Some deadlines do not grow with the timeout, so
 * it is also long above LONG_DELAY_MAX. */
#define LONG_DELAY_SHARES 4
#define LONG_DELAY_MAX (4 * SECOND)
/* More writes in a timeout change the rate by much less than they slow the estimate down. */
#define WRITES_PER_TIMEOUT_MAX 10
/* Less loss hardly ever takes all heartbeats of a timeout. */
#define DATAGRAM_LOSS_HARMLESS (FIXED_ONE / 1000 + 1)
#define DEGRADATION_MAX (12 * HOUR) /* a longer one that happens once counts as endless */
#define RUN_DURATION (DISTRIBUTION_MAX / 2)

bool everyday_exists(const struct scenario *s)
{
    const bool is_scripted = s->step_count > 0 || s->campaigns == CAMPAIGNS_MANUAL;
    return !scenario_draws_settings(s) && !is_scripted && !plugin_runs_program(s);
}

/* ---- From faults to sources ------------------------------------------------------------------ */

static struct fault_spec without_times(struct fault_spec f)
{
    f.has_first = f.wait_for_leader = false;
    f.never_waits = true;
    f.until = 0;
    f.stream = f.named_before = 0;
    return f;
}

static void add_lasting(struct everyday *e, const struct fault_spec *written)
{
    struct fault_spec *f = &e->lasting[e->lasting_count++];
    *f = without_times(*written);
    f->has_for = f->recurring = false;
    f->lengths = f->gaps = NULL;
    f->at = (struct sim_range){0, 0};
    /* A selector such as `leader` has no node at the start. */
    f->wait_for_leader
        = f->arguments.target.count + f->arguments.from.count + f->arguments.between.ends[0].count
          > 0;
    f->never_waits = !f->wait_for_leader;
}

static void add_source(struct everyday *e, const struct fault_spec *written)
{
    const uint32_t entry = e->source_count > 0 ? e->sources[e->source_count - 1].entry + 1 : 0;
    e->sources[e->source_count++] = (struct hiccup_source){without_times(*written), .entry = entry};
}

uint32_t fault_kind_with_effects(uint32_t effects)
{
    uint32_t kind = 0;
    while (fault_kinds[kind]->effects != effects) {
        kind++;
        sim_assert(fault_kinds[kind] != NULL);
    }
    return kind;
}

static struct fault_spec crash_of_leader(void)
{
    static const struct selector_item leader = {SELECTOR_LEADER, 0};
    return (struct fault_spec){fault_kind_with_effects(FAULT_CRASHES),
                               .at = {RUN_DURATION + 1, RUN_DURATION + 1}, .has_for = true,
                               .arguments.target = {&leader, 1}, .never_waits = true};
}

static bool selectors_equal(struct selector a, struct selector b)
{
    bool are_equal = a.count == b.count;
    for (uint32_t i = 0; are_equal && i < a.count; i++)
        are_equal = a.items[i].kind == b.items[i].kind && a.items[i].index == b.items[i].index;
    return are_equal;
}

static bool is_stage(const struct fault_spec *f)
{
    const bool is_condition = (fault_kinds[f->kind]->effects & (FAULT_LOSES | FAULT_DELAYS)) != 0;
    return is_condition && !f->has_for && !f->recurring;
}

static bool share_links(const struct fault_arguments *a, const struct fault_arguments *b)
{
    const bool share_ends = selectors_equal(a->between.ends[0], b->between.ends[0])
                            && selectors_equal(a->between.ends[1], b->between.ends[1]);
    const bool share_way = selectors_equal(a->from, b->from) && selectors_equal(a->to, b->to);
    return share_ends && share_way && selectors_equal(a->target, b->target);
}

/* Loss or latency without `for` ends with the next stage on the same links. */
static struct fault_spec with_end_of_stage(const struct scenario *s, struct fault_spec f)
{
    sim_ns length = SIM_FOREVER;
    for (const struct fault_spec *next = s->faults;
         is_stage(&f) && next < s->faults + s->fault_count; next++) {
        const bool is_later_stage
            = is_stage(next) && next->kind == f.kind && next->at.max > f.at.max;
        if (is_later_stage && share_links(&f.arguments, &next->arguments)
            && next->at.max - f.at.max < length)
            length = next->at.max - f.at.max;
    }
    if (length != SIM_FOREVER) {
        f.has_for = true;
        f.lasting = (struct sim_range){length, length};
    }
    return f;
}

static bool is_endless(const struct fault_spec *f)
{
    return !f->has_for || (!f->recurring && f->lasting.min >= DEGRADATION_MAX);
}

bool everyday_keeps_fault(const struct scenario *s, uint32_t index)
{
    const struct fault_spec f = with_end_of_stage(s, s->faults[index]);
    const enum fault_nature nature = severity_nature(&f);
    if (f.when != NULL || nature == NATURE_ADJUSTMENT)
        return false;
    if (is_endless(&f))
        return nature == NATURE_DEGRADATION;
    /* A recurring absence stays however long it is: a node that returns can depose the leader. */
    return f.recurring && nature != NATURE_FAILURE;
}

bool everyday_happens_once(const struct scenario *s, uint32_t index)
{
    const struct fault_spec f = with_end_of_stage(s, s->faults[index]);
    const bool has_one_time = f.when == NULL && !f.recurring && !is_endless(&f);
    return has_one_time && severity_nature(&f) != NATURE_ADJUSTMENT
           && !severity_is_failure(s, &f, f.lasting.min);
}

uint32_t everyday_single_stall(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->fault_count; i++)
        if (everyday_happens_once(s, i))
            return i + 1;
    return 0;
}

bool scenario_stalls_each_leader(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->fault_count; i++) {
        const struct fault_spec *f = &s->faults[i];
        const struct selector *target = &f->arguments.target;
        const bool hits_leader = target->count > 0 && target->items[0].kind == SELECTOR_LEADER;
        const bool is_absence = f->has_for && severity_nature(f) == NATURE_ABSENCE;
        if (f->recurring && hits_leader && is_absence && !severity_is_failure(s, f, f->lasting.min))
            return true;
    }
    return s->hiccup_count > 0;
}

void everyday_open(struct everyday *e, const struct scenario *s)
{
    *e = (struct everyday){.written = s};
    e->sources
        = arena_array(&e->arena, (size_t) s->hiccup_count + s->fault_count + 1, sizeof *e->sources);
    e->lasting = arena_array(&e->arena, (size_t) s->fault_count + 1, sizeof *e->lasting);
    for (uint32_t i = 0; i < s->hiccup_count; i++)
        e->sources[e->source_count++] = s->hiccups[i];
    for (uint32_t i = 0; i < s->fault_count; i++) {
        if (!everyday_keeps_fault(s, i))
            continue;
        if (is_endless(&s->faults[i]))
            add_lasting(e, &s->faults[i]);
        else
            add_source(e, &s->faults[i]);
    }
    e->lasting[e->lasting_count] = crash_of_leader();
}

void everyday_close(struct everyday *e)
{
    arena_free(&e->arena);
}

/* ---- The network ----------------------------------------------------------------------------- */

static bool loses(const struct link_conditions *c, uint64_t harmless)
{
    return c->has_burst || (c->has_loss && c->loss > harmless);
}

static bool network_loses(const struct scenario *s, uint64_t harmless)
{
    bool some_do = loses(&s->network, harmless);
    for (uint32_t i = 0; i < s->link_count; i++)
        some_do |= loses(&s->links[i].conditions, harmless);
    return some_do;
}

bool scenario_loses_datagrams(const struct scenario *s)
{
    bool is_lossy = network_loses(s, DATAGRAM_LOSS_HARMLESS);
    for (uint32_t i = 0; i < s->fault_count; i++)
        is_lossy |= (fault_kinds[s->faults[i].kind]->effects & FAULT_LOSES) != 0
                    && severity_nature(&s->faults[i]) == NATURE_DEGRADATION;
    return is_lossy && s->transport == TRANSPORT_DATAGRAM;
}

bool scenario_loses_packets(const struct scenario *s)
{
    return network_loses(s, 0);
}

static sim_ns longer_tail(sim_ns longest, const struct distribution *d)
{
    const sim_ns own = distribution_quantile(d, QUANTILE_TAIL_MIN);
    return own > longest ? own : longest;
}

/* A cluster sends millions of packets a day, so even a one in a billion latency has a rate. */
static sim_ns longest_delay(const struct scenario *s)
{
    sim_ns latency = longer_tail(0, &s->network.latency), sync = longer_tail(0, &s->disk_sync);
    for (uint32_t i = 0; i < s->link_count; i++)
        if (s->links[i].conditions.has_latency)
            latency = longer_tail(latency, &s->links[i].conditions.latency);
    for (node_id id = 0; s->machines != NULL && id < s->nodes + s->services; id++)
        if (s->machines[id] != NULL)
            sync = longer_tail(sync, &s->machines[id]->disk_sync);
    return sim_add(sim_times(latency, 2), sync);
}

bool scenario_is_calm(const struct scenario *s)
{
    bool has_faults = s->hiccup_count > 0;
    for (uint32_t i = 0; i < s->fault_count; i++)
        has_faults |= everyday_keeps_fault(s, i);
    const sim_ns delay = longest_delay(s);
    const bool has_long_delay
        = delay > times_failure_timeout(s) / LONG_DELAY_SHARES || delay > LONG_DELAY_MAX;
    return !has_faults && !has_long_delay && !scenario_loses_packets(s);
}

/* ---- One run --------------------------------------------------------------------------------- */

/* With lost datagrams, each write is one more heartbeat. A watchdog counts on frequent writes. */
static sim_ns write_interval(const struct everyday *e)
{
    const struct workload *load = &e->written->workload;
    const sim_ns thinned = times_failure_timeout(e->written) / WRITES_PER_TIMEOUT_MAX;
    const bool writes_matter = load->watchdog > 0 || scenario_loses_datagrams(e->written);
    const bool is_busy = load->interval > 0 && load->interval < thinned;
    return is_busy && !writes_matter && load->kind == WORKLOAD_OPERATIONS ? thinned
                                                                          : load->interval;
}

struct scenario *everyday_scenario(const struct everyday *e, uint64_t seed)
{
    struct scenario *s = scenario_borrowed(e->written, seed);
    sim_assert(s != NULL); /* without memory, the program has ended */
    s->duration = RUN_DURATION;
    s->settle = 0;
    s->expectation_count = 0;
    s->chaos = (struct chaos){0};
    s->faults = e->lasting;
    s->fault_count = e->lasting_count + 1;
    s->hiccups = e->sources;
    s->hiccup_count = e->source_count;
    s->workload.interval = write_interval(e);
    return s;
}
