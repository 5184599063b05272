#include "analysis/runner/waiting.h"

#include "analysis/problems/problems.h"
#include "analysis/record/labels.h"
#include "analysis/record/origins.h"
#include "analysis/runner/quorum.h"
#include "sim/cluster/times.h"
#include "sim/engine/run_end.h"
#include "sim/observe/clients.h"
#include "sim/observe/metric_traits.h"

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
/* Votes can be split in hundreds of rounds before one candidate is lucky. */
#define ROUNDS_TIMEOUTS 1500
#define ROUND_GAP_TIMEOUTS 10
#define CHEAP_WORK 200000u /* messages and writes after the scenario's end */
#define LOOKS_PER_TIMEOUT 4
#define UNSTABLE_CHANGES 4u
#define FAULT_END_MAX (365 * DAY) /* a fault that ends later counts as one without an end */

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
        = sim_max(sim_times(w->timeout, WAIT_TIMEOUTS_MAX), s->services > 0 ? SERVICE_WAIT : 0);
    const sim_ns bound = s->algorithm->liveness_bound == NULL ? 0 : scenario_liveness_bound(s);
    const sim_ns elections = sim_max(least, bound < most ? bound : most);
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
    const sim_ns most = sim_max(sim_times(timeout, WARM_UP_TIMEOUTS_MAX), LUCK_WAIT);
    return tries < most ? tries : most;
}

static sim_ns luck_of(const struct scenario *s)
{
    const struct plugin_origin *origin = plugin_origin_of(s);
    if (has_heavy_loss(s))
        return LUCK_WAIT;
    return origin != NULL && origin->is_server ? SERVER_WAIT : 0;
}

