#include "analysis/record/work.h"

const struct watchdog_row *work_kill_at(const struct run_result *r, node_id node, sim_ns at)
{
    for (uint32_t i = 0; i < r->watchdog_kill_count && r->watchdog_kills[i].at <= at; i++) {
        const struct watchdog_row *kill = &r->watchdog_kills[i];
        if (kill->at == at && (node == NODE_NONE || kill->node == node))
            return kill;
    }
    return NULL;
}

const char *work_kill_reason(const struct watchdog_row *kill)
{
    return kill->state == WORK_WARM_UP ? " during its warm-up"
           : kill->state == WORK_HANG  ? " while its work hung"
                                       : " when its writes did not succeed in time";
}

const struct work_row *work_period_at(const struct run_result *r, node_id node,
                                      enum work_state state, sim_ns at)
{
    const struct work_row *found = NULL;
    for (uint32_t i = 0; i < r->work_period_count && r->work_periods[i].begin <= at; i++) {
        const struct work_row *p = &r->work_periods[i];
        if (p->state == state && at <= p->end && (node == NODE_NONE || p->node == node))
            found = p;
    }
    return found;
}

bool work_has_warmed_up(const struct work_row *period)
{
    return period->state == WORK_WARM_UP && period->end_reason == WORK_END_ON_TIME;
}

/* The cluster does not wait for a stale leader, unless its work is what ends the outage. */
static sim_ns end_of_delay(const struct run_result *r, const struct work_row *p, sim_ns outage_end)
{
    sim_ns end = p->end < outage_end ? p->end : outage_end;
    if (p->end == outage_end && p->end_reason == WORK_END_ON_TIME)
        return end;
    for (uint32_t i = r->leadership_count; i-- > 0;) {
        const struct leadership_row *l = &r->leaderships[i];
        if (l->begin >= end)
            continue;
        if (l->node == p->node || l->end <= p->begin)
            break;
        end = l->begin;
    }
    return end;
}

bool work_next_delay(struct work_delays *walk)
{
    const struct run_result *r = walk->result;
    uint32_t i = walk->period == NULL ? 0 : (uint32_t) (walk->period - r->work_periods) + 1;
    for (; i < r->work_period_count && r->work_periods[i].begin < walk->rest.max; i++) {
        const struct work_row *p = &r->work_periods[i];
        if (p->state == WORK_WIND_DOWN || p->end <= walk->rest.min)
            continue;
        const struct sim_range time = {p->begin > walk->rest.min ? p->begin : walk->rest.min,
                                       end_of_delay(r, p, walk->rest.max)};
        if (time.max <= time.min)
            continue;
        walk->period = p;
        walk->time = time;
        walk->rest.min = time.max;
        return true;
    }
    return false;
}

sim_ns work_delay_in(const struct run_result *r, struct sim_range outage)
{
    sim_ns sum = 0;
    for (struct work_delays walk = {r, .rest = outage}; work_next_delay(&walk);)
        sum += walk.time.max - walk.time.min;
    return sum;
}
