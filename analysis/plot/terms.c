/* The plot `terms`: the term of each node over time, above the run's lane. A database has only the
 * terms of candidates and leaders, so this plot repeats the run. */
#include <math.h>

#include "analysis/plot/colours.h"
#include "analysis/plot/rerun.h"
#include "analysis/plot/strips.h"

struct node_terms {
    struct strip_curve curve;
    double term; /* NAN while the node is down */
    unsigned filled;
    double distance; /* the largest one from the common term */
};

struct watch {
    const struct strips *s;
    struct node_terms *nodes;
    unsigned count;
    node_id last; /* the node of the last event, whose effect is not yet read */
    double at;
};

static void fill_until(const struct strips *s, struct node_terms *n, double time)
{
    const double columns = (time - s->from) / (s->to - s->from) * STRIP_COLUMNS;
    while (n->filled < STRIP_COLUMNS && n->filled + 1 <= columns)
        n->curve.values[n->filled++] = n->term;
}

static void set_term(const struct watch *w, double term)
{
    struct node_terms *n = &w->nodes[w->last];
    if (n->term == term || w->at > w->s->to)
        return;
    fill_until(w->s, n, w->at);
    n->term = term;
    chart_cell(w->s->chart, w->at);
    chart_cell_text(w->s->chart, n->curve.name);
    chart_cell(w->s->chart, term);
    chart_csv_row_end(w->s->chart);
}

static void read_last(void *context, const struct world *world, sim_ns)
{
    const struct watch *w = context;
    if (w->last < w->count)
        set_term(w, (double) world_view(world, w->last).term);
}

/* A node adopts a term without a record, and these records come before its callback. So each one
 * reads the effect of the one before. */
#define EVENTS                                                                                     \
    (INTEREST(DELIVERED) | INTEREST(TIMER_FIRED) | INTEREST(SYNCED) | INTEREST(STARTED)            \
     | INTEREST(CRASHED) | INTEREST(ADMIN) | INTEREST(DISCONNECTED))

static void on_record(void *context, const struct world *world, const struct record *r)
{
    struct watch *w = context;
    read_last(w, world, r->at);
    w->last = r->node;
    w->at = (double) r->at / 1e9;
    if (r->node >= w->count)
        return;
    if (r->kind == RECORD_CRASHED)
        set_term(w, NAN);
    if (r->kind != RECORD_STARTED && isnan(w->nodes[r->node].term))
        w->last = NODE_NONE;
}

/* The term that most nodes have in a column; NAN if no two have the same. */
static double common_term(const struct watch *w, int x)
{
    double common = NAN;
    for (unsigned i = 0, most = 1; i + most < w->count && 2 * most <= w->count; i++) {
        unsigned same = 0;
        for (unsigned k = i; k < w->count; k++)
            same += w->nodes[k].curve.values[x] == w->nodes[i].curve.values[x];
        common = same > most ? w->nodes[i].curve.values[x] : common;
        most = same > most ? same : most;
    }
    return common;
}

/* Sets the scale and the common term, and names each curve where it is farthest from that. */
static void measure(const struct watch *w, struct strip *strip, double *common)
{
    double least = NAN, most = 0;
    for (int x = 0; x < (int) STRIP_COLUMNS; x++) {
        common[x] = common_term(w, x);
        for (struct node_terms *n = w->nodes; n < w->nodes + w->count; n++) {
            const double term = n->curve.values[x];
            least = fmin(least, term);
            most = fmax(most, term);
            if (fabs(term - common[x]) >= n->distance) {
                n->distance = fabs(term - common[x]);
                n->curve.named_at = x;
                n->curve.lags = term < common[x];
            }
        }
    }
    const double step = most - least > 10 ? 10 : 1;
    strip->least = least > most / 2 ? floor(least / step) * step : 0;
    strip->most = strip->least + strips_round_up(most - strip->least);
}

/* If there are more nodes than colours, those are drawn that differ most from the others. */
static void add_curves(struct strips *s, const struct watch *w, struct strip_curve *curves)
{
    struct strip strip = {.height = 11, .curves = curves};
    for (unsigned i = 0; i < w->count; i++) {
        fill_until(s, &w->nodes[i], s->runs->run->duration);
        w->nodes[i].term = NAN;
        fill_until(s, &w->nodes[i], INFINITY);
    }
    struct strip_curve common = {"nodes with the same term", .named_at = -1};
    measure(w, &strip, common.values);
    for (struct node_terms *n = w->nodes; n < w->nodes + w->count; n++) {
        unsigned rank = 0;
        for (const struct node_terms *o = w->nodes; o < w->nodes + w->count; o++)
            rank += o->distance != n->distance ? o->distance > n->distance : o < n;
        if (rank >= COLOUR_SERIES)
            continue;
        if (n->distance < (strip.most - strip.least) / 10)
            n->curve.named_at = -1;
        curves[strip.curve_count++] = n->curve;
        chart_entry(s->chart,
                    (struct chart_entry){n->curve.name,
                                         .line = chart_words(s->chart, "linetype %u dashtype solid",
                                                             strip.curve_count),
                                         .letter = chart_words(s->chart, "%u", strip.curve_count)});
    }
    if (strip.curve_count < w->count)
        chart_note(s->chart, "The %u of %u nodes that differ most.", strip.curve_count, w->count);
    curves[strip.curve_count++] = common;
    chart_entry(s->chart, (struct chart_entry){common.name, .letter = "*",
                                               .line = "linecolor rgb target_colour linewidth 5"});
    strips_add(s, (struct strip){.height = 0.8});
    strips_add(s, strip);
    strips_add(s, (struct strip){.height = 0.4});
}

static bool build(struct database *database, struct plot_runs *runs,
                  const struct plot_request *request, struct chart *chart, struct failure *failure)
{
    struct strips *s = strips_begin(database, runs, request, 1, chart, failure);
    if (s == NULL)
        return false;
    const struct plot_run *run = s->runs->run;
    chart->subject = chart_words(chart, "The term of each node over time");
    struct watch w = {s, arena_array(&chart->arena, run->nodes, sizeof *w.nodes), run->nodes,
                      .last = NODE_NONE};
    struct strip_curve *curves = arena_array(&chart->arena, COLOUR_SERIES + 1, sizeof *curves);
    for (unsigned i = 0; i < w.count; i++)
        w.nodes[i]
            = (struct node_terms){{chart_words(chart, "n%u", i + 1), .named_at = -1}, .term = NAN};
    bool is_same = false, has_terms = false;
    chart_csv_block(chart, CSV_OF_TERMS);
    const struct observer observer = {&w, EVENTS, on_record, read_last};
    const struct plot_repeat repeat = {.observer = &observer};
    if (!plot_repeat_run(request->path, run->id, repeat, &is_same, failure))
        return false;
    EACH_SPAN (leader, s->runs->history.leaders)
        has_terms |= leader->term > 0;
    if (!is_same)
        chart->empty = "this program cannot repeat the run, and the terms of followers are not "
                       "stored; --kind leadership shows those of the leaders";
    else if (!has_terms && s->runs->history.leaders.count > 0)
        chart->empty
            = chart_words(chart, "`%s` has no terms; try --kind leadership", run->algorithm);
    strips_add_faults(s, s->runs->history.faults);
    add_curves(s, &w, curves);
    strips_add_lane(s, &s->runs->history, NULL);
    strips_end(s, "Term of each node");
    return true;
}

const struct plot_kind terms_plot = {
    .name = "terms",
    .about = "the term of each node over the time of one run (--run)",
    .over_time = true,
    .build = build,
};
