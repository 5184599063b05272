/* The timeouts among which the user's options choose: a grid around the present ones. */
#include <math.h>
#include <stdlib.h>

#include "analysis/base/builder.h"
#include "analysis/operate/tune/candidate.h"
#include "scenarios/language/systems/translation.h"

#define LOWEST_STEP (-3 * TUNE_STEPS)   /* an eighth; shorter heartbeats cost a lot */
#define FARTHEST_STEP (20 * TUNE_STEPS) /* a million times */
#define LIMIT_HALVINGS 5u
#define REACH 16.0 /* times the longest stall: some systems tolerate a tenth of their timeout */
#define REQUIRED_REACH 64.0 /* times the present timeout */

struct walk {
    struct tune *tune;
    const struct tune_space *space;
    const struct fix *base;
    struct tune_grid *grid;
    int lowest, highest; /* steps of the first dimension */
    struct failure *failure;
};

/* NULL if the settings are invalid, or are the present ones. */
static struct tune_candidate *make(const struct walk *w, const struct tune_point *point)
{
    struct fix *fix = NULL;
    if (w->failure->set || !fix_make(w->tune->search, w->base, NULL, point, &fix, w->failure))
        return NULL;
    return fix != w->tune->now->fix ? tune_candidate_of(w->tune, fix) : NULL;
}

static void add(const struct walk *w, const struct tune_point *point)
{
    struct tune_grid *g = w->grid;
    struct tune_candidate *c = g->count < TUNE_GRID_MAX ? make(w, point) : NULL;
    for (unsigned i = 0; i < g->count && c != NULL; i++)
        if (g->all[i] == c)
            c = NULL;
    if (c != NULL)
        g->all[g->count++] = c;
}

static bool is_limited(const struct tune_space *space, unsigned d)
{
    for (unsigned i = 0; i < space->setting_count; i++)
        if ((space->dimensions[d].settings >> i & 1) != 0 && space->settings[i].limits.max > 0)
            return true;
    return false;
}

/* The first dimension takes every step. The others halve their settings once or twice, or double
 * them to tolerate more. */
static bool is_on_grid(const struct walk *w, unsigned d, int step)
{
    if (w->space->dimensions[d].is_switch)
        return step == 0 || step == 1;
    if (d == 0)
        return step >= w->lowest && step <= w->highest;
    const bool is_near
        = abs(step) <= 2 * TUNE_STEPS && (step <= 0 || w->tune->request.min_tolerance > 0);
    return step % TUNE_STEPS == 0 && (is_limited(w->space, d) || is_near);
}

/* Adds the points whose steps, from dimension `d` on, add up to this distance. */
static void add_ring(const struct walk *w, struct tune_point *point, unsigned d, int distance)
{
    if (d == w->space->dimension_count) {
        if (distance == 0)
            add(w, point);
        return;
    }
    for (int step = -distance; step <= distance; step++) {
        point->steps[d] = step;
        if (is_on_grid(w, d, step))
            add_ring(w, point, d + 1, distance - abs(step));
    }
    point->steps[d] = 0;
}

/* Only --ride-out and --require can demand more than the longest sensible timeout. */
static int highest_step(const struct tune *t)
{
    const double timeout = (double) t->now->timeout / 1e9;
    const double demanded = (t->now->unmet & UNMET_REQUIRE) != 0 ? REQUIRED_REACH : 0;
    const double factor = fmax(fmax(t->search->range.longest / t->search->range.present, demanded),
                               REACH * t->request.min_tolerance / timeout);
    int step = 0;
    while (step < FARTHEST_STEP && tune_factor(step + 1) <= factor)
        step++;
    return step;
}

static void note_limit(const struct walk *w)
{
    struct tune *t = w->tune;
    const struct translation *system = scenario_translation(t->request.scenario);
    char values[TUNE_SETTINGS_MAX][TUNE_VALUE_MAX];
    struct override changes[TUNE_SETTINGS_MAX];
    struct diagnostics wrong = {0};
    const int count
        = tune_changes(w->space, &(struct tune_point){.steps = {w->highest}}, values, changes);
    struct scenario *s
        = count > 0 ? scenario_changed(t->request.scenario, changes, (unsigned) count, &wrong)
                    : NULL;
    if (wrong.out_of_memory)
        (void) failure_set(w->failure, "out of memory");
    else if (s == NULL && wrong.count > 0)
        t->limit = builder_format(t->request.arena, "%s", wrong.items[0].message);
    else if (s != NULL && system != NULL
             && make(w, &(struct tune_point){.steps = {w->highest}})
                    == make(w, &(struct tune_point){.steps = {w->highest - 1}}))
        t->limit
            = builder_format(t->request.arena, "nothing changes; `conclave describe %s` says why",
                             system->system->name);
    scenario_free(s);
    diagnostics_clear(&wrong);
}

/* The longest value that the system takes seldom lies on the grid. Without it, "no settings" could
 * be wrong. */
static void add_last(const struct walk *w)
{
    int step = w->highest;
    while (step > 0 && make(w, &(struct tune_point){.steps = {step}}) == NULL)
        step--;
    note_limit(w);
    if (step == w->highest)
        return;
    double low = tune_factor(step), high = tune_factor(step + 1);
    for (unsigned i = 0; i < LIMIT_HALVINGS; i++) {
        const double middle = (low + high) / 2;
        *(make(w, &(struct tune_point){.stretch = middle}) != NULL ? &low : &high) = middle;
    }
    add(w, &(struct tune_point){.stretch = low});
}

static double distance(const struct tune_candidate *a, const struct tune_candidate *b)
{
    return fabs(log((double) a->timeout / (double) b->timeout));
}

bool tune_list_grid(struct tune *t, const struct tune_candidate *base, struct tune_grid *grid,
                    struct failure *failure)
{
    const bool limited = t->request.limit_count > 0;
    const struct walk w = {t,
                           &t->search->space,
                           base->fix,
                           grid,
                           limited ? -FARTHEST_STEP : LOWEST_STEP,
                           limited ? FARTHEST_STEP : highest_step(t),
                           failure};
    struct tune_point point = {0};
    grid->count = 0;
    if (!limited && t->request.min_tolerance > 0 && tune_timeout(w.space) != NULL)
        add_last(&w);
    for (int ring = 1; ring <= FARTHEST_STEP; ring++)
        add_ring(&w, &point, 0, ring);
    for (unsigned i = 1; i < grid->count; i++) {
        struct tune_candidate *c = grid->all[i];
        unsigned at = i;
        for (; at > 0 && distance(c, base) < distance(grid->all[at - 1], base); at--)
            grid->all[at] = grid->all[at - 1];
        grid->all[at] = c;
    }
    return !failure->set && arena_check(t->request.arena, failure);
}

bool tune_find_step(struct tune *t, int step, struct tune_candidate **found,
                    struct failure *failure)
{
    struct tune_grid grid = {0};
    struct tune_point point = {0};
    const int side = step < 0 ? -1 : 1;
    for (int i = 0; i < 2 * FARTHEST_STEP && grid.count == 0; i++) {
        const int tried = step + side * (i % 2 == 0 ? i / 2 : -(i + 1) / 2);
        const struct walk w = {t, &t->search->space, NULL, &grid, tried, tried, failure};
        for (int more = 0; tried * side > 0 && more <= 2 * TUNE_STEPS && grid.count == 0; more++)
            add_ring(&w, &point, 0, abs(tried) + more);
        if (t->request.limit_count == 0 && i == 2 * TUNE_STEPS)
            break;
    }
    *found = grid.all[0];
    return !failure->set && arena_check(t->request.arena, failure);
}
