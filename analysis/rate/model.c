#include "analysis/rate/model.h"

#include <math.h>

#include "analysis/base/array.h"
#include "analysis/record/rate.h"
#include "sim/base/quantile.h"
#include "sim/cluster/times.h"
#include "sim/faults/schedule/severity.h"
#include "sim/guest.h"

static constexpr sim_ns TIMEOUT_MIN = MILLISECOND;
static constexpr sim_ns TIMEOUT_MAX = DAY; /* thousands of them still fit into a run */
static constexpr sim_ns CALM_UNITS = 3;
/* Stores and sentinels have periods of about a second that do not shrink with the timeout. */
static constexpr sim_ns CALM_OF_SERVICES = 3 * SECOND;
static constexpr sim_ns STALL_UNITS_MAX = 100;
static constexpr sim_ns AFTER_STALL_UNITS = 16;
static constexpr unsigned GAP_SAMPLES = 4096;
/* A source that is free for an extra stall in less of the time gets none. */
static constexpr double FREE_SHARE_MIN = 0.25;

static sim_ns within_limits(sim_ns timeout)
{
    return timeout < TIMEOUT_MAX ? sim_max(timeout, TIMEOUT_MIN) : TIMEOUT_MAX;
}

static struct time_scale scale_of(const struct scenario *s)
{
    struct time_scale t = {.timeout = within_limits(times_failure_timeout(s))};
    t.cell = sim_max(t.timeout, within_limits(times_timeout(s) / 2)) / CELLS_PER_UNIT;
    t.unit = t.cell * CELLS_PER_UNIT;
    t.calm = sim_max(CALM_UNITS * t.unit, s->services > 0 ? CALM_OF_SERVICES : 0);
    /* A failure must stay one when it is cut short. */
    t.stall_max = sim_max(STALL_UNITS_MAX * t.unit, t.timeout + STALL_GRACE + t.calm);
    t.episode_max = t.stall_max + t.calm + AFTER_STALL_UNITS * t.unit;
    return t;
}

/* ---- Tails ----------------------------------------------------------------------------------- */

const struct tail_table *model_tail(const struct rate_model *m, const struct distribution *d)
{
    for (size_t i = 0; i < m->tail_count; i++)
        if (tail_is_of(m->tails[i], d))
            return m->tails[i];
    return NULL;
}

static const struct tail_table *add_tail(struct rate_model *m, const struct distribution *d)
{
    const struct tail_table *known = model_tail(m, d);
    if (known != NULL)
        return known;
    struct tail_table *tail = arena_array(&m->everyday.arena, 1, sizeof *tail);
    tail_open(tail, d);
    ARRAY_APPEND(&m->everyday.arena, m->tails, m->tail_count, tail);
    return tail;
}

static uint32_t fault_count(const struct rate_model *m)
{
    return m->everyday.lasting_count + m->everyday.source_count;
}

static const struct fault_spec *fault_at(const struct rate_model *m, uint32_t i)
{
    const struct everyday *e = &m->everyday;
    return i < e->lasting_count ? &e->lasting[i] : &e->sources[i - e->lasting_count].fault;
}

uint32_t model_slowness(const struct rate_model *m)
{
    uint32_t thousandths = 1000;
    for (uint32_t i = 0; i < fault_count(m); i++)
        if (fault_at(m, i)->arguments.factor > thousandths)
            thousandths = fault_at(m, i)->arguments.factor;
    return thousandths;
}

bool model_has_effect(const struct rate_model *m, uint32_t effects)
{
    for (uint32_t i = 0; i < fault_count(m); i++)
        if ((fault_kinds[fault_at(m, i)->kind]->effects & effects) != 0)
            return true;
    return false;
}

static bool has_wide_jitter(const struct rate_model *m, const struct distribution *latency)
{
    constexpr uint64_t PERCENT = UINT64_MAX / 100;
    const sim_ns p99 = distribution_quantile(latency, PERCENT);
    const sim_ns p1 = distribution_quantile(latency, 99 * PERCENT);
    return p99 - p1 > m->scale.timeout / 2;
}

static void add_latency(struct rate_model *m, const struct distribution *latency)
{
    m->has_wide_jitter |= has_wide_jitter(m, latency);
    const sim_ns longest = add_tail(m, latency)->steps[TAIL_STEP_COUNT - 1].length;
    m->samples_packets |= latency->kind != DISTRIBUTION_CONSTANT
                          && model_is_long(m, sim_times(longest, model_slowness(m)) / 1000);
}

/* Unbiased runs see the whole range of a bounded delay. */
static bool is_unbiased_delay(const struct rate_model *m, const struct fault_spec *f)
{
    const struct distribution *delay = &f->arguments.latency;
    const bool has_tail
        = delay->kind != DISTRIBUTION_CONSTANT && delay->kind != DISTRIBUTION_UNIFORM;
    return (fault_kinds[f->kind]->effects & FAULT_DEFERS) != 0 && has_tail
           && model_is_long(m, distribution_quantile(delay, QUANTILE_TAIL_MIN));
}

