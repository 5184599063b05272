#include "analysis/compare/leaders.h"

#include <string.h>

#include "analysis/compare/facts.h"
#include "analysis/compare/variants/captions.h"
#include "analysis/compare/variants/conditions.h"
#include "analysis/compare/variants/short_names.h"
#include "analysis/compare/winner/metric_answer.h"

/* In a grid, settings are comparable only under the same conditions. */
struct slice { /* the variants under one condition */
    struct contender *contenders;
    uint32_t *groups;
    const char **names;
    uint32_t count;
};

struct wins {
    unsigned conditions, decided, trade_offs, unsafe;
    const char *winner; /* the last one */
    bool winners_differ, is_fragile, price_decides;
    bool has_lucky_winner; /* one of the `unsafe` cases had split brain only elsewhere */
    bool *needs_runs;      /* by group */
    const bool *is_unsafe; /* see find_unsafe() */
};

bool may_yet_win(const struct judgement *j, size_t contender)
{
    return j->decision == DECISION_UNDECIDED && j->standings[contender].out_at == STEP_COUNT;
}

struct slice_winner {
    uint32_t place; /* in the slice; or GROUP_NONE */
    bool is_fragile, price_decides;
};

static struct slice_winner judge_slice(const struct contenders *grid, const struct slice *s,
                                       struct wins *wins)
{
    const struct judgement_request request = contenders_request(grid, s->contenders, s->count);
    struct judgement j;
    struct slice_winner best = {.place = GROUP_NONE};
    judge(&request, &j);
    if (j.decision == DECISION_WINNER && j.step != STEP_MESSAGES
        && j.standings[j.best].defect == DEFECT_NONE) {
        best.place = (uint32_t) j.best;
        best.is_fragile = is_only_faster(&s->contenders[j.best], &s->contenders[j.rival]);
        best.price_decides = j.price_decides;
    }
    for (uint32_t i = 0; i < s->count; i++)
        wins->needs_runs[s->groups[i]] |= may_yet_win(&j, i);
    wins->trade_offs += j.decision == DECISION_PRICE || j.decision == DECISION_TRADE;
    judgement_free(&j);
    return best;
}

static const char *headline_of(struct arena *arena, const struct wins *w, const char *conditions,
                               const struct metric_info *metric)
{
    const char *in = metric == NULL ? "" : arena_format(arena, " in %s", metric->name);
    if (w->conditions == 1)
        return arena_format(arena,
                            "Of the variants with the same conditions, %s does clearly best%s",
                            w->decided > 0 ? w->winner : "none", in);
    if (w->winners_differ)
        return arena_format(arena, "The best choice%s differs between the %u %s", in, w->conditions,
                            conditions);
    if (w->decided == 0)
        return arena_format(arena, "No variant is clearly best%s for any of the %u %s", in,
                            w->conditions, conditions);
    return arena_format(arena, "%s does best%s for %u of %u %s%s", w->winner, in, w->decided,
                        w->conditions, conditions,
                        w->decided < w->conditions ? ", and the rest has no clear winner" : "");
}

bool verdict_is_less_safe(const struct verdict *v, uint32_t group, const uint32_t *others,
                          uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        if (!problems_have(&v->problems[others[i]], PROBLEM_SPLIT_BRAIN))
            return problems_have(&v->problems[group], PROBLEM_SPLIT_BRAIN);
    return false;
}

/* For one algorithm, these settings are a choice. Between algorithms they are conditions: each
 * algorithm can have the shorter timeout, so that is no merit of the one that has it. */
#define KEY_SIZE "cluster.nodes"
static const struct matched_key {
    const char *key, *plural;
} matched_keys[] = {{KEY_SIZE, "cluster sizes"}, {"failure_timeout", "timeouts"}};
#define MATCHED_KEYS_END (matched_keys + sizeof matched_keys / sizeof *matched_keys)

