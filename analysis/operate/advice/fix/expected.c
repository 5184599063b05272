#include "analysis/operate/advice/fix/expected.h"

#include "analysis/explain/cause.h"
#include "sim/cluster/times.h"

#define ENDS_PROCESS (FAULT_CRASHES | FAULT_SHUTS_DOWN)
#define ENDS_LEADERSHIP (ENDS_PROCESS | FAULT_SICKENS | FAULT_REMOVES)
#define FAILBACKS_MAX 2u   /* more are a recurring problem, which has a fix */
#define EARLIER_FAULTS 16u /* how many earlier faults are checked for an overlap */

static bool leads_at(const struct run_result *r, node_id node, sim_ns at)
{
    for (uint32_t i = leaderships_begun(r, at + 1); i-- > 0;)
        if (r->leaderships[i].node == node)
            return r->leaderships[i].end >= at;
    return false;
}

static bool hits_leader(const struct run_result *r, const struct fault_row *f)
{
    for (uint32_t k = 0; k < f->target_count; k++)
        if (leads_at(r, r->fault_targets[f->target_begin + k], f->begin))
            return true;
    return false;
}

/* A follower that deposes the leader when it returns does so after the fault. */
static bool costs_leader(const struct run_result *r, const struct fault_row *f)
{
    for (uint32_t i = 1; i < r->outage_count && r->outages[i].begin < f->end; i++)
        if (r->outages[i].begin >= f->begin)
            return true;
    for (uint32_t i = 1; i < r->leadership_count && r->leaderships[i].begin < f->end; i++)
        if (r->leaderships[i].begin >= f->begin)
            return true;
    return false;
}

static bool explains_a_change(const struct run_result *r, const struct fault_row *f,
                              sim_ns longest_timeout)
{
    const bool is_long = f->end - f->begin > longest_timeout || f->end >= r->ended_at;
    const uint32_t effects = fault_kinds[f->kind]->effects;
    const bool stops_leader = (effects & ENDS_LEADERSHIP) != 0 && hits_leader(r, f);
    return (effects & FAULT_HANDS_OVER) != 0 || stops_leader || (is_long && costs_leader(r, f));
}

uint32_t expected_leader_changes(const struct run_record *record, sim_ns longest_timeout)
{
    const struct run_result *r = &record->result;
    uint32_t faults = 0, takeovers = 0;
    for (uint32_t i = 0; i < r->fault_count; i++)
        faults += explains_a_change(r, &r->faults[i], longest_timeout);
    const uint32_t takeovers_max = 1 + (faults <= FAILBACKS_MAX ? faults : 0);
    for (uint32_t i = 0; i < r->election_count && takeovers < takeovers_max; i++)
        takeovers += r->elections[i].trigger == TRIGGER_TAKEOVER
                     && r->elections[i].outcome == ELECTION_WON;
    return faults + takeovers;
}

static bool is_restart(const struct run_result *r, const struct fault_row *f)
{
    const bool ends_process = (fault_kinds[f->kind]->effects & ENDS_PROCESS) != 0;
    return ends_process && f->target_count > 0 && f->end < r->ended_at;
}

static bool is_down_until(const struct run_result *r, sim_ns from, sim_ns until)
{
    for (uint32_t i = 1; i < r->outage_count; i++)
        if (r->outages[i].begin >= from && r->outages[i].begin < until
            && r->outages[i].end >= until)
            return true;
    return false;
}

struct restart_overlap restart_overlap_of(const struct run_record *record)
{
    const struct run_result *r = &record->result;
    const sim_ns failover = times_timeout(record->scenario);
    for (uint32_t i = 0; i < r->fault_count; i++) {
        const struct fault_row *later = &r->faults[i];
        for (uint32_t back = 1; back <= i && back <= EARLIER_FAULTS && is_restart(r, later);
             back++) {
            const struct fault_row *earlier = later - back;
            const sim_ns end = earlier->end < later->end ? earlier->end : later->end;
            if (is_restart(r, earlier) && end - later->begin > failover
                && is_down_until(r, later->begin, end))
                return (struct restart_overlap){r->fault_targets[earlier->target_begin],
                                                r->fault_targets[later->target_begin],
                                                later->begin};
        }
    }
    return (struct restart_overlap){0};
}
