/* Chooses the panels of a board: the main metric, and the one problem that decides. The user's
 * metrics replace both. */
#include <limits.h>
#include <math.h>
#include <string.h>

#include "analysis/compare/answer/facts.h"
#include "analysis/compare/answer/marks.h"
#include "analysis/plot/board/reading.h"
#include "analysis/plot/rates.h"

#define USUAL_PANELS 2u
#define DIFFERENCE 1.5 /* a smaller ratio is not worth a panel */
#define COUNT_MIN 2.0  /* smaller counts differ by that ratio too easily */

struct span {
    double least, most; /* of a metric's values; `least` is infinite if there is none */
    bool lacks_leader;
};

static struct span span_of(const struct points *p)
{
    struct span span = {INFINITY, 0, false};
    for (size_t i = 0; i < p->table.count; i++) {
        span.lacks_leader |= points_lack_leader(p, i);
        if (!points_have_value(p, i))
            continue;
        span.least = fmin(span.least, p->table.rows[i].estimate);
        span.most = fmax(span.most, p->table.rows[i].estimate);
    }
    return span;
}

static uint32_t metric_of(const char *name)
{
    return metric_find(name, strlen(name));
}

/* ---- Whether a metric is worth a panel ------------------------------------------------------- */

typedef bool panel_test(const struct board_reading *r, const struct points *p);

static bool always(const struct board_reading *, const struct points *)
{
    return true;
}

static bool differs(const struct board_reading *, const struct points *p)
{
    const struct span span = span_of(p);
    const double floor = p->table.metric->unit == UNIT_SECONDS ? 0 : COUNT_MIN;
    const bool is_all_or_none = span.least == 0 && span.most >= 1;
    return is_all_or_none || (span.most > 0 && span.most >= DIFFERENCE * fmax(span.least, floor));
}

static bool has_outages(const struct board_reading *r, const struct points *p)
{
    const struct span span = span_of(p);
    if (span.most > 0 || span.lacks_leader)
        return true;
    if (isinf(span.least))
        return false;
    const bool is_of_writes = strcmp(p->table.metric->name, "write_outage.total") == 0;
    chart_note(r->chart, "No run %shad %s.", r->board->omits_runs ? "in this plot " : "",
               is_of_writes ? "a write outage" : "any downtime");
    return false;
}

static bool has_all_values(const struct board_reading *r, const struct points *p)
{
    for (size_t i = 0; i < p->table.count; i++)
        if (r->caveats[i].runs > 0 && !points_have_value(p, i) && !points_lack_leader(p, i))
            return false;
    return true;
}

/* No messages at all means that those of a design do not count, as with Sentinel's election. */
static bool adds_cost(const struct board_reading *r, const struct points *p)
{
    return span_of(p).least > 0 && differs(r, p);
}

/* ---- Adding ---------------------------------------------------------------------------------- */

static bool has_metric(const struct board *b, uint32_t metric)
{
    for (unsigned i = 0; i < b->panel_count; i++)
        if (b->panels[i].metric == &metric_infos[metric])
            return true;
    return false;
}

static void add_rates(const struct board_reading *r)
{
    struct board *b = r->board;
    for (unsigned i = 0; i < b->panel_count; i++)
        if (b->panels[i].kind == PANEL_RATE)
            return;
    b->panels[b->panel_count++] = failures_rates(r);
}

/* False with r->failure. */
static bool add_if(const struct board_reading *r, uint32_t metric, panel_test *test)
{
    struct points p;
    const bool is_repeated = r->plan->metric_count == 0 && has_metric(r->board, metric);
    if (is_repeated || r->board->panel_count >= PLOT_METRICS_MAX)
        return true;
    if (rates_are_about(&metric_infos[metric]) && failures_have_rates(r)) {
        const unsigned at = r->board->panel_count;
        add_rates(r);
        if (r->plan->metric_count > 0 && r->board->panel_count > at) /* so it takes a range */
            r->board->panels[at].metric = &metric_infos[metric];
        return true;
    }
    const bool good = measure_read(r, metric, &p);
    if (good && test(r, &p))
        measure_add(r, &p);
    table_free(&p.table);
    return good;
}

/* As in the table, the availability stands in for runs from before 0.7.0. */
static const char *outage_metric(const struct contenders *all)
{
    for (size_t i = 0; i < all->count; i++)
        if (all->all[i].sums.runs == 0)
            return "availability";
    return facts_prefer_write_outage(all) ? "write_outage.total" : "downtime.total";
}

static bool has_room(const struct board *b)
{
    return b->panel_count < USUAL_PANELS && !b->is_bare;
}

/* Rates that are all too low to show decide nothing. If only some variants have one, it matters
 * only if it is too high. */
static bool shows_rates(const struct board_reading *r)
{
    const struct answer *a = r->plan->runs->answer;
    for (uint32_t i = 0; i < a->count && failures_have_rates(r); i++)
        if (a->facts[i].shows_rate && rates_have_number(a, &a->facts[i].rate)
            && (a->has_rates || marks_runs(a, i, FAILURE_FALSE_FAILOVERS) > 0))
            return true;
    return false;
}