static const struct matched_key *find_matched_key(const char *key)
{
    for (const struct matched_key *m = matched_keys; m < MATCHED_KEYS_END; m++)
        if (strcmp(m->key, key) == 0)
            return m;
    return NULL;
}

bool leaders_match_key(const char *key)
{
    return find_matched_key(key) != NULL;
}

/* The factor with one of these keys, if it counts as a condition; else NULL. */
static const struct factor *matched_factor(const struct verdict *v, const struct contenders *grid,
                                           const char *key)
{
    const struct factor *series = factors_first(&v->factors, FACTOR_SERIES);
    const bool of_designs = series != NULL && factor_is_design(series);
    const bool has_rivals = v->grid.count > 1 && (of_designs || grid->differ_in_algorithm);
    return has_rivals ? factors_find(&v->factors, key) : NULL;
}

bool leaders_match_settings(const struct verdict *v, const struct contenders *grid)
{
    for (const struct matched_key *m = matched_keys; m < MATCHED_KEYS_END; m++)
        if (matched_factor(v, grid, m->key) != NULL)
            return true;
    return false;
}

static bool meet_the_same(const struct verdict *v, const struct contenders *grid, uint32_t a,
                          uint32_t b)
{
    if (v->facts[a].conditions != v->facts[b].conditions)
        return false;
    for (const struct matched_key *m = matched_keys; m < MATCHED_KEYS_END; m++) {
        const struct factor *factor = matched_factor(v, grid, m->key);
        if (factor != NULL && factor->of_group[a] != factor->of_group[b])
            return false;
    }
    return true;
}

/* Whether the runs of a group show nothing worse than outages, and could have shown more. Lost
 * writes count only if all variants can count them. A named failure must have taken effect in every
 * run; under other conditions, in most runs. */
static bool is_sound(const struct verdict *v, uint32_t group)
{
    const uint64_t may_miss = curves_are_named(&v->grid) ? 0 : v->problems[group].runs / 2;
    const bool is_tested = v->facts[group].ended_early == 0 && v->facts[group].missed <= may_miss;
    const enum problem_kind tolerated
        = v->measures_losses_unequally ? PROBLEM_LOST_WRITES : PROBLEM_OUTAGE;
    return is_tested && problems_worst(&v->problems[group]) >= tolerated
           && !v->sums[group].hides_split_brain;
}

/* A variant cannot win under a named failure that never affected it. */
static bool was_spared(const struct verdict *v, uint32_t group)
{
    return curves_are_named(&v->grid) && v->facts[group].idle_runs > 0;
}

/* The conditions of the grid under which a curve had split brain. */
static unsigned count_split_brain(const struct verdict *v, unsigned curve)
{
    const struct curves *c = &v->grid;
    unsigned count = 0;
    for (unsigned at = 0; at < c->value_count; at++)
        count += problems_have(&v->problems[curves_group(c, curve, at)], PROBLEM_SPLIT_BRAIN);
    return count;
}

static bool has_rival_columns(const struct verdict *v, const struct contenders *grid)
{
    return curves_compete(&v->grid, grid) && (curves_are_named(&v->grid) || v->grid.has_blocks);
}

/* Whether two groups have the same variant. Another size is no other variant between algorithms,
 * but another timeout is: it can prevent split brain. */
static bool share_variant(const struct verdict *v, const struct contenders *grid, uint32_t a,
                          uint32_t b)
{
    const char *ignored = matched_factor(v, grid, KEY_SIZE) != NULL ? KEY_SIZE : NULL;
    return factors_same_choice(&v->factors, a, b, ignored);
}

/* For each group, whether its variant had split brain under any condition of the table. A curve
 * has several variants if its rows are a choice, too. */
