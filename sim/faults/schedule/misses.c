#include "sim/faults/schedule/misses.h"

#include "sim/cluster/select_list.h"
#include "sim/cluster/times.h"
#include "sim/engine/world_state.h"
#include "sim/faults/schedule/absent_store.h"
#include "sim/faults/schedule/chaos.h"
#include "sim/machine/causes.h"
#include "sim/observe/elections.h"
#include "sim/steps/cursor.h"
#include "sim/workload/watchdog.h"
#include "sim/workload/work.h"

extern const struct fault_kind kill_fault, load_fault;

#define MISS_NAME(id, name) name,
const char *const fault_miss_names[] = {FAULT_MISSES(MISS_NAME) NULL};
const char *const entry_list_names[] = {[ENTRY_FAULTS] = "faults",
                                        [ENTRY_CHAOS] = "chaos",
                                        [ENTRY_HICCUPS] = "hiccups",
                                        [ENTRY_STEPS] = "steps",
                                        NULL};

struct fault_entry fault_entry_of(const struct scenario *s, uint32_t spec)
{
    const struct hiccup_source *stall = scenario_hiccup(s, spec);
    if (stall != NULL)
        return (struct fault_entry){ENTRY_HICCUPS, stall->entry};
    if (spec >= s->fault_count)
        return (struct fault_entry){ENTRY_CHAOS, 0};
    if (s->faults[spec].step != 0)
        return (struct fault_entry){ENTRY_STEPS, s->faults[spec].step - 1};
    return (struct fault_entry){ENTRY_FAULTS, spec};
}

/* ---- Why one occurrence missed --------------------------------------------------------------- */

static bool is_empty(const struct node_set *set)
{
    return node_set_next(set, 0) == NODE_NONE;
}

enum fault_miss schedule_without_leader(const struct world *w)
{
    return w->led_count == 0 ? MISS_NO_LEADER_YET : MISS_NO_LEADER;
}

enum fault_miss schedule_why_nobody(const struct world *w, const struct selector *selector)
{
    for (uint32_t i = 0; i < selector->count; i++) {
        const uint32_t kind = selector->items[i].kind;
        const bool needs_leader = kind == SELECTOR_LEADER || kind == SELECTOR_LEADER_REGION;
        if (needs_leader && select_named_leader(w) == NODE_NONE)
            return schedule_without_leader(w);
    }
    return MISS_NOBODY;
}

static enum fault_miss miss_of_links(const struct world *w, const struct fault_instance *fault)
{
    const struct fault_arguments *a = fault->arguments;
    const bool is_pair = a->between.ends[0].count > 0;
    if (is_empty(&fault->from))
        return schedule_why_nobody(w, is_pair ? &a->between.ends[0] : &a->from);
    if (is_empty(&fault->to))
        return schedule_why_nobody(w, is_pair ? &a->between.ends[1] : &a->to);
    const node_id first = node_set_next(&fault->from, 0);
    for (node_id id = 0; id < w->total; id++)
        if (id != first && (node_set_has(&fault->from, id) || node_set_has(&fault->to, id)))
            return MISS_NONE;
    return MISS_NO_LINK;
}

/* The machine of a killed process can still crash, and its peers or clients can notice that. A
 * crash or a stop keeps a node down that would start again, and a pause suspends the writes of a
 * wind-down. */
static bool is_down(const struct world *w, const struct fault_kind *kind, node_id id)
{
    const struct node *n = &w->nodes[id];
    if (n->running)
        return false;
    const bool machine_answers = n->office_kept || (w->connections != NULL && !n->machine_gone);
    const bool work_is_left = work_is_separate(w, id) && work_outlives_process(w, id);
    uint32_t felt = 0;
    const bool ends_machine = machine_answers && kind != &kill_fault;
    if (ends_machine || work_is_left)
        felt |= FAULT_CRASHES;
    const struct queue *downs = &node_faults(n)->downs;
    const bool is_down_for_now = causes_oldest(w, downs) != 0 && !causes_are_permanent(w, downs);
    if (is_down_for_now || watchdog_will_restart(w, id))
        felt |= FAULT_CRASHES | FAULT_SHUTS_DOWN;
    if (world_work(w, id) == WORK_WIND_DOWN)
        felt |= FAULT_PAUSES;
    return (kind->effects & felt) == 0;
}

