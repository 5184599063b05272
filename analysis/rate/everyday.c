#include "analysis/rate/everyday.h"

#include <math.h>

#include "analysis/record/origins.h"
#include "analysis/record/rate.h"
#include "scenarios/language/read/shuffle.h"
#include "sim/base/distribution_tail.h"
#include "sim/base/fixed.h"
#include "sim/cluster/times.h"
#include "sim/faults/schedule/severity.h"

/* A delay is long above this share of the timeout. Some deadlines do not grow with the timeout, so
 * it is also long above LONG_DELAY_MAX. */
#define LONG_DELAY_SHARES 4
#define LONG_DELAY_MAX (4 * SECOND)
#define RARE_STALLS 10u /* a day; a few days of plain runs test those that are more frequent */
#define DAY_DRAWS_MAX 100000.0
/* More writes in a timeout change the rate by much less than they slow the estimate down. */
#define WRITES_PER_TIMEOUT_MAX 10
/* Less loss hardly ever takes all heartbeats of a timeout. TCP also repeats what is lost. */
#define DATAGRAM_LOSS_HARMLESS (FIXED_ONE / 1000 + 1)
#define TCP_LOSS_HARMLESS (FIXED_ONE / 100 + 1)
#define EPISODE_MAX (12 * HOUR) /* a longer degradation cannot be a daily one */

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

static void add_source(struct everyday *e, const struct fault_spec *written, uint32_t index)
{
    static const struct distribution daily = {DISTRIBUTION_EXPONENTIAL, .a = DAY};
    struct hiccup_source *h = &e->sources[e->source_count++];
    *h = (struct hiccup_source){without_times(*written), .entry = e->first_fault_entry + index};
    if (h->fault.recurring)
        return;
    h->fault.recurring = true;
    h->fault.gaps = &daily;
    h->fault.at = (struct sim_range){DAY, DAY};
    if (index < RATE_DAILY_ENTRIES_MAX)
        e->daily_entries |= UINT64_C(1) << index;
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
    return !f->has_for || (!f->recurring && f->lasting.min >= EPISODE_MAX);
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
    return f.recurring ? nature != NATURE_FAILURE : !severity_is_failure(s, &f, f.lasting.min);
}

