#include "analysis/record/fault_links.h"

#include "analysis/record/fault_target.h"
#include "analysis/record/work.h"

#define CUTS (FAULT_CUTS | FAULT_HOLDS | FAULT_LOSES | FAULT_DELAYS | FAULT_DEFERS)
#define AT_ONCE (20 * MILLISECOND)
#define LOOKED_BACK_MAX 256u /* rows; more would take quadratic time in a long run */

/* The moment in which a leader was lost, and the effects of the faults that can explain it. */
struct loss {
    sim_ns at;
    uint32_t effects;
    node_id leader; /* or NODE_NONE */
};

static uint32_t effects_behind(enum outage_cause cause)
{
    static const uint32_t effects[] = {
        [OUTAGE_CRASH] = FAULT_CRASHES,
        [OUTAGE_STOP] = FAULT_SHUTS_DOWN,
        [OUTAGE_PAUSE] = FAULT_PAUSES,
        [OUTAGE_PARTITION] = CUTS,
        [OUTAGE_TRANSFER] = FAULT_HANDS_OVER | FAULT_SHUTS_DOWN,
        [OUTAGE_STORE] = FAULT_CRASHES | FAULT_SHUTS_DOWN | FAULT_PAUSES,
        [OUTAGE_UNHEALTHY] = FAULT_SICKENS,
        [OUTAGE_HANG] = FAULT_HANGS,
        [OUTAGE_DISK_STALL] = FAULT_STALLS,
    };
    return (size_t) cause < sizeof effects / sizeof *effects ? effects[cause] : 0;
}

static bool names(const struct run_result *r, const struct fault_row *f, node_id node)
{
    const node_id *targets = fault_target_nodes(r, f);
    for (uint32_t i = 0; node != NODE_NONE && i < f->target_count; i++)
        if (targets[i] == node)
            return true;
    return false;
}

static uint32_t faults_until(const struct run_result *r, sim_ns at)
{
    uint32_t first = 0, after = r->fault_count;
    while (first < after) {
        const uint32_t middle = first + (after - first) / 2;
        if (r->faults[middle].begin <= at)
            first = middle + 1;
        else
            after = middle;
    }
    return first;
}

/* A shutdown and a handover take a moment, and a health check must fail first. */
static bool works_later(const struct run_record *record, const struct fault_row *f, struct loss l)
{
    const uint32_t effects = fault_kinds[f->kind]->effects & l.effects;
    const struct scenario *s = record->scenario;
    const sim_ns moment
        = s->algorithm->patience != NULL ? s->algorithm->patience(s->config, s->nodes) : SECOND;
    if ((effects & FAULT_HANDS_OVER) != 0)
        return l.at - f->begin <= moment;
    return (effects & (FAULT_SHUTS_DOWN | FAULT_SICKENS)) != 0
           && (l.at <= f->end || l.at - f->begin <= moment) && names(&record->result, f, l.leader);
}

/* The watchdog's kill that was this loss; or NULL. */
static const struct watchdog_row *kill_behind(const struct run_result *r, struct loss l)
{
    uint32_t first = 0, after = r->watchdog_kill_count;
    while (first < after) {
        const uint32_t middle = first + (after - first) / 2;
        if (r->watchdog_kills[middle].at < l.at)
            first = middle + 1;
        else
            after = middle;
    }
    for (; first < r->watchdog_kill_count && r->watchdog_kills[first].at == l.at; first++)
        if (r->watchdog_kills[first].node == l.leader)
            return &r->watchdog_kills[first];
    return NULL;
}

