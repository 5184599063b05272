/* Chooses the most relevant lines to quote for each problem, also those without a pattern. */
#include <stdlib.h>

#include "analysis/operate/logs/timeline/parts.h"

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

/* Of equal scores, the line nearest to `onset` wins. `near` has room for all remarks. */
static void choose(struct log_timeline *t, struct evidence *into, const struct log_remark **near,
                   sim_ns from, sim_ns onset, sim_ns to)
{
    const struct log_remark *const all = t->log->remarks.list;
    const bool is_scarce = t->log->is_excerpt || t->log->lines <= EXCERPT_LINES;
    const int least = is_scarce ? WEIGHT_NONE : WEIGHT_NOTABLE;
    uint32_t count = 0;
    for (const struct log_remark *m = all; m < t->log->remarks.end; m++)
        if (m->last >= from && m->first <= to && m->weight > WEIGHT_NONE)
            near[count++] = m;
    while (into->quote_count < QUOTES_MAX) {
        const struct log_remark *best = NULL;
        int most = least;
        for (uint32_t i = 0; i < count; i++) {
            const int score = score_of(near[i], into, from);
            const bool is_nearer = best == NULL || distance(near[i], onset) < distance(best, onset);
            if (!t->is_quoted[near[i] - all] && (score > most || (score == most && is_nearer))) {
                best = near[i];
                most = score;
            }
        }
        if (best == NULL)
            return;
        t->is_quoted[best - all] = true;
        into->quotes[into->quote_count++] = best;
    }
}

void quotes_choose(struct log_timeline *t)
{
    const uint32_t count = t->log->remarks.count + 1;
    const struct log_remark **near = arena_array(t->log->arena, count, sizeof(struct log_remark *));
    const sim_ns reach = t->system->max_gap;
    bool has_problem = false;
    t->is_quoted = arena_take(t->log->arena, count);
    for (struct period *p = t->periods; p < t->periods + t->period_count; p++) {
        const bool is_change = p->kind == PERIOD_OF_CHANGE && is_leader_change(p->leadership);
        if (!is_change && !period_is_remarkable(p))
            continue;
        struct leadership *c = t->leaderships + (p->leadership - t->leaderships);
        const sim_ns onset = is_change && c->noticed != TIME_NONE ? c->noticed : p->from;
        /* The lines before the previous election belong to that one. */
        const sim_ns floor = is_change && c->old != NULL && c->old->exact ? c->old->at : 0;
        choose(t, period_is_remarkable(p) ? &p->evidence : &c->evidence, near,
               later(earlier(onset, p->from) - reach, floor), onset, p->to + HANDOVER);
        has_problem = true;
    }
    const sim_ns onset = t->findings->span != NULL ? t->findings->span->from : t->findings->from;
    if (onset > 0 && t->blamed_period == NULL)
        choose(t, &t->other_lines, near, onset - reach, onset, onset + reach);
    else if (!has_problem)
        choose(t, &t->other_lines, near, TIME_NONE, t->log->end, INT64_MAX);
}
