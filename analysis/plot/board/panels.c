/* Chooses the panels of a board: the time without service, each failure that occurred, the metrics
 * of the objectives or, without any, what else tells the variants apart. The user's metrics replace
 * all of them. */
#include <math.h>
#include <string.h>

#include "analysis/compare/answer/facts.h"
#include "analysis/plot/board/reading.h"
#include "sim/observe/metric_traits.h"

#define FILLED_PANELS 3u /* further ones are only for failures and objectives */
#define DIFFERENCE 1.5   /* a smaller ratio is not worth a panel */
#define PROPORTION 1.1   /* quotients of two panels that differ by less are the same */
#define COUNT_MIN 2.0    /* smaller counts differ by that ratio too easily */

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

static bool always(const struct board_reading *r, const struct points *p)
{
    (void) r;
    (void) p;
    return true;
}

static bool differs(const struct board_reading *r, const struct points *p)
{
    const struct span span = span_of(p);
    const double floor = p->table.metric->unit == UNIT_SECONDS ? 0 : COUNT_MIN;
    const bool is_all_or_none = span.least == 0 && span.most >= 1;
    (void) r;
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

/* Whether the values are those of the first panel, times one factor. */
static bool repeats_first(const struct board *b, const struct points *p)
{
    double least = INFINITY, most = 0;
    unsigned count = 0;
    if (b->panel_count == 0 || b->panels->metric == NULL)
        return false;
    for (size_t i = 0; i < p->table.count; i++) {
        const double first = b->panels->cells[i].value, own = p->table.rows[i].estimate;
        if (!points_have_value(p, i) || (first == 0 && own == 0))
            continue;
        if (!(first > 0))
            return false;
        least = fmin(least, own / first);
        most = fmax(most, own / first);
        count++;
    }
    return count > 1 && most < PROPORTION * least;
}

/* No messages at all means that those of a design do not count, as with Sentinel's election. */
static bool adds_cost(const struct board_reading *r, const struct points *p)
{
    const bool is_unknown
        = metric_traits_of(p->table.metric).subject == ABOUT_MESSAGES && span_of(p).least == 0;
    return !is_unknown && differs(r, p) && !repeats_first(r->board, p);
}

/* With one outage in a run, its length is the first panel again. */
static bool outages_repeat(const struct board_reading *r, const struct points *p)
{
    const struct board_panel *total = r->board->panels;
    bool repeat
        = r->board->panel_count > 0 && total->metric != NULL && total->metric->unit == UNIT_SECONDS;
    for (size_t i = 0; repeat && i < p->table.count; i++)
        repeat = total->cells[i].state == CELL_ABSENT
                 || (points_have_value(p, i)
                     && total->cells[i].value >= DIFFERENCE * p->table.rows[i].estimate);
    return repeat && !repeats_first(r->board, p);
}

/* The time of a round, if the last panel has the rounds and the time is the same in all; or 0. */
static double common_round(const struct board *b, const struct points *p)
{
    const struct board_panel *rounds = b->panel_count > 0 ? &b->panels[b->panel_count - 1] : NULL;
    double first = 0;
    if (rounds == NULL || strcmp(rounds->metric->name, "convergence_rounds") != 0)
        return 0;
    for (size_t i = 0; i < p->table.count; i++) {
        if (!points_have_value(p, i) || p->table.rows[i].estimate == 0)
            continue;
        const double own = p->table.rows[i].estimate / rounds->cells[i].value;
        first = first == 0 ? own : first;
        if (isnan(own) || fabs(own / first - 1) > 1e-6)
            return 0;
    }
    return first;
}

/* A time that only repeats the rounds, or that is always the same, needs only a sentence. */
static bool election_differs(const struct board_reading *r, const struct points *p)
{
    const struct span span = span_of(p);
    if (p->table.metric->unit != UNIT_SECONDS)
        return true;
    if (span.most >= DIFFERENCE * span.least) {
        const double round_time = common_round(r->board, p);
        if (round_time > 0)
            chart_note(r->chart, "A round takes %s.", phrase_seconds(round_time).text);
        return round_time == 0;
    }
    if (isinf(span.least))
        return false;
    const struct phrase least = phrase_seconds(span.least), most = phrase_seconds(span.most);
    if (strcmp(least.text, most.text) == 0)
        chart_note(r->chart, "The election takes %s.", least.text);
    else
        chart_note(r->chart, "The election takes %s to %s.", least.text, most.text);
    return false;
}

/* ---- Adding ---------------------------------------------------------------------------------- */

static unsigned count_metrics(const struct board *b)
{
    unsigned count = 0;
    for (unsigned i = 0; i < b->panel_count; i++)
        count += b->panels[i].metric != NULL;
    return count;
}

/* Each problem of a strip takes the place of a panel. */
static unsigned count_parts(const struct board *b)
{
    return b->panel_count + b->strip.problem_count;
}

static bool has_metric(const struct board *b, uint32_t metric)
{
    for (unsigned i = 0; i < b->panel_count; i++)
        if (b->panels[i].metric == &metric_infos[metric])
            return true;
    return false;
}

/* False with r->failure. */
static bool add_if(const struct board_reading *r, uint32_t metric, panel_test *test)
{
    struct points p;
    const bool is_chosen = r->plan->metric_count == 0;
    if (is_chosen && (has_metric(r->board, metric) || count_metrics(r->board) == PLOT_METRICS_MAX))
        return true;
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

static bool add_first(const struct board_reading *r)
{
    const struct contenders *all = r->plan->runs->contenders;
    bool good = true;
    for (unsigned i = 0; good && i < r->plan->metric_count; i++)
        good = add_if(r, r->plan->metrics[i], always);
    if (r->plan->metric_count > 0)
        return good;
    if (all->study.kind != STUDY_OF_ELECTION)
        good = add_if(r, metric_of(outage_metric(all)), has_outages);
    panel_test *test = all->study.kind == STUDY_OF_ELECTION ? election_differs : differs;
    for (unsigned i = 0; good && i < all->study.costs.count; i++)
        good = add_if(r, metric_of(all->study.costs.texts[i]), test);
    return good;
}

/* The metrics of the objectives and of the overlay. */
static bool add_wanted(const struct board_reading *r)
{
    const struct objective_verdicts *objectives = r->plan->objectives;
    const struct overlay *overlay = r->request->overlay;
    bool good = true;
    for (uint32_t group = 0; group < r->plan->runs->groups->count; group++)
        for (size_t i = 0; good && i < objectives[group].count; i++)
            good = add_if(r, (uint32_t) (objectives[group].all[i].metric - metric_infos), always);
    for (unsigned i = 0; good && overlay != NULL && i < overlay->count; i++) {
        const char *name = overlay->points[i].cells[OVERLAY_METRIC].text;
        if (name != NULL && metric_of(name) != UINT32_MAX)
            good = add_if(r, metric_of(name), always);
    }
    return good;
}

/* The costs of a cluster that fails say little, unless the study is one of sizes. */
static bool add_further(const struct board_reading *r, bool has_failures)
{
    const struct board *b = r->board;
    const bool varies_size = factors_find(&r->plan->factors, "cluster.nodes") != NULL;
    const char *const costs[]
        = {"leader_changes", "messages_per_reelection", "messages_per_second"};
    const size_t cost_count = has_failures && !varies_size ? 0 : sizeof costs / sizeof *costs;
    bool good = count_parts(b) >= FILLED_PANELS
                || add_if(r, metric_of("failover_time.mean"), outages_repeat);
    const unsigned before = count_parts(b);
    for (size_t i = 0; good && i < cost_count; i++)
        if (count_parts(b) == before && before < FILLED_PANELS)
            good = add_if(r, metric_of(costs[i]), adds_cost);
    return good;
}

static bool has_objectives(const struct board_plan *plan)
{
    for (uint32_t group = 0; group < plan->runs->groups->count; group++)
        if (plan->objectives[group].count > 0)
            return true;
    return false;
}

static bool add_panels(const struct board_reading *r, bool *is_safe)
{
    const struct board *b = r->board;
    if (!add_first(r))
        return false;
    bool has_failures = false;
    for (unsigned i = 0; i < board_cell_count(b); i++)
        has_failures |= r->caveats[i].never_led > 0;
    const unsigned before = b->panel_count;
    *is_safe = failures_add(r);
    has_failures |= count_parts(b) > before;
    if (r->plan->metric_count > 0)
        return true;
    const bool is_grid = b->has_curves && b->facet_count > 1;
    const bool is_large = is_grid || faults_have_blocks(r);
    const bool is_complete = is_large || b->has_answer || has_objectives(r->plan)
                             || r->plan->runs->contenders->study.kind != STUDY_OF_OUTAGES;
    if (!add_wanted(r) || (!is_complete && !add_further(r, has_failures)))
        return false;
    return count_metrics(b) > 0 || add_if(r, metric_of("messages_per_second"), always);
}

/* Of all variants, also those that the plot leaves out. */
static unsigned count_verdicts(const struct board_plan *plan, const char *objective,
                               enum objective_result result)
{
    unsigned count = 0;
    for (uint32_t group = 0; group < plan->runs->groups->count; group++)
        for (size_t i = 0; i < plan->objectives[group].count; i++) {
            const struct objective_verdict *v = &plan->objectives[group].all[i];
            count += v->result == result && strcmp(v->text, objective) == 0;
        }
    return count;
}

static void tell_objective(const struct board_reading *r, const char *objective)
{
    const unsigned failed = count_verdicts(r->plan, objective, OBJECTIVE_FAIL);
    const unsigned undecided = count_verdicts(r->plan, objective, OBJECTIVE_TOO_FEW_RUNS)
                               + count_verdicts(r->plan, objective, OBJECTIVE_NOT_TESTED);
    chart_caution(r->chart,
                  chart_words(r->chart, "The objective “%s” %s in %u of %s",
                              caption_objective(&r->chart->arena, objective),
                              failed > 0 ? "fails" : "is undecided",
                              failed > 0 ? failed : undecided,
                              phrase_counted(r->plan->runs->groups->count, "variant").text));
}

/* The marks do not suffice: an objective can lack a panel, and a variant a cell or a value. */
static void tell_unmet_objectives(const struct board_reading *r)
{
    const struct objective_verdicts *all = r->plan->objectives;
    for (uint32_t group = 0; all != NULL && group < r->plan->runs->groups->count; group++)
        for (size_t i = 0; i < all[group].count; i++)
            if (all[group].all[i].result != OBJECTIVE_PASS)
                tell_objective(r, all[group].all[i].text);
}

bool panels_choose(const struct board_reading *r)
{
    bool is_safe;
    if (!add_panels(r, &is_safe))
        return false;
    key_write(r->board, r->chart);
    if (is_safe)
        chart_note(r->chart, "No run had split brain.");
    tell_unmet_objectives(r);
    return true;
}
