#include "analysis/runner/extension.h"

#include "analysis/problems/problems.h"
#include "analysis/record/origins.h"
#include "analysis/runner/quorum.h"
#include "analysis/runner/waiting.h"
#include "sim/cluster/times.h"
#include "sim/engine/run_end.h"
#include "sim/engine/vacancy.h"
#include "sim/faults/fault.h"
#include "sim/faults/schedule/lengths.h"

/* After its last fault, a cluster has so long to recover. Otherwise its run ends as written. */
#define RECOVERY_TIMEOUTS 100
#define LOOKS_PER_TIMEOUT 4
/* With so much loss, several heartbeats in a row are often missing. */
#define SEPARATING_LOSS ((UINT64_C(1) << 32) / 2)

static sim_ns write_time(const struct scenario *s)
{
    const struct workload *load = &s->workload;
    return load->interval > 0 ? sim_add(load->interval, load->timeout) : 0;
}

sim_ns extension_effect_time(const struct scenario *s)
{
    return sim_add(waiting_calm_after_run(s), write_time(s));
}

bool extension_leaves_out(const struct metric_info *metric)
{
    return metric->unit != UNIT_SECONDS && metric->unit != UNIT_COUNT;
}

sim_ns extension_decision_time(const struct scenario *s)
{
    return scenario_end(s) - 1;
}

bool spec_is_one_time(const struct scenario *s, uint32_t spec)
{
    return spec < s->fault_count && !s->faults[spec].recurring;
}

sim_ns extension_max(const struct scenario *s)
{
    bool has_one_time_fault = false;
    for (uint32_t spec = 0; spec < s->fault_count; spec++)
        has_one_time_fault |= spec_is_one_time(s, spec);
    const bool has_faults = s->fault_count > 0 || s->hiccup_count > 0 || s->chaos.faults > 0;
    const bool may_look_ahead = has_one_time_fault || (has_faults && s->workload.interval > 0);
    if (!may_look_ahead || !scenario_has_open_end(s) || s->duration == 0)
        return 0;
    const sim_ns recovery = sim_times(times_timeout(s), RECOVERY_TIMEOUTS);
    const sim_ns most = sim_add(sim_add(s->duration, extension_effect_time(s)), recovery);
    return sim_add(s->duration, most) < DISTRIBUTION_MAX ? most : 0;
}

/* ---- Whether to look ahead ------------------------------------------------------------------- */

/* When the fault last changes the cluster: at its end, or at its begin if it stays. */
static sim_ns last_change(const struct world *world, const struct fault_row *f)
{
    const struct scenario *s = world_scenario(world);
    if (f->end != SIM_FOREVER)
        return f->end;
    if (lengths_is_endless(s, &s->faults[f->spec]))
        return f->begin;
    const sim_ns end = world_fault_ends_at(world, f);
    return end - f->begin < s->duration ? end : f->begin;
}

static bool ends_process(const struct fault_row *f)
{
    return (fault_kinds[f->kind]->effects & (FAULT_CRASHES | FAULT_SHUTS_DOWN)) != 0;
}

/* Whether the fault does nothing more to the nodes that run. */
static bool is_over(const struct fault_row *f)
{
    return ends_process(f) || (f->lasts && f->end != SIM_FOREVER);
}

/* Whether the fault is over, and was too short to cost a healthy leader its role. */
static bool was_brief(const struct scenario *s, const struct fault_row *f)
{
    return f->lasts && f->end != SIM_FOREVER && !ends_process(f)
           && f->end - f->begin < times_timeout(s);
}

/* When a one-time fault must have begun to be the cause of the open outage. */
struct onset {
    sim_ns earliest, latest;
};

/* A recurring fault is the cause only if the outage began with it. A brief one explains no more
 * than its own time, so the rest of the outage has another cause. A write outage begins with a
 * write, and so up to one interval away from its fault. */
static struct onset onset_of_outage(const struct world *world)
{
    const struct scenario *s = world_scenario(world);
    const sim_ns down_since = world_down_since(world);
    struct onset onset = {0, down_since};
    if (down_since == TIME_NONE)
        return onset;
    uint32_t count;
    const struct fault_row *rows = world_fault_rows(world, &count);
    for (uint32_t i = 0; i < count; i++) {
        const struct fault_row *f = &rows[i];
        if (f->miss != MISS_NONE || spec_is_one_time(s, f->spec))
            continue;
        const sim_ns distance = sim_max(f->begin - down_since, down_since - f->begin);
        if (was_brief(s, f) && distance == 0)
            onset.latest = sim_max(onset.latest, f->end);
        else if (!was_brief(s, f) && distance <= s->workload.interval)
            onset.earliest = sim_min(f->begin, down_since);
    }
    return onset;
}