static bool finds_no_process(const struct world *w, const struct fault_kind *kind,
                             const struct fault_instance *fault)
{
    const bool needs_process
        = (kind->effects & (FAULT_CRASHES | FAULT_SHUTS_DOWN | FAULT_PAUSES)) != 0
          && (kind->effects & FAULT_STARTS) == 0;
    if (!needs_process)
        return false;
    FOR_EACH_TARGET (id, fault)
        if (!is_down(w, kind, id))
            return false;
    return true;
}

enum fault_miss misses_of_selection(const struct world *w, const struct fault_kind *kind,
                                    const struct fault_instance *fault)
{
    const struct fault_arguments *a = fault->arguments;
    if (kind->effects == FAULT_STARTS)
        return MISS_NONE; /* all nodes run afterwards, as the scenario wants */
    if (kind->value_is_map || a->from.count + a->to.count + a->between.ends[0].count > 0)
        return miss_of_links(w, fault);
    if (a->target.count == 0 && kind->fields[0].type != FIELD_NODES)
        return MISS_NONE; /* the fault selects no nodes */
    if (is_empty(&fault->target))
        return schedule_why_nobody(w, &a->target);
    return finds_no_process(w, kind, fault) ? MISS_DOWN : MISS_NONE;
}

void schedule_miss(struct world *w, enum fault_miss reason)
{
    sim_assert(w->fault != 0);
    struct fault_row *row = schedule_row(w, w->fault - 1);
    if (row->miss == MISS_NONE)
        row->miss = reason;
}

void misses_note_shortfall(struct world *w, enum fault_miss reason)
{
    if (w->shortfall == MISS_NONE)
        w->shortfall = reason;
}

/* FNV-1a. Only equality counts, so addresses in the state do no problem. */
static uint64_t state_digest(struct world *w, node_id node)
{
    const unsigned char *state = world_state(w, node);
    uint64_t digest = UINT64_C(0xcbf29ce484222325);
    for (size_t i = 0; i < w->state_size; i++)
        digest = (digest ^ state[i]) * UINT64_C(0x100000001b3);
    return digest;
}

/* Watching the node needs no declaration, so it also works for plug-ins and for every option. */
bool schedule_command(struct world *w, node_id node, enum admin_command command, node_id target)
{
    const uint64_t digest = state_digest(w, node), with_command = w->records + 1;
    process_admin(w, node, command, target);
    return w->records > with_command || state_digest(w, node) != digest;
}

enum fault_miss misses_campaign(struct world *w, node_id node)
{
    const uint64_t digest = state_digest(w, node), with_command = w->records + 1;
    if (!process_campaign(w, node))
        return w->nodes[node].leads ? MISS_LEADS : MISS_DOWN;
    return w->records > with_command || state_digest(w, node) != digest ? MISS_NONE : MISS_IGNORED;
}

/* ---- The counts of the entries --------------------------------------------------------------- */

/* Each written fault has a row. One row for all of `chaos` follows, and then one for each entry of
 * `hiccups`. */
static uint32_t row_of(const struct scenario *s, uint32_t spec)
{
    const struct hiccup_source *stall = scenario_hiccup(s, spec);
    if (stall != NULL)
        return s->fault_count + 1 + stall->entry;
    return spec < s->fault_count ? spec : s->fault_count;
}

static uint32_t row_count(const struct scenario *s)
{
    const uint32_t stalls = s->hiccup_count > 0 ? s->hiccups[s->hiccup_count - 1].entry + 1 : 0;
    return s->fault_count + 1 + stalls;
}

bool misses_create(struct world *w)
{
    w->misses = memory_zeroed(&w->memory, row_count(w->scenario) * sizeof *w->misses);
    return w->misses != NULL;
}

