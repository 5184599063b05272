#include "analysis/runner/trial.h"

#include "analysis/runner/batch.h"
#include "sim/faults/fault.h"

/* ---- Healthy leaders ------------------------------------------------------------------------- */

static bool leads_during(const struct run_result *r, node_id node, const struct fault_row *f)
{
    for (uint32_t i = 0; i < r->leadership_count; i++)
        if (r->leaderships[i].node == node && r->leaderships[i].begin <= f->end
            && r->leaderships[i].end >= f->begin)
            return true;
    return false;
}

/* A cluster should keep its leader if a fault hits only a minority of followers. */
static bool hits_only_followers(const struct scenario *s, const struct run_result *r,
                                const struct fault_row *f)
{
    for (uint32_t i = 0; i < f->target_count; i++) {
        const node_id node = r->fault_targets[f->target_begin + i];
        if (node >= s->nodes || leads_during(r, node, f))
            return false;
    }
    return f->target_count > 0 && 2 * f->target_count < scenario_first_members(s);
}

/* A leader whose disk stalls counts as healthy in the metrics, and so does one whose timeout ends
 * just after a cut. So this looks at the faults, and gives the cluster time to recover. */
static bool follows_fault(const struct scenario *s, const struct run_result *r,
                          const struct election_row *e)
{
    const sim_ns recovery
        = s->algorithm->liveness_bound != NULL ? scenario_liveness_bound(s) : r->ended_at;
    const sim_ns end = e->decided != TIME_NONE ? e->decided : e->started;
    for (uint32_t i = 0; i < r->fault_count; i++) {
        const struct fault_row *f = &r->faults[i];
        if (f->begin <= end && e->started <= sim_add(f->end, recovery)
            && !hits_only_followers(s, r, f))
            return true;
    }
    return false;
}

/* Divides the elections of the metric `spurious_elections` into `deposed` and `disturbed`. */
static void count_deposed(const struct scenario *s, const struct run_result *result,
                          struct short_runs *trial)
{
    for (uint32_t i = 0; i < result->election_count; i++) {
        const struct election_row *row = &result->elections[i];
        trial->elected += row->outcome == ELECTION_WON;
        if (row->trigger != TRIGGER_TIMEOUT || !row->deposed)
            continue;
        if (follows_fault(s, result, row)) {
            trial->disturbed++;
        } else if (trial->deposed++ == 0) {
            trial->seed = result->seed;
            trial->election = row->number;
        }
    }
}

/* ---- Disk stalls ----------------------------------------------------------------------------- */

static bool stalls(uint32_t kind)
{
    return (fault_kinds[kind]->effects & FAULT_STALLS) != 0;
}

static bool stalls_without_clients(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->fault_count; i++)
        if (stalls(s->faults[i].kind))
            return s->workload.interval == 0;
    return false;
}

/* A write that waited shows when the stall ends. A crash or the end of the run may come first, so
 * the node's timers and messages look for such a write, too. */
static void watch_disk(void *context, const struct world *w, const struct record *r)
{
    struct short_runs *trial = context;
    if (r->kind == RECORD_SYNCED)
        trial->write_waited |= r->fault != 0;
    else if (world_disk_is_stalled(w, r->node))
        trial->write_waited |= world_disk_done(w, r->node) > r->at;
}

static void find_idle_stall(const struct scenario *s, const struct run_result *r,
                            struct short_runs *trial)
{
    for (uint32_t i = 0; i < r->fault_count && trial->idle_stall == NULL; i++)
        if (stalls(r->faults[i].kind) && r->faults[i].spec < s->fault_count
            && r->faults[i].target_count > 0)
            trial->idle_stall = &s->faults[r->faults[i].spec];
    if (trial->write_waited)
        trial->idle_stall = NULL;
}

/* ---- The runs -------------------------------------------------------------------------------- */

static bool note_run(void *context, const struct run_record *record)
{
    struct short_runs *trial = context;
    count_deposed(record->scenario, &record->result, trial);
    if (stalls_without_clients(record->scenario))
        find_idle_stall(record->scenario, &record->result, trial);
    trial->simulated = sim_add(trial->simulated, record->result.ended_at);
    return true;
}

bool trial_is_needed(const struct scenario *scenario)
{
    return scenario->system[0] != '\0' || stalls_without_clients(scenario);
}

bool trial_run(const struct scenario *scenario, uint64_t events_max, struct short_runs *trial)
{
    *trial = (struct short_runs){0};
    const struct observer disks
        = {.context = trial,
           .interest = INTEREST(SYNCED) | INTEREST(TIMER_FIRED) | INTEREST(DELIVERED),
           .on_record = watch_disk};
    struct batch batch = {scenario,
                          {1, events_max},
                          .without_hash = true,
                          .keeps_draw = true, /* the advice is about this scenario */
                          .budget = events_max,
                          .budget_cuts = true,
                          .observer = stalls_without_clients(scenario) ? &disks : NULL};
    struct failure failure = {0};
    const bool good
        = scenario->nodes <= TRIAL_NODES_MAX && batch_run(&batch, note_run, trial, &failure);
    failure_clear(&failure);
    return good && trial->simulated > 0;
}
