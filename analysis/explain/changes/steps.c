#include "analysis/explain/changes/steps.h"

#include <math.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/explain/changes/judge.h"
#include "analysis/explain/changes/moves.h"
#include "sim/cluster/times.h"

#define SCREEN_RUNS 10u
#define OBJECTIVE_FACTOR 10u /* objectives need so many times the runs */
#define FINALISTS 6u
#define FAILURES_ENOUGH                                                                            \
    10u /* a solution gets the seeds in which the present settings fail so often */
#define CHEAP_RUNS_MAX 1000u
#define WRITTEN_RUNS_MAX 10000u
#define CHEAP_EVENTS UINT64_C(3000000)
#define REFUSALS_MAX 6u /* by the caller, whose trials are costly */
#define BISECTIONS 3u
#define FACTOR_MIN 0.125
#define FACTOR_MAX 16.0
#define LIMITED_REACH 1048576.0 /* with --vary, only its limits end the factors */
#define COSTLY_SIZE 10.0        /* more than that of any factor */
#define SETTING_SIZE 0.01

struct search {
    struct change_table *table;
    const struct goal_search *request;
    struct change_setup setup;
    struct change_row *plain;      /* a list: the moves that have no factor */
    uint64_t screen, final, fresh; /* the runs of each stage */
    unsigned step, refusals;
    unsigned finalists;       /* of this step */
    struct change_row **rows; /* of this step */
    size_t row_count;
};

/* ---- Runs ------------------------------------------------------------------------------------ */

struct watching {
    struct search *search;
    struct change_row *row;
};

/* The figures of all rows are of the same first seeds. */
static bool watch(void *context, const struct run_record *record)
{
    const struct watching *w = context;
    struct change_table *t = w->search->table;
    const bool is_written = w->row == &t->written;
    if (w->row->sample.runs >= (is_written ? w->search->final : t->written.sample.runs)
        || w->row->sample.runs >= CHANGE_SEEDS_MAX)
        return true;
    if (!change_sample_add(&w->row->sample, record, &w->search->setup))
        return false;
    if (is_written && t->written.sample.runs == 1)
        change_find_problems(t, record);
    return true;
}

static struct goal_runs runs_of(struct search *s, const struct change_row *row, uint64_t runs)
{
    return (struct goal_runs){row->scenario != NULL ? row->scenario : s->table->scenario,
                              s->table->seed, runs, .events = &s->setup.events,
                              .jobs = s->request->jobs};
}

static bool extend(struct search *s, struct change_row *row, uint64_t count)
{
    struct watching w = {s, row};
    struct goal_runs runs = runs_of(s, row, count);
    runs.watch = watch;
    runs.context = &w;
    if (!goal_sample_extend(&row->goals, &s->table->goals, runs, s->setup.failure))
        return false;
    row->is_dropped |= row != &s->table->written && !change_may_meet_goals(s->table, row);
    return true;
}

/* Spends at most `share` of the events that are left. */
static bool decide(struct search *s, struct goal_sample *sample, struct goal_runs runs,
                   double share)
{
    const uint64_t allowed = (uint64_t) (share * (double) s->setup.events);
    uint64_t left = allowed;
    runs.events = &left;
    const bool good = goal_sample_decide(sample, &s->table->goals, runs, s->setup.failure);
    s->setup.events -= allowed - left;
    return good;
}

static uint64_t clamp(uint64_t value, uint64_t least, uint64_t most)
{
    return value < least ? least : value > most ? most : value;
}

static uint64_t scale_of(const struct search *s)
{
    return s->table->goals.objectives.count > 0 ? OBJECTIVE_FACTOR : 1;
}

static uint64_t events_per_run(const struct change_row *row)
{
    return row->goals.events / row->goals.runs;
}

/* The runs as written show how often the goals fail, and so how many runs a solution needs. */
static bool run_written(struct search *s)
{
    struct change_row *written = &s->table->written;
    s->final = 1;
    if (!extend(s, written, 1) || written->goals.runs == 0)
        return !s->setup.failure->set;
    const uint64_t cost = events_per_run(written), cheap = CHEAP_EVENTS / cost;
    s->final = clamp(s->setup.events / cost / FINALISTS / 4, 1, CHANGE_SEEDS_MAX * scale_of(s));
    if (!extend(s, written, clamp(cheap, 1, clamp(s->final, 1, CHANGE_SEEDS_MAX))))
        return false;
    struct goal_runs runs = runs_of(s, written, clamp(cheap, 1, CHEAP_RUNS_MAX));
    runs.failures = scale_of(s) == 1 ? FAILURES_ENOUGH : 0;
    if (!decide(s, &written->goals, runs, 0.25))
        return false;
    runs.runs = WRITTEN_RUNS_MAX;
    runs.failures = FAILURES_ENOUGH;
    if (written->goals.failed_runs > 0 && !decide(s, &written->goals, runs, 0.25))
        return false;
    const struct goal_sample *now = &written->goals;
    s->fresh = now->failed_runs > 0 ? FAILURES_ENOUGH * now->runs / now->failed_runs : 0;
    s->fresh = clamp(s->fresh, clamp(cheap, FRESH_RUNS_MIN, CHEAP_RUNS_MAX), UINT64_MAX);
    return true;
}