static const bool *find_unsafe(struct arena *arena, const struct contenders *grid,
                               const struct verdict *v)
{
    bool *is_unsafe = arena_array(arena, grid->count, sizeof *is_unsafe);
    if (!has_rival_columns(v, grid))
        return is_unsafe;
    for (uint32_t i = 0; i < grid->count; i++) {
        if (is_unsafe[i] || !problems_have(&v->problems[i], PROBLEM_SPLIT_BRAIN))
            continue;
        for (uint32_t other = 0; other < grid->count; other++)
            is_unsafe[other] |= share_variant(v, grid, i, other);
    }
    return is_unsafe;
}

static bool has_safe_variant(const struct verdict *v, const struct slice *s, const struct wins *w)
{
    for (uint32_t i = 0; i < s->count; i++)
        if (!w->is_unsafe[s->groups[i]] && is_sound(v, s->groups[i]))
            return true;
    return false;
}

/* The words of the cells for PROBLEM_SPLIT_BRAIN: a late write needs no overlap of two leaders. */
static const char *unsafe_words(const struct verdict *v)
{
    bool has_overlap = false, has_only_late_writes = false;
    for (unsigned i = 0; i < v->grid.count * v->grid.value_count; i++) {
        const struct problems *own = &v->problems[v->grid.groups[i]];
        has_overlap |= problems_have_overlap(own);
        has_only_late_writes
            |= problems_have(own, PROBLEM_SPLIT_BRAIN) && !problems_have_overlap(own);
    }
    if (!has_only_late_writes)
        return "split brain";
    return has_overlap ? "split brain or late writes" : "late writes";
}

/* A cluster must survive all of its failures, so safety under all of them says more than the
 * number of wins. NULL unless some variants had split brain, and any others were sound. */
static const char *safety_headline(struct arena *arena, const struct contenders *grid,
                                   const struct verdict *v, const struct wins *w)
{
    const struct curves *c = &v->grid;
    const unsigned cells = c->count * c->value_count;
    const char *name = NULL;
    unsigned safe_curves = 0, safe_cells = 0;
    for (unsigned i = 0; i < c->count; i++) {
        unsigned own = 0;
        for (unsigned at = 0; at < c->value_count; at++) {
            const uint32_t group = curves_group(c, i, at);
            if (!w->is_unsafe[group] && !is_sound(v, group))
                return NULL;
            own += !w->is_unsafe[group];
        }
        safe_cells += own;
        if (own == c->value_count)
            name = safe_curves++ == 0 ? c->names[i]
                                      : arena_format(arena, "%s and %s", name, c->names[i]);
    }
    if (safe_cells == cells || w->conditions == 0)
        return NULL;
    unsigned conditions = 1; /* that each variant has met */
    for (uint32_t i = 1; i < grid->count; i++)
        conditions += share_variant(v, grid, 0, i);
    const char *problem = unsafe_words(v);
    if (safe_cells == 0)
        return arena_format(arena, "Every variant had %s under some of the %u conditions", problem,
                            conditions);
    const bool names_all = safe_cells == safe_curves * c->value_count;
    const bool is_short = safe_curves == 1 || (safe_curves == 2 && strchr(name, ',') == NULL);
    if (!names_all || !is_short)
        return arena_format(arena,
                            "%u of the %u variants had %s, and the others had none under "
                            "any of the %u conditions",
                            (cells - safe_cells) / conditions, cells / conditions, problem,
                            conditions);
    return arena_format(arena, "Only %s had no %s under any of the %u conditions", name, problem,
                        conditions);
}

/* Wins under some conditions must not hide split brain under another one. */
static const char *with_reservation(struct arena *arena, const struct verdict *v,
                                    const char *headline)
{
    const struct curves *c = &v->grid;
    for (unsigned i = 0; i < c->count * c->value_count; i++) {
        const unsigned curve = i / c->value_count;
        const unsigned unsafe = v->is_best[c->groups[i]] ? count_split_brain(v, curve) : 0;
        if (unsafe > 0)
            return arena_format(arena, "%s; but %s had %s under %s", headline, c->names[curve],
                                unsafe_words(v), phrase_counted(unsafe, "condition").text);
    }
    return headline;
}

