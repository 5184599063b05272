/* Lists the periods without a usable leader and without writes. */

#include "analysis/explain/outage/explain.h"
#include "analysis/record/leaderships.h"
#include "analysis/record/work.h"
#include "analysis/runner/summary/own_words.h"
#include "sim/cluster/needs.h"

const char *const outage_kind_names[] = {"leader", "writes"};

uint32_t outage_total(const struct run_record *record)
{
    return record->result.outage_count + record->result.write_outage_count;
}

struct outage outage_of(const struct run_record *record, uint32_t number)
{
    const struct run_result *r = &record->result;
    sim_assert(number < outage_total(record));
    if (number < r->outage_count) {
        const struct outage_row *row = &r->outages[number];
        return (struct outage){number, OUTAGE_OF_LEADER, row->begin, row->end, row->open};
    }
    const struct write_outage *row = &r->write_outages[number - r->outage_count];
    return (struct outage){number, OUTAGE_OF_WRITES, row->begin, row->end,
                           r->clients->outage_is_open && number + 1 == outage_total(record)};
}

/* If services elect the leader, the members that it needs are not voters, but replicas. */
bool outage_can_be_refusal(const struct scenario *scenario)
{
    const struct algorithm_words *words = own_words(scenario);
    return needs_of(scenario).what == NEEDS_COUNT && words->voting_services != NULL
           && words->gave_up != NULL;
}

bool outage_is_resumption(const struct run_record *record, const struct election_row *row)
{
    const struct leadership_row *before = leadership_before(&record->result, row);
    return outage_can_be_refusal(record->scenario) && row->outcome == ELECTION_WON && before != NULL
           && before->node == row->winner && before->term == row->term
           && before->end_reason == LEADERSHIP_LOST_QUORUM;
}

/* If winners do not work, one outage has many elections, and only the first has its cause. A leader
 * can also yield to a node that has won shortly before. */
static const struct election_row *first_win_without_work(const struct run_result *result,
                                                         const struct outage *outage)
{
    const bool has_yielded = outage->kind == OUTAGE_OF_LEADER
                             && result->outages[outage->number].cause == OUTAGE_WARM_UP;
    for (struct work_delays walk = {result, .rest = {outage->begin, outage->end}};
         work_next_delay(&walk);) {
        const struct work_row *p = walk.period;
        for (uint32_t i = 0;
             i < result->election_count && (has_yielded || p->begin >= outage->begin); i++)
            if (result->elections[i].winner == p->node && result->elections[i].decided == p->begin)
                return &result->elections[i];
    }
    return NULL;
}

const struct election_row *outage_election(const struct run_result *result,
                                           const struct outage *outage)
{
    const struct election_row *found = first_win_without_work(result, outage);
    if (found != NULL)
        return found;
    for (uint32_t i = 0; i < result->election_count; i++) {
        const struct election_row *row = &result->elections[i];
        sim_ns last = row->decided == TIME_NONE ? row->started : row->decided;
        if (row->started <= outage->end && last >= outage->begin && last <= outage->end)
            found = row;
    }
    return found;
}

struct run_symptom outage_symptom(const struct run_record *record, const struct outage *outage)
{
    if (outage->kind == OUTAGE_OF_LEADER)
        return (struct run_symptom){RUN_SYMPTOM_NO_LEADER, outage->begin, outage->end,
                                    outage->begin, NULL};
    /* The first write that failed may have been under way when the fault began. */
    const struct scenario *s = record->scenario;
    sim_ns done
        = sim_add(outage->begin, sim_times(sim_add(usual_latency(s), scenario_disk_upper(s)), 4));
    return (struct run_symptom){RUN_SYMPTOM_NO_WRITES, outage->begin, outage->end,
                                done < outage->end ? done : outage->end, NULL};
}

uint32_t outage_behind_writes(const struct run_record *record, const struct outage *writes)
{
    const struct run_result *r = &record->result;
    for (uint32_t i = 1; i < r->outage_count; i++)
        if (r->outages[i].begin < writes->end && r->outages[i].end > writes->begin)
            return i;
    return 0;
}

uint32_t outage_first_fault(const struct history *h, const struct outage *outage)
{
    const struct record *r = history_loss(h, NODE_NONE, LOSS_KINDS, outage->begin);
    return r != NULL ? fault_behind(h, r) : NO_FAULT;
}

bool outage_has_win_before(const struct election_row *row, const struct outage *outage)
{
    while (row->number > 1)
        if ((--row)->outcome == ELECTION_WON)
            return row->decided > outage->begin;
    return false;
}
