/* Warnings about faults that can do nothing, whatever happens in a run. What depends on the run,
 * such as a crash of the leader before the first election, is for sim/faults/schedule/misses.c. */
#include "scenarios/language/read/objectives.h"
#include "scenarios/language/read/reader.h"
#include "scenarios/language/warnings/look.h"
#include "sim/faults/schedule/occurrences.h"
#include "sim/faults/schedule/severity.h"
#include "sim/steps/step.h"

extern const struct fault_kind duplicate_fault;

/* The estimate of false failovers has its own runs, in which a rare stall does occur. But it tests
 * no other goal, and no failure. */
static bool is_tested_by_estimate(const struct scenario *s, const struct fault_spec *f)
{
    const enum fault_nature nature = severity_nature(f);
    const sim_ns shortest = f->has_for ? f->lasting.min : SIM_FOREVER;
    const bool is_stall = nature != NATURE_ADJUSTMENT && !severity_is_failure(s, f, shortest);
    if (!f->recurring || !is_stall || s->expectation_count > 0)
        return false;
    struct arena arena = {};
    const struct objectives objectives = scenario_objectives(&arena, s);
    bool has_only_rates = objectives.count > 0;
    for (uint32_t i = 0; i < objectives.count; i++) {
        const struct objective_term *root = objectives.all[i].root;
        has_only_rates
            &= root->kind == OBJECTIVE_BOUND && objective_bound_is_estimated(&root->bound);
    }
    arena_free(&arena);
    return has_only_rates;
}

/* Each of these functions returns the reason why a fault does nothing, or NULL. */

static const char *idle_by_time(const struct scenario *s, const struct fault_spec *f)
{
    const bool is_undone = fault_kinds[f->kind]->duration == FAULT_LASTING;
    const bool is_drawn = occurrences_begin_after_drawn_gap(f);
    const struct sim_range first = fault_first_time(f);
    if (!is_drawn && f->until > 0 && first.min >= f->until)
        return "never begins: `every` must be shorter than `until`";
    if (!is_drawn && !f->has_first && first.min >= s->duration && is_tested_by_estimate(s, f))
        return f->has_for && f->lasting.max == 0 ? "has no effect: `for` is 0s" : NULL;
    if (!is_drawn && first.min > s->duration)
        return "never begins: `every` is longer than `duration`";
    if (f->has_first && first.min == s->duration)
        return "never begins: `at` must be earlier than `duration`";
    if (!is_drawn && f->recurring && first.min == s->duration)
        return "never begins: `every` must be shorter than `duration`";
    if (!is_drawn && first.min == s->duration && s->settle == 0)
        return "can show nothing: the run ends when it begins";
    if (!is_drawn && first.min == s->duration && is_undone && s->heal == HEAL_ALL)
        return "has no effect: `settle` ends it when it begins";
    if (f->has_for && f->lasting.max == 0 && is_undone)
        return "has no effect: `for` is 0s";
    return NULL;
}

/* Whether no time can pass in this step, and no node can send a message. */
static bool only_looks(const struct scenario_step *step)
{
    return step->kind == STEP_PICK || (step->kind == STEP_CHECK && step->time.max == 0);
}

static const char *idle_by_steps(const struct scenario *s, const struct fault_spec *f)
{
    if (f->step == 0 || fault_kinds[f->kind]->duration != FAULT_LASTING)
        return NULL;
    uint32_t next = f->step; /* the index of the step that follows */
    while (next < s->step_count && only_looks(&s->steps[next]))
        next++;
    if (s->steps[f->step - 1].ended_by == next + 1)
        return "has no effect: `end` follows in the same instant; add a wait, such as `wait: 2 "
               "timeouts`";
    const bool may_stay = s->settle > 0 && s->heal != HEAL_ALL;
    if (next == s->step_count && s->ends_with_steps && !may_stay)
        return "has no effect: the steps end in the same instant; add a wait, such as `wait: 2 "
               "timeouts`";
    return NULL;
}

/* A rate of 0 can lift the network's own rate, or that of another fault. */
static bool may_lift_a_rate(const struct scenario *s, const struct fault_spec *f)
{
    const bool loses = (fault_kinds[f->kind]->effects & FAULT_LOSES) != 0;
    const struct link_conditions *usual = &s->network;
    if (s->link_count > 0 || s->chaos.faults > 0 || s->hiccup_count > 0)
        return true;
    for (uint32_t i = 0; i < s->fault_count; i++)
        if (s->faults[i].kind == f->kind && s->faults[i].arguments.rate > 0)
            return true;
    return loses ? usual->loss > 0 || usual->has_burst : usual->duplicate > 0;
}

