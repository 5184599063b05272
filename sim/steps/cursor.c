#include "sim/steps/cursor.h"

#include "sim/base/apart.h"
#include "sim/cluster/times.h"
#include "sim/observe/collector.h"
#include "sim/steps/acts.h"
#include "sim/steps/condition.h"

bool steps_create(struct world *w)
{
    if (w->scenario->step_count == 0)
        return true;
    struct cursor_of_steps *c = w->steps = memory_zeroed(&w->memory, sizeof *c);
    if (c == NULL)
        return false;
    c->world = w;
    if (w->scenario->ends_with_steps)
        c->extension = times_overlap(w->scenario);
    c->rows = memory_zeroed(&w->memory, w->scenario->step_count * sizeof *c->rows);
    c->nodes = memory_zeroed(&w->memory, w->total * sizeof *c->nodes);
    c->words = memory_zeroed(&w->memory, w->set_words * sizeof *c->words);
    return c->rows != NULL && c->nodes != NULL && c->words != NULL;
}

void steps_destroy(struct world *w)
{
    struct cursor_of_steps *c = w->steps;
    if (c == NULL)
        return;
    memory_release(&w->memory, c->rows, w->scenario->step_count * sizeof *c->rows);
    memory_release(&w->memory, c->nodes, w->total * sizeof *c->nodes);
    memory_release(&w->memory, c->words, w->set_words * sizeof *c->words);
    memory_release(&w->memory, c->deeds.items, c->deeds.capacity * sizeof(struct deed));
    memory_release(&w->memory, c, sizeof *c);
}

void steps_reset(struct world *w)
{
    struct cursor_of_steps *c = w->steps;
    if (c == NULL)
        return;
    for (uint32_t i = 0; i < w->scenario->step_count; i++)
        c->rows[i] = (struct step_row){.begin = TIME_NONE, .end = TIME_NONE};
    memset(c->nodes, 0, w->total * sizeof *c->nodes);
    memset(c->terms_before, 0, sizeof c->terms_before);
    c->names_with_term = 0;
    c->at = c->deeds.count = c->deeds_used = 0;
    c->due = 0;
    c->has_begun = c->has_waited = false;
    w->end = sim_add(scenario_end(w->scenario),
                     w->scenario->ends_with_steps ? c->extension : w->options.overtime);
}

void steps_put_result(const struct world *w, struct run_result *r)
{
    if (w->steps == NULL)
        return;
    r->steps = w->steps->rows;
    r->step_count = w->scenario->step_count;
    r->step_nodes = w->steps->nodes;
    r->step_node_count = steps_failed(r) != NULL ? w->total : 0;
}

const struct step_row *world_steps(const struct world *w)
{
    return w->steps == NULL ? NULL : w->steps->rows;
}

bool steps_has_name(const struct world *w, node_id node, uint32_t name)
{
    sim_assert(node < w->total);
    sim_assert(name < w->scenario->step_name_count);
    return ((w->steps->nodes[node].names >> name) & 1) != 0;
}

bool steps_pass_over(const struct world *w, node_id node)
{
    return w->steps != NULL && w->steps->prefers_unnamed && w->steps->nodes[node].names != 0;
}

bool steps_are_over(const struct world *w)
{
    return w->steps->at == w->scenario->step_count;
}

bool steps_have_failed(const struct world *w)
{
    struct run_result so_far = {0};
    steps_put_result(w, &so_far);
    return steps_failed(&so_far) != NULL;
}

/* ---- Deeds ----------------------------------------------------------------------------------- */

static void on_record(void *context, const struct world *w, const struct record *r)
{
    struct cursor_of_steps *c = context;
    struct deed *deed = steps_are_over(w) ? NULL : world_append(c->world, &c->deeds, sizeof *deed);
    if (deed != NULL)
        *deed = condition_deed(w, r, select_leader(w));
}

struct observer steps_observer(struct world *w)
{
    uint64_t interest = 0;
    for (uint32_t i = 0; i < w->scenario->step_count; i++)
        interest |= condition_interest(w->scenario->steps[i].condition);
    return (struct observer){w->steps, interest, on_record, NULL};
}

static void forget_deeds(struct cursor_of_steps *c)
{
    c->deeds.count = c->deeds_used = 0;
}

/* ---- The end --------------------------------------------------------------------------------- */

/* The other events of this instant still happen. Metrics need a run that is longer than 0. */
static void end_run_after(struct world *w, sim_ns time)
{
    const sim_ns end = sim_add(w->now, time);
    sim_assert(end <= w->end);
    w->end = end > 0 ? end : 1;
}

