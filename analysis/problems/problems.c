#include "analysis/problems/problems.h"

#include <math.h>

#include "analysis/record/origins.h"
#include "scenarios/language/warnings/intervals.h"
#include "sim/cluster/needs.h"
#include "sim/faults/fault.h"

#define MANY_CHANGES 4u

#define KEY(name, key, meaning) key,
#define MEANING(name, key, meaning) meaning,
const char *const problem_kind_keys[] = {PROBLEM_KINDS(KEY)}, *const problem_kind_meanings[]
                                                              = {PROBLEM_KINDS(MEANING)};

struct period {
    sim_ns begin, end;
    bool open; /* the run ended first */
};

static double seconds(sim_ns time)
{
    return (double) time / 1e9;
}

double problem_worst_length(const struct problem *h)
{
    return fmax(h->longest, h->remaining);
}

static void add_incident(struct problem *h, sim_ns at, double length, bool open)
{
    if (h->count++ == 0 || length > problem_worst_length(h))
        h->at = at;
    h->runs = 1;
    h->seconds += length;
    h->unfinished += open;
    if (open)
        h->remaining = length;
    else
        h->longest = fmax(h->longest, length);
}

/* Adds the part of a period from `from` on. */
static void add_period(struct problem *h, struct period p, sim_ns from)
{
    const sim_ns begin = sim_max(p.begin, from);
    if (p.end > begin || p.open)
        add_incident(h, begin, seconds(sim_max(p.end - begin, 0)), p.open);
}

/* ---- Outages --------------------------------------------------------------------------------- */

/* Write outages begin only after a first success, so such a run has none. */
static bool never_wrote(const struct run_record *record)
{
    const struct run_result *r = &record->result;
    const struct workload *load = &record->scenario->workload;
    return r->clients->operations > 0 && r->clients->accepted == 0
           && r->ended_at - r->outages[0].end > sim_add(load->interval, load->timeout);
}

bool problems_end_in_outage(const struct run_record *record)
{
    const struct run_result *r = &record->result;
    return r->outages[r->outage_count - 1].open || r->clients->outage_is_open
           || never_wrote(record);
}

/* Walks through the outages after the start and the write outages, in the order of their begins. */
struct walk {
    const struct run_result *result;
    uint32_t outage, write_outage;
};

static bool next_period(struct walk *w, struct period *p)
{
    const struct run_result *r = w->result;
    const bool has_outage = w->outage < r->outage_count;
    const bool has_write_outage = w->write_outage < r->write_outage_count;
    if (has_outage
        && (!has_write_outage
            || r->outages[w->outage].begin < r->write_outages[w->write_outage].begin)) {
        const struct outage_row *row = &r->outages[w->outage++];
        *p = (struct period){row->begin, row->end, row->open};
    } else if (has_write_outage) {
        const struct write_outage *row = &r->write_outages[w->write_outage++];
        *p = (struct period){row->begin, row->end,
                             r->clients->outage_is_open
                                 && w->write_outage == r->write_outage_count};
    }
    return has_outage || has_write_outage;
}

typedef void period_taker(void *context, struct period period);

/* Outages and write outages that overlap are one outage. Passes all but the last to `take`, and
 * returns the last. A period can be empty. */
static struct period merge_outages(const struct run_record *record, period_taker *take,
                                   void *context)
{
    const struct run_result *r = &record->result;
    if (r->outages[0].open)
        return (struct period){0, r->ended_at, true};
    if (never_wrote(record))
        return (struct period){r->outages[0].end, r->ended_at, true};
    struct walk walk = {r, .outage = 1};
    struct period last = {0}, next;
    while (next_period(&walk, &next)) {
        next.begin = sim_max(next.begin, r->outages[0].end);
        if (next.begin > last.end) {
            take(context, last);
            last = next;
        } else {
            last.end = sim_max(last.end, next.end);
            last.open |= next.open;
        }
    }
    return last;
}

struct adding {
    struct problem *problem;
    sim_ns from;
};

static void add_outage(void *context, struct period period)
{
    const struct adding *a = context;
    add_period(a->problem, period, a->from);
}

/* Adds all but the last outage, and returns it. */
static struct period add_outages(struct problem *h, const struct run_record *record, sim_ns from)
{
    return merge_outages(record, add_outage, &(struct adding){h, from});
}