void misses_destroy(struct world *w)
{
    memory_release(&w->memory, w->misses, row_count(w->scenario) * sizeof *w->misses);
}

/* An entry is too late until its first occurrence begins. */
static void expect(struct world *w, uint32_t spec, const struct fault_spec *f)
{
    const bool timed = !f->recurring;
    w->misses[row_of(w->scenario, spec)]
        = (struct miss_row){.entry = fault_entry_of(w->scenario, spec),
                            .kind = f->kind,
                            .timed = timed,
                            .reason = MISS_TOO_LATE,
                            .at = timed && f->at.min == f->at.max ? f->at.min : TIME_NONE};
}

void misses_reset(struct world *w)
{
    const struct scenario *s = w->scenario;
    w->load_was_read = false;
    w->shortfall = MISS_NONE;
    w->newest_fault_at = TIME_NONE;
    memset(w->misses, 0, row_count(s) * sizeof *w->misses);
    for (uint32_t i = 0; i < s->fault_count; i++)
        if (s->faults[i].step == 0 && !fault_lacks_store(s, &s->faults[i]))
            expect(w, i, &s->faults[i]);
        else /* a step that the run does not reach has failed the run already */
            w->misses[i]
                = (struct miss_row){.entry = fault_entry_of(s, i), .kind = s->faults[i].kind};
    if (chaos_count(s, w->seed) > 0)
        expect(w, s->fault_count, &(struct fault_spec){.kind = FAULT_KIND_ANY, .recurring = true});
    for (uint32_t i = 0; i < s->hiccup_count; i++) {
        const struct hiccup_source *h = &s->hiccups[i];
        if (h->recording == NULL || h->recording->count > 0)
            expect(w, s->fault_count + s->chaos.faults + i, &h->fault);
    }
}

static bool has_not_begun(const struct miss_row *m)
{
    return m->reason == MISS_TOO_LATE || m->reason == MISS_NO_USABLE_LEADER;
}

void misses_note_wait(struct world *w, uint32_t spec)
{
    struct miss_row *m = &w->misses[row_of(w->scenario, spec)];
    if (m->reason != MISS_TOO_LATE)
        return;
    m->reason = MISS_NO_USABLE_LEADER;
    m->at = w->now;
}

bool misses_is_waiting(const struct world *w, uint32_t spec)
{
    const struct miss_row *m = &w->misses[row_of(w->scenario, spec)];
    return m->reason == MISS_NO_USABLE_LEADER && m->hit == 0 && m->missed == 0;
}

bool misses_comes_too_early(const struct world *w, const struct fault_spec *spec)
{
    const struct selector *target = &spec->arguments.target;
    const bool is_for_leader = target->count == 1 && target->items[0].kind == SELECTOR_LEADER;
    return !spec->recurring && is_for_leader && elections_start_is_contested(w->elections);
}

static void count_miss(struct miss_row *m, const struct fault_row *row, enum fault_miss reason)
{
    if (m->missed++ > 0)
        return;
    m->reason = reason;
    m->at = row->begin;
}

void misses_count(struct world *w, struct fault_row *row, bool is_too_early, bool is_omitted)
{
    struct miss_row *m = &w->misses[row_of(w->scenario, row->spec)];
    const bool is_step = m->entry.list == ENTRY_STEPS; /* without a target, it fails the run */
    if (has_not_begun(m))
        m->reason = MISS_NONE;
    const bool needs_targets = !is_omitted && fault_kinds[row->kind]->effects != FAULT_STARTS;
    enum fault_miss shortfall = needs_targets ? w->shortfall : MISS_NONE;
    w->shortfall = MISS_NONE;
    const struct scenario *s = w->scenario;
    if (row->miss != MISS_NONE && row->spec < s->fault_count
        && fault_lacks_store(s, &s->faults[row->spec]))
        return;
    if (is_too_early)
        shortfall = MISS_STARTING;
    if (row->miss == MISS_NONE && (is_step || shortfall == MISS_NONE)) {
        m->hit++;
        row->counts_as_hit = !is_omitted;
    } else if (!is_step) {
        count_miss(m, row, row->miss == MISS_NONE ? shortfall : row->miss);
    }
}