static void fail(struct world *w)
{
    struct cursor_of_steps *c = w->steps;
    for (node_id id = 0; id < w->total; id++) {
        struct step_node *node = &c->nodes[id];
        node->runs = world_is_running(w, id);
        node->is_paused = world_is_paused(w, id);
        node->view = node->runs ? world_view(w, id) : (struct node_view){0};
    }
    c->at = w->scenario->step_count;
    end_run_after(w, 0);
}

static void finish_step(struct world *w, enum step_outcome outcome)
{
    struct cursor_of_steps *c = w->steps;
    const struct scenario *s = w->scenario;
    c->rows[c->at].outcome = outcome;
    c->rows[c->at].end = w->now;
    c->at++;
    if (outcome != STEP_PASSED) {
        fail(w);
        return;
    }
    if (!steps_are_over(w))
        return;
    const sim_ns extension = collector_has_overlap(w->collector) ? c->extension : 0;
    if (s->ends_with_steps)
        end_run_after(w, sim_add(extension, s->settle));
    if (s->settle > 0)
        world_push(w, s->ends_with_steps ? w->end - s->settle : s->duration, EVENT_SETTLE, 0);
}

/* ---- One step after the other ---------------------------------------------------------------- */

static void begin_step(struct world *w, const struct scenario_step *step)
{
    struct cursor_of_steps *c = w->steps;
    struct rng stream = acts_stream(w);
    c->rows[c->at].outcome = STEP_UNDER_WAY;
    c->rows[c->at].begin = w->now;
    c->due = sim_add(w->now, rng_between(&stream, step->time.min, step->time.max));
    /* One callback can satisfy several waits in a row. Any other step looks only ahead. */
    if (step->kind != STEP_WAIT && c->has_waited) {
        forget_deeds(c);
        c->has_waited = false;
    }
}

/* What the present step makes of this moment, while it still has time. */
static enum step_outcome look(struct world *w, const struct scenario_step *step)
{
    struct cursor_of_steps *c = w->steps;
    if (step->kind == STEP_SLEEP)
        return STEP_UNDER_WAY;
    if (step->condition == NULL)
        return acts_take(w);
    const struct condition_answer answer = condition_ask(w, step->condition);
    c->rows[c->at].met_none = !answer.holds && answer.met_none;
    if (step->kind == STEP_CHECK && !answer.holds)
        return STEP_FALSE;
    if (step->kind == STEP_CHECK)
        return step->time.max == 0 ? STEP_PASSED : STEP_UNDER_WAY;
    if (!answer.holds)
        return STEP_UNDER_WAY;
    c->deeds_used = answer.deeds_used;
    c->has_waited = true;
    return STEP_PASSED;
}

static bool can_precede_start(const struct scenario *s, const struct scenario_step *step)
{
    return step->kind == STEP_FAULT && acts_can_precede_start(&s->faults[step->fault]);
}

static void take_steps(struct world *w)
{
    struct cursor_of_steps *c = w->steps;
    while (!steps_are_over(w) && w->status == WORLD_RUNNING) {
        const struct scenario_step *step = &w->scenario->steps[c->at];
        if (!c->has_begun && !can_precede_start(w->scenario, step))
            return;
        if (c->rows[c->at].outcome == STEP_NOT_REACHED)
            begin_step(w, step);
        const enum step_outcome outcome = look(w, step);
        if (outcome == STEP_UNDER_WAY || w->status != WORLD_RUNNING)
            return;
        finish_step(w, outcome);
    }
}

/* All events until now are over, and so is the time of the present step or of the run. */
static void time_is_over(struct world *w)
{
    struct cursor_of_steps *c = w->steps;
    if (!c->has_begun) {
        c->has_begun = true;
        return;
    }
    forget_deeds(c);
    if (w->now < c->due)
        finish_step(w, STEP_TOO_LATE);
    else
        finish_step(w, w->scenario->steps[c->at].kind == STEP_WAIT ? STEP_TIMED_OUT : STEP_PASSED);
}

APART bool steps_handle_next(struct world *w, sim_ns until)
{
    struct cursor_of_steps *c = w->steps;
    if (!c->has_begun && w->events == 0)
        take_steps(w);
    if (steps_are_over(w))
        return world_handle_next(w, until < w->end ? until : w->end);
    if (c->has_begun) /* the first wait also sees what the nodes did when they started */
        forget_deeds(c);
    const sim_ns due = c->due < w->scenario->duration ? c->due : w->scenario->duration;
    if (!world_handle_next(w, due < until ? due : until)) {
        if (due > until)
            return false;
        w->now = due;
        time_is_over(w);
    }
    take_steps(w);
    return true;
}

APART void steps_run(struct world *w, sim_ns until, uint64_t events_max)
{
    while (w->status == WORLD_RUNNING && w->events < events_max && steps_handle_next(w, until))
        continue;
}
