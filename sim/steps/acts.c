#include "sim/steps/acts.h"

#include "sim/cluster/select_list.h"

extern const struct fault_kind duplicate_fault;

#define FIRST_STREAM (UINT64_C(3) << 32) /* between those of the faults and of the stalls */
#define FIXED_SELECTORS 6u

struct rng acts_stream(const struct world *w)
{
    return rng_stream(w->seed, RNG_FAULT, FIRST_STREAM + w->scenario->steps[w->steps->at].stream,
                      0);
}

/* The selectors of a fault, one by one; NULL after the last one. */
static const struct selector *selector_at(const struct fault_arguments *a, uint32_t i)
{
    const struct selector *const fixed[FIXED_SELECTORS]
        = {&a->target, &a->from, &a->to, &a->between.ends[0], &a->between.ends[1], &a->groups.of};
    if (i < FIXED_SELECTORS)
        return fixed[i];
    return i - FIXED_SELECTORS < a->groups.count ? &a->groups.listed[i - FIXED_SELECTORS] : NULL;
}

static bool is_known_before_start(enum selector_kind kind)
{
    return kind == SELECTOR_NODE || kind == SELECTOR_REGION || kind == SELECTOR_ALL
           || kind == SELECTOR_STORE || kind == SELECTOR_MAJORITY || kind == SELECTOR_MINORITY
           || kind == SELECTOR_NAMED;
}

bool acts_can_precede_start(const struct fault_spec *spec)
{
    const uint32_t of_network = FAULT_CUTS | FAULT_HOLDS | FAULT_LOSES | FAULT_DELAYS;
    const struct fault_kind *kind = fault_kinds[spec->kind];
    if ((kind->effects & of_network) == 0 && kind != &duplicate_fault)
        return false;
    const struct selector *selector;
    for (uint32_t i = 0; (selector = selector_at(&spec->arguments, i)) != NULL; i++)
        for (uint32_t k = 0; k < selector->count; k++)
            if (!is_known_before_start(selector->items[k].kind))
                return false;
    return true;
}

static struct node_set select_now(const struct world *w, const struct selector *selector)
{
    struct node_set set = {w->steps->words, w->set_words};
    struct rng stream = acts_stream(w);
    memset(set.words, 0, w->set_words * sizeof *set.words);
    select_nodes(w, selector, &stream, &set);
    return set;
}

/* Whether the list has more random items than there are nodes for them. */
static bool lacks_random_node(const struct world *w, const struct selector *list)
{
    struct node_set set = {w->steps->words, w->set_words};
    struct rng stream = acts_stream(w);
    memset(set.words, 0, w->set_words * sizeof *set.words);
    if (select_list(w, list, &stream, &set))
        return false;
    for (uint32_t i = 0; i < list->count; i++)
        if (select_is_random(&list->items[i]))
            w->steps->rows[w->steps->at].empty = list->items[i];
    return true;
}

/* `[leader, follower]` without a leader is not what the test means, so each item counts. */
static bool selects_nobody(const struct world *w, const struct selector *selector)
{
    for (uint32_t i = 0; i < selector->count; i++) {
        const struct node_set set = select_now(w, &(struct selector){&selector->items[i], 1});
        if (node_set_next(&set, 0) == NODE_NONE) {
            w->steps->rows[w->steps->at].empty = selector->items[i];
            return true;
        }
    }
    return lacks_random_node(w, selector);
}

/* No follower is in two groups of a partition, so all groups together can need too many. */
static bool lacks_follower(const struct world *w, const struct groups *groups)
{
    struct node_set taken = {w->steps->words, w->set_words};
    struct rng stream = acts_stream(w);
    memset(taken.words, 0, w->set_words * sizeof *taken.words);
    for (uint32_t i = 0; i < groups->count; i++)
        for (uint32_t k = 0; k < groups->listed[i].count; k++) {
            const struct selector one = {&groups->listed[i].items[k], 1};
            if (one.items->kind == SELECTOR_FOLLOWER && !select_list(w, &one, &stream, &taken)) {
                w->steps->rows[w->steps->at].empty = *one.items;
                return true;
            }
        }
    return false;
}

static bool is_one_node(const struct selector *end)
{
    if (end->count != 1)
        return false;
    const enum selector_kind kind = end->items->kind;
    return kind == SELECTOR_NODE || kind == SELECTOR_LEADER || kind == SELECTOR_FOLLOWER
           || kind == SELECTOR_RANDOM || kind == SELECTOR_HIGHEST || kind == SELECTOR_LOWEST;
}

/* Whether a random end of the step's `between` finds no node besides the other end. */
static bool lacks_second_end(const struct world *w, const struct scenario_step *step)
{
    if (step->kind != STEP_FAULT)
        return false;
    const struct selector *ends = w->scenario->faults[step->fault].arguments.between.ends;
    if (!is_one_node(&ends[0]) || !is_one_node(&ends[1]))
        return false;
    const struct selector_item both[] = {*ends[0].items, *ends[1].items};
    return lacks_random_node(w, &(struct selector){both, 2});
}

/* ---- Names ----------------------------------------------------------------------------------- */

/* Whether a selector of the step, which is a STEP_PICK or a STEP_FAULT, lacks a node. */
static bool lacks_node(const struct world *w, const struct scenario_step *step)
{
    if (step->kind == STEP_PICK)
        return selects_nobody(w, &step->picked);
    const struct fault_arguments *arguments = &w->scenario->faults[step->fault].arguments;
    const struct selector *selector;
    for (uint32_t i = 0; (selector = selector_at(arguments, i)) != NULL; i++)
        if (selects_nobody(w, selector))
            return true;
    return lacks_follower(w, &arguments->groups);
}

