/* Tells the elections that a fault makes necessary from those that settings could avoid. */
#include "analysis/adviser/result.h"

#include <math.h>

#include "analysis/rate/everyday.h"
#include "sim/cluster/times.h"
#include "sim/faults/fault.h"
#include "sim/faults/schedule/severity.h"

/* These end a leadership, however short they are. */
#define FATAL_EFFECTS                                                                              \
    (FAULT_CRASHES | FAULT_SHUTS_DOWN | FAULT_HANDS_OVER | FAULT_REMOVES | FAULT_ERASES)

/* NULL for a fault of `chaos`. */
static const struct fault_spec *spec_of(const struct scenario *s, const struct fault_row *f)
{
    const struct hiccup_source *stall = scenario_hiccup(s, f->spec);
    if (stall != NULL)
        return &stall->fault;
    return f->spec < s->fault_count ? &s->faults[f->spec] : NULL;
}

/* The usual length of an entry. A distribution or a recording stands for stalls, of which only a
 * few are long. */
static double length_of(const struct fault_spec *f)
{
    if (f->lengths != NULL)
        return 0;
    return f->has_for ? ((double) f->lasting.min + (double) f->lasting.max) / 2 : INFINITY;
}

bool fault_ends_within(const struct scenario *s, const struct fault_spec *f, double time)
{
    /* The end of the run also ends a fault. */
    const double rest = f->recurring ? INFINITY : (double) (s->duration - f->at.min);
    return fmin(length_of(f), rest) < time;
}

bool scenario_has_fault_within(const struct scenario *s, double time)
{
    for (uint32_t i = 0; i < s->fault_count; i++)
        if (fault_ends_within(s, &s->faults[i], time))
            return true;
    return s->hiccup_count + s->chaos.faults > 0;
}

bool faults_precede_leaders(const struct run_result *r)
{
    return r->fault_count > 0
           && (r->leadership_count == 0
               || r->leaderships[0].begin > r->faults[r->fault_count - 1].begin);
}

static bool is_lossy(const struct link_conditions *link)
{
    return link->has_burst || (link->has_loss && link->loss > 0);
}

bool scenario_loses_messages(const struct scenario *s)
{
    bool loses = is_lossy(&s->network);
    for (uint32_t i = 0; i < s->link_count; i++)
        loses |= is_lossy(&s->links[i].conditions);
    return loses;
}

static bool hits(const struct run_result *r, const struct fault_row *f, node_id id)
{
    for (uint32_t i = 0; i < f->target_count; i++)
        if (r->fault_targets[f->target_begin + i] == id)
            return true;
    return false;
}

static bool selects_only_services(const struct scenario *s, const struct selector *selector)
{
    for (uint32_t i = 0; i < selector->count; i++) {
        const struct selector_item item = selector->items[i];
        const bool is_service = item.kind == SELECTOR_NODE && item.index >= s->nodes;
        if (!is_service && item.kind != SELECTOR_STORE)
            return false;
    }
    return selector->count > 0;
}

/* For the members, a store on the other side of a partition has an outage, too. */
static bool hits_only_services(const struct run_record *record, const struct fault_row *f)
{
    const struct fault_spec *spec = spec_of(record->scenario, f);
    const struct groups *sides = spec != NULL ? &spec->arguments.groups : NULL;
    for (uint32_t i = 0; sides != NULL && sides->kind == GROUPS_LISTED && i < sides->count; i++)
        if (selects_only_services(record->scenario, &sides->listed[i]))
            return true;
    for (uint32_t i = 0; i < f->target_count; i++)
        if (record->result.fault_targets[f->target_begin + i] < record->scenario->nodes)
            return false;
    return f->target_count > 0;
}

static bool happens_once(const struct scenario *s, const struct fault_row *f)
{
    const struct fault_spec *spec = spec_of(s, f);
    return spec == NULL || (!spec->recurring && scenario_hiccup(s, f->spec) == NULL);
}

