#include "analysis/compare/leaders.h"

#include <string.h>

#include "analysis/compare/captions.h"
#include "analysis/compare/flaws.h"
#include "analysis/compare/metric_answer.h"
#include "analysis/compare/short_names.h"

struct slice { /* the variants under one condition */
    struct contender *contenders;
    uint32_t *groups;
    const char **names;
    uint32_t count;
};

struct wins {
    unsigned conditions, decided, trade_offs;
    const char *winner; /* the last one */
    bool winners_differ, is_fragile, price_decides;
};

static uint32_t judge_slice(struct arena *arena, const struct contenders *grid,
                            const struct slice *s, struct wins *wins)
{
    const struct judgement_request request = contenders_request(grid, s->contenders, s->count);
    struct judgement j;
    uint32_t best = GROUP_NONE;
    if (!judge(&request, &j)) {
        arena->failed = true;
    } else if (j.decision == DECISION_WINNER && j.step != STEP_MESSAGES
               && j.standings[j.best].defect == DEFECT_NONE) {
        best = (uint32_t) j.best;
        wins->is_fragile |= is_only_faster(&s->contenders[best], &s->contenders[j.rival]);
        wins->price_decides |= j.price_decides;
    }
    wins->trade_offs += j.decision == DECISION_PRICE || j.decision == DECISION_TRADE;
    judgement_free(&j);
    return best;
}

static const char *headline_of(struct arena *arena, const struct wins *w, const char *conditions,
                               const struct metric_info *metric)
{
    const char *in = metric == NULL ? "" : builder_format(arena, " in %s", metric->name);
    if (w->conditions == 1)
        return builder_format(arena,
                              "Of the variants with the same conditions, %s does clearly best%s",
                              w->decided > 0 ? w->winner : "none", in);
    if (w->winners_differ)
        return builder_format(arena, "The best choice%s differs between the %u %s", in,
                              w->conditions, conditions);
    if (w->decided == 0)
        return builder_format(arena, "No variant is clearly best%s for any of the %u %s", in,
                              w->conditions, conditions);
    return builder_format(arena, "%s does best%s for %u of %u %s%s", w->winner, in, w->decided,
                          w->conditions, conditions,
                          w->decided < w->conditions ? ", and the rest has no clear winner" : "");
}

static bool meet_the_same(const struct contender *a, const struct contender *b, bool by_size)
{
    return a->fingerprint.conditions == b->fingerprint.conditions
           && (!by_size || a->traits.nodes == b->traits.nodes);
}

struct answer leaders_answer(struct arena *arena, const struct contenders *grid,
                             const struct curves *curves, const struct checks *checks,
                             const struct table *metric, bool *is_best)
{
    const bool by_size = curves->count > 0 && strcmp(curves->key, "cluster.nodes") == 0;
    bool *taken = arena_array(arena, grid->count, sizeof *taken);
    struct slice s = {.contenders = arena_array(arena, grid->count, sizeof *s.contenders),
                      .groups = arena_array(arena, grid->count, sizeof *s.groups),
                      .names = (const char **) arena_array(arena, grid->count, sizeof *s.names)};
    struct wins w = {0};
    for (uint32_t first = 0; !arena->failed && first < grid->count; first++) {
        if (taken[first])
            continue;
        s.count = 0;
        for (uint32_t i = first; i < grid->count; i++)
            if (meet_the_same(&grid->all[first], &grid->all[i], by_size)) {
                taken[i] = true;
                s.contenders[s.count] = grid->all[i];
                s.names[s.count] = grid->all[i].name;
                s.groups[s.count++] = i;
            }
        if (s.count < 2)
            continue;
        w.conditions++;
        const uint32_t best = metric != NULL ? metric_winner(metric, s.groups, s.count)
                                             : judge_slice(arena, grid, &s, &w);
        if (best == GROUP_NONE || !checks_admit(checks, s.groups[best]))
            continue;
        (void) names_take_common(arena, s.names, s.count);
        const char *name = caption_variant(arena, s.names[best]);
        w.winners_differ |= w.winner != NULL && strcmp(w.winner, name) != 0;
        w.winner = name;
        w.decided++;
        is_best[s.groups[best]] = true;
    }
    struct answer a = {.headline = headline_of(arena, &w, by_size ? "cluster sizes" : "conditions",
                                               metric != NULL ? metric->metric : grid->preferred)};
    if (w.trade_offs > 0)
        a.caveats[CAVEAT_CONDITIONS] = builder_format(
            arena, "There is a trade-off in %u of %u cases; `compare --prefer METRIC` decides it.",
            w.trade_offs, w.conditions);
    if (w.is_fragile)
        a.caveats[CAVEAT_TIMEOUTS] = SHORTER_TIMEOUTS;
    if (w.price_decides)
        a.caveats[CAVEAT_PRICE] = "The choice depends on `leader_change_cost`.";
    return a;
}