static void take_fault(struct everyday *e, uint32_t index)
{
    if (!everyday_keeps_fault(e->written, index))
        return;
    const struct fault_spec f = with_end_of_stage(e->written, e->written->faults[index]);
    if (is_endless(&f))
        add_lasting(e, &f);
    else
        add_source(e, &f, index);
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

/* ---- Groups ---------------------------------------------------------------------------------- */

static bool can_be_long(const struct everyday *e, const struct hiccup_source *h)
{
    return h->recording == NULL && h->fault.lasting.max > e->long_stall
           && !severity_is_failure(e->written, &h->fault, h->fault.lasting.min);
}

static struct stall_group group_from(const struct everyday *e, uint32_t first)
{
    const struct distribution *lengths = e->sources[first].fault.lengths;
    return (struct stall_group){
        first, .tail_words
               = lengths != NULL ? distribution_tail_words(lengths, e->long_stall) : UINT64_MAX};
}

static void find_groups(struct everyday *e)
{
    e->groups = arena_array(&e->arena, (size_t) e->source_count + 1, sizeof *e->groups);
    e->group_count = 0;
    e->per_second = 0;
    for (uint32_t i = 0; i < e->source_count; i++) {
        const struct hiccup_source *h = &e->sources[i];
        if (!can_be_long(e, h))
            continue;
        if (e->group_count == 0
            || e->sources[e->groups[e->group_count - 1].first].entry != h->entry)
            e->groups[e->group_count++] = group_from(e, i);
        /* With a distribution, `at` holds its mean. */
        const double mean_gap = ((double) h->fault.at.min + (double) h->fault.at.max) / 2 + 1;
        struct stall_group *group = &e->groups[e->group_count - 1];
        group->count++;
        group->per_second += SECOND / mean_gap;
        e->per_second += SECOND / mean_gap;
    }
}

static const struct stall_group *draw_group(const struct everyday *e, struct rng *stream)
{
    const struct stall_group *group = e->groups, *last = group + e->group_count - 1;
    if (group == last)
        return group;
    double place = (double) (rng_next(stream) >> 11) / 0x1p53 * e->per_second;
    for (; group < last && place >= group->per_second; group++)
        place -= group->per_second;
    return group;
}

/* Returns the group of the next stall that can be long, and leaves the stream before its length.
 * Nearly all stalls are short, and computing their lengths would take most of the time. */
static const struct stall_group *skip_short_stalls(const struct everyday *e, struct stall_draws *d)
{
    struct stall_draws own = *d; /* so that it can stay in registers */
    const struct stall_group *found = NULL;
    while (found == NULL && own.count < own.count_max) {
        const struct stall_group *group = draw_group(e, &own.stream);
        const struct rng before = own.stream;
        own.count++;
        if (rng_next(&own.stream) <= group->tail_words) {
            own.stream = before;
            found = group;
        }
    }
    *d = own;
    return found;
}

sim_ns everyday_next_long_stall(const struct everyday *e, struct stall_draws *draws,
                                const struct stall_group **group)
{
    while ((*group = skip_short_stalls(e, draws)) != NULL) {
        const struct fault_spec *f = &e->sources[(*group)->first].fault;
        const sim_ns length = f->lengths != NULL
                                  ? distribution_draw(f->lengths, &draws->stream)
                                  : rng_between(&draws->stream, f->lasting.min, f->lasting.max);
        if (length > e->long_stall && !severity_is_failure(e->written, f, length))
            return length;
    }
    return 0;
}

/* The length that about RARE_STALLS stalls of the groups exceed in a day. */
static sim_ns rare_length(const struct everyday *e)
{
    struct stall_draws draws
        = {rng_stream(0, RNG_SWARM, rng_key("rare", sizeof "rare" - 1), 0),
           .count_max = (uint64_t) fmin(e->per_second * DAY_SECONDS, DAY_DRAWS_MAX)};
    const struct stall_group *group;
    sim_ns longest[RARE_STALLS + 1] = {0}; /* in ascending order */
    for (sim_ns length; (length = everyday_next_long_stall(e, &draws, &group)) > 0;) {
        for (unsigned i = 0; i <= RARE_STALLS && length > longest[i]; i++) {
            if (i > 0)
                longest[i - 1] = longest[i];
            longest[i] = length;
        }
    }
    return longest[0];
}

/* A node or a leader can have a far shorter deadline than the timeout. So a stall that is too rare
 * for the plain runs is long, too, unless only these give the upper end anyway. */
static void find_long_stalls(struct everyday *e)
{
    find_groups(e); /* of all stalls, because long_stall is still 0 */
    const sim_ns rare = everyday_has_other_causes(e) ? SIM_FOREVER : rare_length(e);
    e->long_stall = rare < e->long_delay ? rare : e->long_delay;
    find_groups(e);
}

bool everyday_is_one_time(const struct everyday *e, uint32_t source)
{
    const uint32_t entry = e->sources[source].entry;
    return entry >= e->first_fault_entry
           && !e->written->faults[entry - e->first_fault_entry].recurring;
}

bool everyday_boosts(const struct everyday *e, uint32_t source)
{
    return can_be_long(e, &e->sources[source]);
}

void everyday_open(struct everyday *e, const struct scenario *s)
{
    *e = (struct everyday){s, .timeout = times_failure_timeout(s)};
    const sim_ns share = e->timeout / LONG_DELAY_SHARES;
    e->long_delay = share < LONG_DELAY_MAX ? share : LONG_DELAY_MAX;
    e->sources
        = arena_array(&e->arena, (size_t) s->hiccup_count + s->fault_count + 1, sizeof *e->sources);
    e->lasting = arena_array(&e->arena, (size_t) s->fault_count + 1, sizeof *e->lasting);
    for (const struct hiccup_source *h = s->hiccups; e->source_count < s->hiccup_count; h++) {
        e->sources[e->source_count++] = *h;
        e->first_fault_entry = h->entry + 1;
        const double days = h->recording != NULL ? (double) h->recording->period / DAY : 0;
        if (days > e->recorded_days)
            e->recorded_days = days;
    }
    for (uint32_t i = 0; i < s->fault_count; i++)
        take_fault(e, i);
    find_long_stalls(e);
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

/* One round trip and one sync in a million take longer. */
static sim_ns longest_delay(const struct scenario *s)
{
    sim_ns latency = distribution_upper(&s->network.latency);
    for (uint32_t i = 0; i < s->link_count; i++) {
        const struct link_conditions *c = &s->links[i].conditions;
        if (c->has_latency && distribution_upper(&c->latency) > latency)
            latency = distribution_upper(&c->latency);
    }
    return sim_add(sim_times(latency, 2), scenario_disk_upper(s));
}

bool everyday_is_calm(const struct everyday *e)
{
    return e->source_count + e->lasting_count == 0 && !network_loses(e->written, 0)
           && longest_delay(e->written) <= e->long_delay;
}

bool everyday_has_other_causes(const struct everyday *e)
{
    const struct scenario *s = e->written;
    bool has_some = e->lasting_count > 0 || longest_delay(s) > e->long_delay;
    for (const struct hiccup_source *h = e->sources; h < e->sources + e->source_count; h++)
        has_some |= h->recording != NULL || severity_is_failure(s, &h->fault, h->fault.lasting.min);
    return has_some
           || network_loses(s, s->transport == TRANSPORT_TCP ? TCP_LOSS_HARMLESS
                                                             : DATAGRAM_LOSS_HARMLESS);
}

bool scenario_is_calm(const struct scenario *scenario)
{
    struct everyday e;
    everyday_open(&e, scenario);
    const bool is_calm = everyday_is_calm(&e);
    everyday_close(&e);
    return is_calm;
}

/* ---- One run --------------------------------------------------------------------------------- */

/* With lost datagrams, each write is one more heartbeat. A watchdog counts on frequent writes. */
static sim_ns write_interval(const struct everyday *e)
{
    const struct workload *load = &e->written->workload;
    const sim_ns thinned = e->timeout / WRITES_PER_TIMEOUT_MAX;
    const bool writes_matter = load->watchdog > 0 || scenario_loses_datagrams(e->written);
    const bool is_busy = load->interval > 0 && load->interval < thinned;
    return is_busy && !writes_matter && load->kind == WORKLOAD_OPERATIONS ? thinned
                                                                          : load->interval;
}

struct scenario *everyday_scenario(const struct everyday *e, uint64_t seed, sim_ns duration,
                                   const struct hiccup_source *sources, uint32_t source_count)
{
    struct scenario *s = scenario_borrowed(e->written, seed);
    sim_assert(s != NULL); /* without memory, the program has ended */
    s->duration = duration;
    s->settle = 0;
    s->expectation_count = 0;
    s->chaos = (struct chaos){0};
    s->faults = e->lasting;
    s->fault_count = e->lasting_count;
    s->hiccups = sources;
    s->hiccup_count = source_count;
    s->workload.interval = write_interval(e);
    return s;
}