/* Aim: a long timeout does not excuse the outage of a defect, such as a link of n1 that stays
 * blocked. A fault that selects by role is a test instead. */
static bool is_broken_link(const struct fault_spec *f)
{
    const struct selector *from = f != NULL ? &f->arguments.from : NULL;
    return from != NULL && !f->has_for && from->count > 0 && from->items[0].kind == SELECTOR_NODE;
}

/* The latest fault of the leader that was not over; or else the latest of any node. */
static const struct fault_row *cause_of(const struct run_record *record,
                                        const struct election_row *e, sim_ns timeout)
{
    const struct run_result *r = &record->result;
    const sim_ns lost = e->vacant != TIME_NONE ? e->vacant : e->started;
    const struct fault_row *own = NULL, *other = NULL;
    for (const struct fault_row *f = r->faults; f < r->faults + r->fault_count && f->begin <= lost;
         f++) {
        if (f->miss != MISS_NONE || lost > sim_add(f->end, timeout))
            continue;
        if (hits(r, f, e->previous_leader))
            own = f;
        else
            other = f;
    }
    /* If the leader could still lead, only the store can have taken that away. */
    const bool was_healthy = e->trigger == TRIGGER_TIMEOUT || e->trigger == TRIGGER_TAKEOVER;
    if (own == NULL && other != NULL && was_healthy && !hits_only_services(record, other))
        return NULL;
    return own != NULL ? own : other;
}

static bool is_failure(const struct run_record *record, const struct fault_row *f,
                       const struct scenario *present)
{
    const struct fault_spec *spec = spec_of(record->scenario, f);
    return spec == NULL || severity_is_failure(present, spec, f->length);
}

bool election_is_left_to_rate(const struct scenario *s, const struct election_row *e)
{
    const bool was_away = e->trigger != TRIGGER_TIMEOUT || e->suspect.hits_leader;
    if (!was_away || e->suspect.length == 0 || !everyday_exists(s))
        return false;
    const struct fault_row row = {.spec = e->suspect.spec};
    const struct fault_spec *spec = spec_of(s, &row);
    return spec != NULL && severity_nature(spec) == NATURE_ABSENCE;
}

struct election_causes election_causes_of(const struct run_record *record,
                                          const struct scenario *present)
{
    const struct scenario *s = record->scenario;
    const struct run_result *r = &record->result;
    const sim_ns timeout = times_timeout(s);
    const sim_ns first_fault = r->fault_count > 0 ? r->faults[0].begin : SIM_FOREVER;
    struct election_causes all = {0};
    bool is_start = true;
    for (const struct election_row *e = r->elections; e < r->elections + r->election_count; e++) {
        if (e->outcome != ELECTION_WON || e->trigger == TRIGGER_STARTUP)
            continue;
        /* The start ends when the preferred member has taken over from whoever won first. */
        is_start &= e->trigger == TRIGGER_TAKEOVER && e->started < first_fault;
        if (is_start)
            continue;
        const struct fault_row *f = cause_of(record, e, timeout);
        const bool is_false = e->false_failover != FALSE_FAILOVER_NONE;
        if (f == NULL) {
            all.unforced += !is_false;
            continue;
        }
        const bool is_of_store = hits_only_services(record, f), is_single = happens_once(s, f);
        const bool is_fatal = (fault_kinds[f->kind]->effects & FATAL_EFFECTS) != 0;
        const bool is_test = is_single && !is_broken_link(spec_of(s, f));
        all.excused += is_test;
        all.repeated += !is_single && is_fatal && !is_of_store;
        const bool is_forced = is_failure(record, f, present);
        if (is_of_store && (is_single || is_forced))
            all.of_store++;
        else
            all.unforced += !is_false && !is_forced;
    }
    for (const struct fault_row *f = r->faults; f < r->faults + r->fault_count; f++)
        if (hits_only_services(record, f) && happens_once(s, f) && f->end < r->ended_at)
            all.store_outage += (double) (f->end - f->begin) / 1e9;
    return all;
}
