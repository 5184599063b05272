#include "analysis/runner/waiting.h"

#include "analysis/problems/problems.h"
#include "analysis/record/origins.h"
#include "sim/cluster/times.h"
#include "sim/observe/clients.h"

#define CALM_TIMEOUTS 3
#define LONG_CALM (10 * MINUTE)
#define WAIT_TIMEOUTS_MIN 100
#define WAIT_TIMEOUTS_MAX 1500
/* After a split vote, sentinels wait for six minutes, however short their timeout is. */
#define SERVICE_WAIT (25 * MINUTE)
/* With heavy loss, an election needs luck, and TCP repeats a packet only every two minutes. */
#define HEAVY_LOSS ((UINT64_C(1) << 32) / 10)
#define LUCK_WAIT (30 * MINUTE)
/* A real server can block in connect() for 127 s, once for each of two peers. */
#define SERVER_WAIT (5 * MINUTE)
/* If leaders can fall during their warm-up, many may fall before one has the luck to finish it. */
#define WARM_UP_TRIES 200
#define WARM_UP_TIMEOUTS_MAX 3000
#define LOOKS_PER_TIMEOUT 4
#define UNSTABLE_CHANGES 4u
#define FAULT_END_MAX (365 * DAY) /* a fault that ends later counts as one without an end */

static sim_ns later(sim_ns a, sim_ns b)
{
    return a > b ? a : b;
}

static bool has_writes(const struct scenario *s)
{
    return s->workload.interval > 0 && s->workload.kind == WORKLOAD_OPERATIONS;
}

/* A few failed writes on a lossy network do not disturb the calm, but a longer gap does. */
static sim_ns longest_gap(const struct waiting *w)
{
    const struct workload *load = &w->scenario->workload;
    return sim_add(sim_add(load->interval, load->timeout), w->timeout);
}

/* What the replacement of a hung leader takes besides the election. */
static sim_ns work_delay_of(const struct workload *load)
{
    const sim_ns kill = load->watchdog > 0 ? sim_add(load->watchdog, load->restart_after) : 0;
    return sim_add(kill, distribution_upper(&load->warm_up));
}

static sim_ns max_wait_of(const struct waiting *w)
{
    const struct scenario *s = w->scenario;
    const sim_ns least = sim_add(sim_times(w->timeout, WAIT_TIMEOUTS_MIN),
                                 has_writes(s) ? sim_times(longest_gap(w), 4) : 0);
    const sim_ns most
        = later(sim_times(w->timeout, WAIT_TIMEOUTS_MAX), s->services > 0 ? SERVICE_WAIT : 0);
    const sim_ns promised = s->algorithm->liveness_bound == NULL
                                ? 0
                                : s->algorithm->liveness_bound(s->config, s->nodes);
    const sim_ns elections = later(least, promised < most ? promised : most);
    return sim_add(sim_add(elections, sim_times(work_delay_of(&s->workload), 2)), w->calm);
}

static bool has_heavy_loss(const struct scenario *s)
{
    bool heavy = s->network.loss >= HEAVY_LOSS;
    for (uint32_t i = 0; i < s->link_count; i++)
        heavy |= s->links[i].conditions.loss >= HEAVY_LOSS;
    for (uint32_t i = 0; i < s->fault_count; i++)
        heavy |= (fault_kinds[s->faults[i].kind]->effects & FAULT_LOSES) != 0
                 && s->faults[i].arguments.rate >= HEAVY_LOSS;
    return heavy;
}

static sim_ns luck_of_warm_up(const struct scenario *s, sim_ns timeout)
{
    bool can_fall = s->workload.watchdog > 0;
    for (uint32_t i = 0; i < s->fault_count; i++)
        can_fall |= s->faults[i].while_leading;
    if (!can_fall || distribution_upper(&s->workload.warm_up) == 0)
        return 0;
    const sim_ns tries = sim_times(sim_add(work_delay_of(&s->workload), timeout), WARM_UP_TRIES);
    const sim_ns most = later(sim_times(timeout, WARM_UP_TIMEOUTS_MAX), LUCK_WAIT);
    return tries < most ? tries : most;
}

static sim_ns luck_of(const struct scenario *s)
{
    const struct plugin_origin *origin = plugin_origin_of(s);
    if (has_heavy_loss(s))
        return LUCK_WAIT;
    return origin != NULL && origin->is_server ? SERVER_WAIT : 0;
}

