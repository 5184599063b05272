#include "analysis/rate/likelihood.h"

#include <math.h>
#include <stdlib.h>

#include "analysis/base/memory.h"
#include "analysis/rate/stalls.h"

static constexpr double PRODUCT_MAX = 1e200;
static constexpr double BLAMED_SHARE_MIN = 0.001; /* a begin with less adds no blame */

/* The begins of the episodes that may have lasted until the false failover. */
struct begins {
    sim_ns first, cell;
    size_t count; /* the last cell contains the false failover */
    sim_ns failover_at;
};

static struct begins begins_of(const struct draw_log *log, sim_ns lattice)
{
    const struct time_scale *scale = &log->model->scale;
    const sim_ns at = log->state.failover_at, cell = scale->cell;
    const sim_ns last = at - ((at - lattice) % cell + cell) % cell;
    struct begins b = {last, cell, 0, at};
    for (sim_ns begin = last; begin >= log->since && begin + scale->episode_max >= at;
         begin -= cell) {
        if (draw_log_episode_end(log, begin) >= at) {
            b.first = begin;
            b.count = (size_t) ((last - begin) / cell) + 1;
        }
    }
    return b;
}

/* ---- One source and one kind ----------------------------------------------------------------- */

/* Adds the ratio of the onsets from one time to another to the integrals of their cells. */
static void add_onsets(double *cells, const struct begins *b, sim_ns from, sim_ns to, double ratio)
{
    for (sim_ns at = from > b->first ? from : b->first; at < to && ratio > 0;) {
        const sim_ns cell = (at - b->first) / b->cell, border = b->first + (cell + 1) * b->cell;
        const sim_ns end = to < border ? to : border;
        cells[cell] += (double) (end - at) * ratio;
        at = end;
    }
}

/* An extra stall adds one point to the source's process. One that comes too early is dropped, and
 * so changes nothing. */
static void add_extra_stalls(double *cells, const struct begins *b, const struct draw_log *log,
                             const struct draw_source *s, size_t first, const double *ratios)
{
    const size_t count = s->state.draw_count;
    for (size_t i = first > 0 ? first - 1 : 0; i < count; i++) {
        const struct logged_draw *d = &s->draws[i];
        if (i >= first && !d->is_early)
            cells[(d->at - b->first) / b->cell]
                += ratios[i - first] * s->recurrence->mean_wait / s->hazard;
        const sim_ns next = i + 1 < count ? d[1].at : b->failover_at;
        const sim_ns rest_end = stalls_rest_end(log->model, s->recurrence, d);
        add_onsets(cells, b, d->at, rest_end < next ? rest_end : next, 1);
    }
}

/* cells[i] becomes the ratio of the source's draws, given a bias of this kind in an episode with
 * begin i. `ratios` is room for one number for each draw from `first` on. */
static void find_ratios(double *cells, const struct begins *b, const struct draw_log *log,
                        const struct draw_source *s, unsigned kind, size_t first, double *ratios)
{
    const size_t count = s->state.draw_count - first;
    sim_ns unaffected_from = b->first; /* a later onset meets no draw */
    if (count > 0)
        bias_ratios(kind, s->draws + first, count, &log->model->scale, ratios);
    if (s->recurrence != NULL && s->recurrence->takes_extra_stalls) {
        if (s->hazard > 0) { /* otherwise each extra stall is dropped */
            add_extra_stalls(cells, b, log, s, first, ratios);
            unaffected_from = b->failover_at;
        }
    } else {
        for (size_t i = 0; i < count; i++) {
            add_onsets(cells, b, unaffected_from, s->draws[first + i].at, ratios[i]);
            unaffected_from = s->draws[first + i].at;
        }
    }
    add_onsets(cells, b, unaffected_from, b->first + (sim_ns) b->count * b->cell, 1);

    double waiting = 1; /* the ratio if the bias does not begin at once */
    for (size_t i = b->count; i-- > 0;) {
        const double here = cells[i] / (double) b->cell;
        waiting = (1 - ONSET_WAITS) * here + ONSET_WAITS * waiting;
        cells[i] = ONSET_AT_ONCE * here + (1 - ONSET_AT_ONCE) * waiting;
    }
}