static bool is_fault_of_leader(enum outage_cause cause)
{
    const unsigned faults = 1u << OUTAGE_CRASH | 1u << OUTAGE_STOP | 1u << OUTAGE_PAUSE
                            | 1u << OUTAGE_PARTITION | 1u << OUTAGE_TRANSFER
                            | 1u << OUTAGE_UNHEALTHY | 1u << OUTAGE_MEMBERS | 1u << OUTAGE_HANG
                            | 1u << OUTAGE_DISK_STALL;
    return (faults >> cause & 1) != 0;
}

struct failover_search {
    const struct outage_row *next, *end;
    sim_ns longest;
};

static void note_failover(void *context, struct period period)
{
    struct failover_search *s = context;
    for (; s->next < s->end && s->next->begin <= period.end; s->next++)
        if (is_fault_of_leader(s->next->cause))
            s->longest = sim_max(s->longest, period.end - period.begin);
}

double problems_longest_failover(const struct run_record *record)
{
    const struct run_result *r = &record->result;
    struct failover_search s = {r->outages + 1, r->outages + r->outage_count, 0};
    note_failover(&s, merge_outages(record, note_failover, &s));
    return seconds(s.longest);
}

sim_ns problems_down_since(const struct run_record *record)
{
    const struct period last = add_outages(&(struct problem){0}, record, 0);
    return last.open ? last.begin : SIM_FOREVER;
}

struct recovery_search {
    sim_ns at, end;
};

static void note_recovery(void *context, struct period period)
{
    struct recovery_search *s = context;
    if (!period.open && period.begin <= s->at && s->at < period.end)
        s->end = period.end;
}

sim_ns problems_recovery(const struct run_record *record, sim_ns at)
{
    const struct outage_row *start = &record->result.outages[0];
    struct recovery_search s = {at, TIME_NONE};
    note_recovery(&s, (struct period){0, start->end, start->open});
    note_recovery(&s, merge_outages(record, note_recovery, &s));
    return s.end;
}

/* The short outages of stalls that the cluster tolerated have no rows, and no times. */
static void add_stalls(struct problem *h, const struct harmless_hiccups *stalls)
{
    if (stalls->time == 0)
        return;
    h->runs = 1;
    h->seconds += seconds(stalls->time);
    h->longest = fmax(h->longest, seconds(sim_max(stalls->outage_max, stalls->write_outage_max)));
}

/* A run that is too short to show the storm has only its outages. A run that has waited itself
 * shows all that its prognosis rests on. */
static bool shows_instability(const struct problems *problems, const struct run_record *record)
{
    return record->prognosis == PROGNOSIS_UNSTABLE
           && (problems_have_many_changes(problems)
               || (record->result.ended_at > scenario_end(record->scenario)
                   && !record->is_extended));
}

/* Needs the leader changes. */
static void find_outages(struct problems *problems, const struct run_record *record, sim_ns from)
{
    const struct run_result *r = &record->result;
    const bool down = record->prognosis == PROGNOSIS_STAYS_DOWN;
    const struct period last = add_outages(&problems->of[PROBLEM_OUTAGE], record, from);
    const bool start_takes_all = from >= r->ended_at;
    if (down && last.open)
        add_period(&problems->of[PROBLEM_STAYS_DOWN], last, start_takes_all ? 0 : from);
    else
        add_period(&problems->of[PROBLEM_OUTAGE], last, from);
    struct problem *outage = &problems->of[PROBLEM_OUTAGE];
    outage->with_quorum = outage->unfinished > 0 && record->final_quorum == QUORUM_PRESENT;
    outage->without_quorum = outage->unfinished > 0 && record->final_quorum == QUORUM_LOST;
    outage->whole = outage->unfinished > 0 ? seconds(record->longer.last_outage) : 0;
    problems->unstable_runs = shows_instability(problems, record) || (down && !last.open);
    if (problems->unstable_runs > 0)
        add_incident(&problems->of[PROBLEM_STAYS_DOWN], r->ended_at, 0, true);
    if (from == 0)
        add_stalls(&problems->of[PROBLEM_OUTAGE], &r->harmless);
    problems->down = problems->unstable_runs > 0 || !last.open ? DOWN_UNSTABLE
                     : r->outages[0].open                      ? DOWN_NEVER_LED
                     : r->outages[r->outage_count - 1].open    ? DOWN_NO_LEADER
                                                               : DOWN_NO_WRITES;
}