/* ---- Rows ------------------------------------------------------------------------------------ */

const struct goal_sample *change_row_goals(const struct change_row *row)
{
    return row->fresh.runs > 0 ? &row->fresh : &row->goals;
}

static struct goal_score score_of(const struct search *s, const struct change_row *row)
{
    const struct change_table *t = s->table;
    const bool is_final = row->goals.runs >= s->final || s->finalists >= 2 * FINALISTS;
    return goals_judge(t->written.goals.results, change_row_goals(row)->results, t->goals.count,
                       is_final);
}

/* *made is NULL if the settings are refused, or give a new warning. */
static bool try_row(struct search *s, const struct remedy *remedy, double size,
                    struct change_row **made)
{
    struct change_table *t = s->table;
    *made = change_row_for(t, remedy);
    struct change_row *row = *made;
    if (row == NULL)
        return arena_check(&t->arena, s->setup.failure);
    if (row->step == 0) {
        row->step = s->step;
        row->size = size + SETTING_SIZE * remedy->changes.count;
        (void) ARRAY_APPEND(&t->arena, s->rows, s->row_count, row);
        if (s->request->progress != NULL)
            progress_say(s->request->progress, "step %u, change %zu", s->step, s->row_count);
    }
    if (!row->is_dropped && !extend(s, row, s->screen))
        return false;
    *made = row->is_dropped ? NULL : row;
    return true;
}

static bool try_move(struct search *s, const struct change_row *base, const struct remedy *move,
                     double size, struct change_row **made)
{
    struct remedy all = base->remedy.changes.count == 0 ? *move : base->remedy;
    bool fits = move->changes.count > 0;
    *made = NULL;
    for (unsigned i = 0; i < move->changes.count; i++)
        fits = fits && fix_changes_add(&all.changes, move->changes.list[i]);
    if (base->remedy.changes.count > 0)
        all = (struct remedy){all.changes, .cost = all.cost != NULL ? all.cost : move->cost,
                              .kind = all.kind > move->kind ? all.kind : move->kind};
    return !fits || try_row(s, &all, base->size + size, made);
}

static bool try_plain_moves(struct search *s, const struct change_row *base)
{
    const double timeout = (double) times_timeout(s->table->scenario);
    for (const struct change_row *move = s->plain; move != NULL; move = move->next) {
        const bool is_costly = move->kind == CHANGE_COSTLY || move->kind == CHANGE_VERSION;
        const double size
            = is_costly ? COSTLY_SIZE : fabs(log((double) times_timeout(move->scenario) / timeout));
        struct change_row *made;
        if (!fix_changes_share_keys(&base->remedy.changes, &move->remedy.changes)
            && !try_move(s, base, &move->remedy, size, &made))
            return false;
    }
    return true;
}

/* ---- Factors --------------------------------------------------------------------------------- */

struct line {
    const struct change_row *base;
    struct durations *durations;
    unsigned group;
};

static bool try_factor(struct search *s, const struct line *line, double factor,
                       struct change_row **made)
{
    const struct remedy move
        = durations_scale(line->durations, line->group, factor, &s->table->arena);
    return try_move(s, line->base, &move, fabs(log(factor)), made);
}

/* Whether `far` meets a goal that `near` misses. */
static bool meets_more(const struct search *s, const struct change_row *near,
                       const struct change_row *far)
{
    const struct goal_result *now = s->table->written.goals.results;
    for (unsigned i = 0; i < s->table->goals.count; i++)
        if (goal_is_missed(&now[i], &change_row_goals(near)->results[i])
            && !goal_is_missed(&now[i], &change_row_goals(far)->results[i]))
            return true;
    return false;
}

static bool bisect(struct search *s, const struct line *line, const struct change_row *near,
                   double from, double to)
{
    for (unsigned i = 0; i < BISECTIONS; i++) {
        const double middle = sqrt(from * to);
        struct change_row *row;
        if (!try_factor(s, line, middle, &row))
            return false;
        *(row == NULL || meets_more(s, near, row) ? &to : &from) = middle;
    }
    return true;
}

