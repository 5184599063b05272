#include "analysis/explain/changes/search.h"

#include <math.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/explain/changes/moves.h"
#include "analysis/explain/changes/probes.h"

#define BISECTIONS 3u
#define SHORTEST_FACTOR 0.125
#define LIMITED_REACH 1048576.0 /* with --vary, only its limits end the factors */
#define COSTLY_SIZE 20.0        /* more than that of any factor */
#define SETTING_SIZE 0.1

struct walk {
    struct search *search;
    struct failure *failure;
    const struct search_row *base;
    struct search_row *best;
    struct durations *durations; /* of the base */
};

void search_add_move(struct search *s, const struct remedy *move)
{
    if (move != NULL)
        (void) ARRAY_APPEND(s->arena, s->moves, s->move_count, move);
}

/* ---- Rows ------------------------------------------------------------------------------------ */

static double total_of(const struct search_row *row)
{
    return row->score.distance + row->score.cost;
}

static bool is_in(const struct search_row *row)
{
    return row != NULL && !row->score.is_out;
}

static bool is_at_goal(const struct search_row *row)
{
    return is_in(row) && row->score.distance == 0;
}

static double size_of(const struct remedy *r)
{
    double size = SETTING_SIZE * r->changes.count;
    for (const struct remedy *const *part = r->parts; *part != NULL; part++) {
        size += (*part)->factor > 0 ? fabs(log((*part)->factor)) : 0;
        size += (*part)->kind >= REMEDY_GROWS ? COSTLY_SIZE * (double) (*part)->kind : 0;
    }
    return size;
}

static bool advance(struct search *s, struct search_row *row, enum search_stage stage,
                    struct failure *failure)
{
    row->stage = stage;
    s->measurements++;
    return s->measure(s->context, row, failure) && arena_check(s->arena, failure);
}

bool search_try(struct search *s, const struct remedy *remedy, enum search_stage stage,
                struct search_row **row, struct failure *failure)
{
    struct search_row *last = &s->present;
    for (*row = last; *row != NULL; *row = (*row)->next) {
        if (fix_changes_are_equal(&(*row)->remedy.changes, &remedy->changes))
            break;
        last = *row;
    }
    if (*row == NULL && !s->is_spent) {
        *row = last->next = arena_take(s->arena, sizeof **row);
        if (*row == NULL)
            return arena_check(s->arena, failure);
        **row = (struct search_row){*remedy, .size = size_of(remedy)};
        if (!advance(s, *row, STAGE_SCREENED, failure))
            return false;
    }
    while (is_in(*row) && *row != &s->present && (*row)->stage < stage)
        if (!advance(s, *row, (*row)->stage + 1, failure))
            return false;
    return true;
}

/* ---- The choice ------------------------------------------------------------------------------ */

static bool competes(const struct search *s, const struct search_row *row, double limit)
{
    const bool can_be_measured = !s->is_spent || row->stage > STAGE_SCREENED || row == &s->present;
    return is_in(row) && can_be_measured && row->score.distance < limit;
}

static struct search_row *leader_of(struct search *s, double limit)
{
    double nearest = INFINITY;
    struct search_row *best = NULL;
    for (const struct search_row *row = &s->present; row != NULL; row = row->next)
        if (competes(s, row, limit))
            nearest = fmin(nearest, total_of(row));
    for (struct search_row *row = &s->present; row != NULL; row = row->next)
        if (competes(s, row, limit) && goals_are_near(total_of(row), nearest, s->equal)
            && (best == NULL || row->size < best->size))
            best = row;
    return best;
}

/* More runs seldom improve a row. So only the leading one gets them, until it has had all. */
static bool settle(struct walk *w, enum search_stage stage, double limit)
{
    struct search *s = w->search;
    while ((w->best = leader_of(s, limit)) != NULL && w->best != &s->present
           && w->best->stage < stage)
        if (!advance(s, w->best, w->best->stage + 1, w->failure))
            return false;
    return true;
}

static bool is_solved(const struct walk *w)
{
    return !w->search->tries_all && is_in(w->best) && total_of(w->best) == 0
           && w->best->stage == STAGE_VERIFIED;
}

/* ---- Moves ----------------------------------------------------------------------------------- */