/* Of the faults that began in the very moment, one that names the leader comes first. */
static uint32_t fault_behind(const struct run_record *record, struct loss l)
{
    const struct run_result *r = &record->result;
    const struct watchdog_row *killed = kill_behind(r, l);
    const struct fault_row *hang = killed != NULL ? result_fault(r, killed->fault) : NULL;
    if (hang != NULL)
        return (uint32_t) (hang - r->faults) + 1;
    const uint32_t count = l.effects == 0 ? 0 : faults_until(r, l.at);
    uint32_t at_once = 0;
    for (uint32_t number = count; number > 0 && count - number < LOOKED_BACK_MAX; number--) {
        const struct fault_row *f = &r->faults[number - 1];
        if (f->miss != MISS_NONE || (fault_kinds[f->kind]->effects & l.effects) == 0)
            continue;
        if (f->begin < l.at && at_once != 0)
            break;
        if (f->begin == l.at ? names(r, f, l.leader) : works_later(record, f, l))
            return number;
        if (f->begin == l.at && at_once == 0)
            at_once = number;
    }
    return at_once;
}

/* Without votes, several nodes can take one vacant place within a moment. */
static bool takes_same_place(const struct election_row *e, const struct election_row *before)
{
    const bool same_news = e->trigger == before->trigger
                           || (e->trigger == TRIGGER_TRANSFER && before->trigger == TRIGGER_STOP);
    return e->lost == TIME_NONE && same_news && before->outcome == ELECTION_WON
           && e->started - before->decided <= AT_ONCE;
}

uint32_t link_election_to_fault(const struct run_record *record, uint32_t election)
{
    const struct election_row *e = &record->result.elections[election];
    if (record->causes != NULL)
        return record->cause_faults[election] == UINT32_MAX ? 0
                                                            : record->cause_faults[election] + 1;
    for (uint32_t i = 0; i < election && i < LOOKED_BACK_MAX && takes_same_place(e, e - 1); i++)
        e--;
    /* Triggers and the causes of outages begin with the same words. */
    const uint32_t effects
        = e->trigger <= TRIGGER_TAKEOVER ? effects_behind((enum outage_cause) e->trigger) : 0;
    const sim_ns at = e->lost != TIME_NONE ? e->lost : e->started;
    return fault_behind(record, (struct loss){at, effects, e->previous_leader});
}

static node_id leader_before(const struct run_result *r, sim_ns at)
{
    uint32_t first = 0, after = r->leadership_count;
    while (first < after) {
        const uint32_t middle = first + (after - first) / 2;
        if (r->leaderships[middle].begin < at)
            first = middle + 1;
        else
            after = middle;
    }
    return first == 0 ? NODE_NONE : r->leaderships[first - 1].node;
}

uint32_t link_outage_to_fault(const struct run_record *record, uint32_t outage)
{
    const struct run_result *r = &record->result;
    const struct outage_row *o = &r->outages[outage];
    if (record->causes != NULL) {
        const uint32_t fault = record->cause_faults[r->election_count + outage];
        return fault == UINT32_MAX ? 0 : fault + 1;
    }
    return fault_behind(
        record, (struct loss){o->begin, effects_behind(o->cause), leader_before(r, o->begin)});
}

static bool follows_watchdog_kill(const struct run_result *r, const struct election_row *e)
{
    for (uint32_t i = r->leadership_count; r->watchdog_kill_count > 0 && i-- > 0;) {
        const struct leadership_row *l = &r->leaderships[i];
        if (l->node == e->previous_leader && l->begin < e->started)
            return l->end <= e->started && work_kill_at(r, l->node, l->end) != NULL;
    }
    return false;
}

const char *link_trigger_name(const struct run_record *record, const struct election_row *e)
{
    const struct run_result *r = &record->result;
    const char *stored = election_trigger_names[e->trigger];
    if (e->trigger == TRIGGER_CRASH && follows_watchdog_kill(r, e))
        return "watchdog";
    if (e->trigger != TRIGGER_PARTITION)
        return stored;
    const uint32_t fault = link_election_to_fault(record, (uint32_t) (e - r->elections));
    const struct fault_kind *kind = fault == 0 ? NULL : fault_kinds[r->faults[fault - 1].kind];
    if (kind != NULL && (kind->effects & CUTS) != 0)
        return (kind->effects & FAULT_CUTS) != 0 ? stored : kind->name;
    return scenario_has_effect(record->scenario, FAULT_CUTS) ? stored : "unreachable";
}