static bool read_outages(struct board_reading *r)
{
    struct points p;
    const bool good = measure_read(r, metric_of(outage_metric(r->plan->runs->contenders)), &p);
    if (good)
        r->outages = measure_values(r, &p);
    table_free(&p.table);
    return good;
}

/* A shorter timeout buys a faster failover with more false ones, so a choice shows these two. */
static bool add_main(struct board_reading *r)
{
    const struct contenders *all = r->plan->runs->contenders;
    bool good = true;
    for (unsigned i = 0; good && i < r->plan->metric_count; i++)
        good = add_if(r, r->plan->metrics[i], always);
    if (r->plan->metric_count > 0)
        return good;
    if (shows_rates(r) && r->plan->runs->answer->has_rates && r->board->choice != UINT_MAX)
        good = add_if(r, metric_of("failover_time.p50"), has_all_values);
    if (good && r->board->panel_count > 0)
        return read_outages(r);
    if (good && all->study.kind != STUDY_OF_ELECTION)
        good = add_if(r, metric_of(outage_metric(all)), has_outages);
    return good;
}

/* The metrics of a study that is not about outages, up to `most` panels in all. */
static bool add_costs(const struct board_reading *r, unsigned most)
{
    const struct study *study = &r->plan->runs->contenders->study;
    panel_test *test = study->kind == STUDY_OF_ELECTION ? always : differs;
    bool good = true;
    for (unsigned i = 0; good && i < study->costs.count && r->board->panel_count < most; i++)
        good = add_if(r, metric_of(study->costs.texts[i]), test);
    return good;
}

/* The metric of the first objective with this result, or a worse one, in some variant. */
static bool add_objective(const struct board_reading *r, enum objective_result least)
{
    const struct objective_verdicts *all = r->plan->objectives;
    bool good = true;
    for (uint32_t group = 0; group < r->plan->runs->groups->count; group++)
        for (size_t i = 0; good && has_room(r->board) && i < all[group].count; i++)
            if (r->plan->metric_count == 0 && all[group].all[i].result >= least)
                good = add_if(r, (uint32_t) (all[group].all[i].metric - metric_infos), always);
    return good;
}

/* NULL if all are minor. */
static const struct board_problem *worst_problem(const struct board_reading *r)
{
    for (const struct board_problem *p = r->problems; p < r->problems + r->problem_count; p++)
        if (!p->is_minor)
            return p;
    return NULL;
}

/* An unsafe row says so beside its bar, and then needs no second panel. */
static bool needs_share(const struct board *b, const struct board_problem *p, bool has_rates)
{
    return (b->has_curves || !p->is_unsafe) && !(has_rates && p->yields_to_rates);
}

/* The rates decide between timeouts. Otherwise an objective that is not met and a worse problem
 * come before them. Without any problem, the second panel has an objective or a cost. */
static bool add_second(const struct board_reading *r)
{
    struct board *b = r->board;
    const struct answer *a = r->plan->runs->answer;
    const struct board_problem *worst = worst_problem(r);
    const bool needs_rates = shows_rates(r) || (worst != NULL && worst->has_rates);
    if (has_room(b) && shows_rates(r) && choice_compares_timeouts(a->entrants, a->count))
        add_rates(r);
    if (!add_objective(r, OBJECTIVE_FAIL))
        return false;
    if (has_room(b) && worst != NULL && needs_share(b, worst, needs_rates))
        b->panels[b->panel_count++] = worst->panel;
    if ((needs_rates || worst == NULL) && !add_objective(r, OBJECTIVE_TOO_FEW_RUNS))
        return false;
    if (has_room(b) && needs_rates)
        add_rates(r);
    if (worst != NULL || r->plan->metric_count > 0)
        return true;
    if (!add_objective(r, OBJECTIVE_PASS) || !add_costs(r, USUAL_PANELS))
        return false;
    if (!has_room(b) || factors_find(&r->plan->factors, "cluster.nodes") == NULL)
        return true;
    return add_if(r, metric_of("messages_per_reelection"), adds_cost);
}

static bool add_overlaid(const struct board_reading *r)
{
    const struct overlay *overlay = r->request->overlay;
    bool good = true;
    for (unsigned i = 0; good && overlay != NULL && i < overlay->count; i++) {
        const char *name = overlay->points[i].cells[OVERLAY_METRIC].text;
        if (name != NULL && metric_of(name) != UINT32_MAX)
            good = add_if(r, metric_of(name), always);
    }
    return good;
}

bool panels_choose(struct board_reading *r)
{
    const struct board *b = r->board;
    if (!add_main(r) || !add_costs(r, 1))
        return false;
    if (b->panel_count == 0 && !add_if(r, metric_of("messages_per_second"), always))
        return false;
    failures_count(r);
    return add_second(r) && (r->plan->metric_count > 0 || add_overlaid(r));
}