/* ---- What only the end of a run shows -------------------------------------------------------- */

/* The other events of the last step's instant still happen, but no step sees them. */
void misses_note_effect(struct world *w, uint32_t fault)
{
    const bool is_unseen = w->scenario->ends_with_steps && steps_are_over(w);
    struct fault_row *row = fault == 0 || is_unseen ? NULL : schedule_find_row(w, fault - 1);
    if (row != NULL && row->begin == w->now)
        row->was_felt = true;
}

static void take_hit_back(struct world *w, struct fault_row *row, enum fault_miss reason)
{
    struct miss_row *m = &w->misses[row_of(w->scenario, row->spec)];
    if (!row->counts_as_hit)
        return;
    sim_assert(m->hit > 0);
    row->counts_as_hit = false;
    m->hit--;
    count_miss(m, row, reason);
}

static void miss_unread_loads(struct world *w)
{
    struct fault_row *rows = w->fault_rows.items;
    for (uint32_t i = 0; i < w->fault_rows.count; i++) {
        if (fault_kinds[rows[i].kind] != &load_fault || rows[i].miss != MISS_NONE)
            continue;
        rows[i].miss = MISS_IGNORED;
        take_hit_back(w, &rows[i], MISS_IGNORED);
    }
}

/* Steps that end at 0 make a run of 1 ns. */
static bool is_same_instant(sim_ns begin, sim_ns end)
{
    return end == begin || end == 1;
}

/* A crash, a stop or a request to the leader has consequences after its own end, so only the end of
 * the run can cut it short. Other faults without a duration are complete at once. */
static bool had_no_time(const struct world *w, const struct fault_row *row)
{
    const struct fault_kind *kind = fault_kinds[row->kind];
    const bool needs_time
        = (kind->effects & ~(uint32_t) FAULT_ADJUSTS) != 0 && (kind->effects & FAULT_STARTS) == 0;
    if (row->was_felt)
        return false;
    if (kind->duration == FAULT_LASTING)
        return is_same_instant(row->begin, row->end);
    return needs_time && is_same_instant(row->begin, w->now);
}

static bool filters_unsent_messages(const struct world *w, const struct message_names *only)
{
    for (uint32_t i = 0; i < only->count; i++)
        for (uint32_t kind = 0; kind < w->algorithm->message_count; kind++)
            if (w->traffic[kind].sent > 0 && message_is_named(w->algorithm, kind, only->names[i]))
                return false;
    return only->count > 0;
}

static bool has_nodes_left(const struct world *w, uint32_t spec)
{
    const struct series *series = w->series.items;
    for (uint32_t i = 0; i < w->series.count; i++)
        if (series[i].spec == spec && series[i].next < series[i].end)
            return true;
    return false;
}

/* Of a fault that the scenario lists: why it had no effect, or MISS_NONE. */
static enum fault_miss miss_of_effect(const struct world *w, const struct fault_row *row)
{
    const struct fault_spec *spec = &w->scenario->faults[row->spec];
    if (filters_unsent_messages(w, &spec->arguments.only))
        return MISS_UNSENT;
    if (spec->step != 0 && has_nodes_left(w, row->spec))
        return MISS_UNFINISHED;
    return had_no_time(w, row) ? MISS_NO_TIME : MISS_NONE;
}

static bool ends_processes(const struct fault_row *row)
{
    return (fault_kinds[row->kind]->effects & (FAULT_CRASHES | FAULT_SHUTS_DOWN)) != 0;
}