/* *row is NULL if the move does not fit. */
static bool try_move(struct walk *w, const struct remedy *base, const struct remedy *move,
                     struct search_row **row)
{
    const struct remedy all = remedies_join(base, move);
    *row = NULL;
    return all.changes.count == 0 || search_try(w->search, &all, STAGE_SCREENED, row, w->failure);
}

/* Tries the moves of these kinds. Timeouts end with the first that suffices. */
static bool try_moves(struct walk *w, const struct remedy *base, enum remedy_kind first,
                      enum remedy_kind last)
{
    const struct search *s = w->search;
    bool waits_enough = false;
    for (size_t i = 0; i < s->move_count && !is_solved(w); i++) {
        const struct remedy *move = s->moves[i];
        const bool fits = move->factor > 0
                              ? !waits_enough && base->factor == 0 && base->kind < REMEDY_GROWS
                              : !fix_changes_share_keys(&base->changes, &move->changes);
        struct search_row *row;
        if (move->kind < first || move->kind > last || !fits)
            continue;
        if (!try_move(w, base, move, &row))
            return false;
        if (s->tries_all || !is_at_goal(row))
            continue;
        if (total_of(row) == 0
            && !search_try(w->search, &row->remedy, STAGE_MEASURED, &row, w->failure))
            return false;
        if (is_at_goal(row) && total_of(row) == 0 && !settle(w, STAGE_VERIFIED, INFINITY))
            return false;
        waits_enough |= move->factor > 0 && is_at_goal(row);
    }
    return true;
}

static bool try_factor(struct walk *w, unsigned group, double factor, struct search_row **row)
{
    struct arena *arena = w->search->arena;
    const struct remedy scaled = durations_scale(w->durations, group, factor, arena);
    const struct remedy *move = remedies_add(&(struct remedies){.arena = arena}, &scaled);
    *row = NULL;
    return move == NULL || try_move(w, &w->base->remedy, move, row);
}

/* Looks for the factor at which the goals that are `missed` change, or the settings are refused. */
static bool bisect(struct walk *w, unsigned group, uint64_t missed, double from, double to,
                   unsigned count)
{
    for (unsigned i = 0; i < count; i++) {
        const double middle = sqrt(from * to);
        struct search_row *row;
        if (!try_factor(w, group, middle, &row))
            return false;
        const bool is_beyond
            = !is_in(row) || (missed != 0 ? missed & ~row->score.missed : row->score.missed) != 0;
        *(is_beyond ? &to : &from) = middle;
    }
    return true;
}

/* Goes outwards from the present value, by factors of `ratio`. */
static bool try_line(struct walk *w, unsigned group, double ratio)
{
    const struct search *s = w->search;
    const double reach
        = s->limit_count > 0 ? LIMITED_REACH : (ratio > 1 ? s->reach : 1 / SHORTEST_FACTOR);
    const long count = lround(log(reach) / fabs(log(ratio)));
    const struct search_row *near = w->base;
    double factor = 1;
    for (long i = 0; i < count; i++) {
        struct search_row *row;
        if (!try_factor(w, group, factor * ratio, &row))
            return false;
        /* The last value that a system takes seldom has a round factor. */
        const uint64_t missed = near != NULL ? near->score.missed : 0;
        const uint64_t met = is_in(row) ? missed & ~row->score.missed : missed;
        const bool loses_all = near != NULL && missed == 0 && is_in(row) && row->score.missed != 0;
        /* Rows near a border often fail with new seeds, which a quick search cannot afford. */
        const unsigned bisections = s->steps == 1 && is_at_goal(row) ? 1 : BISECTIONS;
        if ((met != 0 || loses_all)
            && !bisect(w, group, missed, factor, factor * ratio, bisections))
            return false;
        if (is_at_goal(near) && is_at_goal(row) && near != row)
            break; /* the second one stands by, in case more runs refute the first */
        near = is_in(row) ? row : NULL;
        factor *= ratio;
    }
    return true;
}