static void on_record(void *context, const struct world *, const struct record *r)
{
    struct waiting *w = context;
    if (r->kind == RECORD_CAMPAIGNED) {
        w->campaigned_at = r->at;
    } else if (r->kind == RECORD_OPERATION) {
        w->writes++;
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
    *w = (struct waiting){
        .scenario = scenario, .end = scenario_end(scenario), .timeout = times_timeout(scenario)};
    w->calm = calm > 0 ? calm : CALM_TIMEOUTS * w->timeout;
    w->max_wait = max_wait_of(w);
    w->luck = sim_max(luck_of(scenario), luck_of_warm_up(scenario, w->timeout));
    options->overtime = sim_add(FAULT_END_MAX + w->luck, sim_times(w->max_wait, 2));
    const uint64_t interest
        = INTEREST(OPERATION) | INTEREST(LED) | INTEREST(FAULT_BEGAN) | INTEREST(CAMPAIGNED);
    return (struct observer){w, interest, on_record, NULL};
}

sim_ns waiting_calm_after_run(const struct scenario *scenario)
{
    const sim_ns usual = CALM_TIMEOUTS * times_timeout(scenario);
    const sim_ns enough = sim_max(scenario_end(scenario), LONG_CALM);
    return usual < enough ? usual : enough;
}

void waiting_reset(struct waiting *w)
{
    w->calm_since = w->usable_at = w->written_at = w->write_begun = 0;
    w->campaigned_at = w->served_again = 0;
    w->writes = w->work_at_end = 0;
    w->prognosis = PROGNOSIS_UNKNOWN;
}

static bool has_usable_leader(const struct waiting *w, const struct world *world)
{
    for (node_id id = 0; id < w->scenario->nodes; id++)
        if (world_serves(world, id) && world_is_usable(world, id))
            return true;
    return false;
}

static uint64_t work_of(const struct waiting *w, const struct world *world)
{
    return w->writes + world_message_count(world);
}

/* Whether something is under way that can still end the outage, and is cheap to wait for. `waited`
 * counts from the end of the scenario and its faults. The events of a user's code can be slow. */
static bool has_hope(const struct waiting *w, const struct world *world, sim_ns now, sim_ns waited)
{
    const struct scenario *s = w->scenario;
    const bool is_cheap = plugin_origin_of(s) == NULL && s->nodes + s->services <= QUORUM_NODES_MAX
                          && work_of(w, world) - w->work_at_end < CHEAP_WORK;
    /* An idle connection is tested after one keep-alive, and closed after another. */
    const bool may_disconnect = s->transport == TRANSPORT_TCP
                                && waited < sim_add(sim_times(s->keep_alive, 2), w->max_wait / 2);
    const bool is_electing = now - w->campaigned_at <= sim_times(w->timeout, ROUND_GAP_TIMEOUTS)
                             && waited < sim_times(w->timeout, ROUNDS_TIMEOUTS);
    return is_cheap && (may_disconnect || is_electing) && quorum_loss_now(world).nodes == NULL;
}

/* `begin`: the end of the scenario and its faults. A cluster that serves again only late gets the
 * time to become calm. */
static bool is_over(const struct waiting *w, const struct world *world, sim_ns now, sim_ns begin)
{
    const sim_ns limit = sim_add(begin, w->max_wait);
    if (w->served_again > 0)
        return now >= sim_max(limit, sim_add(w->served_again, w->max_wait / 4));
    return now >= sim_add(limit, w->luck) && !has_hope(w, world, now, now - begin);
}

bool waiting_goes_on(struct waiting *w, const struct world *world, sim_ns *until)
{
    const sim_ns now = *until, end = w->end, healed = world_faults_end(world);
    const sim_ns begin = healed - end < FAULT_END_MAX ? sim_max(healed, end) : end;
    if (now == end)
        w->work_at_end = work_of(w, world);
    if (has_usable_leader(w, world))
        w->usable_at = now;
    else
        w->calm_since = now;
    const bool writes = has_writes(w->scenario);
    /* The writes of a stale leader can succeed, too. */
    const bool lacks_writes = writes && w->written_at < w->usable_at;
    const sim_ns served_at = lacks_writes ? w->written_at : w->usable_at;
    if (served_at <= sim_add(begin, w->max_wait / 2))
        w->served_again = 0; /* `begin` can grow during the wait */
    else if (w->served_again == 0)
        w->served_again = now;
    const sim_ns stalled_since = world_stalled_write_since(world);
    const bool is_stalled = stalled_since != TIME_NONE && stalled_since > w->write_begun;
    const bool still_writes = now - w->written_at <= longest_gap(w) && !is_stalled;
    if ((writes ? w->write_begun : now) - w->calm_since >= w->calm && (!writes || still_writes))
        w->prognosis = PROGNOSIS_SERVES;
    else if (is_over(w, world, now, begin))
        w->prognosis = PROGNOSIS_STAYS_DOWN;
    *until = sim_add(now, w->timeout / LOOKS_PER_TIMEOUT + 1);
    return w->prognosis == PROGNOSIS_UNKNOWN;
}

void waiting_end(const struct waiting *w, struct world *world)
{
    /* A write that has outlasted the wait, or that later ones have overtaken, gets no answer. */
    const sim_ns before = w->prognosis == PROGNOSIS_SERVES ? w->write_begun : w->end;
    if (world_stalled_write_since(world) != TIME_NONE)
        world_fail_waiting_writes(world, (struct sim_range){0, before});
    world_end_now(world);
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

/* The last leaders have all come since the last fault began, and none of them has stayed for the
 * calm. An earlier one may have: a storm can begin long after its fault. */
static bool is_unstable(const struct run_record *record)
{
    const struct run_result *r = &record->result;
    const sim_ns last_fault = r->fault_count > 0 ? r->faults[r->fault_count - 1].begin : 0;
    if (r->leadership_count < UNSTABLE_CHANGES
        || r->leaderships[r->leadership_count - UNSTABLE_CHANGES].begin < last_fault)
        return false;
    const sim_ns calm = CALM_TIMEOUTS * times_timeout(record->scenario);
    sim_ns next = r->ended_at;
    for (uint32_t i = r->leadership_count; i-- > r->leadership_count - UNSTABLE_CHANGES;) {
        if (next - r->leaderships[i].begin >= calm)
            return false;
        next = r->leaderships[i].begin;
    }
    return true;
}

bool waiting_is_needed(const struct run_record *record)
{
    return problems_end_in_outage(record) || record->is_extended || is_unstable(record);
}

void waiting_set_metric(struct run_record *record)
{
    const struct run_result *r = &record->result;
    if (r->status != WORLD_ENDED)
        return;
    const struct problems problems = problems_of(record, 0);
    const bool is_down = problems_have(&problems, PROBLEM_STAYS_DOWN);
    if (is_down || record->prognosis != PROGNOSIS_UNKNOWN || !waiting_is_needed(record))
        *(struct metric_value *) (uintptr_t) metric_of_run(r, "stays_down")
            = (struct metric_value){.defined = true, .lo = is_down, .hi = is_down};
}

bool waiting_decides(const struct expression *expression)
{
    for (const struct metric_info *m = metric_infos; m < metric_infos + metric_count(); m++)
        if (metric_has_flag(m, METRIC_IS_PROGNOSIS) && expression_has_metric(expression, m->name))
            return true;
    return false;
}