/* A fault without an end of its own stays, unless a later one starts its processes again. */
static sim_ns effect_end(const struct world *w, const struct fault_row *row)
{
    const struct fault_row *after = (struct fault_row *) w->fault_rows.items + w->fault_rows.count;
    if (row->lasts || (fault_kinds[row->kind]->effects & FAULT_STARTS) != 0)
        return row->end;
    for (const struct fault_row *later = row; ends_processes(row) && later < after; later++)
        if (fault_kinds[later->kind]->effects == FAULT_STARTS)
            return later->begin;
    return w->now;
}

/* A write that a dead process never answered says nothing about what the process stores. */
static bool meets_write(const struct world *w, const struct fault_row *row)
{
    const sim_ns from = row->begin - times_timeout(w->scenario), until = effect_end(w, row);
    return client_was_acknowledged(w, from, until)
           || (!ends_processes(row) && client_has_tried(w, row->begin, until));
}

static bool is_fault_that_hit(const struct world *w, const struct fault_row *row)
{
    return row->counts_as_hit && scenario_hiccup(w->scenario, row->spec) == NULL;
}

static void miss_faults_without_writes(struct world *w)
{
    struct fault_row *rows = w->fault_rows.items;
    if (!client_was_acknowledged(w, 0, w->now))
        return; /* that has its own message */
    for (uint32_t i = 0; i < w->fault_rows.count; i++)
        if (is_fault_that_hit(w, &rows[i]) && meets_write(w, &rows[i]))
            return;
    for (uint32_t i = 0; i < w->fault_rows.count; i++)
        if (is_fault_that_hit(w, &rows[i]))
            take_hit_back(w, &rows[i], MISS_NO_WRITE);
}

static void miss_faults_without_effect(struct world *w)
{
    struct fault_row *rows = w->fault_rows.items;
    for (uint32_t i = 0; i < w->fault_rows.count; i++) {
        const bool is_listed = rows[i].spec < w->scenario->fault_count;
        const enum fault_miss reason = is_listed ? miss_of_effect(w, &rows[i]) : MISS_NONE;
        if (reason != MISS_NONE)
            take_hit_back(w, &rows[i], reason);
    }
    if (scenario_has_client(w->scenario))
        miss_faults_without_writes(w);
}

/* Each action counts as an occurrence, whether or not `chance` selects it. */
static enum fault_miss miss_of_absence(const struct world *w, uint32_t spec)
{
    const struct fault_spec *f = &w->scenario->faults[spec];
    const bool has_chance = f->chance < UINT64_C(1) << 32;
    if (f->when == NULL)
        return MISS_TOO_LATE;
    if (w->occurrences[spec] == 0)
        return has_chance ? MISS_CHANCE_UNUSED : MISS_NO_ACTION;
    return has_chance ? MISS_CHANCE_MISSED : MISS_TOO_LATE;
}

const struct miss_row *misses_finish(struct world *w, uint32_t *count)
{
    const bool is_whole = w->status == WORLD_ENDED && !steps_have_failed(w);
    if (!w->load_was_read)
        miss_unread_loads(w);
    if (is_whole)
        miss_faults_without_effect(w);
    *count = 0;
    for (uint32_t i = 0; i < row_count(w->scenario); i++) {
        struct miss_row m = w->misses[i];
        const bool was_due = m.timed || m.reason == MISS_NO_USABLE_LEADER;
        m.missed += has_not_begun(&m) && was_due;
        if (m.reason == MISS_TOO_LATE && m.entry.list == ENTRY_FAULTS)
            m.reason = miss_of_absence(w, m.entry.index);
        if (m.reason != MISS_NONE)
            w->misses[(*count)++] = m;
    }
    return w->misses;
}

/* ---- Questions about a result ---------------------------------------------------------------- */

uint64_t result_missed_faults(const struct run_result *r)
{
    uint64_t count = 0;
    for (uint32_t i = 0; i < r->miss_count; i++)
        count += r->misses[i].missed;
    return count;
}

bool result_missed_timed_fault(const struct run_result *r)
{
    for (uint32_t i = 0; i < r->miss_count; i++)
        if (r->misses[i].timed && r->misses[i].hit == 0 && !miss_had_target(r->misses[i].reason))
            return true;
    return false;
}
