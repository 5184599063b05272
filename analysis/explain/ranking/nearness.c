#include "analysis/explain/ranking/nearness.h"

#include "analysis/explain/history/faults.h"
#include "analysis/explain/outage/explain.h"
#include "analysis/record/origins.h"
#include "analysis/record/time_scale.h"

/* Follows the faults of one entry in the order of time. */
struct fault_cursor {
    const struct run_record *record;
    const struct ranked_entry *entry;
    uint32_t next;
    sim_ns until; /* the faults before `next` have an influence until then; or TIME_NONE */
};

bool ranked_entry_has(const struct ranked_entry *entry, const struct run_record *record,
                      uint32_t fault)
{
    return fault != NO_FAULT && record->result.faults[fault].miss == MISS_NONE
           && fault_entry(record->scenario, record->result.faults[fault].spec) == entry->spec;
}

static sim_ns overlap_of(struct sim_range a, struct sim_range b)
{
    const sim_ns from = a.min > b.min ? a.min : b.min, to = a.max < b.max ? a.max : b.max;
    return to > from ? to - from : 0;
}

struct sim_range influence_of(const struct run_record *record, uint32_t fault)
{
    const struct fault_row *f = &record->result.faults[fault];
    const uint32_t lasting = FAULT_ADDS | FAULT_PROMOTES | FAULT_REMOVES;
    const sim_ns end = (fault_kinds[f->kind]->effects & lasting) != 0
                           ? SIM_FOREVER
                           : fault_end(&record->result, fault);
    return (struct sim_range){f->begin, sim_add(end, time_scale_reach(record->scenario))};
}

sim_ns ranked_entry_overlap(const struct ranked_entry *entry, const struct run_record *record,
                            struct sim_range period)
{
    const struct run_result *r = &record->result;
    sim_ns sum = 0;
    for (uint32_t i = 0; i < r->fault_count && r->faults[i].begin < period.max; i++) {
        if (!ranked_entry_has(entry, record, i))
            continue;
        const struct sim_range influence = influence_of(record, i);
        sum += overlap_of(influence, period);
        period.min = influence.max > period.min ? influence.max : period.min; /* count it once */
    }
    return sum;
}

sim_ns downtime_within(struct outage_cursor *c, struct sim_range period)
{
    sim_ns sum = 0;
    while (c->next < c->end && outage_of(c->record, c->next).end <= period.min)
        c->next++;
    for (uint32_t i = c->next; i < c->end && outage_of(c->record, i).begin < period.max; i++) {
        const struct outage o = outage_of(c->record, i);
        sum = sim_add(sum, overlap_of(period, (struct sim_range){o.begin, o.end}));
    }
    return sum;
}

bool entry_has_harmless_stalls(const struct run_record *record, uint32_t spec)
{
    return record->result.harmless.time > 0 && scenario_hiccup(record->scenario, spec) != NULL
           && fault_entry(record->scenario, spec) == spec;
}

/* Successive periods must not end earlier. A wiped disk or a moved clock has an effect for good. */
static bool is_near(struct fault_cursor *c, sim_ns begin, sim_ns end)
{
    const struct run_result *r = &c->record->result;
    for (; c->next < r->fault_count && r->faults[c->next].begin <= end; c->next++) {
        if (!ranked_entry_has(c->entry, c->record, c->next))
            continue;
        const sim_ns until = fault_does(r, c->next, FAULT_ADJUSTS | FAULT_ERASES)
                                 ? SIM_FOREVER
                                 : influence_of(c->record, c->next).max;
        c->until = until > c->until ? until : c->until;
    }
    return c->until >= begin;
}

/* Of the outages with the numbers from `first` to before `end`. */
static sim_ns downtime_near(struct fault_cursor c, uint32_t first, uint32_t end)
{
    sim_ns sum = 0;
    for (uint32_t i = first; i < end; i++) {
        const struct outage o = outage_of(c.record, i);
        sum += is_near(&c, o.begin, o.end) ? o.end - o.begin : 0;
    }
    return sum;
}

struct cost nearness_of(const struct run_record *record, const struct ranked_entry *entry,
                        const struct ranking *ranking)
{
    const struct run_result *r = &record->result;
    if (entry_has_harmless_stalls(record, entry->spec))
        return ranking->whole; /* their times are unknown */
    const struct fault_cursor start = {record, entry, .until = TIME_NONE};
    const sim_ns of_leader = downtime_near(start, ranking->includes_start ? 0 : 1, r->outage_count);
    const sim_ns of_writes = downtime_near(start, r->outage_count, outage_total(record));
    struct cost near = {.of[MEASURE_DOWNTIME] = of_leader > of_writes ? of_leader : of_writes};

    struct fault_cursor c = start;
    for (const struct storm_row *s = r->storms; s < r->storms + r->storm_count; s++)
        near.of[MEASURE_STORM_ROUNDS] += is_near(&c, s->begin, s->end) ? s->rounds : 0;
    c = start;
    for (uint32_t i = 0; i < r->election_count; i++) {
        const struct election_row *row = &r->elections[i];
        if (!is_near(&c, election_begin(row), row->started))
            continue;
        near.of[MEASURE_ELECTIONS] += election_counts(r, i, false);
        near.of[MEASURE_FALSE_FAILOVERS] += row->false_failover != FALSE_FAILOVER_NONE;
        near.of[MEASURE_MARKED_FALSE_FAILOVERS] += row->false_failover == FALSE_FAILOVER_UNASKED;
    }
    return near;
}