/* Goes outwards from the present value, by factors of `ratio`. */
static bool try_line(struct search *s, const struct line *line, double ratio)
{
    const double reach = s->request->limit_count > 0 ? LIMITED_REACH
                         : ratio > 1                 ? FACTOR_MAX
                                                     : 1 / FACTOR_MIN;
    const long count = lround(log(reach) / fabs(log(ratio)));
    const struct change_row *near = line->base;
    double factor = 1, near_factor = 1;
    bool was_taken = true;
    for (long i = 0; i < count; i++) {
        struct change_row *row;
        factor *= ratio;
        if (!try_factor(s, line, factor, &row))
            return false;
        /* The last value that a system takes seldom has a round factor. */
        const bool is_edge = row == NULL && was_taken && score_of(s, near).misses;
        const bool has_border = is_edge || (row != NULL && meets_more(s, near, row));
        if (has_border && !bisect(s, line, near, near_factor, factor))
            return false;
        was_taken = row != NULL;
        if (was_taken) {
            near = row;
            near_factor = factor;
        }
    }
    return true;
}

static bool try_moves(struct search *s, const struct change_row *base)
{
    const struct goal_search *r = s->request;
    struct durations *d = arena_take(&s->table->arena, sizeof *d);
    if (d == NULL)
        return arena_check(&s->table->arena, s->setup.failure);
    if (!durations_find(d, base->scenario != NULL ? base->scenario : r->scenario, r->limits,
                        r->limit_count, s->setup.failure))
        return false;
    /* Screening may take a third of the events. A group has about ten rows, and those with short
     * timers are costlier. */
    const uint64_t per_seed = events_per_run(base) * 15 * (d->group_count + 1);
    s->screen
        = clamp(s->setup.events / 3 / per_seed, 1, clamp(s->final, 1, SCREEN_RUNS * scale_of(s)));
    if (!try_plain_moves(s, base))
        return false;
    const double ratio = r->limit_count > 0 ? tune_factor(1) : 2;
    for (unsigned group = 0; group < d->group_count; group++) {
        const struct line line = {base, d, group};
        if (!try_line(s, &line, ratio) || !try_line(s, &line, 1 / ratio))
            return false;
    }
    return true;
}

/* ---- The choice ------------------------------------------------------------------------------ */

static bool can_go_on(const struct search *s)
{
    return s->setup.events > 0 && s->refusals < REFUSALS_MAX;
}

/* Sets row->meets_goals if new seeds, the probes and the caller agree. */
static bool verify(struct search *s, struct change_row *row)
{
    struct change_table *t = s->table;
    struct goal_runs runs = runs_of(s, row, s->fresh);
    runs.seed += CHANGE_SEEDS_MAX * scale_of(s);
    runs.failures = 1;
    row->is_verified = true;
    if (s->fresh > s->setup.events / events_per_run(row))
        return true;
    if (!decide(s, &row->fresh, runs, scale_of(s) > 1 ? 0.9 : 1))
        return false;
    row->is_dropped |= row->fresh.violations > 0;
    const struct goal_score score = score_of(s, row);
    if (row->is_dropped || row->fresh.runs < s->fresh || score.misses || score.is_open)
        return true;
    if (!change_probe(t, row, s->setup))
        return false;
    bool is_admitted = !change_is_rejected(t, row);
    if (is_admitted && s->request->admits != NULL
        && !s->request->admits(s->request->context, row, &is_admitted, s->setup.failure))
        return false;
    s->refusals += !is_admitted;
    row->is_dropped = !is_admitted;
    row->meets_goals = is_admitted;
    return true;
}

/* More runs can only refute a row. So only the leading one gets them, until it has had all. */
static bool find_best(struct search *s, struct change_row **best)
{
    struct goal_row *all = arena_array(&s->table->arena, s->row_count + 1, sizeof *all);
    while (all != NULL) {
        for (size_t i = 0; i < s->row_count; i++) {
            const struct change_row *row = s->rows[i];
            const bool is_out = row->is_dropped || (row->goals.runs < s->final && !can_go_on(s));
            all[i] = (struct goal_row){is_out ? (double) INFINITY : score_of(s, row).distance,
                                       row->size};
        }
        const size_t index = goals_choose(all, s->row_count);
        struct change_row *row = *best = index < s->row_count ? s->rows[index] : NULL;
        if (row == NULL || !can_go_on(s))
            return true;
        const bool is_screened = row->goals.runs < s->final;
        if (!is_screened && (row->is_verified || score_of(s, row).misses))
            return true;
        s->finalists += is_screened;
        if (!(is_screened ? extend(s, row, s->final) : verify(s, row)))
            return false;
        if (row->is_verified && !row->is_dropped && !score_of(s, row).misses)
            return true; /* it meets the goals, or has had all events that a verdict can get */
    }
    return arena_check(&s->table->arena, s->setup.failure);
}