static bool try_lines(struct walk *w)
{
    const struct search *s = w->search;
    const double ratio = s->limit_count > 0 ? TUNE_FINE_FACTOR : 2;
    if (s->reach == 0 || is_solved(w))
        return true;
    struct scenario *base = change_apply(s->scenario, &w->base->remedy.changes, s->arena);
    w->durations = arena_take(s->arena, sizeof *w->durations);
    bool good = arena_check(s->arena, w->failure)
                && durations_find(w->durations, base, s->limits, s->limit_count, w->failure);
    scenario_free(base);
    for (unsigned group = 0; good && group < w->durations->group_count; group++)
        good = try_line(w, group, ratio) && try_line(w, group, 1 / ratio);
    return good;
}

/* ---- Steps ----------------------------------------------------------------------------------- */

/* A refuted row moves the borders on its line, so the moves are repeated until nothing is new. */
static bool take_step(struct walk *w)
{
    const uint64_t *count = &w->search->measurements;
    for (uint64_t before = UINT64_MAX; before != *count && !is_solved(w);) {
        before = *count;
        if (!try_moves(w, &w->base->remedy, REMEDY_RESTORES, REMEDY_ADDS) || !try_lines(w)
            || !settle(w, before == *count ? STAGE_VERIFIED : STAGE_MEASURED, INFINITY))
            return false;
    }
    return true;
}

static bool misses(const struct search_row *row)
{
    return row == NULL || row->score.missed != 0;
}

/* Goes on from the best row while that changes, and misses a goal. */
static bool take_further_steps(struct walk *w)
{
    for (unsigned i = 1;
         i < w->search->steps && w->best != NULL && w->best != w->base && misses(w->best); i++) {
        w->base = w->best;
        if (!take_step(w))
            return false;
    }
    return true;
}

/* One mistake can mask another. Then neither the defaults nor more machines help alone. */
static bool try_pairs(struct walk *w, const struct remedy *base)
{
    const struct search *s = w->search;
    for (size_t i = 0; i < s->move_count; i++) {
        const struct remedy *move = s->moves[i];
        const struct remedy first = remedies_join(base, move);
        const bool grows = move->kind == REMEDY_GROWS;
        const bool is_all_defaults = move->kind == REMEDY_RESTORES && move->is_loose;
        if (first.changes.count == 0 || !(grows || is_all_defaults))
            continue;
        if (!try_moves(w, &first, grows ? REMEDY_GROWS : REMEDY_ADDS,
                       grows ? REMEDY_GROWS : REMEDY_WEAKENS))
            return false;
    }
    return settle(w, STAGE_VERIFIED, INFINITY);
}

static bool try_last_resorts(struct walk *w, const struct remedy *base)
{
    if (!w->search->tries_all && !misses(w->best) && w->best->score.cost == 0)
        return true;
    w->base = w->best;
    if (!try_moves(w, base, REMEDY_GROWS, REMEDY_WEAKENS) || !settle(w, STAGE_VERIFIED, INFINITY))
        return false;
    return w->search->steps == 1 || !misses(w->best)
           || (try_pairs(w, base) && take_further_steps(w));
}

/* A group can have settings that do not matter, and a later step can replace an earlier one. */
static bool drop_needless(struct walk *w)
{
    const struct fix_changes all = w->best->remedy.changes;
    for (unsigned i = all.count; i-- > 0 && !misses(w->best);) {
        const struct remedy less
            = remedies_without(&w->best->remedy, all.list[i].key, w->search->arena);
        struct search_row *row;
        if (less.changes.count > 0
            && !(search_try(w->search, &less, STAGE_SCREENED, &row, w->failure)
                 && settle(w, STAGE_VERIFIED, INFINITY)))
            return false;
    }
    return true;
}

bool search_steps(struct search *search, const struct search_row *base, struct search_row **best,
                  struct failure *failure)
{
    struct walk w = {search, failure, .base = base};
    bool good = take_step(&w) && take_further_steps(&w) && try_last_resorts(&w, &base->remedy);
    /* With --vary, the user has chosen the settings that move. */
    good = good && (w.best == NULL || search->limit_count > 0 || drop_needless(&w));
    *best = w.best;
    return good && arena_check(search->arena, failure);
}

bool search_next(struct search *search, double limit, struct search_row **best,
                 struct failure *failure)
{
    struct walk w = {search, .failure = failure};
    const bool good = settle(&w, STAGE_VERIFIED, limit);
    *best = w.best;
    return good;
}
