#include "analysis/compare/curves.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/compare/captions.h"
#include "analysis/compare/conditions.h"
#include "analysis/compare/flaws.h"
#include "analysis/compare/setting_values.h"

uint32_t curves_group(const struct curves *curves, unsigned curve, unsigned at)
{
    return curves->groups[curve * curves->value_count + at];
}

/* ---- Finding the grid ------------------------------------------------------------------------ */

static const char *next_line(const char *line)
{
    line += strcspn(line, "\n");
    return line + (*line == '\n');
}

/* Splits a name such as "algorithm=raft, network.loss=5%" into the value of `key` and the rest.
 * False: the name does not have this setting of the group. */
static bool split_name(struct arena *arena, const struct run_group *group, const char *key,
                       const char **value, const char **rest)
{
    const size_t length = strlen(key);
    const char *line = group->texts[GROUP_SETTINGS];
    while (*line != '\0' && (strncmp(line, key, length) != 0 || line[length] != '='))
        line = next_line(line);
    if (*line == '\0')
        return false;
    const char *part = builder_format(arena, ", %.*s, ", (int) strcspn(line, "\n"), line);
    const char *name = builder_format(arena, ", %s, ", group->name), *at = strstr(name, part);
    if (arena->failed || at == NULL || strcmp(name, part) == 0)
        return false;
    *value
        = builder_format(arena, "%.*s", (int) strcspn(line + length + 1, "\n"), line + length + 1);
    name = builder_format(arena, "%.*s, %s", (int) (at - name), name, at + strlen(part));
    if (arena->failed)
        return false;
    *rest = builder_format(arena, "%.*s", (int) strlen(name) - 4, name + 2);
    return true;
}

static unsigned find_text(const char *const *texts, unsigned count, const char *text)
{
    unsigned i = 0;
    while (i < count && strcmp(texts[i], text) != 0)
        i++;
    return i;
}

/* Collects the names and the values, and writes those of each group into `own`. */
static bool collect(const struct run_groups *g, struct arena *arena, struct curves *c,
                    const char **own)
{
    for (size_t i = 0; i < g->count; i++) {
        const char **name = &own[2 * i], **value = &own[2 * i + 1];
        if (!split_name(arena, &g->groups[i], c->key, value, name))
            return false;
        if (find_text(c->names, c->count, *name) == c->count
            && (c->count == CURVES_MAX || !ARRAY_APPEND(arena, c->names, c->count, *name)))
            return false;
        if (find_text(c->values, c->value_count, *value) == c->value_count
            && (c->value_count == CURVE_VALUES_MAX
                || !ARRAY_APPEND(arena, c->values, c->value_count, *value)))
            return false;
    }
    double numbers[CURVE_VALUES_MAX];
    return c->count > 1 && c->value_count > 1 && c->count * c->value_count == g->count
           && setting_values_sort(c->values, numbers, c->value_count) != VALUES_NAMES;
}

static bool fill(const struct run_groups *g, const struct contenders *all, struct arena *arena,
                 struct curves *c)
{
    const char **own = arena_array(arena, 2 * (size_t) g->count, sizeof *own);
    bool *taken = arena_array(arena, g->count, sizeof *taken);
    c->groups = arena_array(arena, g->count, sizeof *c->groups);
    if (own == NULL || taken == NULL || c->groups == NULL || !collect(g, arena, c, own))
        return false;
    for (size_t i = 0; i < g->count; i++) {
        const unsigned cell = find_text(c->names, c->count, own[2 * i]) * c->value_count
                              + find_text(c->values, c->value_count, own[2 * i + 1]);
        if (taken[cell])
            return false;
        taken[cell] = true;
        c->groups[cell] = (uint32_t) i;
    }
    for (unsigned i = 0; i < g->count; i++) {
        const struct contender *one = &all->all[c->groups[i]];
        const struct contender *first = &all->all[c->groups[i % c->value_count]];
        if (one->fingerprint.conditions != first->fingerprint.conditions)
            return false;
    }
    for (unsigned i = 0; i < c->count; i++)
        c->names[i] = caption_variant(arena, c->names[i]);
    return !arena->failed;
}

struct curves curves_find(const struct run_groups *groups, const struct contenders *contenders,
                          struct arena *arena)
{
    if (!groups_differ_in_algorithm(groups))
        return (struct curves){0};
    for (const char *line = groups->groups[0].texts[GROUP_SETTINGS]; *line != '\0';
         line = next_line(line)) {
        struct curves c = {.key = builder_format(arena, "%.*s", (int) strcspn(line, "=\n"), line)};
        if ((is_condition(c.key) || strcmp(c.key, "cluster.nodes") == 0)
            && fill(groups, contenders, arena, &c))
            return c;
    }
    return (struct curves){0};
}

/* ---- Judging it ------------------------------------------------------------------------------ */

/* A judgement that stops at an early step leaves in curves that lose far more time than another
 * one, and are in no way safer. */