struct answer leaders_of_one_curve(struct arena *arena, const struct verdict *v)
{
    unsigned unsafe = 0;
    for (unsigned i = 0; i < v->grid.count; i++)
        unsafe += count_split_brain(v, i);
    const char *ran = "Each failure ran alone";
    if (unsafe == 0)
        return (struct answer){.headline = ran, .summary = ran};
    return (struct answer){
        .headline = arena_format(arena, "The cluster had %s under %u of %u conditions",
                                 unsafe_words(v), unsafe, v->grid.count * v->grid.value_count)};
}

/* Whether a curve beats its rival under some condition, and neither loses nor has a trade-off under
 * any. As for a star, messages alone decide nothing. */
static bool dominates(const struct contenders *grid, const struct curves *c, unsigned curve,
                      unsigned rival)
{
    bool wins = false, loses = false;
    for (unsigned at = 0; !loses && at < c->value_count; at++) {
        const struct contender pair[]
            = {grid->all[curves_group(c, curve, at)], grid->all[curves_group(c, rival, at)]};
        const struct judgement_request request = contenders_request(grid, pair, 2);
        struct judgement j;
        judge(&request, &j);
        if (j.standings[0].defect != DEFECT_NONE) {
            loses = true;
        } else if (j.decision != DECISION_WINNER) {
            loses = j.decision != DECISION_TIE && j.decision != DECISION_UNDECIDED;
        } else if (j.step != STEP_MESSAGES) {
            wins = j.best == 0;
            loses = !wins;
        }
        judgement_free(&j);
    }
    return wins && !loses;
}

/* The name of the curve without split brain that dominates all others; or NULL. */
static const char *find_dominant(const struct contenders *grid, const struct verdict *v)
{
    const struct curves *c = &v->grid;
    for (unsigned i = 0; i < c->count; i++) {
        bool is_dominant = count_split_brain(v, i) == 0;
        for (unsigned at = 0; at < c->value_count; at++) {
            const uint32_t group = curves_group(c, i, at);
            is_dominant &= is_sound(v, group) && !was_spared(v, group)
                           && !problems_have(&v->problems[group], PROBLEM_LOST_WRITES);
        }
        for (unsigned rival = 0; is_dominant && rival < c->count; rival++)
            is_dominant = rival == i || dominates(grid, c, i, rival);
        if (is_dominant)
            return c->names[i];
    }
    return NULL;
}

static bool all_are_unsafe(const struct contenders *grid, const struct wins *w)
{
    for (size_t i = 0; i < grid->count; i++)
        if (!w->is_unsafe[i])
            return false;
    return true;
}

static struct answer answer_of(struct arena *arena, const struct contenders *grid,
                               const struct metric_info *asked, const struct verdict *v,
                               const struct wins *w)
{
    const struct matched_key *only = v->curves.count > 0 ? find_matched_key(v->curves.key) : NULL;
    const char *conditions = only != NULL ? only->plural : "conditions";
    struct answer a = {.headline = headline_of(arena, w, conditions, asked)};
    const bool has_columns = has_rival_columns(v, grid);
    /* If the panels are a choice, too, a curve is no single variant. */
    const bool ranks_curves = has_columns && asked == NULL && w->conditions == v->grid.value_count;
    const bool has_open_cases = !w->winners_differ && w->decided < w->conditions;
    const char *safety = has_columns && asked == NULL ? safety_headline(arena, grid, v, w) : NULL;
    const char *dominant = ranks_curves && has_open_cases ? find_dominant(grid, v) : NULL;
    if (safety != NULL) {
        a.headline = safety;
    } else if (dominant != NULL) {
        a.headline = arena_format(arena, "%s does best", dominant);
        a.reason = arena_format(arena,
                                "it beats each other variant under some of the %u conditions, "
                                "and is clearly worse under none",
                                w->conditions);
    } else if (w->decided + w->trade_offs + w->unsafe == 0) {
        a.summary = a.headline;
    } else if (has_columns && !w->winners_differ) {
        a.headline = with_reservation(arena, v, a.headline);
    }
    if (w->trade_offs > 0 && safety == NULL)
        a.caveats[CAVEAT_CONDITIONS] = arena_format(
            arena, "There is a trade-off in %u of %u cases; `compare --prefer METRIC` decides it.",
            w->trade_offs, w->conditions);
    const bool headline_explains
        = safety != NULL && (w->has_lucky_winner || all_are_unsafe(grid, w));
    if (w->unsafe > 0 && !headline_explains)
        a.caveats[CAVEAT_NO_STAR] = arena_format(
            arena, "In %u of %u cases, the best value comes with %s%s, so it does not count.",
            w->unsafe, w->conditions, unsafe_words(v), w->has_lucky_winner ? " in some row" : "");
    if (w->is_fragile)
        a.caveats[CAVEAT_TIMEOUTS] = SHORTER_TIMEOUTS;
    if (w->price_decides)
        a.caveats[CAVEAT_PRICE] = "The choice counts elections as downtime (`leader_change_cost`).";
    return a;
}