/* Whether the fault keeps nodes from hearing of a new leader. */
static bool separates(const struct scenario *s, const struct fault_row *f)
{
    const uint32_t effects = fault_kinds[f->kind]->effects;
    if ((effects & FAULT_LOSES) != 0)
        return f->spec < s->fault_count && s->faults[f->spec].arguments.rate >= SEPARATING_LOSS;
    return (effects & (FAULT_CUTS | FAULT_HOLDS | FAULT_PAUSES)) != 0;
}

/* Whether the fault only makes the cluster slower, or is over before this time. */
static bool is_minor(const struct scenario *s, const struct fault_row *f, sim_ns time)
{
    const uint32_t slowing = FAULT_LOSES | FAULT_DELAYS | FAULT_STALLS | FAULT_DEFERS;
    if ((fault_kinds[f->kind]->effects & ~slowing) == 0 && !separates(s, f))
        return true;
    return was_brief(s, f) || (is_over(f) && (ends_process(f) ? f->begin : f->end) < time);
}

/* Whether a recurring partition or pause explains the two leaders since this time, and no one-time
 * fault could have a part in that. */
static bool overlap_recurs(const struct scenario *s, const struct fault_row *rows, uint32_t count,
                           sim_ns since)
{
    const sim_ns effect_time = extension_effect_time(s);
    sim_ns onset = TIME_NONE;
    for (uint32_t i = 0; i < count && rows[i].begin <= since; i++) {
        const struct fault_row *f = &rows[i];
        if (f->miss != MISS_NONE || spec_is_one_time(s, f->spec) || !separates(s, f)
            || was_brief(s, f))
            continue;
        const bool pauses = (fault_kinds[f->kind]->effects & FAULT_PAUSES) != 0;
        if (since <= (pauses ? f->end : sim_add(f->begin, effect_time)))
            onset = f->begin;
    }
    for (uint32_t i = 0; onset != TIME_NONE && i < count && rows[i].begin <= since; i++)
        if (rows[i].miss == MISS_NONE && spec_is_one_time(s, rows[i].spec)
            && !is_minor(s, &rows[i], onset))
            return false;
    return onset != TIME_NONE;
}

/* Without a line for its step-down, a server's old leader seems to lead forever. */
static sim_ns known_overlap_since(const struct world *world)
{
    const struct plugin_origin *origin = plugin_origin_of(world_scenario(world));
    return origin != NULL && origin->hides_step_downs ? TIME_NONE : world_overlap_since(world);
}

struct late_effects extension_late_effects(const struct world *world)
{
    const struct scenario *s = world_scenario(world);
    struct late_effects late = {0};
    if (world_newest_leader(world) == NODE_NONE)
        return late;
    const sim_ns end = scenario_end(s), down_since = world_down_since(world);
    const sim_ns effect_time = extension_effect_time(s);
    /* Most runs end with one usable leader, a timeout after their faults. They pay nothing. */
    const bool is_at_rest = down_since == TIME_NONE && world_leader_count(world) == 1;
    const sim_ns rest_time = sim_add(times_timeout(s), write_time(s));
    const struct onset onset = onset_of_outage(world);
    uint32_t count;
    const struct fault_row *rows = world_fault_rows(world, &count);
    sim_ns overlap_since = known_overlap_since(world);
    if (overlap_since != TIME_NONE && overlap_recurs(s, rows, count, overlap_since))
        overlap_since = TIME_NONE;
    for (uint32_t i = 0; i < count; i++) {
        const struct fault_row *f = &rows[i];
        if (f->miss != MISS_NONE || !spec_is_one_time(s, f->spec))
            continue;
        const bool precedes_outage
            = down_since != TIME_NONE && onset.earliest <= f->begin && f->begin <= onset.latest;
        const sim_ns change = last_change(world, f), shown = sim_add(change, effect_time);
        late.has_outage |= precedes_outage && down_since <= shown;
        const bool precedes_overlap
            = overlap_since != TIME_NONE && f->begin <= overlap_since && overlap_since <= shown;
        const bool may_end = f->end != SIM_FOREVER || shown > end;
        late.has_overlap |= precedes_overlap && may_end;
        late.overlap_stays |= precedes_overlap && !may_end;
        if (shown > end && !(is_at_rest && is_over(f) && sim_add(change, rest_time) <= end))
            late.until = sim_max(late.until, shown);
    }
    if (late.has_outage || late.has_overlap)
        late.until = sim_max(late.until, end);
    return late;
}