static bool is_beaten(const struct judgement *j, const struct contender *field, unsigned count,
                      unsigned own, bool prefers)
{
    const unsigned flaws = flaws_of(&field[own], j->standings[own].defect);
    for (unsigned i = 0; i < count; i++) {
        if (i == own || j->standings[i].out_at != STEP_COUNT
            || (flaws_of(&field[i], j->standings[i].defect) & ~flaws) != 0)
            continue;
        const struct condition_effect e
            = condition_effect_of((const struct contender[]){field[i], field[own]}, 2, prefers);
        if (e.clear && e.mildest == 0)
            return true;
    }
    return false;
}

static struct lead lead_of(const struct judgement *j, const struct contender *field, unsigned count,
                           bool prefers)
{
    struct lead lead = {.ruling = j->ruling, .left = 1u << j->best};
    const unsigned basics
        = flaws_at(STEP_WORKS) | flaws_at(STEP_PROMISES) | flaws_at(STEP_EXPECTATIONS);
    if ((flaws_of(&field[j->best], j->standings[j->best].defect) & basics) != 0)
        return (struct lead){.ruling = RULING_UNFIT};
    if (j->ruling == RULING_PRICE) {
        lead.stable = 1u << j->price_trade.stable;
        lead.left = lead.stable | 1u << j->price_trade.available;
        return lead;
    }
    if (j->ruling == RULING_WINNER && j->standings[j->rival].out_at == STEP_MESSAGES) {
        /* As a winner, it would suggest a crossing where two curves only run close together. */
        lead = (struct lead){.ruling = RULING_TIE, .frugal = lead.left};
        for (unsigned i = 0; i < count; i++)
            lead.left |= j->standings[i].out_at >= STEP_MESSAGES ? 1u << i : 0;
        return lead;
    }
    if (j->ruling == RULING_WINNER) {
        lead.fragile = is_only_faster(&field[j->best], &field[j->rival]);
        return lead;
    }
    lead.left |= 1u << j->rival;
    if (j->ruling != RULING_TIE && j->ruling != RULING_UNDECIDED)
        return lead;
    uint32_t left = 0;
    for (unsigned i = 0; i < count; i++)
        if (j->standings[i].out_at == STEP_COUNT && !is_beaten(j, field, count, i, prefers))
            left |= 1u << i;
    if ((left & (left - 1)) != 0)
        lead.left = left;
    return lead;
}

static bool judge_at(const struct curves *c, const struct contenders *all, unsigned at,
                     struct curve_standings *s)
{
    struct contender field[CURVES_MAX];
    struct judgement j;
    for (unsigned i = 0; i < c->count; i++)
        field[i] = all->all[curves_group(c, i, at)];
    const struct judgement_request request = contenders_request(all, field, c->count);
    const bool judged = judge(&request, &j);
    if (judged) {
        s->leads[at] = lead_of(&j, field, c->count, request.prefers);
        s->has_price_trade |= s->leads[at].ruling == RULING_PRICE;
        s->price_decides |= s->leads[at].ruling == RULING_WINNER && j.price_decides;
        for (unsigned i = 0; i < c->count; i++)
            s->defects[curves_group(c, i, at)] = j.standings[i].defect;
    }
    judgement_free(&j);
    return judged;
}

static void add_crossing(struct arena *arena, struct curve_standings *s, struct crossing new)
{
    for (unsigned i = 0; i < s->crossing_count; i++) {
        struct crossing *known = &s->crossings[i];
        if (known->curve == new.curve && known->to == new.to) {
            known->from = new.from < known->from ? new.from : known->from;
            known->others |= new.others;
            return;
        }
    }
    (void) ARRAY_APPEND(arena, s->crossings, s->crossing_count, new);
}

/* A difference that may be chance, or is a tie, changes no order. */
static void find_crossings(const struct curves *c, const struct contenders *all,
                           struct arena *arena, struct curve_standings *s)
{
    struct {
        bool known;
        unsigned ahead, at;
    } last[CURVES_MAX][CURVES_MAX] = {0};
    for (unsigned at = 0; at < c->value_count; at++)
        for (unsigned a = 0; a < c->count; a++)
            for (unsigned b = a + 1; b < c->count; b++) {
                const struct contender pair[]
                    = {all->all[curves_group(c, a, at)], all->all[curves_group(c, b, at)]};
                const struct condition_effect e
                    = condition_effect_of(pair, 2, all->preferred != NULL);
                const unsigned ahead = e.mildest == 0 ? a : b;
                if (!e.clear)
                    continue;
                if (last[a][b].known && last[a][b].ahead != ahead)
                    add_crossing(
                        arena, s,
                        (struct crossing){last[a][b].ahead, last[a][b].at, at, 1u << ahead});
                last[a][b].known = true;
                last[a][b].ahead = ahead;
                last[a][b].at = at;
            }
}

bool curves_judge(const struct curves *c, const struct contenders *all, struct arena *arena,
                  struct curve_standings *s)
{
    *s = (struct curve_standings){.leads = arena_array(arena, c->value_count, sizeof *s->leads),
                                  .defects = arena_array(arena, all->count, sizeof *s->defects)};
    for (unsigned at = 0; !arena->failed && at < c->value_count; at++)
        arena->failed = !judge_at(c, all, at, s);
    if (!arena->failed)
        find_crossings(c, all, arena, s);
    return !arena->failed;
}