struct answer leaders_answer(struct arena *arena, const struct contenders *grid,
                             const struct table *metric, struct verdict *v)
{
    bool *taken = arena_array(arena, grid->count, sizeof *taken);
    struct slice s = {.contenders = arena_array(arena, grid->count, sizeof *s.contenders),
                      .groups = arena_array(arena, grid->count, sizeof *s.groups),
                      .names = (const char **) arena_array(arena, grid->count, sizeof *s.names)};
    struct wins w = {.needs_runs = v->needs_runs, .is_unsafe = find_unsafe(arena, grid, v)};
    const bool *is_outage_free = metric != NULL ? facts_outage_free(arena, v, metric) : NULL;
    for (uint32_t first = 0; first < grid->count; first++) {
        if (taken[first])
            continue;
        s.count = 0;
        for (uint32_t i = first; i < grid->count; i++)
            if (meet_the_same(v, grid, first, i)) {
                taken[i] = true;
                s.contenders[s.count] = grid->all[i];
                s.names[s.count] = grid->all[i].name;
                s.groups[s.count++] = i;
            }
        if (s.count < 2)
            continue;
        w.conditions++;
        struct slice_winner winner = {0};
        if (metric != NULL)
            winner.place = metric_winner(metric, is_outage_free, s.groups, s.count);
        else
            winner = judge_slice(grid, &s, &w);
        const uint32_t best = winner.place;
        if (best == GROUP_NONE || !checks_admit(&v->checks, s.groups[best]))
            continue;
        if (was_spared(v, s.groups[best]))
            continue;
        /* Beside a downtime, a star for the least unsafe variant would read as the shortest one. */
        const bool is_only_least_unsafe
            = metric == NULL && grid->preferred == NULL && w.is_unsafe[s.groups[best]]
              && problems_have(&v->problems[s.groups[best]], PROBLEM_SPLIT_BRAIN);
        if (is_only_least_unsafe || verdict_is_less_safe(v, s.groups[best], s.groups, s.count)) {
            w.unsafe++;
            continue;
        }
        if (w.is_unsafe[s.groups[best]] && has_safe_variant(v, &s, &w)) {
            w.unsafe++;
            w.has_lucky_winner = true;
            continue;
        }
        (void) names_take_common(arena, s.names, s.count);
        const char *name = caption_variant(arena, s.names[best]);
        w.winners_differ |= w.winner != NULL && strcmp(w.winner, name) != 0;
        w.winner = name;
        w.decided++;
        w.is_fragile |= winner.is_fragile;
        w.price_decides |= winner.price_decides;
        v->is_best[s.groups[best]] = true;
    }
    return answer_of(arena, grid, metric != NULL ? metric->metric : grid->preferred, v, &w);
}