static void find_unreadable(struct problems *problems, const struct run_result *r)
{
    if (r->client.read_back != READ_BACK_UNREADABLE)
        return;
    if (!problems_have(problems, PROBLEM_STAYS_DOWN) || problems->unstable_runs > 0) {
        problems->of[PROBLEM_STAYS_DOWN] = (struct problem){0};
        add_period(&problems->of[PROBLEM_STAYS_DOWN],
                   (struct period){r->client.asked_at, r->ended_at, true}, 0);
    }
    problems->unstable_runs = 0;
    problems->down = DOWN_UNREADABLE;
}

/* ---- The other problems ---------------------------------------------------------------------- */

/* Whether the process was dead or paused at this time, by a fault in its latest leadership. */
static bool was_halted(const struct run_result *r, node_id id, sim_ns at)
{
    sim_ns since = 0;
    for (uint32_t i = 0; i < r->leadership_count; i++)
        if (r->leaderships[i].node == id && r->leaderships[i].begin <= at)
            since = r->leaderships[i].begin;
    for (uint32_t i = 0; i < r->fault_count; i++) {
        const struct fault_row *f = &r->faults[i];
        const bool halts = (fault_kinds[f->kind]->effects & (FAULT_CRASHES | FAULT_PAUSES)) != 0;
        const bool is_on = f->begin >= since && f->begin <= at && (!f->lasts || f->end >= at);
        for (uint32_t k = 0; halts && is_on && k < f->target_count; k++)
            if (r->fault_targets[f->target_begin + k] == id)
                return true;
    }
    return false;
}

static void find_split_brain(struct problem *h, const struct run_record *record, sim_ns from)
{
    const struct run_result *r = &record->result;
    bool keeps_address = record->scenario->algorithm->machine_keeps_office;
    for (uint32_t i = 0; i < r->overlap_count; i++) {
        const struct overlap_row *row = &r->overlaps[i];
        const uint64_t before = h->count;
        if (row->is_split_brain)
            add_period(h, (struct period){row->begin, row->end, row->open}, from);
        if (keeps_address && h->count > before)
            keeps_address
                = was_halted(r, row->older, row->begin) || was_halted(r, row->newer, row->begin);
    }
    h->keeps_address = h->runs > 0 && keeps_address;
    h->by_design = h->runs > 0 && needs_of(record->scenario).what == NEEDS_NOBODY
                   && member_with_other_interval(record->scenario) == NODE_NONE;
    for (uint32_t i = 0; i < r->stale_write_count; i++) {
        const struct stale_write_row *row = &r->stale_writes[i];
        if (row->end <= from || !split_brain_is_stale_write(r, row))
            continue;
        add_period(h, (struct period){row->begin, row->end, false}, from);
        h->stale_writes += row->count;
        h->stale_incidents++;
    }
}

/* Then the writes can be lost however they were replicated. */
static bool loses_writes_after_a_wipe(const struct run_result *r)
{
    for (uint32_t i = 0; i < r->fault_count && r->write_loss_count > 0; i++) {
        const struct fault_row *f = &r->faults[i];
        const bool wipes = f->miss == MISS_NONE && (fault_kinds[f->kind]->effects & FAULT_ERASES);
        if (wipes && f->begin <= r->write_losses[r->write_loss_count - 1].at)
            return true;
    }
    return false;
}

static void find_lost_writes(struct problem *h, const struct run_record *record, sim_ns from)
{
    const struct run_result *r = &record->result;
    const struct workload *load = &record->scenario->workload;
    const bool is_real = scenario_has_client(record->scenario);
    for (uint32_t i = 0; i < r->write_loss_count; i++) {
        const struct write_loss_row *row = &r->write_losses[i];
        const double length
            = is_real ? seconds(row->span) : (double) row->count * seconds(load->interval);
        if (row->at >= from)
            add_incident(h, row->at, length, false);
    }
    if (is_real || plugin_origin_of(record->scenario) != NULL)
        return; /* we do not know how a real server, a program or a plug-in replicates */
    const bool design_waits = scenario_natural_guard(record->scenario) == GUARD_QUORUM
                              && load->acknowledged_by == ACKNOWLEDGED_BY_AUTO;
    const bool is_asynchronous = !workload_asks_majority(load) && !design_waits;
    h->by_design = h->runs > 0 && is_asynchronous && !loses_writes_after_a_wipe(r);
}