/* ---- The look ahead -------------------------------------------------------------------------- */

static bool has_lost_quorum(const struct world *world)
{
    const struct scenario *s = world_scenario(world);
    return s->nodes + s->services <= QUORUM_NODES_MAX && world_faults_end(world) <= world_now(world)
           && quorum_loss_now(world).nodes != NULL;
}

bool extension_looks_on(struct look_ahead *look, const struct world *world, sim_ns *until)
{
    const struct scenario *s = world_scenario(world);
    const sim_ns now = *until;
    if (now < look->late.until) {
        *until = look->late.until;
        return true;
    }
    *until = sim_add(now, times_timeout(s) / LOOKS_PER_TIMEOUT + 1);
    const sim_ns overlap_since = world_overlap_since(world);
    if (look->late.has_overlap && overlap_since != TIME_NONE && overlap_since < scenario_end(s))
        return true;
    if (!look->late.has_outage)
        return false;
    if (world_down_since(world) != TIME_NONE) {
        look->serves_since = 0;
        return !has_lost_quorum(world);
    }
    if (look->serves_since == 0)
        look->serves_since = now;
    /* A write that times out shows only later. */
    return now - look->serves_since < write_time(s);
}

/* ---- What it has found ----------------------------------------------------------------------- */

struct sim_range extension_failing_writes(const struct world *world,
                                          const struct run_record *longer)
{
    const struct run_result *r = &longer->result;
    const sim_ns stalled_since = world_stalled_write_since(world);
    struct sim_range failing = {0};
    for (uint32_t i = 0; i < r->write_outage_count; i++) {
        const struct write_outage *o = &r->write_outages[i];
        if (o->end > stalled_since && o->begin < scenario_end(longer->scenario))
            failing = (struct sim_range){failing.max == 0 ? o->begin : failing.min, o->end};
    }
    return failing;
}

/* The overlap that the scenario's end cuts in two; or NULL. */
static const struct overlap_row *cut_overlap(const struct run_result *r, sim_ns end)
{
    for (uint32_t i = 0; i < r->overlap_count; i++)
        if (r->overlaps[i].begin < end && r->overlaps[i].end > end)
            return &r->overlaps[i];
    return NULL;
}

/* Whether split brain begins after the scenario's end, and no recurring fault explains it. */
static bool has_late_split_brain(const struct run_record *ahead, const struct problems *after)
{
    const struct run_result *r = &ahead->result;
    return problems_have(after, PROBLEM_SPLIT_BRAIN)
           && !overlap_recurs(ahead->scenario, r->faults, r->fault_count,
                              after->of[PROBLEM_SPLIT_BRAIN].at);
}

sim_ns extension_end(const struct late_effects *late, const struct run_record *ahead)
{
    const sim_ns written = scenario_end(ahead->scenario);
    const struct problems after = problems_of(ahead, written);
    const struct overlap_row *cut = cut_overlap(&ahead->result, written);
    const bool cuts_split_brain = cut != NULL && cut->is_split_brain;
    /* Split brain that the run shows already is no reason to go on if it recurs or never ends. */
    const bool hides_split_brain
        = cuts_split_brain ? late->has_overlap && !cut->open : has_late_split_brain(ahead, &after);
    const bool never_rests = ahead->result.status == WORLD_ENDED
                             && (problems_end_in_outage(ahead) || (cut != NULL && cut->open));
    sim_ns end = written;
    if (problems_have(&after, PROBLEM_VIOLATION) || problems_have(&after, PROBLEM_LOST_WRITES)
        || hides_split_brain)
        end = never_rests ? late->until : ahead->result.ended_at;
    if (cuts_split_brain && hides_split_brain)
        end = sim_max(end, cut->end + 1);
    const sim_ns recovery = problems_recovery(ahead, written);
    if (late->has_outage && recovery != TIME_NONE)
        end = sim_max(end, recovery + 1);
    return end;
}

bool extension_is_clean(const struct run_record *ahead)
{
    const struct run_result *r = &ahead->result;
    const sim_ns end = scenario_end(ahead->scenario);
    bool is_clean = true;
    for (uint32_t i = 0; i < r->overlap_count; i++)
        is_clean &= r->overlaps[i].end < end;
    for (uint32_t i = 0; i < r->stale_write_count; i++)
        is_clean &= r->stale_writes[i].end < end;
    return is_clean && r->violation_count == 0 && r->write_loss_count == 0;
}
