/* Replaces random faults by the faults that happened, with their times and nodes. */
#include "analysis/record/fault_target.h"
#include "analysis/search/shrink/sketch.h"
#include "sim/faults/schedule/chaos.h"

/* The definition of a fault. A fault of `chaos:` is drawn again from the seed. */
static const struct fault_spec *spec_of(struct sketch *s, const struct scenario *scenario,
                                        uint32_t number)
{
    uint32_t written = scenario->fault_count;
    if (number < written)
        return &scenario->faults[number];
    if (scenario_hiccup(scenario, number) != NULL)
        return &scenario_hiccup(scenario, number)->fault;
    struct fault_spec *spec = arena_take(&s->arena, sizeof *spec);
    struct selector_item *items = arena_array(&s->arena, CHAOS_ITEMS, sizeof *items);
    chaos_draw(scenario, s->seed, number - written, spec, items);
    return spec;
}

/* Reads the fault's nodes. NODE_NONE separates the lists. */
static void read_lists(struct sketch *s, const node_id *targets, uint32_t count,
                       struct sketch_fault *f)
{
    uint32_t separators = 0, used = 0;
    for (uint32_t i = 0; i < count; i++)
        separators += targets[i] == NODE_NONE;
    struct node_list *lists = arena_array(&s->arena, (size_t) separators + 1, sizeof *lists);
    node_id *ids = arena_array(&s->arena, count, sizeof *ids);
    uint32_t list = 0;
    lists[0].ids = ids;
    for (uint32_t i = 0; i < count; i++) {
        if (targets[i] == NODE_NONE) {
            lists[++list].ids = ids + used;
        } else {
            ids[used++] = targets[i];
            lists[list].count++;
        }
    }
    f->lists = lists;
    f->list_count = separators + 1;
}

/* Whether this occurrence was to hit some nodes. A kind whose nodes are optional hits the whole
 * network if it has no targets. */
static bool names_nodes(const struct fault_kind *kind, uint32_t target_count)
{
    for (uint32_t i = 0; i < kind->field_count; i++)
        if ((kind->fields[i].type == FIELD_NODES || kind->fields[i].type == FIELD_GROUPS)
            && (kind->fields[i].default_text == NULL || target_count > 0))
            return true;
    return false;
}

/* Writes a partition `bridge` as two blocks between its halves. */
static void add_bridge(struct sketch *s, struct sketch_fault f)
{
    const struct node_list left = f.lists[0], right = f.lists[2];
    for (int way = 0; way < 2; way++) {
        struct node_list *lists = arena_array(&s->arena, 2, sizeof *lists);
        lists[0] = way == 0 ? left : right;
        lists[1] = way == 0 ? right : left;
        f.kind = sketch_link_fault(FAULT_CUTS);
        f.lists = lists;
        f.list_count = 2;
        s->faults[s->fault_count++] = f;
    }
}

static bool is_leader(const struct selector *selector)
{
    return selector->count == 1 && selector->items[0].kind == SELECTOR_LEADER;
}

/* A hang or a pause that ended with its process keeps its own length. Otherwise it
 * would end by itself at that moment, also without the watchdog or the crash. */
static sim_ns length_of(const struct fault_spec *spec, const struct fault_row *row, sim_ns end)
{
    const bool is_of_process
        = (fault_kinds[row->kind]->effects & (FAULT_HANGS | FAULT_PAUSES)) != 0;
    const sim_ns length = row->end - row->begin;
    const bool ended_with_process
        = is_of_process && !spec->while_leading && row->end < end && length < spec->lasting.min;
    return ended_with_process ? spec->lasting.min : length;
}

/* Without `for`, a rate or a latency is a stage, which yields to later faults of its kind. */
static bool could_yield(const struct run_result *result, const struct fault_row *row)
{
    const struct field *value = &fault_kinds[row->kind]->fields[0];
    if (value->type != FIELD_RATE && value->type != FIELD_DISTRIBUTION)
        return false;
    const struct fault_row *end = result->faults + result->fault_count;
    for (const struct fault_row *later = row + 1; later < end; later++)
        if (later->kind == row->kind)
            return true;
    return false;
}

static void add_fault(struct sketch *s, const struct run_record *record,
                      const struct fault_row *row)
{
    const struct run_result *result = &record->result;
    const struct scenario *scenario = record->scenario;
    const struct fault_spec *spec = spec_of(s, scenario, row->spec);
    const struct fault_kind *kind = fault_kinds[row->kind];
    if (spec->step != 0)
        return; /* it stays a step */
    if (spec->while_leading && row->end == row->begin)
        return; /* its owner did not lead */
    const bool ends = (spec->has_for || spec->while_leading) && row->end > row->begin;
    const sim_ns end = scenario->step_count > 0 ? result->ended_at : scenario->duration;
    const struct groups *groups = &spec->arguments.groups;
    bool divides = kind->fields[0].type == FIELD_GROUPS;
    struct sketch_fault f = {.kind = row->kind,
                             .name = scenario_fault_name(scenario, row->spec),
                             .at = row->begin,
                             .lasting = length_of(spec, row, end),
                             .has_for = ends && row->end < end,
                             .was_cut = ends && row->end >= end,
                             .arguments = &spec->arguments,
                             .ring = divides && groups->kind == GROUPS_RING,
                             .hit_leader = is_leader(&spec->arguments.target),
                             .kept = true};
    if (f.was_cut && spec->has_for)
        f.has_for = could_yield(result, row);
    const node_id *targets = fault_target_nodes(result, row);
    read_lists(s, targets, row->target_count, &f);
    if (!names_nodes(kind, row->target_count))
        f.list_count = 0;
    if (!sketch_fault_is_whole(&f))
        return; /* the fault hit no node */
    if (divides && groups->kind == GROUPS_BRIDGE && f.list_count == 3)
        add_bridge(s, f);
    else
        s->faults[s->fault_count++] = f;
}

void sketch_freeze_faults(struct sketch *s, const struct run_record *record)
{
    const struct run_result *result = &record->result;
    s->faults = arena_array(&s->arena, 2 * (size_t) result->fault_count, sizeof *s->faults);
    s->fault_count = 0;
    for (uint32_t i = 0; i < result->fault_count; i++)
        add_fault(s, record, &result->faults[i]);
    sketch_keep(s, "faults", NULL, false);
    sketch_keep(s, "chaos", NULL, false);
    sketch_keep(s, "hiccups", NULL, false);
}