static const char *idle_by_amount(const struct scenario *s, const struct fault_spec *f)
{
    const struct fault_kind *kind = fault_kinds[f->kind];
    if (kind == &duplicate_fault && s->transport == TRANSPORT_TCP)
        return "has no effect: TCP delivers no message twice";
    for (const struct field *p = kind->fields; p < kind->fields + kind->field_count; p++) {
        if (p->type == FIELD_RATE && f->arguments.rate == 0 && !may_lift_a_rate(s, f))
            return "has no effect: its rate is 0";
        if (p->type == FIELD_FACTOR && kind->duration == FAULT_LASTING
            && f->arguments.factor == 1000)
            return "has no effect: its factor is 1";
        if (p->type == FIELD_SIGNED && f->arguments.by == 0)
            return "has no effect: `by` is 0s";
    }
    return NULL;
}

static bool may_happen(const struct scenario *s, enum fault_effect effect)
{
    for (uint32_t i = 0; i < s->fault_count; i++)
        if ((fault_kinds[s->faults[i].kind]->effects & effect) != 0)
            return true;
    return s->chaos.faults > 0 && s->members_change;
}

static const char *idle_item(const struct scenario *s, const struct selector_item *item)
{
    if (item->kind == SELECTOR_SPARE && s->spares == 0 && !may_happen(s, FAULT_REMOVES))
        return "has no target: the cluster has no `spares`";
    if (item->kind == SELECTOR_LEARNER && !may_happen(s, FAULT_ADDS))
        return "has no target: no fault adds a learner";
    return NULL;
}

static const char *idle_selector(const struct scenario *s, const struct selector *selector)
{
    const char *reason = NULL;
    for (uint32_t i = 0; i < selector->count; i++)
        if ((reason = idle_item(s, &selector->items[i])) == NULL)
            break;
    return reason;
}

static bool is_only(const struct selector *selector, enum selector_kind kind)
{
    return selector->count == 1 && selector->items[0].kind == kind;
}

static bool are_one_node(const struct selector *a, const struct selector *b)
{
    if (is_only(a, SELECTOR_NODE) && is_only(b, SELECTOR_NODE))
        return a->items[0].index == b->items[0].index;
    return is_only(a, SELECTOR_LEADER) && is_only(b, SELECTOR_LEADER);
}

static bool lists_all_nodes(const struct scenario *s, const struct selector *group)
{
    for (uint32_t i = 0; i < group->count; i++)
        if (group->items[i].kind >= SELECTOR_LEADER)
            return false;
    for (node_id id = 0; id < s->nodes + s->services; id++)
        if (!names_node(s, group, id))
            return false;
    return true;
}

static const char *idle_by_nodes(const struct scenario *s, const struct fault_spec *f)
{
    const struct fault_arguments *a = &f->arguments;
    const uint32_t effects = fault_kinds[f->kind]->effects;
    const struct selector *const selectors[] = {&a->target, &a->from, &a->to};
    for (unsigned i = 0; i < sizeof selectors / sizeof(const struct selector *); i++)
        if (idle_selector(s, selectors[i]) != NULL)
            return idle_selector(s, selectors[i]);
    if (are_one_node(&a->from, &a->to) || are_one_node(&a->between.ends[0], &a->between.ends[1]))
        return "has no effect: both ends are the same node";
    if (a->groups.count == 1 && lists_all_nodes(s, &a->groups.listed[0]))
        return "has no effect: all nodes are in one group";
    if ((effects & FAULT_HANDS_OVER) != 0 && is_only(&a->target, SELECTOR_LEADER))
        return "has no effect: it names the next leader, so write `follower` or a node";
    if (effects == FAULT_CRASHES && is_only(&a->target, SELECTOR_CRASHED)
        && s->transport != TRANSPORT_TCP && !s->algorithm->machine_keeps_office)
        return "has no target: `crashed` selects nodes that are down already";
    return NULL;
}

void look_at_idle_faults(struct look *l)
{
    const struct scenario *s = l->scenario;
    for (uint32_t i = 0; i < s->fault_count && i < FAULTS_LOOKED_AT; i++) {
        const struct fault_spec *f = &s->faults[i];
        const char *reason = idle_by_time(s, f);
        reason = reason != NULL ? reason : idle_by_steps(s, f);
        reason = reason != NULL ? reason : idle_by_amount(s, f);
        reason = reason != NULL ? reason : idle_by_nodes(s, f);
        if (reason != NULL)
            tell_idle(l, entry_of(l, i), "this `%s` %s", fault_kinds[f->kind]->name, reason);
        else
            is_used(l, entry_of(l, i));
    }
}