/* The elections of the metric `elections`, and the older leaders that came back without one. */
static void find_changes(struct problem *h, const struct run_result *r, sim_ns from)
{
    for (uint32_t i = 0; i < r->election_count; i++) {
        const struct election_row *e = &r->elections[i];
        if (e->outcome != ELECTION_WON || e->trigger == TRIGGER_STARTUP || e->decided < from)
            continue;
        add_incident(h, e->decided, 0, false);
        h->same_leader += e->winner == e->previous_leader;
    }
    for (uint32_t i = 0; i < r->comeback_count; i++)
        if (r->comebacks[i] >= from)
            add_incident(h, r->comebacks[i], 0, false);
}

struct problems problems_of(const struct run_record *record, sim_ns from)
{
    const struct run_result *r = &record->result;
    struct problems problems
        = {.runs = 1, .of_writes = scenario_has_load(record->scenario), .longer = record->longer};
    if (r->outage_count == 0)
        return problems; /* the run had no memory to begin */
    for (uint32_t i = 0; i < r->violation_count; i++)
        if (r->violations[i].promised && r->violations[i].at >= from)
            add_incident(&problems.of[PROBLEM_VIOLATION], r->violations[i].at, 0, false);
    find_changes(&problems.of[PROBLEM_LEADER_CHANGES], r, from);
    find_outages(&problems, record, from);
    find_unreadable(&problems, r);
    find_split_brain(&problems.of[PROBLEM_SPLIT_BRAIN], record, from);
    find_lost_writes(&problems.of[PROBLEM_LOST_WRITES], record, from);
    for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++)
        if (problems_have(&problems, kind))
            problems.of[kind].seed = r->seed;
    return problems;
}

/* ---- Many runs ------------------------------------------------------------------------------- */

void problems_add(struct problems *all, const struct problems *more)
{
    all->runs += more->runs;
    all->longer = (struct longer_run){0};
    all->unstable_runs += more->unstable_runs;
    all->of_writes |= more->of_writes;
    for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++) {
        struct problem *h = &all->of[kind];
        const struct problem *m = &more->of[kind];
        if (m->runs == 0)
            continue;
        if (h->runs == 0 || problem_worst_length(m) > problem_worst_length(h)) {
            h->at = m->at;
            h->seed = m->seed;
            all->down = kind == PROBLEM_STAYS_DOWN ? more->down : all->down;
        }
        h->by_design = m->by_design && (h->by_design || h->runs == 0);
        h->keeps_address = m->keeps_address && (h->keeps_address || h->runs == 0);
        h->runs += m->runs;
        h->count += m->count;
        h->stale_writes += m->stale_writes;
        h->stale_incidents += m->stale_incidents;
        h->same_leader += m->same_leader;
        h->seconds += m->seconds;
        h->longest = fmax(h->longest, m->longest);
        h->unfinished += m->unfinished;
        h->with_quorum += m->with_quorum;
        h->without_quorum += m->without_quorum;
        h->remaining = fmax(h->remaining, m->remaining);
        h->whole = fmax(h->whole, m->whole);
    }
}

enum problem_kind problems_worst(const struct problems *problems)
{
    unsigned kind = 0;
    while (kind < PROBLEM_COUNT && !problems_have(problems, kind))
        kind++;
    return kind;
}

bool problems_have_many_changes(const struct problems *problems)
{
    const struct problem *changes = &problems->of[PROBLEM_LEADER_CHANGES];
    return changes->runs > 0 && changes->count >= MANY_CHANGES * changes->runs;
}

double problems_time_down(const struct problems *problems)
{
    return problems->of[PROBLEM_OUTAGE].seconds + problems->of[PROBLEM_STAYS_DOWN].seconds;
}

struct problem_sizes problem_sizes_of(const struct problems *runs)
{
    const struct problem *of = runs->of;
    const double count = (double) runs->runs;
    return (struct problem_sizes){
        {[PROBLEM_VIOLATION] = (double) of[PROBLEM_VIOLATION].runs / count,
         [PROBLEM_STAYS_DOWN] = (double) of[PROBLEM_STAYS_DOWN].runs / count,
         [PROBLEM_SPLIT_BRAIN] = of[PROBLEM_SPLIT_BRAIN].seconds / count,
         [PROBLEM_LOST_WRITES] = of[PROBLEM_LOST_WRITES].seconds / count,
         [PROBLEM_OUTAGE] = problems_time_down(runs) / count,
         [PROBLEM_LEADER_CHANGES] = (double) of[PROBLEM_LEADER_CHANGES].count / count}};
}