static void add_delays(struct rate_model *m)
{
    const struct scenario *s = m->everyday.written;
    m->samples_packets = scenario_loses_packets(s) || model_has_effect(m, FAULT_LOSES);
    add_latency(m, &s->network.latency);
    for (uint32_t i = 0; i < s->link_count; i++)
        if (s->links[i].conditions.has_latency)
            add_latency(m, &s->links[i].conditions.latency);
    for (uint32_t i = 0; i < fault_count(m); i++) {
        const struct fault_spec *f = fault_at(m, i);
        if ((fault_kinds[f->kind]->effects & FAULT_DELAYS) != 0)
            add_latency(m, &f->arguments.latency);
        m->has_unbiased_delay |= is_unbiased_delay(m, f);
    }
    (void) add_tail(m, &s->disk_sync);
    for (node_id id = 0; s->machines != NULL && id < scenario_node_total(s); id++)
        if (s->machines[id] != NULL)
            (void) add_tail(m, &s->machines[id]->disk_sync);
}

/* ---- Stalls ---------------------------------------------------------------------------------- */

static struct distribution distribution_of(const struct distribution *written,
                                           struct sim_range range)
{
    return written != NULL
               ? *written
               : (struct distribution){DISTRIBUTION_UNIFORM, .a = range.min, .b = range.max};
}

/* An extra stall may come once the previous one is over, and the cluster is calm again. */
static void find_mean_wait(struct recurrence *r, sim_ns calm)
{
    struct rng random = rng_stream(0, RNG_SWARM, rng_key("gaps", sizeof "gaps" - 1), 0);
    double busy = 0, free_gaps = 0;
    for (unsigned i = 0; i < GAP_SAMPLES; i++) {
        const sim_ns gap = distribution_draw(&r->gaps, &random);
        const sim_ns length = distribution_draw(&r->lengths->distribution, &random);
        const sim_ns rest = (length < r->length_max ? length : r->length_max) + calm;
        busy += (double) (gap < rest ? gap : rest);
        free_gaps += gap >= rest;
    }
    /* The samples would miss the long gaps of a heavy tail, so the known mean stands for them. */
    const double mean_gap = SECOND / r->per_second, free_time = mean_gap - busy / GAP_SAMPLES;
    r->takes_extra_stalls = free_gaps > 0 && free_time >= FREE_SHARE_MIN * mean_gap;
    r->mean_wait = r->takes_extra_stalls ? free_time * GAP_SAMPLES / free_gaps : 0;
}

static struct recurrence recurrence_of(struct rate_model *m, const struct fault_spec *f)
{
    const struct distribution lengths = distribution_of(f->lengths, f->lasting);
    /* With a distribution, `at` holds its mean. */
    const double mean_gap = fmax(((double) f->at.min + (double) f->at.max) / 2, 1);
    const bool is_degradation = severity_nature(f) == NATURE_DEGRADATION;
    struct recurrence r
        = {add_tail(m, &lengths),
           distribution_of(f->gaps, f->at),
           SECOND / mean_gap,
           .length_max = is_degradation ? LEAD_IN_UNITS * m->scale.unit : m->scale.stall_max,
           .takes_extra_stalls = true,
           .mean_wait = mean_gap};
    r.is_poisson = r.gaps.kind == DISTRIBUTION_EXPONENTIAL;
    if (!r.is_poisson)
        find_mean_wait(&r, m->scale.calm);
    return r;
}

/* The sources of one entry recur alike. */
static void add_entry(struct rate_model *m, uint32_t first, uint32_t count)
{
    const struct fault_spec *f = &m->everyday.sources[first].fault;
    struct recurrence r = recurrence_of(m, f);
    if (severity_nature(f) == NATURE_DEGRADATION)
        r.degraded = fmin(r.per_second * tail_mean_excess(r.lengths, r.length_max) / SECOND, 1);
    else
        m->cut_per_day
            += r.per_second * count * DAY_SECONDS * tail_share_above(r.lengths, r.length_max);
    for (uint32_t i = first; i < first + count; i++)
        m->recurrences[i] = r;
}

static void add_sources(struct rate_model *m)
{
    struct everyday *e = &m->everyday;
    m->recurrences = arena_array(&e->arena, (size_t) e->source_count + 1, sizeof *m->recurrences);
    for (uint32_t first = 0, end = 0; first < e->source_count; first = end) {
        const struct hiccup_source *h = &e->sources[first];
        for (; end < e->source_count && e->sources[end].entry == h->entry; end++)
            m->recurrences[end] = (struct recurrence){.length_max = SIM_FOREVER};
        if (h->recording != NULL)
            m->recorded = sim_max(m->recorded, h->recording->period);
        else
            add_entry(m, first, end - first);
    }
}

/* Only code with memory of its own needs on_end(). A host passes that call on to its guest. */
static bool can_copy(const struct algorithm *a, const void *config)
{
    for (uint32_t i = 0; i < a->option_count && a->facts != NULL; i++) {
        if (a->options[i].type != FIELD_ALGORITHM)
            continue;
        const struct guest_option *guest
            = (const void *) ((const char *) config + a->options[i].offset);
        return guest->algorithm == NULL || guest->algorithm->on_end == NULL;
    }
    return a->on_end == NULL;
}

void model_open(struct rate_model *m, const struct scenario *s)
{
    *m = (struct rate_model){.scale = scale_of(s), .can_copy = can_copy(s->algorithm, s->config)};
    everyday_open(&m->everyday, s);
    add_delays(m);
    add_sources(m);
    regimes_find(m);
}

void model_close(struct rate_model *m)
{
    everyday_close(&m->everyday);
}