/* ---- All sources ----------------------------------------------------------------------------- */

/* A row for each kind of each source, in their order, with a ratio for each begin. */
static double *table_of_ratios(const struct draw_log *log, const struct proposal *p,
                               const struct begins *b)
{
    size_t rows = 0;
    for (size_t i = 0; i < p->count; i++)
        rows += (size_t) __builtin_popcount(p->sources[i].kinds);
    double *table = memory_array(rows * b->count, sizeof *table), *row = table, *ratios = NULL;
    for (size_t i = 0; i < p->count; i++) {
        const struct draw_source *s = p->sources[i].source;
        size_t first = s->state.draw_count;
        while (first > 0 && s->draws[first - 1].at >= b->first)
            first--;
        ratios = memory_resize(ratios, s->state.draw_count - first + 1, sizeof *ratios);
        for (uint32_t kinds = p->sources[i].kinds; kinds != 0; kinds &= kinds - 1, row += b->count)
            find_ratios(row, b, log, s, (unsigned) __builtin_ctz(kinds), first, ratios);
    }
    free(ratios);
    return table;
}

/* One begin, and one component of the mixture. */
struct term {
    const struct proposal *proposal;
    enum component component;
    const double *column; /* of the table */
    size_t stride;
    double *of_source; /* the ratio of each source's draws, with any bias or none */
};

static double product_of(const struct term *t)
{
    const double *ratio = t->column;
    double product = 1;
    for (size_t i = 0; i < t->proposal->count; i++) {
        const struct proposed_source *s = &t->proposal->sources[i];
        double sum = s->unbiased[t->component];
        for (uint32_t kinds = s->kinds; kinds != 0; kinds &= kinds - 1, ratio += t->stride)
            sum += s->chance[t->component][__builtin_ctz(kinds)] * *ratio;
        t->of_source[i] = sum;
        product = fmin(product * sum, PRODUCT_MAX);
    }
    return product;
}

static void add_blame(double sums[][BIAS_KIND_COUNT], const struct term *t, double value)
{
    const double *ratio = t->column;
    for (size_t i = 0; i < t->proposal->count; i++) {
        const struct proposed_source *s = &t->proposal->sources[i];
        for (uint32_t kinds = s->kinds; kinds != 0; kinds &= kinds - 1, ratio += t->stride) {
            const int kind = __builtin_ctz(kinds);
            sums[s->class][kind]
                += value / t->of_source[i] * s->chance[t->component][kind] * *ratio;
        }
    }
}

double likelihood_time(const struct draw_log *log, const struct proposal *p, sim_ns lattice,
                       struct bias_blame *blame)
{
    sim_assert(log->state.failover_count > 0);
    const struct begins b = begins_of(log, lattice);
    *blame = (struct bias_blame){};
    if (b.count == 0 || p->count == 0)
        return 0;
    double *table = table_of_ratios(log, p, &b),
           *of_source = memory_array(p->count, sizeof(double));
    double total = 0, sums[SOURCE_CLASS_COUNT][BIAS_KIND_COUNT] = {};
    for (size_t i = 0; i < b.count; i++) {
        if (draw_log_episode_end(log, b.first + (sim_ns) i * b.cell) < b.failover_at)
            continue;
        for (enum component c = 0; c < COMPONENT_COUNT && p->share[c] > 0; c++) {
            const struct term term = {p, c, table + i, b.count, of_source};
            /* An episode without any bias is drawn again. */
            const double scale = p->share[c] / (1 - p->all_unbiased[c]),
                         product = product_of(&term);
            total += scale * fmax(product - p->all_unbiased[c], 0);
            if (scale * product > BLAMED_SHARE_MIN * total)
                add_blame(sums, &term, scale * product);
        }
    }
    for (unsigned class = 0; class < SOURCE_CLASS_COUNT && total > 0; class++)
        for (unsigned kind = 0; kind < BIAS_KIND_COUNT; kind++)
            blame->of[class][kind] = (float) (sums[class][kind] / total);
    free(of_source);
    free(table);
    return total * (double) b.cell;
}