/* A group can have settings that do not matter, and a later step can replace an earlier one. */
static bool drop_needless(struct search *s, struct change_row **best)
{
    for (unsigned i = (*best)->remedy.changes.count; i-- > 0 && can_go_on(s);) {
        const struct remedy *all = &(*best)->remedy;
        struct remedy less = {all->changes, .cost = all->cost, .kind = all->kind};
        struct change_row *row;
        less.changes.count--;
        memmove(&less.changes.list[i], &less.changes.list[i + 1],
                (less.changes.count - i) * sizeof *less.changes.list);
        if (less.changes.count == 0)
            break;
        if (!try_row(s, &less, (*best)->size, &row)
            || (row != NULL && !score_of(s, row).misses && !extend(s, row, s->final)))
            return false;
        if (row == NULL || row->is_dropped || row->is_verified || score_of(s, row).misses)
            continue;
        if (!verify(s, row))
            return false;
        *best = row->meets_goals ? row : *best;
    }
    return true;
}

/* *best stays the row "as written" if no step gains enough. */
static bool take_steps(struct search *s, struct change_row **best)
{
    for (s->step = 1; s->step <= s->request->steps && can_go_on(s); s->step++) {
        struct change_row *next = NULL;
        s->rows = NULL;
        s->row_count = s->finalists = 0;
        if (!try_moves(s, *best) || !find_best(s, &next))
            return false;
        if (next == NULL || !goals_gain(score_of(s, *best).distance, score_of(s, next).distance))
            return true;
        *best = next;
        if (next->meets_goals)
            return next->remedy.source != NULL || drop_needless(s, best);
        if (!score_of(s, next).misses)
            return true; /* only the events for a verdict are lacking */
    }
    return true;
}

/* The nearest row that meets a goal which `best` misses, and so shows the conflict; or NULL. */
static struct change_row *find_rival(const struct search *s, const struct change_row *best)
{
    struct change_row *rival = NULL;
    for (struct change_row *row = s->table->candidates; row != NULL; row = row->next) {
        if (row->is_dropped || row->goals.runs == 0 || !meets_more(s, best, row)
            || !meets_more(s, row, best))
            continue;
        if (rival == NULL || score_of(s, row).distance < score_of(s, rival).distance)
            rival = row;
    }
    return rival;
}

static bool show(struct search *s, struct change_row *row)
{
    struct change_table *t = s->table;
    if (row == NULL || row == &t->written)
        return true;
    if (!extend(s, row, t->written.sample.runs)
        || (!row->is_probed && !row->is_dropped && !change_probe(t, row, s->setup)))
        return false;
    if (row->is_dropped || change_is_rejected(t, row))
        return true;
    row->verdict = change_verdict_of(t, row);
    if (!change_row_rests_on_guess(t, row)) {
        t->rows[t->row_count++] = row;
    } else if (t->row_count == 0) {
        t->withheld = row;
        t->outcome = CHANGES_GUESSED;
    }
    return true;
}

static bool search_rows(struct search *s)
{
    struct change_table *t = s->table;
    struct change_row *best = &t->written;
    if (s->request->limit_count == 0 && !change_list_moves(t, s->setup.failure))
        return false;
    s->plain = t->candidates;
    t->candidates = NULL;
    bool good = take_steps(s, &best);
    change_rows_free(s->plain);
    t->is_spent = !best->meets_goals && (s->setup.events == 0 || !score_of(s, best).misses);
    for (const struct change_row *row = t->candidates; row != NULL; row = row->next)
        ++*(row->goals.runs > 0 ? &t->tried : &t->untried);
    good = good && show(s, best);
    return good
           && (best->meets_goals || t->outcome != CHANGES_JUDGED || show(s, find_rival(s, best)));
}

bool change_table_for_goals(struct change_table *t, const struct goal_search *request,
                            struct failure *failure)
{
    const struct scenario *scenario = request->scenario;
    struct search s
        = {t, request,
           .setup
           = {times_timeout(scenario), request->seed, request->events, failure, {NODE_NONE, 0}}};
    *t = (struct change_table){
        .scenario = scenario, .seed = request->seed, .goals = request->goals};
    if (t->goals.count == 0 || !run_written(&s))
        return !failure->set;
    /* Other timing would only hide a violation. */
    const bool has_work = goal_sample_failure(&t->written.goals, &t->goals) != NULL
                          && t->written.goals.violations == 0 && request->steps > 0;
    if (has_work)
        t->outcome = change_is_other_incident(t) ? CHANGES_OTHER_INCIDENT : CHANGES_JUDGED;
    const bool good = t->outcome != CHANGES_JUDGED || search_rows(&s);
    t->events = request->events - s.setup.events;
    return good && arena_check(&t->arena, failure);
}
