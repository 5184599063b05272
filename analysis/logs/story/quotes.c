/* Chooses the few lines that tell most about each problem, whether a pattern knows them or not. */
#include <stdlib.h>

#include "analysis/logs/story/parts.h"

#define EXCERPT_LINES 40u
#define STALE_PENALTY 2 /* for an unknown line that began long before, or a repeated quote */

static int score_of(const struct log_remark *m, const struct evidence *chosen, sim_ns from)
{
    int score = (int) m->weight - (m->first < from && m->pattern == NO_PATTERN ? STALE_PENALTY : 0);
    for (unsigned i = 0; i < chosen->quote_count; i++)
        score -= chosen->quotes[i]->shape == m->shape ? STALE_PENALTY : 0;
    return score;
}

static sim_ns distance(const struct log_remark *m, sim_ns at)
{
    return llabs(later(m->first, 0) - at);
}

/* Of the lines between `from` and `to` with equal scores, those nearest to `onset` win. `near` has
 * room for all remarks. */
static void choose(struct story *s, struct evidence *into, const struct log_remark **near,
                   sim_ns from, sim_ns onset, sim_ns to)
{
    const struct log_remark *const all = s->log->remarks.list;
    const int least = s->log->lines <= EXCERPT_LINES ? WEIGHT_NONE : WEIGHT_NOTABLE;
    uint32_t count = 0;
    for (const struct log_remark *m = all; m < s->log->remarks.end; m++)
        if (m->last >= from && m->first <= to && m->weight > WEIGHT_NONE)
            near[count++] = m;
    while (into->quote_count < QUOTES_MAX) {
        const struct log_remark *best = NULL;
        int most = least;
        for (uint32_t i = 0; i < count; i++) {
            const int score = score_of(near[i], into, from);
            const bool is_nearer = best == NULL || distance(near[i], onset) < distance(best, onset);
            if (!s->is_quoted[near[i] - all] && (score > most || (score == most && is_nearer))) {
                best = near[i];
                most = score;
            }
        }
        if (best == NULL)
            return;
        s->is_quoted[best - all] = true;
        into->quotes[into->quote_count++] = best;
    }
}

void story_choose_quotes(struct story *s)
{
    const uint32_t count = s->log->remarks.count + 1;
    const struct log_remark **near = arena_array(s->log->arena, count, sizeof(struct log_remark *));
    const sim_ns reach = s->system->patience;
    bool has_problem = false;
    if (near == NULL || (s->is_quoted = arena_take(s->log->arena, count)) == NULL)
        return;
    for (struct period *p = s->periods; p < s->periods + s->period_count; p++) {
        const bool is_change = p->kind == PERIOD_OF_CHANGE && story_is_change(p->leadership);
        if (!is_change && !period_is_remarkable(p))
            continue;
        struct leadership *c = s->leaderships + (p->leadership - s->leaderships);
        const sim_ns onset = is_change && c->noticed != TIME_NONE ? c->noticed : p->from;
        /* The lines before the previous election belong to that one. */
        const sim_ns floor = is_change && c->old != NULL && c->old->exact ? c->old->at : 0;
        choose(s, period_is_remarkable(p) ? &p->evidence : &c->evidence, near,
               later(earlier(onset, p->from) - reach, floor), onset, p->to + AFTERMATH);
        has_problem = true;
    }
    const sim_ns onset = s->findings->span != NULL ? s->findings->span->from : s->findings->from;
    if (onset > 0 && s->broken == NULL)
        choose(s, &s->other_lines, near, onset - reach, onset, onset + reach);
    else if (!has_problem)
        choose(s, &s->other_lines, near, TIME_NONE, s->log->end, INT64_MAX);
}