static void on_record(void *context, const struct world *world, const struct record *r)
{
    struct waiting *w = context;
    (void) world;
    if (r->kind == RECORD_OPERATION) {
        if (r->detail != OPERATION_ACCEPTED || clients_gave_up(w->scenario, r))
            return;
        if (r->at - w->written_at > longest_gap(w))
            w->calm_since = r->at;
        w->written_at = r->at;
        w->write_begun = r->value;
    } else if (r->kind != RECORD_LED || r->node < w->scenario->nodes) {
        w->calm_since = r->at;
    }
}

struct observer waiting_open(struct waiting *w, const struct scenario *scenario, sim_ns calm,
                             struct world_options *options)
{
    *w = (struct waiting){.scenario = scenario, .timeout = times_timeout(scenario)};
    w->calm = calm > 0 ? calm : CALM_TIMEOUTS * w->timeout;
    w->max_wait = max_wait_of(w);
    w->luck = later(luck_of(scenario), luck_of_warm_up(scenario, w->timeout));
    options->overtime = sim_add(FAULT_END_MAX + w->luck, sim_times(w->max_wait, 2));
    return (struct observer){w, INTEREST(OPERATION) | INTEREST(LED) | INTEREST(FAULT_BEGAN),
                             on_record, NULL};
}

sim_ns waiting_calm_after_run(const struct scenario *scenario)
{
    const sim_ns usual = CALM_TIMEOUTS * times_timeout(scenario);
    const sim_ns enough = later(scenario_end(scenario), LONG_CALM);
    return usual < enough ? usual : enough;
}

void waiting_reset(struct waiting *w)
{
    w->calm_since = w->usable_at = w->written_at = w->write_begun = 0;
    w->prognosis = PROGNOSIS_UNKNOWN;
}

static bool has_usable_leader(const struct waiting *w, const struct world *world)
{
    for (node_id id = 0; id < w->scenario->nodes; id++)
        if (world_serves(world, id) && world_is_usable(world, id))
            return true;
    return false;
}

bool waiting_goes_on(struct waiting *w, const struct world *world, sim_ns *until)
{
    const sim_ns now = *until, end = scenario_end(w->scenario), healed = world_faults_end(world);
    const sim_ns limit
        = sim_add(healed - end < FAULT_END_MAX ? later(healed, end) : end, w->max_wait);
    if (has_usable_leader(w, world))
        w->usable_at = now;
    else
        w->calm_since = now;
    const bool writes = has_writes(w->scenario);
    const bool has_served = (writes ? w->written_at : w->usable_at) > limit - w->max_wait / 2;
    const bool still_writes = now - w->written_at <= longest_gap(w);
    if ((writes ? w->write_begun : now) - w->calm_since >= w->calm && (!writes || still_writes))
        w->prognosis = PROGNOSIS_SERVES;
    else if (now >= sim_add(limit, has_served ? 0 : w->luck))
        w->prognosis = PROGNOSIS_STAYS_DOWN;
    *until = sim_add(now, w->timeout / LOOKS_PER_TIMEOUT + 1);
    return w->prognosis == PROGNOSIS_UNKNOWN;
}

/* A fault can take a while to bring the cluster down, so only the second half of the wait
 * counts. */
enum prognosis waiting_prognosis(const struct waiting *w, const struct run_record *record)
{
    if (w->prognosis == PROGNOSIS_STAYS_DOWN
        && problems_down_since(record) > record->result.ended_at - w->max_wait / 2)
        return PROGNOSIS_UNSTABLE;
    return w->prognosis;
}

/* Leaders have come and gone since the last fault began, and none has stayed for the calm. */
static bool is_unstable(const struct run_record *record)
{
    const struct run_result *r = &record->result;
    const sim_ns last_fault = r->fault_count > 0 ? r->faults[r->fault_count - 1].begin : 0;
    if (r->leadership_count < UNSTABLE_CHANGES
        || r->leaderships[r->leadership_count - UNSTABLE_CHANGES].begin < last_fault)
        return false;
    const sim_ns calm = CALM_TIMEOUTS * times_timeout(record->scenario);
    sim_ns next = r->ended_at;
    for (uint32_t i = r->leadership_count; i-- > 0 && r->leaderships[i].begin >= last_fault;) {
        if (next - r->leaderships[i].begin >= calm)
            return false;
        next = r->leaderships[i].begin;
    }
    return true;
}

bool waiting_is_needed(const struct run_record *record)
{
    return problems_end_in_outage(record) || is_unstable(record);
}