/* A network fault can name a node before the nodes start. */
static bool has_term(const struct world *w, node_id id)
{
    return world_is_running(w, id) || !w->steps->has_begun;
}

static uint64_t term_of(const struct world *w, node_id id)
{
    return world_is_running(w, id) ? world_view(w, id).term
                                   : node_initial_state(&w->nodes[id]).term;
}

/* Two steps with `follower` or `random` and `as` mean different nodes, if there are so many. */
static void prepare_name(struct world *w, const struct scenario_step *step)
{
    struct cursor_of_steps *cursor = w->steps;
    for (node_id id = 0; id < w->total; id++) {
        cursor->nodes[id].runs = has_term(w, id);
        cursor->nodes[id].view.term = term_of(w, id);
    }
    cursor->prefers_unnamed = true;
    if (lacks_node(w, step) || lacks_second_end(w, step))
        cursor->prefers_unnamed = false;
}

static void give_name(struct cursor_of_steps *cursor, uint32_t name, node_id id)
{
    struct step_node *node = &cursor->nodes[id];
    sim_assert(name < STEP_NAMES_MAX);
    node->names |= UINT64_C(1) << name;
    if (!node->runs)
        return;
    cursor->names_with_term |= UINT64_C(1) << name;
    if (node->view.term > cursor->terms_before[name])
        cursor->terms_before[name] = node->view.term;
}

static enum step_outcome pick(struct world *w, const struct scenario_step *step)
{
    const struct node_set set = select_now(w, &step->picked);
    for (node_id id = node_set_next(&set, 0); id != NODE_NONE; id = node_set_next(&set, id + 1))
        give_name(w->steps, step->name, id);
    return STEP_PASSED;
}

/* ---- Writes ---------------------------------------------------------------------------------- */

/* As with the workload, only a node that acts as leader takes a write. */
static enum step_outcome give_writes(struct world *w, const struct scenario_step *step)
{
    if (selects_nobody(w, &step->picked))
        return STEP_NOBODY;
    const struct node_set set = select_now(w, &step->picked);
    struct rng stream = acts_stream(w);
    for (node_id id = node_set_next(&set, 0); id != NODE_NONE; id = node_set_next(&set, id + 1))
        if (id >= w->node_count || !world_serves(w, id))
            return STEP_NO_LEADER;
    for (node_id id = node_set_next(&set, 0); id != NODE_NONE; id = node_set_next(&set, id + 1)) {
        w->cause = UINT64_MAX;
        workload_begin(w, &w->nodes[id],
                       distribution_draw(&w->scenario->workload.duration, &stream), 0, 0);
    }
    return STEP_PASSED;
}

/* ---- Faults ---------------------------------------------------------------------------------- */

static enum step_outcome begin_fault(struct world *w, const struct scenario_step *step)
{
    const uint32_t occurrence = w->faults_begun;
    schedule_begin(w, step->fault);
    if (w->status == WORLD_OUT_OF_MEMORY)
        return STEP_UNDER_WAY;
    w->steps->rows[w->steps->at].fault = occurrence + 1;
    const struct fault_row *row = schedule_row(w, occurrence);
    const node_id *targets = w->fault_targets.items;
    for (uint32_t i = 0; step->name != STEP_NO_NAME && i < row->target_count; i++) {
        if (targets[row->target_begin + i] == NODE_NONE)
            break; /* the name means the first group */
        give_name(w->steps, step->name, targets[row->target_begin + i]);
    }
    return row->miss == MISS_NONE ? STEP_PASSED : STEP_MISSED;
}

static void end_fault(struct world *w, uint32_t spec)
{
    for (uint32_t slot = 0; slot < w->faults.count; slot++) {
        const struct active_fault *f = (const struct active_fault *) w->faults.items + slot;
        w->cause = UINT64_MAX;
        if (f->active && f->spec == spec)
            schedule_end(w, slot);
    }
}

/* Processes start last, so that their first messages meet a healed network. */
static enum step_outcome end_faults(struct world *w)
{
    const struct scenario *s = w->scenario;
    for (unsigned starts = 0; starts < 2; starts++)
        for (const struct scenario_step *step = s->steps; step < s->steps + w->steps->at; step++) {
            if (step->ended_by != w->steps->at + 1)
                continue;
            const uint32_t effects = fault_kinds[s->faults[step->fault].kind]->effects;
            if (((effects & (FAULT_CRASHES | FAULT_SHUTS_DOWN)) != 0) == starts)
                end_fault(w, step->fault);
        }
    world_tell_resumed(w);
    return STEP_PASSED;
}

enum step_outcome acts_take(struct world *w)
{
    const struct scenario_step *step = &w->scenario->steps[w->steps->at];
    w->cause = UINT64_MAX;
    if (step->kind == STEP_END)
        return end_faults(w);
    if (step->kind == STEP_WRITE)
        return give_writes(w, step);
    sim_assert(step->kind == STEP_FAULT || step->kind == STEP_PICK);
    if (lacks_node(w, step))
        return STEP_NOBODY;
    if (step->name != STEP_NO_NAME)
        prepare_name(w, step);
    const enum step_outcome outcome
        = step->kind == STEP_PICK ? pick(w, step) : begin_fault(w, step);
    w->steps->prefers_unnamed = false;
    return outcome;
}
